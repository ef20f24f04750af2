# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends the same requests to Queen and to the practice broker, and compares.

Queen 1.3.0 is compared with the profile pg-1.3, or Queen 3, if $DLO_QUEEN_EXECUTABLE
names it, with raft-3.0.

The scenarios avoid these deliberate differences:
- The lists of queues of 1.3 lag until its statistics are refreshed.
- 1.3 records no subscription for a group that only pops named partitions.
- Queen 3 publishes the counters of its queues late, answers a repeated acknowledgement
  as it did the first, counts expired messages as consumed, and has other traces.
- Of the Prometheus metrics, only those of dead letters are compared.
"""

import json
import re
import unittest

import queen_nodes
from program import Program
from queen_comparison import SEED, Session, mismatches
from queen_server import chosen_executable

IS_QUEEN_3 = chosen_executable() is not None
only_1_3 = unittest.skipIf(IS_QUEEN_3, "compared only with Queen 1.3")
PAID = "data.kind = 'paid'"
UNKNOWN_ID = "11111111-1111-4111-8111-111111111111"

PAYLOADS = (
    '{ "zeta": 1.10, "b": [1E2, 1e-7, -0, -0.0, 0e9], "aa": {}, "zeta": 2.50 }',
    "[12345678901234567890123,1234567890.123456789012,94.95886283158103]",
    "[18446744073709551615,18446744073709551616,18446744073709551616.1]",
    "[-9223372036854775808,-9223372036854775809,1e15,1e16,1e19,1e20,1e-5,1e-6]",
    "[5e-324,1e-400,-1e-400,1e308,2.2250738585072014e-308]",
    r'{"é":"\u00e9\/\ud83d\udce8\u007f\u001F\b\u2028\\u0000","\u0061":1,"Z":2,"":3}',
    *("null", '""', "0", "false", "[]", "{}"),
)


def random_number(rng):
    digits = rng.randrange(10 ** rng.randrange(1, 25))
    return rng.choice(("", "-")) + rng.choice(
        (
            str(digits),
            repr(rng.uniform(0, 1000)),
            f"{digits}.{rng.randrange(10**12):012}",
            f"{digits}e{rng.randrange(-340, 280)}",
            f"0.{digits}E{rng.randrange(-20, 25):+}",
        )
    )


def random_json(rng, levels=3):
    def text():
        letters = rng.choices('abZé\uffee📨"\\/\n\x01', k=rng.randrange(4))
        return json.dumps("".join(letters), ensure_ascii=rng.random() < 0.5)

    if levels == 0:
        return random_number(rng) if rng.random() < 0.8 else text()
    values = [random_json(rng, levels - 1) for _ in range(rng.randrange(1, 7))]
    if rng.random() < 0.5:
        return "[" + ", ".join(values) + "]"
    return "{" + ",".join(f"{text()} :{value}" for value in values) + "}"


def dlq_metrics(text):
    """The samples of the metrics of dead letters, without the depths of empty queues."""
    samples = re.findall(
        r"^queen_dlq_(?:depth|not_filed|bodies|bytes).*", text, re.MULTILINE
    )
    return sorted(s for s in samples if not re.fullmatch(r".*_by_queue.* 0", s))


def operations(metrics):
    """The counters of analytics/queue-ops, summed over the minutes, and the members of a minute."""
    counters = ("pushRequests", "pushMessages", "popMessages", "transactions")
    counters += ("ackRequests", "ackSuccess", "ackFailed")
    series = metrics["series"]
    return metrics | {
        "series": {name: sum(each[name] for each in series) for name in counters},
        "members": sorted({name for each in series for name in each}),
        "backlog": type(metrics["backlog"]).__name__,
    }


def compared(scenario):
    """Makes a test that runs the scenario on the class's broker and on the practice broker."""
    return lambda self: self.compare(scenario, self.server)


class Comparison(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        # Maintenance mode and unfiltered lists need a broker that no other test uses.
        cls.server = cls.enterClassContext(cls.node())
        if IS_QUEEN_3:
            queen_nodes.require_version(cls.server, (3,), "a profile that is compared")

    @staticmethod
    def node(**settings):
        return queen_nodes.node(
            QUEEN_TENANCY_HEADER="false",
            RETENTION_INTERVAL=500,
            **({"METRICS_FLUSH_MS": 1000} if IS_QUEEN_3 else {}),
            **settings,
        )

    def compare(self, scenario, server):
        program = Program(self)
        profile = "raft-3.0" if IS_QUEEN_3 else "pg-1.3"
        options = ("--profile", profile, "--letters", "0", "--no-consumers")
        url = program.serve(program.path, "--serve-practice", "0", *options)
        real, practice = Session(server.url, server), Session(url)
        for session in (real, practice):
            try:
                scenario(self, session)
            finally:
                for queue in session.send("GET", "resources/queues")[1]["queues"]:
                    session.send(
                        "DELETE", f"resources/queues/{queue['name']}?force=true"
                    )
        print(f"{len(real.responses)} requests compared", flush=True)
        if found := mismatches(real, practice):
            self.fail("\n".join([f"DLO_TEST_SEED={SEED}", *found]))


class DifferentialTest(Comparison):
    @compared
    def test_identity_and_missing_routes(self, s):
        for path in ("/health", "/status", "/auth/me", "analytics/absent"):
            s.call("GET", path)
        if not IS_QUEEN_3:
            s.call("GET", "analytics/dlq-signatures")
        s.call("POST", "/auth/login", "email=a&password=b")
        s.call("DELETE", "dlq?queue=absent")
        s.call("DELETE", "dlq")
        s.call("POST", f"dlq/{UNKNOWN_ID}/replay", {})

    @compared
    def test_configure(self, s):
        s.configure("shop.orders", retryLimit=7, leaseTime=20, dedupWindowSeconds=0)
        s.configure("shop.orders", deadLetterQueue=False)
        s.configure("shop.orders", retryLimit="many")
        for body in ("{", {}, {"queue": "named", "namespace": "n", "task": "t"}):
            s.call("POST", "configure", body)

    @compared
    def test_push(self, s):
        item = {"queue": "push", "payload": 1}
        same = item | {"transactionId": "same"}
        for items in ([], [item], [same, same], [same], [{"queue": "push"}], [{}], 1):
            s.call("POST", "push", {"items": items})
        for member in ("partition", "transactionId", "traceId"):
            for value in (None, 5):
                s.call("POST", "push", {"items": [item | {member: value}]})
        for body in ("", "{", "[]", "{}"):
            s.call("POST", "push", body)

    @compared
    def test_pop_and_ack(self, s):
        s.configure("acks", retryLimit=2)
        s.pop("acks", wait=False)
        s.push("acks", "first")
        for status in ("retry", "failed", "failed", "failed"):
            s.ack(s.pop("acks"), status)
        s.call("GET", "dlq?queue=acks")
        s.push("acks", "second")
        message = s.pop("acks")
        s.pop("acks", wait=False)
        s.ack(message, "completed", leaseId=UNKNOWN_ID)
        for _ in range(1 if IS_QUEEN_3 else 2):
            s.ack(message, "completed")
        s.call("GET", f"messages/{message['partitionId']}/second")
        s.call("DELETE", f"messages/{message['partitionId']}/second")

    @compared
    def test_payloads(self, s):
        for queue in ("shop.plain.eu", "encrypted"):
            s.configure(queue, encryptionEnabled=queue == "encrypted")
            deep = ["[" * levels + "]" * levels for levels in (124, 125, 127, 128)]
            seeded = [random_json(s.random) for _ in range(25)]
            for n, payload in enumerate((*PAYLOADS, '{"big":1e400}', *deep, *seeded)):
                s.round_trip(queue, f"t{n}", payload)

    @only_1_3
    @compared
    def test_payloads_that_postgresql_refuses(self, s):
        for n, payload in enumerate((r'"\u0000"', r'"\ud800"', "1e200000")):
            s.configure(f"refused{n}")
            s.call("GET", s.dead_letter(f"refused{n}", "t", payload))
            s.call("GET", "dlq")
            s.pop(f"refused{n}", wait=False)

    @compared
    def test_addresses(self, s):
        s.configure("ids")
        ids = ("a/b", "a b+c", "100%", "?#&", "ü📨", "..", "x" * 300)
        paths = [s.dead_letter("ids", transaction) for transaction in ids]
        for path in (*paths, f"messages/{UNKNOWN_ID}/t", "messages/7/t"):
            for verb in ("GET", "DELETE", "DELETE", "GET"):
                s.call(verb, path)
            s.call("POST", f"{path}/retry")

    @compared
    def test_filters_and_pages(self, s):
        s.dead_letter("unreadable", "big", "1e400")
        paths = [s.dead_letter("pages", f"t{n}") for n in range(5)]
        for _ in range(2):
            s.ack(s.pop("pages", "other"), "dlq")
        for scope in ("", "queue=", "queue=pages", "queue=no", "consumerGroup=other"):
            for page in ("", "limit=2", "limit=3&offset=4", "offset=99"):
                s.call("GET", f"dlq?{scope}&{page}")
        for page in ("limit=0", "limit=x", "limit=5000", "limit=-1", "offset=-1"):
            s.call("GET", f"dlq?queue=pages&{page}")
        s.call("DELETE", paths[0])
        s.call("POST", f"{paths[1]}/retry")
        s.call("GET", "dlq?queue=pages")

    @compared
    def test_counts(self, s):
        s.configure("counts")
        s.push("counts", "first")
        subscribe = "consumerGroup=g&subscriptionMode=all&wait=true&batch=1"
        s.ack(
            s.call("GET", f"pop/queue/counts?{subscribe}")["messages"][0], "completed"
        )
        paths = [s.dead_letter("counts", f"t{n}") for n in range(3)]
        s.push("counts", "done")
        s.ack(s.pop("counts"), "completed")
        s.push("counts", "pending")
        for path in paths:
            s.call("DELETE", path)
            for route in ("resources/queues", "status/queues"):
                s.call("GET", f"{route}/counts")
                s.call("GET", f"{route}/absent")
            s.call("GET", "/metrics/prometheus", select=dlq_metrics)
            s.send("POST", "stats/refresh")
            for route in ("resources/queues", "status/queues", "consumer-groups"):
                s.call("GET", route)

    @compared
    def test_progress_of_a_group(self, s):
        def stored(queue):
            return [
                (p["id"], p["name"], p["stats"]["total"]) for p in queue["partitions"]
            ]

        def sample():
            s.call("GET", "consumer-groups/g")
            s.call("GET", "resources/queues/cursors", select=lambda q: str(stored(q)))

        s.configure("cursors")
        s.call("GET", "consumer-groups/g")
        expiring = s.dead_letter("cursors", "dead").removesuffix("dead") + "expired"
        s.push("cursors", "retried")
        sample()
        for status in ("failed", "completed"):
            message = s.pop("cursors")
            sample()
            s.ack(message, status)
            sample()
        s.push("cursors", "skipped")
        s.send("POST", "consumer-groups/g/queues/cursors/seek", {"toEnd": True})
        sample()
        s.push("cursors", "expired")
        s.configure("cursors", maxWaitTimeSeconds=1)
        s.wait_for(expiring, lambda message: "error" in message)
        s.call("GET", expiring)
        sample()
        s.configure("cursors", maxWaitTimeSeconds=0)
        s.push("cursors", "later")
        s.ack(s.pop("cursors"), "completed")
        if not IS_QUEEN_3:
            sample()

    @only_1_3
    @compared
    def test_traces(self, s):
        partition = s.dead_letter("traces", "t").split("/")[1]
        s.call("GET", f"traces/{partition}/t")
        trace = {"transactionId": "t", "partitionId": partition}
        s.call("POST", "traces", trace)
        trace["data"] = {"text": "é", "z": 1e-7}
        s.call("POST", "traces", trace)
        more = {"consumerGroup": "g", "eventType": "error", "traceNames": ["a", "b"]}
        s.call("POST", "traces", trace | more)
        s.call("GET", f"traces/{partition}/t")
        s.call("GET", f"traces/{UNKNOWN_ID}/t")

    @only_1_3
    @compared
    def test_maintenance(self, s):
        path = s.dead_letter("spool", "dead", PAYLOADS[1])
        s.call("GET", "system/maintenance")
        s.call("POST", "system/maintenance", {"enabled": True})
        s.call("POST", f"{path}/retry")
        s.push("spool", "new", PAYLOADS[0])
        s.call("GET", "dlq?queue=spool")
        s.pop("spool", wait=False)
        s.call("GET", "system/maintenance")
        s.call("POST", "system/maintenance", {"enabled": False})
        for _ in range(2):
            s.ack(s.pop("spool"), "completed")


@unittest.skipUnless(IS_QUEEN_3, "DLO_QUEEN_EXECUTABLE must name Queen 3")
class Queen3Test(Comparison):
    @staticmethod
    def call_lists(s, queue):
        for route in ("resources/queues", "status/queues"):
            s.call("GET", route)
            s.call("GET", f"{route}/{queue}")
        s.call("GET", f"status/queues/{queue}?includePartitions=false")
        s.call("GET", f"resources/queues/{queue}/depth")
        for path in ("resources/queues?stats=lanes", "consumer-groups", "dlq"):
            s.call("GET", path)
        return s.call("GET", f"dlq?queue={queue}")["messages"]

    @staticmethod
    def fetch(s, queue, offset, **more):
        entry = {"queue": queue, "partition": "p", "offset": offset} | more
        return s.call("POST", "fetch", {"entries": [entry]})

    @compared
    def test_filtered_groups(self, s):
        s.configure("sales")
        for n, kind in enumerate(("placed", "paid", "paid", "paid", "paid")):
            s.push("sales", f"t{n}", json.dumps({"kind": kind}))
        for _ in range(4):
            s.ack(s.pop("sales", "billing", where=PAID), "dlq")
        for status in ("completed", "dlq", "completed"):
            s.ack(s.pop("sales", "audit"), status)
        rows = self.call_lists(s, "sales")
        s.call("GET", "consumer-groups/billing")
        s.call("GET", "resources/queues/sales/depth?group=billing")
        s.call("GET", "/metrics/prometheus", select=dlq_metrics)
        s.call("GET", "dlq?queue=sales&consumerGroup=billing")
        s.call("GET", "dlq?queue=sales%01billing")
        s.call("GET", "messages?queue=sales")
        for queue in ("sales", "sales\x01billing"):
            self.fetch(s, queue, 0)
            entries = [{"queue": queue, "partition": "p"}]
            body = {"consumerGroup": "billing", "entries": entries}
            s.call("POST", "consumer-groups/positions", body)
        newest, *_, oldest = (row for row in rows if row["consumerGroup"] == "billing")
        for verb in ("GET", "DELETE", "DELETE"):  # leaves the other group's row of t1
            s.call(verb, f"messages/{oldest['partitionId']}/t1")
        s.call("POST", f"dlq/{newest['id']}/replay", {"queue": "sales\x01billing"})
        s.call("POST", f"dlq/{newest['id']}/replay")
        s.ack(s.pop("sales", "billing", where=PAID), "completed")
        s.pop("sales", "billing", wait=False, where="data.kind = 'sent'")
        self.call_lists(s, "sales")
        s.call("DELETE", "dlq?queue=sales")

    @compared
    def test_reading_queues(self, s):
        for source in ("web", "shop"):
            s.configure(source)
        s.push("web", "early", '{"kind":"paid","user":"p"}')
        s.configure("paid", where=PAID, start="all", **{"from": "web"})
        sources = ["web", {"queue": "shop", "where": PAID}]
        s.configure("users", partitionBy="data.user", **{"from": sources})
        s.configure("paid", dedupWindowSeconds=5)
        for name, source in (("x", "absent"), ("paid", "paid"), ("shop", "users")):
            s.configure(name, **{"from": source})
        for queue, kind in (("web", "placed"), ("shop", "paid"), ("web", "paid")):
            s.push(queue, kind, json.dumps({"kind": kind, "user": "p"}))
        s.push("paid", "direct")
        self.fetch(s, "users", 0)
        s.ack(s.pop("paid"), "dlq")
        [row] = self.call_lists(s, "paid")
        self.call_lists(s, "web")
        s.call("GET", f"messages/{row['partitionId']}/early")
        for body in ({}, {"queue": "web"}):
            s.call("POST", f"dlq/{row['id']}/replay", body)
        for queue in ("paid", "users"):
            self.fetch(s, queue, 0)
        s.call("DELETE", "resources/queues/web")

    @compared
    def test_reading_the_log(self, s):
        s.configure("log", encryptionEnabled=True)
        for n, payload in enumerate((*PAYLOADS, '{"big":1e400}')):
            s.push("log", f"t{n}", payload, headers={"n": "é"} if n % 2 else None)
        s.push("log", "other", partition="7")
        end = len(PAYLOADS) + 1
        for offset in (0, 3, end, end + 1, -1, "0", None):
            self.fetch(s, "log", offset)
        for more in ({"maxBytes": 0}, {"maxBytes": 140}, {"partition": 7}):
            self.fetch(s, "log", 0, **more)
        self.fetch(s, "log", 5, partition="absent")
        self.fetch(s, "absent", 0)
        entry = {"queue": "log", "partition": "p", "offset": 0}
        for entries in ([entry, entry], [entry] * 1025, [], [{}], 1):
            s.call("POST", "fetch", {"entries": entries})
        two = [entry, entry | {"partition": "7"}]
        s.call("POST", "fetch", {"entries": two, "maxBytes": 10})
        s.call("POST", "fetch", {"entries": [entry | {"offset": end}], "maxWaitMs": 50})
        for time in (0, "2020-01-01T00:00:00Z", 10**14, -1, "noon", None):
            entries = [entry, entry | {"partition": "x"}, {"queue": "absent"}]
            entries = [each | {"timestamp": time} for each in entries]
            s.call("POST", "fetch/offsets", {"entries": entries})
        for more in (
            {},
            {"limit": 1},
            {"since": "2999-01-01T00:00:00Z"},
            {"after": "x"},
            {"since": 1},
        ):
            entries = [{"queue": "log"} | more, {"queue": "absent"}]
            s.call("POST", "partitions/changed", {"entries": entries})
        s.call("GET", "messages?queue=log&limit=4")
        s.configure("log", maxWaitTimeSeconds=1)
        s.wait_for("resources/queues/log", lambda queue: queue["totals"]["total"] == 0)
        for offset in (0, end):
            self.fetch(s, "log", offset)
        s.call("POST", "fetch/offsets", {"entries": [entry | {"timestamp": 0}]})
        s.push("log", "t0")

    @compared
    def test_transaction_ids(self, s):
        s.configure("window")
        path = s.dead_letter("window", "t", '{"n":1}')
        s.push("window", "t", '{"n":2}')
        s.push("window", "t", '{"n":2}', partition="other")
        [row] = s.call("GET", "dlq?queue=window")["messages"]
        s.push("window", f"dlq:{row['id']}")
        s.call("POST", f"dlq/{row['id']}/replay")
        for _ in range(2):
            s.call("POST", f"dlq/{row['id']}/replay", {"partition": "other"})
        s.call("GET", path)

        s.configure("short", dedupWindowSeconds=1)
        path = s.dead_letter("short", "t", '{"n":1}')
        again = {"queue": "short", "partition": "p", "transactionId": "t", "payload": 2}
        queen_nodes.poll(
            lambda: (
                s.send("POST", "push", {"items": [again]})[1][0]["status"] == "queued"
            ),
            "the end of the window",
        )
        s.call("GET", "messages?queue=short")
        s.ack(s.pop("short"), "dlq", error="again")
        s.ack(s.pop("short", "other"), "dlq")
        self.fetch(s, "short", 0)
        s.call("GET", "dlq?queue=short")
        for verb in ("GET", "DELETE", "DELETE", "GET"):
            s.call(verb, path)

    def test_unfiled_failures(self):
        def scenario(self, s):
            if not s.server:
                s.send("POST", "/_practice/dlq-limits", {"totalBytes": 4000})
            for queue in ("noisy", "orders"):
                s.configure(queue, retryLimit=1, encryptionEnabled=queue == "orders")
            s.push("orders", "with-headers", headers={"type": "paid"})
            s.ack(s.pop("orders"), "dlq")
            for n in range(4):
                s.dead_letter("noisy", f"t{n}", json.dumps("x" * 600))
            s.push("orders", "lost")
            for status in ("retry", "failed", "failed"):
                s.ack(s.pop("orders"), status)
            s.call("GET", "/metrics/prometheus", select=dlq_metrics)
            bodiless = s.call("GET", "dlq?queue=noisy")["messages"][0]
            self.assertIsNone(json.loads(bodiless["data"]))
            s.call("POST", f"dlq/{bodiless['id']}/replay")
            s.call(
                "GET", f"messages/{bodiless['partitionId']}/{bodiless['transactionId']}"
            )
            self.fetch(s, "noisy", bodiless["offset"])
            self.assertEqual(len(self.call_lists(s, "orders")), 1)
            s.push("orders", "fine")
            s.push("orders", "fine")
            s.ack(s.pop("orders"), "completed")
            path = "analytics/queue-ops?queue=orders"
            s.wait_for(path, lambda found: operations(found)["series"]["ackSuccess"])
            for query in ("", "&from=2020-01-01T00:00:00Z", "&to=2020-01-01T00:00:00Z"):
                s.call("GET", path + query, select=operations)
            s.call("GET", f"{path}&from=noon")

        self.compare(
            scenario, self.enterContext(self.node(QUEEN_DLQ_MAX_BYTES_TOTAL=4000))
        )

    def test_limit_on_rows(self):
        def scenario(_, s):
            if not s.server:
                s.send("POST", "/_practice/dlq-limits", {"rowsPerQueue": 2})
            s.configure("storm")
            for n in range(6):
                s.push("storm", f"t{n}")
            query = "consumerGroup=g&subscriptionMode=all&batch=6&wait=true"
            messages = s.call("GET", f"pop/queue/storm/partition/p?{query}")["messages"]
            keys = ("transactionId", "partitionId", "leaseId")
            acks = [{key: m[key] for key in keys} | {"status": "dlq"} for m in messages]
            s.send("POST", "ack/batch", {"consumerGroup": "g", "acknowledgments": acks})
            s.wait_for("dlq?queue=storm", lambda page: page["total"] == 2)
            s.call("GET", "/metrics/prometheus", select=dlq_metrics)

        self.compare(
            scenario, self.enterContext(self.node(QUEEN_DLQ_MAX_ROWS_PER_QUEUE=2))
        )

    def test_partial_lists(self):
        lists = (
            "resources/queues",
            "status/queues",
            "consumer-groups",
            "dlq",
            "messages",
        )
        lists += tuple(f"resources/queues?stats={s}" for s in ("lanes", "cached"))
        lists += (
            "resources/queues?stats=lanes&partial=true",
            "consumer-groups/lagging",
        )
        lists += ("consumer-groups/g", "consumer-groups/absent")

        def use(s, queue, row):
            for path in (
                "resources/queues/",
                "status/queues/",
                "dlq?queue=",
                "messages?queue=",
            ):
                s.call("GET", path + queue)
            s.call("GET", f"resources/queues/{queue}/depth")
            s.call("GET", f"analytics/queue-ops?queue={queue}", select=sorted)
            s.call("GET", f"messages/{row['partitionId']}/t")
            s.call("GET", f"traces/{row['partitionId']}/t")
            self.fetch(s, queue, 0)
            entries = [{"queue": queue, "partition": "p", "timestamp": 0}]
            for route in ("fetch/offsets", "consumer-groups/positions"):
                s.call("POST", route, {"consumerGroup": "g", "entries": entries})
            s.pop(queue, wait=False)
            s.push(queue, "new")
            for _ in range(2):
                s.call("POST", f"dlq/{row['id']}/replay")
            s.call("DELETE", f"messages/{row['partitionId']}/t")

        def scenario(_, s):
            for queue in ("mail", "orders"):
                s.call("POST", "configure", {"queue": queue, "namespace": queue})
                s.dead_letter(queue, "t")
            down = {"fault": "sub-cluster-down", "queues": ["orders"]}
            if s.server:
                clusters.move("orders")
            else:
                s.send("POST", "/_practice/fault", down)
                s.send("DELETE", "/_practice/fault")
            rows = {row["queue"]: row for row in s.send("GET", "dlq")[1]["messages"]}
            for path in ("resources/queues?stats=lanes", "dlq?queue=orders"):
                s.call("GET", path)
            if s.server:
                clusters.lose_far()
            else:
                s.send("POST", "/_practice/fault", down)
            for path in lists:
                s.call("GET", path)
            s.call(
                "GET",
                "/metrics/prometheus",
                select=lambda text: re.findall(
                    r"^queen_dlq_depth.* [1-9].*", text, re.MULTILINE
                ),
            )
            for queue in ("orders", "mail"):
                use(s, queue, rows[queue])
            s.call("GET", "resources/queues/absent")

        clusters = self.enterContext(
            queen_nodes.sub_clusters(QUEEN_TENANCY_HEADER="false")
        )
        self.compare(scenario, clusters.home)


if __name__ == "__main__":
    unittest.main()
