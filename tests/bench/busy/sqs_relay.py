# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adds to ElasticMQ what AWS has: counts that are late, and a retention period among a queue's attributes."""

import contextlib
import http.client
import http.server
import json
import time
from collections import defaultdict

from local_server import HOST

COUNTS = [f"ApproximateNumberOfMessages{end}" for end in ("", "NotVisible", "Delayed")]


def name_of(queue_url):
    return queue_url.rpartition("/")[2]


class SqsRelay(http.server.ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self, backend, late_s):
        super().__init__((HOST, 0), Handler)
        self.url = f"http://{HOST}:{self.server_port}"
        self.backend, self.late_s = backend.removeprefix("http://"), late_s
        self.history, self.retention_s = defaultdict(list), {}

    def record(self, queue_url, counts):
        self.history[name_of(queue_url)].append((time.monotonic(), counts))

    def changed_attributes(self, name):
        changed = {}
        if self.late_s:
            shown_at = time.monotonic() - self.late_s
            older = (c for at, c in reversed(self.history[name]) if at <= shown_at)
            changed |= next(older, dict.fromkeys(COUNTS, "0"))
        if name in self.retention_s:
            changed["MessageRetentionPeriod"] = str(self.retention_s[name])
        return changed


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        del self.headers["Accept-Encoding"]
        backend = http.client.HTTPConnection(self.server.backend, timeout=120)
        with contextlib.closing(backend):
            backend.request("POST", self.path, body, dict(self.headers))
            response = backend.getresponse()
            content = response.read()
        target = self.headers.get("X-Amz-Target", "")
        if response.status == 200 and target.endswith(".GetQueueAttributes"):
            answer, name = json.loads(content), name_of(json.loads(body)["QueueUrl"])
            answer["Attributes"] |= self.server.changed_attributes(name)
            content = json.dumps(answer).encode()
        self.send_response(response.status)
        self.send_header("Content-Type", response.getheader("Content-Type"))
        self.send_header("Content-Length", len(content))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *_):
        pass
