# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A shift is handed over between two windows, with two data folders and two roles on the real PostgreSQL, Queen and Kafka."""

import contextlib
import os
import re
import socket
import subprocess
import time
import unittest
from pathlib import Path

from application import Application
from desktop import Desktop
from desktop_case import DesktopCase
from gnome_keyring import Keyring
from main_job import READING_TIME
from night_shops import (
    LEDGER_CLOSED,
    TIMED_OUT,
    UNSUPPORTED,
    KafkaShop,
    QueenShop,
    events,
    ids,
)
from team_server import DAY, NIGHT, team_server
from waiting import TIMEOUT

QUEUE = "orders"
RIGHT_BUTTON = 3
CAUSE, MESSAGES, WHERE, LAST, STATUS, STEP = range(6)


class Member(Application):
    """One person's computer."""

    def command(self, *arguments):
        done = subprocess.run(
            (self.path, *arguments),
            env=self.env,
            cwd=self.home,
            timeout=TIMEOUT,
            capture_output=True,
            text=True,
            check=False,
        )
        return done.returncode, done.stdout + done.stderr

    def run(self, *arguments):
        code, output = self.command(*arguments)
        assert code == 0, output
        return output

    def enter(self, name, text, dialog, role="text"):
        """Dialogs move while they grow, so a click could miss."""
        field = self.find(name, role, dialog)
        field.call("Component.GrabFocus")
        self.wait(lambda: field.has("focused"), f"the focus in {field}")
        self.key("ctrl+a", "BackSpace")
        self.type(text)

    def confirm(self, dialog, button):
        found = self.find(button, "push button", dialog)
        self.wait(lambda: found.has("enabled"), f"{found} to be enabled")
        time.sleep(READING_TIME)  # the dialog ignores an earlier click
        self.click(found)
        self.wait_until_closed(dialog)

    def close_dialog(self, dialog):
        self.key("Escape")
        self.wait_until_closed(dialog)

    def open_team(self):
        self.choose("File", "Team…")
        return self.dialog("Team")

    def show_overview(self):
        self.click("Overview", "check box")
        self.table = self.find(
            "Failure causes", "table", self.find("Overview", "filler")
        )

    def connect_to(self, shop):
        self.click(f"Connect to {shop.name}", "push button")
        self.find(re.compile(f"^{shop.name} · development"))
        self.show_overview()

    def causes(self):
        """By title: the heading above it, and its count."""
        found, heading = {}, ""
        for row in self.table.rows():
            if row[MESSAGES]:
                found[row[CAUSE]] = heading, int(row[MESSAGES])
            else:
                heading = row[CAUSE]
        return found

    def cell(self, title, column):
        def found():
            rows = range(self.table.row_count())
            row = next((n for n in rows if title in self.table.cell(n).name), None)
            return row is not None and self.table.cell(row, column)

        return self.wait(found, lambda: f"{title} in {self.table.rows()}")

    def expect_step(self, title, pattern):
        self.wait(
            lambda: re.search(pattern, self.cell(title, STEP).name),
            lambda: f"{pattern} in {self.table.rows()}",
        )

    def choose_for(self, title, mnemonic):
        self.click(self.cell(title, WHERE), button=RIGHT_BUTTON)
        self.wait(lambda: self.desktop.popups(self.process.pid), "the menu")
        self.key(mnemonic)

    def start_note(self, title, text):
        self.choose_for(title, "n")
        form = self.dialog("Decision and note")
        self.enter(re.compile("^Note"), text, form)
        return form

    def write_note(self, title, text):
        form = self.start_note(title, text)
        self.key("Return")
        self.wait_until_closed(form)

    def picture(self, name):
        if folder := os.environ.get("DLO_TEST_PICTURES"):
            self.desktop.screenshot(Path(folder) / f"{name}.png")


@contextlib.contextmanager
def timed(what):
    """Timings belong in benchmarks, so this only prints."""
    start = time.monotonic()
    yield
    print(f"{what} showed after {time.monotonic() - start:.1f} s")


class TeamCase(DesktopCase):
    maxDiff = None
    shop_type: type

    def setUp(self):
        self.team = self.enterContext(team_server())
        self.shop = self.enterContext(self.shop_type(QUEUE))
        self.day, self.night = self.member(), self.member()
        self.night.run("connections", "add", self.shop.name, *self.shop.arguments)
        self.team.join(self.night, NIGHT)
        self.orders = events("order.packed", 7)
        self.fail_tonight(self.orders + events("invoice.booked", 4) + events("ping", 3))
        self.night.start()
        self.night.connect_to(self.shop)

    def member(self):
        member = self.enterContext(Member(self.enterContext(Desktop())))
        Keyring(member.desktop, member.home)
        self.addCleanup(self.keep_evidence, member)
        return member

    def keep_evidence(self, member):
        if self._problems() > self._earlier_problems:
            role = DAY if member is self.day else NIGHT
            print(member.save_evidence(f"{self.id()}.{role}"))

    def fail_tonight(self, payloads):
        self.shop.night({QUEUE: payloads})

    def start_day_as_member(self):
        self.team.join(self.day, DAY)
        self.day.run("connections", "add", self.shop.name, *self.shop.arguments)
        self.day.start()
        self.day.connect_to(self.shop)

    def redrive(self, member, search, *options):
        target = ("--connection", self.shop.name, "--queue", self.shop.dlq(QUEUE))
        member.run("redrive", *target, "--filter", search, *options, "--run")


class QueenTeamTest(TeamCase):
    shop_type = QueenShop

    def test_shift_is_handed_over(self):
        day, night = self.day, self.night
        self.join_in_the_window()
        everything = {
            TIMED_OUT: ("", 7),
            LEDGER_CLOSED: ("", 4),
            UNSUPPORTED: ("", 3),
        }
        day.wait_equal(day.causes, everything)

        night.choose_for(LEDGER_CLOSED, "w")
        form = night.dialog("Decision and note")
        night.enter("What to wait for", "release 4.2", form)
        night.enter(re.compile("^Note"), "Do NOT delete", form)
        night.key("Return")
        with timed("The wait"):
            day.expect_step(LEDGER_CLOSED, f"^Until release 4.2 · by {NIGHT}$")
        waiting = {LEDGER_CLOSED: ("Waiting", 4)}

        delete = ("--action", "delete", "--reason", "monitoring pings", "--remember")
        self.redrive(night, "error:handler", *delete)
        with timed("The delete"):
            day.wait_equal(day.causes, waiting | {TIMED_OUT: ("", 7)})

        day.click(day.cell(TIMED_OUT, CAUSE))
        messages = day.find("Dead letters", "table")
        day.wait_equal(messages.row_count, 7)
        self.redrive(night, "error:Carrier")
        with timed("The redrive"):
            day.wait_equal(
                messages.row_count, 4
            )  # an empty cause is no longer filtered by
        day.show_overview()
        day.wait_equal(day.causes, waiting)
        self.shop.work()
        self.assertEqual(ids(self.shop.processed), ids(self.orders))

        day.choose_for(LEDGER_CLOSED, "d")
        review = day.dialog()
        day.find_text("decided that 4 messages wait until release 4.2", review)
        day.find_text("Do NOT delete", review)
        day.picture("wait")
        day.close_dialog(review)

        self.review_the_colleagues_delete(waiting)

        day.desktop.set_clipboard("\n".join(ids(self.orders)))
        day.key("ctrl+k")
        day.key("ctrl+v", "Return")
        day.find_text("7 redriven")
        day.find_text("colleagues' actions by name and ID only")
        day.picture("search")
        for row in day.find("Search results", "table").rows():
            self.assertIn(f"By {NIGHT}", " ".join(row))

        day.click("History", "check box")
        actions = day.find("Actions", "table")
        elsewhere = f"In the trash on {socket.gethostname()}"
        day.wait(lambda: any(elsewhere in row for row in actions.rows()), elsewhere)
        day.click(actions.cell(actions.row_count() - 1))
        day.find_text(f"{NIGHT} did this on")
        day.picture("history")
        page = day.find("History", "filler")
        self.assertFalse(
            day.look(re.compile("^(Restore|Redrive)"), "push button", page)
        )
        for command in (
            ("resume", "1"),
            ("resolve", "1"),
            ("trash", "1", "--plan", "plan.jsonl"),
        ):
            code, output = day.command(*command)
            self.assertNotEqual(code, 0)
            self.assertIn(f"{NIGHT} did this on", output)
        self.assertEqual(len(self.shop.dead(QUEUE)), 4)
        day.quit()
        night.quit()

    def join_in_the_window(self):
        day = self.day
        day.start()
        self.assertFalse(day.look(re.compile("^Team:")))
        form = day.open_team()
        self.assertFalse(day.find("Upload my earlier history").has("checked"))
        day.enter(re.compile("^Database"), self.team.url(DAY), form)
        day.enter(re.compile("^Password"), "wrong", form, None)
        day.key("Return")
        day.find_text("Check the user name and the password", form)
        day.picture("join")
        day.enter(re.compile("^Password"), self.team.passwords[DAY], form, None)
        day.key("Return")
        day.find_text(f"Online: {NIGHT} on", form)
        day.find_text(re.escape(self.shop.tenant.server.url), form)
        day.picture("offer")
        day.click("Add connection", "push button", form)
        day.wait(lambda: not day.look("Add connection"), "the end of the offer")
        day.close_dialog(form)
        day.restart()  # the password is in the keychain
        day.find(f"Team: {DAY} · up to date", "label")
        day.connect_to(self.shop)

    def review_the_colleagues_delete(self, waiting):
        day = self.day
        self.fail_tonight(events("ping", 2))
        day.key("F5")
        day.wait_equal(day.causes, waiting | {UNSUPPORTED: ("", 2)})
        day.expect_step(UNSUPPORTED, "^Review decision…$")
        day.picture("unreviewed")
        decided = ("redrive", "--connection", "Shop", "--decided", "--run")
        self.assertIn(f"{NIGHT} has decided", day.command(*decided)[1])
        causes = day.run("causes", "--connection", "Shop", QUEUE)
        self.assertIn(f"by {NIGHT}, not yet reviewed by you", causes)
        self.assertEqual(len(self.shop.dead(QUEUE)), 6)

        step = day.cell(UNSUPPORTED, STEP).rect()
        day.desktop.click(step.x + 30, step.centre[1])  # the button is at its start
        review = day.dialog()
        day.find_text("For 1 cause", review)
        day.picture("first-review")
        day.confirm(review, "Delete 2 messages")
        day.wait_equal(day.causes, waiting)
        self.fail_tonight(events("ping", 1))
        day.key("F5")
        day.wait_equal(day.causes, waiting | {UNSUPPORTED: ("Decided", 1)})
        day.expect_step(UNSUPPORTED, f"^Delete · by {NIGHT} · “monitoring pings”$")
        day.run(*decided)
        self.assertEqual(len(self.shop.dead(QUEUE)), 4)

    def test_waiting_run_of_a_command_is_in_progress(self):
        day, night = self.day, self.night
        self.start_day_as_member()
        self.shop.is_carrier_down = True
        target = ("--connection", "Shop", "--queue", QUEUE, "--filter", "error:Carrier")
        run = night.desktop.spawn(
            night.path, "redrive", *target, "--retry-for", "1h", "--run", env=night.env
        )

        def is_waiting():
            self.shop.work()
            return any("next try" in row[STEP] for row in day.table.rows())

        day.wait(is_waiting, lambda: f"a waiting run in {day.table.rows()}")
        day.expect_step(TIMED_OUT, f"^{NIGHT} awaits recovery · next try")
        day.wait_equal(lambda: day.causes()[TIMED_OUT], ("In progress", 7))
        day.find("2 causes need a decision", "label")
        day.picture("in-progress")
        day.choose_for(TIMED_OUT, "r")
        review = day.dialog()
        day.find_text(f"{NIGHT} on .* has a paused or waiting run", review)
        day.picture("waiting-run")
        day.close_dialog(review)

        run.terminate()
        day.wait_equal(lambda: day.causes().get(TIMED_OUT, [None])[0], "")
        day.quit()
        night.quit()

    def test_wait_stops_a_colleagues_filtered_delete(self):
        day, night = self.day, self.night
        self.start_day_as_member()
        delete = ("--action", "delete", "--reason", "pings", "--remember")
        self.redrive(night, "error:handler", *delete)
        self.fail_tonight(events("ping", 2))
        day.key("F5")
        day.expect_step(UNSUPPORTED, "^Review decision…$")
        day.choose_for(UNSUPPORTED, "w")
        day.enter("What to wait for", "the audit", day.dialog("Decision and note"))
        day.key("Return")
        night.expect_step(UNSUPPORTED, f"^Until the audit.* by {DAY}")

        night.run("redrive", "--connection", "Shop", "--decided", "--run")
        self.assertEqual(len(self.shop.dead(QUEUE)), 13)
        day.quit()
        night.quit()

    def test_rejected_password_is_entered_again(self):
        night = self.night
        night.find(f"Team: {NIGHT} · up to date", "label")
        self.team.query(f"""ALTER ROLE "{NIGHT}" PASSWORD 'changed'""")
        night.quit()
        del night.env["DLO_TEAM_PASSWORD"]
        night.start()
        night.find(re.compile(f"^Team: {NIGHT} · password needed"), "label")
        form = night.open_team()
        night.picture("password")
        night.enter(re.compile("^Password"), "changed", form, None)
        night.key("Return")
        night.find("Nobody else is online.", "label", form)
        night.close_dialog(form)
        night.restart()
        night.find(f"Team: {NIGHT} · up to date", "label")
        night.quit()

    def test_edits_of_one_note_meet(self):
        day, night = self.day, self.night
        self.start_day_as_member()
        form = day.start_note(TIMED_OUT, "Ask the carrier")
        night.write_note(TIMED_OUT, "Carrier is back at six")
        day.find_text("It is now: Carrier is back at six", form)
        day.find(f"Last changed by {NIGHT}", "label", form)
        day.find("Overwrite", "push button", form)
        day.picture("changed-note")
        day.close_dialog(form)

        self.team.crash()
        day.find(re.compile(f"^Team: {DAY} · unreachable · last updated"), "label")
        day.picture("unreachable")
        day.write_note(TIMED_OUT, "Ask the carrier")
        day.quit()
        self.team.start()
        night.write_note(TIMED_OUT, "Carrier is back at nine")
        count = "SELECT count(*) FROM dlo.events WHERE body LIKE '%back at nine%'"
        night.wait(lambda: self.team.query(count) != ["0"], "the note in the team")

        day.start()
        day.find_text("1 of your edits conflicts with a colleague's")
        day.picture("conflict-notice")
        day.click("Show…", "push button")
        form = day.dialog("Team")
        day.find_text(f"The note on “{TIMED_OUT}” in {QUEUE}", form)
        day.find_text("Mine: Ask the carrier", form)
        day.find_text(f"{NIGHT}, in effect: Carrier is back at nine", form)
        day.picture("conflict")
        day.click("Keep mine", "push button", form)
        night.choose_for(TIMED_OUT, "n")
        note = night.dialog("Decision and note")
        night.find(f"Last changed by {DAY}", "label", note)
        night.close_dialog(note)

        day.click("Leave team…", "push button", form)
        day.confirm(day.dialog("Leave team"), "Leave")
        day.find("Join", "push button", form)
        day.close_dialog(form)
        self.assertFalse(day.look(re.compile("^Team:")))
        day.quit()
        night.quit()


class KafkaTeamTest(TeamCase):
    shop_type = KafkaShop

    def test_colleagues_marks_show(self):
        day, night = self.day, self.night
        self.start_day_as_member()
        rest = {TIMED_OUT: ("", 7), LEDGER_CLOSED: ("", 4)}
        day.wait_equal(day.causes, rest | {UNSUPPORTED: ("", 3)})
        self.redrive(night, "error:handler", "--action", "delete", "--reason", "pings")
        with timed("The discard"):
            day.wait_equal(day.causes, rest)

        day.click(day.cell(TIMED_OUT, CAUSE))
        messages = day.find("Dead letters", "table")
        day.wait_equal(messages.row_count, 7)
        self.redrive(night, "error:Carrier")
        with timed("The redrive"):
            day.wait_equal(messages.row_count, 4)
        day.quit()
        night.quit()


if __name__ == "__main__":
    unittest.main()
