# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records the responses of Queen and of the practice broker, and finds their differences.

Compared are the status, the headers that mark a partial list, every member and its value,
and the bytes of payloads. Ids and times are compared by format. The order of members
outside payloads is not compared.
"""

import contextlib
import http.client
import json
import os
import random
import re
from operator import itemgetter
from urllib.parse import quote, urlsplit

from queen_nodes import poll
from queen_server import chosen_executable

SEED = int(os.environ.get("DLO_TEST_SEED") or 1)
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
TIME = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+Z")
DATABASE_TIME = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+\+00:00")
HEADERS = ("x-queen-incomplete", "x-queen-sub-clusters-missing", "retry-after")

# More differences; all are listed in docs/development/compatibility.md. Where
# "status route member" matches one of these, only the type of the value is compared.
TYPE_ONLY = (
    # The wording of errors about a request that is malformed or refused.
    r"(400|409|503) .* \.error",
    # The server's name and the layout of its storage.
    r".*\.(cell_slug|kvRows|kvBytes|retainedBytes|segments\.segments)",
    r"200 GET /health \.raft\.(term|applied|commit|lag|quorumAckMs)",
    # Elapsed time.
    r".*\.(maxTimeLag|timeLagSeconds|time_lag_seconds)",
)
# The practice broker lacks these members.
ABSENT = r"200 GET (/health \.raft\.apply|messages.*\.(txnHash|segment))"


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
    if practice is ... and re.fullmatch(ABSENT, where):
        return
    # Queen 3 lists its queues in an arbitrary order.
    if chosen_executable() and re.fullmatch(r"200 GET \w+/queues\S* \.queues", where):
        real, practice = (sorted(x, key=itemgetter("name")) for x in (real, practice))
    if where.endswith((".partitionId", ".next")):  # each broker numbers its partitions
        real, practice = (
            re.sub(r"^(p\|)?\d+$", "<n>", str(x)) for x in (real, practice)
        )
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

    def __init__(self, url, server=None):
        self.server = server  # None: the practice broker
        self.address = urlsplit(url).netloc
        self.random = random.Random(SEED)
        self.responses = []
        self.headers = {}  # of the last response

    def send(self, verb, path, body=None):
        if body is not None:
            body = (body if isinstance(body, str) else json.dumps(body)).encode()
        target = path if path.startswith("/") else f"/api/v1/{path}"
        connection = http.client.HTTPConnection(self.address, timeout=120)
        with contextlib.closing(connection):
            connection.request(verb, target, body, {"Content-Type": "application/json"})
            response = connection.getresponse()
            self.headers = {
                n: response.getheader(n) for n in HEADERS if n in response.headers
            }
            return response.status, parse(response.read().decode())

    def call(self, verb, path, body=None, select=lambda value: value):
        status, value = self.send(verb, path, body)
        self.responses.append(
            (f"{verb} {masked(path)}", status, self.headers, select(value))
        )
        return value

    def wait_for(self, path, condition):
        poll(lambda: condition(self.send("GET", path)[1]), path)

    def configure(self, queue, **options):
        self.call("POST", "configure", {"queue": queue, "options": options})

    def push(self, queue, transaction, payload="{}", **more):
        item = json.dumps(
            {"queue": queue, "partition": "p", "transactionId": transaction} | more
        )
        self.call("POST", "push", f'{{"items":[{item[:-1]},"payload":{payload}}}]}}')

    def pop(self, queue, group="g", wait=True, where=None):
        query = f"consumerGroup={group}&subscriptionMode=all&batch=1&wait={json.dumps(wait)}"
        query += f"&where={quote(where)}" if where else ""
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


def mismatches(real, practice):
    """Describes where the responses of two sessions differ."""
    found = []
    for ours, theirs in zip(practice.responses, real.responses, strict=True):
        route, status, headers, body = theirs
        if (status, headers) != ours[1:3]:
            found.append(
                f"{route}: Queen {theirs[1:]!r:.300}, practice {ours[1:]!r:.300}"
            )
        else:
            found += differences(body, ours[3], f"{status} {route} ")
    return list(dict.fromkeys(found))
