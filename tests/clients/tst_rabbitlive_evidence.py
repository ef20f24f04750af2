# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No all-clear without evidence, on RabbitMQ."""

import unittest

from evidence_case import EvidenceChecks
from rabbit_case import RabbitCase, numbered, records
from rabbit_vhost import message, wait_for


class Rabbit(EvidenceChecks, RabbitCase):
    dlq = "graveyard"  # only the topology shows what it is

    def setUp(self):
        super().setUp()
        self.program.env["DLO_USER"] = self.rabbit.user
        self.connection = (
            "--url",
            self.rabbit.url,
            "--option",
            f"managementUrl={self.relay(self.rabbit.management_url)}",
        )
        self.rabbit.declare_dlq("other", "other.dlq")
        self.rabbit.declare_dlq("orders", self.dlq)
        self.rabbit.dead_letter("orders", self.dlq, numbered(3))
        self.rabbit.await_statistics(self.dlq)

    def fail_again(self):
        self.rabbit.reject_all("orders", self.dlq)

    def test_filter_sees_the_original_routing_key(self):
        self.rabbit.channel.queue_bind("orders", "amq.topic", "order.*")
        self.rabbit.channel.basic_publish("amq.topic", "order.paid", b"{}")
        self.rabbit.dead_letter("orders", self.dlq, [message("other")])
        found = self.dlo(
            "list", self.dlq, "--json", "--filter", "header:routing-key=order.paid"
        )
        self.assertEqual(len(found.stdout.splitlines()), 1)

    def test_filter_counts_invalid_json(self):
        self.rabbit.publish(self.dlq, [message('{"n":1,}'), message('{"n":NaN}')])
        self.rabbit.publish(self.dlq, [message("<other>1</other>")])
        self.rabbit.publish(self.dlq, [message("other: 1"), message("other=1&a=2")])
        found = self.dlo("list", self.dlq, "--json", "--filter", "/other = 1")
        self.assertIn('"untested":5', found.stderr)

    def test_filter_spares_messages_without_a_timestamp(self):
        found = self.dlo("list", self.dlq, "--json", "--filter", "not enqueued:7d")
        self.assertEqual(found.stdout, "")
        self.assertIn('"untested":3', found.stderr)

    def test_filter_spares_latin1_json(self):
        self.rabbit.publish(self.dlq, [message(b'{"t":"M\xfcller"}')])
        found = self.dlo("list", self.dlq, "--json", "--filter", "not payload:Müller")
        self.assertIn('"untested":1', found.stderr)

    def test_failures_out_of_order_get_a_warning(self):
        late_first = [message(str(time), timestamp=time) for time in (2000, 1000)]
        self.rabbit.dead_letter("orders", self.dlq, late_first)
        result = self.republish()
        self.assertIn("order-unchecked", result.stdout + result.stderr)

    def test_first_failure_overtakes_an_older_message(self):
        self.rabbit.take(self.dlq)
        late_first = [message(f'{{"t":{time}}}', timestamp=time) for time in (20, 10)]
        self.rabbit.dead_letter("orders", self.dlq, late_first)
        result = self.dlo(
            "plan", self.dlq, "p", "--action=republish", "--json", "--filter=/t = 20"
        )
        self.assertIn('"overtakes"', result.stderr)

    def test_ttl_of_the_dlq_gives_an_expiry(self):
        self.rabbit.declare_queue("mail.dlq", arguments={"x-message-ttl": 600000})
        route = {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": "mail.dlq"}
        self.rabbit.declare_queue("mail", arguments=route)
        self.rabbit.dead_letter("mail", "mail.dlq", [message("{}")])
        [row] = self.list(queue="mail.dlq")
        self.assertEqual(row["expiresAtMs"], row["statedFailedAtMs"] + 600000)

    def test_error_in_the_payload_yields_to_a_later_rejection(self):
        self.connection += ("--option", "failureMapping=error = /n")
        self.republish()
        self.fail_again()
        listed = self.dlo("list", self.dlq, "--json").stdout
        self.assertEqual(
            {row["error"] for row in records(listed)}, {"Rejected by a consumer"}
        )
        self.dlo("plan", self.dlq, "q", "--action", "republish")
        self.assertIn("next error: /n", self.dlo("redrive", "q", "--dry-run").stderr)

    def test_held_messages_count(self):
        for _ in range(3):
            self.rabbit.channel.basic_get(self.dlq)
        self.dlo("check", "--critical", "2", codes=(2,))

    def test_consumer_hides_no_dlq(self):
        self.rabbit.start_consumer(self.dlq)
        self.assertIn(
            "may be a DLQ", self.dlo("check", "--critical", "2", codes=(3,)).stdout
        )
        self.rabbit.dead_letter("other", "other.dlq", numbered(4))
        self.rabbit.start_consumer("other.dlq")
        self.dlo("check", "--critical", "2", codes=(2,))

    def canary(self, consume, expected):
        self.dlo("plan", self.dlq, "p", "--action", "republish")
        run = self.program.start(
            "redrive",
            "p",
            "--run",
            "--json",
            "--canary",
            "1",
            "--canary-wait",
            "8",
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

    def test_dlq_without_a_source_is_not_ok(self):
        self.fill("gone-dlq", numbered(9))
        self.rabbit.start_consumer("gone-dlq")
        self.rabbit.await_statistics("gone-dlq")
        found = self.dlo("check", "--critical", "5", codes=(3,))
        self.assertIn("gone-dlq", found.stdout)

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
        self.canary(lambda _: None, "no-dead-letter-queue")
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_destination_that_lost_its_policy_is_no_evidence(self):
        self.dlq = "orders.dlq"
        self.rabbit.connection.channel().queue_delete("orders")
        self.fail_in_orders(numbered(3))
        self.rabbit.connection.channel().queue_delete("orders")
        self.rabbit.declare_queue("orders")
        self.canary(lambda _: None, "no-dead-letter-queue")
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_route_that_was_missing_during_the_run_is_no_evidence(self):
        self.connection += ("--option", f"deadLetterQueues={self.dlq}")
        self.rabbit.channel.exchange_delete("orders.dlx")
        self.republish()
        self.rabbit.take("orders")
        self.rabbit.declare_dlq("orders", self.dlq)
        self.rabbit.await_statistics(self.dlq)
        self.dlo("list", self.dlq)
        self.assertIn("gone unseen", self.program.run("runs").stdout)

    def test_unacknowledged_copies_withdraw_an_early_check(self):
        self.republish()
        self.rabbit.await_statistics(self.dlq)
        self.dlo("list", self.dlq)
        self.assertIsNotNone(self.last_run()["diedAgainCheckedAtMs"])
        self.rabbit.start_consumer("orders")
        wait_for(
            lambda: "in “orders”" in self.dlo("list", self.dlq, "--verbose").stderr,
            "statistics",
        )
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_marked_dlq_that_does_not_exist_is_not_ok(self):
        check = ("check", "--critical", "1000", "--option", "deadLetterQueues=mrogue")
        self.assertIn("mrogue", self.dlo(*check, codes=(3,)).stdout)

    def test_broken_dead_letter_route_is_not_ok(self):
        self.rabbit.declare_queue("mail", arguments={"x-dead-letter-exchange": "gone"})
        result = self.dlo("check", "--critical", "1000", "--json", codes=(3,))
        self.assertIn("dead-letters-lost", result.stdout)

    def test_dlq_at_its_length_limit_is_not_ok(self):
        for limit, value in (("x-max-length", 5), ("x-max-length-bytes", 55)):
            name = f"{limit}.dlq"
            check = ("check", name, "--critical", "10", "--json")
            self.rabbit.declare_queue(name, arguments={limit: value})
            self.rabbit.publish(name, [message("0123456789")])
            self.rabbit.await_statistics(name)
            self.dlo(*check)
            self.rabbit.publish(name, [message("0123456789")] * 20)
            wait_for(
                lambda check=check: "dlq-full" in self.dlo(*check, codes=(0, 3)).stdout,
                "statistics",
            )
            self.dlo(*check, codes=(3,))

    def test_deleted_destination_is_no_evidence(self):
        self.connection += ("--option", f"deadLetterQueues={self.dlq}")
        self.dlo("plan", self.dlq, "p", "--action", "republish")
        canary = ("--canary", "1", "--canary-wait", "8")
        run = self.program.start("redrive", "p", "--run", *canary, *self.connection)
        wait_for(lambda: self.rabbit.ready("orders"), "the canary")
        self.rabbit.channel.queue_delete("orders")
        self.assertIn("No DLQ of", run.communicate()[0])
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_drained_dlq_is_no_evidence(self):
        self.republish()
        self.rabbit.start_consumer(self.dlq)
        self.rabbit.await_statistics(self.dlq)
        self.dlo("list", self.dlq, "--read-anyway")
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_purged_dlq_is_no_evidence(self):
        self.republish()
        self.rabbit.await_statistics(self.dlq)
        self.dlo("list", self.dlq)
        self.assertIsNotNone(self.last_run()["diedAgainCheckedAtMs"])
        self.fail_again()
        self.dlo("purge", self.dlq, "--yes", "--reason", "obsolete")
        self.dlo("list", self.dlq)
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_purge_of_another_dlq_prevents_no_check(self):
        self.republish()
        self.rabbit.dead_letter("other", "other.dlq", numbered(1))
        self.dlo("purge", "other.dlq", "--yes", "--reason", "obsolete")
        self.dlo("list", self.dlq)
        self.assertIsNotNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_doubt_outlasts_the_dead_letter(self):
        self.republish()
        self.rabbit.publish(self.dlq, [message(self.rabbit.take("orders")[0].body)])
        for _ in range(2):
            self.rabbit.await_statistics(self.dlq)
            self.dlo("list", self.dlq)
            self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])
            self.rabbit.take(self.dlq)

    def test_hidden_messages_withdraw_a_check(self):
        self.republish()
        self.rabbit.await_statistics(self.dlq)
        self.dlo("list", self.dlq)
        self.assertIsNotNone(self.last_run()["diedAgainCheckedAtMs"])
        self.fail_again()
        for _ in range(3):
            self.rabbit.channel.basic_get(self.dlq)
        self.rabbit.await_statistics(self.dlq)
        self.dlo("list", self.dlq, codes=(6,))
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_canary_needs_a_consumer(self):
        self.canary(None, "not-consumed")

    def test_unacknowledged_canary_is_not_consumed(self):
        self.rabbit.start_consumer("orders")
        self.republish("--canary", "1", "--canary-wait", "1", codes=(6,))
        self.assertEqual(self.rabbit.total("orders"), 1)


if __name__ == "__main__":
    unittest.main()
