# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remembered decisions on Queen."""

import unittest

from decided_case import QUEUE, DecidedCase
from night_shops import QueenShop


class Decided(DecidedCase):
    def test_routine_is_cleared_and_the_refund_stays(self):
        self.decide_and_repeat(QueenShop(QUEUE))


if __name__ == "__main__":
    unittest.main()
