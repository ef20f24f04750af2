# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Canaries, pacing and `verify` on a busy Queen."""

import itertools
import json
import unittest

from busy_case import BusyCase, BusyChecks
from program import Program
from queen_tenant import Tenant


class Busy(BusyChecks, BusyCase):
    dlq, tries, error = "orders", 1, "Gateway connect timed out"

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

    def test_waiting_run_sends_what_a_colleague_redrove_in_vain(self):
        numbers = list(range(80))
        batch = self.plan_batch(is_fixed=False, orders=[{"n": n} for n in numbers])
        process = self.program.start(
            *("redrive", "p", "--run", "--retry-for", "3m", "--retry-time", "2"),
            *self.connection,
        )
        said = ""
        while "Waiting for recovery" not in said:
            said += process.stdout.readline() or self.fail(f"it did not pause:\n{said}")

        failures = self.attempts[batch]
        Program(self).run(
            *("redrive", "--queue", self.dlq, "--run", "--unpaced", "--limit", "10"),
            *("--action", "replay", "--filter", f'$.batch = "{batch}"'),
            *self.connection,
        )
        self.await_count(self.attempts, batch, failures + 10)

        del self.capacity[batch]
        said += process.stdout.read()
        self.assertEqual(process.wait(), 0, said)
        self.await_count(self.processed, batch, len(numbers))
        self.await_count(self.processed, "live", self.processed["live"] + 50)
        self.assertEqual(sorted(self.accepted[batch]), numbers, said)
        self.assertFalse([each for each in self.dead_payloads() if batch in each], said)


if __name__ == "__main__":
    unittest.main()
