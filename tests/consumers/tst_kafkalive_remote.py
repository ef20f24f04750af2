# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka at a distance."""

import base64
import json
import os
import unittest
from pathlib import Path

from kafka_server import Server
from remote_case import COUNT, RemoteCase, body
from unique_name import unique_name


def encoded(text):
    return base64.b64encode(text.encode()).decode()


class Remote(RemoteCase):
    def setUp(self):
        super().setUp()
        self.kafka = Server(Path(os.environ["DLO_TEST_KAFKA"]).parent)
        self.prefix = f"r{unique_name()}-"
        self.addCleanup(self.call, "cleanUp")
        port = self.far(self.kafka.settings["plaintextPort"])
        self.connection = ("--url", f"kafka://127.0.0.1:{port}")

    def call(self, method, *arguments):
        return self.kafka.call(method, *arguments, prefix=self.prefix)

    def topic(self, name, count=0, source=None):
        topic = self.prefix + name
        self.call("createTopic", topic, 1, {})
        stated = {"original-topic": source, "exception-message": "boom"}
        headers = [
            {"name": f"kafka_dlt-{name}", "value": encoded(value)}
            for name, value in (stated if source else {}).items()
        ]
        records = [
            {
                "partition": 0,
                "key": encoded(str(n)),
                "value": encoded(body(n)),
                "headers": headers,
            }
            for n in range(count)
        ]
        self.call("produce", topic, records, "None")
        return topic

    def test_redrive_keeps_the_order(self):
        source = self.topic("orders")
        self.dlq = self.topic("orders-dlt", COUNT, source)
        self.assert_shows(self.letters()[-10])
        self.redrive("--limit", str(COUNT - 50))
        self.redrive_in_one_command("--limit", "30")
        arrived = [each["value"] for each in self.call("records", source)]
        self.assertEqual(arrived, [encoded(body(n)) for n in range(COUNT - 20)])
        self.assertEqual(len(self.letters()), 20)

    def test_check_finds_every_dlq_among_many_topics(self):
        live = [self.topic(f"events{n}", 6) for n in range(40)]
        depths = {self.topic(f"events{n}-dlt", n, live[n]): n for n in range(10)}
        depths[self.topic("siding", 6, live[20])] = 6  # known by its headers alone
        check = ("check", f"{self.prefix}*", "--warning", "100", "--timeout", "300")
        found = json.loads(self.command(*check, "--json").stdout)["check"]["queues"]
        self.assertEqual({each["queue"]: each["deadLetters"] for each in found}, depths)


if __name__ == "__main__":
    unittest.main()
