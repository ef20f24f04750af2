# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Jackson rejects orders on the real Kafka, and accepts them after the fixes that `diagnose` suggests."""

import unittest

from consumer_case import records
from kafka_case import KafkaCase


def order(number):
    """Its ID, total and spacing would not survive parsing and printing."""
    return (
        f'{{"orderId": {9007199254740993001 + number},"customerId":"CUS-{7919 * number + 100003}",'
        f'"status":"{"PAID" if number % 2 else "INVOICED"}", "placedAt":"2026-11-13T15:{number:02}:23Z","total":3{number}.50}}'
    )


def with_other_date(number):
    return order(number).replace("13T", "13 ").replace('Z"', ' UTC"')


def with_lower_case(number):
    return order(number).replace("PAID", "paid").replace("INVOICED", "invoiced")


def without_customer(number):
    return ",".join(part for part in order(number).split(",") if "CUS-" not in part)


class Jackson(KafkaCase):
    def assert_accepted(self, count):
        self.wait_for(lambda: len(self.call("accepted")) >= count, "the consumer")
        self.assertEqual(self.call("accepted"), [order(n) for n in range(count)])

    def test_suggested_fixes_are_accepted(self):
        self.create("payments", "payments-dlt")
        makers = (
            [order] * 24
            + [with_other_date] * 4
            + [with_lower_case] * 4
            + [without_customer] * 2
        )
        self.kafka.produce(
            self.source,
            [
                {"partition": 0, "key": b"%d" % n, "value": make(n).encode()}
                for n, make in enumerate(makers)
            ],
        )
        self.call("startJackson", self.source)
        self.call("awaitRecords", self.dlq, 10)
        self.assert_accepted(24)

        rows = records(self.command("diagnose", self.dlq, "--json").stdout)
        self.assertCountEqual(
            [(row["fields"], row["source"]) for row in rows],
            [(["/placedAt"], "suggested"), (["/status"], "suggested")] * 4
            + [(["/customerId"], None)] * 2,
            rows,
        )
        for field, accepted in (("/placedAt", 28), ("/status", 32)):
            [cause] = {row["filter"] for row in rows if row["fields"] == [field]}
            write = ("--write-change", "fix.json", "--overwrite")
            self.command("diagnose", self.dlq, "--filter", cause, *write)
            self.redrive("--filter", cause, "--change", "fix.json")
            self.assert_accepted(accepted)

        self.assertIn(
            "Held (estimated)", self.command("verify", "--retry-time", "0").stdout
        )
        self.assertEqual(len(self.call("records", self.dlq)), 10)
        self.assertEqual(len(self.letters()), 2)


if __name__ == "__main__":
    unittest.main()
