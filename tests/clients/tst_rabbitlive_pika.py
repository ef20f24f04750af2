# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""pika produces, fails and receives messages on RabbitMQ."""

import json
import struct
import unittest

from rabbit_case import (
    NO_WAY_BACK,
    Field,
    RabbitCase,
    bodies,
    fields_of,
    keep_wire_format,
    numbered,
    own_headers,
    records,
)
from rabbit_vhost import message, wait_for


def field(tag, layout, *values):
    return Field(tag + struct.pack(">" + layout, *values))


def text(value, tag=b"S"):
    return Field(tag + struct.pack(">I", len(value)) + value)


SCALARS = {
    "bool": field(b"t", "B", 1),
    "int8": field(b"b", "b", -128),
    "uint8": field(b"B", "B", 255),
    "int16": field(b"s", "h", -32768),
    "uint16": field(b"u", "H", 65535),
    "int32": field(b"I", "i", 7),
    "uint32": field(b"i", "I", 2**32 - 1),
    "int64": field(b"l", "q", 2**63 - 1),
    "small int64": field(b"l", "q", 7),
    "float": field(b"f", "f", 1.1),
    "double": field(b"d", "d", 0.1 + 0.2),
    "decimal": field(b"D", "BI", 2, 110),
    "timestamp": field(b"T", "Q", 1767225600),
    "string": text('café "x"'.encode()),
    "digits": text(b"7"),
    "empty": text(b""),
    "not UTF-8": text(b"\xff\x00\xfe"),
    "bytes": text(bytes(range(256)), b"x"),
    "void": Field(b"V"),
}
HEADERS = SCALARS | {
    "table": SCALARS | {"inner": {}},
    "array": [*SCALARS.values(), [], SCALARS],
}
PROPERTIES = {
    "content_type": "application/json",
    "content_encoding": "identity",
    "delivery_mode": 2,
    "priority": 0,
    "correlation_id": "c-é",
    "reply_to": "replies",
    "message_id": "same for all",
    "timestamp": 1767225600,
    "type": "order.paid",
    "app_id": "",
}


def order(number, version):
    return (
        f'{{ "zeta": {number},\n\t"version" : {version}, "price":1.10, "e":1E+2,'
        '"big":123456789012345678901234567890,'
        r'"text":"caf\u00e9 café \ud83d\udce8 \/ \" <&>", "alpha":[ ] }'
    ).encode()


class ClassicDlqTest(RabbitCase):
    kind = "classic"

    def test_repair_keeps_other_bytes_properties_and_header_types(self):
        keep_wire_format(self)
        self.fail_in_orders(
            [message(order(n, 7), HEADERS, **PROPERTIES) for n in range(8)], self.kind
        )
        self.program.repair("orders.dlq", {"version": 3}, ())
        arrived = self.rabbit.take("orders")
        self.assertCountEqual(
            [item.body for item in arrived], [order(n, 3) for n in range(8)]
        )
        for item in arrived:
            self.assertEqual(own_headers(fields_of(item)), HEADERS)
            self.assertEqual(
                {name: getattr(item.properties, name) for name in PROPERTIES},
                PROPERTIES,
            )
        self.assertEqual(self.remaining(), [])

    def test_binary_empty_and_large_bodies_survive_export_and_import(self):
        keep_wire_format(self)
        sent = [bytes(range(256)), b"", b"\xff" * 300_000]
        self.fail_in_orders([message(body, HEADERS) for body in sent], self.kind)
        self.program.run("export", "orders.dlq", "saved.jsonl")
        self.program.run("import", "saved.jsonl", "plan.jsonl")
        self.execute()
        arrived = self.rabbit.take("orders")
        self.assertCountEqual([item.body for item in arrived], sent)
        for item in arrived:
            self.assertEqual(own_headers(fields_of(item)), HEADERS)
            self.assertIsNone(item.properties.delivery_mode)
        self.assertEqual(self.remaining(), sent)

    def test_one_message_from_the_middle(self):
        self.fail_in_orders(numbered(30), self.kind)
        expected = bodies(30)
        ids = {row["payload"].encode(): row["rowId"] for row in self.list()}
        self.redrive("--id", ids[expected[17]])
        self.assertEqual(self.rabbit.bodies("orders"), [expected.pop(17)])
        self.plan("--id", ids[expected.pop(4)], "--reason", "obsolete", action="remove")
        self.execute()
        self.assertEqual(self.remaining(), expected)

    def test_identical_messages_are_counted(self):
        self.fail_in_orders([], self.kind)
        self.rabbit.publish("orders.dlq", [message("same")] * 4 + [message("other")])
        ids = {row["rowId"] for row in self.list() if row["payload"] == "same"}
        self.assertEqual(len(ids), 4)
        self.redrive("--id", min(ids), "--to-queue", "orders")
        self.assertEqual(self.rabbit.bodies("orders"), [b"same"])
        self.assertCountEqual(self.remaining(), [b"same"] * 3 + [b"other"])
        self.assertEqual(self.redrive("--to-queue", "orders")["sum"]["done"], 4)
        self.assertCountEqual(self.rabbit.bodies("orders"), [b"same"] * 4 + [b"other"])
        self.assertEqual(self.remaining(), [])


class QuorumDlqTest(ClassicDlqTest):
    kind = "quorum"

    def test_more_reads_than_the_limit_lose_nothing(self):
        self.fail_in_orders(numbered(5), self.kind)
        first = {row["rowId"] for row in self.list()}
        self.rabbit.spend_deliveries("orders.dlq", 17)
        for _ in range(4):  # the default limit allows 21 deliveries
            self.assertEqual(
                {row["rowId"] for row in self.list("--read-anyway")}, first
            )
        self.assertCountEqual(self.remaining(), bodies(5))


class ReadingTest(RabbitCase):
    def test_the_four_reasons(self):
        rabbit = self.rabbit
        self.fail_in_orders([message("rejected")])
        route = {
            "x-dead-letter-exchange": "orders.dlx",
            "x-dead-letter-routing-key": "orders",
        }
        rabbit.declare_queue("slow", "classic", route | {"x-message-ttl": 0})
        rabbit.declare_queue("small", "classic", route | {"x-max-length": 1})
        rabbit.declare_queue("strict", "quorum", route | {"x-delivery-limit": 1})
        rabbit.publish("slow", [message("expired")])
        rabbit.publish("small", [message("maxlen"), message("stays")])
        rabbit.publish("strict", [message("delivery_limit")])
        rabbit.spend_deliveries("strict", 2)
        wait_for(lambda: rabbit.ready("orders.dlq") == 4, "four dead letters")

        rows = {row["payload"]: row for row in self.list()}
        sources = {
            "rejected": "orders",
            "expired": "slow",
            "maxlen": "small",
            "delivery_limit": "strict",
        }
        self.assertEqual(
            {reason: row["sourceQueue"] for reason, row in rows.items()}, sources
        )
        words = {
            "rejected": "reject",
            "expired": "expire",
            "maxlen": "length",
            "delivery_limit": "delivery limit",
        }
        for reason, row in rows.items():
            self.assertIn(words[reason], row["error"].lower())
            self.assertIsNotNone(row["statedFailedAtMs"])

    def test_the_source_of_a_spring_failure_comes_from_the_bindings(self):
        self.rabbit.declare_exchange("shop", "topic")
        self.rabbit.declare_queue("stock")
        self.rabbit.bind("stock", "shop", "stock.*")
        headers = {
            "x-original-exchange": "shop",
            "x-original-routingKey": "stock.reserve",
            "x-exception-message": "no stock",
            "x-exception-stacktrace": "java.lang.Error: no stock",
        }
        self.fill("stock.dlq", [message("{}", headers)])
        (row,) = self.list(queue="stock.dlq")
        self.assertEqual((row["error"], row.get("sourceQueue")), ("no stock", "stock"))
        self.redrive(queue="stock.dlq")
        self.assertEqual(self.rabbit.bodies("stock"), [b"{}"])

    def test_a_stream_is_read_and_marked(self):
        self.fail_in_orders(numbered(3), "stream")
        ids = [row["rowId"] for row in self.list()]
        self.redrive("--id", ids.pop(1))
        self.assertEqual(self.rabbit.bodies("orders"), [bodies(3)[1]])
        self.assertCountEqual([row["rowId"] for row in self.list()], ids)

    def test_tls_with_a_pasted_url(self):
        self.fail_in_orders(numbered(2))
        self.program.env["DLO_USER"] = self.rabbit.user
        settings = self.rabbit.server.settings
        url = f"amqps://127.0.0.1:{settings['amqpsPort']}/{self.rabbit.name}"
        address = (
            "--url",
            url,
            "--option",
            f"managementUrl=https://127.0.0.1:{settings['httpsPort']}",
        )
        self.assertEqual(
            len(self.list(*address, "--ca-file", settings["caCertificate"])), 2
        )
        result = self.program.run(
            "list",
            "orders.dlq",
            *address,
            "--ca-file",
            settings["otherCaCertificate"],
            exit_codes=(3,),
        )
        self.assertIn("certificate", result.stderr)

    def test_purge_and_restore_from_the_trash(self):
        self.fail_in_orders(numbered(3))
        doomed = [each["payload"].encode() for each in self.list()]
        self.program.run("purge", "orders.dlq", "--reason", "test", "--yes")
        self.assertEqual(self.remaining(), [])
        trash = records(self.program.run("trash", "--json").stdout)
        entries = [str(each["entry"]) for each in trash]
        self.program.run("trash", *entries, "--plan", "plan.jsonl", "--overwrite")
        self.execute()
        self.assertCountEqual(self.rabbit.bodies("orders"), doomed)


class PublicReportsTest(RabbitCase):
    """Faults that users reported in other tools. tst_rabbitliverepair has onebeyond/rascal#237, which needs the window."""

    def test_retry_reaches_only_the_failed_subscriber(self):
        """EasyNetQ/EasyNetQ#1121"""
        self.rabbit.declare_exchange("events", "topic")
        for queue in ("bill", "audit"):
            self.rabbit.declare_queue(queue)
            self.rabbit.bind(queue, "events", "#")
        inner = {
            "CorrelationId": "c-1",
            "Type": "Shop.Order, Shop",
            "DeliveryMode": 2,
            "Headers": {},
        }
        wrapper = {
            "RoutingKey": "order",
            "Exchange": "events",
            "Queue": "bill",
            "Exception": "System.InvalidOperationException: no account\n   at Shop.Bill()",
            "Message": '{"n":1}',
            "DateTime": "2026-01-02T03:04:05Z",
            "BasicProperties": inner,
        }
        errors = "EasyNetQ_Default_Error_Queue"
        self.fill(
            errors,
            [
                message(
                    json.dumps(wrapper), type="EasyNetQ.SystemMessages.Error, EasyNetQ"
                )
            ],
        )
        self.redrive(queue=errors)
        (arrived,) = self.rabbit.take("bill")
        self.assertEqual(arrived.body, b'{"n":1}')
        self.assertEqual(
            (arrived.properties.correlation_id, arrived.properties.type),
            ("c-1", "Shop.Order, Shop"),
        )
        self.assertEqual((self.remaining("audit"), self.remaining(errors)), ([], []))

    def test_delivery_count_is_not_carried_over(self):
        """rebus-org/Rebus.RabbitMq#114"""
        self.rabbit.declare_queue("work")
        headers = {
            "x-delivery-count": 5,
            "rbs2-source-queue": "work",
            "rbs2-msg-id": "a",
            "rbs2-error-details": "failed",
        }
        self.fill("error", [message("{}", headers)])
        self.redrive(queue="error")
        (arrived,) = self.rabbit.take("work")
        self.assertEqual(arrived.headers["rbs2-msg-id"], "a")
        self.assertNotIn("x-delivery-count", arrived.headers)

    def test_foreign_user_id(self):
        """pardahlman/RawRabbit#400"""
        other = self.rabbit.server.settings["user"]
        messages = numbered(3)
        messages[1].properties.user_id = other
        self.fail_in_orders(messages)
        self.plan()
        self.assertIn("user_id", self.notes())
        self.execute()
        arrived = {item.body: item for item in self.rabbit.take("orders")}
        self.assertCountEqual(arrived, bodies(3))
        moved = arrived[bodies(3)[1]]
        self.assertEqual(
            (moved.properties.user_id, moved.headers["x-dlo-user-id"]), (None, other)
        )

    def test_full_target_does_not_drain_the_dlq(self):
        """cloudamqp/lavinmq#1357"""
        self.fail_in_orders(numbered(30))
        self.rabbit.declare_queue(
            "small", "classic", {"x-max-length": 5, "x-overflow": "reject-publish"}
        )
        self.plan("--to-queue", "small")
        run = self.execute(*NO_WAY_BACK, exit_codes=(6,))
        self.assertEqual(
            (run["sum"]["matched"], run["sum"]["done"], run["sum"]["unknown"]),
            (30, 5, 0),
        )
        self.assertEqual(self.rabbit.ready("small"), 5)
        self.assertCountEqual(
            self.rabbit.bodies("small") + self.remaining(), bodies(30)
        )

    def test_headers_that_outgrew_the_frame(self):
        """symfony/symfony#45944"""
        large = message("large", {"trace": "x" * 130_950})
        self.fail_in_orders([message("before"), large, message("after")])
        self.assertCountEqual(
            [row["payload"] for row in self.list()], ["before", "large", "after"]
        )
        # Whether the copy fits depends on the headers that a redrive adds and removes.
        self.plan()
        run = self.execute(exit_codes=(0, 6))
        self.assertEqual((run["sum"]["failed"], run["sum"]["unknown"]), (0, 0))
        self.assertIn(self.remaining(), ([], [b"large"]))
        self.assertCountEqual(
            self.rabbit.bodies("orders") + self.remaining(),
            [b"before", b"large", b"after"],
        )

    def test_redrives_are_counted_although_x_death_starts_again(self):
        """spring-cloud/spring-cloud-stream#2939"""
        self.fail_in_orders([message(bodies(1)[0], {"x-dlo-redrives": 2})])
        self.redrive()
        self.rabbit.reject_all("orders", "orders.dlq")
        (dead,) = self.rabbit.peek("orders.dlq")
        self.assertEqual(
            (dead.headers["x-death"][0]["count"], dead.headers["x-dlo-redrives"]),
            (1, 3),
        )
        self.plan()
        self.assertIn("redrive-loop", self.execute(exit_codes=(5,))["output"])
        self.assertEqual(self.rabbit.ready("orders"), 0)
        self.execute("--yes-redrive-again")
        self.assertEqual(self.rabbit.bodies("orders"), bodies(1))


class BadInputTest(RabbitCase):
    def test_missing_target(self):
        self.fail_in_orders(numbered(3))
        self.plan()
        self.rabbit.delete_queue("orders")
        self.assertIn("destination-missing", self.execute(exit_codes=(6,))["output"])
        self.assertEqual(self.remaining(), bodies(3))

    def test_full_target_that_would_drop_its_oldest_message(self):
        self.fail_in_orders(numbered(10))
        self.rabbit.declare_queue("small", "classic", {"x-max-length": 3})
        self.rabbit.publish("small", [message("live")])
        self.plan("--to-queue", "small")
        run = self.execute(*NO_WAY_BACK, exit_codes=(6,))
        self.assertIn("destination-full", run["output"])
        self.assertCountEqual(
            self.rabbit.bodies("small") + self.remaining(), [b"live", *bodies(10)]
        )

    def test_cc_makes_no_second_copy(self):
        self.rabbit.declare_queue("audit")
        self.fail_in_orders([message("{}", {"CC": ["audit"]})])
        self.assertEqual(len(self.rabbit.take("audit")), 1)
        # A dead-letter routing key removes CC, so publish one that still has it.
        self.rabbit.publish("orders.dlq", [message("[]", {"CC": ["audit"]})])
        self.rabbit.take("audit")
        self.redrive("--to-queue", "orders")
        arrived = {item.body: item.headers for item in self.rabbit.take("orders")}
        self.assertCountEqual(arrived, [b"{}", b"[]"])
        self.assertEqual(arrived[b"[]"]["x-dlo-cc"], ["audit"])
        self.assertEqual(self.rabbit.ready("audit"), 0)

    def test_a_second_failure_returns_to_the_dlq(self):
        rabbit = self.rabbit
        for exchange in ("shop", "shop.dlx"):
            rabbit.declare_exchange(exchange)
        rabbit.declare_queue(
            "orders", "classic", {"x-dead-letter-exchange": "shop.dlx"}
        )
        rabbit.declare_queue("orders.dlq")
        rabbit.bind("orders", "shop", "order.paid")
        rabbit.bind("orders.dlq", "shop.dlx", "order.paid")
        rabbit.publish("order.paid", numbered(1), "shop")
        for _ in range(2):
            rabbit.reject_all("orders", "orders.dlq")
            self.redrive()
        self.assertEqual(rabbit.bodies("orders"), bodies(1))

    def test_competing_consumer(self):
        self.fail_in_orders(numbered(5))
        self.plan()
        self.rabbit.start_consumer("orders.dlq", 2)
        self.rabbit.await_statistics("orders.dlq")
        refused = self.program.run("list", "orders.dlq", exit_codes=(5,))
        self.assertIn("consumer", refused.stderr)
        partial = self.program.run(
            "list", "orders.dlq", "--json", "--read-anyway", exit_codes=(6,)
        )
        self.assertEqual(len(records(partial.stdout)), 3)
        self.assertIn("unseen", partial.stderr)
        run = self.execute(exit_codes=(5, 6))
        self.rabbit.stop_consumers()
        self.assertCountEqual(
            self.rabbit.bodies("orders") + self.remaining(), bodies(5)
        )
        self.assertLessEqual(self.rabbit.ready("orders"), 3)
        # What another consumer holds is still in the queue.
        self.assertEqual(run["sum"]["gone"], 0)

    def test_consumer_timeout_during_a_slow_run(self):
        self.fail_in_orders(numbered(6))
        self.plan()
        # Only the run may time out. At its rate, it cannot end before the timeout.
        self.rabbit.set_policy("timeout", "dlq", {"consumer-timeout": 1000})
        self.rabbit.await_statistics("orders.dlq")
        run = self.execute("--rate", "2", exit_codes=(0, 3, 6, 7))
        sent, kept = self.rabbit.bodies("orders"), self.remaining()
        self.assertEqual(set(sent + kept), set(bodies(6)))
        self.assertEqual(len(sent + kept) - 6, run["sum"]["sent-not-removed"])

    def test_missing_write_permission(self):
        self.fail_in_orders(numbered(3))
        self.rabbit.set_permissions("", "", ".*")
        self.plan()
        refused = self.program.run("redrive", "plan.jsonl", "--run", exit_codes=(6,))
        self.assertIn("no write permission", refused.stdout)
        self.assertEqual((self.remaining("orders"), self.remaining()), ([], bodies(3)))

    def test_missing_read_permission(self):
        self.fail_in_orders(numbered(3))
        self.plan()
        self.rabbit.set_permissions(".*", ".*", "")
        self.assertIn(
            "permission", self.program.run("list", "orders.dlq", exit_codes=(4,)).stderr
        )
        self.execute(exit_codes=(4, 5, 6))
        self.assertEqual((self.remaining("orders"), self.remaining()), ([], bodies(3)))

    def test_wrong_password(self):
        self.program.env["DLO_PASSWORD"] = "not-the-password"
        result = self.program.run("queues", exit_codes=(4,))
        self.assertNotIn("not-the-password", result.stdout + result.stderr)


if __name__ == "__main__":
    unittest.main()
