# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""RabbitMQ behind OpenSSH."""

import unittest

from consumer_case import ProgramCase
from local_server import HOST
from rabbit_vhost import Vhost, message
from ssh_case import COUNT, SshChecks
from tls_front import tls_front


class Ssh(SshChecks, ProgramCase):
    host, dlq = "localhost", "orders.dlq"

    def setUp(self):
        super().setUp()
        self.rabbit = rabbit = self.enterContext(Vhost())
        self.settings = rabbit.server.settings
        self.ports = [self.settings["amqpsPort"], self.settings["httpsPort"]]
        self.program.env |= {"DLO_USER": rabbit.user, "DLO_PASSWORD": rabbit.password}
        rabbit.declare_dlq("orders", self.dlq, "classic")
        rabbit.dead_letter(
            "orders", self.dlq, [message(b"%d" % n) for n in range(COUNT)]
        )
        rabbit.await_statistics(self.dlq)

    def address(self, host):
        return (
            *("--url", f"amqps://{host}:{self.ports[0]}/{self.rabbit.name}"),
            *("--option", f"managementUrl=https://{host}:{self.ports[1]}"),
            *("--ca-file", self.settings["caCertificate"]),
        )

    def arrived(self):
        self.assertEqual(self.rabbit.take(self.dlq), [])
        return [int(each.body) for each in self.rabbit.take("orders")]

    def test_amqp_sends_the_real_name(self):
        with tls_front(self.settings["amqpPort"], self.rabbit.server.folder) as front:
            mapping = f"addressMap={self.host}:{self.ports[0]}={HOST}:{front.port}"
            self.connection = (*self.address(self.host), "--option", mapping)
            self.assertEqual(len(self.letters()), COUNT)
        self.assertEqual(set(front.names), {self.host})


if __name__ == "__main__":
    unittest.main()
