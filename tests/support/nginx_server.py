# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's nginx on loopback, as a gateway in front of a broker.

As a script, `install` unpacks it. `serve URL` prints the gateway's URL and folder, and runs until its input ends.
"""

import contextlib
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Self

from local_server import HOST, START_TIMEOUT, ServerError, free_ports, unpack_packages

INSTALLED = Path(__file__).resolve().parents[2] / "build" / "nginx"
USER, PASSWORD = "ann", "gateway-password"
REQUEST_KINDS = ("push", "delete", "other")


def install() -> None:
    unpack_packages(["nginx"], INSTALLED)


class Gateway:
    """Serves `upstream` under several prefixes, each with a plain proxy_pass, which decodes %2F.

    /open asks for nothing, /basic for HTTP Basic, and /basic-api for the same except on /health. /session asks for a
    bearer token or a cookie "session" that sign_in() has made valid, and otherwise returns `refusal`.
    `other_url` is another origin, with a web page at every path; `refusal` can name it as OTHER.
    """

    def __init__(self, upstream: str, refusal: str = "302 /signin") -> None:
        install()
        self._cleanup = contextlib.ExitStack()
        self.folder = Path(self._cleanup.enter_context(tempfile.TemporaryDirectory()))
        self._port, other = free_ports(2)
        self.url, self.other_url = (
            f"http://{HOST}:{self._port}",
            f"http://{HOST}:{other}",
        )
        (self.folder / "users").write_text(f"{USER}:{{PLAIN}}{PASSWORD}\n")
        temporary = "".join(
            f"{kind}_temp_path {kind};"
            for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
        )
        basic = "auth_basic broker; auth_basic_user_file users;"
        page = "return 200 '<!DOCTYPE html><html>Welcome</html>';"
        (self.folder / "nginx.conf").write_text(f"""
daemon off; master_process off; pid nginx.pid; error_log error.log;
events {{ worker_connections 1000; }}
http {{
    {temporary}
    default_type text/html;
    proxy_http_version 1.1;
    access_log off;
    log_format secrets '$uri $http_cookie $http_authorization $http_cf_access_client_secret';
    map "$request_method $uri" $kind {{ ~/push$ push; ~^DELETE delete; default other; }}
    map $http_authorization $session {{ "~^Bearer (.+)" $1; default $cookie_session; }}
    server {{
        listen {HOST}:{self._port};
        access_log gateway.log secrets;
        location / {{ {page} }}
        location /open/ {{ proxy_pass {upstream}/; }}
        location /basic/ {{ {basic} proxy_pass {upstream}/; }}
        location /basic-api/ {{ proxy_pass {upstream}/; }}
        location /basic-api/api/ {{ {basic} proxy_pass {upstream}/api/; }}
        location /session/ {{
            if (!-f {self.folder}/$kind-$session) {{ return {refusal.replace("OTHER", self.other_url)}; }}
            proxy_pass {upstream}/;
        }}
    }}
    server {{ listen {HOST}:{other}; access_log other.log secrets; {page} }}
}}
""")

    def __enter__(self) -> Self:
        with self._cleanup as cleanup:
            command = [
                INSTALLED / "usr/sbin/nginx",
                "-p",
                self.folder,
                "-c",
                "nginx.conf",
                "-e",
                "error.log",
            ]
            process = cleanup.enter_context(
                subprocess.Popen(command, stdin=subprocess.DEVNULL)
            )
            cleanup.callback(process.kill)
            deadline = time.monotonic() + START_TIMEOUT
            while process.poll() is None and time.monotonic() < deadline:
                with (
                    contextlib.suppress(OSError),
                    socket.create_connection((HOST, self._port), 5),
                ):
                    self._cleanup = cleanup.pop_all()
                    return self
                time.sleep(0.02)
            raise ServerError(f"nginx did not start:\n{self.log('error')}")

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()

    def sign_in(self, session: str) -> None:
        for kind in REQUEST_KINDS:
            (self.folder / f"{kind}-{session}").touch()

    def expire(self, session: str, *kinds: str) -> None:
        """With `kinds`, only for those requests, which puts the expiry at a known point of a run."""
        for kind in kinds or REQUEST_KINDS:
            (self.folder / f"{kind}-{session}").unlink()

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text()


if __name__ == "__main__":
    if sys.argv[1] == "install":
        install()
    else:
        with Gateway(sys.argv[2]) as gateway:
            print(gateway.url, gateway.folder, flush=True)
            sys.stdin.read()
