# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queen brokers that belong to one test: a node with its own settings or clock, a cluster, two sub-clusters, or a Kafka port.

Each function is a context manager, and its keyword arguments are settings of the broker:

    server = self.enterContext(queen_nodes.node(QUEEN_DLQ_MAX_BYTES_TOTAL=20_000))
    queen = self.enterContext(Tenant(server))

All but node() need $DLO_QUEEN_EXECUTABLE, and skip the test without it.
"""

import contextlib
import dataclasses
import http.client
import os
import secrets
import socket
import tempfile
import time
import unittest
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from local_server import HOST, START_TIMEOUT, ServerError, free_ports
from queen_server import Server, chosen_executable

type Settings = dict[str, str | int]


def require_executable(feature: str) -> None:
    if not chosen_executable():
        raise unittest.SkipTest(f"Queen 1.3 lacks {feature}; set DLO_QUEEN_EXECUTABLE")


def require_version(server: Server, version: tuple[int, ...], feature: str) -> None:
    if server.version < version:
        found = ".".join(map(str, server.version))
        raise unittest.SkipTest(f"Queen {found} lacks {feature}")


def poll[T](read: Callable[[], T | None], what: str, seconds: int = START_TIMEOUT) -> T:
    """The first true value of `read`. A broker that refuses or is down meanwhile is asked again."""
    deadline = time.monotonic() + seconds
    last = ""
    while time.monotonic() < deadline:
        try:
            if value := read():
                return value
        except (OSError, ServerError, http.client.HTTPException) as failure:
            last = f": {failure}"
        time.sleep(0.1)
    raise ServerError(f"timed out waiting for {what}{last}")


@contextlib.contextmanager
def _running(members: Sequence[tuple[int, Settings]]) -> Iterator[list[Server]]:
    """One node for each HTTP port and its settings."""
    with contextlib.ExitStack() as cleanup:
        root = cleanup.enter_context(tempfile.TemporaryDirectory(prefix="dlo-nodes-"))
        # Entered first, so that on a failure the nodes have gone before their threads are joined.
        pool = cleanup.enter_context(ThreadPoolExecutor(len(members)))
        nodes = []
        for port, settings in members:
            server = Server.prepare(
                Path(root, str(port)),
                os.getpid(),
                environment={name: str(value) for name, value in settings.items()},
                port=port,
            )
            cleanup.callback(server.remove)
            nodes.append(server)
        list(pool.map(Server.resume, nodes))  # none is ready without a majority
        yield nodes


def _raft_members(ports: Sequence[int], token: str) -> list[tuple[int, Settings]]:
    """The nodes of one Raft group. Each takes two of `ports`."""
    pairs = list(enumerate(zip(ports[::2], ports[1::2], strict=True), 1))
    peers = ",".join(f"{n}={HOST}:{raft}/{HOST}:{api}" for n, (api, raft) in pairs)
    return [
        (
            api,
            {
                "QUEEN_RAFT_REPLICATOR": "openraft",
                "QUEEN_RAFT_NODE_ID": n,
                "QUEEN_RAFT_PEERS": peers,
                "QUEEN_RAFT_LISTEN": f"{HOST}:{raft}",
                "QUEEN_RAFT_TOKEN": token,
                # The nodes read each other's payloads.
                "QUEEN_ENCRYPTION_KEY": token,
            },
        )
        for n, (api, raft) in pairs
    ]


@contextlib.contextmanager
def node(**settings: str | int) -> Iterator[Server]:
    """A broker of the version that the other tests use."""
    with _running([(free_ports(1)[0], settings)]) as [server]:
        yield server


@dataclasses.dataclass
class PastNode:
    """Makes old messages, which on Queen 1 a test does by changing the database."""

    server: Server
    seconds_ago: int

    def advance_to(self, seconds_ago: int) -> None:
        """Restarts the broker with a later clock."""
        if seconds_ago > self.seconds_ago:
            raise unittest.SkipTest(
                "only Queen 1 can store a time before an earlier one"
            )
        if seconds_ago < self.seconds_ago:
            self.seconds_ago = seconds_ago
            self.server.stop(kill=False)
            self.server.settings["environment"]["FAKETIME"] = f"-{seconds_ago}"
            self.server.resume()


@contextlib.contextmanager
def past_node(seconds_ago: int, **settings: str | int) -> Iterator[PastNode]:
    """A node whose clock is slow."""
    require_executable("a clock apart from its database's")
    [library] = Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1")
    clock: Settings = {
        "LD_PRELOAD": str(library),
        "FAKETIME": f"-{seconds_ago}",
        "FAKETIME_DONT_FAKE_MONOTONIC": 1,
        "FAKETIME_FORCE_MONOTONIC_FIX": 0,
        "NO_FAKE_STAT": 1,
    }
    with node(**clock | settings) as server:
        yield PastNode(server, seconds_ago)


@dataclasses.dataclass(frozen=True)
class Cluster:
    """Every node serves the whole API. A node's stop() kills it, and its resume() makes it rejoin."""

    nodes: list[Server]

    def leader(self) -> Server:
        """Waits until a running node leads."""

        def find() -> Server | None:
            for server in self.nodes:
                with contextlib.suppress(OSError, ServerError):
                    if server.api("GET", "/health")["raft"]["role"] == "leader":
                        return server
            return None

        return poll(find, "a leader")


@contextlib.contextmanager
def cluster(size: int = 3, **settings: str | int) -> Iterator[Cluster]:
    require_executable("Raft clusters")
    members = _raft_members(free_ports(2 * size), secrets.token_hex(32))
    with _running([(port, own | settings) for port, own in members]) as nodes:
        yield Cluster(nodes)


@dataclasses.dataclass(frozen=True)
class SubClusters:
    """Connect to `home`, which has the catalog. A namespace is there until move() takes it to `far`."""

    home: Server
    far: Server

    def move(self, namespace: str) -> None:
        """Moves the queues of the default tenant's namespace, with their messages."""
        request = {"namespaces": [namespace], "to": 1}
        move = poll(
            lambda: self.home.api("POST", "/api/v1/cluster/moves", request),
            "the catalog",
        )
        path = f"/api/v1/cluster/moves/{move['id']}"
        poll(lambda: self.home.api("GET", path)["step"] == "keeping", "the move", 400)

    def lose_far(self) -> None:
        """Kills `far`, and waits until `home` calls its lists incomplete."""
        self.far.stop()
        poll(
            lambda: self.home.api("GET", "/api/v1/resources/queues").get("incomplete"),
            "an incomplete list",
        )


@contextlib.contextmanager
def sub_clusters(**settings: str | int) -> Iterator[SubClusters]:
    """Two sub-clusters of one node each."""
    require_executable("sub-clusters")
    ports, token = free_ports(4), secrets.token_hex(32)
    members = _raft_members(ports[:2], token) + _raft_members(ports[2:], token)
    shared: Settings = {
        "QUEEN_CATALOG_PEERS": members[0][1]["QUEEN_RAFT_PEERS"],
        "QUEEN_MOVE_FREEZE_MAX_MS": 120_000,  # a busy machine would otherwise abandon a move
    }
    for number, (_, own) in enumerate(members):
        own |= shared | {"QUEEN_SUB_CLUSTER": number} | settings
    with _running(members) as [home, far]:
        require_version(home, (3,), "sub-clusters")

        def states() -> list[str | None]:
            listed = home.api("GET", "/api/v1/cluster")["subClusters"]
            return [each.get("state") for each in listed]

        poll(lambda: states() == ["active", "active"], "both sub-clusters")
        yield SubClusters(home, far)


@dataclasses.dataclass(frozen=True)
class KafkaPort:
    server: Server
    address: str  # HOST:PORT, for bootstrap.servers


@contextlib.contextmanager
def kafka_port(**settings: str | int) -> Iterator[KafkaPort]:
    """A node that also speaks Kafka's protocol, for the default tenant."""
    require_executable("an embedded Kafka port")
    api, kafka = free_ports(2)
    address = f"{HOST}:{kafka}"
    own: Settings = {
        "QUEEN_KAFKA_EMBEDDED": "true",
        "QUEEN_KAFKA_ADDR": address,
        "QUEEN_KAFKA_ADVERTISED_ADDR": address,
        "QUEEN_KAFKA_GROUP_JOIN_DELAY_MS": 0,
    }
    with _running([(api, own | settings)]) as [server]:
        poll(lambda: _accepts(kafka), "the Kafka port")
        yield KafkaPort(server, address)


def _accepts(port: int) -> bool:
    with socket.create_connection((HOST, port), START_TIMEOUT):
        return True
