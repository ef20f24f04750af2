# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A production system on each broker: 200 queues with a consumer group each, and a backlog in 30 of their DLQs."""

import json
import os
import random
import time
import urllib.request
from pathlib import Path

import confluent_kafka
import confluent_kafka.admin
import kafka_server
import queen_server
from meter import HOST, Meter
from queen_tenant import PAGE, Tenant
from waiting import wait_for

QUEUES = [f"service{number:03}" for number in range(200)]
ERRORS = ["Customer not found", "Gateway connect timed out", "Account is frozen"]
GENERATOR = random.Random(1)


def order():
    """About 1 KB."""
    return {
        "items": [
            {"sku": GENERATOR.randbytes(16).hex(), "quantity": 1} for _ in range(16)
        ]
    }


class Queen:
    backlogs = [12_000, 4000, 1500] + [250] * 27

    def __init__(self, folder):
        self.server = queen_server.Server.create(Path(folder), os.getpid())
        self.meter = Meter(self.server.settings["port"], is_kafka=False)
        self.url = f"http://{HOST}:{self.meter.port}"
        self.direct_url = self.server.url

    def close(self):
        self.server.remove()

    def fill(self):
        for queue in QUEUES:
            self.server.api(
                "POST",
                "/api/v1/configure",
                {"queue": queue, "options": {"retryLimit": 0}},
            )
            self.consume(queue, {"status": "completed"})
        if self.server.has_database:
            self.insert_backlogs()
        else:
            self.fail_backlogs()

    def fail_backlogs(self) -> None:
        with Tenant(self.server) as queen:
            for queue, count in zip(QUEUES, self.backlogs, strict=False):
                payload = json.dumps(order())
                for first, error in enumerate(ERRORS):
                    numbers = range(first, count, len(ERRORS))
                    messages = [(f"t{n}", payload) for n in numbers]
                    queen.dead_letter_in_bulk(
                        queue, "Default", messages, "workers", error
                    )

    def insert_backlogs(self) -> None:
        """On Queen 1, failing each of them through the API would take minutes."""
        for queue, count in zip(QUEUES, self.backlogs, strict=False):
            self.server.database.query(
                """INSERT INTO queen.log_dlq
                       (partition_id, consumer_group, "offset", message_id, transaction_id, payload, error, failed_at)
                   SELECT part.id, 'workers', 0, gen_random_uuid(), gen_random_uuid(), :'payload',
                          :'errors'::jsonb ->> (n % 3), now() - make_interval(days => 3, secs => n)
                   FROM queen.queues queue JOIN queen.log_partitions part ON part.queue_id = queue.id,
                        generate_series(1, :count) n
                   WHERE queue.name = :'queue'""",
                payload=json.dumps(order()),
                errors=json.dumps(ERRORS),
                count=count,
                queue=queue,
            )
        self.server.database.query("VACUUM ANALYZE")

    def consume(self, queue, outcome):
        self.server.api(
            "POST", "/api/v1/push", {"items": [{"queue": queue, "payload": order()}]}
        )
        pop = f"/api/v1/pop/queue/{queue}?consumerGroup=workers&subscriptionMode=all"
        [message] = wait_for(
            lambda: (self.server.api("GET", pop) or {}).get("messages"), "the message"
        )
        names = {
            key: message[key] for key in ("transactionId", "partitionId", "leaseId")
        }
        self.server.api(
            "POST", "/api/v1/ack", names | outcome | {"consumerGroup": "workers"}
        )

    def fail(self, error):
        self.consume(QUEUES[0], {"status": "failed", "error": error})

    def download(self):
        """Each DLQ with messages, in as few pages as the broker allows."""
        for queue, count in zip(QUEUES, self.backlogs, strict=False):
            size = count if self.server.has_database else PAGE
            for offset in range(0, count, size):
                limit = min(size, count - offset)
                with urllib.request.urlopen(
                    f"{self.url}/api/v1/dlq?queue={queue}&limit={limit}&offset={offset}"
                ) as response:
                    assert len(json.load(response)["messages"]) == limit

    def database_seconds(self):
        """The CPU time of PostgreSQL's processes, also of those that have ended."""
        if not self.server.has_database:
            return 0
        main = (
            next(self.server.database.folder.rglob("postmaster.pid"))
            .read_text()
            .split()[0]
        )
        ticks = 0
        for path in Path("/proc").glob("[0-9]*/stat"):
            try:
                fields = path.read_text().rpartition(")")[2].split()
            except OSError:
                continue
            if main in (path.parent.name, fields[1]):
                ticks += sum(map(int, fields[11:15]))
        return ticks / os.sysconf("SC_CLK_TCK")


class Kafka:
    backlogs = [18_000, 14_000, 5500] + [1000] * 27
    partitions = 3

    def __init__(self, folder):
        self.server = kafka_server.Server.create(Path(folder), os.getpid())
        self.meter = Meter(self.server.settings["plaintextPort"], is_kafka=True)
        self.url = f"kafka://{HOST}:{self.meter.port}"
        self.direct_url = f"kafka://{self.server.bootstrap}"
        self.settings = {"bootstrap.servers": self.server.bootstrap, "log_level": 0}
        self.producer = confluent_kafka.Producer(
            self.settings | {"batch.size": 16384}
        )  # Java's default

    def close(self):
        self.server.stop()

    def database_seconds(self):
        return 0

    def fill(self):
        admin = confluent_kafka.admin.AdminClient(self.settings)
        topics = [
            confluent_kafka.admin.NewTopic(queue + suffix, self.partitions, 1)
            for queue in QUEUES
            for suffix in ("", "-dlt")
        ]
        for creation in admin.create_topics(
            topics, operation_timeout=180, request_timeout=200
        ).values():
            creation.result()
        for queue in QUEUES:
            self.producer.produce(queue, json.dumps(order()), partition=0)
        old = time.time() - 3 * 86400
        for queue, count in zip(QUEUES, self.backlogs, strict=False):
            for number in range(count):
                self.send(
                    queue,
                    number % self.partitions,
                    ERRORS[number // 10 % 3],
                    old + number,
                )
            assert self.producer.flush(180) == 0
        for queue in QUEUES:
            self.server.call("commit", f"{queue}-workers", queue, 0, 1)

    def send(self, queue, partition, error, seconds):
        headers = {
            "kafka_dlt-original-topic": queue,
            "kafka_dlt-exception-message": error,
        }
        self.producer.produce(
            f"{queue}-dlt",
            json.dumps(order()),
            partition=partition,
            headers=headers,
            timestamp=int(1000 * seconds),
        )

    def fail(self, error):
        self.send(QUEUES[0], 0, error, time.time())
        assert self.producer.flush(60) == 0

    def download(self):
        consumer = confluent_kafka.Consumer(
            self.settings
            | {
                "bootstrap.servers": f"{HOST}:{self.meter.port}",
                "group.id": "unused",
                "enable.auto.commit": False,
            }
        )
        consumer.assign(
            [
                confluent_kafka.TopicPartition(f"{queue}-dlt", partition, 0)
                for queue in QUEUES[: len(self.backlogs)]
                for partition in range(self.partitions)
            ]
        )
        left = sum(self.backlogs)
        while left > 0:
            records = consumer.consume(min(left, 1000), 60)
            assert records, "the DLQs have fewer messages than were sent"
            left -= len(records)
        consumer.close()
