# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka, with confluent-kafka. Message n is in partition n % 4."""

import json
import os
import secrets
import struct
import threading
from pathlib import Path

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from link import HOST
from setups import BULK, DEEP, Setup, body, number

PARTITIONS, BEGINNING = 4, -2


def records_until_end(consumer, places):
    consumer.assign(places)
    left = len(places)
    while left:
        if (record := consumer.poll(1)) is not None:
            if record.error():
                left -= 1
            else:
                yield record


class Kafka(Setup):
    def start(self):
        settings = json.loads(Path(os.environ["DLO_TEST_KAFKA"]).read_text())
        self.prefix = f"remote-{secrets.token_hex(4)}-"
        self.direct = self.settings(settings["plaintextPort"])
        self.admin = AdminClient(self.direct)
        self.producer = Producer(
            self.direct | {"enable.idempotence": True, "batch.size": 16384}
        )
        self.deep = self.fill("orders", DEEP)
        self.port = self.link.to(settings["plaintextPort"])
        self.address = ("--url", f"kafka://{HOST}:{self.port}")
        self.rounds = 0

    @staticmethod
    def settings(port):
        return {"bootstrap.servers": f"{HOST}:{port}", "log_level": 0}

    def create(self, names, partitions):
        topics = [NewTopic(name, partitions, 1) for name in names]
        for created in self.admin.create_topics(topics).values():
            created.result()
        self.callback(
            lambda: [*map(self.wait, self.admin.delete_topics(names).values())]
        )

    @staticmethod
    def wait(future):
        return future.result()

    def fill(self, name, count):
        source = self.prefix + name
        self.create([source, f"{source}.DLT"], PARTITIONS)
        for n in range(count):
            headers = {
                "kafka_dlt-exception-message": "boom",
                "kafka_dlt-original-topic": source,
                "kafka_dlt-original-consumer-group": "billing",
                "kafka_dlt-original-partition": struct.pack(">i", n % PARTITIONS),
                "kafka_dlt-original-offset": struct.pack(">q", 10**6 + n // PARTITIONS),
            }
            self.producer.produce(
                f"{source}.DLT", body(n), f"k{n}", n % PARTITIONS, headers=headers
            )
        assert self.producer.flush(120) == 0
        return f"{source}.DLT"

    def fill_bulk(self):
        self.rounds += 1
        self.bulk = self.fill(f"bulk{self.rounds}", BULK)

    def add_healthy_topics(self, count):
        """One in twenty is an empty dead-letter topic. Returns a pattern for all of them."""
        dlts = [f"{self.prefix}events{n}-dlt" for n in range(count // 20)]
        live = [f"{self.prefix}events{n}" for n in range(count - len(dlts))]
        self.create(dlts + live, 1)
        self.producer.list_topics(timeout=60)
        for topic in live:
            for n in range(6):
                self.producer.produce(topic, body(n), "k")
        assert self.producer.flush(120) == 0
        return f"{self.prefix}events*"

    def consumer(self, settings):
        return Consumer(
            settings
            | {
                "group.id": self.prefix,
                "enable.auto.commit": False,
                "enable.partition.eof": True,
                "fetch.wait.max.ms": 10,
            }
        )

    def records(self, topic, settings):
        consumer = self.consumer(settings)
        self.callback(consumer.close)
        partitions = consumer.list_topics(topic, 60).topics[topic].partitions
        places = [TopicPartition(topic, each, BEGINNING) for each in partitions]
        yield from records_until_end(consumer, places)
        consumer.pause(places)

    def chain_of(self, n):
        return n % PARTITIONS

    def arrived(self):
        source = self.bulk.removesuffix(".DLT")
        return [number(each.value()) for each in self.records(source, self.direct)]

    def read(self, count, on_first_row):
        for _ in self.records(self.deep, self.settings(self.port)):
            on_first_row()

    def show_tenth(self):
        consumer = self.consumer(self.settings(self.port))
        self.callback(consumer.close)
        places = [TopicPartition(self.deep, 2, DEEP // PARTITIONS - 3)]
        next(records_until_end(consumer, places))
        consumer.pause(places)

    def redrive(self):
        settings, source = self.settings(self.port), self.bulk.removesuffix(".DLT")
        producer = Producer(settings | {"enable.idempotence": True})
        threading.Thread(target=producer.list_topics, args=(source, 60)).start()
        for record in self.records(self.bulk, settings):
            producer.produce(source, record.value(), record.key(), record.partition())
        assert producer.flush(120) == 0
