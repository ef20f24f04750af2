# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The repair of encrypted orders in the window: one in the editor, and 100 from a CSV file."""

import re
import tempfile
from pathlib import Path

from encrypted_orders import (
    KEY,
    SECRET,
    Bare,
    Jwe,
    as_json,
    files_with_secret,
    order,
    order_class,
)
from main_job import RARE_POLLS, MainJob

ORDERS = 101
EDITED = 42


class EncryptedJob(MainJob):
    def seed_payloads(self, payloads):
        """Creates the source, and the DLQ with these payloads."""
        raise NotImplementedError

    def received(self):
        """The payloads in the source."""
        raise NotImplementedError

    def repair_encrypted(self, protobuf):
        # The user's own files have decrypted values, so they are outside the home folder.
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        proto = order_class(self.folder)
        form = Bare() if protobuf else Jwe()

        def plain(value):
            return proto(**value).SerializeToString() if protobuf else as_json(value)

        originals = [form.seal(plain(order(n))) for n in range(ORDERS)]
        self.seed_payloads(originals)
        self.await_statistics()
        self.application().start()
        self.connect(RARE_POLLS)
        self.show_dlq()
        self.app.wait_equal(self.list.row_count, ORDERS)
        self.add_key()
        self.set_decoders(protobuf)
        self.find_and_edit()
        expected = [order(EDITED, version=3)]
        self.assertEqual(list(map(form.open, self.received())), [plain(expected[0])])

        rest = [order(n, f"{SECRET}-c{n}") for n in range(ORDERS) if n != EDITED]
        self.repair_from_csv(rest)
        self.assertEqual(files_with_secret(self.app.home), [])
        self.app.quit()
        copies = self.received()
        self.assertEqual(
            list(map(form.open, copies)), list(map(plain, expected + rest))
        )
        self.assertEqual(len(set(map(form.nonce, originals + copies))), 2 * ORDERS)
        self.assertEqual(files_with_secret(self.app.home), [])
        self.assertNotIn(SECRET, self.app.output())

    def add_key(self):
        app = self.app
        app.choose("File", "Decryption keys…")
        dialog = app.dialog("Decryption keys")
        self.enter("Name of the new key", "orders", dialog)
        self.enter("New key", KEY.hex(), dialog, secret=True)
        app.click("Add", "push button", dialog)
        app.find("Memory only (until exit)", within=dialog, cells=True)
        self.close(dialog)

    def set_decoders(self, protobuf):
        app = self.app
        app.click(self.list.cell(0))
        app.find("Hex" if protobuf else "Last decoder: decryption")
        self.pick(app.find("Decode"), 1)  # Decoders of this queue…
        dialog = app.dialog("Queue settings")
        if protobuf:
            for position in (1, 3):
                self.pick(app.find("Add", within=dialog), position)
            self.enter("Schema file", str(self.folder / "shop/order.proto"), dialog)
            self.enter(re.compile("^Message type"), "Order", dialog)
        # A JWE is recognised, so the dialog proposes its decoder.
        app.find(
            "decryption › schema file" if protobuf else "decryption", "label", dialog
        )
        app.click("Save", "push button", dialog)
        app.wait_until_closed(dialog)

    def pick(self, button, position):
        """The menu of a button is not on the accessibility bus."""
        app = self.app
        app.click(button)
        app.wait(lambda: self.desktop.popups(app.process.pid), "the menu")
        app.key(*["Down"] * position, "Return")
        app.wait(lambda: not self.desktop.popups(app.process.pid), "the menu to close")

    def filter(self, line, count):
        self.enter("Message filter", line, None)
        self.app.key("Return")
        self.app.wait_equal(self.list.row_count, count)

    def find_and_edit(self):
        app = self.app
        ref = order(EDITED)["ref"]
        self.filter(f'/ref = "{ref}"', 1)
        app.click(self.list.cell(0))
        editor = app.find("Payload", "text")
        app.wait(
            lambda: ref in editor.text() and editor.has("editable"),
            "the decrypted order",
        )
        self.focus(editor)
        app.key("ctrl+Home", "Down", "End", "Left", "BackSpace", "3")
        app.wait(lambda: '"version": 3,' in editor.text(), "the edit")
        app.click("Redrive…", "push button", app.find("Message", "filler"))
        self.confirm(app.dialog("Republish message"), re.compile("^Republish and "))
        self.card("1 republished")

    def repair_from_csv(self, orders):
        app = self.app
        rows = "".join(
            f"{each['ref']};{each['customer']['id']}\r\n" for each in orders[::-1]
        )
        file = self.folder / "values.csv"
        file.write_text(f"Corrections;\r\nRef;Customer ID\r\n{rows}", "utf-8-sig")
        self.filter("/version = 7", len(orders))
        app.click(self.list.cell(0))
        app.key("ctrl+a")
        app.click("Redrive…", "push button", app.find("Message", "filler"))
        title = f"Republish {len(orders)} messages"
        review = app.dialog(title)
        # The result of the dry run moves the button.
        app.find(re.compile(f"^Dry run( passed)?: {len(orders)} ready"), within=review)
        app.click("Add step", "button menu", review)
        app.key(*["Down"] * 7, "Return")  # Values from a CSV file
        self.enter(re.compile("^Match"), "ref", review)
        self.enter(re.compile("^Set"), "customer.id", review)
        self.enter("CSV file", str(file), review)
        app.find(re.compile(f"^Dry run( passed)?: {len(orders)} ready"), within=review)
        diff = app.find("Inline diff", "text", review)
        app.wait(lambda: f'"id": "{SECRET}-c' in diff.text(), "the decoded diff")
        self.choose_pace(review)
        self.confirm(review, title)
        self.card(f"{len(orders)} republished")
