# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The brokers of the benchmark. payloads() is the script: it reads the DLQs in turn, on one connection."""

import itertools
import json

import confluent_kafka
import httpx
import pika
from order_dlqs import (
    ERROR,
    HOST,
    QUEUES,
    KafkaOrders,
    QueenOrders,
    RabbitOrders,
    order,
)
from unique_name import unique_name

PAGE = 1000
# On Queen 1, failing one message takes two requests, so the database copies the row that the client made.
COPY = """
    INSERT INTO queen.log_dlq (partition_id, consumer_group, "offset", message_id, transaction_id, payload, error, failed_at)
    SELECT partition_id, consumer_group, n, gen_random_uuid(), transaction_id || '-' || n,
        jsonb_set(payload, '{orderId}', to_jsonb(lpad(n::text, 8, '0'))), error, failed_at - (n - :first + 1) * interval '1 ms'
    FROM queen.log_dlq, generate_series(:first, :last) n WHERE transaction_id = :'original';
    ANALYZE queen.log_dlq;
"""


class Queen(QueenOrders):
    deep = 5000  # Queen 1.x sorts the whole DLQ for each page

    def fail(self, queue, numbers):
        if not self.tenant.server.has_database:
            messages = [(unique_name(), order(number)) for number in numbers]
            self.tenant.dead_letter_in_bulk(queue, "Default", messages, error=ERROR)
            return
        super().fail(queue, numbers[:1])
        original = self.tenant.dead_ids(queue)[-1]
        self.tenant.server.database.query(
            COPY, first=numbers[1], last=numbers[-1], original=original
        )

    def payloads(self):
        headers = {"x-queen-tenant": self.tenant.id}
        with httpx.Client(headers=headers, trust_env=False, timeout=120) as http:
            for queue in QUEUES:
                for offset in itertools.count(0, PAGE):
                    query = {"queue": queue, "limit": PAGE, "offset": offset}
                    page = http.get(f"{self.url}/api/v1/dlq", params=query).json()
                    yield from (row["data"] for row in page["messages"])
                    if len(page["messages"]) < PAGE:
                        break


class Rabbit(RabbitOrders):
    deep = 25_000

    def payloads(self):
        login = pika.PlainCredentials(self.vhost.user, self.vhost.password)
        address = pika.ConnectionParameters(HOST, self.port, self.vhost.name, login)
        with pika.BlockingConnection(address) as client:
            for dlq in map(self.dlq, QUEUES):
                with client.channel() as channel:
                    declared = channel.queue_declare(dlq, passive=True)
                    deliveries = channel.consume(dlq)
                    for _ in range(declared.method.message_count):
                        yield json.loads(next(deliveries)[2])


class Kafka(KafkaOrders):
    deep = 50_000

    def payloads(self):
        consumer = confluent_kafka.Consumer(
            {
                "bootstrap.servers": self.bootstrap,
                "group.id": self.prefix,
                "enable.auto.commit": False,
                "enable.partition.eof": True,
                "fetch.wait.max.ms": 10,
            }
        )
        start = confluent_kafka.OFFSET_BEGINNING
        for dlq in map(self.dlq, QUEUES):
            [partition] = consumer.list_topics(dlq, 60).topics[dlq].partitions
            consumer.assign([confluent_kafka.TopicPartition(dlq, partition, start)])
            while not (record := consumer.poll(60)).error():
                yield json.loads(record.value())
        consumer.close()
