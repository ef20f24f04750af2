# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One consumer on the real Queen, RabbitMQ and Kafka, which fails for the same reasons every night."""

import contextlib
import itertools
import json
import os
from collections import Counter
from pathlib import Path

import confluent_kafka
from kafka_server import Server
from pydantic_orders import error_of
from queen_tenant import Tenant
from rabbit_vhost import Vhost, message
from unique_name import unique_name

TIMED_OUT = "Carrier API connect timed out"
UNSUPPORTED = "No handler is registered for this event"
LEDGER_CLOSED = "Ledger is closed"
GROUP = "workers"
NUMBERS = itertools.count(5000)


def event(kind, **changes):
    number = next(NUMBERS)
    return {
        "customerId": f"CUS-{7919 * number}",
        "items": [{"quantity": number % 3 + 1, "sku": f"SKU-{number}"}],
        "orderId": f"ORD-{number}",
        "placedAt": f"2026-11-13T15:{number % 60:02}:23Z",
        "status": "PAID",
        "totalCents": 1999 + number,
        "type": kind,
    } | changes


def events(kind, count):
    return [event(kind) for _ in range(count)]


def quoted_totals(count):
    """Orders that a conversion repairs."""
    return [event("order.placed", totalCents=str(1500 + n)) for n in range(count)]


def ids(payloads):
    return sorted(each["orderId"] for each in payloads)


class Shop(contextlib.ExitStack):
    """A subclass has the `name` and `arguments` of its connection, and these methods:

    dlq(queue)                the DLQ's name in the program
    publish(queue, payloads)  as the application does
    drain(queue)              passes all that waits to handle(), and dead-letters what that rejects
    dead(queue)               the order IDs in the broker's DLQ, sorted
    """

    removes = True  # a redriven or deleted message leaves the DLQ

    def __init__(self, *queues):
        super().__init__()
        self.queues = queues
        self.env = {}
        self.is_carrier_down = False
        self.deliveries = Counter()  # by order ID
        self.processed = []
        self.start()

    def handle(self, text):
        """Returns the error, if there is one."""
        payload = json.loads(text)
        self.deliveries[payload["orderId"]] += 1
        error = {
            "order.placed": error_of(text),
            "order.packed": TIMED_OUT if self.is_carrier_down else None,
            "invoice.booked": LEDGER_CLOSED,
        }.get(payload["type"], UNSUPPORTED)
        if not error:
            self.processed.append(payload)
        return error

    def work(self):
        for queue in self.queues:
            self.drain(queue)

    def night(self, payloads_by_queue):
        """The carrier is down while these are consumed."""
        for queue, payloads in payloads_by_queue.items():
            self.publish(queue, payloads)
        self.is_carrier_down = True
        self.work()
        self.is_carrier_down = False

    def await_morning(self):
        """Waits until the broker shows the failures of the night."""


class QueenShop(Shop):
    name = "Shop"

    def start(self):
        self.tenant = self.enter_context(Tenant())
        url = self.tenant.server.url
        self.arguments = ("--url", url, "--option", f"tenant={self.tenant.id}")

    def dlq(self, queue):
        return queue

    def publish(self, queue, payloads):
        messages = [(each["orderId"], json.dumps(each)) for each in payloads]
        self.tenant.push(queue, "Default", messages)

    def drain(self, queue):
        while messages := self.tenant.pop(queue, "Default", GROUP, 1):
            self.tenant.acknowledge(messages, GROUP, self.handle(messages[0]["data"]))

    def dead(self, queue):
        return sorted(self.tenant.dead_ids(queue))


class RabbitShop(Shop):
    """Records the error as Spring AMQP's RepublishMessageRecoverer does."""

    name = "Warehouse"

    def start(self):
        self.vhost = vhost = self.enter_context(Vhost())
        for queue in self.queues:
            vhost.declare_dlq(queue, self.dlq(queue))
        api = f"managementUrl={vhost.management_url}"
        self.arguments = ("--url", vhost.url, "--option", api)
        self.env = {"DLO_USER": vhost.user, "DLO_PASSWORD": vhost.password}

    def dlq(self, queue):
        return f"{queue}.dlq"

    def publish(self, queue, payloads):
        messages = [message(json.dumps(each), delivery_mode=2) for each in payloads]
        self.vhost.publish(queue, messages)

    def drain(self, queue):
        failed = []
        for each in self.vhost.take(queue):
            if error := self.handle(each.body):
                headers = each.headers | {
                    "x-exception-message": error,
                    "x-original-exchange": each.exchange,
                    "x-original-routingKey": each.routing_key,
                }
                failed.append(message(each.body, headers, delivery_mode=2))
        self.vhost.publish(queue, failed, exchange=f"{queue}.dlx")

    def await_morning(self):
        for queue in self.queues:
            self.vhost.await_statistics(queue)
            self.vhost.await_statistics(self.dlq(queue))

    def dead(self, queue):
        return ids(map(json.loads, self.vhost.bodies(self.dlq(queue))))


class KafkaShop(Shop):
    """Records the error as Spring Kafka does. Other tests share the broker, so their DLQs are left out."""

    name = "Events"
    removes = False

    def start(self):
        self.server = Server(Path(os.environ["DLO_TEST_KAFKA"]).parent)
        self.prefix = f"a{unique_name()}-"
        self.callback(self.server.call, "cleanUp", prefix=self.prefix)
        for queue in self.queues:
            for topic in (self.prefix + queue, self.dlq(queue)):
                self.server.call("createTopic", topic, 1, {}, prefix=self.prefix)
        settings = {"bootstrap.servers": self.server.bootstrap, "log_level": 0}
        self.producer = confluent_kafka.Producer(
            settings | {"enable.idempotence": True}
        )
        self.consumer = confluent_kafka.Consumer(
            settings
            | {
                "group.id": self.prefix + GROUP,
                "auto.offset.reset": "earliest",
                "enable.auto.commit": False,
                "enable.partition.eof": True,
                "fetch.wait.max.ms": 10,
            }
        )
        self.callback(self.consumer.close)
        self.arguments = (
            *("--url", f"kafka://{self.server.bootstrap}"),
            *("--option", f"deadLetterPatterns={self.prefix}*-dlt"),
            *("--option", "detectByHeaders=no"),
        )

    def dlq(self, queue):
        return f"{self.prefix}{queue}-dlt"

    def publish(self, queue, payloads):
        for each in payloads:
            self.producer.produce(
                self.prefix + queue, json.dumps(each), each["orderId"]
            )
        assert self.producer.flush(120) == 0

    def read(self, topic, offset):
        self.consumer.assign([confluent_kafka.TopicPartition(topic, 0, offset)])
        records = []
        while not (record := self.consumer.poll(120)).error():
            records.append(record)
        self.consumer.unassign()
        assert record.error().code() == confluent_kafka.KafkaError._PARTITION_EOF
        return records

    def drain(self, queue):
        records = self.read(self.prefix + queue, confluent_kafka.OFFSET_STORED)
        for record in records:
            if error := self.handle(record.value()):
                headers = {
                    "kafka_dlt-exception-message": error,
                    "kafka_dlt-original-topic": record.topic(),
                    "kafka_dlt-original-partition": record.partition().to_bytes(4),
                    "kafka_dlt-original-offset": record.offset().to_bytes(8),
                    "kafka_dlt-original-consumer-group": self.prefix + GROUP,
                }
                self.producer.produce(
                    self.dlq(queue),
                    record.value(),
                    record.key(),
                    headers=(record.headers() or []) + list(headers.items()),
                )
        assert self.producer.flush(120) == 0
        if records:
            self.consumer.commit(records[-1], asynchronous=False)

    def dead(self, queue):
        records = self.read(self.dlq(queue), confluent_kafka.OFFSET_BEGINNING)
        return ids(json.loads(each.value()) for each in records)
