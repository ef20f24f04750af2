# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A RabbitMQ DLQ with three messages, whose management API is behind a relay."""

from evidence_case import EvidenceCase
from rabbit_case import RabbitCase, numbered


class RabbitEvidenceCase(EvidenceCase, RabbitCase):
    dlq = "graveyard"  # only the topology shows what it is

    def setUp(self):
        super().setUp()
        self.program.env["DLO_USER"] = self.rabbit.user
        self.connection = (
            "--url",
            self.rabbit.url,
            "--option",
            f"managementUrl={self.relay(self.rabbit.management_url)}",
        )
        self.rabbit.declare_dlq("other", "other.dlq")
        self.rabbit.declare_dlq("orders", self.dlq)
        self.rabbit.dead_letter("orders", self.dlq, numbered(3))
        self.rabbit.await_statistics(self.dlq)

    def fail_again(self):
        self.rabbit.reject_all("orders", self.dlq)
