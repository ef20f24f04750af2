# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Canaries, pacing and `verify` on a busy ElasticMQ."""

import itertools
import json
import unittest

from busy_case import BusyCase, BusyChecks
from tst_elasticmq import SqsCase, setUpModule

__all__ = ["setUpModule"]


class Busy(BusyChecks, BusyCase, SqsCase):
    """A failed message stays in flight until its visibility timeout, so the queue is never empty."""

    tries, error, keeps_order = 2, "", False

    def setUp(self):
        super().setUp()
        self.queue.set_attributes(Attributes={"VisibilityTimeout": "2"})
        self.start_traffic()

    def canary(self, is_fixed):
        self.backdate_copies()
        return super().canary(is_fixed)

    def send(self, orders):
        for batch in itertools.batched(orders, 10, strict=False):
            entries = [
                {"Id": each["id"], "MessageBody": json.dumps(each)} for each in batch
            ]
            self.queue.send_messages(Entries=entries)

    def consume(self):
        messages = self.queue.receive_messages(MaxNumberOfMessages=10)
        done = [
            {"Id": each.message_id, "ReceiptHandle": each.receipt_handle}
            for each in messages
            if self.handle(each.body)
        ]
        if done:
            self.queue.delete_messages(Entries=done)

    def dead_payloads(self):
        batches = iter(lambda: self.dead.receive_messages(MaxNumberOfMessages=10), [])
        return [each.body for batch in batches for each in batch]


if __name__ == "__main__":
    unittest.main()
