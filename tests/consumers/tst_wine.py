# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Windows installer under Wine, with real brokers at 50 ms. See docs/development/testing.md."""

import hashlib
import json
import os
import ssl
import struct
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from consumer_case import ACCEPTED, order, records
from kafka_case import KafkaCase, record, spring_headers
from queen_tenant import Tenant
from rabbit_vhost import Vhost, message
from remote_case import RemoteCase

COUNT = 120
ORDERS = [order(n) | {"name": "Zoë 日本"} for n in range(COUNT)]
REPAIRED = [each | {"version": ACCEPTED} for each in ORDERS]
LINK_KEY = r"HKCU\Software\Classes\dlo"
WINE = {"WINEDEBUG": "-all", "WINEDLLOVERRIDES": "mscoree,mshtml,winemenubuilder.exe="}


def text(value):
    return json.dumps(value, ensure_ascii=False)


def windows_path(path):
    return "Z:" + str(path).replace("/", "\\")


def run(*command, check=True):
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    return subprocess.run(command, env=os.environ | WINE, check=check, **quiet)


def setUpModule():
    WINE["WINEPREFIX"] = unittest.enterModuleContext(tempfile.TemporaryDirectory())
    run("wineserver", "-p")
    unittest.addModuleCleanup(run, "wineserver", "-k")
    run("wineboot", "-i")


class Installed(RemoteCase):
    def setUp(self):
        super().setUp()
        self.folder = self.program.home / "Zoë 日本"
        destination = f"/D={windows_path(self.folder)}".split()  # it takes no quotes
        run("wine", os.environ["DLO_PROGRAM"], "/S", *destination)
        self.addCleanup(self.uninstall)
        run("wine", "reg", "query", LINK_KEY)
        launcher = self.program.home / "launcher"
        program = self.folder / "dead-letter-office.exe"
        launcher.write_text(f'#!/bin/sh\nexec wine "{program}" "$@"\n')
        launcher.chmod(0o700)
        self.program.path = launcher
        self.program.env |= WINE

    def uninstall(self):
        (self.folder / "mine.txt").touch()
        run("wine", self.folder / "uninstall.exe", "/S")
        self.wait_for(
            lambda: run("wine", "reg", "query", LINK_KEY, check=False).returncode,
            "the removal of the link handler",
        )
        self.assertEqual(os.listdir(self.folder), ["mine.txt"])

    def check_certificate_store(self, server, *connection):
        """The broker is refused until its CA is in the user's store."""
        queues = ("queues", *connection)
        self.assertIn("certificate", self.program.run(*queues, exit_codes=(3,)).stderr)
        pem = Path(server.settings["caCertificate"]).read_text()
        der = ssl.PEM_cert_to_DER_cert(pem)
        digest = hashlib.sha1(der).digest()
        blob = b"".join(
            struct.pack("<III", kind, 1, len(value)) + value
            for kind, value in ((3, digest), (32, der))
        )
        store = r"HKCU\Software\Microsoft\SystemCertificates\Root\Certificates"
        value = ("/v", "Blob", "/t", "REG_BINARY", "/d", blob.hex())
        run("wine", "reg", "add", f"{store}\\{digest.hex().upper()}", *value)
        self.program.run("list", self.dlq, *connection)

    def repair_until_killed(self):
        """Returns the number of the run."""
        (self.program.home / "fix ü.json").write_text(text({"version": ACCEPTED}))
        self.plan("--merge-patch", "fix ü.json")
        redrive = ("redrive", "plan.jsonl", "--run", "--json", "--rate", "30")
        process = self.program.start(*redrive, *self.connection)
        done = (line for line in process.stdout if '"outcome":"done"' in line)
        for _ in range(COUNT // 3):
            next(done)
        process.kill()
        process.wait()
        latest = records(self.program.run("runs", "--json").stdout)[0]
        self.assertEqual(latest["state"], "interrupted")
        return str(latest["run"])

    def repair_with_a_kill(self, arrived):
        """Where the broker cannot tell whether a copy arrived, the user looks at `arrived()`."""
        orders = {each["rowId"]: json.loads(each["payload"]) for each in self.letters()}
        number = self.repair_until_killed()
        resolved = self.command("resolve", "--all", "--json", exit_codes=(0, 7))
        sent = {each["n"] for each in arrived()}
        for each in records(resolved.stdout):
            if each["outcome"] == "unknown":
                answer = (
                    "sent"
                    if orders[each["letter"]["rowId"]]["n"] in sent
                    else "not-sent"
                )
                self.command("resolve", str(each["entry"]), "--as", answer)
        self.command("resume", number, exit_codes=(0, 6))


class Commands(Installed):
    def test_every_process_ends(self):
        """A thread that is still ending must not block the exit, which is a matter of timing."""
        with ThreadPoolExecutor(4) as pool:
            results = list(pool.map(self.program.run, ["runs"] * 200))
        self.assertEqual({each.returncode for each in results}, {0})


class Queen(Installed):
    dlq = "orders"

    def test_repair(self):
        queen = self.enterContext(Tenant())
        url = f"http://127.0.0.1:{self.far(queen.server.settings['port'])}"
        self.connection = ("--url", url, "--option", f"tenant={queen.id}")
        queen.configure("orders", {"dedupWindowSeconds": 3600})
        messages = [(f"t{each['n']}", text(each)) for each in ORDERS]
        queen.dead_letter("orders", "Default", messages)

        def arrived():
            return [json.loads(each["data"]) for each in queen.arrived("orders")]

        self.repair_with_a_kill(arrived)
        self.assertEqual(arrived(), REPAIRED)
        self.assertEqual(queen.dead_ids("orders"), [])


class RabbitMQ(Installed):
    dlq = "orders.dlq"

    def test_repair(self):
        rabbit = self.enterContext(Vhost())
        amqp, api = (
            self.far(rabbit.server.settings[name])
            for name in ("amqpsPort", "httpsPort")
        )
        self.program.env |= {"DLO_USER": rabbit.user, "DLO_PASSWORD": rabbit.password}
        address = (
            *("--url", f"amqps://localhost:{amqp}/{rabbit.name}"),
            *("--option", f"managementUrl=https://localhost:{api}"),
        )
        self.program.run("connections", "add", "Büro", *address, "--save-secrets")
        del self.program.env["DLO_PASSWORD"]
        self.connection = ("--connection", "Büro")
        rabbit.declare_dlq("orders", self.dlq, "classic")
        messages = [
            message(text(each).encode(), message_id=str(each["n"])) for each in ORDERS
        ]
        rabbit.dead_letter("orders", self.dlq, messages)
        rabbit.await_statistics(self.dlq)
        self.check_certificate_store(rabbit.server, *self.connection)

        self.repair_with_a_kill(lambda: map(json.loads, rabbit.bodies("orders")))
        expected = [text(each).encode() for each in REPAIRED]
        self.assertEqual(rabbit.bodies("orders"), expected)
        self.assertEqual(rabbit.total(self.dlq), 0)


class Kafka(Installed, KafkaCase):
    def test_repair(self):
        settings = self.kafka.settings
        self.connection = (
            "--url",
            f"kafka://127.0.0.1:{self.far(settings['plaintextPort'])}",
        )
        self.create("payments", "payments-dlt")
        dead = [
            record(each, spring_headers(self.source, n % 3, n))
            | {"key": b"customer-%d" % (n % 3)}
            for n, each in enumerate(ORDERS)
        ]
        self.kafka.produce(self.dlq, dead)
        self.repair_with_a_kill(lambda: [each for _, each in self.stored()])
        expected = [(lane, each) for lane in range(3) for each in REPAIRED[lane::3]]
        self.assertEqual(self.stored(), expected)
        self.assertEqual(self.letters(), [])

        self.program.env |= {
            "DLO_USER": settings["user"],
            "DLO_PASSWORD": settings["password"],
        }
        url = f"kafkas://127.0.0.1:{settings['saslPort']}"
        self.check_certificate_store(
            self.kafka, "--url", url, "--option", "saslMechanism=SCRAM-SHA-512"
        )


if __name__ == "__main__":
    unittest.main()
