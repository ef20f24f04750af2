# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev demo: opens the program on a temporary server and configuration, and removes both afterwards."""

import json
import os
import shlex
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from local_server import ServerError


def save_connection(connection, folder):
    """The environment in which the program has this connection and none of the user's files."""
    config = folder / "config/dead-letter-office/dead-letter-office"
    config.mkdir(parents=True)
    connection = connection | {"id": "demo", "environment": "development"}
    (config / "connections.json").write_text(
        json.dumps({"version": 1, "connections": [connection]})
    )
    return {
        f"XDG_{name.upper()}_HOME": str(folder / name)
        for name in ("config", "data", "cache")
    }


def has_display():
    return bool(os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"))


def write_wrapper(wrapper, environment):
    # Otherwise ./dev would make another Debian 13 tree in the demo's own cache folder.
    if trees := os.environ.get("DLO_TREE_CACHE"):
        environment = environment | {"DLO_TREE_CACHE": trees}
    variables = [f"{name}={value}" for name, value in environment.items()]
    # Through ./dev, because the program may run only in the Debian 13 tree.
    dev = Path(__file__).resolve().parents[2] / "dev"
    wrapper.write_text(
        f'#!/bin/sh\nexec {shlex.join(["env", *variables, str(dev), "run"])} "$@"\n'
    )
    wrapper.chmod(0o700)


def suggest(folder, commands):
    print(
        f"""
There is no display. Try these in another terminal:

    cd {folder}
{commands}

Press Enter or Ctrl+C to stop the server.""",
        flush=True,
    )
    sys.stdin.readline()


def exit_after(run):
    """Calls run(program, folder), which returns the exit code. The folder is temporary."""
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    try:
        with tempfile.TemporaryDirectory(prefix="dlo-demo-") as temporary:
            sys.exit(run(sys.argv[1], Path(temporary)))
    except KeyboardInterrupt:
        sys.exit(130)
    except (ServerError, subprocess.CalledProcessError) as failure:
        sys.exit(f"demo: {failure}")


def main(seeded, to_list, to_repair, plan_options=""):
    """`seeded(folder)` is a context manager that runs the server, and gives its connection and login variables."""
    commands = f"""\
    ./dlo list {to_list}
    echo '{{"version": 3}}' > fix.json
    ./dlo plan {to_repair} fix.plan.jsonl --action republish --merge-patch fix.json {plan_options}
    ./dlo redrive fix.plan.jsonl --dry-run
    ./dlo redrive fix.plan.jsonl --run"""

    def run(program, folder):
        with seeded(folder / "server") as (connection, login):
            environment = save_connection(connection, folder) | login
            env = os.environ | environment
            if has_display():
                window = [program, "--open", "demo"]
                return subprocess.run(window, env=env, check=False).returncode
            write_wrapper(folder / "dlo", environment)
            subprocess.run([program, "queues"], env=env, check=True)
            suggest(folder, commands)
            return 0

    exit_after(run)
