# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The window tells what failed on the real Queen and Kafka while the program was closed."""

import json
import os
import re
import subprocess
import time
import unittest
from datetime import UTC, datetime
from pathlib import Path

import queen_nodes
from desktop_case import DesktopCase
from kafka_server import Server
from main_job import column
from queen_server import chosen_executable
from queen_tenant import Tenant
from unique_name import unique_name
from waiting import TIMEOUT

HOUR_MS = 3_600_000
KNOWN_HOURS_AGO = 100
KNOWN, FIRST, SECOND = (
    "Unknown customer",
    "Carrier API connect timed out",
    "Ledger is closed",
)


class QueenDlq:
    connection, name = "Shop", "orders"

    def __init__(self, case):
        self.past = None
        if chosen_executable():
            self.past = case.enterContext(queen_nodes.past_node(KNOWN_HOURS_AGO * 3600))
        self.queen = case.enterContext(Tenant(self.past and self.past.server))
        self.arguments = (
            *("--url", self.queen.server.url),
            *("--option", f"tenant={self.queen.id}"),
        )

    def fail(self, error, count, hours_ago):
        """Returns the time of the first failure, as the broker has it."""
        messages = [(unique_name(), f'{{"n":{n}}}') for n in range(count)]
        if self.past:
            self.past.advance_to(hours_ago * 3600)
            self.queen.dead_letter(self.name, "eu", messages, error=error)
            self.past.advance_to(0)
            first = self.queen.listed(self.name)[count - 1]
            return datetime.fromisoformat(first["failedAt"]).timestamp()
        self.queen.dead_letter(self.name, "eu", messages, error=error)
        times = self.queen.server.database.query(
            "UPDATE queen.log_dlq SET failed_at = failed_at - :hours * interval '1 hour' "
            "WHERE transaction_id = ANY(string_to_array(:'ids', ',')) "
            "RETURNING extract(epoch FROM failed_at)",
            hours=hours_ago,
            ids=",".join(name for name, _ in messages),
        )
        return min(map(float, times))

    def depth(self):
        return len(self.queen.dead_ids(self.name))


class KafkaDlq:
    connection = "Events"

    def __init__(self, case):
        self.kafka = Server(Path(os.environ["DLO_TEST_KAFKA"]).parent)
        prefix = f"a{unique_name()}-"
        case.addCleanup(self.kafka.call, "cleanUp", prefix=prefix)
        self.source, self.name = f"{prefix}parcels", f"{prefix}parcels-dlt"
        for topic in (self.source, self.name):
            self.kafka.call("createTopic", topic, 3, {}, prefix=prefix)
        self.arguments = ("--url", f"kafka://{self.kafka.bootstrap}")

    def fail(self, error, count, hours_ago):
        at = int(time.time() * 1000) - hours_ago * HOUR_MS
        headers = [
            {"name": "kafka_dlt-original-topic", "value": self.source.encode()},
            {"name": "kafka_dlt-exception-message", "value": error.encode()},
        ]
        record = {"timestamp": at, "headers": headers}
        self.kafka.produce(
            self.name,
            [
                record | {"partition": n % 3, "value": b'{"n":%d}' % n}
                for n in range(count)
            ],
        )
        return at / 1000

    def depth(self):
        return len(self.kafka.call("records", self.name))


class AbsenceTest(DesktopCase):
    def setUp(self):
        """Looks at both brokers once, and quits on a queue's page."""
        app = self.application()
        app.env["TZ"] = "UTC"
        self.dlqs = (KafkaDlq(self), QueenDlq(self))
        for dlq in self.dlqs:
            dlq.fail(KNOWN, 4, hours_ago=KNOWN_HOURS_AGO)
            command = (app.path, "connections", "add", dlq.connection, *dlq.arguments)
            subprocess.check_output(command, env=app.env, timeout=TIMEOUT)
        app.start()
        for dlq in self.dlqs:
            if dlq is not self.dlqs[0]:
                app.key("alt+Home")
            app.click(f"Connect to {dlq.connection}", "push button")
            app.find("Summary", "page tab")
        self.show_overview()
        for dlq in self.dlqs:
            app.wait_equal(lambda d=dlq: self.news(d), ("4", "", []))
        app.key("ctrl+2")
        app.find("Summary", "page tab")
        app.quit()

    def test_short_absence(self):
        self.fail_and_return(first_hours_ago=0, second_hours_ago=0)

    def test_weekend(self):
        file = self.app.data / "visits.json"
        visits = json.loads(file.read_text())
        for visit in visits["connections"].values():
            visit["seen"]["at"] -= 63 * HOUR_MS
        file.write_text(json.dumps(visits))
        for samples in self.app.data.glob("depth.sqlite*"):
            samples.unlink()  # they carry today's date
        self.fail_and_return(first_hours_ago=47, second_hours_ago=27)

    def fail_and_return(self, first_hours_ago, second_hours_ago):
        app = self.app
        began = {
            dlq: {
                FIRST: dlq.fail(FIRST, 26, first_hours_ago),
                SECOND: dlq.fail(SECOND, 15, second_hours_ago),
            }
            for dlq in self.dlqs
        }
        app.start()
        self.check_overview()

        for dlq in self.dlqs:
            self.show_overview()
            app.click(self.table.cell(self.row_of(dlq)[0]))
            app.find(dlq.name, "label")
            app.find("+41", "label")
            self.check_summary(began[dlq])
            self.assertEqual(dlq.depth(), 45)

        self.show_overview()
        app.restart()
        self.check_overview()
        app.quit()

    def show_overview(self):
        self.app.click("Overview", "check box")
        self.show_queues()

    def show_queues(self):
        self.app.click("Queues", "page tab")
        self.table = self.app.find("Queues of all connections", "table")

    def row_of(self, dlq):
        for row in range(self.table.row_count()):
            names = [self.table.cell(row, each).name for each in (0, 1)]
            if names == [dlq.name, dlq.connection]:
                return row, [self.table.cell(row, each).name for each in (2, 3, 5)]
        return None, ["", "", ""]

    def news(self, dlq):
        depth, change, attention = self.row_of(dlq)[1]
        return depth, change, sorted(re.findall(r"New[^:]*: (.*?),", attention))

    def check_overview(self):
        """The causes are there without a click or a key, each in one row for both brokers."""
        self.app.find("Causes", "page tab")
        causes = self.app.find("Failure causes", "table")

        def listed():
            return {
                cause: (count, status.startswith("New"))
                for cause, count, _, _, status, _ in causes.rows()
                if cause in (FIRST, SECOND, KNOWN)
            }

        expected = {FIRST: ("52", True), SECOND: ("30", True), KNOWN: ("8", False)}
        self.app.wait_equal(listed, expected)
        self.show_queues()
        for dlq in self.dlqs:
            expected = ("45", "+41", [FIRST, SECOND])
            self.app.wait_equal(lambda d=dlq: self.news(d), expected)

    def check_summary(self, began):
        app = self.app
        chart = app.find("DLQ depth over time")
        lines = [
            f"{cause}: began {datetime.fromtimestamp(at, UTC):%Y-%m-%d %H:%M:%S}"
            for cause, at in began.items()
        ]
        lines.append("rebuilt from failure times (at least)")
        app.wait(
            lambda: all(line in chart.description() for line in lines),
            lambda: f"{lines} in {chart.description()!r}",
        )
        causes = app.find("Failure causes", "table")
        app.wait_equal(lambda: column(causes, "Failure cause"), [FIRST, SECOND, KNOWN])
        app.wait_equal(
            lambda: [each.startswith("New") for each in column(causes, "Status")],
            [True, True, False],
        )


if __name__ == "__main__":
    unittest.main()
