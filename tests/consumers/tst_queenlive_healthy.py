# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary Queen setups."""

import json
import unittest

import queen_nodes
from consumer_case import records
from healthy_case import ORDERS, REDRIVEN, HealthyCase, body, error_of, warnings_in
from queen_tenant import Tenant


class HealthyQueen(HealthyCase):
    dlq = "orders"

    def setUp(self):
        super().setUp()
        self.queen = self.enterContext(Tenant())
        tenant = ("--option", f"tenant={self.queen.id}")
        self.connection = ("--url", self.queen.server.url, *tenant)

    def fail_orders(self, numbers=ORDERS, partition="Default", groups=("billing",)):
        for n in numbers:
            sent = [(f"t{n}", body(n))]
            self.queen.dead_letter("orders", partition, sent, groups, error_of(n))

    def arrived(self):
        return [json.loads(each["data"])["n"] for each in self.queen.arrived("orders")]

    def check_one_group(self, action, group="billing"):
        self.fail_orders(groups=(group,))
        self.assert_quiet_redrive(action)
        self.assertEqual(self.arrived(), REDRIVEN)

    def test_laravel_job_gets_its_attempts_back(self):
        job = '{"_queen":{"attempts":2},"displayName":"Bill","job":"H@call","uuid":"u"}'
        self.queen.dead_letter("orders", "Default", [("t", job)])
        self.plan(action="replay")
        preview = self.command("redrive", "plan.jsonl", "--dry-run", exit_codes=(5,))
        self.assertIn("/_queen/attempts", preview.stderr)
        self.plan(action="redrive")
        run = self.command("redrive", "plan.jsonl", "--run")
        self.assertIn("failed_jobs", run.stderr)
        [copy] = self.queen.arrived("orders")
        self.assertEqual(json.loads(copy["data"])["_queen"], {"attempts": 0})

    def test_trace_filter_says_that_the_list_has_no_trace_ids(self):
        self.fail_orders([1])
        said = self.command("list", self.dlq, "--filter", "trace:4bf9").stderr
        self.assertIn("left out 1 message", said)

    def test_trace_filter_reads_the_header(self):
        queen_nodes.require_version(self.queen.server, (2, 9), "headers")
        headers = {"traceparent": f"00-{'4bf9' * 8}-{'a' * 16}-01"}
        item = {"queue": "orders", "transactionId": "traced", "payload": 1}
        self.queen.api("POST", "push", {"items": [item | {"headers": headers}]})
        self.queen.drain("orders", "Default", "billing", "Unknown customer")
        self.fail_orders([1])
        [found] = self.letters("--filter", "trace:4bf9")
        self.assertEqual(found["transactionId"], "traced")

    def test_replay_with_one_group(self):
        self.check_one_group("replay")

    def test_republish_in_queue_mode(self):
        self.check_one_group("republish", "__QUEUE_MODE__")

    def test_named_partition_has_an_order(self):
        self.fail_orders([5, 6, 7], "customer-1")
        self.plan_cause()
        self.assertEqual(list(self.warnings(code=6)), ["overtakes"])
        self.execute("--run", code=6)
        self.assertEqual(self.arrived(), [5])

    def test_group_that_processed_the_message_is_named(self):
        self.fail_orders([1, 2])
        self.queen.acknowledge(
            self.queen.pop("orders", "Default", "audit", 10), "audit"
        )
        self.plan_cause()
        self.assertRegex(self.warnings(code=5)["all-groups"], r"twice: audit \(2\)\.")

    def test_message_that_failed_in_every_group(self):
        self.fail_orders([1], "customer-1", ("billing", "audit"))
        self.assert_quiet_redrive(count=1)
        self.assertEqual(self.arrived(), [1])
        self.assertEqual(self.queen.dead_ids("orders"), [])

    def test_conflating_group_that_has_caught_up(self):
        self.fail_orders([1], "hotel-1")
        group = "consumerGroup=sync&subscriptionMode=all&conflation=true"
        popped = self.queen.api("GET", f"pop/queue/orders/partition/hotel-1?{group}")
        self.queen.acknowledge(popped["messages"], "sync")
        self.plan_cause()
        self.assertNotIn("conflating-group", self.warnings("--allow", "all-groups"))

    def test_conflating_group(self):
        self.fail_orders([1], "hotel-1")
        self.queen.push("orders", "hotel-1", [("t2", body(2))])
        group = "consumerGroup=sync&subscriptionMode=all&conflation=true"
        self.queen.api("GET", f"pop/queue/orders/partition/hotel-1?{group}")
        self.plan_cause("replay")
        self.assertIn("“sync”", self.warnings(code=5)["conflating-group"])
        groups = records(self.command("groups", "--json").stdout)
        self.assertEqual(
            [each["group"] for each in groups if each["conflates"]], ["sync"]
        )

    def age_in_database(self, held):
        # Moves the push and the lease, whose ID begins with its time, ten minutes back.
        since = int(held["leaseId"][:13].replace("-", ""), 16) - 600_000
        self.queen.server.database.query(
            "UPDATE queen.log_segments SET created_at = created_at - interval '10 min' "
            "WHERE partition_id = :'id'; "
            "UPDATE queen.log_consumers SET worker_id = :'aged' WHERE worker_id = :'lease'",
            id=held["partitionId"],
            lease=held["leaseId"],
            aged=f"{since >> 16:08x}-{since & 0xFFFF:04x}{held['leaseId'][13:]}",
        )

    def test_groups_tells_a_hung_worker_from_a_stopped_one(self):
        past = None
        if not self.queen.server.has_database:
            past = self.enterContext(queen_nodes.past_node(600))
            self.queen = self.enterContext(Tenant(past.server))
            self.connection = ("--url", past.server.url)
        self.queen.configure("orders", {"leaseTime": 3600})
        self.queen.push("orders", "berlin", [("t1", body(1)), ("t2", body(2))])
        self.queen.acknowledge(self.queen.pop("orders", "berlin", "audit", 1), "audit")
        [held] = self.queen.pop("orders", "berlin", "billing", 1)
        if past:
            past.advance_to(0)
        else:
            self.age_in_database(held)
        groups = records(self.command("groups", "--json").stdout)
        self.assertEqual(
            {g["group"]: [each["partition"] for each in g["blocked"]] for g in groups},
            {"audit": [], "billing": ["berlin"]},
        )
        self.assertRegex(
            self.command("groups").stdout, r"Blocked for \d+ min in partition berlin"
        )

    def test_deleted_group(self):
        self.fail_orders([1])
        self.queen.api("DELETE", "consumer-groups/billing")
        self.plan_cause("replay")
        self.assertEqual(list(self.warnings(code=5)), ["group-missing"])

    def test_dlq_that_is_turned_off(self):
        self.fail_orders([1])
        off = {"deadLetterQueue": False, "dlqAfterMaxRetries": False}
        self.queen.configure("orders", off)
        self.plan_cause("replay")
        [warning] = warnings_in(self.execute("--run", code=5))
        self.assertEqual(warning["code"], "no-dead-letter-queue")
        self.execute("--run", "--allow", "no-dead-letter-queue")
        self.letters()
        [run] = records(self.program.run("runs", "--json").stdout)
        self.assertIsNone(run["diedAgainCheckedAtMs"])

    def test_import_of_the_brokers_own_list(self):
        self.fail_orders([1, 2])
        listed = self.queen.api("GET", "dlq?queue=orders")
        (self.program.home / "dlq.json").write_text(json.dumps(listed, indent=2))
        self.command("import", "dlq.json", "plan.jsonl")
        self.execute("--run")
        self.assertEqual(self.arrived(), [1, 2])


if __name__ == "__main__":
    unittest.main()
