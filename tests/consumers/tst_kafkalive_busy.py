# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Canaries, pacing and `verify` on a busy Kafka."""

import json
import unittest

from busy_case import BusyCase, BusyChecks
from confluent_kafka import Consumer, Producer
from kafka_case import KafkaCase


class Busy(BusyChecks, BusyCase, KafkaCase):
    """The consumer dead-letters key and value without any header, beside a business topic."""

    tries, error = 1, ""

    def setUp(self):
        super().setUp()
        self.create("payments", "payments-dlt", "payment-rejected")
        self.start_traffic()

    def connect(self):
        settings = {"bootstrap.servers": self.kafka.bootstrap}
        self.producer = Producer(settings)
        self.consumer = Consumer(
            settings
            | {"group.id": self.prefix + "billing", "auto.offset.reset": "earliest"}
        )
        self.consumer.subscribe([self.source])

    def disconnect(self):
        self.consumer.close()
        self.producer.flush()

    def send(self, orders):
        for each in orders:
            key = each.get("customer", each["id"])
            self.producer.produce(self.source, json.dumps(each), key)
            if each["batch"] == "unrelated":
                event = json.dumps({"case": each["id"], "reason": "card declined"})
                self.producer.produce(self.prefix + "payment-rejected", event)
        self.producer.poll(0)

    def consume(self):
        for record in self.consumer.consume(500, 0):
            if not record.error() and not self.handle(record.value()):
                self.producer.produce(self.dlq, record.value(), record.key())
                self.producer.flush()

    def dead_payloads(self):
        """Handled records stay in the topic."""
        return [row["payload"] for row in self.letters()]


if __name__ == "__main__":
    unittest.main()
