# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fifty reads of a default quorum DLQ by `list` and `find`, from two data folders."""

import unittest

from program import Program
from rabbit_case import RabbitCase, bodies, numbered

READS = (("list", "orders.dlq"), ("find", "/n = 3"))


class RepeatedReads(RabbitCase):
    def colleague(self):
        program = Program(self)
        program.env["DLO_PASSWORD"] = self.rabbit.password
        program.save_connection(
            id="rabbit",
            name="shop",
            kind="rabbitmq",
            url=self.rabbit.url,
            credential="user-login",
            user=self.rabbit.user,
            environment="production",
            options={"managementUrl": self.rabbit.management_url},
        )
        return program

    def read_fifty_times(self, *options, exit_codes=(0,)):
        self.fail_in_orders(numbered(5), "quorum")
        programs = self.colleague(), self.colleague()
        return [
            programs[n // 2 % 2].run(*READS[n % 2], *options, exit_codes=exit_codes)
            for n in range(50)
        ]

    def test_locked(self):
        results = self.read_fifty_times("--read-anyway", exit_codes=(0, 5, 6))
        self.assertEqual([each.returncode for each in results[:11]], [0] * 11)
        for refused in results[11:]:
            self.assertIn("--unlock", refused.stderr)
            self.assertNotIn("--read-anyway", refused.stderr)
        left = self.rabbit.take("orders.dlq")
        self.assertEqual([each.body for each in left], bodies(5))
        self.assertEqual({each.headers["x-delivery-count"] for each in left}, {11})

    def test_unlocked(self):
        self.read_fifty_times("--read-anyway", "--unlock", "shop")
        self.assertEqual(self.remaining(), bodies(5))


if __name__ == "__main__":
    unittest.main()
