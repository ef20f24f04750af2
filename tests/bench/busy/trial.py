# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redrives an application's orders, and compares what the program says with the consumers' records."""

import json
import signal
import threading
import time
from dataclasses import dataclass
from enum import Enum

from application import ORDERS
from consumer_case import records
from scenarios import Check, Fate

CANARY = 2
WINDOW_WAIT_S = 30
SETTLE_S = 15  # for the counts to show the state before the redrive
VERIFY_AT_S = (0, 7, 15, 35, 65, 100, 160, 230)
BROKEN_CHECKS = ("offline", "read-failed")


class Outcome(Enum):
    HELD = "held"
    FALSE_HELD = "FALSE HELD"
    FAILED_AGAIN = "failed again"
    UNDECIDED = "undecided"
    ERROR = "ERROR"


@dataclass
class Result:
    outcome: Outcome
    detail: str
    seconds: float = 0


def run(app, check, watch_s):
    app.start()
    scenario = app.scenario
    time.sleep(SETTLE_S + scenario.counts_late_s + scenario.phase_s)
    app.plan("--filter", '$.kind = "order"')
    planned = (app.program.home / "plan.jsonl").read_text().count('"rowId"')
    app.assertGreaterEqual(planned, ORDERS, "planned dead letters")
    started = time.monotonic()
    if check is Check.VERIFY:
        result = verify(app, watch_s)
    else:
        wait = ("--canary-wait", str(WINDOW_WAIT_S))
        result = canary(app, wait if check is Check.WINDOW_CANARY else (), watch_s)
    result.seconds = time.monotonic() - started
    app.check_running()
    if result.outcome is Outcome.HELD:
        app.assertIs(scenario.fate, Fate.PROCESSED, "the scenario did not happen")
        app.wait_for(lambda: app.processed_by_all() == ORDERS, "all the orders")
    if result.outcome is Outcome.FAILED_AGAIN and scenario.fate is not Fate.EXPIRED:
        app.assertGreater(app.failed_copies(), 0, "no copy has failed")
    return result


def held(app, copies, detail):
    is_true = app.processed_by_all() >= copies
    return Result(Outcome.HELD if is_true else Outcome.FALSE_HELD, detail)


def canary(app, options, watch_s):
    """One that is still waiting after `watch_s` is stopped as with Ctrl+C."""
    process = app.program.start(
        *("redrive", "plan.jsonl", "--run", "--json", "--canary", str(CANARY)),
        *options,
        *app.connection,
    )
    for delay, sent in ((watch_s, signal.SIGINT), (watch_s + 60, signal.SIGKILL)):
        timer = threading.Timer(delay, process.send_signal, (sent,))
        timer.start()
        app.addCleanup(timer.cancel)
    done, released, total, said = 0, None, None, ""
    for line in process.stdout:
        record = json.loads(line) if line.startswith("{") else {}
        if "sum" in record:
            total = record["sum"]
        elif record.get("outcome") == "done":
            app.sent_at = app.sent_at or time.monotonic()
            done += 1
            if done == CANARY + 1:
                released = held(app, CANARY, "sent the rest")
        elif not record.keys() & {"row", "progress"}:
            said = line.strip()
    code = process.wait()
    if released:
        app.assertTrue(done == ORDERS or released.outcome is Outcome.FALSE_HELD, said)
        return released
    app.assertTrue(total and done == CANARY, f"exit code {code}, {total}: {said}")
    if total["halt"] == "canary-died":
        return Result(Outcome.FAILED_AGAIN, "paused")
    if code == 128 + signal.SIGINT:
        return Result(Outcome.UNDECIDED, f"still waiting: {said}")
    app.assertEqual((total["halt"], code), ("canary-unchecked", 6), said)
    return Result(Outcome.UNDECIDED, f"paused: {said}")


def verify(app, watch_s):
    """Each check is a new process. A Held that a later check would withdraw is false all the same."""
    app.command("redrive", "plan.jsonl", "--run")
    app.sent_at = time.monotonic()
    for at in (*(each for each in VERIFY_AT_S if each < watch_s), watch_s):
        time.sleep(max(0, app.sent_at + at - time.monotonic()))
        output = app.command(
            "verify", "--json", "--wait", "0", exit_codes=(0, 6, 12, 13)
        ).stdout
        answer = records(output)[-1]["verification"]
        app.assertNotIn(answer["reason"], BROKEN_CHECKS, answer["message"])
        if answer["state"] == "held":
            return held(app, ORDERS, answer["message"])
        if answer["state"] == "failed-again":
            return Result(Outcome.FAILED_AGAIN, answer["message"])
    return Result(Outcome.UNDECIDED, answer["message"])
