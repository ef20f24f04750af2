# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""RabbitMQ 3.13, which has no default delivery limit and does not report the limit of a queue."""

import os
import tempfile
import unittest
from pathlib import Path

from rabbit3_server import Server3
from rabbit_checks import READ_OR_REFUSED, Amqp10Checks, RoutingKeyChecks, VhostCase
from rabbit_vhost import message


def setUpModule():
    folder = unittest.enterModuleContext(tempfile.TemporaryDirectory())
    VhostCase.server = Server3.create(Path(folder), os.getpid())
    unittest.addModuleCleanup(VhostCase.server.stop)


def bodies(version):
    return [b'{"n":%d,"version":%d}' % (n, version) for n in range(3)]


class QuorumDlq(VhostCase):
    def fill(self, arguments=None):
        self.rabbit.declare_dlq(self.source, self.dlq, "quorum", arguments)
        self.rabbit.dead_letter(self.source, self.dlq, map(message, bodies(7)))
        path = f"queues/{self.rabbit.name}/{self.dlq}"
        self.wait_for(
            lambda: self.rabbit.api("GET", path).get("messages") == 3, "statistics"
        )

    def take(self, queue):
        return [each.body for each in self.rabbit.take(queue)]

    def assert_reading_loses_nothing(self):
        for options in 4 * [()] + 4 * [("--read-anyway",)]:
            self.command("list", self.dlq, *options, exit_codes=READ_OR_REFUSED)
            self.await_returned()
            self.assertEqual(self.rabbit.total(self.dlq), 3, options)
        self.assertCountEqual(self.take(self.dlq), bodies(7))

    def test_limit_in_an_argument(self):
        self.fill({"x-delivery-limit": 2})
        self.assert_reading_loses_nothing()

    def test_limit_in_a_policy(self):
        self.rabbit.set_policy("limit", "dlq$", {"delivery-limit": 2})
        self.fill()
        self.assert_reading_loses_nothing()

    def test_without_a_limit_it_is_read_without_a_flag(self):
        self.fill()
        self.assertEqual(len(self.letters()), 3)

    def test_repair(self):
        self.fill({"x-delivery-limit": 2})
        self.program.repair(self.dlq, {"version": 3}, self.connection)
        self.assertEqual(self.take(self.source), bodies(3))
        self.await_returned()
        self.assertEqual(self.rabbit.total(self.dlq), 0)


class RoutingKey(RoutingKeyChecks, VhostCase):
    pass


class Amqp10(Amqp10Checks, VhostCase):
    address = "/amq/queue/"

    def test_copy_keeps_the_subject(self):
        # This version has the fields of AMQP 1.0 in headers.
        self.fail_order("classic")
        self.redrive()
        copy = self.client.create_receiver(self.address + self.source).receive()
        self.assertEqual(copy.subject, "paid")


if __name__ == "__main__":
    unittest.main()
