# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The slowest everyday cases, each as a ratio to a peer that is measured in the same run.

Arguments select cases. A figure counts only if the broker or the consumer confirms the work. Standard error has the
terms of each ratio. DLO_TEST_SEED changes the content, and DLO_SHAPE=KEY=VALUE,... the messages:

    lines=N       order lines of 220 bytes in each payload
    wrap=NAME     none, base64, gzip or zlib
    text=NAME     ascii, latin, cyrillic or japanese
    partitions=N  partitions of a queue
    causes=N      distinct stack traces
    frames=N      frames in each
    scale=X       factor for the number of messages, where CPU time is measured
"""

import sys

from practice_cases import control, far, fix, traces, week
from server_cases import kafka, quorum

CASES = {
    case.__name__: case for case in (control, fix, traces, week, far, kafka, quorum)
}

if __name__ == "__main__":
    if unknown := set(sys.argv[1:]) - CASES.keys():
        sys.exit(f"There is no case {min(unknown)}. There are: {', '.join(CASES)}")
    for name in sys.argv[1:] or CASES:
        CASES[name]()
