# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two members of a team on Kafka, without a ledger topic."""

import json
import unittest

from consumer_case import records
from kafka_case import KafkaCase, record, spring_headers
from shift_case import ShiftCase, ShiftChecks, body, number, order_id


class Shifts(ShiftChecks, ShiftCase, KafkaCase):
    def setUp(self):
        super().setUp()
        self.create("payments", "payments-dlt")

    def connect(self, relay):
        port = relay(self.kafka.settings["plaintextPort"])
        return ("--url", f"kafka://127.0.0.1:{port}")

    def fill(self, numbers):
        letters = [
            record(json.loads(body(n)), spring_headers(self.source, n % 3, 10**6 + n))
            for n in numbers
        ]
        self.kafka.produce(self.dlq, letters)

    def arrived(self):
        return [value["n"] for _, value in self.stored()]

    def open_for(self, shift):
        listed = shift.command("list", self.dlq, "--json", exit_codes=(0,)).stdout
        return sorted(number(row["payload"]) for row in records(listed))

    def left(self):
        """Kafka keeps every record."""
        return [n for each in self.both(self.open_for) for n in each]

    def test_handled_marks_and_a_reopen_reach_the_colleague(self):
        self.start_shifts()
        day, night = self.shifts
        self.fill(range(3))
        act = ("redrive", "--queue", self.dlq, "--run", "--unpaced", "--id")
        day.command(*act, order_id(0), exit_codes=(0,))
        day.command(
            *act, order_id(1), "--action", "delete", "--reason", "Test", exit_codes=(0,)
        )
        self.assertEqual(self.open_for(night), [2])

        night.command("reopen", self.dlq, "--id", order_id(1), exit_codes=(0,))
        self.assertEqual(self.open_for(day), [1, 2])
        day.command(*act, order_id(1), exit_codes=(0,))
        self.assertEqual(self.open_for(night), [2])
        self.assertEqual(self.arrived(), [0, 1])


if __name__ == "__main__":
    unittest.main()
