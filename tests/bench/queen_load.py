# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""queen_load.py BENCH_QUEEN SERVER_FOLDER: fills a DLQ, and runs bench_queen on it."""

import subprocess
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from queen_demo import orders
from queen_server import Server
from queen_tenant import Tenant

QUEUE, PARTITIONS, ROWS = "large", 10, 50_000
# On Queen 1, failing one message takes two requests, so the database copies the rows that the client made.
COPY = """
    INSERT INTO queen.log_dlq (partition_id, consumer_group, "offset", message_id, transaction_id, payload, error, failed_at)
    SELECT partition_id, consumer_group, n, gen_random_uuid(), transaction_id || '-' || n, payload, error,
        failed_at - n * interval '1 second'
    FROM queen.log_dlq, generate_series(1, :copies) n WHERE consumer_group = 'load';
    VACUUM ANALYZE;
"""


def main() -> None:
    server = Server(Path(sys.argv[2]))
    with Tenant(server) as queen:
        count = 1 if server.has_database else ROWS // PARTITIONS
        for n in range(PARTITIONS):
            messages = orders(n * count, count, note="x" * 450)
            queen.dead_letter_in_bulk(QUEUE, f"p{n}", messages, "load")
    if server.has_database:
        server.database.query(COPY, copies=ROWS // PARTITIONS - 1)
    subprocess.run([sys.argv[1], server.url, QUEUE, str(ROWS)], check=True)


if __name__ == "__main__":
    main()
