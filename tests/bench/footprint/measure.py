# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""measure.py [queen|kafka]: what an open window costs a broker. docs/development/performance.md has the method."""

import contextlib
import subprocess
import sys
import tempfile
import time

from application import Application
from desktop import Desktop
from estates import Kafka, Queen


def wait_for_cause(app, cause):
    """Until the first rows of the overview name it."""
    app.key("ctrl+9")
    table = app.find("Queues of all connections", "table")
    columns = range(table.get("Table", "NColumns"))

    def is_shown():
        time.sleep(0.5)  # so that looking does not slow the window down
        rows = range(min(3, table.row_count()))
        return any(
            cause in table.cell(row, column).name for row in rows for column in columns
        )

    app.wait(is_shown, cause)


def start(app, estate, cause, *arguments):
    """The traffic and the database's CPU time, until no more messages are read."""
    estate.fail(cause)
    before, seconds = estate.meter.read(), estate.database_seconds()
    app.start(*arguments)
    wait_for_cause(app, cause)
    while True:
        cost = estate.meter.read() - before, estate.database_seconds() - seconds
        if estate.meter.during(15).message_bytes < 20_000:
            return cost


def measure(app, estate):
    estate.fill()
    seconds = estate.database_seconds()
    estate.download()
    peer, peer_seconds = estate.meter.read(), estate.database_seconds() - seconds
    yield "download_mb", peer.bytes / 1e6
    command = [
        app.path,
        "connections",
        "add",
        "shop",
        "--environment",
        "production",
        "--url",
        estate.url,
    ]
    subprocess.run(command, env=app.env, check=True, stdout=subprocess.DEVNULL)

    traffic, seconds = start(app, estate, "Warehouse is closed", "--open", "shop")
    assert traffic.message_bytes > 0.9 * peer.message_bytes, (
        "the window has not read the DLQs"
    )
    yield "first_start_ratio", traffic.bytes / peer.bytes
    if peer_seconds:
        yield "database_s", seconds
        yield "database_ratio", seconds / peer_seconds
    app.quit()
    traffic, _ = start(app, estate, "Voucher has expired")
    yield "second_start_ratio", traffic.bytes / peer.bytes

    estate.meter.during(60)  # the queues are examined a part at a time
    idle = estate.meter.during(120)
    yield "idle_requests", idle.requests / 2
    yield "idle_kb", idle.bytes / 2000
    before, began = estate.meter.read(), time.monotonic()
    estate.fail("Postcode is missing")
    wait_for_cause(app, "Postcode is missing")
    yield "new_failure_s", time.monotonic() - began
    estate.meter.during(15)
    yield "arrival_kb", (estate.meter.read() - before).message_bytes / 1000
    app.quit()


def main():
    worst = dict.fromkeys(
        ["first_start_ratio", "second_start_ratio", "arrival_kb", "idle_requests"], 0
    )
    for name in sys.argv[1:] or ["queen", "kafka"]:
        with (
            tempfile.TemporaryDirectory() as folder,
            contextlib.closing(
                {"queen": Queen, "kafka": Kafka}[name](folder)
            ) as estate,
            Desktop() as desktop,
            Application(desktop) as app,
        ):
            for figure, value in measure(app, estate):
                print(f"{name}_{figure}: {value:.2f}", flush=True)
                if figure in worst:
                    worst[figure] = max(worst[figure], value)
    for figure, value in worst.items():
        print(f"{figure}: {value:.2f}")


if __name__ == "__main__":
    main()
