# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What pacing saves when the dependency fails during a run, and what it costs in a healthy one, on a busy queue."""

import contextlib
import itertools
import json
import sys
import time
import traceback
import unittest
from dataclasses import dataclass, replace

from application import TICK_S
from consumer_case import records
from scenarios import HEALTHY
from trial import SETTLE_S

MESSAGES, OUTAGE_AFTER = 1000, 20
POLL_S = 0.2
FIGURES = {
    "returned_share": 3,
    "unpaced_returned_share": 3,
    "paced_extra_s": 1,
}  # decimals


@dataclass(frozen=True)
class Setup:
    broker: str
    variant: str = ""  # the goals apply only without one
    retries_s: int = 0  # for which a failing order blocks the consumer
    counts_late_s: int = 0

    @property
    def name(self):
        return f"{self.broker}_{self.variant}".rstrip("_")

    @property
    def label(self):
        return f"{self.broker}, pacing, {self.variant or 'fails at once'}"


SETUPS = (
    *map(Setup, ("queen", "rabbitmq", "kafka", "sqs")),
    # Spring Boot's listener retry makes three attempts, one second apart.
    Setup("rabbitmq", "spring_retries", retries_s=2),
    Setup("sqs", "late_counts", counts_late_s=60),
)


class PromptConsumer:
    """Makes an Application settle each message on delivery. Its dependency accepts `capacity` copies, and then fails."""

    orders, tries = MESSAGES, 1
    capacity = retries_s = 0

    def fails_at_once(self):
        return True

    def await_tick(self):
        due = time.monotonic() + TICK_S
        while time.monotonic() < due and not self.ending.is_set():
            if not self.consume(self.scenario.groups[0]):
                self.ending.wait(POLL_S)

    def consume(self, group):
        received = self.receive(group)
        self.settle(
            group, ((m, self.handle(group, json.loads(p))) for m, p in received)
        )
        self.is_seeded = self.have_all_failed()
        return bool(received)

    def handle(self, group, order):
        if order["kind"] == "order" and self.processed_by_all() >= self.capacity:
            self.ending.wait(self.retries_s)
            self.failed[group] += 1
            return False
        return super().handle(group, order)


def redrive(app, setup, option, capacity):
    """Returns the share that failed again, and the seconds until the consumer had settled every copy."""
    app.plan("--filter", '$.kind = "order"')
    app.capacity, app.retries_s = capacity, setup.retries_s
    started = time.monotonic()
    run = app.command(
        *("redrive", "plan.jsonl", "--run", "--json", option),
        exit_codes=(0,) if capacity == MESSAGES else (0, 6),
        timeout=1200,
    )
    app.retries_s = 0  # what is still queued fails either way
    total = records(run.stdout)[-1]["sum"]
    app.assertEqual(total["matched"], MESSAGES)
    if total["halt"] != "failed-again":
        app.assertEqual(total["done"], MESSAGES, f"{total}\n{run.stderr}")

    def is_settled():
        app.check_running()
        return app.processed_by_all() + app.failed_copies() >= total["done"]

    app.wait_for(is_settled, "the consumer")
    seconds, returned = time.monotonic() - started, app.failed_copies()
    app.assertEqual(app.processed_by_all(), min(capacity, total["done"]))
    sys.stderr.write(
        f"{setup.label}, {option}: {total['done']} sent, {returned} returned after {seconds:.1f} s\n"
    )
    return returned / MESSAGES, seconds


def compare(application, setup, cleanups):
    """The runs take turns, each with its own queue."""
    application.start_server()
    kind = type(application.__name__, (PromptConsumer, application), {})
    apps, shares, seconds = {}, {}, {}
    for run in itertools.product(("--paced", "--unpaced"), (MESSAGES, OUTAGE_AFTER)):
        apps[run] = app = kind(
            replace(HEALTHY.busy(), counts_late_s=setup.counts_late_s)
        )
        cleanups.callback(app.doCleanups)
        app.setUp()
        app.start()
    time.sleep(SETTLE_S + setup.counts_late_s)
    for run, app in apps.items():
        shares[run], seconds[run] = redrive(app, setup, *run)
        app.doCleanups()
    return {
        "returned_share": shares["--paced", OUTAGE_AFTER],
        "unpaced_returned_share": shares["--unpaced", OUTAGE_AFTER],
        "paced_extra_s": seconds["--paced", MESSAGES] - seconds["--unpaced", MESSAGES],
    }


def measure(application, setup):
    """Returns the figures, or nothing after an error."""
    with contextlib.ExitStack() as cleanups:
        cleanups.callback(unittest.doModuleCleanups)
        try:
            return compare(application, setup, cleanups)
        except Exception:  # noqa: BLE001 - reported, and the other setups go on
            sys.stderr.write(f"{setup.label}: ERROR\n{traceback.format_exc()}")
            return None


def print_worst(prefix, results):
    for name, decimals in FIGURES.items():
        worst = (
            f"{max(r[name] for r in results):.{decimals}f}"
            if all(results)
            else "unknown"
        )
        print(f"{prefix}{name}: {worst}")


def report(results):
    """Prints the figures, and returns whether every setup has them."""
    for setup, figures in results.items():
        print_worst(f"{setup.name}_", [figures])
    if with_goals := [each for setup, each in results.items() if not setup.variant]:
        print_worst("", with_goals)
    return all(results.values())
