# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dropped links on Queen, with a queue that does not deduplicate."""

import contextlib
import sqlite3
import threading
import unittest

from drop_case import DropCase, body, number
from queen_tenant import Tenant


class Drops(DropCase):
    dlq, count, lanes = "orders", 60, 2

    def setUp(self):
        super().setUp()
        self.queen = self.enterContext(Tenant())
        url = f"http://127.0.0.1:{self.link.to(self.queen.server.settings['port'])}"
        self.connection = ("--url", url, "--option", f"tenant={self.queen.id}")

    def fill(self):
        self.queen.configure("orders", {"dedupWindowSeconds": 0})
        for lane in range(self.lanes):
            numbers = range(lane, self.count, self.lanes)
            messages = [(str(n), body(n)) for n in numbers]
            self.queen.dead_letter("orders", f"p{lane}", messages)

    def consume(self):
        def work():
            while not ending.wait(0.1):
                self.queen.api(
                    "GET",
                    "pop/queue/orders?consumerGroup=billing&batch=1000&autoAck=true",
                )

        ending, thread = threading.Event(), threading.Thread(target=work)
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(ending.set)

    def arrived(self):
        return [number(each["data"]) for each in self.queen.arrived("orders")]

    def dead(self):
        return [int(each) for each in self.queen.dead_ids("orders")]

    def lose_push(self):
        """The journal is made 25 s older, which shortens the wait."""
        self.fill()
        self.run_until(6)
        self.drop()
        self.assertTrue(self.unknown())
        [file] = self.program.home.rglob("journal.sqlite")
        with contextlib.closing(sqlite3.connect(file)) as journal, journal:
            journal.execute("UPDATE entries SET changed_at=changed_at-25000")

    def test_lost_push_is_sent_again_in_order(self):
        self.lose_push()
        self.assert_finishes()

    def test_absence_proves_nothing_after_retention(self):
        self.lose_push()
        unknown = self.unknown()
        if self.queen.server.has_database:
            self.queen.server.database.query(
                "DELETE FROM queen.log_segments s USING queen.log_partitions p, queen.queues q "
                "WHERE s.partition_id = p.id AND p.queue_id = q.id AND q.tenant_id = :'tenant'",
                tenant=self.queen.id,
            )
        else:
            kept = {"dedupWindowSeconds": 0, "retentionEnabled": True}
            self.queen.configure("orders", kept | {"retentionSeconds": 1})
            self.wait_for(
                lambda: (
                    not self.queen.api("GET", "resources/queues/orders")["totals"][
                        "total"
                    ]
                ),
                "retention",
                0.25,
            )
        self.resolve()
        self.assertEqual(self.unknown(), unknown)


if __name__ == "__main__":
    unittest.main()
