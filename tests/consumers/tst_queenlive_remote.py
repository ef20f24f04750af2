# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queen at a distance."""

import shutil
import unittest

from queen_tenant import Tenant
from remote_case import RemoteCase, body

COUNT = 80


class Remote(RemoteCase):
    dlq = "orders"

    def setUp(self):
        super().setUp()
        self.queen = self.enterContext(Tenant())
        url = f"http://127.0.0.1:{self.far(self.queen.server.settings['port'])}"
        self.connection = ("--url", url, "--option", f"tenant={self.queen.id}")
        self.queen.configure("orders", {"dedupWindowSeconds": 3600})
        messages = [(f"t{n}", body(n)) for n in range(COUNT)]
        self.queen.dead_letter("orders", "Default", messages)

    def arrived(self):
        payloads = [each["data"] for each in self.queen.arrived("orders")]
        if self.queen.server.version >= (2, 7):
            return payloads
        return [
            each.replace(":", ": ") for each in payloads
        ]  # the list has reprinted them

    def test_batches_keep_the_order(self):
        self.redrive("--limit", str(COUNT - 10))
        self.redrive_in_one_command()
        self.assertEqual(self.arrived(), [body(n) for n in range(COUNT)])
        self.assertEqual(self.queen.dead_ids("orders"), [])

    def test_duplicate_in_a_batch_does_not_stop_its_neighbours(self):
        self.redrive("--id", "t40", "--keep-original")
        shutil.rmtree(self.program.home / ".local")  # so that was a colleague
        self.plan()
        self.command("redrive", "plan.jsonl", "--run", exit_codes=(6,))
        self.command("resume", "1", exit_codes=(6, 10))
        others = [n for n in range(COUNT) if n != 40]
        self.assertEqual(self.arrived(), [body(n) for n in (40, *others)])
        self.assertEqual(self.queen.dead_ids("orders"), ["t40"])


if __name__ == "__main__":
    unittest.main()
