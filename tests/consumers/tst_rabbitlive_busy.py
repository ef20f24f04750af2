# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Canaries, pacing and `verify` on a busy RabbitMQ."""

import json
import unittest

from busy_case import BusyCase, BusyChecks
from rabbit_vhost import Vhost


class Busy(BusyChecks, BusyCase):
    """The consumer always holds some messages, so the queue is never empty."""

    dlq, tries, error = "orders.dlq", 1, "Rejected"

    def setUp(self):
        super().setUp()
        self.rabbit = self.enterContext(Vhost())
        self.program.env |= {
            "DLO_USER": self.rabbit.user,
            "DLO_PASSWORD": self.rabbit.password,
        }
        management = f"managementUrl={self.rabbit.management_url}"
        self.connection = ("--url", self.rabbit.url, "--option", management)
        self.rabbit.declare_dlq("orders", self.dlq)
        self.rabbit.declare_queue("order-rejected")
        self.rabbit.await_statistics(self.dlq)
        self.start_traffic()

    def connect(self):
        self.link, self.held = self.rabbit.connect(), []
        self.channel = self.link.channel()
        self.channel.basic_consume(
            "orders", lambda _, m, __, body: self.held.append((m.delivery_tag, body))
        )
        self.channel.basic_consume("order-rejected", lambda *_: None)

    def disconnect(self):
        self.link.close()

    def send(self, orders):
        for each in orders:
            self.channel.basic_publish("", "orders", json.dumps(each))
            if each["batch"] == "unrelated":
                self.channel.basic_publish("", "order-rejected", "{}")

    def consume(self):
        done, self.held = self.held, []
        self.link.process_data_events(0)
        for tag, body in done:
            if self.handle(body):
                self.channel.basic_ack(tag)
            else:
                self.channel.basic_reject(tag, requeue=False)

    def dead_payloads(self):
        return [each.decode() for each in self.rabbit.bodies(self.dlq)]


if __name__ == "__main__":
    unittest.main()
