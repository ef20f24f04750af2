# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordered runs with many messages in flight, on RabbitMQ."""

import unittest
from datetime import UTC, datetime

from power_cut import run_until_power_cut
from rabbit_case import NO_WAY_BACK, RabbitCase, bodies, numbered, records
from rabbit_vhost import message, wait_for

RUN = ("redrive", "p", "--run", "--json", "--at-once", "16")


class Batches(RabbitCase):
    def plan_all(self, *options):
        action = ("--action", "republish", "--unpaced", *options)
        self.program.run("plan", "orders.dlq", "p", *action)

    def entries(self, *options):
        output = self.program.run(
            "journal", "--json", "--limit", "9999", *options, exit_codes=(0, 6, 7)
        ).stdout
        return [row for row in records(output) if "entry" in row]

    def test_power_cuts(self):
        self.fail_in_orders(numbered(900))
        self.plan_all()
        self.entries()
        command, unknown, seen = RUN, 0, 0
        for sync_number in (16, 9, 12, 7):
            run_until_power_cut(self.program, sync_number, *command)
            wait_for(lambda: not self.rabbit.unacked("orders.dlq"), "the requeue")
            journalled = {
                row["newTransactionId"]
                for row in self.entries()
                if row["step"] != "failed"
            }
            latest = {
                copy.headers["x-dlo-redrive-id"]
                for copy in self.rabbit.peek("orders")[seen:]
            }
            seen = self.rabbit.total("orders")
            self.assertLessEqual(latest, journalled)
            self.program.run("resolve", "--all", exit_codes=(0, 6, 7))
            left = len(self.entries("--unfinished"))
            self.assertLessEqual(left, 16)
            unknown += left
            self.program.run("resolve", "--all", "--as", "not-sent", exit_codes=(0, 6))
            command = ("resume", "1")
        self.assertGreater(seen, 0)
        self.program.run(*command)
        arrived = self.rabbit.bodies("orders")
        self.assertEqual(list(dict.fromkeys(arrived)), bodies(900))
        self.assertLessEqual(len(arrived) - 900, unknown)
        self.assertEqual(self.remaining(), [])

    def test_full_destination_keeps_the_order(self):
        self.fail_in_orders(numbered(100))
        self.rabbit.declare_queue(
            "small", arguments={"x-max-length": 40, "x-overflow": "reject-publish"}
        )
        self.plan_all("--to-queue", "small")
        arrived = []
        for command in (RUN + NO_WAY_BACK, ("resume", "1"), ("resume", "1")):
            result = self.program.run(*command, exit_codes=(0, 3, 5, 6))
            self.assertNotIn("overtaken", result.stdout + result.stderr)
            arrived += [copy.body for copy in self.rabbit.take("small")]
        self.assertEqual(arrived, bodies(100))

    def test_reordered_dlq_is_reported(self):
        self.rabbit.declare_dlq("orders", "orders.dlq")
        for day in (2, 1):
            death = {
                "queue": "orders",
                "reason": "rejected",
                "count": 1,
                "exchange": "",
                "routing-keys": ["orders"],
                "time": datetime(2026, 1, day, tzinfo=UTC),
            }
            self.rabbit.publish("orders.dlq", [message(str(day), {"x-death": [death]})])
        self.assertIn("order-unchecked", self.redrive()["output"])

    def redrive_past_a_refusal(self, *options):
        self.fail_in_orders([*numbered(20), message("not JSON"), *numbered(40)[20:]])
        (self.program.home / "fix").write_text('{"v":3}')
        self.plan_all("--merge-patch", "fix", *options)
        result = self.program.run(*RUN, exit_codes=(6,))
        return "overtaken" in result.stdout + result.stderr, self.rabbit.total("orders")

    def test_overtaken_refusal_is_reported(self):
        self.assertEqual(self.redrive_past_a_refusal(), (True, 40))
        self.assertIn("1 possibly out of order", self.program.run("runs").stdout)

    def test_stop_at_first_failure_is_strict(self):
        self.assertEqual(self.redrive_past_a_refusal("--stop-partition"), (False, 20))


if __name__ == "__main__":
    unittest.main()
