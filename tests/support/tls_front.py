# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Terminates TLS in front of a loopback port, and records the server names and the bytes that clients send."""

import contextlib
import select
import socket
import socketserver
import ssl
import threading

from local_server import HOST


class Connection(socketserver.BaseRequestHandler):
    def handle(self):
        front = self.server
        with (
            contextlib.suppress(OSError),
            front.tls.wrap_socket(self.request, server_side=True) as client,
            socket.create_connection((HOST, front.target)) as backend,
        ):
            peers = {client: backend, backend: client}
            while True:
                for source in select.select(peers, [], [])[0]:
                    if not (data := source.recv(1 << 16)):
                        return
                    if source is client:
                        front.received.append(data)
                    peers[source].sendall(data)


@contextlib.contextmanager
def tls_front(target, certificates):
    """Yields a server with `port`, `names` and `received`. `certificates` is a folder of make_certificates()."""
    with socketserver.ThreadingTCPServer((HOST, 0), Connection) as front:
        front.socket.listen(128)
        front.daemon_threads = True
        front.target, front.port = target, front.server_address[1]
        front.names, front.received = [], []
        front.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        front.tls.load_cert_chain(
            certificates / "server.pem", certificates / "server.key"
        )
        front.tls.sni_callback = lambda _socket, name, _tls: front.names.append(name)
        threading.Thread(target=front.serve_forever, args=(0.05,)).start()
        try:
            yield front
        finally:
            front.shutdown()
