# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base of the tests in which pika produces and receives messages on RabbitMQ."""

import json
import unittest
from dataclasses import dataclass
from unittest import mock

import pika
from holding_relay import HoldingRelay
from program import Program
from rabbit_vhost import Vhost, message

REDRIVE_HEADERS = ("x-dlo-redrive-id", "x-dlo-redrives")

# For a destination that has no dead-letter exchange.
NO_WAY_BACK = ("--allow", "second-death-lost")


@dataclass(frozen=True)
class Field:
    """A header value as it is on the wire. pika itself writes only some AMQP types, and does not tell which it read."""

    wire: bytes


def keep_wire_format(test):
    """Lets pika write a Field, and makes it keep the encoded properties of what it receives."""
    encode, decode = pika.data._encode_value, pika.BasicProperties.decode

    def encode_field(pieces, value, depth):
        if not isinstance(value, Field):
            return encode(pieces, value, depth)
        pieces.append(value.wire)
        return len(value.wire)

    def decode_and_keep(properties, encoded, offset=0):
        properties.encoded = encoded[offset:]
        return decode(properties, encoded, offset)

    test.enterContext(mock.patch.object(pika.data, "_encode_value", encode_field))
    test.enterContext(
        mock.patch.object(pika.BasicProperties, "decode", decode_and_keep)
    )


def fields_of(received):
    """The headers of a received message, with a Field for every value that is not a table or an array."""
    decode = pika.data._decode_value

    def decode_field(encoded, offset, depth):
        value, end = decode(encoded, offset, depth)
        return value if isinstance(value, dict | list) else Field(
            encoded[offset:end]
        ), end

    with mock.patch.object(pika.data, "_decode_value", decode_field):
        return pika.BasicProperties().decode(received.properties.encoded).headers


def own_headers(headers):
    return {
        name: value for name, value in headers.items() if name not in REDRIVE_HEADERS
    }


def bodies(count):
    return [b'{"n":%d}' % n for n in range(count)]


def numbered(count):
    return [message(body, delivery_mode=2) for body in bodies(count)]


def records(output):
    return [json.loads(line) for line in output.splitlines()]


class RabbitCase(unittest.TestCase):
    def setUp(self):
        self.program = Program(self)
        self.rabbit = self.enterContext(Vhost())
        self.program.env["DLO_PASSWORD"] = self.rabbit.password
        self.connect_to(self.rabbit.url)

    def connect_to(self, url):
        self.program.save_connection(
            id="rabbit",
            name="rabbit",
            kind="rabbitmq",
            url=url,
            credential="user-login",
            user=self.rabbit.user,
            environment="development",
            options={"managementUrl": self.rabbit.management_url},
        )

    def hold_publish_of(self, body):
        """Connects through a relay that holds this publish and all later ones. Call it before plan()."""
        port = self.rabbit.server.settings["amqpPort"]
        relay = self.enterContext(HoldingRelay(port, body))
        self.connect_to(self.rabbit.url.replace(f":{port}/", f":{relay.port}/"))
        return relay

    def fail_in_orders(self, messages, kind="classic"):
        self.rabbit.declare_dlq("orders", "orders.dlq", kind)
        self.rabbit.dead_letter("orders", "orders.dlq", messages)
        if kind != "classic":  # for the delivery limit and the count of a stream
            self.rabbit.await_statistics("orders.dlq")

    def fill(self, queue, messages):
        """As a framework does, which publishes its failures itself."""
        self.rabbit.declare_queue(queue)
        self.rabbit.publish(queue, messages)

    def list(self, *options, queue="orders.dlq"):
        return records(self.program.run("list", queue, "--json", *options).stdout)

    def plan(self, *options, queue="orders.dlq", action="republish"):
        self.program.run(
            "plan",
            queue,
            "plan.jsonl",
            "--overwrite",
            "--action",
            action,
            "--any-order",
            "--unpaced",
            *options,
        )

    def execute(self, *options, mode="--run", exit_codes=(0,)):
        """The summary of the run, with its other lines as "rows" and all its output as "output"."""
        result = self.program.run(
            "redrive", "plan.jsonl", mode, "--json", *options, exit_codes=exit_codes
        )
        lines = records(result.stdout)
        summary = {
            name: value
            for line in lines
            if "row" not in line
            for name, value in line.items()
        }
        return summary | {
            "rows": [line for line in lines if "row" in line],
            "output": result.stdout + result.stderr,
        }

    def redrive(self, *options, queue="orders.dlq"):
        self.plan(*options, queue=queue)
        return self.execute()

    def insist(self, code, left=None):
        """The plan leaves these bodies in the DLQ, by default all, until `code` is allowed."""
        before = self.remaining()
        rows = self.execute(exit_codes=(6 if left else 5,))["rows"]
        self.assertEqual({r["code"] for r in rows if r["outcome"] != "done"}, {code})
        self.assertEqual(self.remaining(), left or before)
        if left:
            self.plan()
        self.execute("--allow", code)
        self.assertEqual(self.remaining(), [])

    def notes(self, *options):
        """What the dry run says about the plan."""
        report = self.execute(*options, mode="--dry-run")["preflight"]
        return " ".join(
            f"{each['text']} {each['remedy'] or ''}" for each in report["findings"]
        )

    def remaining(self, queue="orders.dlq"):
        return self.rabbit.bodies(queue)
