# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An incident passes between two people with data folders of their own, through links and incident files."""

import json
import re
import subprocess
import tempfile
from pathlib import Path

from application import Application
from main_job import RARE_POLLS, MainJob, column
from waiting import TIMEOUT

PERSONAL = "Zo"  # how the name in each order begins


class HandOverJob(MainJob):
    def check_late_colleague(self, cause_link, message_link):
        """The first person follows her links after the second has redriven the messages."""
        raise NotImplementedError

    def check_link_to_redriven(self, message_link):
        """For a broker that keeps redriven messages."""

    def hand_over(self):
        self.seeded = self.dead_letters()
        self.await_statistics()
        self.open, self.sent, self.removed = list(self.seeded), [], []
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        incident, reply = folder / "incident.jsonl", folder / "reply.jsonl"

        first = self.application()
        first.start()
        self.connect(RARE_POLLS)
        self.open_dlq()
        self.pick_cause()
        self.write_note("Ana", "Since the deploy")
        self.mask_names()
        cause_link = self.copied("ctrl+alt+shift+l", "cause=")
        message_link = self.copied("ctrl+alt+b", "message=")
        first.key("ctrl+alt+i")
        self.save_as(incident, "Notes: 1 · Fixes: 0")
        first.quit()
        lines = [json.loads(line) for line in incident.read_text().splitlines()]
        self.assertEqual(len(lines), len(self.similar()) + 2)
        self.assertFalse([each for each in lines[1:-1] if PERSONAL in each["payload"]])

        self.app = second = self.enterContext(Application(self.desktop))
        self.addCleanup(self._finish, second)
        self.fix_without_a_broker(incident, reply)
        self.check_copies()
        self.redrive_from(cause_link, message_link, reply)

        self.app = first
        self.check_late_colleague(cause_link, message_link)
        first.quit()
        self.check_copies()

    def write_note(self, owner, text):
        app = self.app
        self.show_summary()
        self.focus(self.causes)
        app.key("F2")
        form = app.dialog("Decision and note")
        self.enter(re.compile("^Owner"), owner, form)
        self.enter(re.compile("^Note"), text, form)
        app.click("Save", "push button", form)
        app.wait_until_closed(form)
        self.show_messages()

    def mask_names(self):
        app = self.app
        app.key("ctrl+alt+m")
        form = app.dialog("Masking rules")
        self.enter("Payload fields", "/name", form)
        app.click("Save", "push button", form)
        app.wait_until_closed(form)
        app.find("Data masked")

    def copied(self, keys, parameter):
        """Reads the clipboard by pasting it into a form."""
        app = self.app
        app.key(keys)
        self.show_summary()
        self.focus(self.causes)
        app.key("F2")
        form = app.dialog("Decision and note")
        field = app.find(re.compile("^Ticket"), "text", form)
        self.focus(field)

        def pasted():
            app.key("ctrl+a", "ctrl+v")
            text = field.text()
            return text if parameter in text else None

        link = app.wait(pasted, f"a link with {parameter}")
        app.key("Escape")
        app.wait_until_closed(form)
        self.show_messages()
        return link

    def save_as(self, file, summary):
        app = self.app
        dialog = app.dialog("Export messages")
        self.enter(re.compile("^File"), str(file), dialog)
        app.click("Export", "push button", dialog)
        app.find_text(summary, dialog)
        self.close(dialog)

    def fix_without_a_broker(self, incident, reply):
        app = self.app
        app.start(str(incident))
        app.find(re.compile(f"^{incident.name} · file"))
        self.find_list()
        count = len(self.similar())
        app.wait_equal(self.list.row_count, count)
        app.click(self.list.cell(0))
        editor = app.find("Payload", "text")
        app.wait(lambda: "***MASKED***" in editor.text(), "a masked payload")
        app.wait(lambda: editor.has("editable"), "an editable payload")
        self.focus(editor)
        app.key("ctrl+Home", "Down", "End", "Left", "BackSpace", "3")
        app.click(f"Save fix for {count} messages…", "push button")
        self.save_as(reply, "Notes: 1 · Fixes: 1")
        app.wait(lambda: '"version": 7' in editor.text(), "the reverted payload")
        app.quit()
        self.assertFalse((app.config / "connections.json").exists())

    def redrive_from(self, cause_link, message_link, reply):
        app = self.app
        app.start()
        self.connect(RARE_POLLS)
        self.open_from_outside(cause_link)
        self.allow_reading()
        self.find_list()
        similar = self.similar()
        app.wait_equal(
            lambda: sorted(column(self.list, "Message ID")),
            sorted(letter.id for letter in similar),
        )

        self.open_from_outside(reply.as_uri())
        app.click("Notes, fixes and runs…", "push button")
        dialog = app.dialog("Incident")
        app.click("Continue on the broker", "push button", dialog)
        app.wait_until_closed(dialog)
        app.click(re.compile(f"^Review for all {len(similar)}…"))
        review = app.dialog(re.compile("^Republish "))  # its count follows the check
        app.find_text("Owner: Ana · Since the deploy", review)
        self.say_independent(review)
        self.choose_pace(review)
        self.confirm(review, f"Republish {len(similar)} messages")
        self.card(f"{len(similar)} republished")
        self.expect_sent(similar)
        self.check_link_to_redriven(message_link)
        app.quit()

    def open_from_outside(self, target):
        """As a browser or file manager does. The running window takes it, and the new process ends."""
        app = self.app
        subprocess.run([app.path, target], env=app.env, timeout=TIMEOUT, check=True)

    def find_list(self):
        self.list = self.app.find("Dead letters", "table")
