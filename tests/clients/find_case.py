# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `find` does on every broker."""

import csv
import json

from order_dlqs import order_id
from program import Program


class FindChecks:
    """A subclass names its `Orders`, and the `flags` that a complete search needs."""

    flags = ()

    def setUp(self):
        self.program = Program(self)
        self.orders = self.enterContext(self.Orders())
        self.orders.fail("orders0", [8812, 8813])
        self.orders.fail("orders1", [8814, 8815])
        self.program.env |= self.orders.env
        self.program.run("connections", "add", "Main", *self.orders.arguments)

    def find(self, *arguments, code=0):
        """Returns the rows, and the codes of the warnings."""
        result = self.program.run("find", *arguments, "--json", exit_codes=(code,))
        notes = map(json.loads, result.stderr.splitlines())
        warnings = [note["warning"]["code"] for note in notes if "warning" in note]
        return list(map(json.loads, result.stdout.splitlines())), warnings

    def act(self, row, *action):
        plan = f"{row['value']}.jsonl"
        self.program.run("plan", row["queue"], plan, "--id", row["id"], *action)
        self.program.run("redrive", plan, "--run")

    def test_every_value_gets_its_state(self):
        # 1259 is only the ID of a customer.
        values = [*map(order_id, (8815, 1259, 8812, 8814)), "=1+1"]
        (self.program.home / "ids").write_text("\n".join(["Order ID", *values]))
        search = ("--values", "ids", *self.flags)
        rows, warnings = self.find(*search)
        self.assertEqual(([row["value"] for row in rows], warnings), (values, []))
        self.assertEqual({row["field"] for row in rows}, {"/orderId"})
        self.assertEqual((rows[1]["state"], rows[1]["id"]), ("not-found", None))
        near = {(each["state"], each["field"]) for each in rows[1]["near"]}
        self.assertIn(("open", "/customerId"), near)

        self.act(rows[2], "--action", "republish")
        self.act(rows[3], "--action", "delete", "--reason", "test order")
        self.assertEqual(self.orders.arrived("orders0"), [order_id(8812)])
        rows, _ = self.find(*search, "--field", "/orderId", *self.orders.arguments)
        states = ["open", "not-found", "redriven", "deleted", "not-found"]
        self.assertEqual([row["state"] for row in rows], states)
        self.assertEqual([row["others"] for row in rows], [[]] * 5)
        self.assertEqual(rows[3]["reason"], "test order")

        self.program.run("connections", "add", "Second", *self.orders.arguments)
        only = ("--connection", "Main") if self.orders.env else ()
        search += ("--field", "order_id", "--format", "csv", *only)
        table = self.program.run("find", *search).stdout.removeprefix("\ufeff")
        rows = list(csv.DictReader(table.splitlines()))
        self.assertEqual([row["value"] for row in rows], [*values[:4], "'=1+1"])
        self.assertEqual([row["state"] for row in rows], states)
        self.assertEqual([row["messages"] for row in rows], list("10110"))
