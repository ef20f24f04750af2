# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The application on ElasticMQ, with boto3. A failed message stays in flight for the default 30 seconds."""

import itertools
import json
import threading

import boto3
import botocore.config
import tst_elasticmq
from application import Application
from scenarios import Fate
from sqs_relay import COUNTS, SqsRelay
from unique_name import unique_name

LOGIN = {"aws_access_key_id": "testing", "aws_secret_access_key": "testing"}
REGION = "us-east-1"


class SqsApplication(Application):
    tries = 3
    expiry_s = 60  # the shortest that AWS allows

    @classmethod
    def start_server(cls):
        tst_elasticmq.setUpModule()
        cls.url = tst_elasticmq.SqsCase.url
        config = botocore.config.Config(max_pool_connections=100, proxies={})
        cls.sqs = boto3.client(
            "sqs", REGION, endpoint_url=cls.url, config=config, **LOGIN
        )

    def setUp(self):
        super().setUp()
        self.program.env |= {name.upper(): value for name, value in LOGIN.items()}
        name = f"orders-{unique_name()}"
        self.dlq = f"{name}-dlq"
        self.dead = self.sqs.create_queue(QueueName=self.dlq)["QueueUrl"]
        arn = self.attributes(self.dead, ["QueueArn"])["QueueArn"]
        policy = json.dumps({"deadLetterTargetArn": arn, "maxReceiveCount": self.tries})
        self.queue = self.sqs.create_queue(
            QueueName=name, Attributes={"RedrivePolicy": policy}
        )["QueueUrl"]
        self.relay = self.enterContext(SqsRelay(self.url, self.scenario.counts_late_s))
        threading.Thread(target=self.relay.serve_forever).start()
        self.addCleanup(self.relay.shutdown)
        if self.scenario.fate is Fate.EXPIRED:
            self.relay.retention_s[name] = self.expiry_s
        self.connection = (
            *("--kind", "sqs", "--url", self.relay.url),
            *("--region", REGION, "--option", f"queuePrefix={name}"),
        )

    def attributes(self, queue, names):
        answer = self.sqs.get_queue_attributes(QueueUrl=queue, AttributeNames=names)
        return answer["Attributes"]

    def tick(self, number):
        super().tick(number)
        if self.scenario.counts_late_s:
            for queue in (self.queue, self.dead):
                self.relay.record(queue, self.attributes(queue, COUNTS))

    def unsubscribe(self, group):
        self.receive(group)  # only a receive moves the failed orders to the DLQ

    def expire(self):
        self.sqs.purge_queue(QueueUrl=self.queue)

    def send(self, orders):
        entries = [{"Id": o["id"], "MessageBody": json.dumps(o)} for o in orders]
        for batch in itertools.batched(entries, 10, strict=False):
            self.sqs.send_message_batch(QueueUrl=self.queue, Entries=batch)

    def receive(self, group):
        received = []
        while True:
            batch = self.sqs.receive_message(
                QueueUrl=self.queue, MaxNumberOfMessages=10
            ).get("Messages", [])
            received += [(each["ReceiptHandle"], each["Body"]) for each in batch]
            if len(batch) < 10:
                return received

    def hide(self, receipt, seconds):
        self.sqs.change_message_visibility(
            QueueUrl=self.queue, ReceiptHandle=receipt, VisibilityTimeout=seconds
        )

    def take_long(self, message):
        self.hide(message, self.scenario.handling_s)

    def settle(self, group, results):
        done = []
        for receipt, is_processed in results:
            if is_processed:
                done.append({"Id": str(len(done)), "ReceiptHandle": receipt})
            elif self.fails_at_once():
                self.hide(receipt, 0)
        for batch in itertools.batched(done, 10, strict=False):
            self.sqs.delete_message_batch(QueueUrl=self.queue, Entries=batch)
