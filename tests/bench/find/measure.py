# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""measure.py

Times `find` over 30 DLQs of 1,000 orders, with 50 ms per round trip, beside a script that reads them in turn.
DLO_PROGRAM and the servers are named by the environment, as for the live tests.
"""

import contextlib
import itertools
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from delay_relay import delay_relay
from order_dlqs import QUEUES, order_id
from peers import Kafka, Queen, Rabbit

ROUND_TRIP, DEPTH, TURNS, FIRST = 0.05, 1000, 3, 1_000_000
WANTED = order_id(FIRST + 8812)
# A child inherits the peak memory of its parent, so a small process starts the program.
PEAK = (
    "import resource, subprocess, sys;"
    "subprocess.run(sys.argv[1:], check=True, stdout=subprocess.DEVNULL);"
    "print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)"
)


class Benchmark:
    def __init__(self, brokers, home):
        self.brokers, self.home, self.next_order = brokers, home, FIRST
        self.env = {}
        for broker in brokers:
            self.run(
                "connections", "add", broker.name, *broker.arguments, env=broker.env
            )
            self.env |= broker.env

    def run(self, *arguments, env=None, launcher=()):
        done = subprocess.run(
            [*launcher, os.environ["DLO_PROGRAM"], *arguments],
            env={"HOME": self.home, "LC_ALL": "C.UTF-8"}
            | (self.env if env is None else env),
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, (arguments, done.stderr[-2000:])
        return done.stdout

    def fill(self, broker, queue, count):
        for _ in range(count // DEPTH):
            broker.fail(queue, range(self.next_order, self.next_order + DEPTH))
            self.next_order += DEPTH

    def find(self, expected, *arguments):
        output = self.run("find", *arguments, "--yes", "--json")
        rows = map(json.loads, output.splitlines())
        assert [row["value"] for row in rows if row["state"] == "open"] == expected

    def find_values(self, values):
        file = Path(self.home, "values.txt")
        file.write_text("\n".join(values))
        self.find(values, "--field", "/orderId", "--values", file)

    def script(self):
        found = [each["orderId"] for b in self.brokers for each in b.payloads()]
        assert (len(found), found.count(WANTED)) == (self.next_order - FIRST, 1)

    def compare_times(self):
        values = [order_id(FIRST + 3 * n) for n in range(10_000)]
        cases = {
            "find": lambda: self.find([WANTED], WANTED),
            "find_script": self.script,
            "find_one_value": lambda: self.find_values([WANTED]),
            "find_list": lambda: self.find_values(values),
        }
        times = {name: [] for name in cases}
        for _, name in itertools.product(range(TURNS), cases):
            started = time.monotonic()
            cases[name]()
            times[name].append(time.monotonic() - started)
        median = {name: statistics.median(each) for name, each in times.items()}
        for name, seconds in median.items():
            print(f"{name}_s: {seconds:.2f}")
        print(f"find_ratio: {median['find'] / median['find_script']:.2f}")
        ratio = median["find_list"] / median["find_one_value"]
        print(f"find_list_ratio: {ratio:.2f}", flush=True)

    def peak_mib(self, broker):
        arguments = ("find", WANTED, "--yes", "--connection", broker.name)
        launcher = (sys.executable, "-c", PEAK)
        return int(self.run(*arguments, env=broker.env, launcher=launcher)) / 1024

    def compare_memory(self):
        """One DLQ grows fourfold, from a depth that fills the read buffers."""
        for broker in self.brokers:
            self.fill(broker, QUEUES[0], broker.deep - DEPTH)
            small = self.peak_mib(broker)
            self.fill(broker, QUEUES[0], 3 * broker.deep)
            name, large = type(broker).__name__.lower(), self.peak_mib(broker)
            print(f"find_{name}_rss_mib: {large:.0f}")
            print(f"find_{name}_rss_growth: {large / small:.2f}", flush=True)


def main():
    with contextlib.ExitStack() as stack:

        def relay(port):
            return stack.enter_context(delay_relay(port, ROUND_TRIP))

        brokers = [stack.enter_context(kind(relay)) for kind in (Queen, Rabbit, Kafka)]
        home = stack.enter_context(tempfile.TemporaryDirectory())
        benchmark = Benchmark(brokers, home)
        for queue, broker in itertools.product(QUEUES, brokers):
            benchmark.fill(broker, queue, DEPTH)
        benchmark.compare_times()
        benchmark.compare_memory()


if __name__ == "__main__":
    main()
