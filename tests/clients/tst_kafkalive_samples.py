# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Healthy messages on the real Kafka."""

import json
import time
import unittest

from java_case import JavaClientCase
from tst_diagnose import order, quoted

FAILED = (10, 11, 12)
COMMITTED = 28


class SamplesTest(JavaClientCase):
    def fill(self, with_offsets=True, failed=FAILED):
        """The failures are three days old, and state no error."""
        self.source, self.dlq = self.create("orders", "orders-dlt", partitions=1)
        then = int(time.time() - 3 * 86400) * 1000
        records = [
            {
                "timestamp": then + n,
                "value": (quoted if n in failed else order)(n).encode(),
            }
            for n in range(failed[-1] + 30)
        ]
        self.kafka.produce(self.source, records)

        def headers(offset):
            origin = {"topic": self.source.encode()}
            if with_offsets:
                origin |= {"partition": bytes(4), "offset": offset.to_bytes(8)}
            return [
                {"name": f"kafka_dlt-original-{name}", "value": value}
                for name, value in origin.items()
            ]

        self.kafka.produce(
            self.dlq, [records[n] | {"headers": headers(n)} for n in failed]
        )
        self.call("commit", self.prefix + "billing", self.source, 0, COMMITTED)

    def assert_sampled(self, rows, numbers, count):
        self.assertCountEqual(
            [row["repaired"] for row in rows], [order(n) for n in numbers]
        )
        self.assertRegex(rows[0]["evidence"], rf"^\D*{count}(\D+{count})?\D*$")

    def test_sample_lacks_discarded_and_unread_records_and_commits_nothing(self):
        self.fill()
        self.program.run(
            "plan", self.dlq, "plan", "--action=discard", "--id=0:0", "--reason=test"
        )
        self.program.run("redrive", "plan", "--run")
        groups = self.call("groups")
        self.assert_sampled(
            self.lines("diagnose", self.dlq), FAILED[1:], COMMITTED - len(FAILED)
        )
        self.assertEqual(self.call("groups"), groups)

    def test_dead_letters_without_offsets(self):
        self.fill(with_offsets=False)
        self.assert_sampled(
            self.lines("diagnose", self.dlq), FAILED, COMMITTED - len(FAILED)
        )

    def test_more_failures_in_a_row_than_the_sampler_reads(self):
        self.fill(failed=range(30, 5600))
        rows = self.lines("diagnose", self.dlq, "--filter", '/orderId = "o-5500"')
        self.assert_sampled(rows, [5500], 30)

    def test_permissions(self):
        self.fill()
        self.program.env |= {"DLO_USER": self.prefix + "user", "DLO_PASSWORD": "pw"}

        def diagnose_after(topic, operation):
            self.call("allow", "TOPIC", topic, [operation], "pw")
            result = self.program.run(
                *("diagnose", self.dlq, "--json"),
                f"--url=kafkas://127.0.0.1:{self.kafka.settings['saslPort']}",
                "--option=saslMechanism=SCRAM-SHA-512",
                f"--ca-file={self.kafka.folder / 'ca.pem'}",
            )
            self.assertNotIn("warning", result.stderr)
            return [json.loads(line) for line in result.stdout.splitlines()]

        for grant in ((self.dlq, "READ"), (self.source, "WRITE")):
            self.assertEqual(
                [row["repaired"] for row in diagnose_after(*grant)], [None] * 3
            )
        # No group is visible, so only the records before the failures count.
        self.assert_sampled(diagnose_after(self.source, "READ"), FAILED, FAILED[0])


if __name__ == "__main__":
    unittest.main()
