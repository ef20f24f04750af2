# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The server of rabbit_server.py with RabbitMQ 3.13 from conda-forge. Run as a program, it installs that version."""

import platform
import shutil
import sys
from pathlib import Path

from local_server import ServerError, run
from rabbit_server import Server

PACKAGES = Path(__file__).resolve().with_name("rabbit3-packages.txt")
INSTALLED = PACKAGES.parents[2] / "build" / "rabbitmq3"


def install() -> None:
    stamp = INSTALLED / PACKAGES.name
    if stamp.exists() and stamp.read_bytes() == PACKAGES.read_bytes():
        return
    if platform.machine() != "x86_64":
        raise ServerError(f"{PACKAGES.name} lists packages for x86-64 only")
    if not shutil.which("micromamba"):
        raise ServerError(
            "micromamba is needed to install RabbitMQ 3.13 from conda-forge. Put it on the PATH, then run "
            "python3 tests/support/rabbit3_server.py outside ./dev shell."
        )
    print(f"installing RabbitMQ 3.13 into {INSTALLED}", file=sys.stderr)
    shutil.rmtree(INSTALLED, ignore_errors=True)
    cache = INSTALLED.with_name("micromamba")
    run("micromamba", "create", "-y", "-r", cache, "-p", INSTALLED, "-f", PACKAGES)
    shutil.copy(PACKAGES, stamp)


class Server3(Server):
    PLUGINS = f"{Server.PLUGINS},rabbitmq_amqp1_0"

    @staticmethod
    def _installation() -> tuple[Path, Path]:
        install()
        return INSTALLED / "lib/erlang", INSTALLED / "lib/rabbitmq/plugins"


if __name__ == "__main__":
    try:
        install()
    except (ServerError, OSError) as failure:
        sys.exit(f"rabbit3_server: {failure}")
