# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base of the tests on Kafka. Each has its own prefix for topics and groups."""

import base64
import json
import os
from pathlib import Path

from consumer_case import ProgramCase
from kafka_server import Server
from unique_name import unique_name


def spring_headers(topic, partition, offset):
    return {
        "kafka_dlt-exception-fqcn": b"java.util.concurrent.TimeoutException",
        "kafka_dlt-exception-message": b"No response",
        "kafka_dlt-original-topic": topic.encode(),
        "kafka_dlt-original-partition": partition.to_bytes(4),
        "kafka_dlt-original-offset": offset.to_bytes(8),
    }


def record(order, headers):
    """For Server.produce(). The partition is not that of the key's hash."""
    return {
        "partition": order["n"] % 3,
        "key": b"customer",
        "value": json.dumps(order).encode(),
        "headers": [{"name": name, "value": value} for name, value in headers.items()],
    }


class KafkaCase(ProgramCase):
    server = None  # the one that CTest started

    def setUp(self):
        super().setUp()
        self.kafka = self.server or Server(Path(os.environ["DLO_TEST_KAFKA"]).parent)
        # Sorts before the topics of other tests: a listing samples headers in that order, for a limited time.
        self.prefix = f"a{unique_name()}-"
        self.addCleanup(self.call, "cleanUp")
        self.connection = ("--url", f"kafka://{self.kafka.bootstrap}")
        self.source, self.dlq = self.prefix + "payments", self.prefix + "payments-dlt"

    def call(self, method, *arguments):
        return self.kafka.call(method, *arguments, prefix=self.prefix)

    def create(self, *names):
        for name in names:
            self.call("createTopic", self.prefix + name, 3, {})

    def stored(self):
        """The partition and value of each record of the source, by partition and offset."""
        return [
            (each["partition"], json.loads(base64.b64decode(each["value"])))
            for each in self.call("records", self.source)
        ]
