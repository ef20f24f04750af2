# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Spring Kafka, Kafka Connect and a share group fail records on the real Kafka, and receive the redriven ones."""

import json
import time
import unittest

from java_case import JavaClientCase

TRACE = [{"name": "t", "value": b"1"}, {"name": "t", "value": None}]


def order(number, version):
    return b'{ "n":%d, "version":%d, "price":1.10}' % (number, version)


class JavaClientsTest(JavaClientCase):
    def await_accepted(self, expected):
        deadline = time.monotonic() + 120
        while (
            len(self.call("accepted")) < len(expected) and time.monotonic() < deadline
        ):
            time.sleep(0.1)
        self.assertCountEqual(self.call("accepted"), expected)

    def test_spring_accepts_repaired_records(self):
        topics = self.create(
            "orders", "orders-dlt", "payments", "payments-retry", "payments-dlt"
        )
        orders, orders_dlt, payments, retry, payments_dlt = topics
        # Not the partition of the key's hash.
        failing = {"partition": 1, "key": b"k", "headers": TRACE}
        self.kafka.produce(orders, [failing | {"value": order(1, 7)}])
        self.kafka.produce(payments, [failing | {"value": order(2, 7)}])
        self.call("startSpring")
        for dlt in (orders_dlt, payments_dlt):
            self.call("awaitRecords", dlt, 1)

        queues = self.queues()
        self.assertEqual(
            [topic for topic in topics if queues[topic]["deadLetterQueue"]],
            [orders_dlt, payments_dlt],
        )
        self.assertEqual(queues[retry]["retriesTo"], [payments])
        for number, source, dlt, group in (
            (1, orders, orders_dlt, "billing"),
            (2, payments, payments_dlt, "ledger"),
        ):
            self.assertEqual(queues[dlt]["deadLetters"], 1)
            [letter] = self.lines("list", dlt)
            self.assertEqual(letter["error"], "Unknown payload version")
            self.assertEqual(
                letter["exceptionType"], "java.lang.IllegalArgumentException"
            )
            self.assertEqual(
                (letter["sourceQueue"], letter["partition"]), (source, "1")
            )
            self.assertIn(self.prefix + group, json.dumps(letter["failure"]))
            self.program.repair(dlt, {"version": 3}, ())
            (self.program.home / "fix.plan.jsonl").unlink()
            self.assertEqual(self.copies(source), [(1, b"k", order(number, 3), TRACE)])
        self.await_accepted([order(1, 3).decode(), order(2, 3).decode()])
        queues = self.queues()
        self.assertEqual(
            [queues[dlt]["deadLetters"] for dlt in (orders_dlt, payments_dlt)], [0, 0]
        )
        self.assertEqual(self.call("topics"), sorted(topics))

    def test_connect_dlq_is_found_by_its_headers(self):
        stock, dlq = self.create("stock", "rejects")
        broken = {
            "partition": 1,
            "key": b"\xff\x00",
            "value": b"{oops",
            "headers": TRACE,
        }
        self.kafka.produce(stock, [broken, {"partition": 1, "value": b'{"a":1}'}])
        self.call("startConnect", stock, dlq)
        self.call("awaitRecords", dlq, 1)
        self.await_accepted(["{a=1}"])

        self.assertTrue(self.queues()[dlq]["deadLetterQueue"])
        [letter] = self.lines("list", dlq)
        self.assertIn("Converting byte[] to Kafka Connect data failed", letter["error"])
        self.assertEqual(
            letter["exceptionType"], "org.apache.kafka.connect.errors.DataException"
        )
        self.assertEqual((letter["sourceQueue"], letter["partition"]), (stock, "1"))

        self.redrive(dlq)
        self.assertEqual(
            self.copies(stock), [(1, broken["key"], broken["value"], TRACE)]
        )
        self.call("awaitRecords", dlq, 2)
        [again] = self.lines("list", dlq)
        self.assertNotEqual(again["rowId"], letter["rowId"])

    def test_share_group_record_is_fetched_from_its_source(self):
        jobs, dlq = self.create("jobs", "jobs-dlq", partitions=1)
        self.kafka.produce(
            jobs, [{"key": b"k", "value": order(1, 7), "headers": TRACE}]
        )
        self.call("rejectInShareGroup", self.prefix + "workers", jobs, dlq, 1)
        self.assertIsNone(self.call("records", dlq)[0]["value"])

        [letter] = self.lines("list", dlq)
        self.assertEqual(letter["sourceQueue"], jobs)
        self.redrive(dlq)
        self.assertEqual(self.copies(jobs), [(0, b"k", order(1, 7), TRACE)])

    def test_keys_hash_as_in_java_and_nothing_else_changes(self):
        [dlq] = self.create("parcels-dlq", partitions=1)
        [parcels] = self.create("parcels", partitions=7)
        keys = [
            b"",
            b"\xff\xfe\x80",
            "café".encode(),
            *(b"k" * n for n in range(1, 10)),
        ]
        origin = [
            {"name": "reason_poisoned", "value": b"timeout"},
            {"name": "topic_poisoned", "value": parcels.encode()},
        ]
        self.kafka.produce(
            dlq, [{"key": key, "value": b"{}", "headers": origin} for key in keys]
        )
        by_java = self.kafka.produce(
            parcels, [{"key": key, "value": b"{}"} for key in keys]
        )
        self.call("commit", self.prefix + "couriers", dlq, 0, 2)
        groups = self.call("groups")

        self.queues()
        self.redrive(dlq, "--allow", "already-consumed")
        self.program.run("list", self.prefix + "missing", exit_codes=(10,))
        self.assertCountEqual(
            [copy[:2] for copy in self.copies(parcels)],
            [(sent["partition"], key) for sent, key in zip(by_java, keys, strict=True)],
        )
        self.assertEqual(self.call("groups"), groups)
        self.assertEqual(
            [name for name in self.call("allGroups") if "dead-letter-office" in name],
            [],
        )
        self.assertEqual(self.call("topics"), [parcels, dlq])


if __name__ == "__main__":
    unittest.main()
