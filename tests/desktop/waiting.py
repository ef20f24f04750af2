# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting for a condition. The deadline only ends a hang."""

import os
import time

TIMEOUT = int(os.environ.get("DLO_TEST_TIMEOUT_MS", "120000")) / 1000


def wait_for(condition, what):
    """Returns the first true value of `condition()`. `what` is a text, or a function that returns one."""
    deadline = time.monotonic() + TIMEOUT
    pause = 0.02
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(
                f"timed out waiting for {what() if callable(what) else what}"
            )
        time.sleep(pause)
        pause = min(pause * 1.5, 0.5)
    return value
