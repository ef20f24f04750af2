# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remembered decisions on RabbitMQ."""

import json
import unittest

from decided_case import QUEUE, DecidedCase
from night_shops import RabbitShop


class Decided(DecidedCase):
    def test_routine_is_cleared_and_the_refund_stays(self):
        self.decide_and_repeat(RabbitShop(QUEUE))

    def allow_reading(self):
        """`check` needs what the window stores for "Always read on this connection"."""
        check = ("check", self.dlq, "--critical", "0", "--ignore-decided", "--json")
        refusal = json.loads(self.command(*check, exit_codes=(3,)).stdout)
        self.assertEqual(refusal["check"]["code"], "needs-consent")
        [file] = self.program.home.rglob("connections.json")
        stored = json.loads(file.read_text())
        stored["connections"][0]["options"]["readConsent"] = "yes"
        file.write_text(json.dumps(stored))


if __name__ == "__main__":
    unittest.main()
