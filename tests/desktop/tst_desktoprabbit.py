# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The main job in the window, on messages that pika fails and receives on the real RabbitMQ."""

import re
import unittest

from encrypted_job import EncryptedJob
from handover_job import HandOverJob
from main_job import CONNECTION, FREQUENT_POLLS, RARE_POLLS, Letter, order
from rabbit_vhost import Vhost, message
from waiting import wait_for

CAUSES = {"rejected": "Rejected by a consumer", "expired": "Expired (TTL)"}
FAILURE_HEADERS = ("x-death", "x-first-death-", "x-last-death-", "x-delivery-count")


def numbered(number, **more):
    """Has no timestamp and a shuffled ID, so only the DLQ knows the order."""
    return message(
        order(number),
        {"tenant": f"t-{number % 3}", "attempt": number},
        message_id=f"order-{number * 7 % 31:02}",
        content_type="application/json",
        delivery_mode=2,
        **more,
    )


def properties(received, without):
    headers = {
        name: value
        for name, value in received.headers.items()
        if not name.startswith(without)
    }
    return vars(received.properties) | {"headers": headers}


class RabbitTest(EncryptedJob, HandOverJob):
    source, dlq = "orders", "orders.dlq"
    cause = CAUSES["rejected"]
    remove = "Delete"
    when_removed = ("Deleted", r"Deleted\. A copy is kept in the trash")
    when_republished = ("Republished and deleted", "The dead letter was deleted")
    verification = "Waiting"  # nothing consumes the copies
    never_said = "(?i)stays on the broker|marked|discarded|reopen"

    def test_quorum_queue(self):
        self.seed("quorum")
        self.perform(RARE_POLLS)

    def test_classic_queue_with_frequent_polls(self):
        self.seed("classic")
        self.perform(FREQUENT_POLLS)

    def test_route_and_retry_count_are_the_users_choice(self):
        task = b'{"queue_name":"orders","actor_name":"pay","args":[%d],"options":{"retries":%d},"message_timestamp":1}'
        self.rabbit = rabbit = self.enterContext(Vhost())
        rabbit.declare_dlq(self.source, self.dlq)
        rabbit.declare_queue("audit")
        for queue in (self.source, "audit"):
            rabbit.bind(queue, "amq.topic", "order.*")
        tasks = [message(task % (n, 5), message_id=f"task-{n}") for n in range(3)]
        rabbit.publish("order.paid", tasks, "amq.topic")
        rabbit.reject_all(self.source, self.dlq)
        self.open = self.seeded = self.dead_letters()
        self.await_statistics()
        self.application().start()
        app = self.app
        self.connect(RARE_POLLS)
        self.open_dlq()

        app.click(self.list.cell(self.listed().index("task-1")))
        app.click("Redrive…", "push button", app.find("Message", "filler"))
        dialog = app.dialog("Republish message")
        app.find(f"Redrive 1 message: {self.dlq} → {self.source}", within=dialog)
        self.tick(app.find("Advanced settings", within=dialog))
        for text in (
            r"Changed: payload, headers, exchange\.",
            "overtake",
        ):
            app.find_text(text, dialog)
        self.enter(re.compile("^Exchange"), "amq.default", dialog)
        self.enter(re.compile("^Routing key"), self.source, dialog)
        app.find_text("Changed: payload, headers, exchange, routing key", dialog)
        self.confirm(dialog, re.compile("^Republish and "))
        app.wait_equal(self.list.row_count, 2)

        app.click(self.list.cell(0))
        app.key("ctrl+a")
        app.click("Redrive…", "push button", app.find("Message", "filler"))
        dialog = app.dialog("Republish 2 messages")
        self.focus(
            app.find("Reset the retry count in the payload", "check box", dialog)
        )
        app.key("space")
        app.find_text("Keeps this retry state", dialog)
        self.confirm(dialog, "Republish 2 messages")
        self.card("2 republished")
        self.assertEqual(
            [(each.routing_key, each.body) for each in rabbit.take(self.source)],
            [
                ("orders", task % (1, 0)),
                ("order.paid", task % (0, 5)),
                ("order.paid", task % (2, 5)),
            ],
        )
        self.assertEqual(rabbit.total("audit"), 3)
        app.quit()

    def test_hand_over(self):
        self.seed("quorum")
        self.hand_over()
        self.check_broker_at_end()

    def choose_pace(self, review):
        self.app.click("Send everything", within=review)
        self.app.wait(
            lambda: not self.app.look("Send everything", within=review), "no pacing"
        )

    def check_late_colleague(self, cause_link, message_link):
        app = self.app
        app.start(message_link)
        dialog = app.dialog("Sign in")
        self.enter_password(dialog)
        app.click("Connect", "push button", dialog)
        app.wait_until_closed(dialog)
        self.allow_reading()
        app.find_text(f"The linked message was not found in {self.dlq}")

    def test_encrypted_json(self):
        self.repair_encrypted(protobuf=False)
        self.assertEqual(self.depth(), 0)

    def test_encrypted_protobuf(self):
        self.repair_encrypted(protobuf=True)
        self.assertEqual(self.depth(), 0)

    def seed_payloads(self, payloads):
        self.rabbit = self.enterContext(Vhost())
        self.rabbit.declare_dlq(self.source, self.dlq)
        self.rabbit.dead_letter(self.source, self.dlq, map(message, payloads))

    def received(self):
        return self.rabbit.bodies(self.source)

    def seed(self, kind):
        """Three rounds of seven rejected and two expired messages."""
        self.rabbit = rabbit = self.enterContext(Vhost())
        rabbit.declare_dlq(self.source, self.dlq, kind)
        for first in (0, 9, 18):
            rejected = [numbered(first + n) for n in range(7)]
            rabbit.dead_letter(self.source, self.dlq, rejected)
            expiring = [numbered(first + n, expiration="0") for n in (7, 8)]
            rabbit.publish(self.source, expiring)
            wait_for(lambda total=first + 9: self.depth() == total, "the expiry")

    def await_statistics(self):
        self.rabbit.await_statistics(self.dlq)

    def fill_in_broker(self, form):
        self.enter("URL", self.rabbit.url, form)
        self.enter("Management URL", self.rabbit.management_url, form)
        self.enter("Username", self.rabbit.user, form)
        self.enter_password(form)

    def enter_password(self, dialog):
        self.enter(re.compile("^Password"), self.rabbit.password, dialog, secret=True)

    def sign_in(self):
        self.app.click(f"Connect to {CONNECTION}", "push button")
        dialog = self.app.dialog("Sign in")  # the desktop has no keychain
        self.enter_password(dialog)
        self.app.click("Connect", "push button", dialog)
        self.app.wait_until_closed(dialog)

    def allow_reading(self):
        self.app.click("Read messages", "push button")

    def dead_letters(self):
        return [
            Letter(
                each.body,
                properties(each, without=FAILURE_HEADERS),
                id=each.properties.message_id,
                cause=CAUSES[each.headers["x-first-death-reason"]],
            )
            for each in self.rabbit.peek(self.dlq)
        ]

    def copies(self):
        return [
            Letter(each.body, properties(each, without="x-dlo-"))
            for each in self.rabbit.peek(self.source)
        ]

    def depth(self):
        return self.rabbit.total(self.dlq)

    def check_broker_at_end(self):
        self.assertEqual(self.dead_letters(), self.open)


if __name__ == "__main__":
    unittest.main()
