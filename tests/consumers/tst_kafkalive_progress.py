# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `verify` and a canary conclude from the commits of a librdkafka consumer."""

import json
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor

from confluent_kafka import Consumer, Producer
from consumer_case import TIMEOUT, order, records
from kafka_case import KafkaCase, record, spring_headers

NO_GRACE = ("--retry-time", "0")


class Progress(KafkaCase):
    def setUp(self):
        super().setUp()
        self.create("payments", "payments-dlt")
        self.settings = {"bootstrap.servers": self.kafka.bootstrap}
        self.kafka.produce(self.source, [record(order(0), {})])

    def start_and_fail(self, name, count=1):
        """A consumer that has dead-lettered the first records."""
        group = self.prefix + name
        consumer = Consumer(
            self.settings | {"group.id": group, "auto.offset.reset": "earliest"}
        )
        self.addCleanup(consumer.close)
        consumer.subscribe([self.source])
        for _ in range(count):
            self.dead_letter(self.fetch(consumer), group)
        return consumer

    def fetch(self, consumer):
        """Commits the stored offset before processing, as the automatic commit does within five seconds."""
        message = consumer.poll(TIMEOUT)
        consumer.commit(message, asynchronous=False)
        return message

    def dead_letter(self, message, group):
        headers = dict(message.headers() or ()) | spring_headers(
            self.source, 0, message.offset()
        )
        headers["kafka_dlt-original-consumer-group"] = group.encode()
        self.kafka.produce(self.dlq, [record(json.loads(message.value()), headers)])

    def verify(self, code, *options):
        result = self.command(
            "verify", "--json", "--wait", "0", *options, exit_codes=(code,)
        )
        return records(result.stdout)[-1]["verification"]

    def test_committed_copy_can_still_fail(self):
        billing = self.start_and_fail("billing")
        self.redrive()
        copy = self.fetch(billing)
        self.assertEqual(self.verify(12)["reason"], "in-flight")
        self.dead_letter(copy, self.prefix + "billing")
        self.verify(6)

    def test_both_groups_that_failed_must_pass(self):
        billing, audit = self.start_and_fail("billing"), self.start_and_fail("audit")
        self.call("commit", self.prefix + "unrelated", self.source, 0, 0)
        # The plan has only the newer dead letter, which is audit's.
        self.redrive("--allow", "all-groups")
        self.assertEqual(len(self.stored()), 2)
        self.fetch(audit)
        self.assertEqual(self.verify(12, *NO_GRACE)["reason"], "backlog")
        self.fetch(billing)
        billing.close()
        self.assertEqual(self.verify(0, *NO_GRACE)["evidence"], "estimated")

    def test_offset_reset_is_not_consumption(self):
        self.start_and_fail("billing").close()
        self.redrive()
        self.call("commit", self.prefix + "billing", self.source, 0, 2)
        self.assertEqual(self.verify(13, *NO_GRACE)["reason"], "not-consumed")

    def test_deleted_copy_is_not_consumed(self):
        self.start_and_fail("billing").close()
        self.redrive()
        self.call("deleteRecordsBefore", self.source, 0, 2)
        self.assertEqual(self.verify(13, *NO_GRACE)["reason"], "not-consumed")

    def fail_others_in_transactions(self, is_open, stop):
        producer = Producer(self.settings | {"transactional.id": self.prefix + "other"})
        producer.init_transactions()
        offset = 0
        while not stop.is_set():
            offset += 1
            producer.begin_transaction()
            headers = spring_headers(self.prefix + "parcels", 1, offset)
            for topic in (self.dlq, self.prefix + "retry"):
                producer.produce(topic, f"parcel {offset}", "parcel", headers=headers)
            producer.flush()
            is_open.set()
            stop.wait(0.5)
            producer.commit_transaction()

    def test_canary_passes_beside_transactions_and_a_shared_retry_topic(self):
        self.create("retry")
        self.kafka.produce(self.source, [record(order(3), {})])
        billing = self.start_and_fail("billing", 2)
        self.plan("--canary", "1", "--canary-wait", "2")
        is_open, stop = threading.Event(), threading.Event()
        pool = self.enterContext(ThreadPoolExecutor())
        self.addCleanup(stop.set)
        failing = pool.submit(self.fail_others_in_transactions, is_open, stop)
        self.assertTrue(is_open.wait(TIMEOUT))
        pool.submit(self.fetch, billing)
        self.command("redrive", "plan.jsonl", "--run", *NO_GRACE)
        self.assertEqual(len(self.stored()), 4)
        self.assertNotIn("open transaction", self.command("list", self.dlq).stderr)
        stop.set()
        failing.result()


if __name__ == "__main__":
    unittest.main()
