#!/usr/bin/env python3
# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Debian's RabbitMQ in a private folder, on loopback only, for the tests, the benchmarks and the demo.

`start` writes the ports, the login and the certificate paths to FOLDER/server.json.
"""

import base64
import contextlib
import http.client
import json
import os
import socket
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from local_server import (
    CERTIFICATE_USER,
    HOST,
    START_TIMEOUT,
    LocalServer,
    ServerError,
    command_line,
    make_certificates,
    unpack_packages,
)

INSTALLED = Path(__file__).resolve().parents[2] / "build" / "rabbitmq"
NODE = f"rabbit@{HOST}"
ERLANG_PARTS = "asn1 base crypto eldap inets mnesia os-mon parsetools public-key runtime-tools ssl syntax-tools tools xmerl"
PACKAGES = ["rabbitmq-server", *(f"erlang-{part}" for part in ERLANG_PARTS.split())]
# Serves Server.evaluate() on a socket in the private folder.
CONTROL = """
    spawn(fun() ->
        {ok, Listener} = gen_tcp:listen(0, [{ifaddr, {local, "control"}}, {packet, 4}, {active, false}, {backlog, 128}]),
        Evaluate = fun(Text) ->
            {ok, Tokens, _} = erl_scan:string(Text),
            {ok, Expressions} = erl_parse:parse_exprs(Tokens),
            {ok, element(2, erl_eval:exprs(Expressions, []))}
        end,
        (fun Accept() ->
            {ok, Socket} = gen_tcp:accept(Listener),
            spawn(fun() ->
                gen_tcp:send(Socket, io_lib:format("~0p", [catch Evaluate(element(2, gen_tcp:recv(Socket, 0)))])),
                gen_tcp:close(Socket)
            end),
            Accept()
        end)()
    end)"""

# Queues report their statistics, and channels check the consumer timeout, on these ticks. The management API is as
# fresh as the shortest sample interval, so {10, 1} is added to the default retention. It caches a slow listing for a
# multiple of the time that it took.
FAST_STATISTICS = """,
 {rabbit, [{collect_statistics_interval, 500}, {quorum_tick_interval, 500}, {stream_tick_interval, 500},
    {channel_tick_interval, 500}]},
 {rabbitmq_management, [{management_db_cache_multiplier, 0}]},
 {rabbitmq_management_agent, [{sample_retention_policies, [
    {global, [{10, 1}, {605, 5}, {3660, 60}, {29400, 600}, {86400, 1800}]},
    {basic, [{10, 1}, {605, 5}, {3600, 60}]},
    {detailed, [{10, 1}, {605, 5}]}]}]}"""


@dataclass
class Statistics:
    """RabbitMQ's own settings, apart from the given ones."""

    interval_seconds: int | None = None
    metrics_collector: bool = True

    def configuration(self) -> str:
        lines = ""
        if self.interval_seconds:
            lines += f"collect_statistics_interval = {self.interval_seconds * 1000}\n"
        if not self.metrics_collector:
            lines += "management_agent.disable_metrics_collector = true\n"
        return lines


def install() -> None:
    unpack_packages(PACKAGES, INSTALLED)


class Server(LocalServer):
    PLUGINS = "rabbitmq_management,rabbitmq_auth_mechanism_ssl"

    @staticmethod
    def _installation() -> tuple[Path, Path]:
        """The folders of Erlang and of RabbitMQ's plugins, which are installed if they are missing."""
        install()
        plugins = next(INSTALLED.glob("usr/lib/rabbitmq/lib/rabbitmq_server-*/plugins"))
        return INSTALLED / "usr/lib/erlang", plugins

    @classmethod
    def create(
        cls,
        folder: Path,
        owner: int | None = None,
        fsync: bool = False,
        statistics: Statistics | None = None,
    ) -> Server:
        """Starts an empty server, which exits by itself when the process `owner` has gone.

        Without `statistics`, it reports every half second, which keeps tests short.
        """
        cls._installation()
        ports = "amqpPort amqpsPort httpPort httpsPort distributionPort epmdPort"
        server = cls._prepare(
            folder, ports.split(), script=str(Path(__file__).resolve()), owner=owner
        )
        make_certificates(server.folder, f"DNS:localhost,IP:{HOST}")
        server._configure(fsync, statistics)
        server.resume()
        server.api(
            "PUT", f"users/{CERTIFICATE_USER}", {"password_hash": "", "tags": ""}
        )
        return server

    def _configure(self, fsync: bool, statistics: Statistics | None) -> None:
        s, folder = self.settings, self.folder
        (folder / "enabled_plugins").write_text(f"[{self.PLUGINS}].\n")
        (folder / "rabbitmq.conf").write_text(f"""\
listeners.tcp.1 = {HOST}:{s["amqpPort"]}
listeners.ssl.1 = {HOST}:{s["amqpsPort"]}
ssl_options.cacertfile = {folder}/ca.pem
ssl_options.certfile = {folder}/server.pem
ssl_options.keyfile = {folder}/server.key
ssl_options.verify = verify_peer
ssl_options.fail_if_no_peer_cert = false
ssl_cert_login_from = common_name
auth_mechanisms.1 = PLAIN
auth_mechanisms.2 = EXTERNAL
management.tcp.ip = {HOST}
management.tcp.port = {s["httpPort"]}
management.ssl.ip = {HOST}
management.ssl.port = {s["httpsPort"]}
management.ssl.cacertfile = {folder}/ca.pem
management.ssl.certfile = {folder}/server.pem
management.ssl.keyfile = {folder}/server.key
distribution.listener.interface = {HOST}
default_user = {s["user"]}
default_pass = {s["password"]}
{statistics.configuration() if statistics else ""}
log.console = true
log.console.level = warning
log.file = false
""")
        # Without fsync, a busy disk does not stall quorum queues. Their log still survives a killed server.
        sync = "datasync" if fsync else "none"
        tuning = "" if statistics else FAST_STATISTICS
        (folder / "advanced.config").write_text(
            f"[{{ra, [{{wal_sync_method, {sync}}}]}}{tuning}].\n"
        )

    def _environment(self) -> dict[str, str]:
        erlang, plugins = self._installation()
        programs = next(erlang.glob("erts-*/bin"))
        return {
            "PATH": f"{programs}:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME": str(self.folder),
            "LANG": "C.UTF-8",
            # What Debian's `erl` sets, with /usr/lib/erlang written into it.
            "ROOTDIR": str(erlang),
            "BINDIR": str(programs),
            "EMU": "beam",
            "PROGNAME": "erl",
            "ERL_LIBS": str(plugins),
            "ERL_CRASH_DUMP_SECONDS": "0",
            # Nothing listens on these two ports. They keep the node away from the epmd of another installation.
            "ERL_EPMD_ADDRESS": HOST,
            "ERL_EPMD_PORT": str(self.settings["epmdPort"]),
            "RABBITMQ_NODENAME": NODE,
            "RABBITMQ_USE_LONGNAME": "true",
            "RABBITMQ_DIST_PORT": str(self.settings["distributionPort"]),
            "RABBITMQ_HOME": str(plugins.parent),
            "RABBITMQ_PLUGINS_DIR": str(plugins),
            "RABBITMQ_CONF_ENV_FILE": str(self.folder / "rabbitmq-env.conf"),
            "RABBITMQ_CONFIG_FILE": str(self.folder / "rabbitmq.conf"),
            "RABBITMQ_CONFIG_FILES": str(self.folder / "conf.d"),
            "RABBITMQ_ADVANCED_CONFIG_FILE": str(self.folder / "advanced.config"),
            "RABBITMQ_ENABLED_PLUGINS_FILE": str(self.folder / "enabled_plugins"),
            "RABBITMQ_MNESIA_BASE": str(self.folder / "data"),
            "RABBITMQ_LOG_BASE": str(self.folder / "log"),
        }

    def resume(self) -> None:
        """Starts the stopped server with its data and ports, and waits until it accepts connections."""
        if self._pid() is not None:
            return
        environment = self._environment()
        command = [
            f"{environment['BINDIR']}/erlexec",
            "-noinput",
            "+Bi",
            "+W",
            "w",
            "-boot",
            "start_sasl",
        ]
        command += [
            "+S",
            "2:2",
            "+SDcpu",
            "1:1",
            "+SDio",
            "4",
            "+sbwt",
            "none",
            "+sbwtdcpu",
            "none",
            "+sbwtdio",
            "none",
            "+Q",
            "8192",
        ]
        command += [
            "-name",
            NODE,
            "-start_epmd",
            "false",
            "-erl_epmd_port",
            str(self.settings["distributionPort"]),
        ]
        command += [
            "-dist_listen",
            "false",
            "-kernel",
            "prevent_overlapping_partitions",
            "false",
        ]
        command += [
            "-syslog",
            "logger",
            "[]",
            "-syslog",
            "syslog_error_logger",
            "false",
        ]
        if owner := self.settings["owner"]:
            gone = f'case filelib:is_dir("/proc/{owner}") of true -> W(); false -> halt() end'
            command += ["-eval", f"spawn(fun W() -> timer:sleep(1000), {gone} end)"]
        command += ["-eval", CONTROL, "-s", "rabbit", "boot"]
        (self.folder / "control").unlink(missing_ok=True)
        self._launch(command, environment)

    def _check_ready(self) -> None:
        # The listeners open before the boot ends. Until then, the API lists every queue as down.
        if self.evaluate("rabbit:is_running()") != "true":
            raise ServerError("the node is still booting")

    def stop(self, kill: bool = True) -> None:
        """A kill loses messages as a crash does, but no declaration."""
        if kill and self._pid() is not None:
            with contextlib.suppress(OSError, ServerError):
                self.evaluate("mnesia:sync_log()", timeout=10)
        super().stop(kill)

    def evaluate(self, expression: str, timeout: float = START_TIMEOUT) -> str:
        """The value of an Erlang expression on the node, as text. rabbitmqctl would need a second to start."""
        folder = os.open(self.folder, os.O_PATH)  # the path of a socket may not be long
        try:
            with socket.socket(socket.AF_UNIX) as control:
                control.settimeout(timeout)
                control.connect(f"/proc/self/fd/{folder}/control")
                request = f"{expression}.".encode()
                control.sendall(len(request).to_bytes(4) + request)
                with control.makefile("rb") as response:
                    output = response.read()[4:].decode(errors="replace")
        finally:
            os.close(folder)
        if not output.startswith("{ok,"):
            raise ServerError(f"{expression}: {output}")
        return output[4:-1].strip()

    def set_alarm(self, on: bool) -> None:
        self.evaluate(
            f"vm_memory_monitor:set_vm_memory_high_watermark({'{absolute,1}' if on else '0.6'})"
        )
        deadline = time.monotonic() + 60
        while self.api("GET", "health/checks/alarms", accept=503)["status"] != (
            "failed" if on else "ok"
        ):
            if time.monotonic() > deadline:
                raise ServerError("the memory alarm did not change")
            time.sleep(0.1)

    def api(
        self, method: str, path: str, body: object = None, accept: int | None = None
    ) -> Any:
        """Calls the management API as the administrator. `accept` is an error status that counts as a response."""
        s = self.settings
        login = base64.b64encode(f"{s['user']}:{s['password']}".encode()).decode()
        headers = {
            "Authorization": f"Basic {login}",
            "Content-Type": "application/json",
        }
        connection = http.client.HTTPConnection(HOST, s["httpPort"], timeout=60)
        try:
            data = None if body is None else json.dumps(body).encode()
            connection.request(method, f"/api/{path}", data, headers)
            response = connection.getresponse()
            content = response.read()
        finally:
            connection.close()
        if response.status // 100 != 2 and response.status != accept:
            raise ServerError(
                f"{method} {path}: {response.status} {content.decode(errors='replace')}"
            )
        return json.loads(content) if content else None


def main() -> None:
    parser, verbs = command_line(__doc__)
    start = verbs.choices["start"]
    start.add_argument(
        "--fsync",
        action="store_true",
        help="sync the log of quorum queues, as in production",
    )
    start.add_argument(
        "--default-statistics",
        action="store_true",
        help="report at RabbitMQ's own intervals instead of every half second",
    )
    start.add_argument(
        "--statistics-interval",
        type=int,
        metavar="SECONDS",
        help="the default statistics with this collect_statistics_interval",
    )
    start.add_argument(
        "--no-metrics-collector",
        action="store_true",
        help="the default statistics without the metrics collector",
    )
    alarm = verbs.add_parser("alarm", help="raise or clear the memory alarm")
    alarm.add_argument("folder", type=Path)
    alarm.add_argument("state", choices=["on", "off"])
    arguments = parser.parse_args()

    if arguments.verb == "install":
        install()
    elif arguments.verb == "start":
        statistics = Statistics(
            arguments.statistics_interval, not arguments.no_metrics_collector
        )
        is_chosen = arguments.default_statistics or statistics != Statistics()
        Server.create(
            arguments.folder,
            arguments.owner,
            arguments.fsync,
            statistics if is_chosen else None,
        )
    elif arguments.verb == "alarm":
        Server(arguments.folder).set_alarm(arguments.state == "on")
    else:
        Server(arguments.folder).perform(arguments)


if __name__ == "__main__":
    try:
        main()
    except (ServerError, OSError) as failure:
        sys.exit(f"rabbit_server: {failure}")
