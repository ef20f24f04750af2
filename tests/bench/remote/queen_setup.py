# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queen, with its own client: one push for all messages, then eight deletes at a time."""

import asyncio
import contextlib
import os
import secrets
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import queen_tenant
from link import HOST
from queen_server import Server
from setups import BULK, DEEP, Setup, body, number

MESSAGES = [(f"t{n}", body(n)) for n in range(BULK)]


class Queen(Setup):
    def start(self):
        self.server = Server(Path(os.environ["DLO_TEST_QUEEN"]).parent)
        self.tenant = self.enter_context(queen_tenant.Tenant(self.server))
        self.deep = f"orders-{secrets.token_hex(4)}"
        self.tenant.configure(self.deep, {})
        clients = [
            self.enter_context(queen_tenant.Tenant(self.server))
            for _ in range(DEEP // BULK)
        ]
        with ThreadPoolExecutor(len(clients)) as pool:
            list(pool.map(self.fill_deep_partition, clients))
        self.url = f"http://{HOST}:{self.link.to(self.server.settings['port'])}"
        self.address = ("--url", self.url)

    def fill_deep_partition(self, client):
        client.dead_letter(self.deep, secrets.token_hex(4), MESSAGES)

    def fill_bulk(self):
        self.bulk = f"bulk-{secrets.token_hex(4)}"
        self.tenant.dead_letter(self.bulk, "Default", MESSAGES)

    def arrived(self):
        assert not self.tenant.dead_ids(self.bulk)
        return [number(each["data"]) for each in self.tenant.arrived(self.bulk)]

    def run(self, script):
        async def with_client():
            client = queen_tenant.Queen(self.url)
            await script(client)
            with contextlib.redirect_stdout(None):
                await client.close()

        # The client would take over SIGINT and SIGTERM.
        with mock.patch.object(queen_tenant.Queen, "_setup_graceful_shutdown"):
            asyncio.run(with_client())

    def read(self, count, on_first_row):
        async def script(client):
            assert (await client.queue(self.deep).dlq().limit(100).get())["messages"]
            on_first_row()

        self.run(script)

    def redrive(self):
        async def script(client):
            listed = await client.queue(self.bulk).dlq().limit(BULK).get()
            rows = listed["messages"][::-1]
            await client.queue(self.bulk).push(
                [
                    {"transactionId": secrets.token_hex(8), "data": r["data"]}
                    for r in rows
                ]
            )

            async def delete():
                while rows:
                    row = rows.pop()
                    await client.admin.delete_message(
                        row["partitionId"], row["transactionId"]
                    )

            await asyncio.gather(*(delete() for _ in range(8)))

        self.run(script)
