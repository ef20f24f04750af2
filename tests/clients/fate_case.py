# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the journal says about an order, after real actions on each broker."""

import json
import secrets

from order_dlqs import order, order_id
from program import Program


class FateChecks:
    """A subclass names its `Orders`."""

    def setUp(self):
        self.orders = self.enterContext(self.Orders())
        self.dlq = self.orders.dlq("orders0")
        first = 20_000_000 + secrets.randbelow(70_000_000)  # servers are shared
        self.numbers = range(first, first + 4)
        self.ids = [order_id(number) for number in self.numbers]
        self.change_user()

    def change_user(self):
        self.program = Program(self)
        self.program.env |= self.orders.env

    def command(self, *arguments, codes=(0,)):
        return self.program.run(*arguments, *self.orders.arguments, exit_codes=codes)

    def rows(self, *arguments, codes=(0,)):
        output = self.command(*arguments, "--json", codes=codes).stdout
        return [json.loads(line) for line in output.splitlines()]

    def find(self, *values):
        search = f"/orderId in ({', '.join(values)})"
        return self.rows("find", search, "--yes", codes=(0, 6))

    def act(self, value, *action):
        choice = ("--filter", f"/orderId = {value}", "--action", *action)
        self.command("plan", self.dlq, "plan", "--overwrite", *choice)
        self.command("redrive", "plan", "--run")

    def test_fix_copy_delete_and_restore(self):
        self.orders.fail("orders0", self.numbers)
        fixed, copied, deleted, _ = self.ids
        renamed = f"ORD-{fixed}"
        (self.program.home / "fix").write_text(json.dumps({"orderId": renamed}))
        self.act(fixed, "republish", "--merge-patch", "fix")
        self.act(copied, "republish", "--keep-original")
        self.act(deleted, "delete", "--reason", "user not found")
        rows = self.find(fixed, renamed, copied, deleted)
        self.assertEqual(
            [(row["state"], row["run"]) for row in rows],
            [("redriven", 1), ("redriven", 1), ("open", 2), ("deleted", 3)],
        )
        self.assertRegex(rows[0]["details"], "Merge Patch|Payload changed")
        shown = self.command("show", self.dlq, rows[3]["id"], codes=(0, 10))
        self.assertIn("user not found", shown.stdout + shown.stderr)

        entry = rows[3]["entry"]
        for text in (f"/orderId = {deleted}", f"{deleted}\n{copied}", "user not found"):
            found = self.rows("trash", "--search", text)
            self.assertEqual([row["entry"] for row in found], [entry], text)
        self.command("trash", str(entry), "--plan", "restore")
        self.command("redrive", "restore", "--run")
        self.assertEqual(self.find(deleted)[0]["state"], "redriven")
        self.assertEqual(self.orders.arrived("orders0"), [renamed, copied, deleted])


class QueenFateChecks(FateChecks):
    def test_other_groups_dead_letter_counts_as_redriven(self):
        messages = [("tx", order(self.numbers[0]))]
        groups = ("billing", "audit")
        self.orders.tenant.dead_letter("orders0", "Default", messages, groups)
        self.act(self.ids[0], "republish", "--group", "billing")
        self.assertEqual(self.orders.tenant.dead_ids("orders0"), [])
        [row] = self.find(self.ids[0])
        states = {each["group"]: each["state"] for each in (row, *row["others"])}
        self.assertEqual(states, dict.fromkeys(groups, "redriven"))


class RabbitFateChecks(FateChecks):
    def test_message_restored_to_its_dlq_is_open(self):
        self.orders.fail("orders0", self.numbers)
        self.act(self.ids[0], "delete", "--reason", "a mistake")
        self.command("trash", "1", "--plan", "restore", "--to-queue", self.dlq)
        self.command("redrive", "restore", "--run")
        rows = self.rows("find", self.ids[0], "--yes")
        self.assertEqual([row["state"] for row in rows], ["open"])


class KafkaFateChecks(FateChecks):
    def test_reopen_and_a_colleagues_redrive(self):
        self.orders.fail("orders0", self.numbers)
        self.act(self.ids[0], "delete", "--reason", "a mistake")
        self.command("reopen", self.dlq, "--all")
        self.act(self.ids[1], "republish")
        for _ in range(2):
            rows = self.find(*self.ids[:2])
            self.assertEqual([row["state"] for row in rows], ["open", "redriven"])
            self.change_user()
        self.assertIn("someone else", rows[1]["details"])
        self.assertEqual(self.orders.arrived("orders0"), [self.ids[1]])
