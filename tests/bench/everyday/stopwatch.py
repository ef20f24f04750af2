# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Times commands in a private home folder, and prints ratios."""

import atexit
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections import namedtuple
from pathlib import Path

PROGRAM = os.environ["DLO_PROGRAM"]
ROOT = tempfile.mkdtemp(prefix="dlo-bench-")
atexit.register(shutil.rmtree, ROOT, ignore_errors=True)
# A small parent, so that the peak memory is the command's own.
STOPWATCH = (
    "import os,sys,time;t=time.monotonic();_,s,u=os.wait4(os.posix_spawnp(sys.argv[1],sys.argv[1:],os.environ),0);"
    "open('cost','w').write(f'{u.ru_utime+u.ru_stime} {time.monotonic()-t} {u.ru_maxrss/1024} {os.waitstatus_to_exitcode(s)}')"
)
Cost = namedtuple("Cost", "cpu wall mib code")


def need(condition, text):
    if not condition:
        raise RuntimeError(text)


def until(condition, what, seconds=240):
    end = time.monotonic() + seconds
    while not condition():
        need(time.monotonic() < end, f"timed out waiting for {what}")
        time.sleep(0.05)


def report(name, ours, peer, terms):
    sys.stdout.write(f"{name}: {ours / peer:.2f}\n")
    sys.stdout.flush()
    sys.stderr.write(f"  {ours:.3g} / {peer:.3g} {terms}\n")


class Home:
    """A private home folder, in which commands are timed."""

    def __init__(self):
        self.path = Path(tempfile.mkdtemp(dir=ROOT))
        self.env = {
            "PATH": os.environ["PATH"],
            "LANG": "C.UTF-8",
            "HOME": str(self.path),
            "AWS_EC2_METADATA_DISABLED": "true",
        }
        self.env |= {
            f"XDG_{name}_HOME": str(self.path / name.lower())
            for name in ("CONFIG", "DATA", "CACHE", "STATE")
        }

    def cost(self, *command):
        with (
            open(self.path / "out", "wb") as output,
            open(self.path / "err", "wb") as errors,
        ):
            subprocess.run(
                [sys.executable, "-ISc", STOPWATCH, *map(str, command)],
                cwd=self.path,
                env=self.env,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=errors,
                check=True,
            )
        cost = Cost(*map(float, self.read("cost").split()))
        need(
            cost.code == 0,
            f"{Path(command[0]).name} {command[1]} exits with {cost.code:.0f}: {self.read('err')[-300:]}",
        )
        return cost

    def run(self, *arguments):
        return self.cost(PROGRAM, *arguments)

    def shell(self, script):
        return self.cost("bash", "-eo", "pipefail", "-c", script)

    def read(self, name="out"):
        return (self.path / name).read_text(errors="replace")
