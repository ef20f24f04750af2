# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka's SASL logins with a secret from a command."""

import base64
import json
import time
import unittest

from java_case import JavaClientCase
from secret_script import SecretScript


def unsigned_token(user, seconds):
    now = int(time.time())
    parts = ({"alg": "none"}, {"sub": user, "iat": now - 7200, "exp": now + seconds})
    return "".join(
        base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=") + "."
        for part in parts
    )


class SecretCommandTest(JavaClientCase):
    def redrives_after_rejection(self, rejected, accepted):
        settings = self.kafka.settings
        source, dlq = self.create("orders", "orders-dlt", partitions=1)
        origin = {"name": "__connect.errors.topic", "value": source.encode()}
        self.kafka.produce(
            dlq, [{"partition": 0, "key": b"k", "value": b"{}", "headers": [origin]}]
        )
        broker = (
            "--url",
            f"kafkas://{settings['host']}:{settings['saslPort']}",
            "--ca-file",
            settings["caCertificate"],
        )
        script = SecretScript(self.program, rejected)
        self.program.run("list", dlq, *broker, *script.option, exit_codes=(4,))
        for words in (
            ("plan", dlq, "p", "--action", "republish"),
            ("redrive", "p", "--run"),
        ):
            script = SecretScript(self.program, rejected, accepted)
            self.program.run(*words, *broker, *script.option)
            self.assertEqual(script.runs, 2)
        self.assertEqual([copy[2] for copy in self.copies(source)], [b"{}"])

    def test_token(self):
        user = self.kafka.settings["user"]
        self.redrives_after_rejection(
            unsigned_token(user, -3600), unsigned_token(user, 3600)
        )

    def test_password(self):
        self.program.env["DLO_USER"] = self.kafka.settings["user"]
        self.redrives_after_rejection("outdated", self.kafka.settings["password"])

    def test_client_config_cannot_name_a_command(self):
        script = SecretScript(self.program, "unused")
        (self.program.home / "client.properties").write_text(
            f"bootstrap.servers={self.kafka.bootstrap}\nsecretCommand={script.command}\n"
        )
        self.program.run(
            "connections", "add", "imported", "--client-config", "client.properties"
        )
        self.program.run("connections", "test", "imported")
        self.assertEqual(script.runs, 0)


if __name__ == "__main__":
    unittest.main()
