# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""RabbitMQ, with pika."""

import time

import pika
from link import HOST
from rabbit_vhost import Vhost, message, wait_for
from setups import BULK, DEEP, Setup, body, number

WINDOW = 100


class RabbitClassic(Setup):
    kind, deep, bulk = "classic", "orders.dlq", "bulk.dlq"

    def start(self):
        self.vhost = vhost = self.enter_context(Vhost())
        user = {"password": vhost.password, "tags": "monitoring"}  # for transactions
        vhost.api("PUT", f"users/{vhost.user}", user)
        for source in ("orders", "bulk"):
            vhost.declare_dlq(source, f"{source}.dlq", self.kind)
        self.fill("orders", DEEP)
        self.port, api = (
            self.link.to(vhost.server.settings[name])
            for name in ("amqpPort", "httpPort")
        )
        self.address = (
            *("--url", f"amqp://{HOST}:{self.port}/{vhost.name}"),
            *("--option", f"managementUrl=http://{HOST}:{api}"),
        )
        self.env = {"DLO_USER": vhost.user, "DLO_PASSWORD": vhost.password}

    def depth(self, queue):
        declared = self.vhost.channel.queue_declare(queue, passive=True)
        return declared.method.message_count

    def take(self, queue, count, settle):
        with self.vhost.connection.channel() as channel:
            channel.basic_qos(prefetch_count=count)
            deliveries = channel.consume(queue)
            taken = [number(next(deliveries)[2]) for _ in range(count)]
            settle(channel)
        return taken

    def fill(self, source, count):
        self.vhost.publish(
            source, [message(body(n).encode(), delivery_mode=2) for n in range(count)]
        )
        self.take(source, count, lambda channel: channel.basic_nack(0, True, False))
        path = f"queues/{self.vhost.name}/{source}.dlq"
        wait_for(
            lambda: (
                self.depth(f"{source}.dlq") == count
                and self.vhost.api("GET", path).get("messages_ready") == count
            ),
            "the statistics",
        )

    def fill_bulk(self):
        self.fill("bulk", BULK)

    def arrived(self):
        count = self.depth("bulk")
        return self.take("bulk", count, lambda channel: channel.basic_ack(0, True))

    def consume(self, queue, most, prepare=lambda channel: None):
        login = pika.PlainCredentials(self.vhost.user, self.vhost.password)
        self.client = pika.BlockingConnection(
            pika.ConnectionParameters(HOST, self.port, self.vhost.name, login)
        )
        self.channel = channel = self.client.channel()
        ready = channel.queue_declare(queue, passive=True).method.message_count
        channel.basic_qos(prefetch_count=min(ready, max(most, WINDOW)))
        prepare(channel)
        deliveries = channel.consume(queue)
        return (next(deliveries) for _ in range(min(ready, most)))

    def disconnect(self):
        # Otherwise pika rejects each prefetched message by itself.
        self.channel._consumer_infos.clear()
        self.channel._queue_consumer_generator = None
        self.client.close()

    def read(self, count, on_first_row):
        for _ in self.consume(self.deep, count):
            on_first_row()
        self.disconnect()

    def redrive(self):
        unconfirmed = {}

        def confirmed(frame):
            assert frame.method.NAME == "Basic.Ack"
            last = frame.method.delivery_tag
            for each in list(unconfirmed):
                if each == last or (each < last and frame.method.multiple):
                    self.channel._impl.basic_ack(unconfirmed.pop(each))

        def await_confirms(most):
            deadline = time.monotonic() + 60
            while len(unconfirmed) > most and time.monotonic() < deadline:
                self.client.process_data_events(0.002)

        # pika's blocking channel would wait for each confirm.
        deliveries = self.consume(
            self.bulk, BULK, lambda channel: channel._impl.confirm_delivery(confirmed)
        )
        for sequence, (method, properties, payload) in enumerate(deliveries, 1):
            await_confirms(WINDOW - 1)
            unconfirmed[sequence] = method.delivery_tag
            self.channel._impl.basic_publish("", "bulk", payload, properties, True)
        await_confirms(0)
        self.disconnect()


class RabbitQuorum(RabbitClassic):
    kind = "quorum"
    shows_tenth = False  # a partial read would reorder it
