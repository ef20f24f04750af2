# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What only a real Queen 3 can show: the evidence at a follower, a sub-cluster that is down, and its deduplication window."""

import json
import unittest

import queen_nodes
from consumer_case import ProgramCase, records
from queen_tenant import Tenant

TIMEOUT_ERROR = "The operation was aborted due to timeout"
BROKEN = "Unknown customer"


class Evidence(ProgramCase):
    dlq = "orders"

    def connect(self, server):
        queen_nodes.require_version(server, (3, 0), "this behaviour")
        self.queen = self.enterContext(Tenant(server))
        self.connection = ("--url", server.url)

    def fail_orders(self, count, error=BROKEN, queue="orders"):
        items = [
            {
                "queue": queue,
                "transactionId": f"order-{n}",
                "payload": {"orderId": f"A-{n}"},
            }
            for n in range(count)
        ]
        self.queen.api("POST", "push", {"items": items})
        self.queen.drain(queue, "Default", "billing", error)

    def consume(self, queue="orders"):
        messages = self.queen.pop(queue, "Default", "billing", 100)
        if messages:
            self.queen.acknowledge(messages, "billing")
        return [each["transactionId"] for each in messages]

    def send(self, queue="orders", code=0):
        return self.command("redrive", "--queue", queue, "--run", exit_codes=(code,))

    def verdict(self, run):
        result = self.command(
            "verify", str(run), "--json", "--wait", "100", exit_codes=(0, 13)
        )
        found = records(result.stdout)[-1]["verification"]
        return found["state"], found["reason"]

    def test_follower_tells_filed_from_unfiled_failures(self):
        cluster = self.enterContext(
            queen_nodes.cluster(QUEEN_DLQ_MAX_BYTES_TOTAL=8_000)
        )
        leader = cluster.leader()
        self.connect(next(each for each in cluster.nodes if each is not leader))
        for queue in ("orders", "mail"):
            self.fail_orders(3, queue=queue)
        self.send("orders")
        self.send("mail")
        self.fail_orders(20, queue="tracking")
        self.queen.drain("orders", "Default", "billing", BROKEN)
        self.assertEqual(len(self.consume("mail")), 3)
        self.assertEqual(self.letters(), [])
        self.assertEqual(self.verdict(1), ("cannot-tell", "may-be-lost"))
        self.assertEqual(self.verdict(2)[0], "held")

    def test_sub_cluster_that_is_down(self):
        both = self.enterContext(queen_nodes.sub_clusters())
        self.connect(both.home)
        for queue in ("orders", "mail"):
            self.queen.api("POST", "configure", {"queue": queue, "namespace": queue})
            self.fail_orders(2, queue=queue)
        both.move("orders")
        both.lose_far()
        for words in ((), ("orders",), ("*",)):
            self.command("check", *words, "--warning", "5", exit_codes=(3,))
        self.command("check", "mail", "--warning", "5")
        self.command("find", "A-7", exit_codes=(6,))
        for name in ("queues", "groups"):
            self.assertIn("sub-cluster", self.command(name).stderr)
        self.send("mail")
        self.assertEqual(len(self.consume("mail")), 2)

    def test_timed_out_call_keeps_its_id_after_the_window(self):
        past = self.enterContext(queen_nodes.past_node(3700))
        self.connect(past.server)
        self.fail_orders(2, TIMEOUT_ERROR)
        refused = self.send(code=5)
        self.assertIn("idempotency-key", refused.stdout + refused.stderr)
        past.advance_to(0)
        (self.program.home / "fix.json").write_text(json.dumps({"version": 3}))
        self.command(
            "redrive", "--queue", "orders", "--merge-patch", "fix.json", "--run"
        )
        self.assertEqual(self.consume(), ["order-0", "order-1"])
        self.assertEqual(self.letters(), [])
        self.assertEqual(self.verdict(1)[0], "held")


if __name__ == "__main__":
    unittest.main()
