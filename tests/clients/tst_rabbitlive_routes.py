# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The exchange, routing key and retry state of a copy, and where it goes when it fails again."""

import json
import unittest
import zlib

from rabbit_case import RabbitCase, numbered
from rabbit_vhost import message, wait_for

KEY = "order.paid"


def spring(exchange, key):
    return {
        "x-exception-message": "boom",
        "x-original-exchange": exchange,
        "x-original-routingKey": key,
    }


def route_of(received):
    return received.exchange, received.routing_key


class RoutesTest(RabbitCase):
    def subscribe(self, *queues):
        self.rabbit.declare_exchange("events", "topic")
        for queue in queues:
            if queue != "orders":
                self.rabbit.declare_queue(queue)
            self.rabbit.bind(queue, "events", "order.*")

    def fail_event(self, *others):
        self.rabbit.declare_dlq("orders", "orders.dlq")
        self.subscribe("orders", *others)
        self.rabbit.publish(KEY, [message("m")], "events")
        self.rabbit.reject_all("orders", "orders.dlq")

    def dead_letter_into(self, queue, target, **arguments):
        route = {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": target}
        self.rabbit.declare_queue(queue, arguments=route | arguments)

    def test_own_retry_keeps_the_first_key(self):
        self.rabbit.declare_dlq("orders", "orders.dlq")
        self.subscribe("orders")
        self.rabbit.declare_exchange("retry", "topic")
        self.dead_letter_into("orders.retry", "orders", **{"x-message-ttl": 0})
        self.rabbit.bind("orders.retry", "retry", "order.#")
        self.rabbit.publish(KEY + ".retry", [message("m")], "retry")
        wait_for(lambda: self.rabbit.ready("orders"), "the retry")
        self.rabbit.reject_all("orders", "orders.dlq")
        self.plan()
        self.insist("route-inferred")
        self.assertEqual(route_of(*self.rabbit.peek("orders")), ("events", KEY))

    def test_read_is_refused_without_permission_to_renew(self):
        limit = {"x-delivery-limit": 3}
        self.rabbit.declare_dlq("orders", "orders.dlq", "quorum", limit)
        self.rabbit.dead_letter("orders", "orders.dlq", numbered(1))
        self.rabbit.await_statistics("orders.dlq")
        self.rabbit.set_permissions("^$", "^$", ".*")
        read = self.program.run("list", "orders.dlq", "--json", exit_codes=range(1, 9))
        self.assertIn("reading-without-renewal-failed", read.stderr)

    def test_error_route_that_is_gone(self):
        self.rabbit.declare_dlq("orders", "orders.dlq")
        self.subscribe("orders")
        self.rabbit.bind("orders.dlq", "amq.direct", "error")
        failed = message("m", spring("events", KEY))
        self.rabbit.publish("error", [failed], "amq.direct")
        self.rabbit.channel.queue_unbind("orders.dlq", "amq.direct", "error")
        self.plan()
        self.insist("second-death-lost")

    def test_chosen_key_may_not_lead_into_the_dlq(self):
        self.fail_event()
        self.plan("--routing-key", "orders.dlq")
        self.assertIn("route-reaches-dlq", self.execute(exit_codes=(6,))["output"])
        self.assertEqual((self.remaining(), self.remaining("orders")), ([b"m"], []))

    def test_times_in_a_dramatiq_task(self):
        task = {"actor_name": "a", "queue_name": "orders", "options": {"max_age": 5}}
        tasks = [task | {"message_timestamp": 1_700_000_000_000 - n} for n in (0, 1)]
        self.fail_in_orders([message(json.dumps(each)) for each in tasks])
        self.plan()
        self.assertIn("order is not certain", self.notes("--allow", "task-expired"))
        self.insist("task-expired")

    def test_only_messages_that_lose_their_key_stay(self):
        self.fail_event(KEY)
        self.rabbit.publish("order.sent", [message("kept")], "events")
        self.rabbit.reject_all("orders", "orders.dlq")
        self.plan()
        self.insist("routing-key-changed", [b"m"])
        self.assertEqual(
            [each.routing_key for each in self.rabbit.peek("orders")],
            ["order.sent", "orders"],
        )

    def test_expiration_needs_a_consumer(self):
        self.rabbit.declare_dlq("orders", "orders.dlq")
        self.fill("orders.dlq", [message("m", expiration="600000"), message("n")])
        self.plan()
        self.insist("expires", [b"m"])
        self.rabbit.start_consumer("orders")
        self.fill("orders.dlq", [message("o", expiration="600000")])
        self.redrive()
        self.assertEqual(self.remaining(), [])

    def test_consumer_that_retries_and_parks_needs_no_dead_letter_exchange(self):
        self.rabbit.declare_queue("orders")
        self.dead_letter_into("wait", "orders", **{"x-message-ttl": 0})
        self.rabbit.publish("wait", [message("m")])
        wait_for(lambda: self.rabbit.ready("orders"), "the retry")
        [retried] = self.rabbit.take("orders")
        self.fill("orders.dlq", [message("m", retried.headers | spring("", "orders"))])
        self.redrive()
        self.assertEqual(self.remaining("orders"), [b"m"])

    def test_topic_permissions_apply_to_each_key(self):
        self.fail_event()
        for key in ("order.created", KEY):
            self.rabbit.publish(key, [message(key)], "events")
        self.rabbit.reject_all("orders", "orders.dlq")
        self.rabbit.api(
            "PUT",
            f"topic-permissions/{self.rabbit.name}/{self.rabbit.user}",
            {"exchange": "events", "write": "created$", "read": ".*"},
        )
        self.redrive()
        self.assertCountEqual(
            [route_of(each) for each in self.rabbit.peek("orders")],
            [("", KEY), ("events", "order.created"), ("", KEY)],
        )

    def test_denied_key_among_many_is_predicted(self):
        self.rabbit.declare_dlq("orders", "orders.dlq")
        self.subscribe("orders")
        self.rabbit.declare_queue("order.30")
        for number in range(40):
            self.rabbit.publish(f"order.{number}", [message(str(number))], "events")
        self.rabbit.reject_all("orders", "orders.dlq")
        self.rabbit.declare_queue("order.31")
        self.rabbit.api(
            "PUT",
            f"topic-permissions/{self.rabbit.name}/{self.rabbit.user}",
            {"exchange": "events", "write": "(?<!30|32)$", "read": ".*"},
        )
        self.plan()
        self.assertIn("routing-key-denied", self.execute(exit_codes=(6,))["output"])
        self.assertEqual(self.remaining(), [b"30"])
        self.assertCountEqual(
            [each.routing_key for each in self.rabbit.peek("orders")],
            [f"order.{number}" for number in range(40) if number != 30],
        )

    def test_shared_exchange_is_the_users_choice(self):
        self.fail_event("audit")
        self.redrive()
        [copy] = self.rabbit.peek("orders")
        self.assertEqual(
            (route_of(copy), copy.headers["x-dlo-original-routing-key"]),
            (("", KEY), KEY),
        )
        for exchange, name, audited in (
            ("amq.default", "", 1),
            ("events", "events", 2),
        ):
            self.rabbit.reject_all("orders", "orders.dlq")
            output = self.redrive("--to-exchange", exchange)["output"]
            self.assertEqual(
                [route_of(each) for each in self.rabbit.peek("orders")], [(name, KEY)]
            )
            self.assertEqual(
                (self.rabbit.total("audit"), "audit" in output), (audited, audited == 2)
            )

    def test_refusal_by_one_of_several_queues_is_unknown(self):
        self.fail_event()
        full = {"x-max-length": 0, "x-overflow": "reject-publish"}
        self.rabbit.declare_queue("audit", arguments=full)
        self.rabbit.bind("audit", "events", "order.*")
        self.plan("--to-exchange", "events")
        result = self.execute(exit_codes=range(1, 12))
        self.assertEqual([row["outcome"] for row in result["rows"]], ["unknown"])
        self.assertNotIn("not added", result["output"])
        self.assertEqual(self.rabbit.total("orders"), 1)

    def test_refusal_by_a_queue_that_was_bound_during_the_run(self):
        roomy = {"x-max-length": 10000, "x-overflow": "reject-publish"}
        self.rabbit.declare_queue("orders.dlq")
        self.dead_letter_into("orders", "orders.dlq", **roomy)
        self.subscribe("orders")
        self.rabbit.publish(KEY, numbered(20), "events")
        self.rabbit.reject_all("orders", "orders.dlq")
        full = {"x-max-length": 0, "x-overflow": "reject-publish"}
        self.rabbit.declare_queue("audit", arguments=full)
        relay = self.hold_publish_of(b'{"n":5}')
        self.plan()
        run = self.program.start("redrive", "plan.jsonl", "--run", "--json")
        wait_for(
            lambda: relay.reached.is_set() and self.rabbit.ready("orders"),
            "the first copies",
        )
        self.rabbit.bind("audit", "events", "order.*")
        relay.release()
        output = run.communicate()[0]
        done, unknown = (
            output.count(f'"outcome":"{outcome}"') for outcome in ("done", "unknown")
        )
        self.assertTrue(done and unknown, output)
        self.assertEqual(self.rabbit.total("orders"), done + unknown)

    def test_two_dead_letters_of_one_message_give_one_copy(self):
        self.fail_in_orders([message("m", {"try": n}, message_id="a") for n in (0, 1)])
        self.plan()
        output = self.execute(exit_codes=(6,))["output"]
        self.assertRegex(output, "1 message.* repeats? an event")
        self.assertEqual((self.remaining("orders"), self.remaining()), ([b"m"], [b"m"]))

    def test_identical_messages_that_came_back_are_left_out(self):
        self.rabbit.declare_queue("orders")
        self.fill("orders.dlq", [message("m")] * 4)
        self.redrive("--to-queue", "orders", "--id", self.list()[0]["rowId"])
        self.assertNotIn(
            "identical-sent", self.redrive("--to-queue", "orders")["output"]
        )
        self.fill("orders.dlq", [message("m")] * 2)
        self.plan("--to-queue", "orders")
        self.insist("identical-sent")

    def test_decision_sends_a_job_without_an_id_each_time(self):
        self.rabbit.declare_dlq("orders", "orders.dlq")
        job = message("rebuild", spring("", "orders"))
        self.fill("orders.dlq", [job])
        self.program.run("redrive", "--queue", "orders.dlq", "--remember", "--run")
        self.fill("orders.dlq", [job])
        blind = self.program.run("redrive", "--decided", "--run", exit_codes=(6,))
        self.assertIn("identical-sent", blind.stderr)  # it cannot rule out a restart
        user = {"password": self.rabbit.password, "tags": "monitoring"}
        self.rabbit.server.api("PUT", f"users/{self.rabbit.user}", user)
        for _ in range(2):
            self.fill("orders.dlq", [job])
            self.program.run("redrive", "--decided", "--run")
        self.assertEqual((len(self.remaining("orders")), self.remaining()), (4, []))

    def test_route_that_misses_the_destination_is_refused(self):
        self.fail_event()
        for options, code in (
            (
                ("--to-exchange", "events", "--routing-key", "typo"),
                "rabbitmq-route-misses-destination",
            ),
            (("--to-queue", "orders.dlq"), "destination-is-dlq"),
        ):
            self.plan(*options)
            for mode in ("--dry-run", "--run"):
                self.assertIn(code, self.execute(mode=mode, exit_codes=(6,))["output"])
        self.assertEqual(self.remaining(), [b"m"])

    def test_dry_run_predicts_what_a_restricted_user_may_do(self):
        self.fail_event()
        self.plan()
        self.rabbit.set_permissions("^$", "^$", ".*")
        self.assertIn(
            "rabbitmq-no-writable-exchange",
            self.execute(mode="--dry-run", exit_codes=(6,))["output"],
        )
        self.rabbit.set_permissions("^$", r"^amq\.default$", ".*")
        self.execute(mode="--dry-run")
        self.rabbit.set_permissions("^$", "^events$", ".*")
        self.execute(mode="--dry-run")
        self.assertEqual(self.rabbit.total("orders"), 0)
        self.execute()
        self.assertEqual(
            [route_of(each) for each in self.rabbit.take("orders")], [("events", KEY)]
        )

    def test_user_without_the_management_tag(self):
        self.fail_event()
        self.rabbit.api(
            "PUT",
            f"users/{self.rabbit.user}",
            {"password": self.rabbit.password, "tags": ""},
        )
        self.plan("--read-anyway")
        self.assertIn(
            "reading-unknown-delivery-limit",
            self.execute(mode="--dry-run", exit_codes=(6,))["output"],
        )
        self.execute("--read-anyway")
        self.assertEqual((self.remaining("orders"), self.remaining()), ([b"m"], []))

    def test_retry_loop_behind_a_shared_exchange(self):
        self.rabbit.declare_queue(
            "orders", arguments={"x-dead-letter-exchange": "amq.fanout"}
        )
        self.rabbit.declare_queue(
            "wait", arguments={"x-dead-letter-exchange": "events", "x-message-ttl": 1}
        )
        self.rabbit.bind("wait", "amq.fanout", "")
        self.subscribe("orders", "audit")

        def fail_and_return():
            delivery, _, _ = self.rabbit.channel.basic_get("orders")
            self.rabbit.channel.basic_reject(delivery.delivery_tag, requeue=False)
            wait_for(lambda: self.rabbit.ready("orders") == 1, "the retry")
            return self.rabbit.take("orders")

        self.rabbit.publish(KEY, [message("m")], "events")
        self.fill("orders.dlq", fail_and_return())
        self.redrive()
        self.assertEqual([each.body for each in fail_and_return()], [b"m"])

    def test_republishing_consumer_behind_a_shared_exchange(self):
        self.rabbit.declare_queue("orders")
        self.rabbit.declare_queue("orders.dlq")
        self.rabbit.bind("orders.dlq", "amq.direct", f"error.{KEY}")
        self.subscribe("orders", "audit")
        self.rabbit.publish(KEY, [message("m")], "events")
        for options in (("--to-queue", "orders"), ()):
            [failed] = self.rabbit.take("orders")
            moved = message(failed.body, failed.headers | spring(*route_of(failed)))
            self.rabbit.publish(f"error.{failed.routing_key}", [moved], "amq.direct")
            self.redrive(*options)
        self.assertEqual(
            (self.remaining("orders"), self.remaining("audit")), ([b"m"], [b"m"])
        )

    def test_parking_lot_returns_to_the_work_queue(self):
        self.rabbit.declare_queue("parking")
        self.dead_letter_into("orders.dlq", "parking")
        self.dead_letter_into("orders", "orders.dlq")
        self.rabbit.dead_letter("orders", "orders.dlq", [message("m")])
        self.rabbit.reject_all("orders.dlq", "parking")
        self.redrive(queue="parking")
        self.assertEqual(self.remaining("orders"), [b"m"])

    def test_rejection_outranks_the_headers_of_an_earlier_failure(self):
        self.rabbit.declare_queue("intake")
        self.fail_in_orders([message("m", spring("", "intake"))])
        self.assertEqual(
            [row["error"] for row in self.list()], ["Rejected by a consumer"]
        )
        self.redrive()
        self.assertEqual(self.remaining("orders"), [b"m"])

    def test_unroutable_message_follows_its_new_binding(self):
        self.rabbit.channel.exchange_declare(
            "shop", arguments={"alternate-exchange": "amq.fanout"}
        )
        for queue in ("unrouted", "orders"):
            self.rabbit.declare_queue(queue)
        self.rabbit.bind("unrouted", "amq.fanout", "")
        self.rabbit.publish(KEY, [message("m")], "shop")
        self.rabbit.bind("orders", "shop", KEY)
        self.redrive(queue="unrouted")
        self.assertEqual(
            [route_of(each) for each in self.rabbit.take("orders")], [("shop", KEY)]
        )

    def test_message_in_two_dlqs_is_sent_once(self):
        self.rabbit.declare_dlq("orders", "orders.dlq")
        self.rabbit.declare_queue("all.dlq")
        self.rabbit.bind("all.dlq", "orders.dlx", "orders")
        self.rabbit.dead_letter("orders", "orders.dlq", [message("m")])
        self.redrive()
        for action in ("republish", "push"):
            self.plan(queue="all.dlq", action=action)
            for mode in ("--dry-run", "--run"):
                [row] = self.execute(mode=mode, exit_codes=(6,))["rows"]
                self.assertEqual(row["code"], "sent-before")
        self.assertEqual(self.remaining("orders"), [b"m"])

    def test_selection_that_overtakes(self):
        self.fail_in_orders(numbered(2))
        for n in range(2):
            result = self.program.run(
                "plan",
                "orders.dlq",
                "-",
                "--action",
                "republish",
                "--filter",
                f"/n={n}",
                "--verbose",
            )
            self.assertEqual("would overtake" in result.stderr, n == 1)

    def test_rascal_state_is_reset(self):
        state = {
            "originalQueue": "orders",
            "recovery": {"orders": {"immediateNack": True}},
            "error": {"message": "boom"},
        }
        self.fail_in_orders([message("m", {"rascal": state})])
        self.assertEqual([row["error"] for row in self.list()], ["boom"])
        self.redrive()
        self.assertEqual(
            self.rabbit.take("orders")[0].headers["rascal"],
            state | {"recovery": {}, "error": {}},
        )

    def test_own_retry_counter_is_named(self):
        self.fail_in_orders([message("m", {"x-retry-count": 3, "x-max-retries": 3})])
        self.assertIn("next error: x-retry-count (1).", self.redrive()["output"])

    def test_diff_shows_the_decoded_payload(self):
        self.fail_in_orders([message(zlib.compress(b'{"n":1}'))])
        change = {
            "version": 2,
            "kind": "mergePatch",
            "text": '{"n":2}',
            "decoders": ["zlib"],
        }
        (self.program.home / "change").write_text(json.dumps(change))
        self.plan("--change", "change")
        self.assertEqual(
            self.execute(mode="--dry-run")["preflight"]["samples"][0]["diff"],
            ['-   "n": 1', '+   "n": 2'],
        )


if __name__ == "__main__":
    unittest.main()
