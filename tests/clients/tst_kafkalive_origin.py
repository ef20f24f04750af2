# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A redriven record returns to where it came from, once and in order."""

import base64
import http.server
import json
import sqlite3
import threading
import time
import unittest
from contextlib import closing
from functools import partial

from java_case import JavaClientCase, decoded
from power_cut import run_until_power_cut
from program import Program

NO_GRACE = ("--retry-time", "0")
OVERTAKE = ("--allow", "overtakes")  # all records have the same key
UNMAPPED = ("--allow", "unmapped-failure")


def b64(data):
    return base64.b64encode(data).decode()


def record(value, *headers, partition=0):
    rows = [{"name": name, "value": str(text).encode()} for name, text in headers]
    return {
        "partition": partition,
        "key": b"k",
        "value": value.encode(),
        "headers": rows,
    }


def failure(prefix, error_name, topic, error="boom", partition=1, offset=0):
    fields = {"topic": topic, "partition": partition, "offset": offset}
    return [(prefix + name, value) for name, value in fields.items()] + [
        (error_name, error)
    ]


def connect(topic, group="billing", **more):
    headers = failure(
        "__connect.errors.", "__connect.errors.exception.message", topic, **more
    )
    return [*headers, ("__connect.errors.connector.name", group)]


def streams(topic, **more):
    return failure("__streams.errors.", "__streams.errors.message", topic, **more)


def smallrye(topic, prefix="dead-letter-", **more):
    return failure(prefix, prefix + "reason", topic, **more)


class ContextRegistry(http.server.BaseHTTPRequestHandler):
    """ID 1 refers to the subject "line", whose fields have another order in the context of the orders."""

    def do_GET(self):
        is_orders = self.path.endswith("orders-value") or "%3A.shop%3A" in self.path
        if self.path.startswith("/subjects/"):
            names = ("qty", "sku") if is_orders else ("sku", "qty")
            body = {
                "schema": json.dumps(
                    {
                        "type": "record",
                        "name": "Line",
                        "fields": [{"name": name, "type": "int"} for name in names],
                    }
                )
            }
        elif self.path == "/contexts":
            body = [".", ".shop"]
        elif self.path.endswith("unregistered-value"):
            body = {"error_code": 40401}
        elif "/subjects?" in self.path:
            body = [
                ":.shop:" + self.path.split("=")[-1] if is_orders else "stock-value"
            ]
        else:
            schema = {
                "type": "record",
                "name": "Order",
                "fields": [{"name": "line", "type": "Line"}],
            }
            body = {
                "schema": json.dumps(schema),
                "references": [{"name": "Line", "subject": "line", "version": 1}],
            }
        content = json.dumps(body).encode()
        self.send_response(404 if "error_code" in body else 200)
        self.send_header("Content-Length", len(content))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(content)


class OriginTest(JavaClientCase):
    def setUp(self):
        super().setUp()
        self.source, self.dlq = self.create("orders", "orders-dlt")
        self.copy_fields = {}
        self.broker = ("--url", f"kafka://{self.kafka.bootstrap}")

    def fill(self, *records):
        self.call("produce", self.dlq, records, "None")

    def execute(self, *options, mode="--run", code=0):
        self.program.run(
            "plan",
            self.dlq,
            "p",
            "--overwrite",
            "--action",
            "republish",
            "--unpaced",
            *options,
            *self.broker,
        )
        result = self.program.run(
            "redrive", "p", mode, "--json", *NO_GRACE, *self.broker, exit_codes=(code,)
        )
        return result.stdout + result.stderr

    def values(self):
        return [value for _, _, value, _ in self.copies(self.source)]

    def map_wrapper(self, *lines):
        common = ("error = /error", "source-queue = /topic", "original = /value")
        self.broker += ("--option", "failureMapping=" + "\n".join(common + lines))

    def wrapper(self, **members):
        return record(json.dumps({"topic": self.source, "error": "boom"} | members))

    def test_latest_failure_wins(self):
        old = {"topic": "raw", "error": "old"}
        self.fill(
            record("0", *connect(**old), *streams(self.source)),
            record("1", *streams(**old), *connect(self.source)),
            record("2", *smallrye(self.source), *connect(**old)),
            record("3", *smallrye(**old), *streams(self.source)),
        )
        listed = {
            (row["error"], row["failure"]["error"])
            for row in self.lines("list", self.dlq)
        }
        self.assertEqual(listed, {("boom", "boom")})
        self.execute("--allow", "original-and-copy")  # they name the same offset
        self.assertEqual(
            self.copies(self.source), [(1, b"k", b"%d" % n, []) for n in range(4)]
        )

    def test_order_is_that_of_the_source(self):
        self.fill(
            *(
                record(str(n), *connect(self.source, offset=n), partition=n % 2)
                for n in (10, 9, 2, 100, 3)
            )
        )
        self.assertIn("overtakes", self.execute("--id", "0:0", code=5))
        self.assertNotIn("overtakes", self.execute("--id", "0:1", mode="--dry-run"))
        self.execute()
        self.assertEqual(self.values(), [b"2", b"3", b"9", b"10", b"100"])

    def test_overtaken_record_is_reported(self):
        values = ("{}", "not JSON", "{}")
        self.fill(
            *(
                record(value, *connect(self.source, offset=n))
                for n, value in enumerate(values)
            )
        )
        (self.program.home / "fix").write_text('{"a":1}')
        repair = partial(self.execute, "--merge-patch", "fix", code=6)
        self.assertIn('"code":"overtakes"', repair(mode="--dry-run"))
        self.assertIn("overtaken 1 earlier", repair(*OVERTAKE))

    def test_other_dlq_as_destination_is_reported(self):
        [other] = self.create("orders.dlq")
        self.fill(record("0", *connect(self.source)))
        self.assertIn(
            "destination-is-other-dlq",
            self.execute("--to-queue", other, mode="--dry-run"),
        )

    def test_filter_and_patch_use_the_schema_of_the_source(self):
        registry = self.enterContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), ContextRegistry)
        )
        threading.Thread(target=registry.serve_forever).start()
        self.addCleanup(registry.shutdown)
        self.broker += (
            "--option",
            f"registryUrl=http://127.0.0.1:{registry.server_port}",
        )
        values = ("\2\4", "\4\2", "\4")  # the last is cut short
        self.fill(
            *(
                record("\0\0\0\0\1" + value, *connect(self.source, offset=n))
                for n, value in enumerate(values)
            )
        )
        (self.program.home / "fix").write_text('{"line":{"qty":3}}')
        self.execute("--filter", "not /line/qty = 1", "--merge-patch", "fix", *OVERTAKE)
        self.assertEqual(self.values(), [b"\0\0\0\0\1\6\2"])
        # For the second, the registry answers with the schema of its default context.
        for other in self.create("unregistered", "unknown"):
            self.fill(record("\0\0\0\0\1\2\4", *connect(other)))
            output = self.execute("--merge-patch", "fix", code=5)
            self.assertIn('"outcome":"refused"', output)
            self.assertEqual(self.copies(other), [])

    def test_schema_does_not_turn_a_tombstone_into_a_record(self):
        home = self.program.home
        (home / "o.proto").write_text('syntax = "proto3"; message O { int32 v = 1; }')
        (home / "fix").write_text('{"v":3}')
        schema = ("schema", "--schema", "o.proto", "--type", "O")
        self.program.run("decoders", self.dlq, *schema, *self.broker)
        self.fill(record("", *streams(self.source)) | {"value": None})
        self.execute("--merge-patch", "fix", code=6)
        self.assertEqual(self.values(), [])

    def test_filter_sees_the_wrapped_message(self):
        self.map_wrapper()
        self.fill(*(self.wrapper(value=json.dumps({"qty": n})) for n in (1, 2)))
        self.execute("--filter", "not /qty = 1", *OVERTAKE)
        self.assertEqual(self.values(), [b'{"qty": 2}'])

    def test_records_that_a_group_has_passed_can_be_marked(self):
        self.fill(*(record(str(n), *connect(self.source, offset=n)) for n in range(3)))
        group = self.prefix + "replayer"
        self.call("commit", group, self.dlq, 0, 2)
        self.assertRegex(self.execute(code=5), f"(?s)already-consumed.*{group}")
        self.program.run(
            "plan",
            self.dlq,
            "d",
            "--action",
            "discard",
            "--reason",
            "replayed",
            "--passed-by",
            group,
        )
        self.program.run("redrive", "d", "--run")
        self.assertNotIn("already-consumed", self.execute())
        self.assertEqual(self.values(), [b"2"])

    def test_copied_timestamp_is_no_failure_time(self):
        self.fill(
            record("0", *connect(self.source)), record("1", *streams(self.source))
        )
        for selection in (
            ("--until", "2100-01-01"),
            ("--filter", "not failed:2020-01-01"),
        ):
            result = self.program.run("list", self.dlq, "--json", *selection)
            self.assertEqual(result.stdout, "")
            self.assertIn("failure time", result.stderr)
        self.assertEqual(len(self.lines("list", self.dlq, "--since", "1h")), 2)

    def test_unknown_order_is_reported(self):
        self.fill(record("0"), record("1", partition=1))
        self.assertIn(
            "order-unchecked", self.execute("--to-queue", self.source, mode="--dry-run")
        )

    def test_one_copy_for_all_groups_also_in_a_later_run(self):
        self.fill(
            *(
                record("{}", *connect(self.source, group))
                for group in ("billing", "mailer")
            )
        )
        for selection in (("--group", "mailer"), ("--filter", "group:mailer")):
            self.assertEqual(
                [row["messageId"] for row in self.lines("list", self.dlq, *selection)],
                ["0:1"],
            )
        self.execute()
        (self.program.home / "fix").write_text('{"a":1}')
        for mode in ("--dry-run", "--run"):
            self.assertIn(
                "sent-before", self.execute("--merge-patch", "fix", mode=mode, code=6)
            )
        self.assertEqual(self.values(), [b"{}"])

    def fail_in_group(self, group, value, offset, timestamp):
        """As Spring does, which may leave out the original timestamp."""
        fields = {
            "topic": self.source.encode(),
            "partition": (1).to_bytes(4, "big"),
            "offset": offset.to_bytes(8, "big"),
            "consumer-group": group.encode(),
        }
        if timestamp:
            fields["timestamp"] = (1_790_000_000_000 + timestamp).to_bytes(8, "big")
        letter = record(value, ("kafka_dlt-exception-message", "boom"))
        letter["headers"] += [
            {"name": f"kafka_dlt-original-{name}", "value": data}
            for name, data in fields.items()
        ]
        self.fill(letter)

    def test_rewritten_value_is_not_sent_again_in_a_later_run(self):
        for offset, (first, second) in enumerate(
            [(5, 5), (5, None), (None, 5), (None, None)]
        ):
            self.fail_in_group("billing", f'{{"n":{offset}}}', offset, first)
            self.fail_in_group("mailer", f'{{"n": {offset}}}', offset, second)
        preview = self.execute(mode="--dry-run", code=6)
        self.assertRegex(preview, "4 message.* repeat an event")
        self.execute("--group", "billing")
        for mode in ("--dry-run", "--run"):
            self.assertIn("sent-before", self.execute(mode=mode, code=6))
        self.assertEqual(self.values(), [b'{"n":%d}' % n for n in range(4)])
        again = ("--yes-sent-before", "--allow", "newer-record")
        self.program.run("redrive", "p", "--run", *again, *self.broker)
        self.assertEqual(len(self.values()), 8)

    def test_older_record_of_another_group_is_overtaken(self):
        for group in ("billing", "mailer"):
            for offset in (8, 10):
                self.fail_in_group(group, "{}", offset, offset)
        self.assertNotIn(
            "overtakes", self.execute("--group", "mailer", mode="--dry-run")
        )
        self.fail_in_group("billing", "{}", 9, 9)
        self.program.run("plan", self.dlq, "push", "--action", "push", "--id", "0:4")
        preview = self.program.run(
            "redrive", "push", "--dry-run", "--json", exit_codes=(5,)
        )
        self.assertIn("overtakes", preview.stdout)
        for mode in ("--dry-run", "--run"):
            self.assertIn(
                "overtakes", self.execute("--group", "mailer", mode=mode, code=6)
            )
        self.assertEqual(len(self.values()), 1)

    def test_import_and_republish_know_of_each_other(self):
        for offset, groups in enumerate([("a", "b"), ("b", "c")]):
            for group in groups:
                self.fail_in_group(group, str(offset), offset, 5)
        self.execute("--group", "a")
        self.program.run("export", self.dlq, "b.jsonl", "--group", "b")
        self.program.run("import", "b.jsonl", "imported")
        result = self.program.run(
            "redrive", "imported", "--run", "--json", exit_codes=(6,)
        )
        self.assertIn("sent-before", result.stdout)
        self.assertIn("sent-before", self.execute("--group", "c", code=6))
        self.assertEqual(self.values(), [b"0", b"1"])

    def test_reused_or_similar_offset_is_another_record(self):
        for value, offset, timestamp in (("a", 10, 5), ("b", 10, 6), ("c", 1, 5)):
            self.fail_in_group("billing", value, offset, timestamp)
            self.execute()
        self.assertEqual(self.values(), [b"a", b"b", b"c"])

    def test_retry_topic_is_no_destination(self):
        [retry] = self.create("orders_retry_500")
        delayed = smallrye(retry, "delayed-retry-") + smallrye(
            self.source, "delayed-retry-", error="old"
        )
        stale = [("delayed-retry-count", 2), ("deserialization-failure-data", "broken")]
        self.fill(record("0", *delayed, *stale), record("1", *streams(retry)))
        self.assertEqual(
            {row["error"] for row in self.lines("list", self.dlq)}, {"boom"}
        )
        self.assertIn(
            "destination-is-dlq", self.execute("--to-queue", self.dlq, code=6)
        )
        self.execute()
        self.assertCountEqual(
            [copy[2:] for copy in self.copies(self.source)], [(b"0", []), (b"1", [])]
        )

    def test_wolverine_keeps_its_partition(self):
        headers = {
            "exception-type": "E",
            "failed-at": "2026-01-01T00:00:00Z",
            "original-destination": f"kafka://topic/{self.source}",
        }
        self.fill(
            *(
                record(
                    str(n),
                    *headers.items(),
                    ("original-partition", n),
                    ("original-offset", 7),
                )
                for n in range(3)
            )
        )
        self.execute()
        self.assertCountEqual(
            [(copy[0], copy[2]) for copy in self.copies(self.source)],
            [(n, b"%d" % n) for n in range(3)],
        )

    def test_key_replaces_a_partition_that_is_gone(self):
        self.fill(record("0", *streams(self.source, partition=8)))
        self.assertIn(
            "kafka-destination-partition",
            self.execute("--to-queue", self.source, code=6),
        )
        self.execute("--to-queue", self.source, "--to-partition", "key")
        self.assertEqual(self.values(), [b"0"])

    def test_wrapper_is_taken_apart(self):
        self.map_wrapper(
            "encoding = base64",
            "key = /key",
            "headers = /headers",
            "partition = /p",
            "offset = /o",
        )
        first = {
            "value": b64(b"\xff\0"),
            "key": "a",
            "p": 2,
            "o": 5,
            "headers": [{"key": "t", "value": "1"}, ["t", None]],
        }
        self.fill(
            self.wrapper(value=None, key=None, p="2", o=6),
            self.wrapper(**first),
            self.wrapper(**first, error="again"),
        )
        self.execute()
        headers = [{"name": "t", "value": b"1"}, {"name": "t", "value": None}]
        self.assertEqual(
            self.copies(self.source),
            [(2, b"a", b"\xff\0", headers), (2, None, None, [])],
        )

    def test_order_is_unknown_after_a_second_failure(self):
        self.fill(
            record("newer", *connect(self.source, offset=1)),
            record("older", ("x-dlo-redrives", 1), *connect(self.source, offset=2)),
        )
        for chosen in ("0:0", "0:1"):
            output = self.execute("--id", chosen, code=5)
            self.assertIn("order-after-redrive", output)
            self.assertNotIn("overtakes", output)

    def hide_other_tests(self):
        """Their error topics may look like shared DLQs."""
        self.restrict((self.prefix, "ALL"))
        self.call("allow", "GROUP", self.prefix, ["DESCRIBE"], "pw")

    def test_canary_needs_its_offset_committed(self):
        self.hide_other_tests()
        self.fill(*(record(str(n), *streams(self.source, offset=n)) for n in range(3)))
        for committed, code, sent in ((0, 6, 1), (2, 0, 3)):
            self.call("commit", self.prefix + "billing", self.source, 1, committed)
            self.execute("--canary", "1", "--canary-wait", "1", code=code)
            self.assertEqual(len(self.values()), sent)

    def test_canary_that_follows_its_original_by_a_fast_clock(self):
        self.hide_other_tests()
        ahead = {"timestamp": int(time.time() + 600) * 1000}
        self.call("produce", self.source, [record("0", partition=1) | ahead], "None")
        self.fill(*(record(str(n), *streams(self.source, offset=n)) for n in (0, 7)))
        self.call("commit", self.prefix + "billing", self.source, 1, 2)
        self.execute("--canary", "1", "--canary-wait", "1")
        self.assertEqual(self.values(), [b"0", b"7"])

    def test_canary_that_only_another_group_has_read(self):
        self.hide_other_tests()
        self.call("commit", self.prefix + "archiver", self.source, 1, 9)
        canary = ("--canary", "1", "--canary-wait", "1")
        self.fill(*(record(str(n), *connect(self.source, offset=n)) for n in (0, 1)))
        self.assertIn("not-consumed", self.execute(*canary, code=6))
        self.execute()
        self.call("commit", self.prefix + "stopped", self.source, 1, 0)
        self.fill(*(record(str(n), *streams(self.source, offset=n)) for n in (7, 8)))
        canary += ("--allow", "all-groups")
        self.assertIn("not-consumed", self.execute(*canary, code=6))
        self.assertEqual(self.values(), [b"0", b"1", b"7"])

    def test_resume_finds_that_an_unchecked_canary_has_failed(self):
        self.hide_other_tests()
        self.fill(*(record(str(n), *streams(self.source, offset=n)) for n in range(3)))
        without_groups = self.execute("--canary", "1", "--canary-wait", "1", code=6)
        self.assertIn("not-consumed", without_groups)
        self.return_copy(self.dlq)
        self.call("commit", self.prefix + "billing", self.source, 1, 9)
        resume = partial(
            self.program.run, "resume", "1", "--json", *NO_GRACE, *self.broker
        )
        self.assertIn("canary-died", resume(exit_codes=(6,)).stdout)
        self.assertEqual(self.values(), [b"0", b"1"])
        self.assertIn("canary-skipped", resume().stderr)

    def canary_returns_to(self, topic):
        self.hide_other_tests()
        self.fill(*(record(str(n), *streams(self.source, offset=n)) for n in range(2)))
        group = self.prefix + "billing"
        self.call("commit", group, self.source, 1, 0)
        self.execute("--canary", "1", "--canary-wait", "5", mode="--dry-run")
        run = self.program.start(
            "redrive", "p", "--run", "--json", *NO_GRACE, *self.broker
        )
        self.call("awaitRecords", self.source, 1)
        self.return_copy(topic)
        self.call("commit", group, self.source, 1, 1)
        return run.communicate()[0]

    def return_copy(self, topic):
        [copy] = self.call("records", self.source)
        headers = [
            (each["name"], decoded(each["value"]).decode()) for each in copy["headers"]
        ]
        self.call("produce", topic, [record("0", *headers) | self.copy_fields], "None")

    def test_canary_in_a_shared_dlq(self):
        self.copy_fields = {"timestamp": int(time.time() - 3600) * 1000}
        self.assertIn("canary-died", self.canary_returns_to(*self.create("app-dlq")))

    def test_canary_that_is_retried_in_its_own_topic(self):
        self.copy_fields = {"timestamp": int(time.time() - 600) * 1000}
        self.assertIn("in-retry-queue", self.canary_returns_to(self.source))

    def test_canary_that_is_retried_without_headers(self):
        self.return_copy = lambda to: self.call("produce", to, [record("0")], "None")
        self.assertIn("in-retry-queue", self.canary_returns_to(self.source))
        self.lines("list", self.dlq, *self.broker)
        self.assertIsNone(self.lines("runs")[0]["diedAgainCheckedAtMs"])

    def test_canary_that_fails_downstream_with_another_payload(self):
        failed = [record("enriched", *streams(*self.create("repartition")))]
        self.return_copy = lambda to: self.call("produce", to, failed, "None")
        self.assertIn("not-attributed", self.canary_returns_to(self.dlq))

    def test_canary_in_an_unmarked_error_topic(self):
        self.copy_fields = {"timestamp": int(time.time() - 3600) * 1000}
        [errors] = self.create("orders-errors")
        self.assertIn("canary-died", self.canary_returns_to(errors))

    def test_canary_in_a_shared_retry_topic(self):
        retry, _ = self.create("billing_retry_5m", "billing")
        self.assertIn("not-attributed", self.canary_returns_to(retry))

    def test_copy_in_an_unmarked_error_topic_has_failed_again(self):
        self.copy_fields = {"timestamp": int(time.time() - 3600) * 1000}
        self.fill(record("0", *streams(self.source)))
        self.execute()
        self.return_copy(*self.create("order-failures"))
        self.lines("list", self.dlq, *self.broker)
        self.assertEqual(self.lines("runs")[0]["diedAgain"], 1)

    def test_topic_that_is_named_like_a_dlq_is_not_ok(self):
        self.hide_other_tests()
        [topic] = self.create("orders.dlq.v1")
        check = partial(self.program.run, "check", "--critical", "1", *self.broker)
        check()
        self.call("produce", topic, [record("0")] * 2, "None")
        self.assertIn(topic, check(exit_codes=(3,)).stdout)

    def test_preview_says_what_the_ledger_does_not_record(self):
        self.share_ledger()
        self.fill(record("0", *streams(self.source)))
        self.assertNotIn("not-in-ledger", self.execute(mode="--dry-run"))
        self.program.run("plan", self.dlq, "q", "--action", "push", *self.broker)
        preview = self.program.run("redrive", "q", "--dry-run", "--json", *self.broker)
        self.assertIn("not-in-ledger", preview.stdout + preview.stderr)

    def share_ledger(self):
        ledger = self.prefix + "ledger"
        self.call("createTopic", ledger, 1, {"cleanup.policy": "compact"})
        self.broker += ("--option", f"ledgerTopic={ledger}")

    def test_colleague_learns_of_the_other_groups_redrive(self):
        self.share_ledger()
        self.fill(record("0", *streams(self.source)))
        self.assertNotIn("origin-redriven", self.execute())
        [self.dlq] = self.create("sink-dlq")
        self.fill(record("0", *connect(self.source)))
        self.program = Program(self)
        self.assertIn("origin-redriven", self.execute(code=5))
        self.assertEqual(self.values(), [b"0"])

    def test_original_beside_a_colleagues_failed_copy(self):
        self.fill(record("0", *streams(self.source)))
        self.execute()
        self.return_copy(self.dlq)
        preview = partial(self.execute, "--to-queue", self.source, mode="--dry-run")
        self.assertNotIn("original-and-copy", preview())
        self.program = Program(self)
        self.assertIn("already-redriven", preview(code=6))
        again = ("--dry-run", "--json", "--yes-sent-before", *self.broker)
        self.assertIn(
            "original-and-copy", self.program.run("redrive", "p", *again).stdout
        )
        self.return_copy(self.dlq)
        self.assertIn(
            "original-and-copy", preview("--id", "0:1", "--id", "0:2", code=6)
        )

    def test_merged_partitions_have_no_order(self):
        self.fill(*(record("0", *streams(self.source, partition=n)) for n in (2, 0)))
        self.assertNotIn("order-unchecked", self.execute(mode="--dry-run"))
        by_key = ("--to-queue", self.source, "--to-partition", "key")
        self.assertIn("order-unchecked", self.execute(*by_key))

    def test_repeat_failure_that_a_colleague_discarded(self):
        self.share_ledger()
        self.fill(record("0", *streams(self.source)))
        self.execute()
        self.return_copy(self.dlq)
        self.expect_count_after_colleague_discards()

    def test_repeat_failure_with_the_timestamp_of_the_original(self):
        self.share_ledger()
        old = {"timestamp": int(time.time() - 86_400) * 1000}
        self.fill(record("0", *streams(self.source, offset=5)) | old)
        self.execute()
        self.fill(record("0", *streams(self.source, offset=0)) | old)
        self.expect_count_after_colleague_discards()

    def expect_count_after_colleague_discards(self):
        colleague = Program(self)
        discard = ("--action", "discard", "--reason", "junk")
        colleague.run("plan", self.dlq, "p", *discard, *self.broker)
        colleague.run("redrive", "p", "--run", *self.broker)
        self.assertEqual(self.lines("list", self.dlq, *self.broker), [])
        self.assertEqual(self.lines("runs")[0]["diedAgain"], 1)

    def test_few_odd_records_do_not_change_a_role(self):
        failures, live = self.create("failures", "stock")
        failed = record("0", *streams(self.source))
        self.call("produce", failures, [failed] * 9 + [record("1")] * 4, "None")
        self.call("produce", live, [failed], "None")
        self.call("commit", self.prefix + "stock", live, 0, 1)
        self.assertEqual(len(self.lines("list", failures)), 13)
        refused = self.program.run("list", live, "--json", exit_codes=range(1, 10))
        self.assertIn("live-queue", refused.stderr)

    def test_small_size_limit_keeps_the_order(self):
        small = self.prefix + "small"
        self.call("createTopic", small, 1, {"max.message.bytes": "3000"})
        values = [str(n).ljust(9000 if n % 50 == 7 else 300) for n in range(120)]
        self.fill(*map(record, values))
        self.assertNotIn(
            "overtaken", self.execute("--to-queue", small, "--at-once", "64")
        )
        self.assertEqual([copy[2].decode() for copy in self.copies(small)], values)

    def test_power_cut_keeps_each_record_once_and_in_order(self):
        self.fill(
            *(record(str(n), *connect(self.source, offset=n)) for n in range(1500))
        )
        self.execute(mode="--dry-run")
        run_until_power_cut(self.program, 14, "redrive", "p", "--run", *self.broker)
        self.assertIn(len(self.values()), range(1, 1500))
        for process in [
            self.program.start("resolve", "--all", *self.broker) for _ in range(2)
        ]:
            process.communicate()
        self.program.run("resume", "1", *self.broker)
        self.assertEqual(self.values(), [b"%d" % n for n in range(1500)])

    def test_unknown_outcome_for_another_group_is_not_called_sent(self):
        self.fail_in_group("billing", "0", 0, 5)
        self.execute()
        # The entry that a crash before the delivery report leaves.
        [path] = self.program.home.rglob("journal.sqlite")
        with closing(sqlite3.connect(path)) as journal, journal:
            journal.execute(
                "UPDATE entries SET step='sending', may_have_been_sent=0, owner='gone'"
            )
        for offset in range(2):
            self.fail_in_group("mailer", str(offset), offset, 5)
        for mode in ("--dry-run", "--run"):
            report = self.execute(*OVERTAKE, mode=mode, code=7)
            self.assertIn('"outcome":"skipped","code":"unresolved"', report)
        self.assertIn("overtaken", report)
        self.assertEqual(self.values(), [b"0", b"1"])

    def test_plan_needs_its_mapping(self):
        self.map_wrapper("encoding = text # a comment\rkey = /Key")
        self.fill(self.wrapper(value="v", key="k"))
        self.assertIn("mapping-finds-nothing", self.execute(code=5))
        allow = ("--allow", "mapping-finds-nothing")
        self.execute(*allow, mode="--dry-run")
        self.program.run("redrive", "p", "--run", exit_codes=(6,))
        other = "failureMapping=error = /reason\noriginal = /body"
        self.program.run(
            "redrive",
            "p",
            "--run",
            *self.broker[:2],
            "--option",
            other,
            exit_codes=(6,),
        )
        self.execute(*allow)
        self.assertEqual(self.values(), [b"v"])

    def test_plan_needs_its_header_mapping(self):
        self.fill(record("0", *connect(self.source)))
        self.broker += ("--option", "failureMapping=attempts = tries")
        self.execute(mode="--dry-run")
        self.program.run("redrive", "p", "--run", *self.broker[:-2], exit_codes=(6,))
        self.assertEqual(self.values(), [])

    def test_restore_needs_its_mapping(self):
        self.map_wrapper()
        self.fill(self.wrapper(value={"a": 1}))
        self.execute()
        plan = ("trash", "1", "--plan", "t", *self.broker[:-2])
        for other in ((), ("--option", "failureMapping=error = /error")):
            self.program.run(*plan, *other, exit_codes=(5,))
        self.program.run(*plan, *self.broker[-2:])
        restore = ("redrive", "t", "--run", "--yes-sent-before")
        self.program.run(*restore, *UNMAPPED, *self.broker[:-2], exit_codes=(6,))
        self.program.run(*restore, *self.broker)
        self.assertEqual(self.values(), [b'{"a": 1}'] * 2)

    def test_plan_without_the_mapped_partition_is_refused(self):
        self.fill(self.wrapper(value={"a": 1}, part=1))
        self.execute("--to-queue", self.source, *UNMAPPED, mode="--dry-run")
        self.map_wrapper("partition = /part")
        self.program.run("redrive", "p", "--run", *self.broker, exit_codes=(6,))
        self.assertEqual(self.values(), [])
        self.execute()
        self.assertEqual(self.copies(self.source)[0][0], 1)

    def test_wrapper_without_a_reason_is_not_sent(self):
        self.map_wrapper("partition = /p")
        self.fill(
            record('{"error":null,"value":"a"}'),
            record('{"error":"boom","value":"b'),
            record('{"error":"","value":"c","p":1}'),
            record('{"value":"d"}'),
        )
        self.execute("--to-queue", self.source, *OVERTAKE, code=6)
        self.assertCountEqual(self.values(), [b"c", b'{"value":"d"}'])

    def test_encoded_wrapper_is_not_sent(self):
        self.map_wrapper()
        text = self.wrapper(value="a")["value"]
        utf16 = {"value": text.decode().encode("utf-16")}
        self.fill(record(b64(text)), record("") | utf16)
        self.assertIn("no-original", self.execute("--to-queue", self.source, code=6))
        self.assertEqual(self.values(), [])

    def test_mapped_failure_headers_are_removed_or_named(self):
        mapping = "failureMapping=error = e\nsource-queue = s\ntype = meta#/type"
        self.broker += ("--option", mapping)
        self.fill(
            record("0", ("e", "old"), ("s", self.source), ("meta", '{"type":"T"}'))
        )
        self.assertRegex(self.execute(mode="--dry-run"), "next error: [^,]*meta")
        self.execute()
        [copy] = self.copies(self.source)
        self.assertEqual([each["name"] for each in copy[3]], ["meta"])

    def test_order_after_a_retry_topic_is_unknown(self):
        [retry] = self.create("orders-retry")
        self.fill(*(record(str(n), *streams(retry, offset=n)) for n in (3, 0)))
        self.assertIn("order-unchecked", self.execute(mode="--dry-run"))

    def test_delay_topic_is_no_destination(self):
        self.fill(record("0", *streams(*self.create("orders-delay-5m"))))
        self.execute()
        self.assertEqual(self.values(), [b"0"])

    def restrict(self, *grants):
        for topic, *operations in ((self.dlq, "READ"), (self.source, "WRITE"), *grants):
            self.call("allow", "TOPIC", topic, operations, "pw")
        self.program.env |= {"DLO_USER": self.prefix + "user", "DLO_PASSWORD": "pw"}
        self.broker = (
            f"--url=kafkas://127.0.0.1:{self.kafka.settings['saslPort']}",
            "--option=saslMechanism=SCRAM-SHA-512",
            f"--ca-file={self.kafka.folder / 'ca.pem'}",
            *self.broker[2:],
        )

    def test_unknown_size_limit_keeps_the_order(self):
        self.source = self.prefix + "small"
        self.call("createTopic", self.source, 1, {"max.message.bytes": "20000"})
        values = ["a" * 90000, "next"]
        self.fill(*map(record, values))
        self.restrict()
        self.execute("--to-queue", self.source)
        self.assertEqual([each.decode() for each in self.values()], values)

    def test_dry_run_predicts_a_read_only_ledger(self):
        self.share_ledger()
        self.fill(record("0", *streams(self.source)))
        self.restrict((self.prefix + "ledger", "READ", "DESCRIBE_CONFIGS"))
        for mode in ("--dry-run", "--run"):
            self.assertIn("ledger-denied", self.execute(mode=mode, code=6))
        self.assertEqual(self.values(), [])

    def test_inherited_source_is_reported(self):
        [raw] = self.create("raw")
        self.call("commit", self.prefix + "billing", self.source, 1, 0)
        self.fill(record("0", *streams(raw)))
        self.assertIn("source-in-doubt", self.execute(code=5))
        self.assertEqual(self.copies(raw), [])

    def test_wrapper_is_never_sent(self):
        self.map_wrapper("encoding = base64")
        self.fill(
            self.wrapper(),
            self.wrapper(value="not base64"),
            self.wrapper(value=b64(b"ok"), error=None),
        )
        for mode in ("--dry-run", "--run"):
            self.assertEqual(
                self.execute(*OVERTAKE, mode=mode, code=6).count(
                    '"code":"no-original"'
                ),
                2,
            )
        self.assertEqual(self.values(), [b"ok"])

    def test_dry_run_and_run_agree_at_the_size_limit(self):
        small = self.prefix + "small"
        self.call(
            "createTopic",
            small,
            1,
            {"max.message.bytes": "1000", "compression.type": "uncompressed"},
        )
        self.fill(*(record("x" * size) for size in range(660, 800, 20)))
        predicted = self.execute("--to-queue", small, mode="--dry-run", code=6).count(
            '"outcome":"done"'
        )
        self.execute("--to-queue", small, code=6)
        self.assertGreater(predicted, 0)
        self.assertEqual(len(self.copies(small)), predicted)


if __name__ == "__main__":
    unittest.main()
