#!/usr/bin/env python3
# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a single-node Apache Kafka in a private folder, on loopback only, for the tests, the benchmarks and the demo.

`start` writes the ports, the login and the certificate paths to FOLDER/server.json. The jars come from Maven Central, or
from the repository at $DLO_MAVEN_MIRROR.
"""

import base64
import json
import os
import secrets
import socket
import sys
from pathlib import Path
from typing import Any

from java_program import LEAST_CPU, JavaProgram
from local_server import (
    HOST,
    START_TIMEOUT,
    LocalServer,
    ServerError,
    command_line,
    make_certificates,
    run,
)

KAFKA = JavaProgram("kafka")
FULL_SPEED = ["-XX:+UseParallelGC", "-Xms1g", "-Xmx2g"]


class Server(LocalServer):
    @classmethod
    def create(
        cls,
        folder: Path,
        owner: int | None = None,
        full_speed: bool = False,
        cluster: list[Server] | None = None,
        sasl_tls: bool = True,
    ) -> Server:
        """Starts an empty broker, which exits by itself when the process `owner` has gone.

        For a node of a cluster, `cluster` has the nodes so far. The first is the only controller.
        """
        KAFKA.class_path()
        ports = "plaintextPort saslPort mutualTlsPort misadvertisedPort closedPort controllerPort fixturePort"
        server = cls._prepare(
            folder,
            ports.split(),
            inCluster=cluster is not None,
            # Kafka's tools take a leading dash for an option.
            clusterId=cluster[0].settings["clusterId"]
            if cluster
            else base64.urlsafe_b64encode(b"\x10" + secrets.token_bytes(15))
            .decode()
            .rstrip("="),
            encryptedClientKey=str(folder.resolve() / "client-encrypted.key"),
            script=str(Path(__file__).resolve()),
            owner=owner,
            fullSpeed=full_speed,
        )
        server._configure(cluster or [], sasl_tls)
        server.resume()
        return server

    def _configure(self, others: list[Server], sasl_tls: bool) -> None:
        s, folder = self.settings, self.folder
        make_certificates(
            folder, f"IP:{HOST}"
        )  # so "localhost" is a host name mismatch
        run(
            "openssl",
            "pkcs8",
            "-topk8",
            "-in",
            s["clientKey"],
            "-out",
            s["encryptedClientKey"],
            "-passout",
            f"pass:{s['password']}",
        )
        (folder / "keystore.pem").write_text(
            (folder / "server.key").read_text() + (folder / "server.pem").read_text()
        )
        working = f"PLAINTEXT://{HOST}:{s['plaintextPort']},SASL://{HOST}:{s['saslPort']},MTLS://{HOST}:{s['mutualTlsPort']}"
        controller = f"{HOST}:{(others[0].settings if others else s)['controllerPort']}"
        modules = "org.apache.kafka.common.security"
        (folder / "server.properties").write_text(f"""\
node.id={len(others) + 1}
process.roles={"broker" if others else "broker,controller"}
log.dirs=data
listeners={working},MISADVERTISED://{HOST}:{s["misadvertisedPort"]}{"" if others else ",CONTROLLER://" + controller}
advertised.listeners={working},MISADVERTISED://{HOST}:{s["closedPort"]}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL:{"SASL_SSL" if sasl_tls else "SASL_PLAINTEXT"},MTLS:SSL,MISADVERTISED:PLAINTEXT,CONTROLLER:PLAINTEXT
inter.broker.listener.name=PLAINTEXT
controller.listener.names=CONTROLLER
controller.quorum.voters=1@{controller}

ssl.keystore.type=PEM
ssl.keystore.location=keystore.pem
ssl.truststore.type=PEM
ssl.truststore.location=ca.pem
listener.name.mtls.ssl.client.auth=required
sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512,PLAIN,OAUTHBEARER
listener.name.sasl.scram-sha-256.sasl.jaas.config={modules}.scram.ScramLoginModule required;
listener.name.sasl.scram-sha-512.sasl.jaas.config={modules}.scram.ScramLoginModule required;
listener.name.sasl.plain.sasl.jaas.config={modules}.plain.PlainLoginModule required user_{s["user"]}="{s["password"]}";
listener.name.sasl.oauthbearer.sasl.jaas.config={modules}.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="{s["user"]}";
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS;User:{s["user"]};User:CN={s["certificateUser"]}

# On, so that tests can show that the program creates no topic.
auto.create.topics.enable=true
# Retention runs only at the start, so records with old timestamps stay.
log.initial.task.delay.ms=0
log.retention.check.interval.ms=86400000
log.cleaner.dedupe.buffer.size=4194304
log.segment.delete.delay.ms=1000

# Leaders change only when a test stops a node.
auto.leader.rebalance.enable=false

group.initial.rebalance.delay.ms=0
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
transaction.state.log.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
share.coordinator.state.topic.num.partitions=1
share.coordinator.state.topic.replication.factor=1
share.coordinator.state.topic.min.isr=1
errors.deadletterqueue.topic.name.prefix=
group.share.heartbeat.interval.ms=500
group.share.min.heartbeat.interval.ms=500
num.network.threads={2 if s["fullSpeed"] else 1}
num.io.threads=4
background.threads=2
metric.reporters=
# Otherwise an idle controller writes and syncs two records a second.
metadata.max.idle.interval.ms=0
""")

    def resume(self) -> None:
        if self._pid() is not None:
            return
        command = [
            "java",
            *(FULL_SPEED if self.settings["fullSpeed"] else LEAST_CPU),
            "-XX:-UsePerfData",
            "-Djava.net.preferIPv4Stack=true",
            f"-Djava.io.tmpdir={self.folder}",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
            "KafkaMain",
        ]
        self._launch(
            command,
            {
                "PATH": os.environ["PATH"],
                "LANG": "C.UTF-8",
                "CLASSPATH": KAFKA.class_path(),
            },
        )

    def _check_ready(self) -> None:
        self.call("topics")

    @property
    def bootstrap(self) -> str:
        return f"{HOST}:{self.settings['plaintextPort']}"

    def produce(self, topic: str, records: list[dict[str, Any]]) -> Any:
        """Each record may have `partition`, `timestamp`, `key`, `value` and `headers` (each with `name` and `value`)."""
        return self.call("produce", topic, records, "None")

    def call(self, method: str, *arguments: object, prefix: str = "") -> Any:
        """Calls a public method of KafkaFixture.java. Bytes travel as base64."""
        request = json.dumps(
            [prefix, method, arguments],
            default=lambda data: base64.b64encode(data).decode(),
        )
        with socket.create_connection(
            (HOST, self.settings["fixturePort"]), START_TIMEOUT
        ) as fixture:
            fixture.sendall(f"{request}\n".encode())
            with fixture.makefile("rb") as stream:
                response = json.loads(stream.readline() or '{"error": "no response"}')
        if "error" in response:
            raise ServerError(f"{method}: {response['error']}")
        return response["result"]


def main() -> None:
    parser, verbs = command_line(__doc__)
    verbs.choices["start"].add_argument(
        "--full-speed",
        action="store_true",
        help="use the optimising JIT and a larger heap, for benchmarks",
    )
    verbs.choices["start"].add_argument(
        "--sasl-without-tls",
        action="store_true",
        help="saves CPU time where many short processes log in",
    )
    arguments = parser.parse_args()

    if arguments.verb == "install":
        KAFKA.install()
    elif arguments.verb == "start":
        Server.create(
            arguments.folder,
            arguments.owner,
            arguments.full_speed,
            sasl_tls=not arguments.sasl_without_tls,
        )
    else:
        Server(arguments.folder).perform(arguments)


if __name__ == "__main__":
    try:
        main()
    except (ServerError, OSError) as failure:
        sys.exit(f"kafka_server: {failure}")
