# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev demo queen: a real Queen with dead letters, and a consumer that fails on every version but 3."""

import contextlib
import json
import os
import threading
from collections.abc import Iterator
from pathlib import Path

import demo
from queen_server import Server
from queen_tenant import Tenant

PARTITIONS = ("eu", "us", "apac")
CONSUMED = (*(("orders", each) for each in PARTITIONS), ("payments", "eu"))
WRONG_VERSION = "Unknown payload version"


def orders(first: int, count: int, **fields: object) -> list[tuple[str, str]]:
    return [
        (
            f"order-{n}",
            json.dumps({"version": 3, "orderId": n, "cents": n * 37 % 9000} | fields),
        )
        for n in range(first, first + count)
    ]


def seed(queen: Tenant) -> None:
    for index, partition in enumerate(PARTITIONS):
        queen.dead_letter(
            "orders",
            partition,
            orders(1000 + 100 * index, 15, version=7),
            error=WRONG_VERSION,
        )
    queen.dead_letter(
        "orders",
        "eu",
        orders(2000, 8),
        ("billing", "audit"),
        "Customer service timed out",
    )
    for row in queen.api("GET", "dlq?queue=orders")["messages"]:
        address = {
            key: row[key] for key in ("partitionId", "transactionId", "consumerGroup")
        }
        queen.api(
            "POST",
            "traces",
            address | {"eventType": "error", "data": {"step": "validate"}},
        )
    queen.configure("payments", {"encryptionEnabled": True})
    queen.dead_letter(
        "payments",
        "eu",
        orders(3000, 10, version=7, card="4111 1111 1111 1111"),
        error=WRONG_VERSION,
    )
    queen.dead_letter(
        "rates",
        "eu",
        orders(4000, 5, rate=94.95886283158103),
        error="Rate out of range",
    )


def consume(queen: Tenant, stop: threading.Event) -> None:
    while not stop.wait(0.5):
        for queue, partition in CONSUMED:
            while messages := queen.pop(queue, partition, "billing", 1):
                order = json.loads(messages[0]["data"])
                known = isinstance(order, dict) and order.get("version") == 3
                queen.acknowledge(messages, "billing", None if known else WRONG_VERSION)


@contextlib.contextmanager
def seeded(folder: Path) -> Iterator[tuple[dict[str, str], dict[str, str]]]:
    print("Starting Queen...", flush=True)
    with contextlib.ExitStack() as cleanup:
        server = Server.create(folder, os.getpid())
        cleanup.callback(server.remove)
        queen = cleanup.enter_context(Tenant(server))
        seed(queen)
        stop = threading.Event()
        consumer = threading.Thread(target=consume, args=(queen, stop))
        consumer.start()
        cleanup.callback(consumer.join)
        cleanup.callback(stop.set)
        version = ".".join(map(str, server.version))
        print(f"Queen {version} and its console: {server.url}\n", flush=True)
        yield {"name": "Queen demo", "kind": "queen", "url": server.url}, {}


if __name__ == "__main__":
    # A fix of orders would also wait for the group audit, which has no running consumer.
    demo.main(seeded, to_list="payments", to_repair="payments")
