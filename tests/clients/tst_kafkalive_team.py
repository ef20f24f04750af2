# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two people with a data folder each, and no shared ledger, redrive the same records."""

import json
import time
import unittest

from java_case import JavaClientCase, decoded
from program import Program


class TeamTest(JavaClientCase):
    def setUp(self):
        super().setUp()
        self.source, self.dlq = self.create("orders", "orders-dlt")
        self.broker = ("--url", f"kafka://{self.kafka.bootstrap}")
        self.ann, self.bob = Program(self), Program(self)

    def dead_letter(self, n, headers=()):
        failure = {
            "topic": self.source,
            "partition": n % 3,
            "offset": n,
            "exception.message": "boom",
        }
        return {
            "partition": 0,
            "key": b"%d" % n,
            "value": b'{"n":%d}' % n,
            "headers": [
                *headers,
                *(
                    {"name": "__connect.errors." + name, "value": str(value).encode()}
                    for name, value in failure.items()
                ),
            ],
        }

    def fill(self, count):
        self.kafka.produce(self.dlq, [self.dead_letter(n) for n in range(count)])

    def plan(self, person, *options):
        action = ("--overwrite", "--action", "republish")
        person.run("plan", self.dlq, "p", *action, *options, *self.broker)

    def execute(self, person, *options, code=0):
        result = person.run("redrive", "p", *options, *self.broker, exit_codes=(code,))
        return result.stdout + result.stderr

    def values(self, topic=None):
        found = [json.loads(each[2]) for each in self.copies(topic or self.source)]
        return sorted(found, key=lambda value: value["n"])

    def first_copy_headers(self, topic):
        return [
            {"name": each["name"], "value": decoded(each["value"])}
            for each in self.call("records", topic)[0]["headers"]
        ]

    def test_older_plan_skips_what_a_colleague_has_fixed(self):
        self.fill(30)
        self.plan(self.bob)
        quiet = self.execute(self.bob, "--dry-run", "--json")
        self.assertNotRegex(quiet, "already-redriven|redrives-unchecked")
        (self.ann.home / "fix").write_text('{"fixed":true}')
        self.plan(self.ann, "--merge-patch", "fix")
        start = time.time()
        self.execute(self.ann, "--run")
        fixed = [{"n": n, "fixed": True} for n in range(30)]

        for mode in ("--dry-run", "--run"):
            self.assertRegex(
                self.execute(self.bob, mode, code=6),
                f"redriven 30 message.* to .{self.source}. at .*\\d\\d:\\d\\d",
            )
        output = self.execute(self.bob, "--run", "--json", code=6)
        rows = [json.loads(line) for line in output.splitlines()]
        times = [row["earlier"]["atMs"] for row in rows if "earlier" in row]
        self.assertEqual(len(times), 30)
        self.assertTrue(all(start <= each / 1000 <= time.time() for each in times))
        self.assertEqual(self.values(), fixed)

        self.execute(self.bob, "--run", "--yes-sent-before")
        self.assertEqual(len(self.values()), 60)

    def test_only_the_rest_is_sent(self):
        self.fill(5)
        self.plan(self.ann, "--id", "0:2")
        self.execute(self.ann, "--run")
        self.plan(self.bob, "--id", "0:2")
        self.assertIn("--yes-sent-before", self.execute(self.bob, "--run", code=6))
        self.plan(self.bob)
        self.execute(self.bob, "--run", code=6)
        self.assertEqual(self.values(), [{"n": n} for n in range(5)])

    def test_copies_behind_many_newer_records_are_found(self):
        self.fill(30)
        self.plan(self.bob)
        self.plan(self.ann)
        self.execute(self.ann, "--run")
        live = [{"partition": n % 2, "value": b"live"} for n in range(30_000)]
        self.kafka.produce(self.source, live)
        self.execute(self.bob, "--run", code=6)
        self.assertEqual(self.values(), [{"n": n} for n in range(30)])

    def test_copy_that_failed_again_is_sent(self):
        self.fill(1)
        self.plan(self.ann)
        self.execute(self.ann, "--run")
        again = self.dead_letter(0, self.first_copy_headers(self.source))
        self.kafka.produce(self.dlq, [again])
        self.plan(self.bob, "--id", "0:1")
        self.assertNotIn("already-redriven", self.execute(self.bob, "--run", "--json"))
        self.assertEqual(self.values(), [{"n": 0}, {"n": 0}])

    def test_only_committed_copies_count(self):
        self.fill(1)
        [other] = self.create("other")
        self.plan(self.ann, "--to-queue", other)
        self.execute(self.ann, "--run")
        copy = self.dead_letter(0) | {"headers": self.first_copy_headers(other)}
        self.plan(self.bob)

        self.call("produce", self.source, [copy], "Open")
        self.assertIn(
            "redrives-unchecked", self.execute(self.bob, "--dry-run", "--json")
        )
        self.call("endTransaction", False)
        self.assertEqual(self.values(), [])
        self.assertNotIn("already-redriven", self.execute(self.bob, "--run", "--json"))
        self.assertEqual(self.values(), [{"n": 0}])

        [third] = self.create("third")
        self.call("produce", third, [copy], "Commit")
        self.assertEqual(self.values(third), [{"n": 0}])
        eve = Program(self)
        self.plan(eve, "--to-queue", third)
        self.assertIn("already-redriven", self.execute(eve, "--run", "--json", code=6))
        self.assertEqual(self.values(third), [{"n": 0}])

    def test_unreadable_destination_is_a_note(self):
        self.fill(1)
        self.kafka.produce(self.source, [{"partition": 0, "value": b"live"}])
        for topic, operation in ((self.dlq, "READ"), (self.source, "WRITE")):
            self.call("allow", "TOPIC", topic, [operation], "pw")
        self.bob.env |= {"DLO_USER": self.prefix + "user", "DLO_PASSWORD": "pw"}
        self.broker = (
            f"--url=kafkas://127.0.0.1:{self.kafka.settings['saslPort']}",
            "--option=saslMechanism=SCRAM-SHA-512",
            f"--ca-file={self.kafka.folder / 'ca.pem'}",
        )
        self.plan(self.bob)
        self.assertRegex(
            self.execute(self.bob, "--dry-run", "--json"),
            '"redrives-unchecked","level":"info"',
        )
        self.execute(self.bob, "--run")
        self.assertEqual(self.values(), [{"n": 0}])


if __name__ == "__main__":
    unittest.main()
