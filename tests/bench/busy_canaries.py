# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""busy_canaries.py [BROKER]

Ten healthy and ten failing canaries on each broker's busy application of tests/consumers. The program and the servers
are named by the environment, as for the live tests.
"""

import importlib
import subprocess
import sys
import time
import unittest

ROUNDS = 10
SUITES = {
    "queen": "tst_queenlive_busy",
    "rabbitmq": "tst_rabbitlive_busy",
    "kafka": "tst_kafkalive_busy",
    "sqs": "tst_elasticmq_busy",
}
FIGURES = {"healthy_passed": True, "failing_paused": False}


def measure(broker: str) -> None:
    module = importlib.import_module(SUITES[broker])
    case = module.Busy()
    right = dict.fromkeys(FIGURES, 0)
    seconds = 0.0
    try:
        if hasattr(module, "setUpModule"):
            module.setUpModule()
        case.setUp()
        for _ in range(ROUNDS):
            for figure, is_fixed in FIGURES.items():
                started = time.monotonic()
                is_right, said = case.canary(is_fixed)
                seconds += (time.monotonic() - started) * is_fixed
                right[figure] += is_right
                if not is_right:
                    print(f"{broker}, {figure}: {said}", file=sys.stderr)
    finally:
        case.doCleanups()
        unittest.doModuleCleanups()
    for figure, count in right.items():
        print(f"{broker}_{figure}: {count}")
    print(f"{broker}_healthy_s: {seconds / ROUNDS:.1f}")


def main() -> None:
    commands = [[sys.executable, "-B", __file__, broker] for broker in SUITES]
    running = [
        subprocess.Popen(each, stdout=subprocess.PIPE, text=True) for each in commands
    ]
    output = "".join(each.communicate()[0] for each in running)
    print(output, end="")
    values = dict(line.split(": ") for line in output.splitlines())
    for figure in FIGURES:
        print(
            f"{figure}: {min(int(values.get(f'{broker}_{figure}', 0)) for broker in SUITES)}"
        )


if __name__ == "__main__":
    if len(sys.argv) > 1:
        measure(sys.argv[1])
    else:
        main()
