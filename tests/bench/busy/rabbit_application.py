# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The application on RabbitMQ, with pika."""

import json

from application import Application
from rabbit_vhost import Vhost
from scenarios import Fate


class RabbitApplication(Application):
    dlq = "orders.dlq"

    def setUp(self):
        super().setUp()
        self.rabbit = self.enterContext(Vhost())
        self.program.env |= {
            "DLO_USER": self.rabbit.user,
            "DLO_PASSWORD": self.rabbit.password,
        }
        management = f"managementUrl={self.rabbit.management_url}"
        self.connection = ("--url", self.rabbit.url, "--option", management)
        arguments = {"x-queue-type": "quorum"} if self.scenario.is_quorum else {}
        if self.scenario.fate is Fate.EXPIRED:
            arguments["x-message-ttl"] = self.expiry_s * 1000
        self.rabbit.declare_dlq("orders", self.dlq, source_arguments=arguments)

    def subscribe(self, group):
        self.delivered = []
        self.tag = self.rabbit.channel.basic_consume(
            "orders",
            lambda _, m, __, body: self.delivered.append((m.delivery_tag, body)),
        )

    def unsubscribe(self, group):
        self.rabbit.channel.basic_cancel(self.tag)

    def send(self, orders):
        for each in orders:
            self.rabbit.channel.basic_publish("", "orders", json.dumps(each))

    def receive(self, group):
        self.rabbit.connection.process_data_events(0)
        delivered, self.delivered = self.delivered, []
        return delivered

    def settle(self, group, results):
        for tag, is_processed in results:
            if is_processed:
                self.rabbit.channel.basic_ack(tag)
            else:
                self.rabbit.channel.basic_reject(tag, requeue=False)
