# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cases that need Kafka or RabbitMQ. Servers and consumers have their default settings."""

import contextlib
import os
import struct
import sys
import threading
import time
from pathlib import Path

import kafka_server
import pika
import rabbit_server
from confluent_kafka import Consumer, Producer, TopicPartition, admin
from orders import OUTAGE, Orders
from stopwatch import ROOT, Home, need, report, until

COMMIT_INTERVAL = STATISTICS_INTERVAL = (
    5  # the defaults of Kafka's clients and of RabbitMQ, in seconds
)
COPY = """
import sys
from confluent_kafka import Consumer, Producer, TopicPartition
servers, left, partitions = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
consumer = Consumer({"bootstrap.servers": servers, "group.id": "peer", "enable.auto.commit": False, "fetch.queue.backoff.ms": 10})
producer = Producer({"bootstrap.servers": servers, "enable.idempotence": True, "queue.buffering.max.messages": 0})
consumer.assign([TopicPartition("bulk.DLT", partition, 0) for partition in range(partitions)])
while left:
    for record in consumer.consume(min(left, 1000), 1):
        producer.produce("peer", record.value(), record.key(), record.partition())
        left -= 1
    producer.poll(0)
producer.flush()
"""


@contextlib.contextmanager
def repeating(step):
    stop = threading.Event()

    def repeat():
        while not stop.is_set():
            step()

    thread = threading.Thread(target=repeat, daemon=True)
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join()


def kafka():
    """The consumer is instant, and has its client's default settings."""
    with contextlib.ExitStack() as stack:
        server = kafka_server.Server.create(Path(ROOT, "kafka"), os.getpid())
        stack.callback(server.stop)
        config, home = {"bootstrap.servers": server.bootstrap, "log_level": 0}, Home()
        client, producer = admin.AdminClient(config), Producer(config)
        home.run("connections", "add", "shop", "--url", f"kafka://{server.bootstrap}")
        orders = Orders(partitions=4)
        count, partitions = orders.count(20000), min(orders.partitions, 200)
        for made in client.create_topics(
            [
                admin.NewTopic(name, partitions, 1)
                for name in ("orders", "orders.DLT", "bulk", "bulk.DLT", "peer")
            ]
        ).values():
            made.result()

        def fail(topic, partition, offset, at, key, value):
            facts = {
                "original-topic": topic,
                "original-partition": struct.pack(">i", partition),
                "original-offset": struct.pack(">q", offset),
                "original-timestamp": struct.pack(">q", at),
                "original-consumer-group": "billing",
                "exception-message": OUTAGE,
            }
            producer.produce(
                topic + ".DLT",
                value,
                key,
                partition,
                headers=[("kafka_dlt-" + name, fact) for name, fact in facts.items()],
            )

        consumer, failed, done = (
            Consumer(config | {"group.id": "billing", "auto.offset.reset": "earliest"}),
            [],
            [],
        )
        stack.callback(consumer.close)
        consumer.subscribe(["orders"])

        def consume():
            for m in consumer.consume(500, 0.1):
                if not m.error() and len(failed) < 500:
                    fail(
                        "orders",
                        m.partition(),
                        m.offset(),
                        m.timestamp()[1],
                        m.key(),
                        m.value(),
                    )
                    failed.append(m)
                elif not m.error():
                    done.append(time.monotonic())

        with repeating(consume):
            for n in range(500):
                producer.produce("orders", orders.payload(n), f"A-{n}", n % partitions)
            until(lambda: len(failed) == 500, "the failures")
            producer.flush()
            time.sleep(COMMIT_INTERVAL + 1)
            began = time.monotonic()
            home.run("redrive", "--queue", "orders.DLT", "--run")
            home.run("verify")
            held = time.monotonic()
            need(len(done) == 500, f"the consumer got {len(done)} of 500")
        report(
            "kafka_paced_ratio",
            done[-1] - began,
            COMMIT_INTERVAL,
            "s until 500 are processed; one commit interval",
        )
        report(
            "kafka_held_ratio",
            held - done[-1],
            COMMIT_INTERVAL,
            "s from then until Held; one commit interval",
        )

        for n in range(count):
            fail(
                "bulk",
                n % partitions,
                n // partitions,
                int(time.time() * 1000) - 3600_000,
                f"A-{n}",
                orders.payload(n),
            )
            if n % 5000 == 4999:
                producer.flush()
        producer.flush()
        theirs = min(
            home.cost(sys.executable, "-c", COPY, server.bootstrap, count, partitions)
            for _ in range(3)
        )
        ours = home.run("redrive", "--queue", "bulk.DLT", "--run", "--unpaced")
        arrived = sum(
            consumer.get_watermark_offsets(TopicPartition("bulk", partition), 30)[1]
            for partition in range(partitions)
        )
        need(arrived == count, f"{arrived} of {count} arrived")
        report(
            "kafka_run_ratio",
            ours.cpu,
            theirs.cpu,
            "CPU s; a Python script with librdkafka",
        )


def quorum():
    """An instant consumer of a RabbitMQ quorum queue."""
    with contextlib.ExitStack() as stack:
        server = rabbit_server.Server.create(
            Path(ROOT, "rabbit"), os.getpid(), statistics=rabbit_server.Statistics()
        )
        stack.callback(server.stop)
        s, home, orders, failed, done = server.settings, Home(), Orders(), [], []
        server.api("PUT", "vhosts/shop", {})
        server.api(
            "PUT",
            f"permissions/shop/{s['user']}",
            {"configure": ".*", "write": ".*", "read": ".*"},
        )
        link = stack.enter_context(
            pika.BlockingConnection(
                pika.ConnectionParameters(
                    "127.0.0.1",
                    s["amqpPort"],
                    "shop",
                    pika.PlainCredentials(s["user"], s["password"]),
                    heartbeat=0,
                )
            )
        )
        channel = link.channel()
        channel.queue_declare(
            "orders.dlq", durable=True, arguments={"x-queue-type": "quorum"}
        )
        channel.queue_declare(
            "orders",
            durable=True,
            arguments={
                "x-queue-type": "quorum",
                "x-dead-letter-exchange": "",
                "x-dead-letter-routing-key": "orders.dlq",
            },
        )
        for n in range(500):
            channel.basic_publish(
                "",
                "orders",
                orders.payload(n),
                pika.BasicProperties(
                    "application/json", delivery_mode=2, message_id=f"m{n}"
                ),
            )

        def deliver(_, method, properties, body):
            if len(failed) < 500:
                failed.append(channel.basic_reject(method.delivery_tag, requeue=False))
            else:
                channel.basic_ack(method.delivery_tag)
                done.append(time.monotonic())

        channel.basic_qos(prefetch_count=20)
        channel.basic_consume("orders", deliver)
        home.env |= {"DLO_USER": s["user"], "DLO_PASSWORD": s["password"]}
        home.run(
            "connections",
            "add",
            "shop",
            "--url",
            f"amqp://127.0.0.1:{s['amqpPort']}/shop",
            "--option",
            f"managementUrl=http://127.0.0.1:{s['httpPort']}",
        )
        with repeating(lambda: link.process_data_events(0.1)):
            until(lambda: len(failed) == 500, "the failures")
            time.sleep(3 * STATISTICS_INTERVAL)
            began = time.monotonic()
            home.run("redrive", "--queue", "orders.dlq", "--run")
            until(lambda: len(done) >= 500, "the copies", 30)
        need(len(done) == 500, f"the consumer got {len(done)} of 500")
        report(
            "quorum_paced_ratio",
            done[-1] - began,
            STATISTICS_INTERVAL,
            "s until 500 are processed; one statistics interval",
        )
