# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The application on Queen, with Queen's Python client."""

import json

from application import Application
from queen_tenant import ServerError, Tenant
from scenarios import Fate


class QueenApplication(Application):
    dlq, is_sequential = "orders", True

    def setUp(self):
        super().setUp()
        self.queen = self.enterContext(Tenant())
        tenant = ("--option", f"tenant={self.queen.id}")
        self.connection = ("--url", self.queen.server.url, *tenant)
        self.queen.configure("orders", {})

    def unsubscribe(self, group):
        if self.scenario.fate is Fate.EXPIRED:
            self.queen.configure("orders", {"maxWaitTimeSeconds": self.expiry_s})

    def send(self, orders):
        sent = [(each["id"], json.dumps(each)) for each in orders]
        self.queen.push("orders", "Default", sent)

    def receive(self, group):
        return [(m, m["data"]) for m in self.queen.pop("orders", "Default", group, 50)]

    def settle(self, group, results):
        """A failure ends the lease, so the rest of its batch is delivered again."""
        done, failed = [], None
        for message, is_processed in results:
            if not is_processed:
                failed = message
                break
            done.append(message)
        try:
            if done:
                self.queen.acknowledge(done, group)
            if failed:
                self.queen.acknowledge([failed], group, "Gateway connect timed out")
        except ServerError:
            # A live message can expire between its delivery and its acknowledgement.
            if self.scenario.fate is not Fate.EXPIRED:
                raise
