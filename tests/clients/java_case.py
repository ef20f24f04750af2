# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base of the tests in which Kafka's Java client produces and receives records."""

import base64
import json
import os
import unittest
from pathlib import Path

from kafka_server import Server
from program import Program
from unique_name import unique_name


def decoded(text):
    return None if text is None else base64.b64decode(text)


class JavaClientCase(unittest.TestCase):
    def setUp(self):
        self.kafka = Server(Path(os.environ["DLO_TEST_KAFKA"]).parent)
        # Sorts before the topics of other tests: a listing samples headers in that order, for a limited time.
        self.prefix = f"a{unique_name()}-"
        self.addCleanup(self.call, "cleanUp")
        self.program = Program(self)
        self.program.save_connection(
            id="kafka",
            name="kafka",
            kind="kafka",
            url=f"kafka://{self.kafka.bootstrap}",
            environment="development",
        )

    def call(self, method, *arguments):
        return self.kafka.call(method, *arguments, prefix=self.prefix)

    def create(self, *names, partitions=3):
        topics = [self.prefix + name for name in names]
        for topic in topics:
            self.call("createTopic", topic, partitions, {})
        return topics

    def lines(self, *arguments):
        output = self.program.run(*arguments, "--json").stdout
        return [json.loads(line) for line in output.splitlines()]

    def queues(self):
        return {
            queue["queue"]: queue for queue in self.lines("queues") if "queue" in queue
        }

    def redrive(self, dlq, *options):
        action = ("--action", "republish", "--unpaced", *options)
        self.program.run("plan", dlq, "plan.jsonl", "--overwrite", *action)
        self.program.run("redrive", "plan.jsonl", "--run")

    def copies(self, topic):
        """The redriven records: partition, key, value, and the headers that are not the program's."""
        found = []
        for record in self.call("records", topic):
            headers = [
                {"name": each["name"], "value": decoded(each["value"])}
                for each in record["headers"]
            ]
            others = [each for each in headers if not each["name"].startswith("x-dlo-")]
            if others != headers:
                found.append(
                    (
                        record["partition"],
                        decoded(record["key"]),
                        decoded(record["value"]),
                        others,
                    )
                )
        return found
