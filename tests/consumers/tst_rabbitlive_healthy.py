# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary RabbitMQ setups."""

import json
import unittest

from healthy_case import ORDERS, REDRIVEN, HealthyCase, body, warnings_in
from rabbit_vhost import Vhost, message, wait_for


def orders(**options):
    return [message(body(n).encode(), delivery_mode=2, **options) for n in ORDERS]


class HealthyRabbit(HealthyCase):
    dlq = "work.dlq"

    def setUp(self):
        super().setUp()
        self.rabbit = self.enterContext(Vhost())
        self.program.env["DLO_PASSWORD"] = self.rabbit.password
        self.program.save_connection(
            id="rabbit",
            name="rabbit",
            kind="rabbitmq",
            url=self.rabbit.url,
            credential="user-login",
            user=self.rabbit.user,
            environment="development",
            options={"managementUrl": self.rabbit.management_url},
        )
        self.connection = ("--connection", "rabbit")

    def await_statistics(self):
        for queue in ("work", self.dlq):
            self.rabbit.await_statistics(queue)

    def assert_quiet_and_delivered(self):
        self.await_statistics()
        self.assert_quiet_redrive()
        copies = self.rabbit.take("work")
        self.assertEqual([json.loads(each.body)["n"] for each in copies], REDRIVEN)
        self.assertEqual(self.rabbit.total(self.dlq), len(ORDERS) - len(REDRIVEN))
        return copies

    def test_classic(self):
        self.rabbit.declare_dlq("work", self.dlq)
        self.rabbit.dead_letter("work", self.dlq, orders())
        self.assert_quiet_and_delivered()

    def test_wrong_clock(self):
        self.rabbit.declare_dlq("work", self.dlq)
        self.rabbit.dead_letter("work", self.dlq, orders()[:1])
        self.await_statistics()
        self.check_wrong_clocks(
            lambda: self.rabbit.reject_all("work", self.dlq), ("--since", "5min")
        )

    def test_quorum(self):
        route = {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": self.dlq}
        self.rabbit.declare_queue(self.dlq, "quorum")
        self.rabbit.declare_queue("work", "quorum", route)
        self.rabbit.dead_letter("work", self.dlq, orders())
        self.assert_quiet_and_delivered()

    def declare_two_subscribers(self):
        self.rabbit.declare_dlq("work", self.dlq)
        self.rabbit.declare_queue("audit")
        self.rabbit.declare_exchange("events", "topic")
        for queue in ("work", "audit"):
            self.rabbit.bind(queue, "events", "order.*")

    def test_topic_exchange_with_two_subscribers(self):
        self.declare_two_subscribers()
        self.rabbit.publish("order.paid", orders(), "events")
        self.rabbit.reject_all("work", self.dlq)
        copies = self.assert_quiet_and_delivered()
        self.assertEqual({each.routing_key for each in copies}, {"order.paid"})
        self.assertEqual(self.rabbit.total("audit"), len(ORDERS))

    def test_policy_with_a_shared_dlq(self):
        self.dlq = "dead-letters"
        self.rabbit.declare_exchange("dlx", "fanout")
        for queue in ("work", "mail", self.dlq):
            self.rabbit.declare_queue(queue)
        self.rabbit.bind(self.dlq, "dlx", "")
        self.rabbit.set_policy("dlx", ".*", {"dead-letter-exchange": "dlx"})
        self.await_statistics()
        self.rabbit.dead_letter("work", self.dlq, orders())
        self.assert_quiet_and_delivered()

    def test_retry_queue_and_parking_lot(self):
        self.dlq = "work.parking-lot"

        def route(queue):
            return {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": queue}

        self.rabbit.declare_queue("work", arguments=route("work.retry"))
        delay = route("work") | {"x-message-ttl": 10}
        self.rabbit.declare_queue("work.retry", arguments=delay)
        self.rabbit.declare_queue(self.dlq)
        self.rabbit.publish("work", orders())
        with self.rabbit.connection.channel() as channel:
            for parked, (method, properties, payload) in enumerate(
                channel.consume("work", inactivity_timeout=60), 1 - len(ORDERS)
            ):
                if "x-death" in (properties.headers or {}):
                    channel.basic_publish("", self.dlq, payload, properties)
                    channel.basic_ack(method.delivery_tag)
                else:
                    channel.basic_reject(method.delivery_tag, requeue=False)
                if parked == len(ORDERS):
                    break
            channel.cancel()
        wait_for(lambda: self.rabbit.total(self.dlq) == len(ORDERS), "the parking lot")
        self.assert_quiet_and_delivered()

    def test_dlq_with_one_source_needs_no_destination(self):
        """Spring Cloud Stream republishes a failure, and names an exchange that feeds two groups."""
        self.declare_two_subscribers()
        headers = {
            "x-exception-message": "ledger timed out",
            "x-original-exchange": "events",
            "x-original-routingKey": "order.paid",
        }
        self.rabbit.publish("work", orders(headers=headers), "work.dlx")
        self.assert_quiet_and_delivered()
        self.assertEqual(self.rabbit.total("audit"), 0)

    def test_order_matters_to_a_single_active_consumer(self):
        ordered = {"x-single-active-consumer": True}
        self.rabbit.declare_dlq("work", self.dlq, source_arguments=ordered)
        self.rabbit.dead_letter("work", self.dlq, orders())
        self.await_statistics()
        [warning] = warnings_in(self.plan_cause(exit_codes=(6,)))
        self.assertEqual(warning["code"], "overtakes")


if __name__ == "__main__":
    unittest.main()
