# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A redrive has held only with evidence, on RabbitMQ."""

import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from rabbit_case import RabbitCase, numbered, records
from rabbit_evidence_case import RabbitEvidenceCase
from rabbit_server import Server, Statistics
from rabbit_vhost import message, wait_for


class Verify(RabbitEvidenceCase):
    def verify(self, code, wait="60"):
        result = self.dlo("verify", "--json", "--wait", wait, codes=(code,))
        return records(result.stdout)[-1]["verification"]

    def test_waiting_or_unacknowledged_copies_have_not_held(self):
        self.republish()
        waiting = self.verify(12, "8")
        self.assertEqual((waiting["reason"], waiting["ahead"]), ("no-consumer", 3))
        self.rabbit.start_consumer("orders", 3)
        self.verify(12, "8")
        self.assertIn("in “orders”", self.dlo("list", self.dlq, "--verbose").stderr)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])
        self.rabbit.stop_consumers()
        self.rabbit.take("orders")
        self.assertEqual(self.verify(0)["evidence"], "observed")

    def test_queue_that_is_marked_as_live_is_no_error_queue(self):
        self.fill("orders-rejected", numbered(1))
        self.republish()
        self.rabbit.take("orders")
        self.assertEqual(self.verify(13)["queue"], "orders-rejected")
        self.connection += ("--option", "liveQueues=orders-rejected")
        self.verify(0)

    def test_message_that_symfony_would_discard_cannot_be_verified(self):
        body = 'O:36:"Envelope":1:{s:27:"SentToFailureTransportStamp";i:1;}'
        self.rabbit.dead_letter("orders", self.dlq, [message(body)])
        self.dlo("plan", self.dlq, "p", "--action", "republish")
        redrive = ("redrive", "p", "--allow", "no-dead-letter-queue")
        preview = self.dlo(*redrive, "--dry-run", "--canary", "1").stderr
        self.assertIn("SentToFailureTransportStamp", preview)
        self.assertIn("may pause after its canary", preview)
        self.dlo(*redrive, "--run")
        self.rabbit.take("orders")
        self.assertEqual(self.verify(13)["reason"], "no-dead-letter-queue")

    def test_purged_dlq_is_no_evidence(self):
        self.republish()
        self.fail_again()
        self.dlo(
            "purge", self.dlq, "--yes", "--reason", "obsolete", "--allow=broker-purge"
        )
        self.assertEqual(self.verify(13)["reason"], "dlq-emptied")
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def await_check_by_list(self):
        def is_checked():
            self.dlo("list", self.dlq, codes=(0, 6))
            return self.last_run()["diedAgainCheckedAtMs"]

        wait_for(is_checked, "a check")

    def test_purge_of_another_dlq_prevents_no_check(self):
        self.republish()
        self.rabbit.take("orders")
        self.rabbit.dead_letter("other", "other.dlq", numbered(1))
        self.dlo(
            "purge",
            "other.dlq",
            "--yes",
            "--reason",
            "obsolete",
            "--allow=broker-purge",
        )
        self.await_check_by_list()

    def test_hidden_messages_withdraw_a_check(self):
        self.republish()
        self.rabbit.take("orders")
        self.await_check_by_list()
        self.rabbit.dead_letter("orders", self.dlq, [message("other")] * 3)
        for _ in range(3):
            self.rabbit.channel.basic_get(self.dlq)
        self.rabbit.await_statistics(self.dlq)
        self.dlo("list", self.dlq, codes=(6,))
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])


class OwnServerCase(RabbitCase):
    statistics: Statistics

    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()), "rabbit")
        server = Server.create(folder, os.getpid(), statistics=self.statistics)
        self.addCleanup(server.stop)
        settings = str(folder / "server.json")
        self.enterContext(mock.patch.dict(os.environ, DLO_TEST_RABBITMQ=settings))
        super().setUp()
        self.rabbit.declare_dlq("orders", "orders.dlq")
        self.rabbit.dead_letter("orders", "orders.dlq", numbered(3))


class SlowStatistics(OwnServerCase):
    statistics = Statistics(interval_seconds=60)

    def reason(self, wait, code):
        result = self.program.run(
            "verify", "--json", "--wait", wait, exit_codes=(code,)
        )
        return records(result.stdout)[-1]["verification"]["reason"]

    def test_copies_that_are_held_and_then_purged_were_not_consumed(self):
        self.redrive()
        self.rabbit.start_consumer("orders", 3)
        self.assertEqual(self.reason("1", 12), "in-flight")
        self.rabbit.stop_consumers()
        self.rabbit.channel.queue_purge("orders")
        self.assertEqual(self.reason("120", 13), "not-consumed")


class NoMetricsCollector(OwnServerCase):
    statistics = Statistics(metrics_collector=False)

    def test_preview_names_the_missing_statistics(self):
        self.rabbit.publish("orders", numbered(30))
        self.rabbit.start_consumer("orders")
        self.program.run("plan", "orders.dlq", "p", "--action", "republish")
        preview = self.program.run("redrive", "p", "--dry-run", "--canary", "1").stderr
        self.assertIn("may pause after its canary", preview)
        self.assertIn("metrics collector", preview)


if __name__ == "__main__":
    unittest.main()
