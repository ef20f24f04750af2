# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""boto3 produces, fails and receives messages on moto."""

import json
import os
import sys
import unittest
from pathlib import Path
from unittest import mock

import boto3
from program import Program

ATTRIBUTES = {
    "Type": {"DataType": "String", "StringValue": 'order.paid é "x"'},
    "amount": {"DataType": "Number.decimal", "StringValue": "1.10"},
    "blob": {"DataType": "Binary", "BinaryValue": bytes(range(256))},
}


def order(number, version):
    return (
        f'{{ "zeta": {number},\n\t"version" : {version}, "price":1.10, "e":1E+2,'
        '"big":123456789012345678901234567890,'
        r'"text":"caf\u00e9 café \ud83d\udce8 \/ \" <&>", "alpha":[ ] }'
    )


class Boto3ClientTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        owner = unittest.TestCase()
        cls.addClassCleanup(owner.doCleanups)
        script = Path(__file__).with_name("moto_server.py")
        cls.url = Program(owner).serve(sys.executable, script)

    def setUp(self):
        self.program = Program(self)
        self.program.env |= {
            "AWS_ACCESS_KEY_ID": "testing",
            "AWS_SECRET_ACCESS_KEY": "testing",
            "AWS_DEFAULT_REGION": "us-east-1",
        }
        self.program.save_connection(
            id="moto",
            name="moto",
            kind="sqs",
            url=self.url,
            credential="ambient",
            environment="development",
        )
        self.enterContext(mock.patch.dict(os.environ, self.program.env, clear=True))
        self.sqs = boto3.Session().client("sqs", endpoint_url=self.url)
        self.addCleanup(self.sqs.close)

    def attributes(self, queue):
        response = self.sqs.get_queue_attributes(QueueUrl=queue, AttributeNames=["All"])
        return response["Attributes"]

    def depth(self, queue):
        attributes = self.attributes(queue)
        names = ("ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible")
        return sum(int(attributes[name]) for name in names)

    def receive(self, queue):
        return self.sqs.receive_message(
            QueueUrl=queue,
            MaxNumberOfMessages=10,
            MessageAttributeNames=["All"],
            AttributeNames=["All"],
        ).get("Messages", [])

    def repair(self, suffix, options, extras):
        """Sends one message per entry of `extras`; returns them after the repair."""
        create = self.sqs.create_queue
        dlq = create(QueueName=f"orders-dlq{suffix}", Attributes=options)["QueueUrl"]
        policy = {
            "deadLetterTargetArn": self.attributes(dlq)["QueueArn"],
            "maxReceiveCount": 1,
        }
        options = options | {"RedrivePolicy": json.dumps(policy)}
        queue = create(QueueName=f"orders{suffix}", Attributes=options)["QueueUrl"]
        for number, extra in enumerate(extras):
            self.sqs.send_message(
                QueueUrl=queue,
                MessageBody=order(number, 7),
                MessageAttributes=ATTRIBUTES,
                **extra,
            )
        while messages := self.receive(queue):
            for message in messages:
                self.sqs.change_message_visibility(
                    QueueUrl=queue,
                    ReceiptHandle=message["ReceiptHandle"],
                    VisibilityTimeout=0,
                )
        self.assertEqual(self.depth(dlq), len(extras))

        # moto does not report the queue that a dead letter came from.
        destination = ("--to-queue", f"orders{suffix}")
        self.program.repair(
            f"orders-dlq{suffix}", {"version": 3}, ("--connection", "moto"), destination
        )

        self.assertEqual((self.depth(queue), self.depth(dlq)), (len(extras), 0))
        messages = self.receive(queue)
        for message in messages:
            self.assertEqual(message["MessageAttributes"], ATTRIBUTES)
        return messages

    def test_find_receives_only_when_asked(self):
        dlq = self.sqs.create_queue(QueueName="parked")["QueueUrl"]
        self.addCleanup(self.sqs.delete_queue, QueueUrl=dlq)
        self.sqs.send_message(QueueUrl=dlq, MessageBody=order(8812, 7))
        self.program.run("mark", "parked")
        search = ("find", "/zeta = 8812", "--json")
        refused = self.program.run(*search, exit_codes=(6,))
        self.assertIn("counts-as-delivery", refused.stderr)
        row = json.loads(self.program.run(*search, "--yes").stdout)
        self.assertEqual((row["state"], row["queue"]), ("open", "parked"))
        [message] = self.receive(dlq)
        self.assertEqual(message["Attributes"]["ApproximateReceiveCount"], "2")

    def test_standard_queue(self):
        messages = self.repair("", {}, [{}] * 8)
        self.assertCountEqual(
            [message["Body"] for message in messages], [order(n, 3) for n in range(8)]
        )

    def test_fifo_queue_keeps_the_order_of_each_group(self):
        extras = [
            {"MessageGroupId": f"g{n % 2}", "MessageDeduplicationId": f"d{n}"}
            for n in range(8)
        ]
        messages = self.repair(".fifo", {"FifoQueue": "true"}, extras)
        for group in range(2):
            bodies = [
                message["Body"]
                for message in messages
                if message["Attributes"]["MessageGroupId"] == f"g{group}"
            ]
            self.assertEqual(bodies, [order(n, 3) for n in range(group, 8, 2)])


if __name__ == "__main__":
    unittest.main()
