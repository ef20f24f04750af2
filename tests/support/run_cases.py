# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""run_cases.py SCRIPT: runs its cases that are not in slow-cases.txt, or with DLO_TEST_SLOW=1 those that are."""

import importlib
import os
import sys
import unittest
from fnmatch import fnmatchcase
from pathlib import Path

SLOW_CASES = Path(__file__).parents[1] / "slow-cases.txt"


def flattened(suite):
    for item in suite:
        yield from flattened(item) if isinstance(item, unittest.TestSuite) else [item]


def slow_cases(script, cases):
    lines = map(str.split, SLOW_CASES.read_text().splitlines())
    for pattern in (p for words in lines if words[:1] == [script] for p in words[1:]):
        matches = [c for c in cases if fnmatchcase(c.id().partition(".")[2], pattern)]
        if not matches:
            sys.exit(f"{SLOW_CASES}: {pattern} matches no case of {script}")
        yield from matches


def main():
    script = Path(sys.argv[1])
    sys.path[0] = str(script.parent)
    module = importlib.import_module(script.stem)
    cases = list(flattened(unittest.defaultTestLoader.loadTestsFromModule(module)))
    slow = set(slow_cases(script.stem, cases))
    wants_slow = os.environ.get("DLO_TEST_SLOW") == "1"
    suite = unittest.TestSuite(c for c in cases if (c in slow) == wants_slow)
    result = unittest.TextTestRunner(verbosity=2).run(suite)
    return 0 if result.wasSuccessful() and result.testsRun > 0 else 1


if __name__ == "__main__":
    sys.exit(main())
