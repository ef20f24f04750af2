# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applications that never stand still: 50 live messages a second, and an unrelated failure every two seconds."""

import itertools
import json
import queue
import secrets
import threading
import time
from collections import Counter

from consumer_case import ProgramCase, records

TICK, LIVE_PER_TICK, TICKS_PER_FAILURE = 0.1, 5, 20
BATCH, CANARY = 5, 2
PATIENCE = 400  # seconds
# Keeps the tests short. ./dev bench busy uses the defaults.
RETRY_TIME = ("--retry-time", "8")


class BusyCase(ProgramCase):
    """A broker adds connect(), send(orders) and consume(), which run on one thread. consume() calls handle()."""

    def start_traffic(self):
        self.attempts, self.processed = Counter(), Counter()
        self.broken, self.outbox = set(), queue.SimpleQueue()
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
                while not self.outbox.empty():
                    kinds.append(self.outbox.get())
                self.send([{"id": secrets.token_hex(6), "batch": k} for k in kinds])
            self.disconnect()
        except Exception as error:  # noqa: BLE001 - the test's thread raises it
            self.failure = error

    def handle(self, payload):
        batch = json.loads(payload)["batch"]
        works = batch != "unrelated" and batch not in self.broken
        (self.processed if works else self.attempts)[batch] += 1
        return works

    def await_count(self, counter, batch, count):
        def reached():
            if self.failure:
                raise self.failure
            return counter[batch] >= count

        self.wait_for(reached, f"{count} of {batch}")

    def plan_batch(self, is_fixed):
        batch = secrets.token_hex(4)
        self.broken.add(batch)
        for _ in range(BATCH):
            self.outbox.put(batch)
        self.await_count(self.attempts, batch, BATCH * self.tries)

        def plan():
            options = ("--action", "republish", "--filter", f'$.batch = "{batch}"')
            self.command(
                "plan", self.dlq, "p", "--overwrite", *options, exit_codes=range(11)
            )
            return (self.program.home / "p").exists() and (
                self.program.home / "p"
            ).read_text().count('"rowId"') == BATCH

        (self.program.home / "p").unlink(missing_ok=True)
        self.wait_for(plan, "the dead letters")
        if is_fixed:
            self.broken.remove(batch)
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
