# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""rabbit_faults.py PROGRAM [MESSAGES KILLS RESTARTS]

Redrives a default quorum DLQ through the command line while the program is killed, its connections are cut and the
broker crashes. Like an impatient operator, it resends every unknown outcome. Then pika counts what the queues hold.
A smaller round follows with paced runs and a consumer, in which the broker stays up.
"""

import json
import os
import random
import subprocess
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from delay_relay import delay_relay
from rabbit_vhost import Vhost, message, wait_for

SOURCE, DLQ = "orders", "orders.dlq"


class Operator:
    def __init__(self, program, vhost, port, home, is_paced):
        self.program, self.vhost, self.home = program, vhost, home
        self.env = {k: v for k, v in os.environ.items() if not k.startswith("XDG_")}
        self.env |= {
            "HOME": home,
            "DLO_USER": vhost.user,
            "DLO_PASSWORD": vhost.password,
        }
        self.broker = [
            "--url",
            f"amqp://127.0.0.1:{port}/{vhost.name}",
            "--option",
            f"managementUrl={vhost.management_url}",
        ]
        self.pace = ["--paced"] * is_paced
        self.reported = set()

    def start(self, *words, output=subprocess.DEVNULL):
        errors = None if os.environ.get("VERBOSE") else subprocess.DEVNULL
        command = [self.program, *words, "--json"]
        return subprocess.Popen(
            command, env=self.env, cwd=self.home, stdout=output, stderr=errors
        )

    def run(self, *words):
        output, _ = self.start(*words, output=subprocess.PIPE).communicate(timeout=600)
        return [json.loads(line) for line in output.splitlines()]

    def open_entries(self):
        return [
            row
            for row in self.run("journal", "--unfinished", "--limit", "100000")
            if "entry" in row
        ]

    def start_redrive(self):
        """Resolves what the last fault left open, then resumes the run or plans a new one."""
        wait_for(
            lambda: self.vhost.unacked(DLQ) == 0, "the broker to take its messages back"
        )
        if self.open_entries():
            self.run("resolve", "--all", *self.broker)
        if left := self.open_entries():
            self.reported |= {fingerprint(row["letter"]) for row in left}
            self.run("resolve", "--all", "--as", "not-sent", *self.broker)
        if runs := [row for row in self.run("runs", "--unfinished") if "run" in row]:
            return self.start("resume", str(runs[0]["run"]), *self.broker)
        self.run(
            "plan",
            DLQ,
            "plan.jsonl",
            "--overwrite",
            "--action",
            "republish",
            "--failure-limit=0",  # and unpaced, unless the run has --paced
            *self.broker,
        )
        return self.start(
            "redrive", "plan.jsonl", "--run", "--rate", "1000", *self.pace, *self.broker
        )


def fingerprint(letter):
    return letter["rowId"].split("-")[0]


class Shop(Vhost):
    def __init__(self):
        super().__init__()
        self.consumed = []  # message IDs

    def consume(self):
        self.channel.basic_consume(
            SOURCE,
            lambda _, __, properties, ___: self.consumed.append(properties.message_id),
            auto_ack=True,
        )


def arrived(vhost):
    waiting = vhost.channel.queue_declare(SOURCE, passive=True).method.message_count
    vhost.connection.process_data_events(0)
    return waiting + len(vhost.consumed)


def run_until(process, vhost, goal, seconds):
    """Returns whether the process is still running."""
    deadline = time.monotonic() + seconds
    while (
        process.poll() is None and arrived(vhost) < goal and time.monotonic() < deadline
    ):
        time.sleep(0.002)
    return process.poll() is None


def inject_faults(operator, faults, messages, rng):
    vhost, injected = operator.vhost, Counter()
    for done, fault in enumerate(faults):
        process = operator.start_redrive()
        before = arrived(vhost)
        share = max(1, (messages - before) // (len(faults) - done + 5))
        # Some faults strike by time, so that they also hit the search and the renewals.
        seconds = rng.uniform(0.05, 0.5) if rng.random() < 0.25 else 120
        if run_until(process, vhost, before + rng.randint(1, share), seconds):
            injected[fault] += 1
            if fault == "cuts":
                vhost.close_connections()
            elif fault == "restarts":
                vhost.restart(kill=True)
            if fault != "kills":
                # A run that survives must leave messages for the remaining faults.
                run_until(process, vhost, arrived(vhost) + 1, 60)
        process.kill()
        process.wait()
    return injected


def measure(program, messages, kills, restarts, is_paced):
    seed = int(os.environ.get("DLO_FAULT_SEED") or random.getrandbits(32))
    rng = random.Random(seed)
    faults = ["kills"] * kills + ["cuts"] * (kills // 5) + ["restarts"] * restarts
    rng.shuffle(faults)
    with (
        Shop() as vhost,
        tempfile.TemporaryDirectory() as home,
        delay_relay(vhost.server.settings["amqpPort"], 0.05) as port,
    ):
        user = {"password": vhost.password, "tags": "monitoring"}  # for transactions
        vhost.api("PUT", f"users/{vhost.user}", user)
        vhost.declare_dlq(SOURCE, DLQ, "quorum")
        originals = [
            message(f'{{"n":{n}}}', message_id=str(n), delivery_mode=2)
            for n in range(messages)
        ]
        vhost.dead_letter(SOURCE, DLQ, originals)
        if is_paced:
            vhost.consume()
        operator = Operator(program, vhost, port, home, is_paced)
        ids = {
            fingerprint(row): row["messageId"]
            for row in operator.run("list", DLQ, *operator.broker)
            if "rowId" in row
        }
        if len(ids) != messages:
            sys.exit(f"rabbit_faults: {len(ids)} of {messages} messages were listed")

        injected = inject_faults(operator, faults, messages, rng)
        for _ in range(4):
            if vhost.total(DLQ):
                operator.start_redrive().wait(timeout=600)

        left = vhost.take(DLQ)
        copies = Counter(
            item.properties.message_id for item in vhost.take(SOURCE) + left
        )
        arrived(vhost)  # collects the last deliveries
        copies.update(vhost.consumed)
        doubled = {each for each, count in copies.items() if count > 1}
        figures = {
            "seed": seed,
            **injected,
            "left_in_dlq": len(left),
            "lost": messages - len(copies),
            "doubled": len(doubled),
            "doubled_unreported": len(
                doubled - {ids.get(each) for each in operator.reported}
            ),
        }
        for name, value in figures.items():
            print(f"rabbit_{'paced_' * is_paced}fault_{name}: {value}", flush=True)


def main():
    program = os.path.abspath(sys.argv[1])
    messages, kills, restarts = map(int, sys.argv[2:] or (5000, 50, 3))
    measure(program, messages, kills, restarts, is_paced=False)
    measure(program, messages // 2, (kills + 1) // 2, 0, is_paced=True)


if __name__ == "__main__":
    main()
