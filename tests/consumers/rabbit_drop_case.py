# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dropped links on RabbitMQ, for a user with the monitoring tag."""

from drop_case import DropCase, body, number
from rabbit_vhost import Vhost, message

COMMIT = b"\0\0\0\4\0\x5a\0\x14\xce"  # the end of a tx.commit frame


class RabbitDropCase(DropCase):
    dlq, kind, count = "orders.dlq", "classic", 60

    def setUp(self):
        super().setUp()
        self.rabbit = rabbit = self.enterContext(Vhost())
        user = {"password": rabbit.password, "tags": "monitoring"}
        rabbit.api("PUT", f"users/{rabbit.user}", user)
        amqp, api = (
            self.link.to(rabbit.server.settings[name])
            for name in ("amqpPort", "httpPort")
        )
        self.program.env |= {"DLO_USER": rabbit.user, "DLO_PASSWORD": rabbit.password}
        self.connection = (
            *("--url", f"amqp://127.0.0.1:{amqp}/{rabbit.name}"),
            *("--option", f"managementUrl=http://127.0.0.1:{api}"),
        )
        self.received = []

    def fill(self, source_arguments=None, numbers=None):
        self.rabbit.declare_dlq("orders", self.dlq, self.kind, None, source_arguments)
        messages = [
            message(body(n), message_id=f"m{n}", delivery_mode=2)
            for n in numbers or range(self.count)
        ]
        self.rabbit.dead_letter("orders", self.dlq, messages)
        self.rabbit.await_statistics(self.dlq)

    def consume(self):
        self.rabbit.channel.basic_consume(
            "orders",
            lambda *each: self.received.append(number(each[-1])),
            auto_ack=True,
        )

    def arrived(self):
        if self.rabbit.channel.consumer_tags:
            self.rabbit.channel.queue_declare(
                "orders", passive=True
            )  # its response follows the deliveries
            self.rabbit.connection.process_data_events(0)
        self.received += [number(each.body) for each in self.rabbit.take("orders")]
        return self.received

    def dead(self):
        return [number(each) for each in self.rabbit.bodies(self.dlq)]

    def resolve(self):
        self.arrived()  # as with a live consumer, the destination shows nothing
        return super().resolve()

    def run_until_commit(self, *options):
        """Of the transaction that has copy 10."""
        self.run_until(10, COMMIT, options=options)

    def lose_response(self):
        depth = self.rabbit.total(self.dlq)
        self.link.loses_responses = True
        self.link.released.set()
        self.wait_for(lambda: self.rabbit.total(self.dlq) < depth, "the commit")

    def assert_stays_unknown(self):
        unknown = self.unknown()
        self.assertTrue(unknown)
        for _ in range(2):  # the first pass removes the evidence
            self.resolve()
            self.assertEqual(self.unknown(), unknown)
        self.assertEqual({*self.arrived(), *self.dead()}, set(range(self.count)))
