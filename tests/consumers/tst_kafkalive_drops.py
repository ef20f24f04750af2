# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dropped links on Kafka."""

import json
import unittest

from drop_case import DropCase, body, number
from kafka_case import KafkaCase, record, spring_headers


class Drops(DropCase, KafkaCase):
    lanes = 3

    def fill(self):
        port = self.link.to(self.kafka.settings["plaintextPort"])
        self.connection = ("--url", f"kafka://127.0.0.1:{port}")
        self.create("payments", "payments-dlt")
        letters = [
            record(json.loads(body(n)), spring_headers(self.source, n % 3, 10**6 + n))
            for n in range(self.count)
        ]
        self.kafka.produce(self.dlq, letters)

    def consume(self):
        """A group that has committed beyond the end is never behind."""
        for lane in range(self.lanes):
            self.call("commit", self.prefix + "billing", self.source, lane, 10**9)

    def arrived(self):
        return [value["n"] for _, value in self.stored()]

    def dead(self):
        return [number(row["payload"]) for row in self.letters()]

    def test_seeded_drop(self):
        self.check_seeded_drop()


if __name__ == "__main__":
    unittest.main()
