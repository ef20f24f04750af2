# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`find` on a real Kafka."""

import unittest

from fate_case import KafkaFateChecks
from find_case import FindChecks
from order_dlqs import KafkaOrders


class OwnTopics(KafkaOrders):
    """Other tests share the broker, so their DLQs are kept out of the search."""

    def start(self, relay):
        super().start(relay)
        self.arguments += ("--option", f"deadLetterPatterns={self.prefix}*-dlt")
        self.arguments += ("--option", "detectByHeaders=no")


class Find(FindChecks, unittest.TestCase):
    Orders = OwnTopics


class Fates(KafkaFateChecks, unittest.TestCase):
    Orders = OwnTopics


if __name__ == "__main__":
    unittest.main()
