# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""kafka_faults.py PROGRAM SERVER-FOLDER [RECORDS KILLS RESTARTS]

Redrives a dead-letter topic through the command line while the program is killed and the broker crashes. After each
fault it runs `resolve --all` and resumes; it never decides an outcome itself. Then Kafka's Java client counts the copies.
A smaller round follows with paced runs and a consumer, in which the broker stays up.
"""

import json
import os
import random
import subprocess
import sys
import tempfile
import time
from base64 import b64decode
from collections import Counter
from itertools import pairwise
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from delay_relay import delay_relay
from kafka_server import Server

PARTITIONS = 4


class Operator:
    def __init__(self, program, port, home, dlq, is_paced):
        self.program, self.home, self.dlq = program, home, dlq
        self.env = {k: v for k, v in os.environ.items() if not k.startswith("XDG_")}
        self.env["HOME"] = home
        self.broker = ["--url", f"kafka://127.0.0.1:{port}"]
        self.pace = ["--paced"] * is_paced
        self.interrupted = 0

    def start(self, *words, output=subprocess.DEVNULL):
        errors = None if os.environ.get("VERBOSE") else subprocess.DEVNULL
        command = [self.program, *words, "--json"]
        return subprocess.Popen(
            command, env=self.env, cwd=self.home, stdout=output, stderr=errors
        )

    def rows(self, key, *words):
        output, _ = self.start(*words, output=subprocess.PIPE).communicate(timeout=600)
        return [row for row in map(json.loads, output.splitlines()) if key in row]

    def open_entries(self):
        return self.rows("entry", "journal", "--unfinished", "--limit", "100000")

    def open_records(self):
        return self.rows("rowId", "list", self.dlq, *self.broker)

    def resolve(self):
        if entries := self.open_entries():
            self.interrupted += len(entries)
            self.start("resolve", "--all", *self.broker).wait(timeout=600)

    def start_redrive(self):
        self.resolve()
        if runs := self.rows("run", "runs", "--unfinished"):
            return self.start("resume", str(runs[0]["run"]), *self.broker)
        self.start(
            "plan",
            self.dlq,
            "plan.jsonl",
            "--overwrite",
            "--action",
            "republish",
            "--failure-limit=0",  # and unpaced, unless the run has --paced
            *self.broker,
        ).wait()
        return self.start("redrive", "plan.jsonl", "--run", *self.pace, *self.broker)


def stored_bytes(server, topic):
    """Shows progress without a request to the broker."""
    return sum(
        file.stat().st_size
        for file in (server.folder / "data").glob(f"{topic}-[0-9]/*.log")
    )


def run_until(process, reached, seconds):
    """Returns whether the process is still running."""
    deadline = time.monotonic() + seconds
    while process.poll() is None and not reached() and time.monotonic() < deadline:
        time.sleep(0.001)
    return process.poll() is None


def inject(fault, operator, server, source, share, rng):
    """Returns whether the fault struck a running redrive."""
    process = operator.start_redrive()
    goal = stored_bytes(server, source) + rng.randint(1, share)
    # Some kills strike by time, so that they also hit the start of a run.
    seconds = rng.uniform(0.02, 0.5) if fault == "kills" and rng.random() < 0.2 else 120
    struck = run_until(process, lambda: stored_bytes(server, source) >= goal, seconds)
    if struck and fault == "restarts":
        server.stop(kill=True)
        goal = stored_bytes(server, source) + share
        server.resume()
        run_until(process, lambda: stored_bytes(server, source) >= goal, 30)
    process.kill()
    process.wait()
    return struck


def measure(program, server, records, kills, restarts, is_paced):
    seed = int(os.environ.get("DLO_FAULT_SEED") or random.getrandbits(32))
    rng = random.Random(seed)
    faults = ["kills"] * kills + ["restarts"] * restarts
    rng.shuffle(faults)
    source = f"faults{time.time_ns()}"
    dlq = f"{source}-dlt"
    for topic in (source, dlq):
        server.call("createTopic", topic, PARTITIONS, {})
    if is_paced:  # a group that has committed beyond the end is never behind
        for partition in range(PARTITIONS):
            server.call("commit", f"{source}-billing", source, partition, 10**9)
    headers = [{"name": "kafka_dlt-original-topic", "value": source.encode()}]
    originals = [
        {"key": b"%d" % n, "value": (b'{"n":%d}' % n).ljust(1024), "headers": headers}
        for n in range(records)
    ]
    server.call("produce", dlq, originals, "None")
    share = stored_bytes(server, dlq) // len(faults)

    with (
        tempfile.TemporaryDirectory() as home,
        delay_relay(server.settings["plaintextPort"], 0.05) as port,
    ):
        operator = Operator(program, port, home, dlq, is_paced)
        injected = Counter(
            fault
            for fault in faults
            if inject(fault, operator, server, source, share, rng)
        )
        for _ in range(4):
            if operator.open_records():
                operator.start_redrive().wait(timeout=600)
        operator.resolve()

        arrived = server.call("records", source)
        copies = Counter(item["key"] for item in arrived)
        figures = {
            "seed": seed,
            **injected,
            "interrupted_entries": operator.interrupted,
            "left_open": len(operator.open_records()),
            "lost": records - len(copies),
            "reordered": sum(
                a["partition"] == b["partition"]
                and int(b64decode(a["key"])) > int(b64decode(b["key"]))
                for a, b in pairwise(
                    sorted(arrived, key=lambda item: item["partition"])
                )
            ),
            "doubled": sum(count > 1 for count in copies.values()),
            "unresolved": len(operator.open_entries()),
        }
        for name, value in figures.items():
            print(f"kafka_{'paced_' * is_paced}fault_{name}: {value}", flush=True)


def main():
    program, server = os.path.abspath(sys.argv[1]), Server(Path(sys.argv[2]))
    records, kills, restarts = map(int, sys.argv[3:] or (20000, 100, 3))
    measure(program, server, records, kills, restarts, is_paced=False)
    measure(program, server, records // 2, (kills + 1) // 2, 0, is_paced=True)


if __name__ == "__main__":
    main()
