# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loopback relays with a round-trip time that share one link, which a test can hold at a chosen byte and cut."""

import contextlib
import socket
import socketserver
import threading

import delay_relay


class End:
    """A socket of the relay, which sends only what the link lets through."""

    def __init__(self, link, sink, is_broker):
        self.link, self.sink, self.is_broker = link, sink, is_broker
        self.setsockopt = sink.setsockopt
        self.tail, self.is_abandoned = b"", False

    def sendall(self, data):
        link = self.link
        if link.responses is not None and not self.is_broker:
            link.responses.append(data)
        while self.is_broker and link.markers:
            marker = link.markers[0]
            start = (self.tail + data).find(marker)
            if start < 0:
                self.tail = (self.tail + data)[-len(marker) :]
                break
            last = start + len(marker) - 1 - len(self.tail)
            self.sink.sendall(data[:last])
            data, self.tail, link.markers = data[last:], b"", link.markers[1:]
            if not link.markers:
                link.reached.set()
                link.released.wait()
        if not self.is_abandoned and (self.is_broker or not link.loses_responses):
            self.sink.sendall(data)

    def cut(self):
        with contextlib.suppress(OSError):
            self.sink.shutdown(socket.SHUT_RDWR)

    def shutdown(self, how):
        if not self.is_abandoned:
            self.sink.shutdown(how)


class Connection(delay_relay.Connection):
    def forward(self, source, sink):
        link = self.server.link
        end = End(link, sink, is_broker=source is self.request)
        link.ends.append(end)
        if link.is_cut:
            end.cut()
        super().forward(source, end)
        if end.is_abandoned:
            link.is_forgotten.wait()


class DroppingLink(contextlib.ExitStack):
    def __init__(self, delay):
        super().__init__()
        self.delay, self.ends, self.markers = delay, [], ()
        self.is_cut = self.loses_responses = False
        self.reached, self.released = threading.Event(), threading.Event()
        self.is_forgotten = threading.Event()
        self.responses = None  # a list here collects what the broker sends
        self.callback(self.cut)

    def to(self, target):
        """Returns the port that leads to the port `target`."""
        server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Connection)
        self.enter_context(server)
        server.socket.listen(128)
        server.daemon_threads, server.link, server.delay = True, self, self.delay
        server.target, server.port = target, server.server_address[1]
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.callback(server.shutdown)
        return server.port

    def hold_at(self, *markers):
        """When the client has sent these in turn, the last byte waits for `released`, and `reached` is set."""
        self.markers = markers

    def cut(self, tells_broker=True):
        """What is on the way is lost. A broker that is not told keeps its connections until the next cut."""
        self.is_cut = True
        for end in sorted(self.ends, key=lambda end: not end.is_broker):
            if end.is_broker and not tells_broker:
                end.is_abandoned = True
            else:
                end.cut()
        if tells_broker:
            self.is_forgotten.set()
        self.released.set()

    def restore(self):
        self.is_cut = self.loses_responses = False
