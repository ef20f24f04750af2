# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No all-clear without evidence, on RabbitMQ."""

import unittest

from evidence_case import EvidenceChecks
from rabbit_case import NO_WAY_BACK, numbered, records
from rabbit_evidence_case import RabbitEvidenceCase
from rabbit_vhost import message, wait_for


class Rabbit(EvidenceChecks, RabbitEvidenceCase):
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
        for command in ("causes", "list"):
            said = self.dlo(command, "mail.dlq", "--json").stderr
            self.assertIn('"expires-soon"', said)
            self.assertNotIn("expires", self.dlo(command, self.dlq, "--json").stderr)

    def test_older_event_of_the_same_order_stays_in_the_dlq(self):
        self.rabbit.take(self.dlq)
        events = [(100, "CREATED"), (100, "PAID"), (101, "PAID"), (101, "CANCELLED")]
        bodies = [f'{{"orderId":"A-{n}","status":"{status}"}}' for n, status in events]
        self.rabbit.dead_letter("orders", self.dlq, [message(each) for each in bodies])
        paid = ("--queue", self.dlq, "--filter=/status = PAID", "--dry-run", "--json")
        preview = self.dlo("redrive", *paid, codes=(6,))
        findings = records(preview.stdout)[-1]["preflight"]["findings"]
        counts = {each["code"]: each["count"] for each in findings}
        self.assertEqual(counts["older-record"], 1)

    def test_parked_message_keeps_its_source_and_error(self):
        def facts(queue):
            return [
                (row["sourceQueue"], row["error"]) for row in self.list(queue=queue)
            ]

        before = facts(self.dlq)
        self.dlo("plan", self.dlq, "p", "--action=republish", "--to-queue=other.dlq")
        self.dlo("redrive", "p", "--run")
        self.assertEqual(facts("other.dlq"), before)
        self.assertEqual([source for source, _ in before], ["orders"] * 3)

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

    def test_dlq_without_a_source_is_not_ok(self):
        self.fill("gone-dlq", numbered(9))
        self.rabbit.start_consumer("gone-dlq")
        self.rabbit.await_statistics("gone-dlq")
        found = self.dlo("check", "--critical", "5", codes=(3,))
        self.assertIn("gone-dlq", found.stdout)

    def test_route_that_was_missing_during_the_run_is_no_evidence(self):
        self.connection += ("--option", f"deadLetterQueues={self.dlq}")
        self.rabbit.channel.exchange_delete("orders.dlx")
        self.republish(*NO_WAY_BACK)
        self.rabbit.take("orders")
        self.rabbit.declare_dlq("orders", self.dlq)
        self.rabbit.await_statistics(self.dlq)
        self.dlo("list", self.dlq)
        self.assertIn("gone unseen", self.program.run("runs").stdout)

    def test_temporary_queue_and_future_error_queue_are_ok(self):
        self.rabbit.channel.queue_declare(
            "", exclusive=True, arguments={"x-dead-letter-exchange": "gone"}
        )
        self.dlo("check", "--critical", "1000")
        self.rabbit.declare_queue("submit")
        self.dlo("check", "*_error", "--critical", "0", codes=(3,))
        self.rabbit.declare_exchange("submit", "fanout")
        self.rabbit.bind("submit", "submit", "")
        found = self.dlo("check", "*_error", "--critical", "0")
        self.assertIn("submit_error: 0", found.stdout)

    def test_marked_dlq_that_does_not_exist_is_not_ok(self):
        check = ("check", "--critical", "1000", "--option", "deadLetterQueues=mrogue")
        for pattern in ((), ("*r*",)):
            self.assertIn("mrogue", self.dlo(*check, *pattern, codes=(3,)).stdout)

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

    def test_drained_dlq_is_no_evidence(self):
        self.republish()
        self.rabbit.start_consumer(self.dlq)
        self.rabbit.await_statistics(self.dlq)
        self.dlo("list", self.dlq, "--read-anyway")
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])

    def test_doubt_outlasts_the_dead_letter(self):
        self.republish()
        self.rabbit.publish(self.dlq, [message(self.rabbit.take("orders")[0].body)])
        for _ in range(2):
            self.rabbit.await_statistics(self.dlq)
            self.dlo("list", self.dlq)
            self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])
            self.rabbit.take(self.dlq)


if __name__ == "__main__":
    unittest.main()
