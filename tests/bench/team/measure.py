# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""measure.py [redrive|find|members ...]

What a team costs, with its database 50 ms away per round trip. DLO_PROGRAM and the servers are named by the environment,
as for the live tests. The constants below name the variables that set other sizes.
"""

import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor, wait

from consumed import Kafka, Queen, Rabbit
from delay_relay import delay_relay
from order_dlqs import QUEUES, order_id
from team_server import DAY, NIGHT, team_server

ROUND_TRIP = 0.05
MESSAGES = int(os.environ.get("DLO_TEAM_MESSAGES") or 500)
ACTIONS = int(os.environ.get("DLO_TEAM_ACTIONS") or 1_000_000)  # and a tenth of that
MEMBERS = int(os.environ.get("DLO_TEAM_MEMBERS") or 20)
TURNS = int(os.environ.get("DLO_TEAM_TURNS") or 3)  # at most 5
BROKERS = {"queen": Queen, "rabbit": Rabbit, "kafka": Kafka}
CHOSEN = (os.environ.get("DLO_TEAM_BROKERS") or " ".join(BROKERS)).split()

# Repeats the real events of one run. Each repetition has its own run, orders and IDs.
REPEAT = """
INSERT INTO dlo.events (who, member, computer, kind, broker, key, body)
SELECT who, member, computer, kind, broker, key || '/' || turn, CASE WHEN kind <> 'action' THEN b ELSE
    b || jsonb_build_object(
        'run', b->>'run' || '/' || turn,
        'name', lpad(((b->>'name')::int + turn * :messages)::text, 8, '0'),
        'letter_key', replace(
            replace(b->>'letter_key', split_part(b->>'letter_key', '/', 1), gen_random_uuid()::text),
            split_part(b->>'letter_key', '/', 4), gen_random_uuid()::text),
        'messageId', gen_random_uuid(),
        'new_transaction_id', gen_random_uuid(),
        'new_message_id', gen_random_uuid()) END
FROM (SELECT DISTINCT ON (kind, key) *, body::jsonb AS b FROM dlo.events
      WHERE kind IN ('run', 'action') ORDER BY kind, key, seq DESC) AS latest,
     generate_series(1, :turns) AS turn
ORDER BY turn, kind DESC, seq;
ANALYZE;
SELECT count(DISTINCT key) FROM dlo.events WHERE kind = 'action'"""


def report(name, value):
    print(f"team_{name}: {value}", flush=True)


def timed(work, *arguments):
    started = time.monotonic()
    result = work(*arguments)
    return time.monotonic() - started, result


class Person:
    def __init__(self, cleanup, orders):
        self.orders = orders
        home = cleanup.enter_context(tempfile.TemporaryDirectory())
        self.env = {"HOME": home, "LC_ALL": "C.UTF-8"} | orders.env
        self.run("connections", "add", orders.name, *orders.arguments)
        self.run("resolve", "--all")  # creates the journal

    def attempt(self, *arguments):
        return subprocess.run(
            [os.environ["DLO_PROGRAM"], *arguments],
            env=self.env,
            capture_output=True,
            text=True,
            check=False,
        )

    def run(self, *arguments):
        done = self.attempt(*arguments)
        assert done.returncode == 0, (arguments, done.stderr[-2000:])
        assert "team-unreachable" not in done.stderr, done.stderr[-2000:]
        return done.stdout

    def rows(self, *arguments):
        return [
            json.loads(line) for line in self.run(*arguments, "--json").splitlines()
        ]

    def redrive_words(self, queue):
        return ("redrive", "--queue", self.orders.dlq(queue), "--run", "--json")

    def redrive(self, queue, *options):
        """Returns the seconds."""
        self.orders.fail(queue, range(MESSAGES))
        self.orders.work(queue)
        with ThreadPoolExecutor() as pool:
            run = pool.submit(timed, self.run, *self.redrive_words(queue), *options)
            while wait([run], 0.1).not_done:
                self.orders.work(queue)
        seconds, _ = run.result()
        assert self.orders.arrived(queue) == list(map(order_id, range(MESSAGES)))
        return seconds


class Office(contextlib.ExitStack):
    """A team's database at a distance."""

    def __init__(self):
        super().__init__()
        self.team = self.enter_context(team_server())
        self.port = self.far(self.team.port)

    def far(self, port):
        return self.enter_context(delay_relay(port, ROUND_TRIP))

    def join(self, person, role):
        return self.team.join(person, role, self.port)


def compare_redrives(name, broker, is_far, options):
    with Office() as office:
        orders = office.enter_context(broker(office.far) if is_far else broker())
        alone, member = Person(office, orders), office.join(Person(office, orders), DAY)
        queues = iter(QUEUES)
        turns = [
            (
                alone.redrive(next(queues), *options),
                member.redrive(next(queues), *options),
            )
            for _ in range(TURNS)
        ]
        shared = "SELECT count(DISTINCT key) FROM dlo.events WHERE kind = 'action'"
        assert office.team.query(shared) == [str(TURNS * MESSAGES)]
    without, within = map(statistics.median, zip(*turns, strict=True))
    report(f"{name}_alone_s", f"{without:.2f}")
    report(f"{name}_member_s", f"{within:.2f}")
    report(f"{name}_ratio", f"{within / without:.2f}")
    return within / without


def redrive():
    """The worst ratio of the brokers. They are 50 ms away too, unless the name says "local"."""
    for pace, options in (("", ()), ("_unpaced", ("--unpaced",))):
        for place, is_far in (("", True), ("_local", False)):
            ratios = [
                compare_redrives(f"{name}{place}{pace}", BROKERS[name], is_far, options)
                for name in CHOSEN
            ]
            report(f"redrive{place}{pace}_ratio", f"{max(ratios):.2f}")


def find():
    """Of an order that a colleague redrove long ago, on a local Queen."""
    with contextlib.ExitStack() as cleanup:
        people = {}
        for count in (ACTIONS // 10, ACTIONS):
            office = cleanup.enter_context(Office())
            orders = office.enter_context(Queen())
            office.join(Person(office, orders), DAY).redrive(QUEUES[0], "--unpaced")
            turns = count // MESSAGES - 1
            [made] = office.team.query(REPEAT, messages=MESSAGES, turns=turns)
            assert int(made) == (turns + 1) * MESSAGES, made
            people[count] = person = Person(office, orders)
            seconds, _ = timed(office.join, person, NIGHT)
            report(f"catch_up_{count}_s", f"{seconds:.1f}")

        def search(person):
            seconds, rows = timed(person.rows, "find", order_id(ACTIONS // 20))
            assert (rows[0]["state"], rows[0]["who"]) == ("redriven", DAY), rows[0]
            return seconds

        for count, person in people.items():
            report(f"first_find_{count}_s", f"{search(person):.2f}")
        turns = [list(map(search, people.values())) for _ in range(2 * TURNS + 1)]
    medians = list(map(statistics.median, zip(*turns, strict=True)))
    for count, seconds in zip(people, medians, strict=True):
        report(f"find_{count}_s", f"{seconds:.2f}")
    report("find_growth", f"{medians[1] / medians[0]:.2f}")


def members():
    """Each redrives a DLQ of their own on a local Kafka, all at once."""
    with Office() as office, ThreadPoolExecutor(MEMBERS) as pool:
        jobs = []
        for n in range(MEMBERS):
            if n % len(QUEUES) == 0:
                orders = office.enter_context(Kafka())
            queue = QUEUES[n % len(QUEUES)]
            orders.fail(queue, range(MESSAGES))
            jobs.append((office.join(Person(office, orders), f"member-{n}"), queue))

        def work(job):
            person, queue = job
            return person.attempt(*person.redrive_words(queue), "--unpaced")

        seconds, results = timed(lambda: list(pool.map(work, jobs)))
        failures = [done for done in results if done.returncode]
        arrived = [person.orders.arrived(queue) for person, queue in jobs]
        entries = jobs[0][0].rows("journal", "--limit", str(2 * MEMBERS * MESSAGES))
    faults = {
        "failures": len(failures),
        "duplicates": sum(len(each) - len(set(each)) for each in arrived),
        "not_arrived": sum(MESSAGES - len(set(each)) for each in arrived),
        "not_in_history": MEMBERS * MESSAGES - len(entries),
    }
    report("members", MEMBERS)
    report("members_s", f"{seconds:.1f}")
    for name, count in faults.items():
        report(f"members_{name}", count)
    assert not any(faults.values()), [done.stderr[-500:] for done in failures]


if __name__ == "__main__":
    parts = {part.__name__: part for part in (redrive, find, members)}
    for name in sys.argv[1:] or parts:
        parts[name]()
