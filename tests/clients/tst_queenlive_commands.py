# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands on the real Queen. Queen's client makes the dead letters and receives the copies."""

import json
import os
import time
import unittest
import uuid

from program import Program
from queen_server import Server, chosen_executable
from queen_tenant import Tenant

UNLISTABLE = ('{"big":1e400}', "[" * 200 + "]" * 200, "[" * 125 + "]" * 125)


def only_on_queen_1(reason):
    return unittest.skipIf(chosen_executable(), f"only Queen 1 {reason}")


def numbered(count, first=0):
    return [(f"t{n}", f'{{"n":{n},"version":7}}') for n in range(first, first + count)]


class QueenCase(unittest.TestCase):
    def setUp(self):
        self.program = Program(self)

    def use_shared_server(self):
        self.queen = self.enterContext(Tenant())
        self.broker = (
            "--url",
            self.queen.server.url,
            "--option",
            f"tenant={self.queen.id}",
        )

    def use_own_server(self, **environment):
        server = Server.create(
            self.program.home / "queen", os.getpid(), environment=environment
        )
        self.addCleanup(server.remove)
        self.queen = self.enterContext(Tenant(server))
        self.broker = ("--url", server.url)

    def dlo(self, *words, code=0):
        return self.program.run(*words, *self.broker, exit_codes=(code,))

    def rows(self, *words, code=0):
        return [
            json.loads(line)
            for line in self.dlo(*words, "--json", code=code).stdout.splitlines()
        ]

    def plan(self, action, *options, code=0):
        self.dlo(
            "plan",
            "orders",
            "plan.jsonl",
            "--overwrite",
            "--action",
            action,
            *options,
            code=code,
        )

    def preflight(self, *options, code=0):
        dry_run = ("redrive", "plan.jsonl", "--dry-run", *options)
        return self.rows(*dry_run, code=code)[-1]["preflight"]

    def finding_codes(self):
        return [each["code"] for each in self.preflight()["findings"]]

    def redrive(self, *options, code=0):
        return self.dlo("redrive", "plan.jsonl", "--run", *options, code=code)

    def arrived(self):
        return [message["data"] for message in self.queen.arrived("orders")]


class SharedServerTest(QueenCase):
    def setUp(self):
        super().setUp()
        self.use_shared_server()

    def test_old_and_repeated_events_are_left_out(self):
        def event(name, order, status):
            fields = {"eventId": name, "orderId": f"ORD-{order}", "status": status}
            return json.dumps(fields)

        paid = [event(f"e{n}", 100 + n, "PAID") for n in range(4)]
        self.queen.dead_letter("orders", "p", zip("abcd", paid, strict=True))
        later = [event("e4", 100, "CANCELLED"), paid[1], event("e5", 200, "PAID")]
        self.queen.push("orders", "p", zip("xyz", later, strict=True))
        self.queen.acknowledge(self.queen.pop("orders", "p", "billing", 3), "billing")
        self.plan("republish")
        counts = {
            each["code"]: each["count"] for each in self.preflight(code=6)["findings"]
        }
        self.assertEqual((counts["newer-record"], counts["original-and-copy"]), (1, 1))
        self.redrive(code=6)
        arrived = [json.loads(each)["eventId"] for each in self.arrived()]
        self.assertEqual(arrived, ["e2", "e3"])

    def test_generated_id_of_an_entity_identifies_its_events(self):
        ids = [str(uuid.uuid4()) for _ in range(3)]
        paid = [(each, json.dumps({"id": each, "status": "paid"})) for each in ids]
        self.queen.dead_letter("orders", "p", paid)
        cancelled = json.dumps({"id": ids[0], "status": "cancelled"})
        self.queen.push("orders", "p", [("later", cancelled)])
        self.plan("republish", "--allow", "overtakes")
        counts = {
            each["code"]: each["count"] for each in self.preflight(code=6)["findings"]
        }
        self.assertEqual(counts["newer-record"], 1)

    def test_producers_envelope_that_resembles_queens(self):
        # Imported late, because it loads an older typing_extensions than the Queen client needs.
        from encrypted_orders import KEY, Envelope

        form = Envelope("iv encrypted authTag", nonce_size=16)
        self.queen.dead_letter("orders", "p", [("t", form.seal(b'{"qty":5}').decode())])
        self.program.env["DLO_DECRYPTION_KEYS"] = KEY.hex()
        (self.program.home / "fix").write_text('{"qty":6}')
        self.plan("republish", "--merge-patch", "fix")
        self.redrive()
        self.assertEqual(form.open(self.arrived()[-1].encode()), b'{"qty":6}')

    def test_dlq_that_is_turned_off_is_not_ok(self):
        self.queen.push("orders", "p", numbered(1))
        check = ("check", "orders", "--critical", "5")
        self.dlo(*check)
        off = {"deadLetterQueue": False, "dlqAfterMaxRetries": False}
        self.queen.configure("orders", off)
        self.assertIn("reach no DLQ", self.dlo(*check, code=3).stdout)

    def test_canary_in_a_partition_that_nobody_has_read(self):
        self.queen.dead_letter("orders", "p", numbered(3))
        self.plan("republish", "--to-queue", "orders", "--to-partition", "new")
        paused = self.redrive("--canary", "1", "--canary-wait", "1", "--json", code=6)
        self.assertIn("not-consumed", paused.stderr)
        self.assertEqual(len(self.queen.dead_ids("orders")), 2)

    def reuse_an_id(self):
        self.queen.configure("orders", {"dedupWindowSeconds": 0})
        for payload in ('{"n":0,"bad":1}', '{"n":1}'):
            self.queen.dead_letter("orders", "p", [("t", payload)])

    def test_shared_id_is_done_only_after_its_delete(self):
        self.reuse_an_id()
        (self.program.home / "fix").write_text('[{"op":"remove","path":"/bad"}]')
        self.plan("republish", "--json-patch", "fix")
        for mode in ("--dry-run", "--run"):
            rows = self.rows("redrive", "plan.jsonl", mode, code=7)
            outcomes = [row["outcome"] for row in rows[:-1]]
            self.assertEqual(outcomes, ["refused", "sent-not-removed"])
            if mode == "--dry-run":
                found = [each["code"] for each in rows[-1]["preflight"]["findings"]]
                self.assertIn("removal-deferred", found)
        self.assertEqual(len(self.queen.dead_ids("orders")), 2)
        self.plan("republish")
        self.redrive(code=6)
        self.assertFalse(self.queen.dead_ids("orders"))
        self.assertEqual(self.arrived(), ['{"n":0}', '{"n":1}'])

    def test_omitted_payloads_are_not_taken_for_one_message(self):
        options = {"dedupWindowSeconds": 0, "encryptionEnabled": True}
        self.queen.configure("orders", options)
        self.queen.dead_letter("orders", "p", [("t", '{"n":0}')])
        self.queen.dead_letter("orders", "p", [("t", '{"n":1}')], groups=("audit",))
        self.queen.dead_letter(
            "orders", "p", [("u", "{}")], groups=("audit", "billing")
        )
        self.plan("republish", "--keep-original", "--all-copies")
        if self.queen.server.has_database:
            self.assertIn("original-and-copy", self.finding_codes())
        else:  # its rows have message IDs, which tell the messages apart
            dry_run = ("redrive", "plan.jsonl", "--dry-run", "--all-copies")
            self.assertEqual(self.rows(*dry_run)[-1]["sum"]["done"], 4)
        self.plan("republish", "--keep-original")
        self.assertNotIn("original-and-copy", self.finding_codes())
        self.redrive()
        self.assertEqual(self.arrived(), ['{"n":0}', '{"n":1}', "{}"])

    def test_resume_between_two_messages_with_one_id(self):
        self.reuse_an_id()
        self.plan("republish")
        self.redrive("--canary", "1", "--canary-wait", "1", code=7)
        self.assertEqual(
            self.rows("resume", "1", "--canary", "0")[-1]["sum"]["done"], 2
        )
        self.assertFalse(self.queen.dead_ids("orders"))
        self.assertEqual(len(self.arrived()), 2)

    def test_resume_keeps_sent_dead_letters_selected(self):
        self.queen.configure("orders", {"dedupWindowSeconds": 0})
        for n, name in enumerate("tuvt"):
            self.queen.dead_letter(
                "orders", "p", [(name, str(n))], groups=("audit", "billing")
            )
        self.plan("republish")
        canary = ("--canary", "3", "--canary-wait", "1")
        paused = self.redrive(*canary, "--side-effects", "skip", code=7)
        self.assertIn("1 duplicate", paused.stdout + paused.stderr)
        resumed = self.dlo("resume", "1", "--canary", "0", "--json", code=6)
        self.assertNotIn("overtake", resumed.stderr)
        self.assertFalse(self.queen.dead_ids("orders"))
        self.assertEqual(self.arrived(), ["0", "1", "2", "3"])

    def test_resume_does_not_overtake_kept_originals(self):
        self.queen.dead_letter("orders", "p", numbered(3))
        self.plan("republish", "--keep-original")
        self.redrive("--canary", "1", "--canary-wait", "1", code=6)
        resumed = self.dlo("resume", "1", "--canary", "0", "--json")
        self.assertNotIn("overtake", resumed.stderr)
        self.assertEqual(len(self.arrived()), 3)

    def test_resume_does_not_send_what_was_left_out(self):
        self.queen.dead_letter(
            "orders", "p", [("s", "{}")], groups=("audit", "billing")
        )
        self.queen.dead_letter("orders", "p", numbered(4))
        self.plan(
            "republish",
            "--group",
            "billing",
            "--side-effects",
            "skip",
            "--allow",
            "all-groups",
            "--allow",
            "overtakes",
        )
        self.redrive("--canary", "2", "--canary-wait", "1", code=6)
        self.assertNotIn("refused", self.program.run("runs").stdout)
        total = self.rows("resume", "1", "--canary", "0")[-1]["sum"]
        self.assertEqual((total["done"], total["matched"]), (4, 4))
        self.assertEqual(self.queen.dead_ids("orders"), ["s", "s"])

    def test_order_against_another_group_is_checked_or_reported(self):
        self.queen.dead_letter("orders", "p", numbered(2), groups=("audit", "billing"))
        self.plan("republish", "--group", "billing")
        self.assertNotIn("order-unchecked", self.finding_codes())
        self.queen.dead_letter("orders", "p", numbered(1, 2), groups=("audit",))
        self.queen.dead_letter("orders", "p", numbered(1, 3), groups=("billing",))
        for action in ("republish", "replay", "push"):
            self.plan(action, "--group", "billing", "--allow", "all-groups")
            if self.queen.server.has_database:
                self.assertIn("order-unchecked", self.finding_codes())
            else:  # its offsets show that t3 would overtake t2
                found = {
                    each["code"]: each["count"]
                    for each in self.preflight(code=6)["findings"]
                }
                self.assertNotIn("order-unchecked", found)
                self.assertIn("overtakes", found, action)

    @only_on_queen_1("omits rows from its list")
    def test_unlistable_letters_cost_only_themselves(self):
        bad = [(f"bad{n}", text) for n, text in enumerate(UNLISTABLE * 2)]
        good = [*numbered(6), ("null", "null"), ("deep", "[" * 124 + "]" * 124)]
        self.queen.dead_letter("other", "p", numbered(1))
        self.queen.dead_letter("orders", "p", good[:3] + bad[:1] + good[3:] + bad[1:])
        self.assertEqual(len(self.rows("list", "other")), 1)
        self.assertEqual(
            {row["queue"]: row["deadLetters"] for row in self.rows("queues")},
            {"orders": 14, "other": 1},
        )
        self.assertRegex(
            self.dlo("list", "orders", code=6).stderr, "6 rows .* bad0, bad1"
        )

        self.plan("republish", code=6)
        self.assertIn("may-overtake", json.dumps(self.preflight()))
        self.redrive()
        self.assertEqual(self.arrived(), [text for _, text in good])
        self.assertEqual(self.queen.dead_ids("orders"), [name for name, _ in bad])

    @only_on_queen_1("omits rows from its list")
    def test_unlistable_letter_is_not_deleted_with_another_of_its_id(self):
        self.queen.configure("orders", {"dedupWindowSeconds": 0})
        self.queen.dead_letter("orders", "p", [("t0", UNLISTABLE[0])])
        self.queen.dead_letter("orders", "p", numbered(1))
        self.plan("republish", code=6)
        self.redrive(code=5)
        self.plan("replay", code=6)
        self.redrive("--side-effects", "force", code=6)
        self.assertEqual(self.queen.dead_ids("orders"), ["t0", "t0"])

    def test_encrypted_queue_is_repaired_without_plain_text_on_disk(self):
        self.queen.configure("orders", {"encryptionEnabled": True})
        self.queen.dead_letter(
            "orders", "p", [("t", '{"card":"top-secret","version":7}')]
        )
        self.assertIn("top-secret", self.dlo("show", "orders", "t").stdout)
        self.dlo("export", "orders", "export.jsonl")
        self.plan("replay")
        self.assertEqual(self.preflight()["mayBeRounded"], 0)
        self.program.repair("orders", {"version": 3}, self.broker)
        self.assertEqual(self.arrived(), ['{"card":"top-secret","version":3}'])
        self.assertEqual(self.queen.dead_ids("orders"), [])
        for file in self.program.home.rglob("*"):
            self.assertFalse(
                file.is_file() and b"top-secret" in file.read_bytes(), file
            )

    @unittest.skipUnless(chosen_executable(), "Queen 1 cannot list such a payload")
    def test_payload_that_is_listed_as_a_string_is_not_sent_as_one(self):
        for is_encrypted in (False, True):
            self.use_shared_server()
            self.queen.configure("orders", {"encryptionEnabled": is_encrypted})
            for n, text in enumerate(UNLISTABLE):
                self.queen.dead_letter("orders", f"p{n}", [(f"t{n}", text)])
            self.plan("republish")
            self.assertIn("payload-may-be-quoted", self.redrive(code=6).stderr)
            self.assertEqual(self.queen.dead_ids("orders"), ["t0", "t1"])
            self.plan("replay")
            self.redrive()
            self.assertCountEqual(self.arrived(), UNLISTABLE)
            self.assertEqual(self.queen.dead_ids("orders"), [])

    @only_on_queen_1("lists such a payload as null")
    def test_encrypted_payload_that_lists_as_null_is_not_sent_as_null(self):
        self.queen.configure("orders", {"encryptionEnabled": True})
        self.queen.dead_letter("orders", "p", [("t", UNLISTABLE[0])])
        for action in ("replay", "republish"):
            self.plan(action)
            self.redrive(code=6)
        self.assertEqual((self.arrived(), self.queen.dead_ids("orders")), ([], ["t"]))

    def test_order_across_groups_is_kept_or_reported(self):
        self.queen.dead_letter("orders", "p", numbered(2))
        self.plan("replay")
        self.assertNotIn("order-unchecked", self.finding_codes())
        self.queen.dead_letter("orders", "p", numbered(1, 2), ["audit"])
        self.plan("replay", "--allow", "all-groups")
        if self.queen.server.has_database:
            self.assertIn("order-unchecked", self.finding_codes())
        else:
            self.assertNotIn("order-unchecked", self.finding_codes())
            self.redrive()
            self.assertEqual(self.arrived(), [text for _, text in numbered(3)])

    def test_tenants_are_separate_brokers(self):
        first = self.queen
        first.dead_letter("orders", "p", numbered(2))
        self.plan("push")
        self.use_shared_server()
        self.queen.dead_letter("orders", "p", numbered(1))
        self.assertEqual([row["deadLetters"] for row in self.rows("queues")], [1])
        self.assertIn(first.id, self.redrive(code=5).stderr)
        self.assertEqual((self.arrived(), first.arrived("orders")), ([], []))

    def test_proxy_features_are_explained(self):
        self.assertIn(
            "ignores the cluster",
            self.dlo("queues", "--option", "cluster=eu", code=5).stderr,
        )
        self.program.env |= {"DLO_USER": "a@example.org", "DLO_PASSWORD": "secret"}
        self.assertIn("no password login", self.dlo("queues", code=4).stderr)


class OwnServerTest(QueenCase):
    def test_replays_do_not_exhaust_a_small_database_pool(self):
        self.use_own_server(DB_POOL_SIZE="6")
        for n in range(40):
            self.queen.dead_letter("orders", f"p{n}", numbered(1, n))
        self.plan("replay")
        self.redrive("--unpaced", "--at-once", "32")
        self.assertEqual(self.queen.dead_ids("orders"), [])
        arrived = [json.loads(each)["n"] for each in self.arrived()]
        self.assertCountEqual(arrived, range(40))

    def test_depth_does_not_wait_for_statistics(self):
        self.use_own_server(STATS_INTERVAL_MS="3600000")
        self.queen.dead_letter("orders", "p", numbered(4))
        for command in ("queues", "groups"):
            self.assertEqual([row["deadLetters"] for row in self.rows(command)], [4])
        self.queen.api("POST", "stats/refresh")
        self.plan("replay")
        self.redrive()
        self.assertEqual([row["deadLetters"] for row in self.rows("queues")], [0])

    @only_on_queen_1("has a spool and a maintenance mode")
    def test_buffered_replay_is_resolved_when_the_copy_arrives(self):
        self.use_own_server()
        self.queen.dead_letter("orders", "p", [("t", "1")])
        self.plan("replay")
        self.queen.api("POST", "system/maintenance", {"enabled": True})
        for result in (self.redrive(code=7), self.dlo("resolve", "--all", code=7)):
            self.assertIn("only in its spool", result.stdout + result.stderr)
        self.assertEqual((self.arrived(), self.queen.dead_ids("orders")), ([], []))
        self.queen.api("POST", "system/maintenance", {"enabled": False})
        deadline = time.monotonic() + 120
        while not self.arrived():
            self.assertLess(time.monotonic(), deadline)
        self.assertIn("replay succeeded", self.dlo("resolve", "--all").stdout)
        self.assertEqual(self.arrived(), ["1"])

    def test_token_roles(self):
        self.use_own_server(JWT_ENABLED="true", QUEEN_TENANCY_HEADER="false")
        self.queen.dead_letter("orders", "p", [("t", "1")])
        token, env = self.queen.server.token, self.program.env
        self.dlo("list", "orders", code=4)
        for refused in (token("admin", seconds=-3600), token("write-only")):
            env["DLO_TOKEN"] = refused
            self.dlo("list", "orders", code=4)
        for roles, action, allowed in (
            (["read-only"], "push", False),
            (["read-only", "unrelated"], "push", False),
            (["read-only", "write-only"], "republish", False),
            (["read-only", "write-only"], "push", True),
        ):
            env["DLO_TOKEN"] = token("admin")
            self.plan(action)
            env["DLO_TOKEN"] = token(*roles)
            self.assertEqual(len(self.rows("list", "orders")), 1)
            self.redrive(code=0 if allowed else 4)
            self.assertEqual(
                (len(self.arrived()), self.queen.dead_ids("orders")), (allowed, ["t"])
            )
        env["DLO_TOKEN"] = token("read-write")
        self.plan("delete", "--reason", "sent")
        self.redrive()
        self.assertEqual(self.queen.dead_ids("orders"), [])
        tenant = ("--option", "tenant=00000000-0000-0000-0000-000000000002")
        self.assertIn("ignores the tenant", self.dlo("queues", *tenant, code=5).stderr)


if __name__ == "__main__":
    unittest.main()
