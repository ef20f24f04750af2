# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""compare.py PROGRAM [SETUP ...]

The program with its default settings beside a small script, over a link with 50 ms per round trip. The ratios are of
serial round trips. The servers are named by the environment, as for the live tests.
"""

import itertools
import json
import os
import subprocess
import sys
import tempfile
import time

from ezgh_setup import Ezgh
from kafka_setup import Kafka
from link import ROUND_TRIP, Link
from queen_setup import Queen
from rabbit_setup import RabbitClassic, RabbitQuorum
from setups import BULK, DEEP
from sqs_setup import Sqs, SqsFifo

SETUPS = {
    "queen": Queen,
    "rabbit_classic": RabbitClassic,
    "rabbit_quorum": RabbitQuorum,
    "kafka": Kafka,
    "sqs": Sqs,
    "sqs_fifo": SqsFifo,
    "ezgh": Ezgh,
}


class Comparison:
    def __init__(self, name, setup, home):
        self.name, self.setup, self.home = name, setup, home
        self.first_row = None
        self.ratios = {}

    def note_row(self):
        self.first_row = self.first_row or self.setup.link.trips

    def command(self, *arguments):
        env = {"HOME": self.home, "LC_ALL": "C.UTF-8"} | self.setup.env
        with tempfile.TemporaryFile("w+") as errors:
            with subprocess.Popen(
                [self.setup.program, *arguments, "--json", *self.setup.address],
                env=env | {"AWS_EC2_METADATA_DISABLED": "true"},
                cwd=self.home,
                stdout=subprocess.PIPE,
                stderr=errors,
            ) as process:
                rows = [self.note_row() or line for line in process.stdout]
            errors.seek(0)
            assert process.returncode == 0, (arguments, rows[-1:], errors.read()[-999:])
        return [json.loads(line) for line in rows]

    def measure(self, work):
        """Returns its round trips, its seconds and its result."""
        time.sleep(4 * ROUND_TRIP)  # what is still in the link would count
        self.setup.link.trips, self.first_row = 0, None
        started = time.monotonic()
        result = work()
        return self.setup.link.trips, time.monotonic() - started, result

    def report(self, figure, ours, theirs):
        self.ratios[figure] = ours / theirs
        print(f"{self.name}_{figure}_trips: {ours}")
        print(f"{self.name}_{figure}_script_trips: {theirs}")
        print(f"{self.name}_{figure}_ratio: {ours / theirs:.2f}", flush=True)

    def compare_reads(self):
        setup = self.setup
        *_, rows = self.measure(lambda: self.command("list", setup.deep))
        assert len(rows) == DEEP
        first_row, tenth = self.first_row, rows[9]
        trips, _, [shown] = self.measure(
            lambda: self.command("show", setup.deep, tenth["rowId"])
        )
        assert shown["rowId"] == tenth["rowId"]
        self.measure(lambda: setup.read(DEEP, self.note_row))
        self.report("first_row", first_row, self.first_row)
        if setup.shows_tenth:
            self.report("show", trips, self.measure(setup.show_tenth)[0])

    def redrive(self, work):
        setup = self.setup
        setup.fill_bulk()
        trips, seconds, _ = self.measure(work)
        arrived = setup.arrived()
        assert sorted(arrived) == list(range(BULK)), len(arrived)
        for _, chain in itertools.groupby(
            sorted(arrived, key=setup.chain_of), setup.chain_of
        ):
            assert all(one < other for one, other in itertools.pairwise(chain))
        return trips, seconds

    def compare_redrives(self):
        options = ("--action", "republish", "--unpaced", *self.setup.plan_options)

        def plan_and_run():
            self.command("plan", self.setup.bulk, "plan.jsonl", *options)
            self.command("redrive", "plan.jsonl", "--run")

        def one_command():
            self.command("redrive", "--queue", self.setup.bulk, *options, "--run")

        trips, seconds = self.redrive(plan_and_run)
        script_trips = self.redrive(self.setup.redrive)[0]
        self.report("redrive", trips, script_trips)
        print(f"{self.name}_redrive_s: {seconds:.1f}")
        self.home = tempfile.mkdtemp(dir=self.home)  # without that journal
        trips, seconds = self.redrive(one_command)
        self.report("direct", trips, script_trips)
        print(f"{self.name}_direct_s: {seconds:.1f}")

    def time_check(self):
        pattern = self.setup.add_healthy_topics(300)
        _, seconds, [result] = self.measure(
            lambda: self.command("check", pattern, "--warning", "0")
        )
        assert len(result["check"]["queues"]) == 15
        print(f"remote_check_s: {seconds:.1f}")


def main():
    worst = {}
    for name in sys.argv[2:] or SETUPS:
        with (
            SETUPS[name](Link(), os.path.abspath(sys.argv[1])) as setup,
            tempfile.TemporaryDirectory() as home,
        ):
            setup.start()
            comparison = Comparison(name, setup, home)
            comparison.compare_reads()
            comparison.compare_redrives()
            if isinstance(setup, Kafka):
                comparison.time_check()
        for figure, ratio in comparison.ratios.items():
            worst[figure] = max(ratio, worst.get(figure, 0))
    for figure, ratio in worst.items():
        print(f"remote_{figure}_ratio: {ratio:.2f}")


if __name__ == "__main__":
    main()
