# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the brokers of the benchmark have in common."""

import contextlib
import json

DEEP, BULK = 5000, 500


def body(n):
    return json.dumps({"n": n, "pad": "x" * 480})


def number(payload):
    return json.loads(payload)["n"]


class Setup(contextlib.ExitStack):
    """A broker with a deep DLQ to read and a small one to redrive.

    A subclass has the program's arguments, and these methods:
    - fill_bulk() and arrived(), which takes the redriven messages, use the broker directly;
    - read(count, on_first_row) and redrive() are the script. They use the broker's own client, through the link.
    """

    address, plan_options = (), ()
    deep = bulk = ""
    shows_tenth = True

    def __init__(self, link, program):
        super().__init__()
        self.link, self.program, self.env = link, program, {}

    def chain_of(self, n):
        """Messages with the same result must keep their order."""
        return 0

    def show_tenth(self):
        self.read(10, lambda: None)
