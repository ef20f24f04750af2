# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queen behind a TLS gateway and OpenSSH."""

import json
import re
import unittest

from consumer_case import ProgramCase
from local_server import make_certificates
from queen_tenant import Tenant
from ssh_case import COUNT, SshChecks
from tls_front import tls_front


class Ssh(SshChecks, ProgramCase):
    host, dlq = "localhost", "orders"

    def setUp(self):
        super().setUp()
        self.queen = self.enterContext(Tenant())
        make_certificates(self.program.home, f"DNS:{self.host}")
        port = self.queen.server.settings["port"]
        self.front = self.enterContext(tls_front(port, self.program.home))
        self.ports = [self.front.port]
        self.queen.configure("orders", {"dedupWindowSeconds": 3600})
        messages = [(f"t{n}", json.dumps({"n": n})) for n in range(COUNT)]
        self.queen.dead_letter("orders", "Default", messages)

    def address(self, host):
        return (
            *("--url", f"https://{host}:{self.front.port}", "--ca-file", "ca.pem"),
            *("--option", f"tenant={self.queen.id}"),
        )

    def arrived(self):
        self.assertEqual(self.queen.dead_ids("orders"), [])
        return [json.loads(each["data"])["n"] for each in self.queen.arrived("orders")]

    def assert_redrives(self, log):
        super().assert_redrives(log)
        hosts = re.findall(r"(?im)^host: (\S+)", b"".join(self.front.received).decode())
        self.assertEqual(set(hosts), {f"{self.host}:{self.front.port}"})
        self.assertEqual(set(self.front.names) - {"wrong.localhost"}, {self.host})


if __name__ == "__main__":
    unittest.main()
