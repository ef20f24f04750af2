# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The script that a fix is compared with: wrapping.py WRAP repairs one encoded order on each line."""

import base64
import gzip
import json
import sys
import zlib

PACK = {
    "base64": bytes,
    "gzip": lambda data: gzip.compress(data, 6),
    "zlib": zlib.compress,
}
UNPACK = {"base64": bytes, "gzip": gzip.decompress, "zlib": zlib.decompress}


def unpack(payload, wrap):
    return (
        payload
        if wrap == "none"
        else json.loads(UNPACK[wrap](base64.b64decode(payload)))
    )


if __name__ == "__main__":
    for row in sys.stdin:
        order = unpack(row, sys.argv[1])
        for line in order["lines"]:
            line["qty"] = int(line["qty"])
        print(base64.b64encode(PACK[sys.argv[1]](json.dumps(order).encode())).decode())
