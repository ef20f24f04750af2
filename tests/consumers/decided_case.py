# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A script records two decisions, and carries them out after the next night."""

from consumer_case import ProgramCase, records
from night_shops import events, ids

QUEUE = "orders"


class DecidedCase(ProgramCase):
    def decide_and_repeat(self, shop):
        self.shop = self.enterContext(shop)
        self.program.env |= shop.env
        self.program.run("connections", "add", shop.name, *shop.arguments)
        self.connection = ("--connection", shop.name)
        self.dlq = shop.dlq(QUEUE)

        junk, late = events("ping", 2), events("order.packed", 3)
        self.night(junk + late)
        remember = ("redrive", "--queue", self.dlq, "--remember", "--run")
        delete = ("--action", "delete", "--reason", "monitoring pings")
        self.command(*remember, "--filter", "error:handler", *delete)
        self.command(*remember, "--filter", "error:carrier")
        self.assert_state(processed=late, gone=junk + late, left=[])

        more_junk, more_late = events("ping", 3), events("order.packed", 2)
        self.night(more_junk + more_late)
        self.assertEqual(self.checked(exit_code=2), 5)
        self.allow_reading()
        self.assertEqual(self.checked("--ignore-decided", exit_code=0), 0)
        refunds = events("refund.issued", 1)  # fails with the error of the junk
        self.night(refunds)
        self.assertEqual(self.checked("--ignore-decided", exit_code=2), 1)

        counts = {"decided": 5, "leftOut": 0, "waiting": 0, "undecided": 1}
        self.assertEqual(self.decided("--dry-run"), counts)
        self.assert_state(late, junk + late, more_junk + more_late + refunds)

        self.assertEqual(self.decided("--run"), counts)
        junk, late = junk + more_junk, late + more_late
        self.assert_state(late, junk + late, refunds)

        self.assertEqual(self.decided("--run"), counts | {"decided": 0})
        self.assert_state(late, junk + late, refunds)

    def allow_reading(self):
        """For a broker on which reading counts as a delivery."""

    def night(self, payloads):
        self.shop.night({QUEUE: payloads})
        self.shop.await_morning()

    def checked(self, *options, exit_code):
        check = ("check", self.dlq, "--critical", "0", "--json", *options)
        [result] = records(self.command(*check, exit_codes=(exit_code,)).stdout)
        return sum(each["deadLetters"] for each in result["check"]["queues"])

    def decided(self, mode):
        """One message always needs a decision."""
        result = self.command("redrive", "--decided", mode, "--json", exit_codes=(6,))
        return records(result.stdout)[-1]["decisions"]

    def assert_state(self, processed, gone, left):
        """Each message has failed once. Only those in `processed` were delivered again."""
        shop = self.shop
        shop.work()
        self.assertEqual(shop.processed, processed)
        self.assertEqual(
            sorted(shop.deliveries.elements()), ids(gone + left + processed)
        )
        self.assertEqual(shop.dead(QUEUE), ids(left if shop.removes else gone + left))
        if not shop.removes:
            self.assertEqual(len(self.letters()), len(left))
