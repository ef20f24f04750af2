# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applications that never stand still: 50 live messages a second, and an unrelated failure every two seconds."""

import itertools
import json
import math
import queue
import secrets
import threading
import time
from collections import Counter, defaultdict

from consumer_case import ProgramCase, records

TICK, LIVE_PER_TICK, TICKS_PER_FAILURE = 0.1, 5, 20
BATCH, CANARY = 5, 2
PACED_BATCH, FIRST_STEP, CUSTOMERS = 50, 10, 6
PATIENCE = 400  # seconds
# Keeps the tests short. ./dev bench busy uses the defaults.
RETRY_TIME = ("--retry-time", "8")


class BusyCase(ProgramCase):
    """A broker adds connect(), send(orders) and consume(), which run on one thread. consume() calls handle().

    dead_payloads() returns the payloads in the DLQ.
    """

    keeps_order = True

    def start_traffic(self):
        self.attempts, self.processed = Counter(), Counter()
        # How many orders of a batch the dependency accepts, if not all.
        self.capacity = {"unrelated": 0}
        self.accepted, self.outbox = defaultdict(list), queue.SimpleQueue()
        self.stopping, self.failure = threading.Event(), None
        thread = threading.Thread(target=self.work)
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(self.stopping.set)

    def connect(self):
        pass

    def disconnect(self):
        pass

    def work(self):
        try:
            self.connect()
            started = time.monotonic()
            for tick in itertools.count():
                if self.stopping.wait(started + tick * TICK - time.monotonic()):
                    break
                self.consume()
                kinds = ["live"] * LIVE_PER_TICK
                kinds += ["unrelated"] * (tick % TICKS_PER_FAILURE == 0)
                orders = [{"batch": kind} for kind in kinds]
                while not self.outbox.empty():
                    orders.append(self.outbox.get())
                self.send([{"id": secrets.token_hex(6)} | each for each in orders])
            self.disconnect()
        except Exception as error:  # noqa: BLE001 - the test's thread raises it
            self.failure = error

    def handle(self, payload):
        order = json.loads(payload)
        batch = order["batch"]
        works = self.processed[batch] < self.capacity.get(batch, math.inf)
        if works and "n" in order:
            self.accepted[batch].append(order["n"])
        (self.processed if works else self.attempts)[batch] += 1
        return works

    def await_count(self, counter, batch, count):
        def reached():
            if self.failure:
                raise self.failure
            return counter[batch] >= count

        self.wait_for(reached, f"{count} of {batch}")

    def plan_batch(self, is_fixed, orders=({},) * BATCH):
        batch = secrets.token_hex(4)
        self.capacity[batch] = 0
        for each in orders:
            self.outbox.put({"batch": batch} | each)
        self.await_count(self.attempts, batch, len(orders) * self.tries)

        def plan():
            options = ("--action", "republish", "--filter", f'$.batch = "{batch}"')
            self.command(
                "plan", self.dlq, "p", "--overwrite", *options, exit_codes=range(11)
            )
            return (self.program.home / "p").exists() and (
                self.program.home / "p"
            ).read_text().count('"rowId"') == len(orders)

        (self.program.home / "p").unlink(missing_ok=True)
        self.wait_for(plan, "the dead letters")
        if is_fixed:
            del self.capacity[batch]
        return batch

    def canary(self, is_fixed):
        """Whether it did what it should, by the consumer's counts, and what the program said."""
        batch = self.plan_batch(is_fixed)
        canary = ("--canary", str(CANARY), "--canary-wait", "8", *RETRY_TIME)
        run = self.command(
            "redrive",
            "p",
            "--run",
            "--json",
            *canary,
            exit_codes=range(11),
            timeout=PATIENCE,
        )
        total = records(run.stdout)[-1]["sum"]
        said = f"{total}\n{run.stderr}"
        if is_fixed and run.returncode == 0:
            self.await_count(self.processed, batch, BATCH)
            return self.processed[batch] == BATCH, said
        is_paused = self.attempts[batch] == (BATCH + CANARY) * self.tries
        return not is_fixed and total["halt"] == "canary-died" and is_paused, said

    def verify(self, code):
        result = self.command(
            *("verify", "--json", "--wait", "300", *RETRY_TIME),
            exit_codes=(code,),
            timeout=PATIENCE,
        )
        *failures, last = records(result.stdout)
        [run, *_] = records(self.program.run("runs", "--json").stdout)
        self.assertEqual(run["verification"]["state"], last["verification"]["state"])
        return last["verification"]["state"], failures


class BusyChecks:
    def test_healthy_canary_passes_and_the_run_holds(self):
        self.assertTrue(*self.canary(is_fixed=True))
        self.assertEqual(self.verify(0), ("held", []))

    def test_failing_canary_pauses_and_verify_names_the_messages(self):
        self.assertTrue(*self.canary(is_fixed=False))
        state, failures = self.verify(6)
        self.assertEqual((state, len(failures)), ("failed-again", CANARY))
        for each in failures:
            self.assertIn(self.error, each["failedAgain"]["error"])

    def test_paced_run_pauses_in_an_outage_and_finishes_after_it(self):
        numbers = range(PACED_BATCH)
        orders = [{"n": n, "customer": f"c{n % CUSTOMERS}"} for n in numbers]
        batch = self.plan_batch(is_fixed=False, orders=orders)
        self.capacity[batch] = FIRST_STEP
        process = self.program.start(
            *("redrive", "p", "--run", "--retry-for", "3m", "--retry-time", "2"),
            *self.connection,
        )
        said = ""
        while "Waiting for recovery" not in said:
            said += process.stdout.readline() or self.fail(f"it did not pause:\n{said}")
        returned = self.attempts[batch] // self.tries - PACED_BATCH
        self.assertEqual(self.processed[batch], FIRST_STEP, said)
        self.assertIn(returned, range(1, PACED_BATCH - FIRST_STEP), said)

        del self.capacity[batch]
        said += process.stdout.read()
        self.assertEqual(process.wait(), 0, said)
        self.await_count(self.processed, batch, PACED_BATCH)
        # A further copy would be ahead of the live messages that follow.
        self.await_count(self.processed, "live", self.processed["live"] + 50)
        self.assertEqual(
            [each for each in self.dead_payloads() if batch in each], [], said
        )
        key = (lambda n: n % CUSTOMERS) if self.keeps_order else None
        self.assertEqual(
            sorted(self.accepted[batch], key=key), sorted(numbers, key=key), said
        )
