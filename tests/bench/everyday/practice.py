# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The practice broker with generated dead letters, and what curl does with it."""

import contextlib
import http.client
import json
import re
import subprocess
import threading

from orders import compact
from stopwatch import PROGRAM, Home, need


class Practice(contextlib.ExitStack):
    """The practice broker, filled and consumed over HTTP, and a home that has it as a connection."""

    def __init__(self):
        super().__init__()
        self.home = Home()
        process = self.enter_context(
            subprocess.Popen(
                [PROGRAM, "--serve-practice", "0", "--letters", "0", "--no-consumers"],
                env=self.home.env,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                text=True,
            )
        )
        self.callback(process.terminate)
        self.port = next(
            int(found[1])
            for line in process.stdout
            if (found := re.search(r"http://127\.0\.0\.1:(\d+)", line))
        )
        self.url = f"http://127.0.0.1:{self.port}"
        self.home.run("connections", "add", "shop", "--url", self.url)

    def call(self, verb, path, body=None):
        with contextlib.closing(
            http.client.HTTPConnection("127.0.0.1", self.port)
        ) as link:
            link.request(
                verb,
                "/api/v1/" + path,
                body and body.encode(),
                {"content-type": "application/json"},
            )
            response = link.getresponse()
            need(response.status < 300, f"{verb} {path}: {response.status}")
            return response.read()

    def take(self, queue, error_of=lambda transaction: None):
        """Consumes a batch, and returns its payloads."""
        page = self.call(
            "GET",
            f"pop/queue/{queue}?consumerGroup=billing&batch=500&partitions=500&subscriptionMode=all",
        )
        messages = json.loads(page)["messages"] if page else []
        acks = [
            {key: m[key] for key in ("transactionId", "partitionId", "leaseId")}
            | {
                "error": (error := error_of(m["transactionId"])),
                "status": "failed" if error else "completed",
            }
            for m in messages
        ]
        if acks:
            self.call(
                "POST",
                "ack/batch",
                compact({"consumerGroup": "billing", "acknowledgments": acks}),
            )
        return [m["data"] for m in messages]

    def fill(self, queue, orders, count):
        """Forty healthy messages, and then the dead letters."""
        self.call(
            "POST", "configure", compact({"queue": queue, "options": {"retryLimit": 0}})
        )
        for first in range(-40, count, 200):
            items = (
                f'{{"queue":"{queue}","partition":"p{n % orders.partitions}","transactionId":"{queue}_{n}","payload":{orders.payload(n)}}}'
                for n in range(first, min(first + 200, count))
            )
            self.call("POST", "push", '{"items":[' + ",".join(items) + "]}")
            while self.take(
                queue,
                lambda name: (
                    orders.error(n)
                    if (n := int(name.rpartition("_")[2])) >= 0
                    else None
                ),
            ):
                pass

    @contextlib.contextmanager
    def consuming(self, queue, expected, accepts=lambda payload: True):
        """A healthy consumer, which must get `expected` acceptable messages."""
        stop, counts = threading.Event(), []

        def consume():
            while True:
                is_last, taken = stop.is_set(), self.take(queue)
                counts.append(sum(map(accepts, taken)))
                if is_last and not taken:
                    return
                stop.wait(0 if len(taken) >= 500 else 0.1)

        thread = threading.Thread(target=consume, daemon=True)
        thread.start()
        try:
            yield
        finally:
            stop.set()
            thread.join()
        need(
            sum(counts) == expected,
            f"the consumer accepted {sum(counts)} of {expected}",
        )

    def pages(self, queue, count, url=None, options=""):
        return f"curl -sf {options} '{url or self.url}/api/v1/dlq?queue={queue}&limit=500&offset=[0-{count + 499}:500]'"

    def replay(self, queue, count, url=None, options=""):
        """Replays one after another, oldest first, on one connection."""
        return (
            f"{self.pages(queue, count, url, options)} | jq -r '.messages[] | \"url={url or self.url}/api/v1/dlq/\\(.id)/replay\"' | tac > urls;"
            f"curl -sf {options} -X POST -K urls"
        )
