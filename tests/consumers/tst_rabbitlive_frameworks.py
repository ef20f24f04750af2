# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Symfony Messenger as a real worker, and the messages of other frameworks and producers as they write them."""

import base64
import json
import os
import subprocess
import unittest
from pathlib import Path
from unittest import mock

import pika
from consumer_case import ACCEPTED, order, records
from healthy_case import warnings_in
from rabbit_checks import RabbitConsumerChecks, VhostCase

WORKER = Path(__file__).with_name("symfony_worker.php")


class SymfonyJson(RabbitConsumerChecks, VhostCase):
    serializer = "json"

    def setUp(self):
        super().setUp()
        self.version_file = self.program.home / "version"
        environment = {"SYMFONY_VERSION_FILE": str(self.version_file)}
        self.enterContext(mock.patch.dict(os.environ, environment))
        self.connection += ("--option", f"deadLetterQueues={self.dlq}")
        self.start("php", WORKER, self.serializer, "consume")

    def send(self, order):
        command = ["php", WORKER, self.serializer, json.dumps(order), self.url]
        subprocess.run(command, check=True)

    def test_repaired_orders_are_processed_once_and_in_order(self, count=5):
        super().test_repaired_orders_are_processed_once_and_in_order(count)

    def test_healthy_redrive_has_no_warning(self):
        self.fail_orders(2)
        self.plan()
        arguments = ("plan.jsonl", "--dry-run", "--canary", "1", "--json")
        self.assertEqual(warnings_in(self.command("redrive", *arguments)), [])

    def test_delay_queue_that_returns_gets_no_copy(self):
        self.fail_orders(1)
        delay = "delay_orders_orders_10_retry"
        self.rabbit.delete_queue(delay)
        self.rabbit.channel.queue_declare("copies")
        self.plan("--to-queue", "copies")
        self.command("redrive", "plan.jsonl", "--run")
        delivery, properties, _ = self.rabbit.channel.basic_get("copies", auto_ack=True)
        self.assertEqual(delivery.routing_key, "copies")
        self.assertNotIn(delay, str(properties.headers))


class SymfonyPhp(SymfonyJson):
    serializer = "php"

    def repair(self, version):
        self.version_file.write_text(str(version))
        self.redrive()


class Producers(VhostCase):
    def setUp(self):
        super().setUp()
        self.rabbit.declare_dlq(self.source, self.dlq)

    def dead_letter(self, bodies, **properties):
        for body in bodies:
            sent = pika.BasicProperties(**properties)
            self.rabbit.channel.basic_publish("", self.dlq, body, sent)
        self.wait_for(lambda: self.rabbit.ready(self.dlq) == len(bodies), "the DLQ")

    def copy(self):
        _, properties, body = self.rabbit.channel.basic_get(self.source, auto_ack=True)
        return properties.headers, body

    def test_management_user_cannot_rule_out_amqp_1_0(self):
        self.dead_letter(["{}"])
        self.plan()
        preview = self.command("redrive", "plan.jsonl", "--dry-run", "--json")
        self.assertIn("amqp-1-0-unchecked", preview.stdout + preview.stderr)

    def test_key_of_a_retry_hop_is_kept(self):
        self.rabbit.declare_exchange("shop", "topic")
        self.rabbit.bind(self.source, "shop", "order.*")
        hop = {"queue": "wait", "reason": "expired", "exchange": "retry"}
        hop["routing-keys"] = ["order.created"]
        self.dead_letter(["{}"], headers={"x-death": [hop]})
        self.redrive("--to-queue", self.source)
        delivery, *_ = self.rabbit.channel.basic_get(self.source, auto_ack=True)
        self.assertEqual(delivery.routing_key, "order.created")

    def test_laravel_job_gets_its_attempts_back(self):
        job = {"uuid": "u1", "displayName": "Bill", "job": "Handler@call"}
        self.dead_letter([json.dumps(job)], headers={"laravel": {"attempts": 3}})
        self.assertEqual(self.letters()[0]["retries"], 3)
        self.plan()
        run = self.command("redrive", "plan.jsonl", "--run")
        self.assertIn("queue:forget", run.stderr)
        self.assertEqual(self.copy()[0]["laravel"], {"attempts": 0})

    def test_easynetq_8_headers_have_their_types(self):
        text = {"Type": 14, "Value": base64.b64encode(b"acme").decode()}
        number = {"Type": 6, "Value": 7}
        nested = {
            "Type": 16,
            "Value": {"n": number, "l": {"Type": 15, "Value": [text]}},
        }
        error = {
            "Queue": self.source,
            "Exception": "System.TimeoutException: late",
            "Message": "{}",
            "DateTime": "2026-07-01T10:00:00Z",
            "BasicProperties": {"Headers": {"t": text, "n": number, "o": nested}},
        }
        self.dead_letter([json.dumps(error)])
        self.redrive()
        headers, body = self.copy()
        self.assertEqual(body, b"{}")
        self.assertEqual(
            [headers[name] for name in "tno"], ["acme", 7, {"n": 7, "l": ["acme"]}]
        )

    def test_one_repair_takes_its_base64_from_the_queue(self):
        texts = [b'{"n":10,"version":7}  '[:21], b'{"n":1,"version":7,"s":"???>>"}']
        self.dead_letter([base64.urlsafe_b64encode(text) for text in texts])
        (self.program.home / "fix.json").write_text('{"s":"?????>>>>"}')
        self.plan("--id", self.letters()[0]["rowId"], "--merge-patch", "fix.json")
        run = self.command("redrive", "plan.jsonl", "--run")
        self.assertNotIn("Base64", run.stderr)
        body = self.copy()[1]
        self.assertEqual(body, base64.urlsafe_b64encode(base64.urlsafe_b64decode(body)))
        self.assertEqual(json.loads(base64.urlsafe_b64decode(body))["s"], "?????>>>>")

    def test_printed_command_accepts_a_mapping(self):
        sent = json.dumps(order(1, ACCEPTED))
        wrapper = {"originalMessage": sent, "error": {"message": "boom"}}
        self.dead_letter([json.dumps(wrapper)])
        arguments = ("plan", self.dlq, "first.jsonl", "--action", "republish")
        said = self.command(*arguments).stderr
        self.assertIn("With the mapping: {n, version}", said)
        hint = said.split("To accept the mapping: dead-letter-office ")[1]
        self.program.run(*hint.splitlines()[0].split())
        self.assertEqual(self.letters()[0]["error"], "boom")
        self.plan()
        self.assertNotIn(
            "mapping", self.command("redrive", "plan.jsonl", "--run").stderr
        )
        self.assertEqual(self.copy()[1], sent.encode())
        removed = self.command("mapping", self.dlq, "--remove", "--json")
        self.assertEqual(records(removed.stdout)[0]["mapping"], "")


if __name__ == "__main__":
    unittest.main()
