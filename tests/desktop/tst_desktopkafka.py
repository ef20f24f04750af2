# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The main job in the window, on records that Spring Kafka fails and receives on the real Kafka."""

import base64
import os
import re
import subprocess
import unittest
from pathlib import Path

from encrypted_job import EncryptedJob
from gnome_keyring import Keyring
from handover_job import HandOverJob
from kafka_server import Server
from local_server import HOST, free_ports, run
from main_job import RARE_POLLS, Letter, order, repaired
from ssh_tunnel import ssh_tunnel
from unique_name import unique_name
from waiting import wait_for

RECORDS = 27
TRACE = [{"name": "trace", "value": b"\xff\x00"}, {"name": "trace", "value": None}]
NO_VALUE = "Could not resolve method parameter"


def decoded(text):
    return None if text is None else base64.b64decode(text)


def letter(record, without, **more):
    headers = [
        (header["name"], decoded(header["value"]))
        for header in record["headers"]
        if not header["name"].startswith(without)
    ]
    envelope = (decoded(record["key"]), headers)
    return Letter(decoded(record["value"]), envelope, record["partition"], **more)


class KafkaTest(EncryptedJob, HandOverJob):
    cause = "Unknown payload version"
    remove = "Discard"
    when_removed = ("Discarded", "The message stays on the broker")
    when_republished = ("Republished and marked", "marked as redriven")
    verification = "Held"
    never_said = r"\bDeleted\b|(was|and) deleted"

    def test_spring_dead_letter_topic(self):
        self.seed()
        self.perform(RARE_POLLS)

    def check_for_repeat_failures(self):
        """Spring commits only after processing, so no grace period is needed."""
        self.app.choose("Redrive", "Queue settings…")
        dialog = self.app.dialog("Queue settings")
        self.app.click("Retry time", "page tab", dialog)
        self.enter(re.compile("^Retry time"), "0", dialog)
        self.app.click("Save", "push button", dialog)
        self.app.wait_until_closed(dialog)
        super().check_for_repeat_failures()

    def test_records_that_a_group_passed_can_be_marked(self):
        self.seed()
        self.call("commit", f"{self.prefix}repair", self.dlq, 0, RECORDS // 3)
        self.seeded = self.open = self.dead_letters()
        self.sent, self.removed = [], []
        self.application().start()
        app = self.app
        self.connect(RARE_POLLS)
        self.open_dlq()
        self.pick_cause()
        self.sort_against_the_broker()
        self.fix_one()
        app.click(self.offer(len(self.similar())))
        review = app.dialog(re.compile("^Republish "))
        app.click("Discard records that a group has processed", within=review)
        app.wait(lambda: self.desktop.popups(app.process.pid), "the menu")
        app.key("Down", "Return")

        self.removed = [each for each in self.similar() if each.id.startswith("0:")]
        title = f"Discard {len(self.removed)} messages"
        self.confirm(app.dialog(title), title)
        self.open = [each for each in self.open if each not in self.removed]
        self.check_counts(self.similar())
        self.check_copies()
        app.quit()

    def test_forwarded_port_needs_one_click(self):
        self.seed_payloads([order(0), order(1)])
        settings, local = self.kafka.settings, f"{HOST}:{free_ports(1)[0]}"
        forward = f"{local}:{HOST}:{settings['misadvertisedPort']}"
        self.enterContext(ssh_tunnel("-L", forward))
        self.application().start()
        app = self.app
        app.click("New connection…", "push button")
        form = app.dialog("New connection")
        self.enter("URL", f"kafka://{local}", form)
        app.click("Test", "push button", form)
        app.click("Add to the address map and test again", "push button", form)
        app.find_text("Connected to Kafka", form)
        mapping = app.find("Address map", "text", form).text()
        self.assertEqual(mapping, f"{HOST}:{settings['closedPort']}={local}")
        app.click("Save and connect", "push button", form)
        app.wait_until_closed(form)
        self.show_dlq()
        app.wait_equal(self.list.row_count, 2)
        app.quit()

    def test_imported_stores_work_after_a_restart(self):
        self.seed_payloads([b"parcel"])
        app, settings = self.application(), self.kafka.settings
        keyring = Keyring(self.desktop, app.home)
        export = (
            "openssl pkcs12 -export -nokeys -out trust.p12 -passout pass:trust-secret"
        )
        run(*export.split(), "-in", settings["caCertificate"], cwd=app.home)
        chain, key = (
            Path(settings[name]).read_text().replace("\n", " ")
            for name in ("clientCertificate", "encryptedClientKey")
        )
        file = app.home / "client.properties"
        file.write_text(
            f"bootstrap.servers=127.0.0.1:{settings['mutualTlsPort']}\nsecurity.protocol=SSL\n"
            "ssl.truststore.location=trust.p12\nssl.truststore.password=trust-secret\n"
            f"ssl.keystore.certificate.chain={chain}\nssl.keystore.key={key}\n"
            f"ssl.key.password={settings['password']}\n"
        )
        app.start()
        app.key("ctrl+n")
        form = app.dialog("New connection")
        self.fill_in_broker(form)
        self.enter("Name", "company", form)
        app.click("Import client.properties…", "push button", form)
        chooser = app.dialog("Import client.properties")
        # The quotes keep the completion list closed.
        self.enter("File name:", f'"{file.name}"', chooser)
        app.key("Return")
        app.wait_until_closed(chooser)
        app.wait_equal(
            app.find("URL", "text", form).text,
            f"kafkas://127.0.0.1:{settings['mutualTlsPort']}",
        )
        app.click("Save and connect", "push button", form)
        app.wait_until_closed(form)
        app.wait_equal(lambda: len(keyring.items()), 3)
        moved = file.rename(app.home / "moved.properties")
        app.restart("--open", "company")
        self.show_dlq()
        app.wait_equal(self.list.row_count, 1)
        app.quit()
        for command in (
            (
                "connections",
                "add",
                "script",
                "--save-secrets",
                "--client-config",
                moved,
            ),
            ("list", self.dlq, "--connection", "script", "--json"),
        ):
            output = subprocess.check_output(
                (app.path, *command), env=app.env, timeout=120
            )
        self.assertIn(b'"0:0"', output)
        saved = (app.config / "connections.json").read_text()
        for secret in ("trust-secret", settings["password"], "PRIVATE KEY"):
            self.assertNotIn(secret, saved)

    def test_hand_over(self):
        self.seed()
        self.hand_over()

    def check_link_to_redriven(self, message_link):
        self.open_from_outside(message_link)
        self.app.find_text(f"{len(self.seeded)} of {len(self.seeded)} · 1 selected")

    def check_late_colleague(self, cause_link, message_link):
        """Her own ledger still has the records as open."""
        app = self.app
        app.start(cause_link)
        self.find_list()
        count = len(self.sent)
        app.wait_equal(self.list.row_count, count)
        app.click(self.list.cell(0))
        app.key("ctrl+a", "F9")
        review = app.dialog(re.compile("^Republish "))
        app.find_text(f"Someone else has redriven {count} messages", review)
        app.click("Cancel", "push button", review)
        app.wait_until_closed(review)
        self.open_from_outside(message_link)
        app.find_text(f"{len(self.seeded)} of {len(self.seeded)} · 1 selected")

    def test_encrypted_json(self):
        self.repair_encrypted(protobuf=False)

    def test_encrypted_protobuf(self):
        self.repair_encrypted(protobuf=True)

    def call(self, method, *arguments):
        return self.kafka.call(method, *arguments, prefix=self.prefix)

    def create_topics(self):
        self.kafka = Server(Path(os.environ["DLO_TEST_KAFKA"]).parent)
        self.prefix = f"a{unique_name()}-"
        self.addCleanup(self.call, "cleanUp")
        self.source, self.dlq = f"{self.prefix}orders", f"{self.prefix}orders-dlt"
        for topic in (self.source, self.dlq):
            self.call("createTopic", topic, 3, {})

    def seed_payloads(self, payloads):
        self.create_topics()
        headers = [
            {"name": "kafka_dlt-original-topic", "value": self.source.encode()},
            {"name": "kafka_dlt-exception-message", "value": b"Unknown customer"},
        ]
        record = {"partition": 0, "key": b"shop", "headers": headers}
        self.kafka.produce(self.dlq, [record | {"value": each} for each in payloads])

    def received(self):
        return [decoded(each["value"]) for each in self.call("records", self.source)]

    def seed(self):
        """Spring fails on the version, or on a tombstone. It keeps running, and receives the copies."""
        self.create_topics()
        for topic in ("payments", "payments-retry", "payments-dlt"):
            self.call("createTopic", self.prefix + topic, 1, {})
        # The partitions are not those of the keys' hashes.
        records = [
            {
                "partition": n % 3,
                "key": b"customer-%d" % (n % 6),
                "value": None if n % 5 == 1 else order(n),
                "headers": TRACE,
            }
            for n in range(RECORDS)
        ]
        self.kafka.produce(self.source, records)
        self.call("startSpring")
        self.call("awaitRecords", self.dlq, RECORDS)

    def fill_in_broker(self, form):
        self.enter("URL", f"kafka://{self.kafka.bootstrap}", form)
        self.app.find("Kafka", "combo box", form)

    def dead_letters(self):
        return [
            letter(
                record,
                without="kafka_dlt-",
                id=f"{record['partition']}:{record['offset']}",
                cause=NO_VALUE if record["value"] is None else self.cause,
            )
            for record in self.call("records", self.dlq)
        ]

    def copies(self):
        return [
            letter(record, without="x-dlo-")
            for record in self.call("records", self.source)
            if record["offset"] >= RECORDS // 3
        ]

    def depth(self):
        """Kafka deletes nothing, and does not know of a discard."""
        return len(self.dead_letters()) - len(self.copies()) - len(self.removed)

    def check_broker_at_end(self):
        expected = [repaired(each.payload).decode() for each in self.sent]
        wait_for(lambda: len(self.call("accepted")) >= len(expected), "Spring")
        self.assertCountEqual(self.call("accepted"), expected)
        self.assertEqual(self.dead_letters(), self.seeded)


if __name__ == "__main__":
    unittest.main()
