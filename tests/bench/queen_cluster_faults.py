# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""queen_cluster_faults.py PROGRAM [MESSAGES KILLS]

Replays a DLQ, and repairs another, on three nodes of $DLO_QUEEN_EXECUTABLE, with and without deduplication. Each DLQ
takes KILLS runs, in which the leader is killed just as a random message is sent. The program talks to the first leader at
50 ms per round trip, so it loses its own node as well as one behind it. Every outcome that stays unknown is sent again.
A consumer runs throughout. Its books and the queue's log then show what was lost or doubled.
"""

import contextlib
import dataclasses
import http.client
import itertools
import json
import os
import random
import sys
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
import queen_nodes
from dropping_link import DroppingLink
from local_server import ServerError
from queen_faults import PARTITIONS, QUEUE, Operator
from queen_nodes import Cluster, poll
from queen_server import Server
from queen_tenant import Message, Tenant

BROKEN, REPAIRED = 7, 3
RUN_TIMEOUT = 600
NO_ANSWER = (OSError, ServerError, http.client.HTTPException)


def api(cluster: Cluster, verb: str, path: str, body: object = None) -> Any:
    """Asks the first node that answers, as a client with all three addresses does."""
    for node in cluster.nodes[:-1]:
        with contextlib.suppress(*NO_ANSWER):
            return node.api(verb, f"/api/v1/{path}", body)
    return cluster.nodes[-1].api(verb, f"/api/v1/{path}", body)


def depth(cluster: Cluster) -> int:
    page = poll(lambda: api(cluster, "GET", f"dlq?queue={QUEUE}&limit=1"), "the depth")
    return int(page["total"])


class Consumer:
    """The group that failed the messages. It now accepts those of `version`."""

    def __init__(self, cluster: Cluster, version: int) -> None:
        self.cluster, self.version = cluster, version
        # By the broker's message ID: Queen delivers a message again if a kill loses its acknowledgement.
        self.processed: dict[str, int] = {}

    def take(self) -> bool:
        options = (
            f"consumerGroup=billing&batch=200&partitions={PARTITIONS}&leaseSeconds=5"
        )
        page = api(self.cluster, "GET", f"pop/queue/{QUEUE}?{options}") or {}
        acknowledgements = []
        for message in page.get("messages", ()):
            if message["data"]["version"] == self.version:
                self.processed[message["id"]] = message["data"]["n"]
            acknowledgements.append(
                {
                    "transactionId": message["transactionId"],
                    "partitionId": message["partitionId"],
                    "leaseId": message.get("leaseId") or page["leaseId"],
                    "status": "completed",
                }
            )
        if acknowledgements:
            request = {"consumerGroup": "billing", "acknowledgments": acknowledgements}
            api(self.cluster, "POST", "ack/batch", request)
        return bool(acknowledgements)

    def has_caught_up(self) -> bool:
        path = f"resources/queues/{QUEUE}/depth?group=billing"
        return bool(api(self.cluster, "GET", path)["pending"] == 0)

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        def work() -> None:
            while not ending.wait(0.2):
                with contextlib.suppress(*NO_ANSWER):
                    self.take()

        ending = threading.Event()
        with ThreadPoolExecutor(1) as pool:
            working = pool.submit(work)
            try:
                yield
                poll(self.has_caught_up, "the consumer")
            finally:
                ending.set()
                working.result()


@dataclasses.dataclass(frozen=True)
class Rig:
    cluster: Cluster
    queen: Tenant  # on the program's own node
    link: DroppingLink
    operator: Operator
    is_repair: bool

    def marker(self, row: Message) -> bytes:
        """What only the request that sends this dead letter contains."""
        text = json.loads(row["data"])["name"] if self.is_repair else row["id"]
        return str(text).encode()

    def kill_during_run(self, size: int, rng: random.Random) -> Server | None:
        """Sends the oldest messages, and kills the leader while one is on its way. Returns that node, if it came to that."""
        rows = sorted(self.queen.listed(QUEUE), key=lambda row: row["offset"])[:size]
        leader = self.cluster.leader()
        self.link.reached.clear()
        self.link.released.clear()
        self.link.hold_at(self.marker(rng.choice(rows)))
        process = self.operator.start_redrive(*(f"--id={row['id']}" for row in rows))
        try:
            poll(
                lambda: self.link.reached.is_set() or process.poll() is not None,
                "the request",
                RUN_TIMEOUT,
            )
            self.link.hold_at()
            self.link.released.set()
            if not self.link.reached.is_set():
                return None
            time.sleep(rng.uniform(0, 0.05))  # before, within or after the commit
            leader.stop(kill=True)
            self.cluster.leader()
            leader.resume()
            process.wait(RUN_TIMEOUT)
            return leader
        finally:
            process.kill()
            process.wait()

    def finish_run(self) -> None:
        for _ in range(4):
            if process := self.operator.start_resume():
                process.wait(RUN_TIMEOUT)
            else:
                return


def measure(
    program: str, messages: int, kills: int, is_repair: bool, deduplicates: bool
) -> None:
    seed = int(os.environ.get("DLO_FAULT_SEED") or random.getrandbits(32))
    with contextlib.ExitStack() as cleanup:
        cluster = cleanup.enter_context(queen_nodes.cluster())
        own_node = cluster.leader()
        queen = cleanup.enter_context(Tenant(own_node))
        queen.configure(QUEUE, {"dedupWindowSeconds": 3600 * deduplicates})
        for first in range(PARTITIONS):
            orders = [
                (
                    str(n),
                    json.dumps(
                        {"n": n, "name": f"order-{n}-of-many", "version": BROKEN}
                    ),
                )
                for n in range(first, messages, PARTITIONS)
            ]
            queen.dead_letter_in_bulk(QUEUE, f"p{first}", orders)
        if depth(cluster) != messages:
            raise ServerError("the broker did not file every failure")

        home = cleanup.enter_context(tempfile.TemporaryDirectory())
        Path(home, "fix.json").write_text(json.dumps({"version": REPAIRED}))
        action = (
            ("republish", "--merge-patch", "fix.json") if is_repair else ("replay",)
        )
        link = cleanup.enter_context(DroppingLink(0.05))
        port = link.to(own_node.settings["port"])
        operator = Operator(program, f"http://127.0.0.1:{port}", home, False, action)
        consumer = Consumer(cluster, REPAIRED if is_repair else BROKEN)
        rig, rng = Rig(cluster, queen, link, operator, is_repair), random.Random(seed)
        killed = []
        with consumer.running():
            for _ in range(kills):
                killed.append(rig.kill_during_run(messages // kills, rng))
                rig.finish_run()
            for _ in range(4):
                if depth(cluster):
                    operator.start_redrive().wait(RUN_TIMEOUT)

        left = Counter(map(int, queen.dead_ids(QUEUE)))
        stored = Counter[int](
            json.loads(each["data"])["n"] for each in queen.arrived(QUEUE)
        )
        processed = Counter(consumer.processed.values())
        doubled = {
            str(n) for n, count in ((stored | processed) + left).items() if count > 1
        }
        figures = {
            "seed": seed,
            "kills": len(killed) - killed.count(None),
            "kills_of_own_node": killed.count(own_node),
            "left_in_dlq": left.total(),
            "decided_by_hand": len(operator.reported),
            "lost": messages - len((stored & processed) + left),
            "doubled": len(doubled),
            "doubled_unreported": len(doubled - operator.reported),
        }
    name = ("repair" if is_repair else "replay") + "_dedup" * deduplicates
    for figure, value in figures.items():
        print(f"queen_cluster_{name}_{figure}: {value}", flush=True)


def main() -> None:
    messages, kills = map(int, sys.argv[2:] or ("500", "5"))
    for is_repair, deduplicates in itertools.product((False, True), repeat=2):
        measure(os.path.abspath(sys.argv[1]), messages, kills, is_repair, deduplicates)


if __name__ == "__main__":
    main()
