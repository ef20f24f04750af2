# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The main job in the window. A subclass supplies the broker, and a client that shares no code with the program."""

import re
import time
from collections import Counter, defaultdict
from dataclasses import dataclass

from desktop_case import DesktopCase

CONNECTION = "Shop"
REASON = "ticket 4711"
# No later poll corrects a count that is wrong after an action.
RARE_POLLS = 3600
# Polls overlap the actions, and bring statistics from before them.
FREQUENT_POLLS = 1
# A dialog ignores a confirmation for 0.4 s after its first paint (views/review/send/readingtime.h).
READING_TIME = 0.5
WHEEL_UP = 4


def order(number):
    """A payload whose spacing, escapes and last three numbers would not survive parsing and printing."""
    return (
        b'{ "version":7,"n" :%d,  "id":9007199254740993123456, "price":1.10,'
        b'\t"rate":1E+2, "name":"Zo\\u00eb \\/ Zo\xc3\xab" } '
    ) % number


def repaired(payload):
    return payload.replace(b'"version":7', b'"version":3')


def in_editor(payload):
    """How the editor's indented view of an order begins."""
    version, number = re.findall(r"\d+", payload.decode())[:2]
    return f'{{\n  "version": {version},\n  "n": {number},'


def column(table, title):
    """The values of a table whose cells are named "title: value"."""
    prefix = f"{title}: "
    if not table.row_count():
        return []
    for index in range(table.get("Table", "NColumns")):
        if table.cell(0, index).name.startswith(prefix):
            cells = (table.cell(row, index) for row in range(table.row_count()))
            return [cell.name.removeprefix(prefix) for cell in cells]
    return []


@dataclass
class Letter:
    """A message as the independent client reads it."""

    payload: bytes | None
    envelope: object  # everything else that a redrive must keep
    partition: int = 0
    id: str = ""  # in the list's column "Message ID"
    cause: str = ""  # the beginning of its name in the window


def by_partition(letters, edit=lambda payload: payload):
    partitions = defaultdict(list)
    for letter in letters:
        partitions[letter.partition].append((edit(letter.payload), letter.envelope))
    return dict(partitions)


class MainJob(DesktopCase):
    maxDiff = None
    source: str
    dlq: str
    cause: str  # the one to repair
    remove: str  # the command that gives a message up
    # For a removed and for a republished message: the trash's action, and a pattern for its history.
    when_removed: tuple[str, str]
    when_republished: tuple[str, str]
    verification: str  # the state that the run reaches
    never_said: str  # a pattern for what is true only of other brokers

    def fill_in_broker(self, form):
        raise NotImplementedError

    def sign_in(self):
        """Connects after a restart, if the window cannot do that by itself."""

    def allow_reading(self):
        """Answers what the window asks before its first read."""

    def dead_letters(self):
        """The content of the DLQ, in the broker's order."""
        raise NotImplementedError

    def copies(self):
        """What the program has sent to the source, in the broker's order."""
        raise NotImplementedError

    def depth(self):
        """The number of dead letters that nobody has dealt with."""
        raise NotImplementedError

    def check_broker_at_end(self):
        raise NotImplementedError

    def await_statistics(self):
        """Returns when the broker's statistics no longer show the client's own reading."""

    def perform(self, poll_seconds):
        self.seeded = self.dead_letters()
        self.await_statistics()
        self.open = list(self.seeded)
        self.sent = []
        self.removed = []
        self.application().start()

        self.connect(poll_seconds)
        self.open_dlq()
        self.pick_cause()
        self.sort_against_the_broker()
        self.fix_one()
        self.apply_to_rest()
        self.check_for_repeat_failures()
        self.remove_one()

        self.app.restart()
        self.reconnect()
        self.find_run()
        self.find_trash()
        self.app.quit()
        self.check_copies()
        self.check_broker_at_end()

    def connect(self, poll_seconds):
        app = self.app
        app.click("New connection…", "push button")
        form = app.dialog("New connection")
        self.fill_in_broker(form)
        self.enter("Name", CONNECTION, form)
        app.key("alt+e", "Down")
        app.find("Staging", "combo box", form)
        polling = app.find(re.compile("^Polling interval"), "spin box", form)
        self.focus(polling)
        app.key("ctrl+a")
        app.type(f"{poll_seconds}\t")
        app.wait_equal(lambda: re.sub(r"\D", "", polling.text()), str(poll_seconds))
        app.click("Save and connect", "push button", form)
        app.wait_until_closed(form)
        app.find(re.compile(f"^{CONNECTION} · staging · "))

    def open_dlq(self):
        self.show_dlq()
        self.check_counts(self.open)

    def show_dlq(self):
        app = self.app
        self.tree = app.find("Connections, queues and consumer groups", "tree")
        app.wait(self.tree_row, f"{self.dlq} in the tree")
        # The broker may have the queues of other tests.
        app.click("Filter the sidebar by name", "push button")
        app.fill(re.compile("^Find a connection"), self.dlq)
        app.wait_equal(self.tree.row_count, 2)
        app.click(self.tree.cell(self.tree_row()))
        app.find(self.dlq, "label")
        self.allow_reading()
        self.show_messages()

    def show_summary(self):
        self.app.click("Summary", "page tab")
        self.causes = self.app.find("Failure causes", "table")

    def show_messages(self):
        self.app.click("Messages", "page tab")
        self.list = self.app.find("Dead letters", "table")

    def pick_cause(self):
        self.show_summary()
        titles = column(self.causes, "Failure cause")
        row = [title.startswith(self.cause) for title in titles].index(True)
        self.app.click(self.causes.cell(row))
        self.app.find("Dead letters", "table")
        self.check_counts(self.similar())

    def sort_against_the_broker(self):
        ids = [letter.id for letter in self.similar()]
        x, y = self.app.find("Message ID", within=self.list).rect().centre
        # Two clicks on one spot would be a double click.
        for descending, shift in ((False, -15), (True, 15)):
            self.desktop.click(x + shift, y)
            self.app.wait_equal(self.listed, sorted(ids, reverse=descending))
        self.assertNotEqual(self.listed(), ids)

    def fix_one(self):
        app = self.app
        letter = self.select(self.similar(), 3)
        editor = self.editor_with(letter.payload)
        app.wait(lambda: editor.has("editable"), "an editable payload")
        app.click(editor)
        app.wait(lambda: editor.has("focused"), "the focus in the editor")
        app.key("ctrl+Home", "Down", "End", "Left", "BackSpace", "3")
        self.editor_with(repaired(letter.payload))
        app.find(re.compile(f"^1 byte changed, {len(letter.payload) - 1} identical"))
        self.offer(len(self.similar()))

        app.click("Redrive…", "push button", app.find("Message", "filler"))
        review = app.dialog("Republish message")
        app.find(
            re.compile(f"^Fix and redrive 1 message: .+ → {re.escape(self.source)}$"),
            within=review,
        )
        self.say_independent(review)  # the later reviews do not ask again
        self.confirm(review, re.compile("^Republish and "))
        self.card("1 republished")
        self.expect_sent([letter])
        self.check_counts(self.similar())

    def say_independent(self, review):
        """All orders have the same ID, and older ones stay in the DLQ."""
        self.app.find_text("left out, and stays? in the DLQ", review)
        answer = re.compile("^The events are independent")
        self.tick(self.app.find(answer, "check box", review))
        self.app.find("No message is left out", "label", review)

    def apply_to_rest(self):
        app = self.app
        rest = self.similar()
        self.run_size = count = len(rest)
        app.click(self.offer(count))
        title = f"Republish {count} messages"
        review = app.dialog(title)
        passed = re.compile(f"^Dry run( passed)?: {count} ready")
        app.find(passed, within=review)
        self.tick(app.find("Advanced settings", within=review))
        self.tick(app.find(re.compile("^Preserve order"), "check box", review))
        for text in (
            "Change /version from 7 to 3",
            re.compile(
                f"^Fix and redrive {count} messages: .+ → {re.escape(self.source)}$"
            ),
            f"Destination: {self.source} ({count})",
            passed,
        ):
            app.find(text, within=review)
        self.check_copies()  # a dry run sends nothing

        self.confirm(review, title)
        self.card(f"{count} republished · ")
        self.expect_sent(rest)
        self.check_counts(self.open)

    def check_for_repeat_failures(self):
        self.app.key("F5")
        self.card(f"{self.run_size} republished · {self.verification}")
        self.check_counts(self.open)

    def remove_one(self):
        app = self.app
        letter = self.select(self.open, 1)
        pane = app.find("Message", "filler")
        app.find(re.compile(f"^{re.escape(letter.cause)}"), "label", pane)
        app.click(f"{self.remove}…", "push button", pane)
        dialog = app.dialog(f"{self.remove} message")
        self.enter(re.compile("^Reason"), REASON, dialog)
        self.confirm(dialog, self.remove)
        self.open.remove(letter)
        self.removed.append(letter)
        self.check_counts(self.open)

    def choose_pace(self, review):
        """For a broker on which a paced run would wait for a consumer."""

    def find_run(self):
        app = self.app
        app.choose("Redrive", "History")
        page = app.find("History", "filler")
        table = app.find("Actions", "table", page)
        title = f"Fixed and redrove {self.run_size}"
        app.click(app.find(title, within=table))
        [[_, _, _, where, result]] = [row for row in table.rows() if row[1] == title]
        self.assertRegex(where, f"^{CONNECTION} › ")
        self.assertRegex(result, f"^{self.verification}")
        app.find(re.compile("/version: 7 → 3$"), within=page)
        app.wait_equal(
            app.find("Messages of the action", "table", page).row_count, self.run_size
        )
        self.assertNotRegex(app.texts(page), self.never_said)

    def find_trash(self):
        app = self.app
        app.key("ctrl+shift+h")
        trash = app.find("History", "filler")
        count = len(self.sent) + len(self.removed)
        app.find(re.compile(f"^In the trash: {count} messages, "), within=trash)
        app.find(f"{count} shown", within=trash)
        table = app.find("Messages of the action", "table", trash)
        app.wait_equal(
            lambda: [outcome for *_, outcome, _ in table.rows()],
            [self.when_removed[0]] + [self.when_republished[0]] * len(self.sent),
        )

        app.click(table.cell(0))
        self.check_history(trash, f"{self.when_removed[1]}.*{REASON}")
        # The search reads the stored bytes, which are those from before the fix.
        for letter in (self.sent[0], self.sent[-1]):
            piece = re.search(rb'"version":7,"n" :\d+,', letter.payload)[0].decode()
            self.enter("Filter messages", "", trash)
            app.find(f"{count} shown", within=trash)
            self.enter("Filter messages", f"'{piece}'", trash)
            app.find(re.compile("^1 shown"), within=trash)
            app.click(table.cell(0))
            app.click("Payload", "page tab", trash)
            self.editor_with(letter.payload, trash)
            self.check_history(trash, self.when_republished[1])

    def check_history(self, trash, pattern):
        app = self.app
        app.click("History", "page tab", trash)
        app.find_text(pattern, app.find("Message history", within=trash))
        self.assertNotRegex(app.texts(trash), self.never_said)

    def reconnect(self):
        self.sign_in()
        # The window returns to the last queue, unless another test's DLQ has grown meanwhile.
        place = rf"^{re.escape(self.dlq)}$|\d new "
        self.app.find(re.compile(place), "label")
        self.open_dlq()
        self.card(f"{self.run_size} republished · ")

    def similar(self):
        return [letter for letter in self.open if letter.cause == self.cause]

    def expect_sent(self, letters):
        self.sent += letters
        self.open = [letter for letter in self.open if letter not in letters]
        self.app.wait(lambda: len(self.copies()) >= len(self.sent), "the copies")
        self.check_copies()

    def check_copies(self):
        """Once each, in the order of the DLQ, and with no other change than the fix."""
        self.assertEqual(by_partition(self.copies()), by_partition(self.sent, repaired))

    def check_counts(self, listed):
        """Waits until the broker and every count in the window agree with `self.open`."""
        total = len(self.open)
        causes = Counter(letter.cause for letter in self.open)
        expected = {
            "broker": total,
            "tree": str(total),
            "list summary": [f"{len(listed)} of {total}"],
            "list": sorted(letter.id for letter in listed),
        }
        self.app.wait_equal(self.list_counts, expected)
        self.show_summary()
        expected = {
            "heading": [str(total)],
            "causes summary": [(str(len(causes)), str(total))],
            "causes": dict(causes),
        }
        self.app.wait_equal(self.summary_counts, expected)
        self.show_messages()

    def names(self):
        names = "\n".join(widget.name for _, widget in self.app.root.walk())
        # Nothing arrives in the DLQ during the job.
        self.assertNotRegex(names, r"new messages? \(F5\)")
        return names

    def list_counts(self):
        row = self.tree_row()
        return {
            "broker": self.depth(),
            "tree": row and self.tree.cell(row, 1).name,
            "list summary": re.findall(r"(?m)^\d+ of \d+", self.names()),
            "list": sorted(self.listed()),
        }

    def summary_counts(self):
        names = self.names()
        known = {letter.cause for letter in self.seeded}
        return {
            "heading": re.findall(r"(?m)^(\d+) dead letters?(?: ·)?$", names),
            "causes summary": re.findall(r"(?m)^(\d+) causes?, (\d+) messages", names),
            "causes": {
                next(filter(error.startswith, known), error): int(count.split()[0])
                for error, count in zip(
                    column(self.causes, "Failure cause"),
                    column(self.causes, "Messages"),
                    strict=False,
                )
                if count
            },
        }

    def tree_row(self):
        for row in range(self.tree.row_count()):
            if self.tree.cell(row).name.partition("\n")[0] == self.dlq:
                return row
        return None

    def listed(self):
        return column(self.list, "Message ID")

    def select(self, letters, row):
        """Clicks a row of the list, which is sorted by descending ID."""
        rows = sorted(letters, key=lambda letter: letter.id, reverse=True)
        self.app.wait_equal(self.listed, [letter.id for letter in rows])
        area = self.list.rect()
        self.desktop.click(*area.centre, WHEEL_UP, 10)
        header = self.app.find("Message ID", within=self.list).rect()
        self.app.wait(
            lambda: self.list.cell(0).rect().centre[1] > header.y + header.height,
            "the top of the list",
        )
        spot = self.app.wait(lambda: self.list.cell(row).rect(), f"row {row}")
        self.desktop.click(*spot.centre)
        self.app.wait(lambda: self.list.cell(row).has("selected"), "the selection")
        return rows[row]

    def editor_with(self, payload, within=None):
        def showing():
            editor = self.app.look("Payload", "text", within)
            return editor and editor.text().startswith(in_editor(payload)) and editor

        return self.app.wait(showing, f"{payload} in the editor")

    def offer(self, count):
        return self.app.find(f"Review for all {count}…", "push button")

    def card(self, beginning):
        bar = self.app.find(role="status bar")
        return self.app.find(re.compile(f"^{re.escape(beginning)}"), "label", bar)

    def focus(self, widget):
        """Dialogs grow and move while they are filled in, so a click could miss."""
        widget.call("Component.GrabFocus")
        self.app.wait(lambda: widget.has("focused"), f"the focus in {widget}")

    def enter(self, name, text, dialog, secret=False):
        field = self.app.find(name, "text", dialog)
        self.focus(field)
        self.app.key("ctrl+a", "BackSpace")
        self.app.type(text)
        if secret:
            self.app.key("Tab")  # the text cannot be read back
            self.app.wait(lambda: not field.has("focused"), "the end of the typing")
        else:
            self.app.wait_equal(field.text, text)

    def tick(self, box):
        if not box.has("checked"):
            self.focus(box)
            self.app.key("space")
            self.app.wait(lambda: box.has("checked"), f"{box} to be ticked")

    def confirm(self, dialog, name):
        button = self.app.find(name, "push button", dialog)
        time.sleep(READING_TIME)
        self.app.wait(lambda: button.has("enabled"), f"{button} to be enabled")
        self.app.key("ctrl+Return")
        self.app.wait_until_closed(dialog)

    def close(self, dialog):
        self.app.click("Close", "push button", dialog)
        self.app.wait_until_closed(dialog)
