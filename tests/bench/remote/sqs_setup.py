# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""SQS on ElasticMQ, with boto3 and ten threads. A FIFO queue has groups of ten."""

import json
import secrets
import subprocess
from concurrent.futures import ThreadPoolExecutor

import boto3
import botocore.config
from java_program import JavaProgram
from link import HOST
from local_server import free_ports
from setups import BULK, DEEP, Setup, body, number

THREADS, REGION = 10, "us-east-1"


def client_at(port):
    return boto3.client(
        "sqs",
        REGION,
        endpoint_url=f"http://{HOST}:{port}",
        aws_access_key_id="testing",
        aws_secret_access_key="testing",
        config=botocore.config.Config(proxies={}),
    )


def entries(items):
    return [each | {"Id": str(at)} for at, each in enumerate(items)]


def receive(client, url):
    return client.receive_message(
        QueueUrl=url, MaxNumberOfMessages=10, VisibilityTimeout=120
    ).get("Messages", [])


def handles(messages, **more):
    return entries({"ReceiptHandle": m["ReceiptHandle"]} | more for m in messages)


class Sqs(Setup):
    suffix = ""

    def start(self):
        [port] = free_ports(1)
        self.port = self.link.to(port)
        command = JavaProgram("elasticmq").command(
            *(f"-Dnode-address.host={HOST}", f"-Dnode-address.port={self.port}"),
            *(f"-Drest-sqs.bind-hostname={HOST}", f"-Drest-sqs.bind-port={port}"),
            *("-Drest-stats.enabled=false", f"-Daws.region={REGION}"),
            "org.elasticmq.server.Main",
        )
        server = self.enter_context(
            subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        )
        self.callback(server.kill)
        next(line for line in server.stdout if " started in " in line)
        self.direct = client_at(port)
        self.deep, self.bulk = (self.create(name) for name in ("orders", "bulk"))
        self.fill(self.deep, DEEP)
        self.address = (
            *("--kind", "sqs", "--region", REGION),
            *("--url", f"http://{HOST}:{self.port}"),
        )
        self.plan_options = ("--to-queue", f"bulk{self.suffix}")
        self.env = dict.fromkeys(
            ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"), "testing"
        )

    def url_of(self, name, client=None):
        return (client or self.direct).get_queue_url(QueueName=name)["QueueUrl"]

    def create(self, source):
        kind = {"FifoQueue": "true"} if self.suffix else {}
        dlq = f"{source}-dlq{self.suffix}"
        url = self.direct.create_queue(QueueName=dlq, Attributes=kind)["QueueUrl"]
        arn = self.direct.get_queue_attributes(QueueUrl=url, AttributeNames=["All"])
        policy = {
            "deadLetterTargetArn": arn["Attributes"]["QueueArn"],
            "maxReceiveCount": 5,
        }
        self.direct.create_queue(
            QueueName=source + self.suffix,
            Attributes=kind | {"RedrivePolicy": json.dumps(policy)},
        )
        return dlq

    def chain_of(self, n):
        return n // 10 if self.suffix else n

    def copies(self, payloads):
        def copy(payload):
            fifo = {
                "MessageGroupId": f"g{self.chain_of(number(payload))}",
                "MessageDeduplicationId": secrets.token_hex(8),
            }
            return {"MessageBody": payload} | (fifo if self.suffix else {})

        return entries(map(copy, payloads))

    def fill(self, queue, count):
        url = self.url_of(queue)
        for first in range(0, count, 10):
            payloads = map(body, range(first, first + 10))
            self.direct.send_message_batch(QueueUrl=url, Entries=self.copies(payloads))

    def fill_bulk(self):
        self.fill(self.bulk, BULK)

    def arrived(self):
        url, found = self.url_of(f"bulk{self.suffix}"), []
        while batch := receive(self.direct, url):
            found += [number(each["Body"]) for each in batch]
            self.direct.delete_message_batch(QueueUrl=url, Entries=handles(batch))
        return found

    def read(self, count, on_first_row):
        """Its first row needs only one receive, so the rest is left out."""
        client = client_at(self.port)
        url = self.url_of(self.deep, client)
        if count > 10:
            client.get_queue_attributes(QueueUrl=url, AttributeNames=["All"])
        batch = receive(client, url)
        on_first_row()
        client.change_message_visibility_batch(
            QueueUrl=url, Entries=handles(batch, VisibilityTimeout=0)
        )

    def redrive(self):
        client = client_at(self.port)
        dlq = self.url_of(self.bulk, client)

        def move(_):
            while batch := receive(client, dlq):
                sent = client.send_message_batch(
                    QueueUrl=dlq.replace("-dlq", ""),
                    Entries=self.copies(each["Body"] for each in batch),
                )
                assert len(sent["Successful"]) == len(batch)
                client.delete_message_batch(QueueUrl=dlq, Entries=handles(batch))

        with ThreadPoolExecutor(THREADS) as pool:
            list(pool.map(move, range(THREADS)))


class SqsFifo(Sqs):
    suffix = ".fifo"
