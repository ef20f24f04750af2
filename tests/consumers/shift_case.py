# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two members of a team redrive one DLQ at the same time, through kills and crashes of the team's database."""

import functools
import json
import os
import random
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

from consumer_case import TIMEOUT, ProgramCase, records
from dropping_link import DroppingLink
from program import Program
from team_server import DAY, NIGHT, team_server

# Also "refused" and "not found", as when the colleague has everything.
ANY_OUTCOME = (0, 3, 5, 6, 7, 10)
KILLED = -9
SEED = int(os.environ.get("DLO_FAULT_SEED") or 1)
ROUNDS = int(os.environ.get("DLO_FAULT_ROUNDS") or 6)


def order_id(n):
    return f"ORD-{n:05}"


def body(n):
    return json.dumps({"orderId": order_id(n), "n": n, "note": "x" * 300})


def number(text):
    return json.loads(text)["n"]


class Shift:
    """A member who reaches the broker through a link of their own, and so by another address than the colleague."""

    def __init__(self, case, role):
        self.case, self.role = case, role
        self.program = Program(case)
        self.program.env |= case.team.environment(role) | {
            name: value for name, value in case.program.env.items() if name != "HOME"
        }
        self.link = case.enterContext(DroppingLink(0))
        self.connection = case.connect(self.link.to)
        self.process = None

    def note(self, words, code, output):
        self.case.log.append(
            f"{self.role}: {' '.join(words)} -> {code}\n{output[-700:]}"
        )

    def run(self, *words, exit_codes=ANY_OUTCOME):
        done = self.program.run(*words, exit_codes=exit_codes)
        self.note(words, done.returncode, done.stderr)
        return done

    def command(self, *words, **options):
        return self.run(*words, *self.connection, **options)

    def join(self):
        self.case.team.join(self.program, self.role)

    def plan(self, *options):
        """No consumer is running, so a paced run would wait."""
        words = ("plan", self.case.dlq, "plan.jsonl", "--overwrite", "--unpaced")
        self.command(*words, "--action", self.case.action, *options)

    def start(self, n):
        """Starts the plan. The link will hold the copy of n."""
        self.link.released.clear()
        self.link.hold_at(order_id(n).encode())
        words = ("redrive", "plan.jsonl", "--run", *self.connection)
        self.process = self.program.start(*words)
        self.output = self.case.pool.submit(self.process.stdout.read)

    def is_held(self):
        """Waits until it is held or has ended."""

        def is_still():
            for other in self.case.shifts:
                if other is not self and other.link.reached.is_set():
                    self.case.expire_holds(other)
            return self.link.reached.is_set() or self.output.done()

        self.case.wait_for(is_still, "the run")
        return self.link.reached.is_set()

    def end(self, fault=None):
        """With "lost" and "arrived" the program is killed, and that is what becomes of the held request."""
        self.link.markers = ()
        if fault:
            self.process.kill()
            self.process.wait()
        if fault == "lost":
            self.link.cut()
        self.link.released.set()
        output = self.output.result(TIMEOUT)
        self.note(("redrive", fault or "released"), self.process.wait(), output)
        self.case.assertIn(self.process.returncode, (*ANY_OUTCOME, KILLED), output)
        self.link.restore()
        self.link.reached.clear()
        if self.process.returncode == KILLED:
            self.case.expire_holds(self)
            self.case.age_requests(self)

    def rows(self, *words):
        output = self.run(*words, "--json").stdout
        return records(output)

    def recover(self):
        """As the program advises. Where it cannot know an outcome, the user asks the consumer."""
        if self.command("resolve", "--all").returncode:
            answers = {"sent": [], "not-sent": []}
            with self.case.lock:
                arrived = set(map(order_id, self.case.arrived()))
            for row in self.rows("journal", "--unfinished"):
                if row.get("step") == "unknown":
                    answer = "sent" if row["name"] in arrived else "not-sent"
                    answers[answer].append(str(row["entry"]))
            for answer, entries in answers.items():
                if entries:
                    self.command("resolve", *entries, "--as", answer)
        for row in self.rows("runs", "--unfinished"):
            self.command("resume", str(row["run"]))


class ShiftCase(ProgramCase):
    """A subclass has these methods:

    connect(relay)   the arguments of a connection; relay(port) gives the port to use
    fill(numbers)    makes these dead letters
    arrived()        the numbers that a consumer of the destination has received
    left()           what is still open in the DLQ, or how much
    """

    action, batch = "republish", 30
    claims_messages = True  # rather than the whole DLQ

    def start_shifts(self):
        self.rng, self.log, self.count = random.Random(SEED), [f"seed {SEED}"], 0
        self.lock = threading.Lock()
        self.team = self.enterContext(team_server())
        self.pool = ThreadPoolExecutor(4)
        self.addCleanup(self.pool.shutdown)
        self.shifts = [Shift(self, DAY), Shift(self, NIGHT)]
        self.both(Shift.join)

    def expire_holds(self, shift):
        """Spares the wait until the broker shows again what a held or killed program has read."""

    def age_requests(self, shift):
        """Spares most of the wait for a killed program's requests that may be in flight."""

    def both(self, work):
        return list(self.pool.map(work, self.shifts))

    def story(self):
        return "\n".join(self.log)[-30000:]

    def add_batch(self):
        numbers = range(self.count, self.count + self.batch)
        self.fill(numbers)
        self.count += self.batch
        return numbers

    def finish(self):
        """Both clear what is left at the same time, until the DLQ is empty."""

        def is_cleared():
            self.both(Shift.recover)
            if not self.left():
                return True
            words = ("redrive", "--queue", self.dlq, "--run", "--unpaced")
            self.rng.choice(self.shifts).command(*words, "--action", self.action)
            return not self.left()

        try:
            self.wait_for(is_cleared, "an empty DLQ")
        except AssertionError as error:
            error.add_note(self.story())
            raise

    def assert_each_arrived_once(self):
        arrived = Counter(self.arrived())
        self.assertEqual(sorted(arrived), list(range(self.count)), self.story())
        doubled = {order_id(n) for n, times in arrived.items() if times > 1}
        for shift in self.shifts if doubled else ():
            rows = shift.rows("journal", "--limit", "100000")
            doubled -= {row["name"] for row in rows if row["mayHaveArrivedTwice"]}
        self.assertEqual(doubled, set(), self.story())


class ShiftChecks:
    def test_overlapping_runs_through_kills_and_a_crash(self):
        self.start_shifts()
        numbers = self.add_batch()
        first, second = self.rng.sample(self.shifts, 2)
        most = self.batch * 2 // 3
        first.plan("--filter", f"/n < {most}")
        second.plan()

        first.start(self.rng.choice(numbers[most // 2 : most]))
        self.assertTrue(first.is_held(), self.story())
        second.start(self.rng.choice(numbers[most:]))
        sends_the_rest = second.is_held()
        self.team.crash()
        first.end("arrived")
        second.end("arrived")
        self.assertEqual(sends_the_rest, self.claims_messages, self.story())
        self.team.start()
        self.team.age_heartbeats()

        # Only the claims say that the first may have sent these.
        second.command("redrive", "plan.jsonl", "--run", exit_codes=(5, 6, 7))
        self.finish()
        self.assert_each_arrived_once()

    def test_storm(self):
        self.start_shifts()
        for _ in range(ROUNDS):
            numbers = self.add_batch()
            for shift in self.shifts:
                first = self.rng.choice(numbers[: self.batch // 2])
                last = self.rng.choice(numbers[self.batch // 2 :])
                part = ("--filter", f"/n >= {first} /n <= {last}")
                shift.plan(*self.rng.choice(((), part)))
            for _ in range(2):  # the second time with a plan that is out of date
                self.storm_once(numbers)
            if self.rng.random() < 0.5:
                self.rng.choice(self.shifts).recover()
        self.finish()
        self.assert_each_arrived_once()

    def storm_once(self, numbers):
        rng = self.rng
        for shift in rng.sample(self.shifts, 2):
            shift.start(rng.choice(numbers))
            if rng.random() < 0.3:
                shift.is_held()
        if rng.random() < 0.2:  # while they check or claim
            self.team.crash()
            self.team.start()
        self.both(Shift.is_held)
        steps = [
            functools.partial(shift.end, rng.choice((None, "lost", "arrived")))
            for shift in self.shifts
        ]
        steps += [self.team.crash] * (rng.random() < 0.6)
        for step in rng.sample(steps, len(steps)):
            step()
        self.team.start()
        if rng.random() < 0.5:
            self.team.age_heartbeats()
