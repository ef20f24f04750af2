# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A team's PostgreSQL on loopback, set up as an administrator would, for the tests, the benchmark and the demo.

team = self.enterContext(team_server())
day = team.join(Program(self), DAY)
"""

import contextlib
import os
import secrets
import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Protocol

import postgres_server
from local_server import HOST, free_ports, make_certificates

DATABASE = "dlo"
OWNER = "support"
DAY = "day-shift"
NIGHT = "night-shift"
TLS_HOST = "localhost"  # the only name in the server's certificate


class Member(Protocol):
    """The program with a home folder of its own, such as program.Program."""

    env: dict[str, str]

    def run(self, *arguments: str) -> object: ...


class TeamServer:
    """With TLS, `certificates` holds ca.pem, which signed the server's certificate, and other-ca.pem."""

    def __init__(self, folder: Path) -> None:
        self.port = free_ports(1)[0]
        self.certificates = folder
        self.passwords: dict[str, str] = {}
        self.database = postgres_server.Database(
            folder, self.port, secrets.token_hex(12)
        )

    def create(self, tls: bool) -> None:
        postgres_server.install()
        folder = self.certificates
        settings = {}
        if tls:
            make_certificates(folder, f"DNS:{TLS_HOST}")
            if os.geteuid() == 0:
                for name in ("server.key", "server.pem"):
                    shutil.chown(folder / name, "nobody")
            settings = {
                "ssl": "on",
                "ssl_cert_file": str(folder / "server.pem"),
                "ssl_key_file": str(folder / "server.key"),
            }
        self.database.create(True, "scram-sha-256", **settings)
        self.start()
        self.query(f"CREATE ROLE {OWNER} NOLOGIN")
        self.reset()
        for role in (DAY, NIGHT):
            self.add_role(role)

    def reset(self) -> None:
        """Starts the server if it is down, and replaces the database with an empty one. The roles stay."""
        self.start()
        self.database.name = "postgres"
        self.query(
            f"DROP DATABASE IF EXISTS {DATABASE} WITH (FORCE); CREATE DATABASE {DATABASE} OWNER {OWNER}"
        )
        self.database.name = DATABASE

    def add_role(self, role: str, is_member: bool = True) -> None:
        self.passwords[role] = secrets.token_hex(12)
        self.query(
            f"""CREATE ROLE :"role" LOGIN PASSWORD :'password' {f"IN ROLE {OWNER}" if is_member else ""}""",
            role=role,
            password=self.passwords[role],
        )

    def url(self, role: str, port: int | None = None, host: str = HOST) -> str:
        """`port` is that of a relay to the server."""
        return f"postgresql://{role}@{host}:{port or self.port}/{DATABASE}"

    def environment(self, role: str) -> dict[str, str]:
        """Creates the role if it is new."""
        if role not in self.passwords:
            self.add_role(role)
        return {"DLO_TEAM_PASSWORD": self.passwords[role]}

    def join[T: Member](self, program: T, role: str, port: int | None = None) -> T:
        program.env |= self.environment(role)
        program.run("team", "join", self.url(role, port))
        return program

    def query(self, sql: str, **variables: object) -> list[str]:
        """As the superuser. Columns are separated by |, and `sql` refers to a variable as :'name'."""
        return self.database.query(sql, **variables)

    def age_heartbeats(self) -> None:
        """As if every program had been silent for an hour. One that still runs reports again."""
        self.query("UPDATE dlo.processes SET seen = seen - interval '1 hour'")

    def crash(self) -> None:
        """Stops the server without a checkpoint, so that start() recovers from the log."""
        self.database.stop(kill=True)

    def start(self) -> None:
        self.database.start()


@contextlib.contextmanager
def team_server(tls: bool = False) -> Iterator[TeamServer]:
    with tempfile.TemporaryDirectory(prefix="dlo-team-") as folder:
        server = TeamServer(Path(folder))
        try:
            server.create(tls)
            yield server
        finally:
            server.crash()
