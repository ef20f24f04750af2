# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two members of a team on Queen, with a queue that does not deduplicate."""

import contextlib
import sqlite3
import unittest

from queen_tenant import Tenant
from shift_case import ShiftCase, ShiftChecks, body, number, order_id


class Shifts(ShiftChecks, ShiftCase):
    dlq, lanes = "orders", 3

    def setUp(self):
        super().setUp()
        self.queen = self.enterContext(Tenant())
        self.queen.configure("orders", {"dedupWindowSeconds": 0})

    def connect(self, relay):
        url = f"http://127.0.0.1:{relay(self.queen.server.settings['port'])}"
        return ("--url", url, "--option", f"tenant={self.queen.id}")

    def age_requests(self, shift):
        """By 20 of the 30 seconds, and each entry once."""
        [file] = shift.program.home.rglob("journal.sqlite")
        with contextlib.closing(sqlite3.connect(file)) as journal, journal:
            journal.execute(
                "UPDATE entries SET changed_at=changed_at-20000 "
                "WHERE origin IS NULL AND step='sending' AND changed_at>=at"
            )

    def fill(self, numbers):
        for lane in range(self.lanes):
            messages = [(order_id(n), body(n)) for n in numbers[lane :: self.lanes]]
            self.queen.dead_letter("orders", f"p{lane}", messages)

    def arrived(self):
        return [number(each["data"]) for each in self.queen.arrived("orders")]

    def left(self):
        return self.queen.dead_ids("orders")


if __name__ == "__main__":
    unittest.main()
