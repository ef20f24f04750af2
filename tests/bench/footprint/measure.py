# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""measure.py [queen|kafka] [traffic|overview]: what an open window costs a broker, and how soon it shows the causes.

docs/development/performance.md has the method.
"""

import contextlib
import itertools
import subprocess
import sys
import tempfile
import time

from application import Application
from desktop import Desktop
from estates import Kafka, Queen
from overview import measure_overview, show_causes


def wait_for_cause(app, cause):
    """Until the overview names it."""
    table = show_causes(app)

    def is_shown():
        time.sleep(0.5)  # so that looking does not slow the window down
        return any(cause in table.cell(row).name for row in range(table.row_count()))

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


def measure_traffic(app, estate):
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


ESTATES = {"queen": Queen, "kafka": Kafka}
PARTS = {"traffic": measure_traffic, "overview": measure_overview}
OF_BOTH = (
    *("first_start_ratio", "second_start_ratio", "arrival_kb", "idle_requests"),
    "overview_ratio",
)


def chosen(choices):
    return [name for name in choices if name in sys.argv] or list(choices)


def main():
    if unknown := set(sys.argv[1:]) - {*ESTATES, *PARTS}:
        sys.exit(f"footprint: there is no {unknown.pop()!r}\n{__doc__}")
    worst = {}
    for name, part in itertools.product(chosen(ESTATES), chosen(PARTS)):
        with (
            tempfile.TemporaryDirectory() as folder,
            contextlib.closing(ESTATES[name](folder)) as estate,
            Desktop() as desktop,
            Application(desktop) as app,
        ):
            for figure, value in PARTS[part](app, estate):
                print(f"{name}_{figure}: {value:.2f}", flush=True)
                if figure in OF_BOTH:
                    worst[figure] = max(worst.get(figure, 0), value)
    for figure, value in worst.items():
        print(f"{figure}: {value:.2f}")


if __name__ == "__main__":
    main()
