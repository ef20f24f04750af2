# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""FIFO queues and move tasks on ElasticMQ, an SQS server, with boto3 and Celery as consumers."""

import contextlib
import json
import os
import sqlite3
import sys
import tempfile
import unittest
from unittest import mock

import boto3
import workers
from consumer_case import ACCEPTED, BROKEN, ConsumerChecks, ProgramCase, order
from evidence_case import EvidenceChecks
from healthy_case import ORDERS, REDRIVEN, HealthyCase, body, error_of
from java_program import JavaProgram
from local_server import HOST, free_ports
from program import Program
from unique_name import unique_name


def setUpModule():
    owner = unittest.TestCase()
    unittest.addModuleCleanup(owner.doCleanups)
    [port] = free_ports(1)
    command = JavaProgram("elasticmq").command(
        f"-Dnode-address.host={HOST}",
        f"-Dnode-address.port={port}",
        f"-Drest-sqs.bind-hostname={HOST}",
        f"-Drest-sqs.bind-port={port}",
        "-Drest-stats.enabled=false",
        "-Daws.region=us-east-1",
        "org.elasticmq.server.Main",
    )
    SqsCase.url = Program(owner).serve(*command)


def redrive_policy(dlq, tries=1):
    return json.dumps(
        {"deadLetterTargetArn": dlq.attributes["QueueArn"], "maxReceiveCount": tries}
    )


class SqsCase(ProgramCase):
    suffix = ""
    tries = 3

    def setUp(self):
        super().setUp()
        self.program.env |= {
            "AWS_ACCESS_KEY_ID": "testing",
            "AWS_SECRET_ACCESS_KEY": "testing",
            "AWS_DEFAULT_REGION": "us-east-1",
        }
        self.connection = ("--kind", "sqs", "--url", self.url)
        environment = self.program.env | {"DLO_PROGRAM": self.program.path}
        self.enterContext(mock.patch.dict(os.environ, environment, clear=True))
        self.sqs = boto3.Session().resource("sqs", endpoint_url=self.url)
        self.addCleanup(self.sqs.meta.client.close)
        name = f"orders-{unique_name()}"
        self.source, self.dlq = name + self.suffix, f"{name}-dlq{self.suffix}"
        self.dead = self.create(self.dlq)
        self.queue = self.create(
            self.source, RedrivePolicy=redrive_policy(self.dead, self.tries)
        )
        self.received = []

    def create(self, name, **attributes):
        if self.suffix:
            attributes |= {"FifoQueue": "true", "ContentBasedDeduplication": "true"}
        return self.sqs.create_queue(QueueName=name, Attributes=attributes)

    def depth(self, queue):
        queue.reload()
        names = ("ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible")
        return sum(int(queue.attributes[name]) for name in names)

    def backdate_copies(self, seconds=100):
        """The journal dates later copies back, which saves the wait for late counts. A canary allows 120 seconds."""
        self.command("resolve", "--all")  # creates the journal
        [file] = self.program.home.rglob("journal.sqlite")
        with contextlib.closing(sqlite3.connect(file)) as journal, journal:
            journal.execute(
                "CREATE TRIGGER IF NOT EXISTS backdate AFTER UPDATE OF changed_at ON entries BEGIN "
                f"UPDATE entries SET changed_at=changed_at-{seconds * 1000} WHERE id=NEW.id; END"
            )

    def attempts(self):
        return self.received

    def await_idle(self, accepted=ACCEPTED):
        def consume():
            while batch := self.queue.receive_messages(AttributeNames=["All"]):
                [message] = batch
                group = message.attributes.get("MessageGroupId")
                self.received.append(json.loads(message.body) | {"group": group})
                if self.received[-1]["version"] == accepted:
                    message.delete()
                else:
                    message.change_visibility(VisibilityTimeout=0)
            return not self.depth(self.queue)

        self.wait_for(consume, "an empty queue")

    def await_dead(self, count):
        self.await_idle()
        self.wait_for(lambda: self.depth(self.dead) == count, f"{count} in the DLQ")


class Fifo(ConsumerChecks, SqsCase):
    suffix = ".fifo"
    error = ""  # SQS records none
    lanes = 2

    def send(self, order):
        group = "AB"[order["n"] % 2]
        self.queue.send_message(MessageBody=json.dumps(order), MessageGroupId=group)

    def assert_processed(self, count):
        super().assert_processed(count)
        for each in self.received:
            self.assertEqual(each["group"], "AB"[each["n"] % 2])

    def test_repaired_orders_are_processed_once_and_in_order(self):
        # Only one batch of a FIFO group can be read at a time.
        super().test_repaired_orders_are_processed_once_and_in_order(count=10)

    def test_copy_to_another_group_does_not_suppress_the_redrive(self):
        self.fail_orders(1)
        self.received.clear()
        self.redrive("--to-queue", self.source, "--to-partition", "test", action="push")
        self.plan()
        self.command("redrive", "plan.jsonl", "--run", "--yes-sent-before")
        self.await_idle(accepted=BROKEN)
        self.assertCountEqual([each["group"] for each in self.received], ["test", "A"])

    def test_move_task_that_moves_nothing_is_incomplete(self):
        self.fail_orders(1)
        self.command("server-redrive", self.dlq, "--yes", "--wait", exit_codes=(6,))

    def import_orders(self, group, count):
        lines = "".join(f"{json.dumps(order(n, ACCEPTED))}\n" for n in range(count))
        (self.program.home / "orders.jsonl").write_text(lines)
        destination = ("--to-queue", self.source, "--to-partition", group)
        self.command(
            "import", "orders.jsonl", "plan.jsonl", "--overwrite", *destination
        )
        self.command("redrive", "plan.jsonl", "--run", "--unpaced")  # no consumer runs

    def test_import_keeps_its_order(self):
        self.import_orders("A", 60)
        self.await_idle()
        self.assertEqual(self.seen(ACCEPTED), list(range(60)))

    def test_import_with_another_journal_reaches_another_group(self):
        self.import_orders("A", 2)
        self.program.env["HOME"] = self.enterContext(tempfile.TemporaryDirectory())
        self.import_orders("B", 2)
        self.await_idle()
        self.assertCountEqual([each["group"] for each in self.received], "AABB")


class Celery(ConsumerChecks, SqsCase):
    """Each retry is a new message. The last one is rejected, and the policy moves it."""

    error = ""
    version_path = "/1/version"

    def setUp(self):
        super().setUp()
        os.environ["PYTHONPATH"] = os.pathsep.join(sys.path)
        self.queue.set_attributes(
            Attributes={
                "RedrivePolicy": redrive_policy(self.dead),
                "VisibilityTimeout": "5",
            }
        )
        self.task = workers.celery_sqs_task(self.queue.url)
        self.addCleanup(self.task.app.close)
        worker = (sys.executable, "-B", workers.__file__, "celery-sqs")
        self.start_consumer(*worker, self.queue.url)

    def send(self, order):
        return self.task.apply_async(kwargs=order)

    def attempts(self):
        return self.printed_attempts()

    def await_idle(self):
        self.wait_for(lambda: not self.depth(self.queue), "an empty queue")

    def test_repaired_orders_are_processed_once_and_in_order(self):
        # A standard queue has no order.
        super().test_repaired_orders_are_processed_once_and_in_order(count=1)

    def test_task_is_found_by_its_id_and_spared_by_its_name(self):
        task = self.send(order(0)).id
        self.await_dead(1)
        [letter] = self.letters("--filter", task)
        shown = self.command("show", self.dlq, letter["messageId"]).stdout
        self.assertIn(f"process[{task}]", shown)
        self.assertEqual(self.letters("--filter", "not process"), [])


class Restore(SqsCase):
    tries = 1
    address = ()

    def test_delete_is_undone_without_reaching_the_consumer(self):
        self.queue.send_message(MessageBody=json.dumps(order(0)), **dict(self.address))
        self.await_dead(1)
        self.received.clear()
        self.redrive("--reason", "a mistake", action="delete")
        self.await_dead(0)
        self.command("trash", "1", "--plan", "restore", "--to-queue", self.dlq)
        self.command("redrive", "restore", "--run")
        self.command("redrive", "restore", "--run", exit_codes=(6,))
        self.await_dead(1)
        self.assertEqual(self.received, [])
        self.assertEqual(self.letters()[0]["sourceQueue"], self.source)
        self.redrive()
        self.await_idle(accepted=BROKEN)
        self.assertEqual([each["n"] for each in self.received], [0])


class RestoreFifo(Restore):
    suffix = ".fifo"
    address = (("MessageGroupId", "A"),)


class Healthy(HealthyCase, SqsCase):
    tries = 1

    def group_of(self, _number):
        return {}

    def test_redrive_of_one_cause_is_quiet(self):
        for n in ORDERS:
            sent = json.loads(body(n)) | {"version": BROKEN}
            self.queue.send_message(MessageBody=json.dumps(sent), **self.group_of(n))
        self.await_dead(len(ORDERS))
        self.received.clear()
        self.assert_quiet_redrive()
        self.await_idle(accepted=BROKEN)
        self.assertCountEqual([each["n"] for each in self.received], REDRIVEN)


class WrongClock(SqsCase):
    tries = 1

    def test_failed_copy_is_found(self):
        self.queue.send_message(MessageBody=json.dumps(order(0)))
        self.await_dead(1)
        recent = ("--filter", "enqueued:5min")
        self.check_wrong_clocks(lambda: self.await_dead(1), recent)


class HealthyFifo(Healthy):
    suffix = ".fifo"

    def group_of(self, number):
        return {"MessageGroupId": f"{error_of(number)[0]}{number % 4}"}


class Evidence(EvidenceChecks, SqsCase):
    def setUp(self):
        super().setUp()
        self.connection = ("--kind", "sqs", "--url", self.relay(self.url))
        self.queue.send_message(MessageBody=json.dumps(order(0)))
        self.fail_again()

    def fail_again(self):
        self.await_dead(1)

    def test_no_read_clears_a_run_that_failed_again(self):
        self.backdate_copies(200)
        super().test_no_read_clears_a_run_that_failed_again()

    def test_failed_trial_warns_of_the_rest_without_verify(self):
        self.queue.send_message(MessageBody=json.dumps(order(1)))
        self.fail_again = lambda: self.await_dead(2)
        self.fail_again()
        super().test_failed_trial_warns_of_the_rest_without_verify()

    def test_first_zero_is_no_evidence(self):
        self.republish()
        self.await_idle(accepted=BROKEN)
        self.dlo("verify", "--wait", "0", codes=(12,))

    def test_delayed_canary_is_awaited(self):
        self.queue.send_message(MessageBody=json.dumps(order(1)))
        self.await_dead(2)
        self.queue.set_attributes(Attributes={"DelaySeconds": "900"})
        self.backdate_copies()
        self.plan("--canary", "1", "--canary-wait", "1")
        preview = self.dlo("redrive", "plan.jsonl", "--dry-run")
        self.assertIn("18 min", preview.stdout + preview.stderr)
        run = self.program.start("redrive", "plan.jsonl", "--run", *self.connection)
        self.assertTrue(any("min left" in line for line in run.stdout))
        run.terminate()
        run.communicate()
        self.assertEqual(self.depth(self.dead), 1)

    def test_queue_named_for_failures_is_no_all_clear(self):
        orphan = self.create(f"{self.source}-failed")
        for _ in range(3):
            orphan.send_message(MessageBody="{}")
        self.dlo("check", f"{self.source}*", "--critical", "2", codes=(3,))

    def park_copy(self):
        [copy] = self.queue.receive_messages(WaitTimeSeconds=20)
        self.create(f"{self.source}-parked").send_message(MessageBody=copy.body)
        copy.delete()

    def test_dlq_that_is_not_listed_is_not_ok(self):
        unlisted = self.create(f"dlq-{self.source}")
        self.create(f"{self.source}-mail", RedrivePolicy=redrive_policy(unlisted))
        check = ("check", "--critical", "99", "--option", f"queuePrefix={self.source}")
        self.assertIn(f"dlq-{self.source}", self.dlo(*check, codes=(3,)).stdout)

    def test_parked_copy_prevents_a_check(self):
        self.backdate_copies(200)
        self.republish()
        self.park_copy()
        self.dlo("list", self.dlq)
        run = self.last_run()
        self.assertIsNone(run["diedAgainCheckedAtMs"])
        self.assertEqual(run["verification"]["queue"], f"{self.source}-parked")
        self.create(f"{self.source}-parked").purge()
        self.dlo("list", self.dlq)
        run = self.last_run()
        self.assertIsNotNone(run["diedAgainCheckedAtMs"], run["verification"])

    def test_parked_canary_pauses_the_run(self):
        self.backdate_copies()
        parked = self.create(f"{self.source}-parked")
        parked.send_message(MessageBody="{}")
        [leaving] = parked.receive_messages(VisibilityTimeout=600)
        self.queue.send_message(MessageBody=json.dumps(order(1)))
        self.await_dead(2)
        self.plan("--canary", "1", "--canary-wait", "3")
        run = self.program.start(
            "redrive", "plan.jsonl", "--run", "--json", *self.connection
        )
        self.park_copy()
        leaving.delete()  # so the depth stays the same
        self.assertIn("not-attributed", run.communicate()[0])
        self.assertEqual(self.depth(self.dead), 1)

    def test_policy_that_was_missing_during_the_run_is_no_evidence(self):
        self.backdate_copies(200)
        other = self.create(f"{self.source}-next")
        self.selection = ("--to-queue", f"{self.source}-next")
        self.assertIn("no-dead-letter-queue", self.republish(codes=(5,)).stderr)
        self.republish("--allow", "no-dead-letter-queue")
        other.set_attributes(Attributes={"RedrivePolicy": redrive_policy(self.dead)})
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_former_dlq_is_no_evidence(self):
        self.backdate_copies(200)
        self.republish()
        self.dead = self.create(f"{self.source}-new")
        self.queue.set_attributes(
            Attributes={"RedrivePolicy": redrive_policy(self.dead)}
        )
        self.fail_again()
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_plan_is_refused_during_a_move_task(self):
        self.plan()
        for number in range(60):
            self.dead.send_message(MessageBody=json.dumps(order(number)))
        self.dlo(
            "server-redrive",
            self.dlq,
            "--yes",
            "--rate",
            "1",
            "--to-queue",
            self.source,
        )
        self.addCleanup(self.dlo, "server-redrive", self.dlq, "--cancel")
        for mode in ("--dry-run", "--run"):
            self.assertIn(
                "server-side redrive",
                self.dlo("redrive", "plan.jsonl", mode, codes=(5,)).stderr,
            )


class ChainedDlqs(SqsCase):
    def test_parked_order_returns_to_the_live_queue(self):
        # ElasticMQ lists only the sources that were created with their policy.
        self.dlq = f"{self.source}-parked"
        parked = self.create(self.dlq)
        self.dead = self.create(
            f"{self.source}-first", RedrivePolicy=redrive_policy(parked)
        )
        self.queue = self.create(
            f"{self.source}-live", RedrivePolicy=redrive_policy(self.dead)
        )
        self.queue.send_message(MessageBody=json.dumps(order(0)))
        self.await_dead(1)
        self.wait_for(
            lambda: (
                not self.dead.receive_messages(VisibilityTimeout=0)
                and self.depth(parked)
            ),
            "the parked order",
        )
        self.redrive()
        self.assertEqual(
            [self.depth(each) for each in (self.queue, self.dead, parked)], [1, 0, 0]
        )


class RepeatedReads(SqsCase):
    def test_reads_from_two_data_folders_move_nothing(self):
        attic = self.create(f"{self.source}-attic")
        self.dead.set_attributes(Attributes={"RedrivePolicy": redrive_policy(attic, 6)})
        self.dead.send_message(MessageBody="precious")
        reads = ("list", self.dlq, "--read-anyway")
        for n in range(10):
            self.program.env["XDG_DATA_HOME"] = str(self.program.home / str(n % 2))
            result = self.command(*reads, exit_codes=(0 if n < 4 else 5,))
        self.assertIn("raise the maximum receive count", result.stderr)
        self.assertEqual((self.depth(self.dead), self.depth(attic)), (1, 0))
        self.dead.set_attributes(
            Attributes={"RedrivePolicy": redrive_policy(attic, 99)}
        )
        self.assertEqual(len(self.letters("--read-anyway")), 1)


class MoveTask(SqsCase):
    """On a standard queue: ElasticMQ moves nothing out of a FIFO queue."""

    def move(self):
        self.received.clear()
        self.command("server-redrive", self.dlq, "--yes", "--wait")

    def test_moved_orders_fail_again_or_are_processed_once(self):
        numbers = list(range(5))
        for number in numbers:
            self.queue.send_message(MessageBody=json.dumps(order(number)))
        self.await_dead(5)
        self.move()
        self.await_dead(5)
        self.assertCountEqual(
            [each["n"] for each in self.received], numbers * self.tries
        )
        self.move()
        self.await_idle(accepted=BROKEN)
        self.assertCountEqual([each["n"] for each in self.received], numbers)
        self.assertEqual(self.depth(self.dead), 0)


if __name__ == "__main__":
    unittest.main()
