#!/usr/bin/env python3
# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Queen's own broker, on loopback only, for the tests, the benchmarks and the demo.

The broker is the executable that $DLO_QUEEN_EXECUTABLE names: Queen 2 or newer, which needs no database. Without that
variable it is the crate queen-engine, built once into the user's cache folder, with a private PostgreSQL.
`start` writes its port and keys to FOLDER/server.json.
"""

import base64
import contextlib
import fcntl
import functools
import hmac
import http.client
import json
import os
import re
import secrets
import select
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import pidfd
import postgres_server
from local_server import (
    HOST,
    START_TIMEOUT,
    LocalServer,
    ServerError,
    command_line,
    run,
)

VERSION = "1.3.0"
RUST = (1, 100)
CACHE = (
    Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    / "dead-letter-office"
)


def chosen_executable() -> Path | None:
    """The broker that $DLO_QUEEN_EXECUTABLE names, if that is set."""
    name = os.environ.get("DLO_QUEEN_EXECUTABLE")
    if not name:
        return None
    path = Path(name).resolve()
    if path.is_file() and os.access(path, os.X_OK):
        return path
    if path.exists():
        problem = "is not an executable file"
    elif os.environ.get("DLO_BUILD_TREE"):
        problem = "does not exist in the Debian 13 tree, which sees only the checkout, /opt, /usr/local, /tmp and your home folder"
    else:
        problem = "does not exist"
    raise ServerError(f"DLO_QUEEN_EXECUTABLE names {path}, which {problem}")


def require_rust() -> None:
    needed = f"building Queen needs Rust {RUST[0]}.{RUST[1]} or newer"
    if not shutil.which("cargo"):
        raise ServerError(f"{needed}, but cargo is not on the PATH")
    found = subprocess.run(
        ["cargo", "--version"], stdout=subprocess.PIPE, text=True, check=False
    ).stdout.strip()
    if tuple(map(int, re.findall(r"\d+", found)[:2])) < RUST:
        raise ServerError(f"{needed}, but found {found or 'no toolchain'}")


def unpack(folder: Path) -> Path:
    """Copies the crate without its library, which compiles the broker's modules a second time."""
    run("cargo", "info", "--quiet", f"queen-engine@{VERSION}")  # downloads it
    home = Path(os.environ.get("CARGO_HOME") or Path.home() / ".cargo")
    source = next(home.glob(f"registry/src/*/queen-engine-{VERSION}"), None)
    if not source:
        raise ServerError(f"cargo did not unpack queen-engine under {home}")
    shutil.copytree(source, folder, dirs_exist_ok=True)
    (folder / "src/lib.rs").write_text("")
    return folder


def build(full_speed: bool = False) -> Path:
    """Returns the broker's executable."""
    profile = "release" if full_speed else "dev"
    root = CACHE / f"queen-{VERSION}-{profile}"
    root.mkdir(parents=True, exist_ok=True)
    with open(root / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (root / "bin/queen").exists():
            require_rust()
            print(
                f"queen_server: building Queen {VERSION} into {root}, once (several minutes)",
                file=sys.stderr,
            )
            run(
                *("cargo", "install", "--quiet", "--locked"),
                *("--path", unpack(root / "source")),
                *("--profile", profile, "--root", str(root)),
                *("--config", "profile.dev.debug=0"),
                *("--config", "profile.dev.debug-assertions=false"),
                *("--config", "profile.dev.overflow-checks=false"),
                *("--config", 'profile.dev.panic="abort"'),
                *("--config", "profile.dev.incremental=false"),
            )
            shutil.rmtree(root / "source")
    return root / "bin/queen"


def install(full_speed: bool = False) -> Path:
    """Returns the broker's executable."""
    if chosen := chosen_executable():
        return chosen
    postgres_server.install()
    return build(full_speed)


class Server(LocalServer):
    @classmethod
    def create(
        cls,
        folder: Path,
        owner: int | None = None,
        full_speed: bool = False,
        environment: dict[str, str] | None = None,
    ) -> Server:
        """Starts an empty broker, which is removed when the process `owner` has gone.

        `environment` overrides the broker's settings. With JWT_ENABLED=true, it accepts the tokens of token().
        """
        server = cls.prepare(folder, owner, full_speed, environment)
        try:
            server.resume()
        except ServerError, OSError:
            server.remove()
            raise
        return server

    @classmethod
    def prepare(
        cls,
        folder: Path,
        owner: int | None = None,
        full_speed: bool = False,
        environment: dict[str, str] | None = None,
        port: int | None = None,
    ) -> Server:
        """As create(), but leaves the start to resume()."""
        executable = install(full_speed)
        has_database = chosen_executable() is None
        if (folder / "server.json").exists():
            cls(folder).remove()
        # Each of the default eight shards wakes every 3 ms, which is expensive in an unoptimised build.
        idle = {"QUEEN_V2_FUSION_SHARDS": "1", "QUEEN_ACK_FUSION_HOLD_MS": "50"}
        defaults = idle if has_database and not full_speed else {}
        server = cls._prepare(
            folder,
            ["port", "databasePort"],
            executable=str(executable),
            hasDatabase=has_database,
            dataFolder=tempfile.mkdtemp(prefix="dlo-queen-"),
            encryptionKey=secrets.token_hex(32),
            tokenSecret=secrets.token_hex(32),
            environment=defaults | (environment or {}),
            **({"port": port} if port else {}),
        )
        if owner:
            script = [sys.executable, "-B", str(Path(__file__).resolve())]
            subprocess.run(
                [
                    "setsid",
                    "--fork",
                    *script,
                    "remove",
                    str(server.folder),
                    f"--after={owner}",
                ],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,
                check=True,
            )
        if has_database:
            server.database.create(fsync=full_speed, max_connections="150")
        return server

    @property
    def has_database(self) -> bool:
        """Queen 1 keeps its data in PostgreSQL, and later versions in a replicated log of their own."""
        return bool(self.settings.get("hasDatabase", True))

    @property
    def data_folder(self) -> Path:
        # The second name is in the folders that earlier checkouts left in build/.
        return Path(self.settings.get("dataFolder") or self.settings["databaseFolder"])

    @property
    def database(self) -> postgres_server.Database:
        if not self.has_database:
            raise ServerError("only Queen 1 has a database")
        s = self.settings
        return postgres_server.Database(
            self.data_folder, s["databasePort"], s["password"]
        )

    @functools.cached_property
    def version(self) -> tuple[int, ...]:
        """Such as (3, 0, 0). The broker must be running when this is first read."""
        text = self.api("GET", "/health")["version"]
        return tuple(map(int, re.findall(r"\d+", text)[:3]))

    @property
    def url(self) -> str:
        return f"http://{HOST}:{self.settings['port']}"

    def resume(self) -> None:
        if self.has_database:
            self.database.start()
        if self._pid() is not None:
            return
        s = self.settings
        environment = {
            "QUEEN_BIND_ADDR": HOST,
            "PORT": str(s["port"]),
            # Also without a database: Queen 1, named by mistake, would otherwise use the one at the default port.
            "PG_HOST": HOST,
            "PG_PORT": str(s["databasePort"]),
            "QUEEN_ENCRYPTION_KEY": s["encryptionKey"],
            "JWT_SECRET": s["tokenSecret"],
            "QUEEN_TENANCY_HEADER": "true",
            "QUEEN_KV_TRUSTED_PROXY": "true",  # required with that header
            "LOG_LEVEL": "warn",
        }
        if self.has_database:
            environment |= {
                "QUEEN_SYNC_ENABLED": "false",
                "PG_USER": postgres_server.USER,
                "PG_PASSWORD": s["password"],
                "DB_POOL_SIZE": "96",
                "FILE_BUFFER_DIR": str(self.folder / "spool"),
            }
        else:
            environment |= {
                "QUEEN_RAFT_DIR": str(self.data_folder / "raft"),
                # By default, it refuses writes on a disk that is 85% full.
                "QUEEN_RAFT_DISK_LOW_PCT": "98",
                "QUEEN_RAFT_DISK_HIGH_PCT": "99",
                "QUEEN_RAFT_DISK_CRITICAL_PCT": "99.5",
            }
        self._launch([s["executable"]], environment | s["environment"])

    def stop(self, kill: bool = True) -> None:
        super().stop(kill)
        if self.has_database:
            self.database.stop(kill)

    def remove(self) -> None:
        self.stop()
        shutil.rmtree(self.data_folder, ignore_errors=True)

    def _check_ready(self) -> None:
        raft = self.api("GET", "/health").get("raft", {})
        # A new cluster refuses its newer features until the leader has raised this version.
        if raft.get("clusterVersion", 0) < raft.get("kinds", 0):
            raise ServerError("the cluster has not reached its nodes' version")

    def token(self, *roles: str, seconds: int = 3600) -> str:
        def encode(data: bytes) -> str:
            return base64.urlsafe_b64encode(data).decode().rstrip("=")

        claims = {"sub": "test", "roles": roles, "exp": int(time.time()) + seconds}
        parts: tuple[object, ...] = ({"alg": "HS256", "typ": "JWT"}, claims)
        text = ".".join(encode(json.dumps(part).encode()) for part in parts)
        signature = hmac.digest(
            self.settings["tokenSecret"].encode(), text.encode(), "sha256"
        )
        return f"{text}.{encode(signature)}"

    def api(
        self,
        verb: str,
        path: str,
        body: object = None,
        more_headers: dict[str, str] | None = None,
    ) -> Any:
        """Sends a request as an administrator, and returns the parsed response."""
        headers = {
            "Content-Type": "application/json",
            "Authorization": f"Bearer {self.token('admin')}",
            **(more_headers or {}),
        }
        with contextlib.closing(
            http.client.HTTPConnection(HOST, self.settings["port"], START_TIMEOUT)
        ) as connection:
            connection.request(
                verb, path, None if body is None else json.dumps(body), headers
            )
            response = connection.getresponse()
            content = response.read()
        if response.status >= 300:
            raise ServerError(f"{verb} {path}: {response.status} {content[:300]!r}")
        return json.loads(content or "null")


def main() -> None:
    parser, verbs = command_line(__doc__)
    for verb in ("install", "start"):
        verbs.choices[verb].add_argument(
            "--full-speed",
            action="store_true",
            help="an optimised build and fsync, for benchmarks",
        )
    verbs.choices["start"].add_argument(
        "--set",
        action="append",
        default=[],
        metavar="NAME=VALUE",
        help="a setting of the broker",
    )
    remove = verbs.add_parser("remove", help="stop it and delete its data")
    remove.add_argument("folder", type=Path)
    remove.add_argument(
        "--after", type=int, metavar="PID", help="when this process has exited"
    )
    arguments = parser.parse_args()

    if arguments.verb == "install":
        install(arguments.full_speed)
    elif arguments.verb == "start":
        environment = dict(setting.split("=", 1) for setting in arguments.set)
        Server.create(
            arguments.folder, arguments.owner, arguments.full_speed, environment
        )
    elif arguments.verb == "remove":
        server = Server(arguments.folder)
        if arguments.after:
            with contextlib.suppress(ProcessLookupError):
                select.select([pidfd.open_process(arguments.after)], [], [])
        # Otherwise it was removed already, and its folder may hold another server.
        if server.data_folder.exists():
            server.remove()
    else:
        Server(arguments.folder).perform(arguments)


if __name__ == "__main__":
    try:
        main()
    except (ServerError, OSError) as failure:
        sys.exit(f"queen_server: {failure}")
