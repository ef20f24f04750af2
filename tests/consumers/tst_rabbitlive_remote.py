# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""RabbitMQ at a distance."""

import unittest

from rabbit_vhost import Vhost, message
from remote_case import COUNT, RemoteCase, body


class Remote(RemoteCase):
    dlq = "orders.dlq"

    def start(self, kind, bodies):
        self.rabbit = rabbit = self.enterContext(Vhost())
        amqp, api = (
            self.far(rabbit.server.settings[name]) for name in ("amqpPort", "httpPort")
        )
        self.program.env |= {"DLO_USER": rabbit.user, "DLO_PASSWORD": rabbit.password}
        self.connection = (
            *("--url", f"amqp://127.0.0.1:{amqp}/{rabbit.name}"),
            *("--option", f"managementUrl=http://127.0.0.1:{api}"),
        )
        rabbit.declare_dlq("orders", self.dlq, kind)
        rabbit.dead_letter("orders", self.dlq, [message(b.encode()) for b in bodies])
        rabbit.await_statistics(self.dlq)

    def check_order(self, kind):
        bodies = [body(n) for n in range(COUNT)]
        self.start(kind, bodies)
        rows = self.letters()
        self.assert_shows(rows[9])
        self.redrive("--limit", str(COUNT - 50))
        self.redrive_in_one_command("--limit", "30")
        arrived = [each.body.decode() for each in self.rabbit.take("orders")]
        left = [each.body.decode() for each in self.rabbit.take(self.dlq)]
        self.assertEqual((arrived, left), (bodies[:-20], bodies[-20:]))

    def test_classic_queue_keeps_its_order(self):
        self.check_order("classic")

    def test_quorum_queue_keeps_its_order(self):
        self.check_order("quorum")

    def test_show_takes_only_the_start_of_a_classic_queue(self):
        self.start("classic", [body(n) for n in range(COUNT)])
        first = self.letters()[0]
        self.rabbit.dead_letter("orders", self.dlq, [message(b"last")])
        self.assert_shows(first)
        last = self.rabbit.take(self.dlq)[-1]
        self.assertEqual((last.body, last.redelivered), (b"last", False))


if __name__ == "__main__":
    unittest.main()
