# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A redrive over TLS through `ssh -D` and `ssh -L`."""

from local_server import HOST, free_ports
from ssh_tunnel import ssh_tunnel

COUNT = 5
ENTRANCE = "127.0.0.2"  # in no certificate


class SshChecks:
    """The tests of one broker, for a ProgramCase with COUNT dead letters and these members:

    host            the name in the broker's certificate
    ports           its TLS ports
    address(host)   the arguments that name it
    arrived()       the numbers of the messages in the source queue
    """

    def assert_redrives(self, log):
        self.redrive()
        self.assertEqual(sorted(self.arrived()), list(range(COUNT)))
        for port in self.ports:
            self.assertRegex(log(), rf"target \S+ port {port}\b")

    def failure(self):
        return self.command("queues", exit_codes=(3,)).stderr

    def test_socks_proxy(self):
        proxy = f"{HOST}:{free_ports(1)[0]}"
        self.connection = (*self.address(self.host), "--proxy", f"socks5://{proxy}")
        with ssh_tunnel("-D", proxy) as log:
            self.assert_redrives(log)
            self.assertIn(f"target {self.host} port {self.ports[0]}", log())
        self.assertRegex(self.failure(), f"The proxy could not be reached.*{proxy}")

    def test_forwarded_ports(self):
        local = dict(zip(self.ports, free_ports(len(self.ports)), strict=True))

        def mapped(host):
            entries = (f"{host}:{port}={ENTRANCE}:{local[port]}" for port in local)
            return (*self.address(host), "--option", f"addressMap={','.join(entries)}")

        forwards = (f"-L{ENTRANCE}:{local[port]}:{HOST}:{port}" for port in local)
        with ssh_tunnel(*forwards) as log:
            self.connection = mapped("wrong.localhost")
            self.assertRegex(self.failure(), "another host|host name did not match")
            self.connection = mapped(self.host)
            self.assert_redrives(log)
        self.assertIn(f"{ENTRANCE}:{local[self.ports[0]]}", self.failure())
