# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ten DLQs of orders on each of the real Queen, RabbitMQ and Kafka."""

import base64
import contextlib
import json
import os
import struct
import uuid
from pathlib import Path

import confluent_kafka
from kafka_server import Server
from queen_tenant import Tenant
from rabbit_vhost import Vhost, message
from unique_name import unique_name

QUEUES = [f"orders{n}" for n in range(10)]
ERROR = "Carrier API connect timed out"
HOST = "127.0.0.1"


def order_id(number):
    return f"{number:08}"


def order(number):
    """About 500 bytes. Its customer has the ID of another order."""
    return json.dumps(
        {
            "eventId": str(uuid.uuid4()),
            "orderId": order_id(number),
            "customerId": order_id(number // 7),
            "items": [{"sku": f"SKU-{n}", "qty": n} for n in range(1, 4)],
            "note": "Leave it at the door. " * 14,
        }
    )


def order_ids(payloads):
    return [json.loads(payload)["orderId"] for payload in payloads]


class OrderDlqs(contextlib.ExitStack):
    """`relay` maps a server's port to the one that the program is to use.

    A subclass has the `name` and `arguments` of its connection, dlq(queue), fail(queue, numbers), and arrived(queue),
    which returns the order IDs that were redriven.
    """

    def __init__(self, relay=lambda port: port):
        super().__init__()
        self.env = {}
        self.start(relay)

    def consume(self):
        """Processes what waits, where there is a consumer that a paced run would wait for."""


class QueenOrders(OrderDlqs):
    name = "Shop"

    def start(self, relay):
        self.tenant = self.enter_context(Tenant())
        self.url = f"http://{HOST}:{relay(self.tenant.server.settings['port'])}"
        self.arguments = ("--url", self.url, "--option", f"tenant={self.tenant.id}")

    def dlq(self, queue):
        return queue

    def fail(self, queue, numbers):
        messages = [(unique_name(), order(number)) for number in numbers]
        self.tenant.dead_letter(queue, "Default", messages, error=ERROR)

    def consume(self):
        for queue in QUEUES:
            self.tenant.drain(queue, "Default", "billing", "")

    def arrived(self, queue):
        return order_ids(each["data"] for each in self.tenant.arrived(queue))


class RabbitOrders(OrderDlqs):
    name = "Warehouse"

    def start(self, relay):
        self.vhost = vhost = self.enter_context(Vhost())
        self.consumed = {queue: [] for queue in QUEUES}
        for n, queue in enumerate(QUEUES):
            vhost.declare_dlq(queue, self.dlq(queue), "quorum" if n % 2 else "classic")
        self.port = relay(vhost.server.settings["amqpPort"])
        api = relay(vhost.server.settings["httpPort"])
        self.arguments = (
            *("--url", f"amqp://{HOST}:{self.port}/{vhost.name}"),
            *("--option", f"managementUrl=http://{HOST}:{api}"),
        )
        self.env = {"DLO_USER": vhost.user, "DLO_PASSWORD": vhost.password}

    def dlq(self, queue):
        return f"{queue}.dlq"

    def fail(self, queue, numbers):
        messages = [message(order(number), delivery_mode=2) for number in numbers]
        self.vhost.dead_letter(queue, self.dlq(queue), messages)

    def consume(self):
        for queue in QUEUES:
            self.consumed[queue] += [each.body for each in self.vhost.take(queue)]

    def arrived(self, queue):
        return order_ids(self.consumed[queue] + self.vhost.bodies(queue))


class KafkaOrders(OrderDlqs):
    name = "Events"

    def start(self, relay):
        self.server = Server(Path(os.environ["DLO_TEST_KAFKA"]).parent)
        self.prefix = f"a{unique_name()}-"
        self.callback(self.server.call, "cleanUp", prefix=self.prefix)
        for queue in QUEUES:
            for topic in (self.prefix + queue, self.dlq(queue)):
                self.server.call("createTopic", topic, 1, {}, prefix=self.prefix)
        self.producer = confluent_kafka.Producer(
            {"bootstrap.servers": self.server.bootstrap, "enable.idempotence": True}
        )
        self.bootstrap = f"{HOST}:{relay(self.server.settings['plaintextPort'])}"
        self.arguments = ("--url", f"kafka://{self.bootstrap}")

    def dlq(self, queue):
        return f"{self.prefix}{queue}-dlt"

    def fail(self, queue, numbers):
        for number in numbers:
            headers = {
                "kafka_dlt-exception-message": ERROR,
                "kafka_dlt-original-topic": self.prefix + queue,
                "kafka_dlt-original-partition": struct.pack(">i", 0),
                "kafka_dlt-original-offset": struct.pack(">q", number),
            }
            self.producer.produce(self.dlq(queue), order(number), headers=headers)
        assert self.producer.flush(120) == 0

    def arrived(self, queue):
        records = self.server.call("records", self.prefix + queue)
        return order_ids(base64.b64decode(each["value"]) for each in records)


class IsolatedKafkaOrders(KafkaOrders):
    """Other tests share the broker, so their DLQs are kept out of the search."""

    def start(self, relay):
        super().start(relay)
        self.arguments += ("--option", f"deadLetterPatterns={self.prefix}*-dlt")
        self.arguments += ("--option", "detectByHeaders=no")
