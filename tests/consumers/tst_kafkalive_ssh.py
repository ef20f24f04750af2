# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka behind OpenSSH."""

import unittest

from consumer_case import order
from kafka_case import KafkaCase, record, spring_headers
from local_server import HOST, free_ports
from ssh_case import COUNT, SshChecks
from ssh_tunnel import ssh_tunnel


class Ssh(SshChecks, KafkaCase):
    host = HOST

    def setUp(self):
        super().setUp()
        self.settings = self.kafka.settings
        self.ports = [self.settings["saslPort"]]
        self.create("payments", "payments-dlt")
        dead = [
            record(order(n), spring_headers(self.source, n % 3, n))
            for n in range(COUNT)
        ]
        self.kafka.produce(self.dlq, dead)

    def address(self, host):
        self.program.env["DLO_USER"] = self.settings["user"]
        self.program.env["DLO_PASSWORD"] = self.settings["password"]
        url = f"kafkas://{host}:{self.ports[0]}"
        return ("--url", url, "--ca-file", self.settings["caCertificate"])

    def arrived(self):
        return [value["n"] for _, value in self.stored()]

    def test_the_suggested_mapping_works(self):
        self.ports = [self.settings["misadvertisedPort"]]
        local = f"{HOST}:{free_ports(1)[0]}"
        mapping = f"{HOST}:{self.settings['closedPort']}={local}"
        add = ("connections", "add", "--url", f"kafka://{local}")
        with ssh_tunnel("-L", f"{local}:{HOST}:{self.ports[0]}") as log:
            self.program.run(*add, "bare")
            test = self.program.run("connections", "test", "bare", exit_codes=(3,))
            self.assertIn(f"(option addressMap): {mapping}", test.stderr)
            bad = self.program.run(
                *add, "bad", "--option", f"addressMap={local}", exit_codes=(2,)
            )
            self.assertIn("HOST:PORT=HOST:PORT", bad.stderr)
            self.program.run(*add, "mapped", "--option", f"addressMap={mapping}")
            self.connection = ("--connection", "mapped")
            self.assert_redrives(log)


if __name__ == "__main__":
    unittest.main()
