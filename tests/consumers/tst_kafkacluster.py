# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""On a Kafka of three nodes, the destination's leader changes during a run."""

import itertools
import os
import signal
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from consumer_case import order, records
from kafka_case import KafkaCase, record, spring_headers
from kafka_server import Server

COUNT = 600


class LeaderChange(KafkaCase):
    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        nodes = []
        for name in "123":
            nodes.append(Server.create(folder / name, os.getpid(), cluster=nodes))
            cls.addClassCleanup(nodes[-1].stop)
        cls.server, cls.leader, cls.follower = nodes

    def log_size(self, node):
        logs = node.folder.glob(f"data/{self.source}-?/*.log")
        return sum(log.stat().st_size for log in logs)

    def stop_leader(self, kill=False):
        """While a follower is paused, records reach the next leader but cannot be acknowledged."""
        self.wait_for(lambda: self.log_size(self.follower), "the first copy")
        follower = int((self.follower.folder / "server.pid").read_text())
        # A follower that is paused just after it has stored a copy holds up the next one, so it is paused repeatedly.
        signals = itertools.cycle(5 * [signal.SIGSTOP] + [signal.SIGCONT])

        def paused_behind():
            os.kill(follower, sent := next(signals))
            behind = self.log_size(self.server) > self.log_size(self.follower)
            return behind and sent == signal.SIGSTOP

        try:
            self.wait_for(paused_behind, "a copy that is not acknowledged")
            self.leader.stop(kill)
        finally:
            os.kill(follower, signal.SIGCONT)

    def has_given_up_a_send(self):
        entries = records(self.program.run("journal", "--json").stdout)
        return any(each["step"] in ("failed", "unknown") for each in entries)

    def outage(self):
        self.stop_leader()
        self.wait_for(self.has_given_up_a_send, "a send to time out", interval=1)
        self.leader.resume()

    def check(self, fault, replicas_needed=1):
        self.call("createReplicatedTopic", self.dlq, 3, [1])
        self.call("createReplicatedTopic", self.source, 3, [2, 1, 3])
        self.call("setConfig", self.source, {"min.insync.replicas": replicas_needed})
        self.addCleanup(self.leader.resume)
        self.assertEqual(self.call("leaders", self.source), [2, 2, 2])
        dead = [
            record(order(n), spring_headers(self.source, n % 3, n // 3))
            | {"key": b"customer-%d" % (n % 3)}
            for n in range(COUNT)
        ]
        self.kafka.produce(self.dlq, dead)
        self.plan("--rate", "50")

        with ThreadPoolExecutor() as pool:
            stopped = pool.submit(fault)
            run = self.command(
                "redrive", "plan.jsonl", "--run", "--json", exit_codes=(0, 3, 6, 7)
            )
            stopped.result()
        self.assertEqual(self.call("leaders", self.source), [1, 1, 1])
        if run.returncode:
            self.leader.resume()
            self.call("awaitReplicas", self.source)
            self.command("resolve", "--all")
        if self.program.run("runs", "--unfinished", exit_codes=(0, 6)).returncode:
            self.command("resume", str(records(run.stdout)[-1]["sum"]["run"]))

        stored = self.stored()
        for partition in range(3):
            numbers = [value["n"] for where, value in stored if where == partition]
            self.assertEqual(numbers, list(range(partition, COUNT, 3)))
        self.assertEqual(self.letters(), [])

    def test_leader_crashes(self):
        self.check(lambda: self.stop_leader(kill=True))

    def test_leader_shuts_down(self):
        self.check(self.stop_leader)

    def test_new_leader_has_the_copy_but_cannot_acknowledge_it(self):
        self.check(self.outage, replicas_needed=3)


if __name__ == "__main__":
    unittest.main()
