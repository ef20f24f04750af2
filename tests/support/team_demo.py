# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev demo team: two members of a team, on the Queen of queen_demo.py and a database of their own."""

import contextlib
import os
import subprocess
from pathlib import Path

import demo
import queen_demo
from team_server import DAY, NIGHT, team_server

COMMANDS = f"""\
    ./{DAY} redrive --queue orders --id order-1000 --action delete --reason 'Test order' --run
    ./{NIGHT} find 1000
    ./{NIGHT} team status"""


def close(window: subprocess.Popen[bytes]) -> None:
    window.terminate()
    with contextlib.suppress(subprocess.TimeoutExpired):
        window.wait(10)
    window.kill()
    window.wait()


def run(program: str, folder: Path) -> int:
    with contextlib.ExitStack() as cleanup:
        connection, _ = cleanup.enter_context(queen_demo.seeded(folder / "server"))
        team = cleanup.enter_context(team_server())
        members = {
            role: demo.save_connection(connection, folder / f"{role}-files")
            | team.environment(role)
            for role in (DAY, NIGHT)
        }
        for role, environment in members.items():
            subprocess.run(
                [program, "team", "join", team.url(role), "--quiet"],
                # Without a session bus, the password stays out of the user's keychain.
                env=os.environ
                | environment
                | {"DBUS_SESSION_BUS_ADDRESS": "disabled:"},
                stdin=subprocess.DEVNULL,
                check=True,
            )
        if not demo.has_display():
            for role, environment in members.items():
                demo.write_wrapper(folder / role, environment)
            demo.suggest(folder, COMMANDS)
            return 0

        windows = []
        for environment in members.values():
            window = subprocess.Popen(
                [program, "--open", "demo"], env=os.environ | environment
            )
            windows.append(window)
            cleanup.callback(close, window)
        print("Close both windows to stop the servers.", flush=True)
        return max(abs(window.wait()) for window in windows)


if __name__ == "__main__":
    demo.exit_after(run)
