# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Canaries, pacing and `verify` on a busy Queen."""

import itertools
import json
import unittest

from busy_case import BusyCase, BusyChecks
from queen_tenant import Tenant


class Busy(BusyChecks, BusyCase):
    dlq, tries, error = "orders", 1, "Gateway timed out"

    def setUp(self):
        super().setUp()
        self.queen = self.enterContext(Tenant())
        tenant = ("--option", f"tenant={self.queen.id}")
        self.connection = ("--url", self.queen.server.url, *tenant)
        self.queen.configure("orders", {})
        self.start_traffic()

    def send(self, orders):
        sent = [(each["id"], json.dumps(each)) for each in orders]
        self.queen.push("orders", "Default", sent)

    def consume(self):
        """A failure ends the lease, so the rest of its batch is delivered again."""
        while messages := self.queen.pop("orders", "Default", "billing", 200):
            done = list(itertools.takewhile(lambda m: self.handle(m["data"]), messages))
            if done:
                self.queen.acknowledge(done, "billing")
            if len(done) == len(messages):
                return
            self.queen.acknowledge([messages[len(done)]], "billing", self.error)

    def dead_payloads(self):
        return self.queen.listed_payloads("orders")


if __name__ == "__main__":
    unittest.main()
