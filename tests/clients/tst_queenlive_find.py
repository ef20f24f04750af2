# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`find` on a real Queen."""

import signal
import socket
import unittest

from fate_case import QueenFateChecks
from find_case import FindChecks
from order_dlqs import QueenOrders, order_id


class Find(FindChecks, unittest.TestCase):
    Orders = QueenOrders

    def test_other_connection_is_down_or_silent(self):
        [row], warnings = self.find("nowhere")
        self.assertEqual((row["value"], row["state"]), ("nowhere", "not-found"))
        self.assertEqual((row["complete"], warnings), (True, []))

        server = self.enterContext(socket.socket())
        server.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{server.getsockname()[1]}"
        self.program.run("connections", "add", "Down", "--url", url)
        [row], warnings = self.find(order_id(8812), code=6)
        self.assertEqual((row["state"], row["complete"]), ("open", False))
        self.assertEqual(warnings, ["connection-failed", "not-connected"])
        table = self.program.run("find", "nowhere", "--format", "csv", exit_codes=(6,))
        self.assertIn("Down was not searched", table.stdout)

        server.listen()
        server.settimeout(60)
        self.program.env["DLO_TOKEN"] = "for-another-broker"
        search = self.program.start("find", "nowhere")
        client = self.enterContext(server.accept()[0])
        self.assertNotIn(b"for-another-broker", client.recv(65536))
        search.send_signal(signal.SIGINT)
        self.assertIn("the search was cancelled", search.communicate(timeout=60)[0])
        self.assertEqual(search.returncode, 130)

    def test_unusable_input_gives_no_rows(self):
        (self.program.home / "many").write_text("\n".join(map(str, range(100_001))))
        for code, *arguments in (
            (2,),
            (2, " "),
            (2, "8812", "--values", "many"),
            (2, "8812", "--field", "$["),
            (8, "--values", "missing"),
            (8, "--values", "many"),
        ):
            self.assertEqual(self.find(*arguments, code=code), ([], []))


class Fates(QueenFateChecks, unittest.TestCase):
    Orders = QueenOrders


if __name__ == "__main__":
    unittest.main()
