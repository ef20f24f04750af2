# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Consumers that print each order that they try. Usage: workers.py NAME URL

The URL is that of a RabbitMQ vhost with the queue "orders", or for celery-sqs that of an SQS queue.
"""

import json
import os
import signal
import sys
from functools import partial
from urllib.parse import urlsplit

import pika


def process(**order):
    os.write(1, f"{json.dumps(order)}\n".encode())  # Celery replaces sys.stdout
    if order["version"] != 3:
        raise ValueError("Unknown payload version")


def celery_task(url):
    from celery import Celery
    from kombu import Exchange, Queue

    app = Celery(broker=url)
    shop = Exchange("shop", "topic")
    app.conf.update(
        task_queues=[Queue("orders", shop, "order.created", no_declare=True)],
        task_default_queue="orders",
        task_acks_late=True,
        task_acks_on_failure_or_timeout=False,
        worker_enable_remote_control=False,
        broker_transport_options={"confirm_publish": True},
    )
    return retried_task(app)


def celery_sqs_task(url):
    from celery import Celery

    queue = url.rpartition("/")[2]
    app = Celery(broker=f"sqs://{urlsplit(url).netloc}")
    app.conf.update(
        task_default_queue=queue,
        task_acks_late=True,
        task_acks_on_failure_or_timeout=False,
        broker_transport_options={
            "predefined_queues": {queue: {"url": url}},
            "is_secure": False,
            "wait_time_seconds": 1,
            "polling_interval": 0.05,
        },
    )
    return retried_task(app)


def retried_task(app):
    retries = {"max_retries": 2, "countdown": 0}
    return app.task(
        process, name="process", autoretry_for=[ValueError], retry_kwargs=retries
    )


def run_celery(url, task=celery_task):
    alone = {"without_mingle": True, "without_gossip": True, "without_heartbeat": True}
    # On SQS, the event loop would need pycurl.
    loop = {} if task is celery_task else {"use_eventloop": False}
    task(url).app.Worker(pool="solo", quiet=True, **alone, **loop).start()


def dramatiq_actor(url):
    import dramatiq
    from dramatiq.brokers.rabbitmq import RabbitmqBroker

    broker = RabbitmqBroker(url=url, confirm_delivery=True)
    retries = {"max_retries": 2, "min_backoff": 2, "max_backoff": 2}
    return dramatiq.actor(process, broker=broker, queue_name="orders", **retries)


def run_dramatiq(url):
    from dramatiq import Worker

    Worker(dramatiq_actor(url).broker, worker_threads=1, worker_timeout=20).start()
    signal.pause()


def run_pika(url):
    handlers = {
        "order.created": lambda order: process(**order, handler="created"),
        "order.cancelled": lambda order: process(**order, handler="cancelled"),
    }
    channel = pika.BlockingConnection(pika.URLParameters(url)).channel()
    for delivery, _, body in channel.consume("orders"):
        try:
            handlers[delivery.routing_key](json.loads(body))
            channel.basic_ack(delivery.delivery_tag)
        except KeyError, ValueError:
            channel.basic_reject(delivery.delivery_tag, requeue=False)


if __name__ == "__main__":
    workers = {
        "celery": run_celery,
        "celery-sqs": partial(run_celery, task=celery_sqs_task),
        "dramatiq": run_dramatiq,
        "pika": run_pika,
    }
    workers[sys.argv[1]](sys.argv[2])
