# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A short round of what ./dev fuzz does to the window."""

import os
import unittest

import fuzz_window


class RandomInput(unittest.TestCase):
    def test_survives_random_input_and_restarts(self):
        fuzz_window.check_sandbox()
        seed = int(os.environ.get("DLO_TEST_SEED", "1"))
        passed, log = fuzz_window.play_round(seed, steps=120, seconds=30)
        self.assertTrue(passed, log)
        print(log.splitlines()[-1])


if __name__ == "__main__":
    unittest.main()
