# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Debian's PostgreSQL on loopback, for queen_server.py and team_server.py."""

import os
import shutil
import subprocess
from pathlib import Path

from local_server import HOST, ServerError, unpack_packages

VERSION = 17
INSTALLED = Path(__file__).resolve().parents[2] / "build" / "postgresql"
USER = "postgres"


def install() -> None:
    unpack_packages(
        [f"postgresql-{VERSION}", f"postgresql-client-{VERSION}"], INSTALLED
    )


class Database:
    """PostgreSQL refuses to run as root, so root runs it as `nobody`.

    That user may have no access to the checkout. `folder` is therefore a temporary one, with a copy of the programs.
    """

    def __init__(
        self, folder: Path, port: int, password: str, name: str = "postgres"
    ) -> None:
        self.folder = folder
        self.port = port
        self.password = password
        self.name = name

    def create(self, fsync: bool, auth: str = "password", **more: str) -> None:
        unused = shutil.ignore_patterns("bitcode", "doc", "locale", "man")
        shutil.copytree(
            INSTALLED / "usr", self.folder / "usr", symlinks=True, ignore=unused
        )
        (self.folder / "password").write_text(self.password)
        if os.geteuid() == 0:
            for path in (self.folder, self.folder / "password"):
                shutil.chown(path, "nobody")
        settings = {
            "listen_addresses": HOST,
            "port": self.port,
            "unix_socket_directories": "",
            "timezone": "UTC",
            "jit": "off",
            "fsync": "on" if fsync else "off",
            **more,
        }
        self._run(
            "initdb",
            f"--username={USER}",
            f"--auth={auth}",
            "--pwfile=password",
            "--encoding=UTF8",
            "--no-sync",
            *(f"--set={name}={value}" for name, value in settings.items()),
        )

    def _is_running(self) -> bool:
        try:
            self._run("pg_ctl", "status")
        except ServerError, OSError:
            return False
        return True

    def start(self) -> None:
        if not self._is_running():
            self._run("pg_ctl", "start", "--log=postgresql.log", "--timeout=180")

    def stop(self, kill: bool) -> None:
        if self._is_running():
            self._run("pg_ctl", "stop", f"--mode={'immediate' if kill else 'fast'}")

    def query(self, sql: str, **variables: object) -> list[str]:
        """The rows of the result. `sql` refers to a variable as :'name'."""
        options = [f"--set={name}={value}" for name, value in variables.items()]
        output = self._run(
            "psql", "-XAtq0", "--set=ON_ERROR_STOP=1", *options, text=sql
        )
        return output.split("\0")[:-1]

    def dump(self) -> str:
        return self._run("pg_dump")

    def _run(self, program: str, *arguments: str, text: str = "") -> str:
        root = os.geteuid() == 0
        done = subprocess.run(
            [self.folder / f"usr/lib/postgresql/{VERSION}/bin" / program, *arguments],
            cwd=self.folder,
            env={
                "LC_ALL": "C.UTF-8",
                "PGDATA": str(self.folder / "data"),
                "PGHOST": HOST,
                "PGPORT": str(self.port),
                "PGDATABASE": self.name,
                "PGUSER": USER,
                "PGPASSWORD": self.password,
            },
            user="nobody" if root else None,
            group="nogroup" if root else None,
            extra_groups=[] if root else None,
            input=text,
            capture_output=True,
            text=True,
            check=False,
        )
        if done.returncode != 0:
            raise ServerError(
                f"{program} failed: {(done.stderr or done.stdout).strip()}"
            )
        return done.stdout
