# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random clicks and keys in the window, in rounds that each have a seed and an empty home folder.

DLO_PROGRAM is the program, DLO_TEST_SEED the first seed, and DLO_TEST_ARTIFACTS the folder for failures.
"""

import argparse
import os
import secrets
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import sandbox

STEPS = 400


def check_sandbox():
    probe = f"import sys; sys.path.insert(0, {str(Path(__file__).resolve().parent)!r}); import sandbox; sandbox.check()"
    done = subprocess.run(
        sandbox.command("-c", probe), capture_output=True, text=True, check=False
    )
    if done.returncode != 0:
        raise AssertionError(f"{done.stderr}{sandbox.REQUIREMENT}")


def play_round(seed, steps, seconds):
    """Returns whether it passed, and its log. The last line of a log is the summary."""
    script = Path(__file__).resolve().with_name("monkey.py")
    with tempfile.TemporaryFile() as evidence:
        numbers = map(str, (seed, steps, seconds, evidence.fileno()))
        done = subprocess.run(
            sandbox.command(script, *numbers),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            pass_fds=[evidence.fileno()],
            text=True,
            errors="replace",
            check=False,
        )
        if done.returncode == 0:
            return True, done.stdout
        folder = Path(os.environ.get("DLO_TEST_ARTIFACTS", tempfile.gettempdir()))
        folder.mkdir(parents=True, exist_ok=True)
        stem = folder / f"window-{seed}"
        evidence.seek(0)
        stem.with_suffix(".tar").write_bytes(evidence.read())
    stem.with_suffix(".log").write_text(done.stdout)
    return False, (
        f"{done.stdout}\nseed {seed} FAILED; see {stem}.log and .tar. "
        f"To repeat it: DLO_TEST_SEED={seed} ./dev fuzz 300 window\n"
    )


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seconds", type=int)
    deadline = time.monotonic() + parser.parse_args().seconds
    first = int(os.environ.get("DLO_TEST_SEED") or secrets.randbelow(10**9))
    try:
        check_sandbox()
    except AssertionError as error:
        sys.exit(f"fuzz: window: {error}")
    print(f"fuzz: window: starting with seed {first}", flush=True)
    seed, failed = first, []
    while (left := round(deadline - time.monotonic())) > 0:
        passed, log = play_round(seed, STEPS, left)
        *earlier, summary = log.splitlines()
        if not passed:
            failed.append(seed)
            print(*earlier[-100:], sep="\n")
        print(f"fuzz: window: {summary}", flush=True)
        seed += 1
    found = f"FAILED with seeds {failed}" if failed else "nothing found"
    print(f"fuzz: window: {seed - first} rounds, {found}")
    return bool(failed)


if __name__ == "__main__":
    sys.exit(main())
