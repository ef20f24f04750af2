# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`find` on a real Kafka."""

import unittest

from fate_case import KafkaFateChecks
from find_case import FindChecks
from order_dlqs import IsolatedKafkaOrders


class Find(FindChecks, unittest.TestCase):
    Orders = IsolatedKafkaOrders


class Fates(KafkaFateChecks, unittest.TestCase):
    Orders = IsolatedKafkaOrders


if __name__ == "__main__":
    unittest.main()
