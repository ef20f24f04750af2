# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev demo rabbitmq: a private RabbitMQ with a shop's dead letters, and the program open on it."""

import contextlib
import json
import os

import demo
from rabbit_server import Server
from rabbit_vhost import Vhost, message, wait_for


def order(number, version=3, headers=None):
    body = {
        "orderId": f"order-{8200 + number}",
        "version": version,
        "customer": f"c-{number % 17}",
        "total": round(19.9 + number, 2),
    }
    return message(
        json.dumps(body),
        headers,
        message_id=body["orderId"],
        content_type="application/json",
        delivery_mode=2,
    )


def seed_dlqs(shop):
    shop.declare_dlq("orders", "orders.dlq")
    shop.dead_letter(
        "orders", "orders.dlq", [order(n, 7 if n % 3 else 3) for n in range(120)]
    )

    # All four reasons, in a quorum DLQ with the default delivery limit.
    shop.declare_dlq("payments", "payments.dlq", "quorum")
    shop.dead_letter("payments", "payments.dlq", [order(n) for n in range(200, 220)])
    route = {
        "x-dead-letter-exchange": "payments.dlx",
        "x-dead-letter-routing-key": "payments",
    }
    shop.declare_queue("payments.capture", "quorum", route | {"x-delivery-limit": 2})
    shop.declare_queue("payments.quotes", "classic", route | {"x-message-ttl": 1})
    shop.declare_queue("payments.receipts", "classic", route | {"x-max-length": 2})
    for start, queue in enumerate(
        ("payments.capture", "payments.quotes", "payments.receipts")
    ):
        shop.publish(queue, [order(220 + 5 * start + n) for n in range(5)])
    shop.spend_deliveries("payments.capture", 3)

    shop.declare_dlq("audit", "audit.dlq", "stream")
    shop.dead_letter("audit", "audit.dlq", [order(n) for n in range(300, 315)])

    shop.declare_exchange("newsletter.dlx")  # has no binding
    shop.declare_queue(
        "newsletter", "classic", {"x-dead-letter-exchange": "newsletter.dlx"}
    )


def seed_retry_loop(shop):
    """The consumer rejects into a delay queue, and parks a message after the third attempt."""
    back = {
        "x-dead-letter-exchange": "",
        "x-dead-letter-routing-key": "shipping",
        "x-message-ttl": 100,
    }
    shop.declare_dlq("shipping", "shipping.retry", dlq_arguments=back)
    shop.declare_queue("shipping.dlq")
    count = 8
    shop.publish("shipping", [order(400 + n) for n in range(count)])
    for _ in range(3):
        for _ in range(count):
            method, _, _ = shop.channel.basic_get("shipping")
            shop.channel.basic_reject(method.delivery_tag, requeue=False)
        wait_for(lambda: shop.ready("shipping") == count, "the retries")
    shop.publish("shipping.dlq", shop.take("shipping"))


def seed_frameworks(shop):
    for queue in ("invoices", "invoices_error", "stock", "stock.dlq", "mail", "error"):
        shop.declare_queue(queue)
    shop.declare_exchange("shop", "topic")
    shop.bind("stock", "shop", "stock.*")
    mass_transit = {
        "MT-Reason": "fault",
        "MT-Fault-InputAddress": f"rabbitmq://localhost/{shop.name}/invoices",
        "MT-Fault-ExceptionType": "System.Collections.Generic.KeyNotFoundException",
        "MT-Fault-Message": "No tax rate for country XK",
        "MT-Fault-StackTrace": "at Shop.Invoices.TaxTable.RateOf(String country)\nat Shop.Invoices.InvoiceConsumer.Consume()",
        "MT-Fault-RetryCount": 5,
    }
    spring = {
        "x-original-exchange": "shop",
        "x-original-routingKey": "stock.reserve",
        "x-exception-message": "Unknown payload version 7",
        "x-exception-stacktrace": "java.lang.IllegalArgumentException: Unknown payload version 7\n\tat shop.Stock.reserve(Stock.java:41)",
    }
    n_service_bus = {
        "NServiceBus.FailedQ": "mail",
        "NServiceBus.ExceptionInfo.ExceptionType": "System.TimeoutException",
        "NServiceBus.ExceptionInfo.Message": "The mail server did not respond",
        "NServiceBus.ExceptionInfo.StackTrace": "at Shop.Mail.Sender.Send()",
    }
    shop.publish("invoices_error", [order(500 + n, 3, mass_transit) for n in range(12)])
    shop.publish("stock.dlq", [order(600 + n, 7, spring) for n in range(25)])
    shop.publish("error", [order(700 + n, 3, n_service_bus) for n in range(6)])


@contextlib.contextmanager
def seeded(folder):
    print("Starting RabbitMQ...", flush=True)
    server = Server.create(folder, os.getpid())
    try:
        shop = Vhost(server, "shop")
        for seed in (seed_dlqs, seed_retry_loop, seed_frameworks):
            seed(shop)
        for queue in ("payments.dlq", "audit.dlq", "error"):
            shop.await_statistics(queue)
        shop.disconnect()
        print(
            f"Management UI: {shop.management_url} (user {shop.user}, password {shop.password})\n",
            flush=True,
        )
        connection = {
            "name": "RabbitMQ demo",
            "kind": "rabbitmq",
            "url": shop.url,
            "credential": "user-login",
            "user": shop.user,
            "options": {"managementUrl": shop.management_url},
        }
        yield connection, {"DLO_USER": shop.user, "DLO_PASSWORD": shop.password}
    finally:
        server.stop()


if __name__ == "__main__":
    options = "--unpaced"  # no consumer runs
    demo.main(
        seeded, to_list="payments.dlq", to_repair="orders.dlq", plan_options=options
    )
