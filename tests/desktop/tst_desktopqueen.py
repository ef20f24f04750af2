# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A repair in the window, on messages that Queen's client fails and receives on the real Queen."""

import json
import re
import unittest

from main_job import RARE_POLLS, MainJob, column
from pydantic_orders import error_of
from queen_tenant import Tenant


def order(number, version):
    return f'{{"api":{version},"n":{number},"rate":94.95886283158103}}'


def placed_order(number, time="2026-11-13T15:{:02}:23Z", without=None):
    members = {
        "customerId": f"CUS-{7919 * number + 100003}",
        "items": [{"quantity": number % 3 + 1, "sku": f"SKU-{number + 100}"}],
        "orderId": f"ORD-{number + 5000}",
        "placedAt": time.format(number),
        "status": "PAID",
        "totalCents": 1999 + 100 * number,
    }
    members.pop(without, None)
    return json.dumps(members, separators=(",", ":"))


class QueenTest(MainJob):
    dlq = "orders"

    def fill_in_broker(self, form):
        self.enter("URL", self.queen.server.url, form)
        self.app.click("Advanced", "page tab", form)
        self.enter("Tenant", self.queen.id, form)
        self.app.click("General", "page tab", form)

    def test_repair(self):
        self.queen = queen = self.enterContext(Tenant())
        queen.dead_letter("orders", "eu", [(f"t{n}", order(n, 7)) for n in range(5)])
        newest = queen.api("GET", "dlq?limit=1")["messages"][0]
        queen.api(
            "POST",
            "traces",
            newest | {"eventType": "error", "data": {"step": "<b>tax</b>"}},
        )
        app = self.application()
        app.start()
        self.connect(RARE_POLLS)
        app.find(re.compile(r"^Queen {}\.{}".format(*queen.server.version)), "label")
        self.tree = app.find("Connections, queues and consumer groups", "tree")
        app.click(self.tree.cell(app.wait(self.tree_row, "the queue in the tree")))
        app.find("orders", "label")
        self.show_messages()
        table = self.list
        app.wait_equal(table.row_count, 5)
        self.desktop.click(
            *app.wait(lambda: table.cell(0).rect(), "the first row").centre
        )

        app.click("History", "page tab")
        app.find_text(
            r"(?s)Trace by billing: error.*<b>tax</b>", app.find("Message history")
        )
        app.click("Payload", "page tab")
        editor = app.find("Payload", "text")
        app.wait(
            lambda: editor.has("editable") and '"n": 4' in editor.text(), "the payload"
        )
        self.focus(editor)
        app.key("ctrl+Home", "Down", "End", "Left", "BackSpace", "3")
        self.offer(5)
        app.click("Redrive…", "push button", app.find("Message", "filler"))
        dialog = app.dialog("Republish message")
        self.assertNotRegex(app.texts(dialog), "byte for byte|rounded")
        app.find_text("would overtake an older one", dialog)
        self.tick(app.find("Send anyway", "check box", dialog))
        self.confirm(dialog, re.compile("^Republish and "))
        self.card("1 republished")

        app.click(self.offer(4))
        review = app.dialog("Republish 4 messages")
        app.find_text("Dry run passed: 4 ready", within=review)
        self.assertNotIn("rounded", app.texts(review))
        self.confirm(review, "Republish 4 messages")
        self.card("4 republished · ")
        self.assertEqual(
            [each["data"] for each in queen.arrived("orders")],
            [order(n, 3) for n in (4, 0, 1, 2, 3)],
        )
        self.assertEqual(queen.dead_ids("orders"), [])
        app.wait_equal(lambda: self.tree.cell(self.tree_row(), 1).name, "0")
        app.quit()

    def produce(self, partition, payloads):
        self.queen.push(
            "orders",
            partition,
            [(json.loads(each)["orderId"], each) for each in payloads],
        )

    def consume(self, partition):
        """Dead-letters what Pydantic rejects, with its error, and returns the other payloads."""
        accepted = []
        while messages := self.queen.pop("orders", partition, "picking", 1):
            error = error_of(messages[0]["data"])
            self.queen.acknowledge(messages, "picking", error)
            if not error:
                accepted.append(messages[0]["data"])
        return accepted

    def test_pydantic_accepts_the_suggested_fix(self):
        self.queen = self.enterContext(Tenant())
        healthy, faulty = [placed_order(n) for n in range(24)], range(24, 30)
        self.produce("web", healthy)
        self.produce(
            "web", [placed_order(n, "2026-11-13 15:{}:23 UTC") for n in faulty]
        )
        self.produce("phone", [placed_order(n, without="customerId") for n in (30, 31)])
        self.assertEqual(self.consume("web") + self.consume("phone"), healthy)

        app = self.application()
        app.start()
        self.connect(RARE_POLLS)
        self.tree = app.find("Connections, queues and consumer groups", "tree")
        app.click(self.tree.cell(app.wait(self.tree_row, "the queue in the tree")))
        app.find("orders", "label")
        causes = app.find("Failure causes", "table")
        app.wait_equal(
            lambda: re.findall(r"/\w+", " ".join(column(causes, "Failure cause"))),
            ["/placedAt", "/customerId"],
        )
        app.click(causes.cell(0))
        app.find_text("Suggested fix: .*/placedAt")
        app.find_text("24 of 24 processed messages")
        app.click("Review for all 6…", "push button")
        review = app.dialog("Republish 6 messages")
        app.find_text("Dry run passed: 6 ready", review)
        self.confirm(review, "Republish 6 messages")
        self.card("6 republished · ")

        self.assertEqual(self.consume("web"), [placed_order(n) for n in faulty])
        app.key("F5")
        self.card("6 republished · Held")
        self.assertEqual(self.queen.dead_ids("orders"), ["ORD-5030", "ORD-5031"])
        app.quit()


if __name__ == "__main__":
    unittest.main()
