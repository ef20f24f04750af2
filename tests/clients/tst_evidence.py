# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No all-clear without evidence, on the practice brokers; and suspicious input."""

import base64
import gzip
import hashlib
import json
import unittest
import urllib.request

from evidence_case import EvidenceChecks
from program import Program


class Queen(EvidenceChecks, unittest.TestCase):
    dlq = "orders"

    def setUp(self):
        self.program = Program(self)
        self.url = self.program.serve(
            self.program.path,
            "--serve-practice",
            "0",
            "--profile",
            "raft-2.7",
            "--letters",
            "0",
            "--no-consumers",
        )
        self.connection = ("--url", self.relay(self.url))
        self.bury({"qty": 1, "customer": None}, {"qty": 2})

    def call(self, path, body=None):
        with urllib.request.urlopen(
            f"{self.url}/api/v1/{path}", body and json.dumps(body).encode()
        ) as response:
            return json.loads(response.read() or "{}")

    def bury(self, *payloads):
        self.call(
            "push",
            {"items": [{"queue": "orders", "payload": each} for each in payloads]},
        )
        self.fail_again()

    def fail_again(self):
        while batch := self.call(
            "pop/queue/orders?consumerGroup=billing&subscriptionMode=all&batch=1"
        ).get("messages"):
            ids = {
                name: batch[0][name]
                for name in ("transactionId", "partitionId", "leaseId")
            }
            self.call(
                "ack",
                ids | {"status": "dlq", "consumerGroup": "billing", "error": "boom"},
            )

    def save(self, **members):
        self.program.save_connection(
            id="p",
            name="p",
            kind="queen",
            url=self.connection[1],
            environment="development",
            **members,
        )

    def effects(self, patch, code=0):
        (self.program.home / "fix").write_text(json.dumps(patch))
        self.dlo(
            "plan",
            "orders",
            "p",
            "--overwrite",
            "--action",
            "republish",
            "--merge-patch",
            "fix",
        )
        preview = self.dlo("redrive", "p", "--dry-run", "--json", codes=(code,))
        report = json.loads(preview.stdout.splitlines()[-1])["preflight"]
        return [each["code"] for each in report["findings"]]

    def test_filter_decodes_and_counts_what_it_cannot(self):
        packed = gzip.compress(b'{"qty":1}')
        self.bury(*(base64.b64encode(each).decode() for each in (packed, packed[:14])))
        for line, count in (("/qty = 1", 2), ("not /qty = 1", 1)):
            result = self.dlo("list", "orders", "--json", "--filter", line)
            self.assertEqual(len(result.stdout.splitlines()), count)
            self.assertIn('"untested":1', result.stderr)

    def test_filter_spares_a_number_in_a_string(self):
        self.bury({"qty": "5000.00"})
        for line in ("not /qty > 100", "not $[?(@ > 100)]"):
            result = self.dlo("list", "orders", "--json", "--filter", line)
            self.assertNotIn("5000.00", result.stdout)
            self.assertIn('"untested":1', result.stderr)

    def test_filter_prefers_the_field_of_the_wrapped_message(self):
        self.bury({"Type": "Notification", "TopicArn": "t", "Message": '{"Type":"a"}'})
        for line, count in (("/Type != a", 0), ("/Type = a", 1), ("/TopicArn = t", 1)):
            result = self.dlo("list", "orders", "--json", "--filter", line)
            self.assertEqual(len(result.stdout.splitlines()), count, line)

    def test_filter_spares_what_it_cannot_see(self):
        packed = base64.b64encode(gzip.compress(b'{"qty":1}')).decode()
        self.bury(
            {"Type": "Notification", "TopicArn": "t", "Message": packed},
            ["PayloadS3Pointer", {"s3BucketName": "b", "s3Key": "k"}],
            '{"qty":1,"v":NaN}',
            packed[:21],
            "CgRhY21lELlg",
        )
        result = self.dlo("list", "orders", "--json", "--filter", "not /qty = 1")
        self.assertEqual(len(result.stdout.splitlines()), 1)
        self.assertIn('"untested":4', result.stderr)

    def test_change_of_an_envelope_is_left_out(self):
        def preview(value=7, code=0):
            self.effects({"qty": value}, code)
            return self.dlo("redrive", "p", "--dry-run", "--json", codes=(code,)).stdout

        self.assertNotIn("changes-envelope", preview())
        self.bury({"Type": "Notification", "TopicArn": "t", "Message": '{"qty":1}'})
        rows = map(json.loads, preview(code=6).splitlines()[:-1])
        self.assertCountEqual(
            [row["code"] for row in rows], ["", "", "changes-envelope"]
        )
        self.dlo("redrive", "p", "--dry-run", "--allow", "changes-envelope")
        self.assertIn("changes-nothing", preview(None))
        unchanged = self.republish()
        self.assertNotIn("changes-envelope", unchanged.stdout + unchanged.stderr)

    def test_a_header_in_an_envelope_may_be_changed(self):
        attributes = {"version": {"Type": "String", "Value": "v1"}}
        notification = {"Type": "Notification", "TopicArn": "t", "Message": "{}"}
        self.bury(notification | {"MessageAttributes": attributes})
        self.selection = ("--set-header", "version=v2")
        self.republish()
        copies = self.call("pop/queue/orders?consumerGroup=billing&batch=9")["messages"]
        (copy,) = (each for each in copies if "Type" in each["data"])
        self.assertEqual(copy["data"]["MessageAttributes"]["version"]["Value"], "v2")

    def test_a_header_does_not_excuse_a_change_to_the_envelope(self):
        attributes = {"version": {"Type": "String", "Value": "v1"}}
        notification = {"Type": "Notification", "TopicArn": "t", "Message": "{}"}
        self.bury(notification | {"MessageAttributes": attributes})
        (self.program.home / "fix").write_text('{"qty":5}')
        self.selection = ("--set-header", "version=v2", "--merge-patch", "fix")
        self.assertIn("changes-envelope", self.republish(codes=(6,)).stdout)

    def test_patch_decodes_as_filters_do(self):
        packed = base64.b64encode(gzip.compress(b'{"id":1.10,"n":1}')).decode()
        self.bury(packed, {"specversion": "1.0", "data_base64": packed})
        patch = '[{"op":"replace","path":"/n","value":2}]'
        (self.program.home / "fix").write_text(patch)
        self.selection = ("--filter", "/n = 1", "--json-patch", "fix")
        self.republish()
        bare, event = self.call("pop/queue/orders?consumerGroup=billing&batch=9")[
            "messages"
        ]
        for copy in (bare["data"], event["data"]["data_base64"]):
            self.assertEqual(
                gzip.decompress(base64.b64decode(copy)), b'{"id":1.10,"n":2}'
            )

    def test_import_refuses_reports(self):
        reports = [
            self.dlo(*words, "--json", codes=range(4)).stdout
            for words in (["causes", "orders"], ["queues"], ["groups"], ["check"])
        ]
        for report in (*reports, self.republish().stdout):
            (self.program.home / "in").write_text(report.splitlines()[-1])
            self.dlo("import", "in", "q", "--to-queue", "orders", codes=range(2, 12))
            self.assertFalse((self.program.home / "q").exists())

    def test_one_value_for_a_missing_field_is_left_out(self):
        self.assertIn("fills-one-value", self.effects({"customer": {"id": 7}}, 5))
        self.assertNotIn("fills-one-value", self.effects({"qty": 3}))

    def test_second_failure_keeps_its_place(self):
        self.assertNotIn("order-after-redrive", self.effects({"qty": 3}))
        self.selection = ("--filter", "/qty = 1")
        self.republish()
        self.fail_again()
        self.assertNotIn("order-after-redrive", self.effects({"qty": 3}))
        self.selection = ()
        self.republish("--keep-order")
        copies = self.call("pop/queue/orders?consumerGroup=billing&batch=9")["messages"]
        self.assertEqual([each["data"]["qty"] for each in copies], [1, 2])

    def test_change_is_not_applied_twice_by_repeating_the_command(self):
        command = ("redrive", "--queue=orders", "--run", "--json")
        self.dlo(*command, "--filter=/qty = 1", "--convert=qty:scale=2")
        self.fail_again()
        preview = (*command[:2], "--dry-run", "--json")
        other = self.dlo(*preview, "--convert=qty:scale=1")
        self.assertNotIn("changed-twice", other.stdout)
        self.dlo(*preview, "--convert=qty:scale=2", "--skip=changed-twice")
        repeated = self.dlo(*command, "--convert=qty:scale=2", codes=(6,))
        self.assertIn("changed-twice", repeated.stderr)
        copies = self.call("pop/queue/orders?consumerGroup=billing&batch=9")["messages"]
        self.assertEqual([each["data"]["qty"] for each in copies], [200])

    def test_queue_that_drops_failures_gives_no_evidence(self):
        options = {"deadLetterQueue": False, "dlqAfterMaxRetries": False}
        self.call("configure", {"queue": "lossy", "options": options})
        self.selection = ("--to-queue", "lossy")
        self.assertIn("no-dead-letter-queue", self.republish(codes=(5,)).stdout)
        canary = ("--canary", "1", "--canary-wait", "1")
        result = self.republish(*canary, "--allow", "no-dead-letter-queue", codes=(6,))
        self.assertIn("Its DLQ is turned off", result.stderr)
        self.assertIn("no DLQ of", result.stderr)
        self.assertIn("canary-unverifiable", result.stderr)
        checked = self.dlo("check", "--critical", "1000")
        self.assertIn("lossy: its DLQ is turned off", checked.stdout)
        self.dlo("list", "lossy")
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])
        options = dict.fromkeys(options, True)
        self.call("configure", {"queue": "lossy", "options": options})
        self.dlo("list", "lossy")
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_canary_needs_a_consumer(self):
        result = self.republish("--canary", "1", "--canary-wait", "2", codes=(6,))
        self.assertIn("not-consumed", result.stderr)
        self.assertEqual(len(self.call("dlq?queue=orders")["messages"]), 1)

    def test_attached_schema_is_checked(self):
        self.save()
        folder = (
            self.program.home
            / ".local/share/dead-letter-office/dead-letter-office/schemas"
        )
        folder.mkdir(parents=True)
        schema = folder / f"{hashlib.sha256(b'1 porders').hexdigest()}.json"
        schema.write_text('{"properties":{"qty":{"type":"integer"}}}')
        self.assertIn("violates-schema", self.effects({"qty": "3"}, 5))
        self.assertNotIn("violates-schema", self.effects({"qty": 3}))
        self.connection = (
            "--url",
            self.connection[1].replace("127.0.0.1", "localhost"),
        )
        self.assertIn("violates-schema", self.effects({"qty": "3"}, 5))
        schema.write_text('{"type":"object"}')
        self.bury('{"qty":1}')
        self.assertIn("violates-schema", self.effects({"qty": 3}, 6))
        schema.write_text("{")
        self.assertIn("schema-unchecked", self.effects({"qty": 3}))

    def test_misspelt_guard_locks_the_connection(self):
        self.save()
        [file] = self.program.home.glob(".config/*/*/connections.json")
        [entry] = json.loads(file.read_text())["connections"]
        for name in ("readonly", "read_only", "enviroment", "locked"):
            for stored in (
                {"connections": [entry | {name: True}]},
                {"connections": [entry | {"options": {name: "yes"}}]},
                {"connections": [entry], name: True},
            ):
                file.write_text(json.dumps(stored))
                self.assertIn(name, self.republish(codes=(5,)).stderr)
        text = json.dumps({"connections": [entry | {"readOnly": False}]})
        file.write_text(text.replace("[{", r'[{"read\u004fnly":true,'))
        self.assertIn("twice", self.republish(codes=(5,)).stderr)
        file.write_text(json.dumps({"connections": [entry | {"colour": "red"}]}))
        self.assertIn("colour", self.republish().stderr)

    def test_import_refuses_what_is_no_payload(self):
        array = '[{"id":1},{"id":2}]'
        record = {"payload": '{"id":1}'}
        cases = {
            f"// ticket 4711\n{array}": "whole array",
            f"{array}\n{array}": "whole array",
            '{"items":[{"queue":"q","payload":{}}]}': "record about a message",
            '{"transactionId":"t","partitionId":"p","data":{}}': "record about a message",
            f"[{array}]": "whole array",
            '{"Value":"v","Offset":1,"Key":"k","Partition":0}': "record about a message",
            '[{"Id":"1","MessageBody":"b"}]': "record about a message",
            '{"Entries":[{"Id":"1","MessageBody":"b"}]}': "record about a message",
            '{"eventSource":"aws:kafka","records":{}}': "record about a message",
            '{"receivedMessages":[{"ackId":"1","message":{}}]}': "record about a message",
            f"{array}\n2 rows": "whole array",
            f'{{"count":2}}\n{array}': "whole array",
            '{"entry":2,"fate":"removed","journal":{}}': "record about a message",
            '{"letter":{"rowId":"a","queue":"q","group":""}}': "record about a message",
            '{"changedAtMs":1,"action":"push","broker":"b"}': "record about a message",
            '{"fields":{},"properties":{},"content":{}}': "record about a message",
            '{"DeliveryTag":1,"Body":"e30="}': "record about a message",
            json.dumps(record): "record about a message",
            '{"Records":[{"receiptHandle":"a","body":"{}"}]}': "record about a message",
            json.dumps(
                record | {"rowId": "a", "queue": "q", "error": "e"}
            ): "record about a message",
            json.dumps(
                [{"queue": "q", "error": "e", "payload": {"id": 1}}]
            ): "record about a message",
            '\ufeffpayload\n"{""id"":1}"\n': "CSV",
        }
        for text, reason in cases.items():
            (self.program.home / "in").write_text(text, encoding="utf-8")
            self.assertIn(
                reason,
                self.dlo(
                    "import", "in", "p", "--to-queue", "orders", codes=range(2, 12)
                ).stderr,
            )
            self.assertFalse((self.program.home / "p").exists())

    def test_import_shows_payloads(self):
        event = '{"type":"paid","payload":{"id":1}}'
        (self.program.home / "in").write_text(event)
        self.assertIn(
            event, self.dlo("import", "in", "p", "--to-queue", "orders").stderr
        )
        self.assertIn(event, self.dlo("redrive", "p", "--dry-run").stdout)


class Ezgh(EvidenceChecks, unittest.TestCase):
    # These need a consumer.
    test_no_read_clears_a_run_that_failed_again = (
        test_fourth_redrive_needs_confirmation
    ) = None
    test_failed_trial_warns_of_the_rest_without_verify = None

    def setUp(self):
        self.program = Program(self)
        url = self.program.serve(
            self.program.path,
            "--serve-practice",
            "0",
            "--profile",
            "ezgh",
            "--no-consumers",
        )
        self.program.env["DLO_TOKEN"] = "ezgh-practice"
        self.connection = (
            "--kind",
            "ezgh",
            "--url",
            self.relay(url) + "/v1/orgs/practice/projects/demo",
        )


if __name__ == "__main__":
    unittest.main()
