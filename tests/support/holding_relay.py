# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A TCP relay on loopback that stops a client at a known request, until the test releases it."""

import contextlib
import socket
import socketserver
import threading

import delay_relay


class Connection(delay_relay.Connection):
    def forward(self, source, sink):
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        marker, tail = self.server.marker, b""
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 16):
                start = (tail + data).find(marker) if source is self.request else -1
                if start >= 0:
                    passed = max(0, start - len(tail))
                    sink.sendall(data[:passed])
                    data = data[passed:]
                    self.server.reached.set()
                    self.server.released.wait()
                sink.sendall(data)
                tail = (tail + data)[-len(marker) :]
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_WR)


class HoldingRelay(socketserver.ThreadingTCPServer):
    """Leads from `port` to `target`. A connection's bytes are held from `marker` on; responses still pass."""

    daemon_threads = True

    def __init__(self, target, marker):
        super().__init__(("127.0.0.1", 0), Connection)
        self.target, self.port, self.marker = target, self.server_address[1], marker
        self.reached, self.released = threading.Event(), threading.Event()

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.05,)).start()
        return self

    def __exit__(self, *_):
        self.release()
        self.shutdown()
        self.server_close()

    def release(self):
        self.released.set()
