# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two real Queen brokers with the same queue behind one forwarded port."""

import os
import unittest
from urllib.parse import urlsplit

from holding_relay import HoldingRelay
from program import Program
from queen_server import Server
from queen_tenant import Tenant


class IdentityTest(unittest.TestCase):
    def start_queen(self, name):
        server = Server.create(self.program.home / name, os.getpid())
        self.addCleanup(server.remove)
        return self.enterContext(Tenant(server))

    def test_plans_and_connections_stay_with_their_broker(self):
        self.program = Program(self)
        run = self.program.run
        staging, production = (
            self.start_queen("staging"),
            self.start_queen("production"),
        )
        staging.dead_letter("orders", "p", [("t1", '{"n":1}')])
        tunnel = self.enterContext(
            HoldingRelay(urlsplit(staging.server.url).port, b"nothing is held")
        )
        address = ("--url", f"http://127.0.0.1:{tunnel.port}")
        run("connections", "add", "staging", *address)
        run("plan", "orders", "plan.jsonl", "--action", "push")

        tunnel.target = urlsplit(production.server.url).port
        run(
            "redrive", "plan.jsonl", "--run", *address, exit_codes=(5,)
        )  # it has no queues yet
        production.dead_letter("orders", "p", [("t1", '{"n":1}')])
        run("redrive", "plan.jsonl", "--run", *address, exit_codes=(5,))
        self.assertIn(
            "connections rebind staging", run("list", "orders", exit_codes=(5,)).stderr
        )
        self.assertEqual(production.arrived("orders"), [])

        staging.push("a-new-queue", "p", [("t2", "{}")])
        run("redrive", "plan.jsonl", "--run", "--url", staging.server.url)
        tunnel.target = urlsplit(staging.server.url).port
        again = run("redrive", "plan.jsonl", "--run", "--json", exit_codes=(6,))
        self.assertIn('"sent-before"', again.stdout)
        self.assertEqual(len(staging.arrived("orders")), 1)


if __name__ == "__main__":
    unittest.main()
