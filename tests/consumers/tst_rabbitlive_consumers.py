# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Celery, Dramatiq, Spring AMQP, pika and an AMQP 1.0 client on the real RabbitMQ."""

import unittest

import workers
from consumer_case import BROKEN
from java_program import JavaProgram
from rabbit_checks import (
    Amqp10Checks,
    RabbitConsumerChecks,
    RoutingKeyChecks,
    VhostCase,
)


class Celery(RabbitConsumerChecks, VhostCase):
    error = "Rejected"  # Celery puts no exception into the message
    version_path = "/1/version"

    def setUp(self):
        super().setUp()
        self.declare(["order.created"])
        self.start_worker("celery")
        self.task = workers.celery_task(self.url)
        self.publisher = self.enterContext(self.task.app.connection_for_write())

    def send(self, order):
        self.task.apply_async(kwargs=order, connection=self.publisher)


class Dramatiq(RabbitConsumerChecks, VhostCase):
    dlq = "orders.XQ"
    version_path = "/kwargs/version"

    def setUp(self):
        super().setUp()
        self.start_worker("dramatiq")
        self.actor = workers.dramatiq_actor(self.url)
        self.addCleanup(self.actor.broker.close)

    def send(self, order):
        self.actor.send(**order)

    def test_retry_state_can_be_kept(self):
        self.fail_orders(1)
        original = self.rabbit.bodies(self.dlq)
        self.redrive("--keep-retry-state")
        self.await_dead(1)
        self.assertEqual(self.seen(BROKEN), [0] * (self.tries + 1))
        self.assertEqual(self.rabbit.bodies(self.dlq), original)


class SpringAmqp(RabbitConsumerChecks, VhostCase):
    def setUp(self):
        super().setUp()
        self.declare(["order.created"], error_prefix="error.")
        self.start(*JavaProgram("spring-amqp").command("SpringBilling"))


class RoutingKey(RoutingKeyChecks, VhostCase):
    pass


class Amqp10(Amqp10Checks, VhostCase):
    def test_message_stays_unless_its_fields_may_be_lost(self):
        self.fail_order("classic")
        self.plan()
        run = ("redrive", "plan.jsonl", "--run")
        self.assertIn("AMQP 1.0", self.command(*run, exit_codes=(5,)).stderr)
        self.assertEqual(self.rabbit.total(self.source), 0)
        self.command(*run, "--allow", "amqp-1-0")
        self.assertEqual(self.rabbit.total(self.source), 1)


if __name__ == "__main__":
    unittest.main()
