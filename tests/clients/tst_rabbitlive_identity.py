# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two real RabbitMQ clusters with the same names behind forwarded ports."""

import os
import tempfile
import unittest
from pathlib import Path

from holding_relay import HoldingRelay
from program import Program
from rabbit_case import bodies, records
from rabbit_server import Server
from rabbit_vhost import Vhost, message, wait_for

COUNT = 30
PORTS = ("amqpPort", "httpPort")


class IdentityTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.second = Server.create(Path(folder, "rabbit"), os.getpid())
        cls.addClassCleanup(cls.second.stop)
        cls.second.api("PUT", "cluster-name", {"name": "production"})

    def setUp(self):
        self.program = Program(self)
        self.staging = self.enterContext(Vhost())
        self.production = self.enterContext(Vhost(self.second, self.staging.name))
        self.program.env |= {
            "DLO_USER": self.staging.user,
            "DLO_PASSWORD": self.staging.password,
        }
        self.set_tag("monitoring")
        messages = [
            message(body, message_id=f"m{n}", delivery_mode=2)
            for n, body in enumerate(bodies(COUNT))
        ]
        for site in (self.staging, self.production):
            site.declare_dlq("orders", "orders.dlq")
            site.dead_letter("orders", "orders.dlq", messages)
        self.open_tunnels()

    def set_tag(self, tag):
        for site in (self.staging, self.production):
            site.server.api(
                "PUT",
                f"users/{site.user}",
                {"password": self.staging.password, "tags": tag},
            )

    def open_tunnels(self, holds=b"nothing is held"):
        self.tunnels = [self.enterContext(HoldingRelay(0, holds)) for _ in PORTS]
        self.lead_to(self.staging)
        amqp, http = (tunnel.port for tunnel in self.tunnels)
        self.address = (
            "--url",
            f"amqp://127.0.0.1:{amqp}/{self.staging.name}",
            "--option",
            f"managementUrl=http://127.0.0.1:{http}",
        )

    def lead_to(self, site):
        for tunnel, port in zip(self.tunnels, PORTS, strict=True):
            tunnel.target = site.server.settings[port]

    def save(self, name, environment):
        self.program.run(
            "connections", "add", name, *self.address, "--environment", environment
        )
        return records(self.program.run("connections", "test", name, "--json").stdout)[
            0
        ]["account"]

    def purge(self, *connection, code):
        return self.program.run(
            "purge",
            "orders.dlq",
            "--reason",
            "test",
            "--yes",
            "--json",
            *connection,
            exit_codes=(code,),
        )

    def unfinished(self):
        words = ("journal", "--unfinished", "--json")
        return self.program.run(*words, exit_codes=(7,)).stdout

    def plan(self, action="republish"):
        options = ("--action", action, "--unpaced", *self.address)
        self.program.run("plan", "orders.dlq", "plan.jsonl", *options)

    def test_a_connection_refuses_another_cluster_until_it_is_rebound(self):
        for tag in ("management", "monitoring", "administrator"):
            self.set_tag(tag)
            self.lead_to(self.staging)
            cluster_id, _, node = (
                self.save(tag, "staging").removeprefix("cluster:").split("/")
            )
            self.assertEqual(bool(cluster_id), tag == "administrator")
            self.assertIn("@", node)
            self.lead_to(self.production)
            self.assertIn(
                '"other-cluster"', self.purge("--connection", tag, code=5).stderr
            )
        self.assertEqual(self.production.total("orders.dlq"), COUNT)
        self.program.run("connections", "rebind", "monitoring")
        self.purge("--connection", "monitoring", code=0)
        self.assertEqual(self.production.total("orders.dlq"), 0)

    def test_the_amqp_port_alone_leads_to_another_cluster(self):
        self.addCleanup(self.second.api, "PUT", "cluster-name", {"name": "production"})
        self.second.api("PUT", "cluster-name", {"name": "prod@elsewhere"})
        self.plan()
        self.save("staging", "staging")
        run = ("redrive", "plan.jsonl", "--run", "--read-anyway")
        self.tunnels[0].target = self.second.settings["amqpPort"]
        for management in PORTS[::-1]:  # the second one does not speak HTTP
            self.tunnels[1].target = self.staging.server.settings[management]
            for connection in (self.address, ("--connection", "staging")):
                self.program.run(*run, *connection, exit_codes=(5,))
        self.assertEqual(self.production.total("orders.dlq"), COUNT)
        self.tunnels[0].target = self.staging.server.settings["amqpPort"]
        self.program.run(*run, "--connection", "staging")
        self.assertEqual(self.staging.bodies("orders"), bodies(COUNT))

    def test_the_production_lock_follows_the_cluster(self):
        self.lead_to(self.production)
        self.save("production", "production")
        self.open_tunnels()
        self.purge(*self.address, code=0)
        self.lead_to(self.production)
        self.purge(*self.address, code=5)
        self.assertEqual(
            [site.total("orders.dlq") for site in (self.staging, self.production)],
            [0, COUNT],
        )

    def test_an_interrupted_run_continues_only_on_its_cluster_at_any_port(self):
        self.open_tunnels(holds=bodies(COUNT)[3])
        self.plan("push")
        process = self.program.start("redrive", "plan.jsonl", "--run", *self.address)
        reached = self.tunnels[0].reached
        wait_for(lambda: reached.is_set() or process.poll() is not None, "the run")
        process.kill()
        self.assertTrue(reached.is_set(), process.stdout.read())
        process.wait()
        wait_for(
            lambda: self.staging.total("orders") == 3, "the copies before the held one"
        )
        self.staging.close_connections()
        unfinished = self.unfinished()

        self.lead_to(self.production)
        for command in (
            ("resume", "1"),
            ("verify", "1"),
            ("redrive", "plan.jsonl", "--run"),
        ):
            self.program.run(*command, *self.address, exit_codes=(5,))
        self.program.run(
            "resolve", "--all", "--as", "sent", *self.address, exit_codes=(7,)
        )
        self.assertEqual(self.unfinished(), unfinished)
        self.assertEqual(self.production.total("orders"), 0)

        self.open_tunnels()
        listed = self.program.run(
            "resolve", "--all", "--json", *self.address, exit_codes=(7,)
        )
        numbers = [
            int(line["loggedId"].removeprefix("m")) for line in records(listed.stdout)
        ]
        self.assertEqual(numbers, sorted(numbers))
        # The held copy arrives after all, so the answer is neither all nor none.
        self.staging.publish("orders", [message(bodies(COUNT)[3])])
        self.program.run(
            "resolve", "--all", "--arrived-up-to", "m99", *self.address, exit_codes=(2,)
        )
        self.program.run("resolve", "--all", "--arrived-up-to", "m3", *self.address)
        self.program.run("resume", "1", *self.address)
        self.assertEqual(self.staging.bodies("orders"), bodies(COUNT))


if __name__ == "__main__":
    unittest.main()
