# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A dead-letter topic on Queen's Kafka port, which has no topic IDs, with a librdkafka consumer."""

import json
import threading
import unittest

import queen_nodes
from confluent_kafka import Consumer, Producer, admin
from consumer_case import TIMEOUT, ProgramCase, records
from kafka_case import spring_headers

NO_GRACE = ("--retry-time", "0")


class Shop:
    """The topics of one broker, and a consumer that fails the orders in `broken` as Spring Kafka does."""

    def __init__(self, test):
        self.test = test
        self.address = test.enterContext(queen_nodes.kafka_port()).address
        self.settings = {"bootstrap.servers": self.address, "log_level": 0}
        self.admin = admin.AdminClient(self.settings)
        self.producer = Producer(self.settings | {"partitioner": "murmur2_random"})
        self.broken, self.processed, self.failed = set(), [], []
        self.create("orders")
        self.create("orders.DLT")
        self.stopping = threading.Event()
        thread = threading.Thread(target=self.consume)
        thread.start()
        test.addCleanup(thread.join)
        test.addCleanup(self.stopping.set)

    def create(self, topic, partitions=3):
        request = [admin.NewTopic(topic, partitions, 1)]
        self.admin.create_topics(request)[topic].result(TIMEOUT)

    def recreate(self, topic):
        self.admin.delete_topics([topic])[topic].result(TIMEOUT)
        self.create(topic)

    def consume(self):
        group = {"group.id": "billing", "auto.offset.reset": "earliest"}
        consumer = Consumer(self.settings | group | {"enable.auto.commit": False})
        consumer.subscribe(["orders"])
        while not self.stopping.is_set():
            batch = [each for each in consumer.consume(100, 0.2) if not each.error()]
            numbers = [json.loads(each.value())["n"] for each in batch]
            failed = [n for n in numbers if n in self.broken]
            for n, message in zip(numbers, batch, strict=True):
                if n in failed:
                    self.dead_letter(message)
            if batch:
                self.producer.flush(TIMEOUT)
                consumer.commit(asynchronous=False)
            self.processed += [n for n in numbers if n not in failed]
            self.failed += failed
        consumer.close()

    def dead_letter(self, message):
        partition = message.partition()
        headers = dict(message.headers() or ())
        headers |= spring_headers("orders", partition, message.offset())
        headers["kafka_dlt-original-consumer-group"] = b"billing"
        self.producer.produce(
            "orders.DLT", message.value(), message.key(), partition, headers=headers
        )

    def fail(self, numbers):
        """The consumer fails these orders once."""
        goal = len(self.failed) + len(numbers)
        self.broken = set(numbers)
        for n in numbers:
            value = json.dumps({"orderId": f"A-{1000 + n}", "n": n})
            self.producer.produce("orders", value, str(n % 100))
        self.producer.flush(TIMEOUT)
        self.test.wait_for(lambda: len(self.failed) == goal, "the failures")
        self.broken = set()


class KafkaPortCase(ProgramCase):
    dlq = "orders.DLT"

    def setUp(self):
        super().setUp()
        self.shop = Shop(self)
        self.connection = ("--url", f"kafka://{self.shop.address}")

    def open_orders(self):
        return sorted(json.loads(each["payload"])["n"] for each in self.letters())

    def depth(self):
        queues = records(self.command("queues", "--json").stdout)
        return next(q["deadLetters"] for q in queues if q["queue"] == self.dlq)

    def send(self, *options, code=0):
        words = ("redrive", "--queue", self.dlq, "--run", *NO_GRACE, *options)
        return self.command(*words, exit_codes=(code,))

    def verify(self, code):
        self.command("verify", "--wait", "60", *NO_GRACE, exit_codes=(code,))


class Redrive(KafkaPortCase):
    def test_each_order_is_processed_once_and_a_new_topic_inherits_nothing(self):
        self.shop.fail(range(6))
        self.assertEqual(self.depth(), 6)
        self.shop.broken = {4}
        self.send("--unpaced")
        self.verify(6)
        self.assertEqual((self.open_orders(), self.depth()), ([4], 1))

        self.shop.broken = set()
        self.send()
        self.verify(0)
        self.assertEqual((self.open_orders(), self.depth()), ([], 0))

        # The same keys, so that the new records have the offsets of the handled ones.
        self.shop.recreate(self.dlq)
        self.shop.fail(range(100, 106))
        self.assertEqual((self.open_orders(), self.depth()), ([*range(100, 106)], 6))
        self.send()
        self.verify(0)
        self.assertEqual(self.depth(), 0)
        self.wait_for(lambda: len(self.shop.processed) >= 12, "the consumer")
        self.assertEqual(sorted(self.shop.processed), [*range(6), *range(100, 106)])


if __name__ == "__main__":
    unittest.main()
