# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A TCP relay on loopback that adds a round-trip time without limiting throughput."""

import contextlib
import queue
import socket
import socketserver
import threading
import time


class Connection(socketserver.BaseRequestHandler):
    def handle(self):
        with (
            contextlib.suppress(ConnectionRefusedError),
            socket.create_connection(("127.0.0.1", self.server.target)) as backend,
        ):
            upstream = threading.Thread(
                target=self.forward, args=(self.request, backend), daemon=True
            )
            upstream.start()
            self.forward(backend, self.request)
            upstream.join()

    def forward(self, source, sink):
        chunks = queue.SimpleQueue()
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        # Kafka's responses name the broker's port, which must become ours.
        theirs, ours = (
            b"127.0.0.1" + port.to_bytes(4)
            for port in (self.server.target, self.server.port)
        )

        def receive():
            with contextlib.suppress(OSError):
                while data := source.recv(1 << 20):
                    chunks.put((time.monotonic() + self.server.delay / 2, data))
            chunks.put(None)

        threading.Thread(target=receive, daemon=True).start()
        with contextlib.suppress(OSError):
            for due, data in iter(chunks.get, None):
                time.sleep(max(0, due - time.monotonic()))
                sink.sendall(data.replace(theirs, ours))
            sink.shutdown(socket.SHUT_WR)


class Listener(socketserver.ThreadingTCPServer):
    request_queue_size = 512  # a full backlog delays a connection by a second


@contextlib.contextmanager
def delay_relay(target, seconds):
    """Yields the port that leads to the port `target`."""
    with Listener(("127.0.0.1", 0), Connection) as server:
        server.daemon_threads = True
        server.target, server.port, server.delay = (
            target,
            server.server_address[1],
            seconds,
        )
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield server.port
        finally:
            server.shutdown()
