# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A secret command for the tests."""

import shlex


class SecretScript:
    """Prints the next of `secrets` at each run, and then keeps printing the last."""

    def __init__(self, program, *secrets):
        self._runs, lines = program.home / "runs", program.home / "the secrets"
        self._runs.write_text("")
        lines.write_text("\n".join(secrets) + "\n")
        script = 'echo >> "$0"; head -n "$(wc -l < "$0")" "$1" | tail -n 1'
        self.command = shlex.join(["sh", "-c", script, str(self._runs), str(lines)])
        self.option = ("--option", f"secretCommand={self.command}")

    @property
    def runs(self):
        return len(self._runs.read_text())
