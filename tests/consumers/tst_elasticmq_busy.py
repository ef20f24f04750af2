# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Canaries and `verify` on a busy ElasticMQ."""

import itertools
import json
import unittest

from busy_case import BusyCase, BusyChecks
from tst_elasticmq import SqsCase, setUpModule

__all__ = ["setUpModule"]


class Busy(BusyChecks, BusyCase, SqsCase):
    """A failed message stays in flight until its visibility timeout, so the queue is never empty."""

    tries, error = 2, ""

    def setUp(self):
        super().setUp()
        self.queue.set_attributes(Attributes={"VisibilityTimeout": "2"})
        self.backdate_copies()
        self.start_traffic()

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


if __name__ == "__main__":
    unittest.main()
