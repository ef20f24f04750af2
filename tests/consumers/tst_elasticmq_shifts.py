# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two members of a team on ElasticMQ, an SQS server."""

import itertools
import re
import unittest
from urllib.parse import urlsplit

from shift_case import ShiftCase, ShiftChecks, body, number
from tst_elasticmq import SqsCase, setUpModule  # noqa: F401 - unittest calls it


class Shifts(ShiftChecks, ShiftCase, SqsCase):
    def connect(self, relay):
        port = relay(urlsplit(self.url).port)
        return ("--kind", "sqs", "--url", f"http://127.0.0.1:{port}")

    def start_shifts(self):
        super().start_shifts()
        for shift in self.shifts:
            shift.link.responses = []

    def expire_holds(self, shift):
        """As the visibility timeout would. The server refuses the handles that are out of date."""
        responses, shift.link.responses = b"".join(shift.link.responses), []
        handles = re.findall(rb'"ReceiptHandle":"([^"]+)"', responses)
        for batch in itertools.batched(handles, 10):
            entries = [
                {"Id": str(n), "ReceiptHandle": each.decode(), "VisibilityTimeout": 0}
                for n, each in enumerate(batch)
            ]
            self.dead.change_message_visibility_batch(Entries=entries)

    def fill(self, numbers):
        for batch in itertools.batched(numbers, 10):
            entries = [{"Id": str(n), "MessageBody": body(n)} for n in batch]
            self.dead.send_messages(Entries=entries)

    def arrived(self):
        while batch := self.queue.receive_messages(MaxNumberOfMessages=10):
            self.received += [number(each.body) for each in batch]
            handles = [
                {"Id": m.message_id, "ReceiptHandle": m.receipt_handle} for m in batch
            ]
            self.queue.delete_messages(Entries=handles)
        return self.received

    def left(self):
        return self.depth(self.dead)


if __name__ == "__main__":
    unittest.main()
