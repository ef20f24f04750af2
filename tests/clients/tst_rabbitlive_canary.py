# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A canary passes only with evidence, on RabbitMQ."""

import shlex
import unittest

from rabbit_case import NO_WAY_BACK, numbered
from rabbit_evidence_case import RabbitEvidenceCase
from rabbit_vhost import message, wait_for


class Canary(RabbitEvidenceCase):
    def canary(self, consume, expected, *options):
        self.dlo("plan", self.dlq, "p", "--action", "republish")
        run = self.program.start(
            "redrive",
            "p",
            "--run",
            "--json",
            "--canary",
            "1",
            "--canary-wait",
            "3",
            *options,
            *self.connection,
        )
        wait_for(lambda: self.rabbit.ready("orders"), "the canary")
        if consume:
            consume(self.rabbit.take("orders")[0])
        self.assertIn(expected, run.communicate()[0])
        self.assertEqual(
            self.rabbit.total("orders"),
            2 if run.returncode == 0 else 0 if consume else 1,
        )

    def test_canary_without_headers_in_an_error_queue(self):
        self.rabbit.declare_queue("orders_error")
        self.canary(
            lambda copy: self.rabbit.publish("orders_error", [message(copy.body)]),
            "canary-died",
        )
        self.assertEqual(self.last_run()["diedAgain"], 1)

    def test_canary_in_the_shared_error_queue(self):
        self.rabbit.declare_queue("error")
        self.rabbit.await_statistics("error")
        self.canary(
            lambda copy: self.rabbit.publish("error", [message(copy.body)]),
            "canary-died",
        )

    def test_canary_in_a_shared_delay_queue(self):
        delay = {"x-message-ttl": 600000, "x-dead-letter-exchange": ""}
        self.rabbit.declare_queue("hold", arguments=delay)
        self.canary(
            lambda copy: self.rabbit.publish("hold", [message(copy.body)]),
            "in-retry-queue",
        )

    def test_canary_passes_another_message_in_a_shared_delay_queue(self):
        delay = {"x-message-ttl": 600000, "x-dead-letter-exchange": ""}
        self.rabbit.declare_queue("hold", arguments=delay)
        self.rabbit.publish("hold", [message("other")])
        self.canary(lambda _: None, '"done":3')
        self.rabbit.take("orders")
        self.assertIn("Held (observed)", self.dlo("verify", "--wait", "60").stdout)
        self.assertEqual(self.rabbit.total("hold"), 1)

    def test_canary_with_its_own_ttl_in_a_delay_queue(self):
        self.rabbit.declare_queue("hold", arguments={"x-dead-letter-exchange": ""})
        self.canary(
            lambda copy: self.rabbit.publish(
                "hold", [message(copy.body, expiration="600000")]
            ),
            "in-retry-queue",
        )

    def test_departures_hide_no_canary_in_a_retry_queue(self):
        self.fill("retry.5m", numbered(1))

        def swap(copy):
            self.rabbit.take("retry.5m")
            self.rabbit.publish("retry.5m", [message(copy.body)])

        self.canary(swap, "in-retry-queue")

    def test_canary_in_a_parking_lot(self):
        lot = "orders.parkingLot"
        self.rabbit.declare_queue(lot)
        self.canary(
            lambda copy: self.rabbit.publish(lot, [message(copy.body)]), "canary-died"
        )

    def test_canary_in_a_queue_that_may_hold_failures(self):
        lot = "orders.parked"
        self.rabbit.declare_queue(lot)
        self.canary(
            lambda copy: self.rabbit.publish(lot, [message(copy.body)]),
            "not-attributed",
        )
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_canary_pauses_for_an_unknown_arrival(self):
        self.canary(
            lambda _: self.rabbit.publish(self.dlq, [message("failed")]),
            "not-attributed",
        )

    def test_canary_passes_although_another_message_fails(self):
        self.canary(
            lambda _: self.rabbit.dead_letter("orders", self.dlq, [message("other")]),
            '"done":3',
        )

    def test_canary_whose_failure_would_be_lost(self):
        self.connection += ("--option", f"deadLetterQueues={self.dlq}")
        self.rabbit.channel.exchange_delete("orders.dlx")
        self.canary(lambda _: None, "no-dead-letter-queue", *NO_WAY_BACK)
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_destination_that_lost_its_policy_is_no_evidence(self):
        self.dlq = "orders.dlq"
        self.rabbit.connection.channel().queue_delete("orders")
        self.fail_in_orders(numbered(3))
        self.rabbit.connection.channel().queue_delete("orders")
        self.rabbit.declare_queue("orders")
        self.canary(lambda _: None, "no-dead-letter-queue", *NO_WAY_BACK)
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_printed_resume_command_finishes_the_run(self):
        self.dlo("plan", self.dlq, "p", "--action", "republish")
        canary = ("--canary", "1", "--canary-wait", "1")
        paused = self.dlo("redrive", "p", "--run", *canary, codes=(6,))
        self.assertIn("“orders” has no consumer", paused.stderr)
        hint = paused.stderr.rpartition("dead-letter-office ")[2]
        self.program.run(*shlex.split(hint))
        self.assertEqual(self.rabbit.total("orders"), 3)

    def test_deleted_destination_is_no_evidence(self):
        self.connection += ("--option", f"deadLetterQueues={self.dlq}")
        self.dlo("plan", self.dlq, "p", "--action", "republish")
        canary = ("--canary", "1", "--canary-wait", "8")
        run = self.program.start("redrive", "p", "--run", *canary, *self.connection)
        wait_for(lambda: self.rabbit.ready("orders"), "the canary")
        self.rabbit.channel.queue_delete("orders")
        self.assertIn("no DLQ of", run.communicate()[0])
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_canary_needs_a_consumer(self):
        self.canary(None, "not-consumed")

    def test_unacknowledged_canary_is_not_consumed(self):
        self.rabbit.start_consumer("orders")
        self.republish("--canary", "1", "--canary-wait", "1", codes=(6,))
        self.assertEqual(self.rabbit.total("orders"), 1)


if __name__ == "__main__":
    unittest.main()
