# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands over a link with a round-trip time, where the program batches, pipelines and reuses responses."""

import json

from consumer_case import ProgramCase, records
from delay_relay import delay_relay

COUNT = 300


def body(n):
    return json.dumps({"n": n})


class RemoteCase(ProgramCase):
    def far(self, port):
        return self.enterContext(delay_relay(port, 0.05))

    def redrive_in_one_command(self, *options):
        """No consumer is running, so a paced run would wait."""
        self.command("redrive", "--queue", self.dlq, "--run", "--unpaced", *options)

    def assert_shows(self, row):
        [shown] = records(self.command("show", self.dlq, row["rowId"], "--json").stdout)
        self.assertEqual(shown["rowId"], row["rowId"])
        self.assertEqual(shown["payload"], row["payload"])
