# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""SQS at a distance, and long FIFO groups, on ElasticMQ. EZGH at a distance, on the practice broker."""

import signal
import unittest
from urllib.parse import urlsplit

from consumer_case import records
from remote_case import RemoteCase, body
from tst_elasticmq import SqsCase, setUpModule  # noqa: F401 - unittest calls it


class FarSqs(RemoteCase, SqsCase):
    def setUp(self):
        super().setUp()
        url = f"http://127.0.0.1:{self.far(urlsplit(self.url).port)}"
        self.connection = ("--kind", "sqs", "--url", url)

    def fill(self, count, group=None):
        for first in range(0, count, 10):
            fifo = {"MessageGroupId": group} if group else {}
            entries = [
                {"Id": str(n), "MessageBody": body([group, n])} | fifo
                for n in range(first, min(first + 10, count))
            ]
            self.dead.send_messages(Entries=entries)

    def take(self):
        bodies = []
        while batch := self.queue.receive_messages(MaxNumberOfMessages=10):
            bodies += [each.body for each in batch]
            handles = [
                {"Id": m.message_id, "ReceiptHandle": m.receipt_handle} for m in batch
            ]
            self.queue.delete_messages(Entries=handles)
        return bodies


class Standard(FarSqs):
    def test_every_message_arrives_once(self):
        self.fill(300)
        self.redrive()
        self.assertCountEqual(self.take(), [body([None, n]) for n in range(300)])
        self.assertEqual(self.depth(self.dead), 0)

    def test_one_command_sends_only_what_it_selects(self):
        self.fill(40)
        self.redrive_in_one_command("--filter", "/n/1 < 25")
        self.assertCountEqual(self.take(), [body([None, n]) for n in range(25)])
        self.assertEqual(len(self.letters()), 15)

    def test_interrupted_read_hides_nothing(self):
        self.fill(2000)
        plan = ("plan", self.dlq, "plan.jsonl", "--action", "republish")
        reading = self.program.start(*plan, *self.connection)

        def hidden():
            self.dead.reload()
            return int(self.dead.attributes["ApproximateNumberOfMessagesNotVisible"])

        self.wait_for(lambda: hidden() > 100, "many receives")
        reading.send_signal(signal.SIGINT)
        reading.communicate()
        self.assertEqual(hidden(), 0)


class Fifo(FarSqs):
    suffix = ".fifo"

    def plan_first_messages(self, *options):
        plan = ("plan", self.dlq, "plan.jsonl", "--action", "republish", *options)
        self.command(*plan, exit_codes=(6,))

    def test_run_continues_through_its_groups(self):
        self.fill(25, "A")
        self.fill(3, "B")
        self.plan_first_messages("--filter", "/n/0 = A")
        redrive = ("redrive", "plan.jsonl", "--whole-groups")
        self.assertIn("later messages", self.command(*redrive, "--dry-run").stderr)
        self.assertIn("25 messages done", self.command(*redrive, "--run").stderr)
        self.assertEqual(self.take(), [body(["A", n]) for n in range(25)])
        self.assertEqual(self.depth(self.dead), 3)

    def test_deleted_messages_are_gone_although_their_group_hides_others(self):
        self.fill(25, "A")
        self.plan_first_messages()
        for each in self.dead.receive_messages(MaxNumberOfMessages=10):
            each.delete()
        run = ("redrive", "plan.jsonl", "--run", "--json")
        rows = records(self.command(*run, exit_codes=(6,)).stdout)
        self.assertEqual(rows[0]["outcome"], "gone")
        self.assertEqual((self.take(), self.depth(self.dead)), ([], 15))

    def test_long_group_does_not_prevent_verifying_another(self):
        self.backdate_copies(200)
        self.fill(2, "B")
        self.redrive()
        self.assertEqual(len(self.take()), 2)
        self.fill(25, "A")
        self.command("verify")


class Ezgh(RemoteCase):
    dlq = "orders-emails-dead"

    def test_last_message_of_a_deep_queue(self):
        options = ("--profile", "ezgh", "--letters", "3000", "--no-consumers")
        url = self.program.serve(self.program.path, "--serve-practice", "0", *options)
        self.program.env["DLO_TOKEN"] = "ezgh-practice"
        url = f"http://127.0.0.1:{self.far(urlsplit(url).port)}/v1/orgs/practice/projects/demo"
        self.connection = ("--kind", "ezgh", "--url", url)
        for call in ("send", "receive", "delete"):
            self.connection += ("--option", f"confirmed.{call}=yes")
        rows = self.letters()
        self.assertGreater(len(rows), 2000)
        last = rows[-1]
        self.redrive("--id", last["rowId"], "--to-queue", "orders")
        left = records(self.command("list", self.dlq, "--json").stdout)
        self.assertEqual(
            {r["rowId"] for r in rows} - {r["rowId"] for r in left}, {last["rowId"]}
        )


if __name__ == "__main__":
    unittest.main()
