# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two members of a team on RabbitMQ."""

import unittest

from rabbit_vhost import Vhost, message
from shift_case import ShiftCase, ShiftChecks, body, number


class Shifts(ShiftChecks, ShiftCase):
    dlq, claims_messages = "orders.dlq", False

    def setUp(self):
        super().setUp()
        self.rabbit = rabbit = self.enterContext(Vhost())
        self.program.env |= {"DLO_USER": rabbit.user, "DLO_PASSWORD": rabbit.password}
        rabbit.declare_dlq("orders", self.dlq)
        self.received = []

    def connect(self, relay):
        settings = self.rabbit.server.settings
        return (
            *(
                "--url",
                f"amqp://127.0.0.1:{relay(settings['amqpPort'])}/{self.rabbit.name}",
            ),
            *(
                "--option",
                f"managementUrl=http://127.0.0.1:{relay(settings['httpPort'])}",
            ),
        )

    def fill(self, numbers):
        self.arrived()  # or they would be rejected too
        messages = [message(body(n), delivery_mode=2) for n in numbers]
        self.rabbit.dead_letter("orders", self.dlq, messages)
        self.rabbit.await_statistics(self.dlq)

    def arrived(self):
        self.received += [number(each.body) for each in self.rabbit.take("orders")]
        return self.received

    def left(self):
        return self.rabbit.total(self.dlq)


if __name__ == "__main__":
    unittest.main()
