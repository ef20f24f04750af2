# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""queen_faults.py PROGRAM SERVER_FOLDER [MESSAGES KILLS RESTARTS]

Republishes a DLQ through the command line while the program is killed, and Queen crashes, with its database if it has one.
The link has 50 ms per round trip, so pushes carry many items.
Every unknown outcome is sent again, and the queue does not deduplicate. Then Queen's client counts what arrived.
A smaller round follows with paced runs and a consumer, in which the broker stays up.
"""

import contextlib
import json
import os
import random
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from delay_relay import delay_relay
from queen_server import Server
from queen_tenant import Tenant

QUEUE, PARTITIONS = "orders", 16


class Operator:
    def __init__(
        self,
        program: str,
        url: str,
        home: str,
        is_paced: bool,
        action: Sequence[str] = ("republish",),
    ) -> None:
        """`action` is the plan's, followed by its options."""
        self.program, self.home, self.action = program, home, action
        self.broker = ("--url", url)
        self.pace = ["--paced"] * is_paced
        self.reported: set[str] = set()

    def start(
        self, *words: str, output: int = subprocess.DEVNULL
    ) -> subprocess.Popen[bytes]:
        errors = None if os.environ.get("VERBOSE") else subprocess.DEVNULL
        env = {"HOME": self.home, "LC_ALL": "C.UTF-8"}
        return subprocess.Popen(
            [self.program, *words, "--json"],
            env=env,
            cwd=self.home,
            stdout=output,
            stderr=errors,
        )

    def rows(self, key: str, *words: str) -> list[Any]:
        output, _ = self.start(*words, output=subprocess.PIPE).communicate(timeout=600)
        return [row for row in map(json.loads, output.splitlines()) if key in row]

    def start_resume(self) -> subprocess.Popen[bytes] | None:
        """Resolves what the last fault left open, then resumes the run, if that is unfinished."""
        self.start("resolve", "--all", *self.broker).wait()
        if left := self.rows("entry", "journal", "--unfinished", "--limit", "100000"):
            self.reported |= {row["letter"]["transactionId"] for row in left}
            self.start("resolve", "--all", "--as", "not-sent", *self.broker).wait()
        if runs := self.rows("run", "runs", "--unfinished"):
            return self.start("resume", str(runs[0]["run"]), *self.broker)
        return None

    def start_redrive(self, *selection: str) -> subprocess.Popen[bytes]:
        """Resumes the last run, or plans a new one."""
        if resumed := self.start_resume():
            return resumed
        self.start(
            "plan",
            QUEUE,
            "plan.jsonl",
            "--overwrite",
            "--action",
            *self.action,
            *selection,
            "--failure-limit=0",  # and unpaced, unless the run has --paced
            *self.broker,
        ).wait()
        return self.start("redrive", "plan.jsonl", "--run", *self.pace, *self.broker)


def depth(queen: Tenant) -> int:
    return int(
        queen.api("GET", f"status/queues/{QUEUE}")["totals"]["messages"]["deadLetter"]
    )


def run_until(process: subprocess.Popen[bytes], queen: Tenant, goal: int) -> bool:
    """Returns whether the process is still running."""
    deadline = time.monotonic() + 60
    while (
        process.poll() is None and depth(queen) > goal and time.monotonic() < deadline
    ):
        time.sleep(0.005)
    return process.poll() is None


def inject_faults(
    operator: Operator, queen: Tenant, faults: list[str], rng: random.Random
) -> Counter[str]:
    injected: Counter[str] = Counter()
    for done, fault in enumerate(faults):
        process = operator.start_redrive()
        left = depth(queen)
        share = max(1, left // (len(faults) - done + 5))
        if run_until(process, queen, left - rng.randint(1, share)):
            injected[fault] += 1
            if fault == "restarts":
                queen.server.stop(kill=True)
                queen.server.resume()
                run_until(process, queen, depth(queen) - 1)
        process.kill()
        process.wait()
    return injected


@contextlib.contextmanager
def consumer(queen: Tenant) -> Iterator[None]:
    def work() -> None:
        options = (
            f"consumerGroup=billing&batch=1000&partitions={PARTITIONS}&autoAck=true"
        )
        while not ending.wait(0.05):
            queen.api("GET", f"pop/queue/{QUEUE}?{options}")

    ending, thread = threading.Event(), threading.Thread(target=work)
    thread.start()
    try:
        yield
    finally:
        ending.set()
        thread.join()


def measure(
    server: Server, messages: int, kills: int, restarts: int, is_paced: bool
) -> None:
    seed = int(os.environ.get("DLO_FAULT_SEED") or random.getrandbits(32))
    rng = random.Random(seed)
    faults = ["kills"] * kills + ["restarts"] * restarts
    rng.shuffle(faults)
    with (
        Tenant(server) as queen,
        tempfile.TemporaryDirectory() as home,
        delay_relay(server.settings["port"], 0.05) as port,
    ):
        if is_paced:  # the first round has used the queue
            queen.api("DELETE", f"resources/queues/{QUEUE}")
        queen.configure(QUEUE, {"dedupWindowSeconds": 0})
        for first in range(PARTITIONS):
            numbers = range(first, messages, PARTITIONS)
            queen.dead_letter(QUEUE, f"p{first}", [(str(n), str(n)) for n in numbers])
        operator = Operator(
            os.path.abspath(sys.argv[1]), f"http://127.0.0.1:{port}", home, is_paced
        )

        with consumer(queen) if is_paced else contextlib.nullcontext():
            injected = inject_faults(operator, queen, faults, rng)
            for _ in range(4):
                if depth(queen):
                    operator.start_redrive().wait(timeout=600)

        left = queen.dead_ids(QUEUE)
        copies = Counter([each["data"] for each in queen.arrived(QUEUE)] + left)
        doubled = {each for each, count in copies.items() if count > 1}
        figures = {
            "seed": seed,
            **injected,
            "left_in_dlq": len(left),
            "lost": messages - len(copies),
            "doubled": len(doubled),
            "doubled_unreported": len(doubled - operator.reported),
        }
        for name, value in figures.items():
            print(f"queen_{'paced_' * is_paced}fault_{name}: {value}", flush=True)


def main() -> None:
    server = Server(Path(sys.argv[2]))
    messages, kills, restarts = map(int, sys.argv[3:] or ("5000", "50", "3"))
    measure(server, messages, kills, restarts, is_paced=False)
    measure(server, messages // 2, (kills + 1) // 2, 0, is_paced=True)


if __name__ == "__main__":
    main()
