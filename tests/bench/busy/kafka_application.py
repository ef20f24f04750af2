# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The application on Kafka. By default, librdkafka commits a batch while it is still being processed."""

import json
import secrets

from application import Application
from confluent_kafka import Consumer, Producer
from kafka_case import KafkaCase, spring_headers


class KafkaApplication(Application, KafkaCase):
    is_sequential = True

    def setUp(self):
        super().setUp()
        self.create("payments", "payments-dlt")
        self.hide_other_cases()
        self.settings = {"bootstrap.servers": self.kafka.bootstrap, "log_level": 3}
        self.producer, self.consumers = Producer(self.settings), {}
        self.addCleanup(self.disconnect)

    def hide_other_cases(self):
        """A canary searches every dead-letter topic that it can see, so the work would grow quadratically."""
        password, server = secrets.token_hex(12), self.kafka.settings
        self.call("allow", "TOPIC", self.prefix, ["ALL"], password)
        self.call("allow", "GROUP", self.prefix, ["DESCRIBE"], password)
        self.program.env |= {"DLO_USER": self.prefix + "user", "DLO_PASSWORD": password}
        self.connection = (
            f"--url=kafka://{server['host']}:{server['saslPort']}",
            "--option=saslMechanism=SCRAM-SHA-256",
        )

    def disconnect(self):
        for group in list(self.consumers):
            self.unsubscribe(group)
        self.producer.flush()
        del self.producer

    def subscribe(self, group):
        own = {"group.id": self.prefix + group, "auto.offset.reset": "earliest"}
        self.consumers[group] = Consumer(self.settings | own)
        self.consumers[group].subscribe([self.source])

    def unsubscribe(self, group):
        self.consumers.pop(group).close()

    def expire(self):
        """Moves the start of each partition to its end, as retention does."""
        for partition in range(3):
            self.call("deleteRecordsBefore", self.source, partition, -1)

    def send(self, orders):
        for each in orders:
            self.producer.produce(self.source, json.dumps(each), each["id"])
        self.producer.poll(0)

    def receive(self, group):
        records = self.consumers[group].consume(500, 0)
        return [(each, each.value()) for each in records if not each.error()]

    def settle(self, group, results):
        for record, is_processed in results:
            if not is_processed:
                self.dead_letter(group, record)

    def dead_letter(self, group, record):
        """Without any header, unless several groups share the DLQ."""
        headers = {}
        if len(self.scenario.groups) > 1:
            headers = dict(record.headers() or [])
            headers |= spring_headers(self.source, record.partition(), record.offset())
            headers["kafka_dlt-original-consumer-group"] = self.prefix + group
        self.producer.produce(self.dlq, record.value(), record.key(), headers=headers)
        self.producer.flush()
