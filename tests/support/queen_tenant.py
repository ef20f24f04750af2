# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A tenant on the real Queen, used through Queen's own Python client.

As a script, it serves the C++ tests: each input line is the JSON array [method, argument ...], and gets one line back.
"""

import asyncio
import contextlib
import itertools
import json
import os
import re
import sys
import uuid
from collections.abc import Iterable
from pathlib import Path
from typing import Any, Self
from unittest import mock
from urllib.parse import urlencode

import httpx
from local_server import ServerError
from queen import Queen
from queen_server import Server

DEFAULT_TENANT = "00000000-0000-0000-0000-000000000001"
PAGE = 1000  # the most rows that Queen 2 lists at once
Message = dict[str, Any]


class ExactPayloads(httpx.AsyncHTTPTransport):
    """Makes a payload its JSON text in both directions, because Python would change numbers such as 1.10."""

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        if request.url.path.endswith("/push"):
            body = self.rewrite(request.content.decode(), "payload", quote=False)
            del request.headers["Content-Length"]
            request = httpx.Request(
                "POST", request.url, content=body, headers=request.headers
            )
        response = await super().handle_async_request(request)
        if "/pop/" not in request.url.path or response.status_code != 200:
            return response
        body = self.rewrite((await response.aread()).decode(), "data", quote=True)
        return httpx.Response(
            200, content=body, headers={"Content-Type": "application/json"}
        )

    @staticmethod
    def rewrite(text: str, key: str, quote: bool) -> str:
        member, parts, done = re.compile(f'"{key}": ?'), [], 0
        while found := member.search(text, done):
            value, end = json.JSONDecoder().raw_decode(text, found.end())
            parts += [
                text[done : found.end()],
                json.dumps(text[found.end() : end]) if quote else value,
            ]
            done = end
        return "".join(parts) + text[done:]


class Tenant:
    """Without `server`: a new tenant on the broker of $DLO_TEST_QUEEN. With it: `tenant` on that broker."""

    def __init__(
        self, server: Server | None = None, tenant: str = DEFAULT_TENANT
    ) -> None:
        self.id = tenant if server else str(uuid.uuid4())
        self.server = server or Server(Path(os.environ["DLO_TEST_QUEEN"]).parent)
        self._headers = {"x-queen-tenant": self.id}
        self._runner = asyncio.Runner()
        # The client would take over SIGINT and SIGTERM.
        with mock.patch.object(Queen, "_setup_graceful_shutdown"):
            self._client = self._runner.run(self._connect())
        self._produced: set[str] = set()
        self._arrived: dict[str, list[Message]] = {}

    async def _connect(self) -> Any:
        token = self.server.token("admin", seconds=86400)
        return Queen(
            self.server.url,
            bearer_token=token,
            headers=self._headers,
            transport=ExactPayloads(),
        )

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        with contextlib.redirect_stdout(None):
            self._runner.run(self._client.close())
        self._runner.close()

    def _wait(self, call: Any) -> Any:
        async def result() -> Any:
            return await call

        return self._runner.run(result())

    def api(self, verb: str, path: str, body: object = None) -> Any:
        return self.server.api(verb, f"/api/v1/{path}", body, self._headers)

    def configure(self, queue: str, options: dict[str, object]) -> None:
        self.api("POST", "configure", {"queue": queue, "options": options})

    def push(
        self, queue: str, partition: str, messages: Iterable[tuple[str, str]]
    ) -> None:
        """Each message is a transaction ID and a JSON text."""
        items = [{"transactionId": name, "data": text} for name, text in messages]
        for result in self._wait(
            self._client.queue(queue).partition(partition).push(items)
        ):
            if result["status"] != "queued":
                raise ServerError(f"push: {result}")
            self._produced.add(result["message_id"])

    def pop(self, queue: str, partition: str, group: str, batch: int) -> list[Message]:
        source = self._client.queue(queue).partition(partition).group(group)
        return list(
            self._wait(source.subscription_mode("all").batch(batch).wait(False).pop())
        )

    def acknowledge(
        self, messages: list[Message], group: str, error: str | None = None
    ) -> None:
        """With `error`, the first message goes to the DLQ."""
        status = "dlq" if error else "completed"
        result = self._wait(
            self._client.ack(messages, status, {"group": group, "error": error})
        )
        if not result["success"]:
            raise ServerError(f"ack: {result}")

    def dead_letter(
        self,
        queue: str,
        partition: str,
        messages: Iterable[tuple[str, str]],
        groups: Iterable[str] = ("billing",),
        error: str = "Unknown payload version",
    ) -> None:
        """Produces the messages. Each group fails on them, and completes any others that it has not read yet."""
        earlier = set(self._produced)
        self.push(queue, partition, messages)
        for group in groups:
            waiting = self._produced - earlier
            while waiting:
                [message] = self.pop(queue, partition, group, 1)
                self.acknowledge(
                    [message], group, error if message["id"] in waiting else None
                )
                waiting.discard(message["id"])

    def dead_letter_in_bulk(
        self,
        queue: str,
        partition: str,
        messages: Iterable[tuple[str, str]],
        group: str = "billing",
        error: str = "Unknown payload version",
    ) -> None:
        """For a group that has read all else, on Queen 2 or newer: one acknowledgement fails a whole batch there."""
        for batch in itertools.batched(messages, PAGE, strict=False):
            self.push(queue, partition, batch)
            waiting = {name for name, _ in batch}
            while waiting:
                popped = self.pop(queue, partition, group, PAGE)
                self.acknowledge(popped, group, error)
                waiting -= {each["transactionId"] for each in popped}

    def drain(self, queue: str, partition: str, group: str, error: str) -> None:
        """The group completes all that waits for it, or with `error` fails on it."""
        while messages := self.pop(queue, partition, group, 1):
            self.acknowledge(messages, group, error or None)

    def partitions(self, queue: str) -> list[str]:
        if self.server.has_database:
            return self._query("SELECT p.name FROM {partitions} ORDER BY 1", queue)
        request = {"entries": [{"queue": queue}]}
        [entry] = self.api("POST", "partitions/changed", request)["entries"]
        if entry.get("next"):
            raise ServerError(f"{queue} has more partitions than fit on a page")
        return sorted(each["name"] for each in entry.get("partitions", ()))

    def arrived(self, queue: str) -> list[Message]:
        """What a consumer receives that push() did not produce, oldest first in each partition."""
        seen = self._arrived.setdefault(queue, [])
        known = self._produced | {each["id"] for each in seen}
        for partition in self.partitions(queue):
            while messages := self.pop(queue, partition, "observer", 1000):
                self.acknowledge(messages, "observer")
                seen += [each for each in messages if each["id"] not in known]
        # It would be a further consumer group, which gets every later copy too.
        self.api("DELETE", "consumer-groups/observer")
        return list(seen)

    def dead_ids(self, queue: str) -> list[str]:
        """The transaction IDs of the dead letters, oldest first."""
        if not self.server.has_database:
            return [row["transactionId"] for row in reversed(self.listed(queue))]
        # The list of Queen 1 omits what it cannot parse.
        rows = "queen.log_dlq d, {partitions} AND d.partition_id = p.id"
        return self._query(
            f"SELECT d.transaction_id FROM {rows} ORDER BY d.failed_at", queue
        )

    def _query(self, sql: str, queue: str) -> list[str]:
        partitions = (
            "queen.log_partitions p JOIN queen.queues q ON q.id = p.queue_id "
            "WHERE q.tenant_id = :'tenant' AND q.name = :'queue'"
        )
        return self.server.database.query(
            sql.format(partitions=partitions), tenant=self.id, queue=queue
        )

    def listed(self, queue: str) -> list[Message]:
        """The rows of the broker's list, newest first. `data` is the payload as the list prints it."""
        rows: list[Message] = []
        with httpx.Client(headers=self._headers, trust_env=False, timeout=120) as http:
            http.headers["Authorization"] = f"Bearer {self.server.token('admin')}"
            while True:
                query = {"queue": queue, "limit": PAGE, "offset": len(rows)}
                response = http.get(f"{self.server.url}/api/v1/dlq?{urlencode(query)}")
                text = response.raise_for_status().text
                page = json.loads(ExactPayloads.rewrite(text, "data", quote=True))
                rows += page["messages"]
                is_cut = page.get("pagination", {}).get("hasMore")
                if len(page["messages"]) < PAGE and not is_cut:
                    return rows

    def listed_payloads(self, queue: str) -> list[str]:
        return [row["data"] for row in self.listed(queue)]


def main() -> None:
    with Tenant() as tenant:
        print(json.dumps([tenant.server.url, tenant.id]), flush=True)
        for line in sys.stdin:
            method, *arguments = json.loads(line)
            print(json.dumps(getattr(tenant, method)(*arguments) or []), flush=True)


if __name__ == "__main__":
    main()
