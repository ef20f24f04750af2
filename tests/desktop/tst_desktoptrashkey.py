# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The encrypted trash, with the commands, an encrypted queue of a real Queen and GNOME Keyring."""

import json
import os
import subprocess
import unittest

from desktop import Session
from gnome_keyring import Keyring
from queen_tenant import Tenant
from unique_name import unique_name

QUEUE = "orders"
PLANTED = "hushhush"


class SessionWithoutDisplay(Session):
    def start_display(self):
        pass


class EncryptedTrash(unittest.TestCase):
    def setUp(self):
        self.session = self.enterContext(SessionWithoutDisplay())
        self.home = self.session.folder
        self.keyring = Keyring(self.session, self.home)
        self.queen = self.enterContext(Tenant())
        self.queen.configure(QUEUE, {"encryptionEnabled": True})
        self.ids = [unique_name() for _ in range(4)]
        orders = [json.dumps({"ref": f"{PLANTED}-{n}", "v": 7}) for n in range(4)]
        self.queen.dead_letter(QUEUE, "Default", zip(self.ids, orders, strict=True))
        token = self.queen.server.token("admin", seconds=3600)
        self.env = self.session.env | {"DLO_TOKEN": token}
        self.run_program(
            *("connections", "add", "Shop", "--url", self.queen.server.url),
            *("--option", f"tenant={self.queen.id}"),
        )

    def run_program(self, *arguments, code=0, has_keychain=True):
        bus = {} if has_keychain else {"DBUS_SESSION_BUS_ADDRESS": "disabled:"}
        result = subprocess.run(
            [os.environ["DLO_PROGRAM"], *arguments],
            env=self.env | bus,
            cwd=self.home,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result

    def records(self, *arguments, **options):
        output = self.run_program(*arguments, "--json", **options).stdout
        return list(map(json.loads, output.splitlines()))

    def plan(self, number, *action):
        file = f"{number}.plan.jsonl"
        self.run_program("plan", QUEUE, file, "--id", self.ids[number], *action)
        return file

    def assert_nothing_in_the_clear(self):
        files = [file for file in self.home.rglob("*") if file.is_file()]
        self.assertIn("journal.sqlite", [file.name for file in files])
        for file in files:
            content = file.read_bytes().replace(b"\0", b"")
            self.assertFalse(PLANTED.encode() in content, file)

    def test_history_is_searched_and_redriven(self):
        (self.home / "fix.json").write_text('{"v": 3}')
        delete = ("--action", "remove", "--reason", "test")
        repair = ("--action", "republish", "--merge-patch", "fix.json")
        self.run_program("redrive", self.plan(0, *repair), "--run")
        deleted = self.run_program("redrive", self.plan(1, *delete), "--run")
        self.assertNotIn("cannot be undone", deleted.stdout + deleted.stderr)
        self.run_program("redrive", self.plan(2, "--action", "replay"), "--run")
        self.assertEqual(self.queen.dead_ids(QUEUE), self.ids[3:])
        self.assertEqual(len(self.keyring.items()), 1)

        for number, state in enumerate(("redriven", "deleted", "redriven")):
            [row] = self.records("find", f"{PLANTED}-{number}")
            self.assertEqual((row["state"], row["complete"]), (state, True))
        [entry] = self.records("trash", "--search", f"{PLANTED}-1")
        self.assertEqual(entry["payload"], "kept")
        restore = ("trash", str(entry["entry"]), "--plan", "back.plan.jsonl")

        without = {"has_keychain": False}
        [row] = self.records("find", f"{PLANTED}-1", code=6, **without)
        self.assertEqual((row["state"], row["complete"]), ("not-found", False))
        states = {each["payload"] for each in self.records("trash", **without)}
        self.assertEqual(states, {"locked"})
        refused = self.run_program(*restore, "--decrypted", code=5, **without)
        self.assertIn("key is unavailable", refused.stderr)
        last = self.plan(3, *delete)
        refused = self.run_program("redrive", last, "--run", code=5, **without)
        self.assertIn("encryption key", refused.stderr)
        self.assertEqual(self.queen.dead_ids(QUEUE), self.ids[3:])

        self.assertIn("--decrypted", self.run_program(*restore, code=5).stderr)
        self.assert_nothing_in_the_clear()
        self.run_program(*restore, "--decrypted")
        self.run_program("redrive", "back.plan.jsonl", "--run")
        (self.home / "back.plan.jsonl").unlink()
        self.assert_nothing_in_the_clear()
        arrived = [json.loads(each["data"]) for each in self.queen.arrived(QUEUE)]
        self.assertIn({"ref": f"{PLANTED}-0", "v": 3}, arrived)
        self.assertIn({"ref": f"{PLANTED}-1", "v": 7}, arrived)


if __name__ == "__main__":
    unittest.main()
