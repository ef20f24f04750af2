# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary Kafka setups."""

import base64
import json
import time
import unittest

from healthy_case import ORDERS, REDRIVEN, HealthyCase, body
from kafka_case import KafkaCase, spring_headers
from kafka_case import record as order_record


def connect_headers(topic, partition, offset):
    origin = {"topic": topic, "partition": partition, "offset": offset}
    failure = {"connector.name": "sink", "exception.message": "No response"}
    return {
        f"__connect.errors.{name}": str(value).encode()
        for name, value in (origin | failure).items()
    }


def own_headers(topic, partition, offset):
    origin = {"topic": topic, "partition": partition, "offset": offset}
    return {f"x-original-{name}": str(value).encode() for name, value in origin.items()}


def no_headers(*_):
    return {}


class HealthyKafka(HealthyCase, KafkaCase):
    def fail_orders(self, headers, dlq="payments-dlt", key="order-{n}"):
        self.create("payments", dlq)
        self.dlq = self.prefix + dlq
        sent = [
            {"key": key.format(n=n, third=n % 3).encode(), "value": body(n).encode()}
            for n in ORDERS
        ]
        self.kafka.produce(self.source, sent)
        stored = {
            json.loads(base64.b64decode(each["value"]))["n"]: each
            for each in self.call("records", self.source)
        }
        for number, record in enumerate(sent):
            origin = (stored[number]["partition"], stored[number]["offset"])
            record["headers"] = [
                {"name": name, "value": value}
                for name, value in headers(self.source, *origin).items()
            ]
        self.kafka.produce(self.dlq, sent)
        self.commit("billing", self.source)

    def commit(self, group, topic):
        ends = {
            each["partition"]: each["offset"] + 1
            for each in self.call("records", topic)
        }
        for partition, end in ends.items():
            self.call("commit", self.prefix + group, topic, partition, end)

    def assert_delivered(self, redriven=REDRIVEN):
        stored = [(partition, value["n"]) for partition, value in self.stored()]
        self.assertCountEqual([n for _, n in stored], [*ORDERS, *redriven])
        self.assertEqual(len(set(stored)), len(ORDERS))  # each in its own partition

    def test_karafka_copy_has_its_key_and_partition(self):
        self.create("payments", "dead_messages")
        self.dlq = self.prefix + "dead_messages"
        origin = {"topic": self.source, "partition": 2, "offset": 0}
        origin |= {"consumer_group": "app", "key": "customer-1"}
        headers = [
            {"name": f"original_{name}", "value": str(value).encode()}
            for name, value in origin.items()
        ]
        self.kafka.produce(
            self.dlq, [{"key": b"2", "value": b"{}", "headers": headers}]
        )
        self.redrive()
        [copy] = self.call("records", self.source)
        self.assertEqual(copy["partition"], 2)
        self.assertEqual(base64.b64decode(copy["key"]), b"customer-1")
        self.assertNotIn("original_", str(copy["headers"]))

    def test_spring(self):
        self.fail_orders(spring_headers)
        self.commit("billing-dlt", self.dlq)  # the default handler, which only logs
        self.assert_quiet_redrive()
        self.assert_delivered()

    def test_wrong_clock(self):
        """Shifts the consumer's clock, because librdkafka's timed waits fail under libfaketime."""

        def fail_last(minutes):
            headers = spring_headers(self.source, 0, len(self.stored()) - 1)
            stamp = {"timestamp": int((time.time() + 60 * minutes) * 1000)}
            self.kafka.produce(self.dlq, [order_record({"n": 0}, headers) | stamp])
            self.commit("billing", self.source)

        self.create("payments", "payments-dlt")
        self.kafka.produce(self.source, [order_record({"n": 0}, {})])
        fail_last(-10)
        for run, minutes in enumerate((-10, 10), 1):
            self.redrive()
            fail_last(minutes)
            self.command("verify", str(run), "--wait", "60", exit_codes=(6,))

    def test_connect(self):
        self.fail_orders(connect_headers, "payments-dlq")
        self.assert_quiet_redrive()
        self.assert_delivered()

    def test_own_dlq_with_headers(self):
        self.fail_orders(own_headers, "payments.dlq")
        self.assert_quiet_redrive()
        self.assert_delivered()

    def test_own_dlq_without_headers(self):
        self.fail_orders(no_headers, "payments.dlq")
        self.assert_quiet_redrive()
        self.assert_delivered()

    def test_records_that_overtake_their_key_are_left_out(self):
        self.fail_orders(spring_headers, key="customer-{third}")
        self.plan_cause()
        self.assertRegex(
            self.warnings(code=6)["overtakes"], "4 message.*--allow overtakes"
        )
        self.assertEqual(self.warnings("--skip", "overtakes"), {})
        self.execute("--run", code=6)
        self.assert_delivered([n for n in ORDERS if n % 3])

    def check_newer_record(self, headers):
        self.fail_orders(headers)
        newer = {"key": b"order-1", "value": body(100).encode()}
        self.kafka.produce(self.source, [newer])
        self.plan_cause()
        self.assertRegex(self.warnings(code=6)["newer-record"], r"\b1 message\b")
        self.execute("--run", code=6)
        numbers = [value["n"] for _, value in self.stored()]
        self.assertCountEqual(numbers, [*ORDERS, 100, *REDRIVEN[1:]])

    def test_newer_record_is_found_by_its_offset(self):
        self.check_newer_record(spring_headers)

    def test_newer_record_is_found_without_offsets(self):
        self.check_newer_record(no_headers)

    def check_newer_record_that_failed(self, headers):
        self.fail_orders(headers)
        newer = {"key": b"order-1", "value": body(99).encode()}
        self.kafka.produce(self.source, [newer])
        [stored] = [
            each
            for each in self.call("records", self.source)
            if base64.b64decode(each["value"]) == newer["value"]
        ]
        origin = headers(self.source, stored["partition"], stored["offset"])
        newer["headers"] = [{"name": n, "value": v} for n, v in origin.items()]
        self.kafka.produce(self.dlq, [newer])
        self.plan_cause()
        self.assertEqual(self.warnings(), {})
        discard = ("--action", "discard", "--reason", "junk", "--filter", "$.n = 99")
        self.command("plan", self.dlq, "junk", *discard)
        self.command("redrive", "junk", "--run")
        self.plan_cause()
        self.assertEqual(self.warnings(), {})

    def test_newer_record_that_failed_too_is_no_harm(self):
        self.check_newer_record_that_failed(spring_headers)

    def test_newer_record_that_failed_too_is_no_harm_without_offsets(self):
        self.check_newer_record_that_failed(no_headers)

    def test_copy_that_failed_again_is_older_than_later_copies(self):
        self.fail_orders(spring_headers, key="customer")
        self.redrive()
        first = self.call("records", self.source)[len(ORDERS) + 1]
        origin = spring_headers(self.source, first["partition"], first["offset"])
        again = {"key": b"customer", "value": base64.b64decode(first["value"])}
        again["headers"] = [{"name": n, "value": v} for n, v in origin.items()]
        self.kafka.produce(self.dlq, [again])
        self.plan()
        self.assertIn("newer-record", self.warnings(code=5))

    def test_only_groups_that_did_not_fail_are_named(self):
        group = {"kafka_dlt-original-consumer-group": f"{self.prefix}billing".encode()}
        self.fail_orders(lambda *origin: spring_headers(*origin) | group)
        self.commit("audit", self.source)
        self.plan_cause()
        self.assertRegex(
            self.warnings(code=5)["all-groups"],
            rf"20 record.* by “{self.prefix}audit”\.",
        )

    def fail_in_audit_too(self, dlq, numbers):
        """The group audit fails these of the orders that billing has failed."""
        name = "kafka_dlt-original-consumer-group"
        billing, audit = (
            {name: f"{self.prefix}{group}".encode()} for group in ("billing", "audit")
        )
        self.fail_orders(lambda *origin: spring_headers(*origin) | billing)
        self.commit("audit", self.source)
        if self.prefix + dlq != self.dlq:
            self.call("createTopic", self.prefix + dlq, 1, {})
        dead = []
        for each in self.call("records", self.source):
            record = {part: base64.b64decode(each[part]) for part in ("key", "value")}
            origin = spring_headers(self.source, each["partition"], each["offset"])
            headers = [{"name": n, "value": v} for n, v in (origin | audit).items()]
            if json.loads(record["value"])["n"] in numbers:
                dead.append(record | {"headers": headers})
        self.kafka.produce(self.prefix + dlq, dead)

    def test_group_with_its_own_dlq_that_failed_too_gets_no_duplicate(self):
        self.fail_in_audit_too("audit-dlt", ORDERS)
        self.assert_quiet_redrive()
        self.assert_delivered()

    def test_groups_that_share_a_dlq_get_no_duplicate(self):
        self.fail_in_audit_too("payments-dlt", ORDERS)
        self.plan_cause()
        self.assertNotIn("all-groups", self.warnings())

    def test_group_that_failed_some_is_named_for_the_rest(self):
        self.fail_in_audit_too("audit-dlt", REDRIVEN[:5])
        self.plan_cause()
        self.assertRegex(
            self.warnings(code=6)["all-groups"],
            rf"15 record.* by “{self.prefix}audit”\.",
        )

    def test_check_doubts_a_topic_by_its_headers_and_not_by_part_of_its_name(self):
        self.create(
            "users", "users-dlt", "referrals", "order-rejected", "dead_messages"
        )
        check = ("check", f"{self.prefix}*", "--warning", "0")
        for topic in ("referrals", "order-rejected"):
            self.kafka.produce(self.prefix + topic, [{"value": b"{}"}])
        self.command(*check)
        header = {"name": "original_topic", "value": self.source.encode()}
        dead = self.prefix + "dead_messages"
        self.kafka.produce(dead, [{"value": b"{}", "headers": [header]}])
        self.assertIn(dead, self.command(*check, exit_codes=(3,)).stdout)
        self.command(*check, "--option", f"liveQueues={dead}")

    def test_advice_for_a_dlq_consumer_loses_nothing(self):
        self.fail_orders(spring_headers)
        self.commit("reprocessor", self.dlq)
        self.plan_cause()
        advice = self.warnings(code=5)["already-consumed"]
        self.assertIn("may only have logged them", advice)
        self.assertNotIn("discard", advice)


if __name__ == "__main__":
    unittest.main()
