# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Causes that were decided yesterday take one review today, in ten queues on the real Queen, RabbitMQ and Kafka."""

import contextlib
import json
import re
import subprocess
import time
import unittest
from collections import defaultdict
from unittest import mock

from gnome_keyring import Keyring
from main_job import READING_TIME, MainJob
from night_shops import (
    LEDGER_CLOSED,
    TIMED_OUT,
    UNSUPPORTED,
    KafkaShop,
    QueenShop,
    RabbitShop,
    events,
    ids,
    quoted_totals,
)
from waiting import TIMEOUT

UNREAD = "Changed DLQs, where reading counts as a delivery"
QUOTED = "/totalCents"
RIGHT_BUTTON = 3
REDRIVE, FIX, DELETE = "rxd"  # the mnemonics in the menu of a row
CAUSE, MESSAGES, WHERE, LAST, STATUS, STEP = range(6)


class RoutineTest(MainJob):
    def setUp(self):
        app = self.application()
        Keyring(self.desktop, app.home)
        self.shops = self.queen, self.rabbit, self.kafka = [
            self.enterContext(QueenShop("orders", "hooks", "parcels", "labels")),
            self.enterContext(RabbitShop("hooks", "picking", "packing")),
            self.enterContext(KafkaShop("orders", "hooks", "tracking")),
        ]
        for shop in self.shops:
            secrets = ["--save-secrets"] if shop.env else []
            self.command(
                shop, "connections", "add", shop.name, *shop.arguments, *secrets
            )
        self.expected = {shop: [] for shop in self.shops}  # what each is to process
        self.deliveries = {shop: [] for shop in self.shops}
        self.failed = defaultdict(list)  # by shop and queue
        self.left = defaultdict(list)

    def command(self, shop, *arguments):
        return subprocess.check_output(
            (self.app.path, *arguments), env=self.app.env | shop.env, timeout=TIMEOUT
        )

    def test_second_morning(self):
        app = self.app
        self.night(each=3)
        app.start()
        self.connect_all()
        self.expect_rows([(UNREAD, 9), (TIMED_OUT, 9), (UNSUPPORTED, 6), (QUOTED, 6)])
        self.read_changed_dlqs()
        self.expect_rows([(TIMED_OUT, 15), (UNSUPPORTED, 9), (QUOTED, 6)])
        self.decide(UNSUPPORTED, DELETE, "Delete 9 messages", "monitoring pings")
        self.decide(TIMED_OUT, REDRIVE, "Redrive 15 messages")
        self.decide(QUOTED, FIX, "Redrive 6 messages")
        self.check_brokers()
        app.quit()

        # Each "hooks" DLQ gets yesterday's depth again, with other messages.
        self.night(each=2, has_news=True)
        news = [(LEDGER_CLOSED, 4), (UNSUPPORTED, 3)]
        app.start()
        self.table = app.find("Failure causes", "table")
        with self.counting() as effort:
            self.expect_rows(
                [(UNREAD, 7), (LEDGER_CLOSED, 4), (UNSUPPORTED, 2)],
                [(TIMED_OUT, 6), (UNSUPPORTED, 4), (QUOTED, 4)],
            )
            self.press(UNREAD)
            self.expect_rows(news, [(TIMED_OUT, 10), (UNSUPPORTED, 6), (QUOTED, 4)])
            app.find("2 causes need a decision", "label")
            red = {row[CAUSE]: row[STATUS] for row in self.table.rows() if row[STATUS]}
            refund = f"{UNSUPPORTED} [type refund.issued]"
            self.assertEqual(red, {LEDGER_CLOSED: "New", refund: "New type"})
            self.press("Decided", "Review all 20…")
            review = app.dialog("Review decided causes")
            app.find("20 of 20 ready", "label", review)
            self.accept(review, "Redrive 14 and delete 6")
            self.expect_rows(news)
        print(f"clicks: {effort['inputs']}, dialogs: {len(effort['dialogs'])}")
        self.assertLessEqual(effort["inputs"], 3)
        self.assertEqual(len(effort["dialogs"]), 1)
        self.check_brokers()
        app.find("2 causes need a decision", "label")
        app.quit()
        self.check_brokers()

    def night(self, each, has_news=False):
        """In every queue, `each` messages fail for its routine cause."""
        for shop in self.shops:
            sent = {}
            for queue in shop.queues:
                if queue == "orders":
                    healthy, failing = events("order.placed", 5), quoted_totals(each)
                    copies = [o | {"totalCents": int(o["totalCents"])} for o in failing]
                elif queue == "hooks":
                    healthy, failing, copies = [], events("ping", each), []
                else:
                    healthy, failing = [], events("order.packed", each)
                    copies = failing
                news = self.news(shop, queue) if has_news else []
                sent[queue] = healthy + failing + news
                self.expected[shop] += healthy + copies
                self.deliveries[shop] += sent[queue] + copies
                self.failed[shop, queue] += failing + news
                self.left[shop, queue] += news
            shop.night(sent)
        for shop in self.shops:
            shop.await_morning()

    def news(self, shop, queue):
        """A refund fails with exactly the error of the pings."""
        if queue == "hooks":
            return events("refund.issued", 1)
        is_ledger = (shop, queue) == (self.kafka, "tracking")
        return events("invoice.booked", 4) if is_ledger else []

    def connect_all(self):
        app = self.app
        for shop in self.shops:
            if shop is not self.shops[0]:
                app.key("alt+Home")
            app.click(f"Connect to {shop.name}", "push button")
            app.find(re.compile(f"^{shop.name} · development"))
        app.click("Overview", "check box")
        self.table = app.find("Failure causes", "table", app.find("Overview", "filler"))

    def read_changed_dlqs(self):
        self.press(UNREAD)
        question = self.app.dialog("Read changed DLQs")
        self.tick(self.app.find("Always read on this connection", within=question))
        self.accept(question, "Read")

    def cell(self, title, column):
        def found():
            rows = range(self.table.row_count())
            row = next((n for n in rows if title in self.table.cell(n).name), None)
            return row is not None and self.table.cell(row, column)

        return self.app.wait(found, lambda: f"{title} in {self.table.rows()}")

    def press(self, title, button="Read…"):
        self.app.wait_equal(lambda: self.cell(title, STEP).name, button)
        self.app.click(self.cell(title, STEP))

    def sections(self):
        """The causes and their counts, under each heading."""
        sections = {"": (section := [])}
        for row in self.table.rows():
            if row[MESSAGES]:
                known = (TIMED_OUT, UNSUPPORTED, QUOTED, LEDGER_CLOSED)
                title = next((each for each in known if each in row[CAUSE]), row[CAUSE])
                section.append((title, int(row[MESSAGES])))
            elif not row[CAUSE].endswith("without messages"):
                sections[row[CAUSE]] = section = []
        return {heading: sorted(rows) for heading, rows in sections.items()}

    def expect_rows(self, undecided, decided=()):
        expected = {"": sorted(undecided)}
        if decided:
            expected["Decided"] = sorted(decided)
        self.app.wait_equal(self.sections, expected)

    def decide(self, cause, action, button, reason=None):
        app = self.app
        rest = [row for row in self.sections()[""] if row[0] != cause]
        app.click(self.cell(cause, WHERE), button=RIGHT_BUTTON)
        app.wait(lambda: self.desktop.popups(app.process.pid), "the menu")
        app.key(action)
        review = app.dialog("Review a cause on several connections")
        remember = app.find("Remember this decision", "check box", review)
        if reason:
            self.enter(re.compile("^Reason"), reason, review)
        self.tick(remember)
        app.find_text("For 1 cause", review)
        app.find(re.compile(r"^(\d+) of \1 ready$"), "label", review)
        self.accept(review, button)
        self.expect_rows(rest)

    def accept(self, dialog, button):
        self.app.find(button, "push button", dialog)
        time.sleep(READING_TIME)  # the dialog ignores an earlier click
        self.app.click(button, "push button", dialog)
        self.app.wait_until_closed(dialog)

    @contextlib.contextmanager
    def counting(self):
        """Counts every click and key, and the dialogs that are open at one of them or at the end."""
        effort = {"inputs": 0, "dialogs": set()}
        send, main = self.desktop.xdotool, self.app.main_window_id()

        def note_dialogs():
            effort["dialogs"] |= set(self.desktop.windows(self.app.process.pid)) - {
                main
            }

        def counted(*arguments):
            if {"click", "key", "type"} & set(arguments):
                effort["inputs"] += 1
                note_dialogs()
            return send(*arguments)

        with mock.patch.object(self.desktop, "xdotool", counted):
            yield effort
        note_dialogs()

    def check_brokers(self):
        """Each copy is processed once. Junk and news are not delivered again, and only the news is still open."""
        for shop in self.shops:
            shop.work()
            self.assertCountEqual(shop.processed, self.expected[shop], shop.name)
            self.assertEqual(
                sorted(shop.deliveries.elements()), ids(self.deliveries[shop])
            )
            for queue in shop.queues:
                stored = self.left if shop.removes else self.failed
                self.assertEqual(shop.dead(queue), ids(stored[shop, queue]), queue)
        # Kafka keeps every record, so the program's marks say which of them are open.
        for queue in self.kafka.queues:
            listing = ("list", self.kafka.dlq(queue), "--connection", self.kafka.name)
            lines = self.command(self.kafka, *listing, "--json", "--quiet").splitlines()
            payloads = (json.loads(json.loads(line)["payload"]) for line in lines)
            self.assertEqual(ids(payloads), ids(self.left[self.kafka, queue]))


if __name__ == "__main__":
    unittest.main()
