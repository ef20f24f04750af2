# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A relay on loopback that records the requests and bytes of HTTP or Kafka clients."""

import contextlib
import socket
import socketserver
import threading
import time
from dataclasses import dataclass

HOST = "127.0.0.1"
KAFKA_FETCH = (1).to_bytes(2)


@dataclass
class Traffic:
    requests: int = 0
    bytes: int = 0
    message_bytes: int = 0

    def __sub__(self, other):
        return Traffic(
            *(
                a - b
                for a, b in zip(vars(self).values(), vars(other).values(), strict=True)
            )
        )


class Connection(socketserver.BaseRequestHandler):
    def handle(self):
        self.reads_messages = False
        with (
            contextlib.suppress(OSError),
            socket.create_connection((HOST, self.server.target)) as backend,
        ):
            threading.Thread(
                target=self.send_requests, args=(backend,), daemon=True
            ).start()
            self.request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            # Kafka's responses name the broker's port, which must become ours.
            theirs, ours = (
                HOST.encode() + port.to_bytes(4)
                for port in (self.server.target, self.server.port)
            )
            for data in self.parts(backend):
                self.server.add(0, len(data), self.reads_messages)
                self.request.sendall(data.replace(theirs, ours))

    def send_requests(self, backend):
        with contextlib.suppress(OSError):
            backend.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            for data in self.parts(self.request):
                is_request = self.server.is_kafka or data.startswith(
                    (b"GET /", b"POST /")
                )
                if is_request:
                    self.reads_messages = data[4:6] == KAFKA_FETCH or data.startswith(
                        b"GET /api/v1/dlq"
                    )
                self.server.add(is_request, len(data), self.reads_messages)
                backend.sendall(data)
        with contextlib.suppress(OSError):
            backend.shutdown(socket.SHUT_RDWR)

    def parts(self, source):
        """Whole frames of Kafka, and HTTP as it comes."""
        if not self.server.is_kafka:
            yield from iter(lambda: source.recv(1 << 20), b"")
            return
        stream = source.makefile("rb")
        while size := stream.read(4):
            yield size + stream.read(int.from_bytes(size))


class Meter(socketserver.ThreadingTCPServer):
    daemon_threads = True
    request_queue_size = 512

    def __init__(self, target, is_kafka):
        super().__init__((HOST, 0), Connection)
        self.target, self.is_kafka, self.port = target, is_kafka, self.server_address[1]
        self.total, self.lock = Traffic(), threading.Lock()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def add(self, requests, size, is_messages):
        with self.lock:
            self.total.requests += requests
            self.total.bytes += size
            self.total.message_bytes += size * is_messages

    def read(self):
        with self.lock:
            return self.total - Traffic()

    def during(self, seconds):
        before = self.read()
        time.sleep(seconds)
        return self.read() - before
