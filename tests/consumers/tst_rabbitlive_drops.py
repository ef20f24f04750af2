# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the DLQ proves about a transaction whose response was lost, and what it does not."""

import signal
import unittest

from drop_case import ANY_OUTCOME
from rabbit_drop_case import RabbitDropCase


class Drops(RabbitDropCase):
    def test_seeded_drop(self):
        self.count = 300
        self.check_seeded_drop()


class Transactions(RabbitDropCase):
    round_trip = 0.01

    def test_committed_before_a_kill(self):
        self.kind = "quorum"
        self.fill()
        self.run_until_commit()
        self.lose_response()
        self.process.kill()
        self.drop()
        self.assertTrue(self.unknown())
        self.assert_finishes()

    def test_committed_with_identical_messages(self):
        numbers = sorted([*range(self.count), *range(5, self.count, 3)])
        self.fill(numbers=numbers)
        self.run_until_commit("--allow", "original-and-copy")
        self.lose_response()
        self.drop()
        self.assertNotIn("someone else", self.resolve())
        self.assertEqual(self.unfinished(), [])
        self.resume()
        self.assertEqual((self.arrived(), self.dead()), (numbers, []))

    def test_rolled_back_and_witnesses_resolved_first(self):
        self.fill()
        self.run_until_commit("--rate", "50")
        self.drop()
        sent = [row["entry"] for row in self.unfinished() if row["step"] != "unknown"]
        self.assertGreater(len(sent), 1)
        for entry in sorted(sent)[1:]:  # which leaves the DLQ as a commit would
            self.command("resolve", str(entry), exit_codes=ANY_OUTCOME)
        self.assert_finishes()

    def test_old_connection_still_holds_the_messages(self):
        self.fill()
        self.run_until_commit()
        self.drop(tells_broker=False)
        before = self.unknown()
        self.resolve()
        self.assertTrue(before)
        self.assertEqual(self.unknown(), before)
        self.drop()
        self.assert_finishes()

    def test_resume_waits_while_the_dlq_has_a_consumer(self):
        """As it has while the broker still counts the lost connection."""
        self.fill()
        self.run_until_commit()
        self.drop()
        for code in (7, 6):  # with and without open entries
            arrived = list(self.arrived())
            channel = self.rabbit.channel.connection.channel()
            channel.basic_qos(prefetch_count=1)
            channel.basic_consume(self.dlq, lambda *_: None)
            self.command("resume", "1", exit_codes=(code,))
            self.assertEqual(self.arrived(), arrived)
            channel.close()
            self.wait_for(lambda: not self.rabbit.unacked(self.dlq), "the requeue")
            self.resolve()
        self.assert_finishes()

    def test_witnesses_that_a_colleague_removed_prove_nothing(self):
        self.fill()
        self.run_until_commit()
        self.drop()
        for _ in set(self.dead()) & set(self.arrived()):
            self.rabbit.channel.basic_get(self.dlq, auto_ack=True)
        self.assert_stays_unknown()

    def test_commit_into_a_queue_that_became_full_proves_nothing(self):
        self.fill()
        self.run_until_commit()
        # A lower limit would dead-letter the surplus, in spite of reject-publish.
        limit = {
            "max-length": self.rabbit.total("orders"),
            "overflow": "reject-publish",
        }
        self.rabbit.set_policy("full", "^orders$", limit)
        self.lose_response()
        self.drop()
        self.assert_stays_unknown()

    def test_returned_copies_keep_their_originals(self):
        self.fill()
        self.run_until(30)
        self.arrived()
        self.rabbit.delete_queue("orders")
        self.link.released.set()
        self.await_end()
        self.assertLessEqual(set(range(30, self.count)), set(self.dead()))

    def test_full_quorum_destination_loses_nothing(self):
        self.fill({"x-queue-type": "quorum"})
        self.run_until(10)
        limit = {"max-length": 1, "overflow": "reject-publish"}
        self.rabbit.set_policy("full", "^orders$", limit)
        self.link.released.set()
        self.await_end()
        self.assertCountEqual(self.arrived() + self.dead(), range(self.count))

    def test_stop_leaves_no_original_behind(self):
        self.count = 400
        self.fill()
        self.run_until_commit()
        self.process.send_signal(signal.SIGINT)
        self.link.released.set()
        self.await_end()
        self.assertEqual(self.unfinished(), [])
        self.assertEqual(self.arrived() + self.dead(), list(range(self.count)))


if __name__ == "__main__":
    unittest.main()
