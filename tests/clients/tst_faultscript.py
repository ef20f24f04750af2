# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The journal after each fault, and after recovery, equals data/journal/fault-script.txt.

Set DLO_RECORD=1 to rewrite that file.
"""

import contextlib
import json
import os
import sqlite3
import unittest
import urllib.request
from pathlib import Path

from program import Program

EXPECTED = Path(__file__).parents[1] / "data/journal/fault-script.txt"
FAULTS = ("commit-then-drop", "drop-before", "forbidden", "unauthorized", "truncated")
REQUESTS = (
    ("replay", "POST"),
    ("republish", "POST"),
    ("republish", "DELETE"),
    ("remove", "DELETE"),
)
# The practice queue has a second consumer group and repeated order IDs. Queen 0.15 deletes the stored message too.
ALLOWED = ("--allow=all-groups", "--allow=overtakes", "--allow=live-message")
COLUMNS = "step, note, removes_original, may_have_been_sent, owner IS NULL, payload_kept, sent_payload_kept, new_transaction_id<>'', new_message_id<>''"


class FaultScript(unittest.TestCase):
    maxDiff = None

    def journal_after(self, program, *command):
        code = program.run(*command, exit_codes=(0, 3, 4, 5, 6, 7)).returncode
        [file] = program.home.rglob("journal.sqlite")
        with contextlib.closing(sqlite3.connect(file)) as journal:
            rows = journal.execute(f"SELECT {COLUMNS} FROM entries ORDER BY id")
            return f"exit {code}: " + " | ".join(
                ",".join(map(str, row)) for row in rows
            )

    def script(self, profile):
        owner = Program(self)
        url = owner.serve(
            owner.path, "--serve-practice", "0", "--profile", profile, "--no-consumers"
        )
        listed = owner.run("list", "orders", "--json", "--url", url).stdout
        rows = [json.loads(line) for line in listed.splitlines()]
        ids = [row["transactionId"] for row in rows]
        unique = iter(
            sorted(
                each
                for each in ids
                if ids.count(each) == 1 and each.startswith("order-")
            )
        )
        for action, verb in REQUESTS[profile == "cpp-0.15" :]:  # which has no replay
            for fault in FAULTS:
                program, chosen = Program(self), next(unique)
                path = "/api/v1/messages" if verb == "DELETE" else "/api/v1/push"
                if action == "replay":
                    path = f"/api/v1/dlq/{rows[ids.index(chosen)]['rowId']}"
                options = {
                    "replay": (),
                    "republish": ("--delete-original",),
                    "remove": ("--reason", "test"),
                }[action]
                program.run(
                    "plan",
                    "orders",
                    "p",
                    "--action",
                    action,
                    *options,
                    *ALLOWED,
                    "--id",
                    chosen,
                    "--url",
                    url,
                )
                control = urllib.request.build_opener(urllib.request.ProxyHandler({}))
                control.open(
                    urllib.request.Request(f"{url}/_practice/fault", method="DELETE")
                ).close()
                control.open(
                    f"{url}/_practice/fault",
                    json.dumps({"fault": fault, "verb": verb, "path": path}).encode(),
                ).close()
                for command in (("redrive", "p", "--run"), ("resolve", "--all")):
                    yield (
                        f"{profile} {action} {verb} {fault} {command[0]} "
                        + self.journal_after(program, *command, "--url", url)
                    )

    def test_journals(self):
        lines = [*self.script("pg-1.6"), *self.script("cpp-0.15")]
        if os.environ.get("DLO_RECORD"):
            EXPECTED.write_text("\n".join(lines) + "\n")
        self.assertEqual(lines, EXPECTED.read_text().splitlines())


if __name__ == "__main__":
    unittest.main()
