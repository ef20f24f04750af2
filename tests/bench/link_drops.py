# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""link_drops.py BROKER [DROPS MESSAGES]

Drops the link once in each of several republish runs, then runs `resolve --all` and `resume`, and counts what the broker
has. Half as many paced runs follow. The program and the server are named by the environment, as for the live tests.
"""

import importlib
import os
import random
import sys
from collections import Counter


def measure(broker, drops, messages, is_paced):
    seed = int(os.environ.get("DLO_FAULT_SEED") or random.getrandbits(32))
    rng = random.Random(seed)
    figures = Counter(seed=seed, count=drops)
    for drop in range(drops):
        case = importlib.import_module(f"tst_{broker}live_drops").Drops()
        case.count = messages
        case.kind = ("classic", "quorum")[drop % 2]  # of RabbitMQ's DLQ
        try:
            case.setUp()
            case.drop_at_random(rng, is_paced=is_paced)
            figures.update(unknown=len(case.unknown()))
            figures.update(case.finish())
        finally:
            case.doCleanups()
    for name, value in figures.items():
        print(f"{broker}_{'paced_' * is_paced}drop_{name}: {value}", flush=True)


def main():
    broker = sys.argv[1]
    drops, messages = map(int, sys.argv[2:] or (10, 2000))
    measure(broker, drops, messages, is_paced=False)
    measure(broker, (drops + 1) // 2, messages, is_paced=True)


if __name__ == "__main__":
    main()
