# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the test servers share: a server process with a private folder and loopback ports."""

import argparse
import contextlib
import fcntl
import json
import os
import secrets
import select
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any, Self

import pidfd

HOST = "127.0.0.1"
CERTIFICATE_USER = "certificate-user"
START_TIMEOUT = 180


class ServerError(Exception):
    pass


def run(*command: str | Path, cwd: Path | None = None) -> str:
    done = subprocess.run(
        command,
        cwd=cwd,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode != 0:
        raise ServerError(
            f"{Path(command[0]).name} failed: {(done.stderr or done.stdout).strip()}"
        )
    return done.stdout


def unpack_packages(packages: list[str], target: Path) -> None:
    """Unpacks Debian packages, once. Installing them would start system services."""
    target.parent.mkdir(exist_ok=True)
    with open(target.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if target.is_dir():
            return
        if not shutil.which("apt-get"):
            raise ServerError(
                "the test server is made from Debian's packages and needs apt-get"
            )
        print(
            f"unpacking {packages[0]} into {target}",
            file=sys.stderr,
        )
        with tempfile.TemporaryDirectory(dir=target.parent) as scratch:
            folder = Path(scratch)
            # Private package lists: the system's may be missing or stale, and only root can update them.
            (folder / "lists" / "partial").mkdir(parents=True)
            apt = ["apt-get", "-qq", "-o", "Acquire::Retries=3"]
            try:
                run(*apt, "download", *packages, cwd=folder)
            except ServerError:
                apt += [
                    "-o",
                    f"Dir::State::Lists={folder / 'lists'}",
                    "-o",
                    f"Dir::Cache={folder}",
                ]
                run(*apt, "update")
                run(*apt, "download", *packages, cwd=folder)
            for package in folder.glob("*.deb"):
                run("dpkg", "-x", package, folder / "root")
            (folder / "root").rename(target)


def free_ports(count: int) -> list[int]:
    """Ports below the ephemeral range, so that no client socket takes one while the server restarts."""
    ports: list[int] = []
    while len(ports) < count:
        port = 20000 + secrets.randbelow(12000)
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind((HOST, port))
            if port not in ports:
                ports.append(port)
    return ports


def make_certificates(folder: Path, server_names: str) -> None:
    def make(name: str, subject: str, *options: str) -> None:
        key = [
            "-newkey",
            "ec",
            "-pkeyopt",
            "ec_paramgen_curve:P-256",
            "-noenc",
            "-keyout",
            f"{name}.key",
        ]
        run(
            "openssl",
            "req",
            "-x509",
            "-days",
            "30",
            "-subj",
            f"/CN={subject}",
            *key,
            "-out",
            f"{name}.pem",
            *options,
            cwd=folder,
        )

    signed = [
        "-CA",
        "ca.pem",
        "-CAkey",
        "ca.key",
        "-addext",
        "basicConstraints=CA:FALSE",
    ]
    make("ca", "Test CA", "-addext", "keyUsage=critical,keyCertSign")
    make("other-ca", "Other CA", "-addext", "keyUsage=critical,keyCertSign")
    make(
        "server",
        "Test server",
        *signed,
        "-addext",
        f"subjectAltName={server_names}",
    )
    make("client", CERTIFICATE_USER, *signed)


class LocalServer:
    """A server whose folder exists. `settings` is the content of its server.json."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder.resolve()
        try:
            self.settings: dict[str, Any] = json.loads(
                (self.folder / "server.json").read_text()
            )
        except (OSError, ValueError) as error:
            raise ServerError(f"{folder} holds no server: {error}") from error

    @classmethod
    def _prepare(cls, folder: Path, ports: list[str], **more: object) -> Self:
        """Empties the folder of an earlier server, and writes server.json."""
        folder = folder.resolve()
        if (folder / "server.json").exists():
            cls(folder).stop()
            shutil.rmtree(folder)
        folder.mkdir(parents=True, exist_ok=True)
        if any(folder.iterdir()):
            raise ServerError(f"{folder} is not empty")
        folder.chmod(0o700)
        settings = {
            "host": HOST,
            **dict(zip(ports, free_ports(len(ports)), strict=True)),
            "user": "admin",
            "password": secrets.token_hex(12),
            "certificateUser": CERTIFICATE_USER,
            "caCertificate": str(folder / "ca.pem"),
            "otherCaCertificate": str(folder / "other-ca.pem"),
            "clientCertificate": str(folder / "client.pem"),
            "clientKey": str(folder / "client.key"),
            **more,
        }
        (folder / "server.json").write_text(json.dumps(settings, indent=2) + "\n")
        return cls(folder)

    def resume(self) -> None:
        """Starts the stopped server with its data and ports, and waits until it accepts connections."""
        raise NotImplementedError

    def _check_ready(self) -> None:
        """Raises OSError or ServerError while the server is starting."""
        raise NotImplementedError

    def _launch(self, command: list[str], environment: dict[str, str]) -> None:
        with open(self.folder / "server.log", "ab") as log:
            process = subprocess.Popen(
                command,
                cwd=self.folder,
                env=environment | {"DLO_SERVER_FOLDER": str(self.folder)},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        (self.folder / "server.pid").write_text(str(process.pid))
        deadline = time.monotonic() + START_TIMEOUT
        while process.poll() is None and time.monotonic() < deadline:
            with contextlib.suppress(OSError, ServerError):
                self._check_ready()
                return
            time.sleep(0.1)
        self.stop()
        raise ServerError(
            "the server did not start:\n"
            + (self.folder / "server.log").read_text(errors="replace")[-4000:]
        )

    def _pid(self) -> int | None:
        try:
            pid = int((self.folder / "server.pid").read_text())
            # The number may have gone to another process since.
            variables = Path(f"/proc/{pid}/environ").read_bytes().split(b"\0")
        except OSError, ValueError:
            return None
        return (
            pid
            if os.fsencode(f"DLO_SERVER_FOLDER={self.folder}") in variables
            else None
        )

    def stop(self, kill: bool = True) -> None:
        pid = self._pid()
        if pid is None:
            return
        with contextlib.suppress(ProcessLookupError):
            handle = pidfd.open_process(pid)
            try:
                if not kill:
                    pidfd.send_signal(handle, signal.SIGTERM)
                if kill or not select.select([handle], [], [], 60)[0]:
                    pidfd.send_signal(handle, signal.SIGKILL)
                    select.select([handle], [], [], 60)
            finally:
                os.close(handle)
        (self.folder / "server.pid").unlink(missing_ok=True)

    def perform(self, arguments: argparse.Namespace) -> None:
        """The verbs stop, resume and restart."""
        if arguments.verb != "resume":
            self.stop(arguments.kill)
        if arguments.verb != "stop":
            self.resume()


def command_line(description: str | None) -> tuple[argparse.ArgumentParser, Any]:
    """The parser and its subparsers, with the verbs that every server has."""
    parser = argparse.ArgumentParser(description=description)
    verbs = parser.add_subparsers(dest="verb", required=True)
    verbs.add_parser("install", help="download or build the server")
    for verb, text in {
        "start": "start an empty server",
        "stop": "stop it and keep its data",
        "resume": "start a stopped server with the same data and ports",
        "restart": "stop and resume",
    }.items():
        verbs.add_parser(verb, help=text).add_argument("folder", type=Path)
    verbs.choices["start"].add_argument(
        "--exit-with-parent",
        dest="owner",
        action="store_const",
        const=os.getppid(),
        help="stop when the caller has exited",
    )
    for verb in ("stop", "restart"):
        verbs.choices[verb].add_argument(
            "--kill", action="store_true", help="crash instead of shutting down"
        )
    return parser, verbs
