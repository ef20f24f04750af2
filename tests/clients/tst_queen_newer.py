# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queen after 1.3, which cannot be run here: the practice broker, with responses changed as in Queen's source."""

import base64
import http.client
import http.server
import json
import threading
import unittest
import urllib.parse

from program import Program

DAY_MS = 86_400_000


def b64(text):
    return base64.b64encode(text.encode()).decode()


class Relay(http.server.BaseHTTPRequestHandler):
    """Asks the test's `answer(request)` first. That gives None, or status, body and optionally headers."""

    def forward(self):
        return self.server.test.call(self.command, self.path, self.body)

    def do_GET(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.route = self.path.partition("?")[0].removeprefix("/api/v1/")
        status, body, *headers = self.server.test.answer(self) or self.forward()
        content = json.dumps(body, separators=(",", ":")).encode()
        self.send_response(status)
        for name, value in dict(*headers, **{"Content-Length": len(content)}).items():
            self.send_header(name, value)
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(content)

    do_POST = do_DELETE = do_GET

    def log_message(self, *_):
        pass


class NewerQueenTest(unittest.TestCase):
    def start(self, profile="raft-2.7"):
        self.program = Program(self)
        options = ("--profile", profile, "--letters", "0", "--no-consumers")
        self.backend = self.program.serve(
            self.program.path, "--serve-practice", "0", *options
        )
        self.answer = lambda request: None
        relay = self.enterContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), Relay)
        )
        relay.test = self
        threading.Thread(target=relay.serve_forever, args=(0.05,)).start()
        self.addCleanup(relay.shutdown)
        self.broker = ("--url", f"http://127.0.0.1:{relay.server_port}")

    def call(self, verb, path, body=None):
        connection = http.client.HTTPConnection(
            self.backend.removeprefix("http://"), timeout=120
        )
        connection.request(
            verb, path, json.dumps(body) if isinstance(body, dict) else body
        )
        response = connection.getresponse()
        content = response.read()
        connection.close()
        return response.status, json.loads(content) if content.startswith(
            (b"{", b"[", b"null")
        ) else {}

    def pop(self, queue="orders", group="billing", batch=1):
        path = f"/api/v1/pop/queue/{queue}?consumerGroup={group}&subscriptionMode=all&batch={batch}"
        return self.call("GET", path)[1].get("messages", [])

    def settle(self, status, queue="orders", group="billing", error="boom"):
        [message] = self.pop(queue, group)
        outcome = {"status": status, "consumerGroup": group, "error": error}
        self.call(
            "POST",
            "/api/v1/ack",
            {k: message[k] for k in ("transactionId", "partitionId", "leaseId")}
            | outcome,
        )

    def push(self, payload, queue="orders"):
        self.call(
            "POST", "/api/v1/push", {"items": [{"queue": queue, "payload": payload}]}
        )

    def dead_letter(self, payload, queue="orders", error="boom"):
        self.push(payload, queue)
        self.settle("dlq", queue, error=error)

    def arrived(self):
        return [message["data"] for message in self.pop(batch=100)]

    def edit(self, route, change):
        """Calls `change` with the body of each response to GET `route`."""

        def answer(request):
            status, body = request.forward()
            if (request.command, request.route) == ("GET", route):
                change(body)
            return status, body

        self.answer = answer

    def dlo(self, *words, code=0):
        return self.program.run(*words, *self.broker, exit_codes=(code,))

    def rows(self, *words):
        return [
            json.loads(line) for line in self.dlo(*words, "--json").stdout.splitlines()
        ]

    def redrive(self, action, *options, queue="orders", mode="--run", code=0):
        (self.program.home / "fix.json").write_text('{"version":3}')
        self.dlo(
            "plan", queue, "plan.jsonl", "--overwrite", "--action", action, *options
        )
        result = self.dlo("redrive", "plan.jsonl", mode, "--verbose", code=code)
        return result.stdout + result.stderr

    def dry_run(self, *arguments, **options):
        return self.redrive(*arguments, mode="--dry-run", **options)

    def verified(self, code):
        result = self.dlo("verify", "--json", "--wait", "60", code=code)
        return json.loads(result.stdout.splitlines()[-1])["verification"]

    def test_each_generation_tells_consumed_from_skipped_copies(self):
        seek = "/api/v1/consumer-groups/billing/queues/orders/seek"
        deleting = ("--delete-original", "--allow", "live-message")
        for profile in ("cpp-0.15", "pg-1.6", "raft-2.7"):
            with self.subTest(profile):
                self.start(profile)
                self.dead_letter(1)
                self.redrive("republish", *deleting)
                self.settle("completed")
                self.assertEqual(self.verified(0)["evidence"], "observed")
                self.dead_letter(2)
                self.redrive("republish", *deleting)
                self.call("POST", seek, {"toEnd": True})
                self.assertEqual(self.verified(13)["reason"], "not-consumed")

    def test_replay_of_one_row_does_not_wait_for_the_other_group(self):
        self.start()
        self.dead_letter(1)
        self.settle("dlq", group="audit")
        self.redrive("replay", "--group", "billing")
        self.settle("completed")
        self.assertEqual(self.verified(0)["evidence"], "observed")

    def test_verification_with_forbidden_routes(self):
        def forbid(*routes):
            refusal = 403, {"error": "Insufficient permissions"}
            self.answer = lambda request: refusal if request.route in routes else None

        self.start("pg-1.6")
        self.dead_letter(1)
        forbid("consumer-groups/billing")
        self.redrive("replay")
        self.settle("completed")
        self.assertIn("403", self.dlo("verify", "--wait", "0", code=13).stderr)
        forbid("resources/queues/orders")
        self.assertEqual(self.verified(0)["evidence"], "estimated")

    def test_replay_is_recommended_where_it_keeps_numbers(self):
        for profile, rounds in (
            ("pg-1.6", True),
            ("raft-2", True),
            ("raft-2.7", False),
        ):
            self.start(profile)
            self.dead_letter(12345678901234567890123)
            self.assertNotIn("rounded", self.dry_run("republish"))
            self.answer = lambda request: (
                request.route.startswith("messages/")
                and (404, {"error": "Message not found"})
            )
            self.assertEqual(
                "A replay keeps the exact numbers"
                in self.dry_run("republish", code=5 if rounds else 0),
                rounds,
                profile,
            )
            self.assertNotIn("rounded", self.redrive("replay"))
            self.assertEqual(self.arrived(), [12345678901234567890123])

    def test_payload_that_the_broker_quoted(self):
        self.start()
        self.dead_letter('{"n":1}')
        self.dead_letter('{"n":1e400}')
        self.assertIn(
            "1 payload may be JSON that the broker could not parse",
            self.redrive("republish", code=6),
        )
        self.assertEqual(self.arrived(), ['{"n":1}'])

    def test_login_and_cluster(self):
        self.start()
        self.dead_letter(1)
        login = {"email": "a+b@example.org", "password": "p&ss w+rd=ü"}

        def proxy(request):
            headers = request.headers
            if request.route == "/auth/login":
                is_form = headers["Content-Type"] == "application/x-www-form-urlencoded"
                if (
                    not is_form
                    or dict(urllib.parse.parse_qsl(request.body.decode())) != login
                ):
                    return 401, {}
                return (
                    303,
                    {},
                    {"Location": "/", "Set-Cookie": "renamed=eyJ.a.b; HttpOnly"},
                )
            if headers["Cookie"] != "renamed=eyJ.a.b":
                return 401, {"code": "unauthorized"}
            if request.command != "GET" and headers["Origin"] != self.broker[1]:
                return 403, {"code": "csrf_rejected"}
            if headers["x-queen-act-cluster"] != "eu":
                return 403, {
                    "code": "forbidden",
                    "error": "no such cluster, or no role on it",
                }
            return None

        self.answer = proxy
        self.program.env |= {
            "DLO_USER": login["email"],
            "DLO_PASSWORD": login["password"],
        }
        self.assertIn("--option cluster=", self.dlo("queues", code=4).stderr)
        self.broker += ("--option", "cluster=eu")
        self.redrive("republish")
        self.assertEqual(self.arrived(), [1])

    def test_write_that_reached_the_leader_is_sent_once(self):
        for code in ("retry", "no_leader"):
            self.start()
            self.call(
                "POST",
                "/api/v1/configure",
                {"queue": "orders", "options": {"dedupWindowSeconds": 0}},
            )
            self.dead_letter(1)
            self.answer = lambda request, code=code: (
                request.route == "push" and request.forward() and (503, {"code": code})
            )
            self.dlo("plan", "orders", "plan.jsonl", "--action", "republish")
            self.program.run(
                "redrive", "plan.jsonl", "--run", *self.broker, exit_codes=(0, 7)
            )
            self.assertEqual(self.arrived(), [1])

    def test_busy_reads_are_repeated(self):
        self.start()
        self.dead_letter(1)
        codes = ["busy", "memory_pressure"]
        self.answer = lambda request: (
            "queue=" in request.path
            and codes
            and (503, {"code": codes.pop()}, {"Retry-After": 0})
        )
        self.assertEqual((len(self.rows("list", "orders")), codes), (1, []))

    def test_pages_cut_by_size_overlap_little(self):
        self.start()
        for n in range(100):
            self.dead_letter(n)
        sent = []

        def cut(page):
            del page["messages"][21:]
            sent.extend(page["messages"])

        self.edit("dlq", cut)
        self.assertEqual(len(self.rows("list", "orders")), 100)
        self.assertLess(len(sent), 110)

    def test_order_follows_offsets(self):
        self.start()
        for n in range(11):
            self.push(n)
            self.settle("dlq" if n == 10 else "completed")
        for n in range(3):
            self.settle("dlq" if n == 2 else "completed", group="slow")
        self.edit(
            "dlq", lambda page: [row.pop("messageId") for row in page["messages"]]
        )
        self.redrive("replay", "--allow", "all-groups")
        self.assertEqual(self.arrived(), [2, 10])

    def test_listing_of_the_broker_is_imported(self):
        self.start()
        payloads = [{"n": 1}, {"n": 2}]
        for payload in payloads:
            self.dead_letter(payload)
        listing = self.call("GET", "/api/v1/dlq?queue=orders")[1]
        (self.program.home / "dump.json").write_text(json.dumps(listing, indent=2))
        self.dlo("import", "dump.json", "plan.jsonl")
        self.dlo("redrive", "plan.jsonl", "--run")
        self.assertCountEqual(self.arrived(), payloads)

    def test_selection_that_overtakes(self):
        self.start()
        for age in ("older", "newer"):
            self.dead_letter(age)
        self.assertIn("would overtake", self.dry_run("replay", "--filter", "newer"))
        self.assertNotIn("overtake", self.dry_run("replay", "--filter", "older"))

    def route_queues(self, routes):
        self.edit(
            "resources/queues",
            lambda body: [
                row.update(route=routes.get(row["name"])) for row in body["queues"]
            ],
        )

    def test_encryption_follows_sources(self):
        self.start()
        self.call(
            "POST",
            "/api/v1/configure",
            {"queue": "vault", "options": {"encryptionEnabled": True}},
        )
        hidden = {
            "a": True,
            "b": True,
            "lost": True,
            "linked": True,
            "open": False,
            "orders": False,
        }
        for queue in hidden:
            self.dead_letter("top-secret", queue)
        sources = {
            "a": ["orders", "b"],
            "b": ["vault"],
            "lost": ["missing"],
            "open": ["orders"],
        }
        routes = {
            queue: {"from": [{"queue": name} for name in names]}
            for queue, names in sources.items()
        }
        self.route_queues(routes | {"vault": {"holders": [{"queue": "linked"}]}})
        self.assertEqual(
            {
                queue: "top-secret" not in self.dlo("export", queue, "-").stdout
                for queue in hidden
            },
            hidden,
        )

    def test_reading_queue_is_repaired_through_its_source(self):
        self.start()
        for queue in ("orders", "europe", "italy"):
            self.dead_letter({"version": 7}, queue)
        self.route_queues(
            {
                "europe": {"from": [{"queue": "orders"}]},
                "italy": {"from": [{"queue": "europe", "where": "data.version = 7"}]},
            }
        )
        for action in ("republish", "replay"):
            self.assertIn(
                "would process it twice: billing (1), europe (1)",
                self.dry_run(action, queue="italy", code=5),
            )
        repair = ("republish", "--merge-patch", "fix.json", "--allow", "all-groups")
        warnings = self.redrive(*repair, queue="italy", code=5)
        self.assertIn("“italy” receives only messages where data.version = 7", warnings)
        self.redrive(*repair, "--allow", "filter-may-not-match", queue="italy")
        self.assertEqual(self.arrived(), [{"version": 3}])

    def test_filtered_group(self):
        self.start()
        self.dead_letter({"version": 7})
        self.edit(
            "consumer-groups",
            lambda rows: rows[0].update(where="data.version > 5", state="Empty"),
        )
        self.assertEqual(
            [(row["filter"], row["state"]) for row in self.rows("groups")],
            [("data.version > 5", "Empty")],
        )
        self.assertNotIn("data.version", self.dry_run("republish"))
        self.assertNotIn(
            "data.version",
            self.dry_run("replay", "--to-queue", "orders", "--to-partition", "z"),
        )
        self.assertIn(
            "where data.version > 5",
            self.dry_run("republish", "--merge-patch", "fix.json", code=5),
        )
        self.answer = lambda request: request.route == "consumer-groups" and (403, {})
        self.assertIn(
            "Not checked", self.dry_run("republish", "--merge-patch", "fix.json")
        )

    def filter_groups(self, **kinds):
        """Queen 2.10, where each group reads only the orders of one kind."""
        self.start("raft-2.10")
        self.call("POST", "/api/v1/configure", {"queue": "orders", "options": {}})
        for group, kind in kinds.items():
            where = urllib.parse.quote(f"data.kind = '{kind}'")
            query = f"consumerGroup={group}&subscriptionMode=all&where={where}"
            self.call("GET", f"/api/v1/pop/queue/orders?{query}")

    def test_filtered_group_from_alert_to_verification(self):
        self.filter_groups(billing="paid", shipping="packed")
        self.push({"kind": "packed"})
        self.settle("completed", group="shipping")
        self.dead_letter({"kind": "paid", "id": "ORD-1"})
        self.dlo("check", "--critical", "0", "--group", "billing", code=2)
        self.dlo("check", "--critical", "0", "--group", "shipping")
        for words in (("list", "orders"), ("find", "ORD-1")):
            found = self.dlo(*words, "--json").stdout
            self.assertIn('"queue":"orders"', found)
            self.assertNotIn("u0001", found)
        self.redrive("replay")  # shipping does not get this copy
        self.settle("dlq")
        self.dlo("verify", "--wait", "60", code=6)
        self.redrive("republish", "--merge-patch", "fix.json")
        self.settle("completed")
        self.assertEqual(self.verified(0)["evidence"], "observed")
        self.dlo("check", "--critical", "0")

    def test_filtered_group_delete_is_undone_through_the_source(self):
        self.filter_groups(billing="paid")
        self.dead_letter({"kind": "paid"})
        self.redrive("delete", "--reason", "test")
        self.dlo("check", "--critical", "0")
        self.dlo("trash", "1", "--plan", "restore.jsonl")
        self.dlo("redrive", "restore.jsonl", "--run")
        self.assertEqual(self.arrived(), [{"kind": "paid"}])

    def test_review_tests_each_filter(self):
        self.filter_groups(billing="paid", mail="paid", shipping="packed")
        self.push({"kind": "packed"})
        self.settle("completed", group="shipping")
        self.dead_letter({"kind": "paid"})
        self.settle("completed", group="mail")
        review = self.dry_run("replay", code=5)
        self.assertIn("process it twice: mail (1).", review)
        self.assertNotIn("shipping", review)
        (self.program.home / "kind.json").write_text('{"kind":"refunded"}')
        review = self.dry_run("republish", "--merge-patch", "kind.json", code=5)
        self.assertIn("“billing” receives only messages where", review)
        self.assertNotIn("mail", review)

    def test_message_of_two_filtered_groups_is_sent_once(self):
        self.filter_groups(billing="paid", mail="paid")
        self.dead_letter({"kind": "paid"})
        self.settle("dlq", group="mail")
        self.assertIn("1 message = 1 done", self.dry_run("replay"))

    def test_reading_queue_gets_the_copy_too(self):
        self.start()
        self.dead_letter({"version": 7})
        self.dead_letter({"version": 7}, "europe")
        for version, code in ((7, 5), (8, 0)):
            source = {"queue": "orders", "where": f"data.version = {version}"}
            self.route_queues({"europe": {"from": [source]}})
            review = self.dry_run("replay", code=code)
            self.assertEqual("twice: europe" in review, version == 7)

    def test_copy_for_a_reading_queue_is_verified_there(self):
        self.start()
        self.push(0)
        self.settle("completed")
        self.dead_letter(1, "europe")
        self.route_queues({"europe": {"from": [{"queue": "orders"}]}})
        self.redrive("replay", "--allow", "all-groups", queue="europe")
        [copy] = self.pop()
        self.call("POST", "/api/v1/ack", copy | {"status": "completed"})
        link = {"queue": "europe", "transactionId": copy["transactionId"]}
        self.call("POST", "/api/v1/push", {"items": [link | {"payload": 1}]})
        self.dlo("verify", "--wait", "0", code=12)
        self.settle("dlq", "europe")
        self.dlo("verify", "--wait", "60", code=6)

    def test_copy_that_is_deleted_with_its_original_is_reported(self):
        self.start("raft-3.0")
        item = {"queue": "orders", "transactionId": "pay-1", "payload": {"n": 1}}
        self.call("POST", "/api/v1/push", {"items": [item]})
        self.settle("dlq", error="timed out")
        self.call("POST", "/_practice/backdate", {"queue": "orders", "seconds": 3700})

        def fail_copy(request):
            if request.command == "DELETE" and request.route.endswith("/pay-1"):
                self.settle("dlq", error="timed out")

        self.answer = fail_copy
        self.assertIn("`trash ENTRY --plan FILE`", self.redrive("republish", code=6))
        self.assertEqual(len(self.rows("trash")), 2)

    def test_groups_of_a_sub_cluster_that_is_down_are_not_none(self):
        self.start("raft-3.0")
        self.dead_letter(1)
        self.broker = ("--url", self.backend)
        fault = {"fault": "sub-cluster-down", "queues": ["orders"]}
        self.call("POST", "/_practice/fault", fault)
        self.assertIn("sub-cluster", self.dlo("groups", code=3).stderr)

    def test_wide_queue_is_verified_by_offsets(self):
        self.start("raft-2.10")
        routes = []

        def widen(request):
            routes.append(request.route)
            status, body = request.forward()
            if request.route == "consumer-groups":
                body[0]["members"] = 20_000
            return status, body

        self.answer = widen
        for action in ("replay", "republish"):
            self.dead_letter(1)
            self.push(2)
            self.redrive(action)
            self.push(3)
            self.settle("completed")
            self.dlo("verify", "--wait", "0", code=12)
            self.settle("completed")
            self.assertEqual(self.verified(0)["evidence"], "observed")
            self.settle("completed")
        self.assertNotIn("consumer-groups/billing", routes)
        self.assertNotIn("resources/queues/orders", routes)

        self.dead_letter(4)
        self.redrive("replay")
        self.settle("completed")
        self.answer = lambda request: (
            (403, {}) if request.route.endswith("positions") else widen(request)
        )
        self.verified(0)
        self.assertIn("consumer-groups/billing", routes)

    def test_expiry(self):
        def lifetime(*options):
            [row] = self.rows("list", "orders", *options)
            return row.get("expiresAtMs") and row["expiresAtMs"] - row["failedAtMs"]

        for profile, expected in (("raft-2", None), ("raft-2.7", 14 * DAY_MS)):
            self.start(profile)
            self.dead_letter(1)
            self.assertEqual(lifetime(), expected)
        self.assertEqual(lifetime("--option", "dlqMaxAgeSeconds=86400"), DAY_MS)
        self.assertIsNone(lifetime("--option", "dlqMaxAgeSeconds=0"))

    def test_kafka_record_is_searched_shown_and_repaired(self):
        self.start()
        value = '{"customer":"acme", "price":1.10,"version":7}'
        record = {
            "k": b64("key-9137"),
            "v": b64(value),
            "h": [{"k": "type", "v": b64("paid")}],
            "t": 1,
        }
        self.dead_letter(record)
        self.dead_letter(record | {"other": 1})
        [row] = self.rows("list", "orders", "--filter", "/version=7")
        for search in ("acme", "key-9137", "paid"):
            self.assertIn(row, self.rows("list", "orders", "--filter", search))
        self.assertIn(
            '"customer": "acme"',
            self.dlo("show", "orders", row["transactionId"]).stdout,
        )
        self.redrive("republish", "--merge-patch", "fix.json")
        self.assertEqual(
            self.arrived(),
            [
                record | {"v": b64(value.replace("7", "3"))},
                record | {"other": 1, "version": 3},
            ],
        )

    def test_patch_prefers_the_members_of_a_kafka_value(self):
        self.start()
        self.dead_letter({"k": None, "v": b64('{"v":"alpha"}')})
        self.dead_letter({"k": "user", "v": "true"})
        self.program.repair("orders", {"v": "beta"}, self.broker)
        self.assertEqual(
            self.arrived(),
            [{"k": None, "v": b64('{"v":"beta"}')}, {"k": "user", "v": "beta"}],
        )

    def test_patch_adds_a_member_to_a_kafka_value(self):
        self.start()
        self.dead_letter({"k": None, "v": b64("{}"), "t": 1})
        self.program.repair("orders", {"v": "beta"}, self.broker)
        self.assertEqual(
            self.arrived(), [{"k": None, "v": b64('{"v":"beta"}'), "t": 1}]
        )

    def test_patch_never_damages_a_kafka_record(self):
        self.start()
        for value in (None, b64("text"), "/wD+"):
            self.dead_letter({"k": None, "v": value, "t": 1})
        for patch in ({"v": 3}, {"v": "beta"}, {"v": ""}, {"v": None}, {"t": "order"}):
            (self.program.home / "patch").write_text(json.dumps(patch))
            self.redrive("republish", "--merge-patch", "patch", code=6)
        self.assertEqual(self.arrived(), [])

    def test_patch_never_replaces_a_binary_or_null_kafka_value(self):
        self.start()
        for value in (None, b64("\0\0\0\0\7\2a"), b64("\n\3abc")):
            self.dead_letter({"k": None, "v": value, "t": 1})
        (self.program.home / "patch").write_text(json.dumps({"v": b64("text")}))
        self.redrive("republish", "--merge-patch", "patch", code=6)
        self.assertEqual(self.arrived(), [])

    def test_diff_shows_the_value_of_a_kafka_record(self):
        self.start()
        self.dead_letter({"k": None, "v": b64('{"version":7}')})
        self.dry_run("republish", "--merge-patch", "fix.json")
        self.assertIn(
            '+   "version": 3', self.dlo("redrive", "plan.jsonl", "--dry-run").stdout
        )

    def test_unknown_outcome_holds_back_its_partition(self):
        self.start()
        for n in range(3):
            self.dead_letter(n)
        answers = iter([(504, {})])
        self.answer = lambda request: request.route == "push" and next(answers, None)
        self.redrive("republish", code=7)
        self.assertEqual(self.arrived(), [])
        self.dlo("resolve", "--all")
        self.dlo("resume", "1")
        self.assertEqual(self.arrived(), [0, 1, 2])

    def republish_in_batches(self, count, on_batch, code, *options):
        """`on_batch` answers the first push with several items. Returns the number of items in each push."""
        self.start()
        for n in range(count):
            self.dead_letter(n)
        sizes = []

        def answer(request):
            if request.route != "push":
                return None
            sizes.append(len(json.loads(request.body)["items"]))
            is_first = sizes[-1] > 1 and max(sizes[:-1], default=1) == 1
            return on_batch(request) if is_first else None

        self.answer = answer
        self.redrive("republish", "--unpaced", *options, code=code)
        return sizes

    def test_one_partition_is_pushed_in_batches(self):
        sizes = self.republish_in_batches(60, lambda request: None, 0)
        self.assertEqual(self.arrived(), list(range(60)))
        self.assertLess(len(sizes), 30)

    def test_fixed_concurrency_without_order_counts_requests(self):
        options = ("--any-order", "--at-once", "8")
        self.assertEqual(self.republish_in_batches(20, None, 0, *options), [1] * 20)
        self.assertCountEqual(self.arrived(), range(20))

    def test_refused_batch_is_sent_item_by_item(self):
        self.republish_in_batches(30, lambda request: (400, {"error": "bad item"}), 0)
        self.assertEqual(self.arrived(), list(range(30)))

    def test_throttled_batch_keeps_its_place(self):
        self.republish_in_batches(30, lambda request: (429, {}), 0)
        self.assertEqual(self.arrived(), list(range(30)))

    def test_lost_response_to_a_batch(self):
        self.republish_in_batches(
            30, lambda request: request.forward() and (504, {}), 7
        )
        self.dlo("resolve", "--all")
        self.dlo("resume", "1")
        self.assertEqual(self.arrived(), list(range(30)))
        self.assertEqual(self.rows("list", "orders"), [])

    def test_partly_refused_batch_keeps_that_dead_letter(self):
        def refuse_first(request):
            refused, *rest = json.loads(request.body)["items"]
            self.refused = refused["payload"]
            status, results = self.call("POST", request.path, {"items": rest})
            return status, [{"status": "error", "error": "no"}, *results]

        self.republish_in_batches(30, refuse_first, 6)
        self.assertEqual(self.arrived(), [n for n in range(30) if n != self.refused])
        [left] = self.rows("list", "orders", "--decrypted")
        self.assertEqual(left["payload"], str(self.refused))

    def test_resolve_lists_the_dlq_once(self):
        self.start("pg-1.3")
        for n in range(12):
            self.dead_letter(n)
        self.answer = lambda request: request.command == "DELETE" and (504, {})
        self.redrive("republish", "--at-once", "12", "--any-order", code=7)
        paths = []
        self.answer = lambda request: paths.append(request.path)
        self.dlo("resolve", "--all")
        self.assertLessEqual(sum("/dlq?" in path for path in paths), 4, paths)
        self.assertEqual(self.rows("list", "orders"), [])

    def test_pending_deletes_are_completed_together(self):
        self.start()
        for n in range(6):
            self.dead_letter(n)
        self.answer = lambda request: request.command == "DELETE" and (504, {})
        self.redrive("republish", code=7)
        meeting, turns = threading.Barrier(2, timeout=60), iter([False, True, True])

        def await_another(request):
            if request.command == "DELETE" and next(turns, False):
                meeting.wait()

        self.answer = await_another
        self.dlo("resolve", "--all")
        self.assertFalse(meeting.broken)
        self.assertEqual(self.arrived(), list(range(6)))
        self.assertEqual(self.rows("list", "orders"), [])

    def test_limit_takes_the_oldest(self):
        self.start()
        for n in range(5):
            self.dead_letter(n)
        self.redrive("replay", "--limit", "2")
        self.assertEqual(self.arrived(), [0, 1])

    def test_replay_pauses_for_a_second_operator(self):
        self.start("pg-1.3")
        for n in range(3):
            self.dead_letter(n)
        self.dlo("plan", "orders", "plan.jsonl", "--action", "replay")
        self.answer = lambda request: (
            request.route.endswith("/retry")
            and (200, request.forward()[1] | {"dlqRowRemoved": False})
        )
        self.assertIn(
            '"possibleDuplicates":1',
            self.dlo("redrive", "plan.jsonl", "--run", "--json", code=6).stdout,
        )
        self.assertEqual(self.arrived(), [0])

    def test_depth_is_unknown_when_the_recount_fails(self):
        self.start("pg-1.6")
        self.dead_letter(1)
        stale = {"queues": [{"name": "orders", "messages": {"deadLetter": 0}}]}
        answers = {"status/queues": (200, stale), "status/queues/orders": (500, {})}
        self.answer = lambda request: answers.get(request.route)
        result = self.dlo("check", "orders", "--warning", "0", code=3)
        self.assertRegex(result.stdout, "UNKNOWN.*orders")

    def test_row_hidden_by_a_concurrent_delete_is_not_called_gone(self):
        self.start("pg-1.3")
        for payload in ("hidden", json.loads("[" * 126 + "]" * 126), "deleted"):
            self.dead_letter(payload)
        self.dlo(
            "plan",
            "orders",
            "plan.jsonl",
            "--action",
            "republish",
            "--filter",
            "hidden",
            code=6,  # one row cannot be read
        )
        newest = self.call("GET", "/api/v1/dlq?queue=orders&limit=1")[1]["messages"]

        def delete_while_reading(request):
            query = dict(urllib.parse.parse_qsl(request.path.partition("?")[2]))
            if request.route == "dlq" and query.get("offset") == "2" and newest:
                self.call(
                    "DELETE",
                    "/api/v1/messages/{partitionId}/{transactionId}".format(
                        **newest.pop()
                    ),
                )

        self.answer = delete_while_reading
        result = self.dlo("redrive", "plan.jsonl", "--dry-run", "--json", code=6)
        self.assertEqual(newest, [])
        self.assertNotIn("gone", result.stdout.splitlines()[0])

    def test_patch_of_a_kafka_record_may_name_its_key(self):
        self.start()
        record = {"k": b64("new"), "v": b64("{}")}
        self.dead_letter(record)
        self.dead_letter(record | {"k": None})
        allowed = ("--allow", "changes-envelope")
        self.program.repair("orders", {"k": b64("new")}, self.broker, allowed)
        self.assertEqual(self.arrived(), [record, record])


if __name__ == "__main__":
    unittest.main()
