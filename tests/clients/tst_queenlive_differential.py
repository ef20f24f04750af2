# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends the same requests to Queen 1.3.0 and to the practice broker, and compares.

Compared are the status, every member and its value, and the bytes of payloads. Ids and
times are compared by format. The order of members outside payloads is not compared.

The scenarios avoid these deliberate differences:
- Queen's lists of queues lag until its statistics are refreshed.
- Queen records no subscription for a group that only pops named partitions.
- Of the Prometheus metrics, only the DLQ depths are compared.
"""

import contextlib
import http.client
import json
import os
import random
import re
import tempfile
import time
import unittest
from pathlib import Path
from urllib.parse import quote, urlsplit

import queen_server
from program import Program

SEED = int(os.environ.get("DLO_TEST_SEED") or 1)
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
TIME = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+Z")
DATABASE_TIME = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+\+00:00")
UNKNOWN_ID = "11111111-1111-4111-8111-111111111111"

# More differences; all are listed in docs/development/compatibility.md. Where
# "status route member" matches one of these, only the type of the value is compared.
TYPE_ONLY = (
    # The wording of errors about a malformed request.
    r"400 .* \.error",
    # The server's name and the layout of its storage.
    r".*\.(cell_slug|retainedBytes|segments\.segments)",
    # Elapsed time.
    r".*\.(maxTimeLag|timeLagSeconds)",
)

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


def parse(body):
    """Parses a response, with each payload as a string of its exact text."""
    done = ""
    while member := re.search(r'"(data|payload)": ?', body):
        end = json.JSONDecoder().raw_decode(body, member.end())[1]
        done += body[: member.end()] + json.dumps(body[member.end() : end])
        body = body[end:]
    try:
        return json.loads(done + body)
    except ValueError:
        return done + body


def masked(value):
    if not isinstance(value, str):
        return value
    value = TIME.sub(lambda found: re.sub(r"\d", "0", found[0]), value)
    value = DATABASE_TIME.sub("<time>+00:00", value)
    return UUID.sub("<id>", value)


def differences(real, practice, where):
    if type(real) is type(practice):
        if isinstance(real, dict):
            for key in real | practice:
                pair = real.get(key, ...), practice.get(key, ...)
                yield from differences(*pair, f"{where}.{key}")
            return
        if isinstance(real, list) and len(real) == len(practice):
            for pair in zip(real, practice, strict=True):
                yield from differences(*pair, f"{where}[]")
            return
        if masked(real) == masked(practice) or any(
            re.fullmatch(pattern, where) for pattern in TYPE_ONLY
        ):
            return
    yield f"{where}: Queen {masked(real)!r:.300}, practice {masked(practice)!r:.300}"


class Session:
    """Sends requests to one broker and records the responses."""

    def __init__(self, url):
        self.address = urlsplit(url).netloc
        self.random = random.Random(SEED)
        self.responses = []

    def send(self, verb, path, body=None):
        if body is not None:
            body = (body if isinstance(body, str) else json.dumps(body)).encode()
        target = path if path.startswith("/") else f"/api/v1/{path}"
        connection = http.client.HTTPConnection(self.address, timeout=120)
        with contextlib.closing(connection):
            connection.request(verb, target, body, {"Content-Type": "application/json"})
            response = connection.getresponse()
            return response.status, parse(response.read().decode())

    def call(self, verb, path, body=None, select=lambda value: value):
        status, value = self.send(verb, path, body)
        self.responses.append((f"{verb} {masked(path)}", status, select(value)))
        return value

    def configure(self, queue, **options):
        self.call("POST", "configure", {"queue": queue, "options": options})

    def push(self, queue, transaction, payload="{}"):
        item = json.dumps(
            {"queue": queue, "partition": "p", "transactionId": transaction}
        )
        self.call("POST", "push", f'{{"items":[{item[:-1]},"payload":{payload}}}]}}')

    def pop(self, queue, group="g", wait=True):
        query = f"consumerGroup={group}&subscriptionMode=all&batch=1&wait={json.dumps(wait)}"
        popped = self.call("GET", f"pop/queue/{queue}/partition/p?{query}")
        return popped["messages"][0] if wait else None

    def ack(self, message, status, **more):
        keys = ("transactionId", "partitionId", "leaseId", "consumerGroup")
        body = {key: message[key] for key in keys} | {"status": status} | more
        self.call("POST", "ack", body)

    def dead_letter(self, queue, transaction, payload="{}"):
        """Returns the path of a new dead letter."""
        self.push(queue, transaction, payload)
        message = self.pop(queue)
        self.ack(message, "dlq", error="unknown version")
        return f"messages/{message['partitionId']}/{quote(transaction, safe='')}"

    def round_trip(self, queue, transaction, payload):
        path = self.dead_letter(queue, transaction, payload)
        self.call("GET", f"dlq?queue={queue}")
        self.call("GET", path)
        self.call("POST", f"{path}/retry")
        self.ack(self.pop(queue), "completed")


def compared(scenario):
    """Makes a test that runs the scenario on both brokers."""

    def test(self):
        program = Program(self)
        options = ("--profile", "pg-1.3", "--letters", "0", "--no-consumers")
        url = program.serve(program.path, "--serve-practice", "0", *options)
        real, practice = Session(self.server.url), Session(url)
        for session in (real, practice):
            try:
                scenario(self, session)
            finally:
                for queue in session.send("GET", "resources/queues")[1]["queues"]:
                    session.send("DELETE", f"resources/queues/{queue['name']}")
        found = []
        for ours, theirs in zip(practice.responses, real.responses, strict=True):
            route, status, body = theirs
            if status != ours[1]:
                found.append(
                    f"{route}: Queen {theirs[1:]!r:.300}, practice {ours[1:]!r:.300}"
                )
            else:
                found += differences(body, ours[2], f"{status} {route} ")
        print(f"{len(real.responses)} requests compared", flush=True)
        if found:
            self.fail("\n".join([f"DLO_TEST_SEED={SEED}", *dict.fromkeys(found)]))

    return test


class DifferentialTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        # Maintenance mode and unfiltered lists need a broker that no other test uses.
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        environment = {"QUEEN_TENANCY_HEADER": "false", "RETENTION_INTERVAL": "500"}
        cls.server = queen_server.Server.create(
            folder / "queen", os.getpid(), environment=environment
        )
        cls.addClassCleanup(cls.server.remove)

    @compared
    def test_identity_and_missing_routes(self, s):
        for path in ("/health", "/status", "/auth/me", "analytics/dlq-signatures"):
            s.call("GET", path)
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
        s.ack(message, "completed")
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
        def depths(text):
            return sorted(re.findall(r"^queen_dlq_depth.*", text, re.MULTILINE))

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
            s.call("GET", "/metrics/prometheus", select=depths)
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
        deadline = time.monotonic() + 120
        while s.send("GET", expiring)[0] == 200:
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.1)
        s.call("GET", expiring)
        sample()
        s.configure("cursors")
        s.push("cursors", "later")
        s.ack(s.pop("cursors"), "completed")
        sample()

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


if __name__ == "__main__":
    unittest.main()
