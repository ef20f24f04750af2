# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One search over 30 DLQs on the real Queen, RabbitMQ and Kafka. The comments number the user's steps."""

import csv
import itertools
import re
import subprocess
import time
import unittest

from desktop_case import DesktopCase
from gnome_keyring import Keyring
from main_job import READING_TIME
from order_dlqs import QUEUES, IsolatedKafkaOrders, QueenOrders, RabbitOrders, order_id
from waiting import TIMEOUT

FIRST, DEPTH, LISTED = 881_200, 8, 6
# These are customer IDs in many messages, but no order has them.
MISSING = [order_id(FIRST // 7 + n) for n in range(20)]


class FindTest(DesktopCase):
    def setUp(self):
        app = self.application()
        Keyring(self.desktop, app.home)
        kinds = (QueenOrders, RabbitOrders, IsolatedKafkaOrders)
        self.brokers = [self.enterContext(kind()) for kind in kinds]
        for broker in self.brokers:
            secrets = ["--save-secrets"] if broker.env else []
            add = ("connections", "add", broker.name, *broker.arguments, *secrets)
            self.command(*add, env=broker.env)
        self.listed = {}
        for n, (broker, queue) in enumerate(itertools.product(self.brokers, QUEUES)):
            numbers = range(FIRST + n * DEPTH, FIRST + (n + 1) * DEPTH)
            broker.fail(queue, numbers)
            self.listed[broker, queue] = [order_id(each) for each in numbers[:LISTED]]

    def command(self, *arguments, env=None):
        subprocess.check_output(
            (self.app.path, *arguments),
            env=self.app.env | (env or {}),
            cwd=self.app.home,
            timeout=TIMEOUT,
        )

    def handle_first_order(self, broker, *action):
        wanted = f'/orderId = "{self.listed[broker, QUEUES[0]][0]}"'
        target = ("--connection", broker.name)
        plan = ("plan", broker.dlq(QUEUES[0]), broker.name, "--filter", wanted)
        self.command(*plan, "--action", *action, *target)
        self.command("redrive", broker.name, "--run", *target)

    def search(self, text):
        app = self.app
        self.desktop.set_clipboard(text)
        app.key("ctrl+k")  # 1
        app.key("ctrl+v", "Return")  # 2
        app.find_text("10 DLQs on Warehouse were not searched")
        self.wait_for_search()
        app.click("Search them too", "push button")  # 3
        app.wait(lambda: not app.look("Search them too"), "the confirmation")
        self.wait_for_search()

    def wait_for_search(self):
        self.app.wait(lambda: not self.app.look("Search progress"), "the search")

    def first_row(self):
        table = self.app.find("Search results", "table")
        return [table.cell(0, n).name for n in range(4 if table.row_count() else 0)]

    def consume_until(self, text):
        """The runs are paced, so each step waits for the consumers."""

        def is_shown():
            for broker in self.brokers:
                broker.consume()
            return text in self.app.texts()

        self.app.wait(is_shown, text)

    def export(self):
        app, file = self.app, self.app.home / "report.csv"
        app.click("Export CSV…", "push button")
        chooser = app.dialog("Export search results")
        app.fill("File name:", str(file), within=chooser)
        app.key("Return")
        app.wait_until_closed(chooser)
        app.wait(file.exists, "the report")
        with file.open(encoding="utf-8-sig", newline="") as lines:
            return [(row["value"], row["state"]) for row in csv.DictReader(lines)]

    def test_one_order_and_then_two_hundred(self):
        app = self.app
        queen, rabbit, kafka = self.brokers
        self.handle_first_order(kafka, "republish")
        self.handle_first_order(queen, "delete", "--reason", "test order")
        deleted = self.listed[queen, QUEUES[0]].pop(0)
        app.start()

        wanted = self.listed[rabbit, "orders3"][2]
        self.search(wanted)
        row = [wanted, "Open", f"orderId: {wanted}", "Warehouse › orders3.dlq"]
        app.wait_equal(self.first_row, row)

        report = [(deleted, "deleted")]
        report += [(each, "redriven") for ids in self.listed.values() for each in ids]
        report += [(each, "not-found") for each in MISSING]
        self.search("Order ID\r\n" + "".join(f"{value}\r\n" for value, _ in report))
        app.find("200 values of orderId", "label")
        app.find_text("178 open · 1 redriven · 1 deleted · 20 with only a near match")
        app.click("Redrive 178…", "push button")  # 4
        review = app.dialog("Redrive search results")
        app.find(re.compile("^178 of 178 ready"), "label", review)
        time.sleep(READING_TIME)  # the dialog ignores an earlier click
        app.click("Redrive 178 messages", "push button", review)  # 5
        app.wait_until_closed(review)
        self.consume_until("179 redriven · 1 deleted · 20 with only a near match")
        self.assertEqual(self.export(), report)  # 6

        for (broker, queue), ids in self.listed.items():
            self.assertEqual(broker.arrived(queue), ids, (broker.name, queue))
        for queue in QUEUES:
            self.assertEqual(len(queen.tenant.dead_ids(queue)), DEPTH - LISTED)
            self.assertEqual(rabbit.vhost.total(rabbit.dlq(queue)), DEPTH - LISTED)
        app.quit()


if __name__ == "__main__":
    unittest.main()
