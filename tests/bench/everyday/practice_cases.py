# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cases that run on the practice broker."""

import contextlib
import subprocess
import sys
import time
import urllib.parse
from pathlib import Path

from delay_relay import delay_relay
from local_server import make_certificates
from orders import Orders
from practice import Practice
from stopwatch import PROGRAM, need, report, until
from tls_front import tls_front
from wrapping import unpack

FIX = Path(__file__).with_name("wrapping.py")


def control():
    with Practice() as broker:
        orders = Orders()
        orders.wrap = "none"  # jq does not decode
        broker.fill("orders", orders, count := orders.count(10000))
        ours = broker.home.run("list", "orders", "--json")
        need(broker.home.read().count("\n") == count, "the list is incomplete")
        report(
            "control_list_ratio",
            ours.cpu,
            broker.home.shell(
                broker.pages("orders", count) + " | jq -c '.messages[]'"
            ).cpu,
            "CPU s; curl | jq",
        )


def fix():
    """The review of a suggested fix. The peer decodes, repairs and encodes each payload once."""
    for name, orders, usual in (
        ("fix_plain_ratio", Orders("type"), 20000),
        ("fix_packed_ratio", Orders("type", 34, "gzip"), 4000),
    ):
        with Practice() as broker:
            broker.fill("orders", orders, count := orders.count(usual))
            peer = f"jq -r '.messages[].data' | {sys.executable} -B {FIX} {orders.wrap}"
            if orders.wrap == "none":
                peer = "jq -c '.messages[].data | .lines[].qty |= tonumber'"
            theirs = broker.home.shell(f"{broker.pages('orders', count)} | {peer}")
            ours = broker.home.run(
                "redrive", "--queue", "orders", "--suggested-fix", "--dry-run"
            )

            def is_fixed(payload, wrap=orders.wrap):
                return all(
                    type(line["qty"]) is int for line in unpack(payload, wrap)["lines"]
                )

            with broker.consuming("orders", sample := min(count, 15), is_fixed):
                broker.home.run(
                    "redrive",
                    "--queue",
                    "orders",
                    "--suggested-fix",
                    "--limit",
                    sample,
                    "--run",
                )
            report(
                name,
                ours.cpu,
                theirs.cpu,
                "CPU s; curl | " + ("jq" if orders.wrap == "none" else "jq | Python"),
            )


def is_running(pid):
    for task in Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(OSError):
            if (task / "stat").read_text().rpartition(")")[2].split()[0] in "RD":
                return True
    return False


def traces():
    """The window, from its first start on a DLQ with many causes until it rests."""
    with Practice() as broker:
        orders, home = Orders("trace"), broker.home
        broker.fill("orders", orders, count := orders.count(10000))
        link = "dlo://queen?" + urllib.parse.urlencode(
            {"broker": broker.url, "name": "shop", "queue": "orders"}
        )
        env = home.env | {
            "QT_QPA_PLATFORM": "offscreen",
            "DBUS_SESSION_BUS_ADDRESS": "disabled:",
            "XDG_RUNTIME_DIR": str(home.path),
        }
        with open(home.path / "window", "wb") as output:
            window = broker.enter_context(
                subprocess.Popen(
                    [PROGRAM, "--announce", link],
                    env=env,
                    stdin=subprocess.DEVNULL,
                    stdout=output,
                    stderr=output,
                )
            )
        broker.callback(window.kill)
        until(
            lambda: f"letters {count}\n" in home.read("window"),
            "the whole list in the window",
            120,
        )
        clock, used, calm = (~window.pid << 3) | 2, 0, 0  # the process's CPU clock
        while calm < 8:
            time.sleep(0.25)
            before, used = used, time.clock_gettime(clock)
            calm = (
                calm + 1 if used - before < 0.01 and not is_running(window.pid) else 0
            )
        report(
            "traces_window_ratio",
            used,
            home.shell(broker.pages("orders", count) + " | jq -c '.messages[]'").cpu,
            "CPU s; curl | jq",
        )


def week():
    """A large redrive, and what it adds to a glance at another queue after it has held."""
    with Practice() as broker:
        orders, home = Orders(), broker.home
        count = orders.count(20000)
        for queue, size in (("orders", count), ("peer", count), ("small", 50)):
            broker.fill(queue, orders, size)

        def glance():
            best = min(
                home.run("list", "small", "--limit", 5, "--json") for _ in range(5)
            )
            need(home.read().count("\n") == 5, "the list is incomplete")
            return best

        before = glance()
        with broker.consuming("peer", count):
            theirs = home.shell(broker.replay("peer", count))
        with broker.consuming("orders", count):
            ours = home.run("redrive", "--queue", "orders", "--run")
        report("queen_run_ratio", ours.cpu, theirs.cpu, "CPU s; curl | jq | curl")
        home.run("verify")
        after = glance()
        report("week_list_ratio", after.cpu, before.cpu, "CPU s; with an empty journal")
        report("week_rss_ratio", after.mib, before.mib, "MiB; with an empty journal")


def far():
    """Default settings, one partition, TLS and 50 ms per round trip. The relay charges nothing for TCP's own handshake."""
    with Practice() as broker:
        count, home = 300, broker.home
        make_certificates(home.path, "IP:127.0.0.1")
        front = broker.enter_context(tls_front(broker.port, home.path))
        url = f"https://127.0.0.1:{broker.enter_context(delay_relay(front.port, 0.05))}"
        orders = Orders()
        orders.partitions = 1
        for queue in ("orders", "peer"):
            broker.fill(queue, orders, count)
        with broker.consuming("orders", count):
            ours = home.run(
                "redrive",
                "--queue",
                "orders",
                "--url",
                url,
                "--ca-file",
                "ca.pem",
                "--run",
            )
        connections = len(front.names)
        with broker.consuming("peer", count):
            theirs = home.shell(broker.replay("peer", count, url, "--cacert ca.pem"))
        report("far_redrive_ratio", ours.wall, theirs.wall, "s; curl on one connection")
        report(
            "far_connections_per_message",
            connections,
            count,
            "TLS connections; messages",
        )
