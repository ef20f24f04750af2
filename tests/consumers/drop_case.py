# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A republish with default settings over a link with 50 ms per round trip, which drops once."""

import json
import os
import random
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

from consumer_case import TIMEOUT, ProgramCase, records
from dropping_link import DroppingLink

ANY_OUTCOME = (0, 3, 6, 7)


def name_of(n):
    return f"parcel-{n}-of-many"


def body(n):
    return json.dumps({"n": n, "name": name_of(n), "note": "x" * 300})


def number(text):
    return json.loads(text)["n"]


class DropCase(ProgramCase):
    """A subclass connects through `link`, and has these methods:

    fill()      makes `count` dead letters; number n is in lane n % lanes
    arrived()   the numbers that a consumer of the destination has received
    dead()      the numbers that are still in the DLQ
    consume()   starts a consumer of the destination, which a paced run waits for
    """

    count, lanes, round_trip = 200, 1, 0.05

    def setUp(self):
        super().setUp()
        self.link = self.enterContext(DroppingLink(self.round_trip))

    def run_until(self, n, *markers, options=()):
        """Starts the run, and holds it within the copy of n, or at the `markers` after that."""
        self.plan()
        self.link.hold_at(name_of(n).encode(), *markers)
        pool = self.enterContext(ThreadPoolExecutor())
        words = ("redrive", "plan.jsonl", "--run", *options, *self.connection)
        self.process = self.program.start(*words)
        self.output = pool.submit(self.process.stdout.read)
        self.assertTrue(self.link.reached.wait(TIMEOUT))

    def drop(self, **options):
        self.link.cut(**options)
        self.link.restore()
        return self.await_end()

    def await_end(self):
        output = self.output.result(TIMEOUT)
        self.assertIn(self.process.wait(), (*ANY_OUTCOME, 130, -9), output[-4000:])
        return output

    def unfinished(self):
        words = ("journal", "--unfinished", "--json", "--limit", "100000")
        output = self.program.run(*words, exit_codes=ANY_OUTCOME).stdout
        return [row for row in records(output) if "entry" in row]

    def unknown(self):
        return [row["entry"] for row in self.unfinished() if row["step"] == "unknown"]

    def resolve(self):
        return self.command("resolve", "--all", exit_codes=ANY_OUTCOME).stdout

    def resume(self):
        words = ("runs", "--unfinished", "--json")
        if self.program.run(*words, exit_codes=(0, 6)).returncode:
            self.command("resume", "1", exit_codes=ANY_OUTCOME, timeout=600)

    def finish(self):
        """Resolves and resumes without deciding anything. Returns what went wrong, by the broker's state."""
        self.resolved = self.resolve()
        by_hand = bool(self.unfinished())
        if not by_hand:
            self.resume()
        arrived, dead = self.arrived(), self.dead()
        lanes = [[n for n in arrived if n % self.lanes == i] for i in range(self.lanes)]
        return Counter(
            by_hand=int(by_hand),
            lost=self.count - len({*arrived, *dead}),
            doubled=len(arrived) - len(set(arrived)),
            out_of_order=sum(lane != sorted(lane) for lane in lanes),
            left_in_dlq=0 if by_hand else len(dead),
        )

    def assert_finishes(self):
        self.assertEqual(self.finish(), Counter(), self.resolved[-2000:])

    def drop_at_random(self, rng, first=0, is_paced=False):
        """Within a copy, or up to two round trips later."""
        self.fill()
        if is_paced:
            self.consume()
        self.run_until(rng.randrange(first, self.count), options=["--paced"] * is_paced)
        if rng.random() < 0.7:
            self.link.released.set()
            time.sleep(rng.uniform(0, 0.1))
        self.drop()

    def check_seeded_drop(self):
        rng = random.Random(int(os.environ.get("DLO_FAULT_SEED") or 1))
        self.drop_at_random(rng, first=self.count // 2)
        self.assert_finishes()
