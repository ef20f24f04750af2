# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `verify` concludes from the counters of a real Queen."""

import os
import unittest

from consumer_case import ProgramCase, records
from queen_server import Server
from queen_tenant import Tenant

OBSERVED, ESTIMATED = ("held", "observed"), ("held", "estimated")
BACKLOG, IN_FLIGHT = ("waiting", "backlog"), ("waiting", "in-flight")
NOT_CONSUMED = ("cannot-tell", "not-consumed")


class Verify(ProgramCase):
    dlq = "orders"

    def setUp(self):
        super().setUp()
        self.queen = self.enterContext(Tenant())
        tenant = ("--option", f"tenant={self.queen.id}")
        self.connection = ("--url", self.queen.server.url, *tenant)

    def fail_orders(self, groups=("billing",)):
        self.queen.dead_letter(self.dlq, "p", [("a", "1"), ("b", "2")], groups)

    def consume(self, group="billing", partition="p"):
        messages = self.queen.pop(self.dlq, partition, group, 100)
        self.queen.acknowledge(messages, group)
        return [each["data"] for each in messages]

    def consume_later_traffic(self):
        self.queen.push(self.dlq, "p", [("c", "3"), ("d", "4")])
        self.assertEqual(self.consume(), ["3", "4"])

    def assert_verdict(self, expected, run=1):
        wait = ("--wait", "0" if expected[0] == "waiting" else "60")
        result = self.command(
            "verify", str(run), "--json", *wait, exit_codes=(0, 6, 12, 13)
        )
        found = records(result.stdout)[-1]["verification"]
        detail = found["evidence" if found["state"] == "held" else "reason"]
        self.assertEqual((found["state"], detail), expected, found)
        return found

    def check_second_group(self, action, *selection):
        self.fail_orders(("billing", "audit"))
        self.redrive(*selection, action=action)
        # From 1.6, a replay moves one dead letter, and the other group's stays.
        is_move = action == "replay" and self.queen.server.version >= (1, 6)
        left = ["a", "b"] if is_move else []
        self.assertEqual(self.queen.dead_ids(self.dlq), left)
        self.assertEqual(self.consume(), ["1", "2"])
        if (
            is_move and selection
        ):  # nothing was done for audit, so nothing is claimed of it
            self.assert_verdict(OBSERVED)
            return
        waiting = self.assert_verdict(BACKLOG)
        self.assertEqual((waiting["group"], waiting["ahead"]), ("audit", 2))
        self.consume("audit")
        self.assert_verdict(OBSERVED)

    def test_replay_waits_for_both_groups(self):
        self.check_second_group("replay")

    def test_republish_waits_for_both_groups(self):
        self.check_second_group("republish")

    def test_replay_waits_for_a_group_that_was_not_selected(self):
        self.check_second_group("replay", "--group", "billing")

    def test_republish_waits_for_a_group_that_was_not_selected(self):
        self.check_second_group("republish", "--group", "billing")

    def test_slow_failure_in_queue_mode(self):
        group = "__QUEUE_MODE__"
        self.queen.configure(self.dlq, {"retryLimit": 1, "retryDelay": 0})
        self.queen.dead_letter(self.dlq, "p", [("a", "1")], [group])
        self.redrive()
        for _ in range(2):
            [message] = self.queen.pop(self.dlq, "p", group, 1)
            self.assert_verdict(IN_FLIGHT)
            self.queen.api("POST", "ack", message | {"status": "failed"})
        self.command("verify", exit_codes=(6,))

    def test_failure_ends_the_wait_for_the_other_copies(self):
        self.queen.configure(self.dlq, {"retryLimit": 0})
        self.fail_orders()
        self.redrive()
        verify = self.program.start("verify", "--wait", "1h", *self.connection)
        self.addCleanup(verify.kill)
        self.assertTrue(any("Waiting" in line for line in verify.stdout))
        first = self.queen.pop(self.dlq, "p", "billing", 1)
        self.queen.acknowledge(first, "billing", "Still wrong")
        verify.communicate(timeout=120)
        self.assertEqual(verify.returncode, 6)

    def test_database_zone_and_wrong_clock(self):
        server = Server.create(self.program.home / "queen", os.getpid())
        self.addCleanup(server.remove)
        self.queen = self.enterContext(Tenant(server))
        self.connection = ("--url", server.url, "--option", f"tenant={self.queen.id}")
        self.queen.configure(self.dlq, {"retryLimit": 0})
        self.queen.dead_letter(self.dlq, "p", [("a", "1")], ["billing"])
        cases = (("America/New_York", -10), ("Asia/Kolkata", 10))
        for run, (zone, minutes) in enumerate(cases, 1):
            if server.has_database:
                server.database.query(f"ALTER SYSTEM SET timezone = '{zone}'")
                server.database.query("SELECT pg_reload_conf()")
                self.wait_for(
                    lambda zone=zone: server.database.query("SHOW timezone") == [zone],
                    zone,
                )
            self.shift_clock(minutes)
            self.assertEqual(self.letters("--until", "5min"), [])
            if (
                not server.has_database
            ):  # its Date header gives the time only to a second
                self.wait_for(lambda: self.letters("--until", "2s"), "an older failure")
            self.redrive("--since", "5min", "--until", "0s")
            copies = self.queen.pop(self.dlq, "p", "billing", 2)
            self.assertEqual(len(copies), 1)
            self.queen.acknowledge(copies, "billing", "Still wrong")
            self.command("verify", str(run), "--wait", "60", exit_codes=(6,))

    def test_new_partition(self):
        self.fail_orders()
        self.redrive("--to-queue", self.dlq, "--to-partition", "new")
        self.assert_verdict(BACKLOG)
        self.consume(partition="new")
        self.assert_verdict(OBSERVED)

    def test_later_traffic_does_not_hide_a_seek(self):
        self.fail_orders()
        self.redrive()
        self.queen.api(
            "POST", "consumer-groups/billing/queues/orders/seek", {"toEnd": True}
        )
        self.consume_later_traffic()
        self.assert_verdict(NOT_CONSUMED)

    def test_conflating_group(self):
        def receive(error=None):
            group = "consumerGroup=sync&subscriptionMode=all&conflation=true"
            popped = self.queen.api("GET", f"pop/queue/orders/partition/p?{group}")
            self.assertEqual(len(popped["messages"]), 1)
            self.queen.acknowledge(popped["messages"], "sync", error)

        for n in range(3):
            self.queen.push(self.dlq, "p", [(f"t{n}", str(n))])
            receive("Unknown hotel")
        self.redrive("--id", "t0")
        receive()
        self.assert_verdict(OBSERVED)
        self.redrive("--allow", "conflating-group")
        receive()
        self.assert_verdict(NOT_CONSUMED, run=2)

    def test_copies_that_are_deleted_before_the_first_check(self):
        def is_empty():
            queue = self.queen.api("GET", f"resources/queues/{self.dlq}")
            return queue["totals"]["total"] == 0

        cases = (  # the option, whether the copies are consumed, later traffic
            ("maxWaitTimeSeconds", False, False, NOT_CONSUMED),
            ("retentionSeconds", False, True, NOT_CONSUMED),
            ("retentionSeconds", True, False, ESTIMATED),
            ("completedRetentionSeconds", True, True, OBSERVED),
        )
        for run, (option, is_consumed, *_) in enumerate(cases, 1):
            self.dlq = f"orders{run}"
            self.fail_orders()
            self.redrive(action="replay")
            if is_consumed:
                self.consume()
            self.queen.configure(self.dlq, {"retentionEnabled": True, option: 1})
        for run, (*_, has_traffic, expected) in enumerate(cases, 1):
            self.dlq = f"orders{run}"
            self.wait_for(is_empty, "the deletion", 0.25)
            self.queen.configure(self.dlq, {})
            if has_traffic:
                self.consume_later_traffic()
            with self.subTest(run=run):
                self.assert_verdict(expected, run)


if __name__ == "__main__":
    unittest.main()
