# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Transactions that meet an alarm or a crash of the broker."""

import unittest

from rabbit_drop_case import RabbitDropCase


class Faults(RabbitDropCase):
    round_trip = 0.01

    def test_alarm_within_a_transaction(self):
        self.fill()
        self.run_until(30)
        self.rabbit.set_memory_alarm(True)
        self.link.released.set()
        self.process.kill()
        self.await_end()
        self.rabbit.set_memory_alarm(False)
        self.wait_for(lambda: not self.rabbit.unacked(self.dlq), "the requeue")
        self.assert_finishes()

    def test_crash_leaves_the_outcome_unknown(self):
        self.fill()
        self.rabbit.flush(self.dlq)
        self.run_until_commit()
        self.drop()
        self.rabbit.restart(kill=True)
        self.assert_stays_unknown()


if __name__ == "__main__":
    unittest.main()
