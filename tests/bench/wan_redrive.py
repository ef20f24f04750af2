# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""wan_redrive.py PROGRAM JOURNAL rabbitmq|kafka

Times `redrive --run --at-once 64` of one queue, from start to exit, with 50 ms added to every round trip.
It starts with a copy of JOURNAL. The peer is a script that waits for each confirm.
"""

import os
import shutil
import subprocess
import sys
import tempfile
import time
from base64 import b64decode
from pathlib import Path
from urllib.parse import urlsplit

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
import confluent_kafka
import pika
from delay_relay import delay_relay
from kafka_server import Server
from rabbit_vhost import Vhost, message

ROUND_TRIP = 0.05
BODIES = [(b'{"n":%d}' % n).ljust(1024) for n in range(10_000)]


def our_rate(dlq, *connection, **variables):
    with tempfile.TemporaryDirectory() as home:
        data = Path(home, ".local/share/dead-letter-office/dead-letter-office")
        data.mkdir(parents=True)
        shutil.copy(sys.argv[2], data / "journal.sqlite")
        env = {"HOME": home, "LC_ALL": "C.UTF-8"} | variables
        for words in (
            ("plan", dlq, "plan", "--action", "republish", "--unpaced"),
            ("redrive", "plan", "--run", "--at-once", "64"),
        ):
            start = time.monotonic()
            subprocess.run(
                [os.path.abspath(sys.argv[1]), *words, *connection],
                env=env,
                cwd=home,
                check=True,
                stdout=subprocess.DEVNULL,
            )
        return len(BODIES) / (time.monotonic() - start)


def peer_rate(send_and_wait):
    send_and_wait(BODIES[0])  # connects
    start = time.monotonic()
    for body in BODIES[:60]:
        send_and_wait(body)
    return 60 / (time.monotonic() - start)


def rabbitmq():
    with (
        Vhost() as vhost,
        delay_relay(urlsplit(vhost.url).port, ROUND_TRIP) as amqp,
        delay_relay(urlsplit(vhost.management_url).port, ROUND_TRIP) as http,
    ):
        vhost.declare_dlq("orders", "orders.dlq")
        vhost.dead_letter(
            "orders", "orders.dlq", [message(body, delivery_mode=2) for body in BODIES]
        )
        ours = our_rate(
            "orders.dlq",
            "--url",
            f"amqp://127.0.0.1:{amqp}/{vhost.name}",
            "--option",
            f"managementUrl=http://127.0.0.1:{http}",
            DLO_USER=vhost.user,
            DLO_PASSWORD=vhost.password,
        )
        assert vhost.bodies("orders") == BODIES
        login = pika.PlainCredentials(vhost.user, vhost.password)
        with pika.BlockingConnection(
            pika.ConnectionParameters("127.0.0.1", amqp, vhost.name, login)
        ) as connection:
            channel = connection.channel()
            channel.confirm_delivery()
            return ours, peer_rate(
                lambda body: channel.basic_publish("", "orders", body)
            )


def kafka():
    server = Server(Path(os.environ["DLO_TEST_KAFKA"]).parent)
    source = f"wan{time.time_ns()}"
    dlq = f"{source}-dlt"
    for topic in (source, dlq):
        server.call("createTopic", topic, 1, {})
    headers = [{"name": "kafka_dlt-original-topic", "value": source.encode()}]
    server.call(
        "produce",
        dlq,
        [{"key": b"k", "value": body, "headers": headers} for body in BODIES],
        "None",
    )
    with delay_relay(server.settings["plaintextPort"], ROUND_TRIP) as port:
        ours = our_rate(dlq, "--url", f"kafka://127.0.0.1:{port}")
        assert [
            b64decode(record["value"]) for record in server.call("records", source)
        ] == BODIES
        producer = confluent_kafka.Producer(
            {"bootstrap.servers": f"127.0.0.1:{port}", "linger.ms": 0}
        )
        return ours, peer_rate(
            lambda body: (producer.produce(source, body), producer.flush())
        )


if __name__ == "__main__":
    ours, peer = {"rabbitmq": rabbitmq, "kafka": kafka}[sys.argv[3]]()
    print(f"wan_redrive_per_s: {ours:.0f}\nwan_redrive_peer_per_s: {peer:.1f}")
    print(f"wan_redrive_ratio: {ours / peer:.1f}")
