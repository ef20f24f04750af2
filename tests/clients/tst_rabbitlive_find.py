# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`find` on a real RabbitMQ."""

import unittest

from fate_case import RabbitFateChecks
from find_case import FindChecks
from order_dlqs import RabbitOrders, order, order_id, order_ids
from rabbit_vhost import message


class Find(FindChecks, unittest.TestCase):
    Orders = RabbitOrders
    flags = ("--yes",)

    def test_reads_only_dlqs_and_only_when_asked(self):
        vhost = self.orders.vhost
        vhost.publish("orders2", [message(order(8812))])
        [row], warnings = self.find(order_id(8812), code=6)
        self.assertEqual(row["state"], "not-found")
        self.assertEqual(warnings, ["counts-as-delivery"])
        self.assertFalse(vhost.peek("orders0.dlq")[0].redelivered)

        [row], _ = self.find(order_id(8812), "--yes")
        self.assertEqual((row["state"], row["queue"]), ("open", "orders0.dlq"))
        self.assertFalse(vhost.peek("orders2")[0].redelivered)
        left = order_ids(vhost.bodies("orders1.dlq"))
        self.assertEqual(left, [order_id(8814), order_id(8815)])


class Fates(RabbitFateChecks, unittest.TestCase):
    Orders = RabbitOrders


if __name__ == "__main__":
    unittest.main()
