# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks canaries and `verify` against what consumers really did, and measures pacing, with default settings.

packaging/bench starts the servers. Each case's result goes to standard error.
"""

import argparse
import re
import signal
import statistics
import sys
import threading
import time
import unittest
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor

import pacing
import trial
from kafka_application import KafkaApplication
from queen_application import QueenApplication
from rabbit_application import RabbitApplication
from scenarios import CASES, FAILING, HEALTHY, Check, Fate
from sqs_application import SqsApplication
from trial import Outcome, Result

APPLICATIONS = {
    "queen": QueenApplication,
    "rabbitmq": RabbitApplication,
    "kafka": KafkaApplication,
    "sqs": SqsApplication,
}
STAGGER_S = 3.7
OF_WORST_BROKER = ("healthy_passed", "failing_paused")
SETUP_LOCK = threading.Lock()  # the fixtures patch globals as they start and end


def label(broker, scenario, check):
    return f"{broker}, {scenario.name}, {check.value}"


def run_case(broker, scenario, check, watch_s):
    app = APPLICATIONS[broker](scenario)
    try:
        with SETUP_LOCK:
            app.setUp()
        result = trial.run(app, check, watch_s)
    except Exception as error:  # noqa: BLE001 - counted, and the other cases go on
        result = Result(Outcome.ERROR, repr(error))
    finally:
        app.ending.set()
        with SETUP_LOCK:
            app.doCleanups()
    sys.stderr.write(
        f"{label(broker, scenario, check)}: {result.outcome.value} after {result.seconds:.0f} s ({result.detail})\n"
    )
    return result


def longest_first(case):
    scenario, _ = case
    fates = (Fate.WAITING, Fate.EXPIRED, Fate.PROCESSED, Fate.FAILED)
    return -scenario.counts_late_s, fates.index(scenario.fate), -scenario.handling_s


def run_broker(broker, cases, watch_s):
    cases = sorted(cases, key=longest_first)
    try:
        APPLICATIONS[broker].start_server()
        with ThreadPoolExecutor(len(cases)) as threads:
            running = []
            for case in cases:
                running.append(threads.submit(run_case, broker, *case, watch_s))
                time.sleep(STAGGER_S)
        return [(c, each.result()) for c, each in zip(cases, running, strict=True)]
    finally:
        unittest.doModuleCleanups()


def canaries_of(results, scenario):
    return [result for case, result in results if case == (scenario, Check.CANARY)]


def counts_of(results):
    def count(outcome, among):
        return sum(each.outcome is outcome for each in among)

    every = [result for _, result in results]
    healthy = [result for (s, _), result in results if s.fate is Fate.PROCESSED]
    return {
        "healthy_passed": count(Outcome.HELD, canaries_of(results, HEALTHY.busy())),
        "failing_paused": count(
            Outcome.FAILED_AGAIN, canaries_of(results, FAILING.busy())
        ),
        "healthy_not_held": len(healthy) - count(Outcome.HELD, healthy),
        "cases": len(every),
        "errors": count(Outcome.ERROR, every),
        "false_held": count(Outcome.FALSE_HELD, every),
    }


def report(results):
    """Prints the figures, and returns whether every case has a result."""
    counts = {broker: counts_of(each) for broker, each in results.items()}
    totals = {
        name: (min if name in OF_WORST_BROKER else sum)(
            each[name] for each in counts.values()
        )
        for name in counts_of([])
    }
    for broker, own in counts.items():
        print_counts(f"{broker}_", own)
        healthy = canaries_of(results[broker], HEALTHY.busy())
        if times := [each.seconds for each in healthy if each.outcome is Outcome.HELD]:
            print(f"{broker}_healthy_s: {statistics.mean(times):.1f}")
    print_counts("", totals)
    return not totals["errors"]


def print_counts(prefix, counts):
    if counts["errors"] and not counts["false_held"]:
        counts = counts | {"false_held": "unknown"}
    for name, value in counts.items():
        print(f"{prefix}{name}: {value}")


def check_verdicts(chosen, watch_s):
    with ProcessPoolExecutor(len(chosen)) as processes:
        running = {
            broker: processes.submit(run_broker, broker, cases, watch_s)
            for broker, cases in chosen.items()
            if cases
        }
    return report({broker: each.result() for broker, each in running.items()})


def measure_pacing(setups):
    with ProcessPoolExecutor(len(setups)) as processes:
        running = {
            each: processes.submit(pacing.measure, APPLICATIONS[each.broker], each)
            for each in setups
        }
    return pacing.report({setup: each.result() for setup, each in running.items()})


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--only",
        default="",
        metavar="REGEX",
        help="run the cases whose names match, such as 'kafka, expiry' or 'pacing'",
    )
    parser.add_argument(
        "--watch",
        type=int,
        default=300,
        metavar="SECONDS",
        help="how long to follow each redrive (default: %(default)s)",
    )
    arguments = parser.parse_args()
    chosen = {
        broker: [c for c in cases if re.search(arguments.only, label(broker, *c))]
        for broker, cases in CASES.items()
    }
    setups = [s for s in pacing.SETUPS if re.search(arguments.only, s.label)]
    if not any(chosen.values()) and not setups:
        parser.error("no case matches")
    # A background job ignores SIGINT, and so would the canaries that it has to stop.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    is_judged = not any(chosen.values()) or check_verdicts(chosen, arguments.watch)
    is_measured = not setups or measure_pacing(setups)
    return 0 if is_judged and is_measured else 1


if __name__ == "__main__":
    sys.exit(main())
