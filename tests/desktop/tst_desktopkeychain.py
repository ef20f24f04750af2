# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saving a secret with GNOME Keyring, with the keyring locked, and without a keychain."""

import base64
import re
import unittest

from desktop_case import DesktopCase
from gnome_keyring import Keyring

TOKEN = "practice-admin"


class Keychain(DesktopCase):
    def setUp(self):
        app = self.application()
        serve = (app.path, "--serve-practice", "0", "--auth", "--letters", "20")
        banner = self.desktop.first_line(*serve, env=app.env)
        self.url = re.search(r"http://127\.0\.0\.1:\d+", banner)[0]

    def save_connection(self):
        app = self.app
        app.key("ctrl+n")
        form = app.dialog("New connection")
        app.fill("URL", self.url, within=form)
        app.fill("Name", "shop", within=form)
        # The dialog may still be growing, so a click could miss.
        choice = app.find("None", "combo box", form)
        app.key("alt+h")
        app.wait(lambda: choice.has("focused"), "the focus in Authentication")
        app.key("Down")
        app.fill("Password or token", TOKEN, within=form)
        remember = app.click("Save in the system keychain", within=form)
        app.wait(lambda: remember.has("checked"), "the tick")
        app.click("Save and connect", within=form)
        return form

    def wait_for_messages(self):
        self.app.wait(lambda: "letters " in self.app.output(), "the messages")

    def sign_in(self):
        """Returns what the dialog said."""
        dialog = self.app.dialog("Sign in")
        said = self.app.texts(dialog)
        self.app.fill("Password or token", TOKEN, within=dialog)
        self.app.click("Connect", within=dialog)
        self.app.wait_until_closed(dialog)
        self.wait_for_messages()
        return said

    def assert_blames_keychain(self, text):
        text = text.replace("Save in the system keychain", "")
        self.assertIn("keychain", text)
        self.assertNotRegex(text, r"(?i)the broker|broker response|rejected")

    def assert_token_in_no_file(self):
        plain = TOKEN.encode()
        forms = (plain, TOKEN.encode("utf-16-le"), base64.b64encode(plain)[:16])
        files = [file for file in self.app.home.rglob("*") if file.is_file()]
        self.assertIn(self.app.config / "connections.json", files)
        for file in (*files, self.app.output_file):
            content = file.read_bytes()
            self.assertFalse(any(form in content for form in forms), file)

    def test_keyring_returns_the_secret_until_it_is_locked(self):
        app = self.app
        keyring = Keyring(self.desktop, app.home)
        app.start()
        app.wait_until_closed(self.save_connection())
        self.wait_for_messages()
        app.wait_equal(lambda: len(keyring.items()), 1)
        app.restart("--open", "shop")
        self.wait_for_messages()
        app.quit()
        self.assert_token_in_no_file()

        keyring.lock()
        app.launch("--open", "shop")
        app.attach()
        app.wait(keyring.prompt, "the keyring's prompt")
        app.wait(lambda: "painted" in app.output(), "a paint while the prompt is open")
        app.wait(
            lambda: keyring.dismiss_prompt() or app.look("Sign in", "dialog"),
            "the sign-in dialog",
        )
        self.assert_blames_keychain(self.sign_in())
        app.quit()
        self.assert_token_in_no_file()

    def test_without_a_session_bus(self):
        self.app.env["DBUS_SESSION_BUS_ADDRESS"] = "disabled:"
        self.check_without_keychain()

    def test_with_a_session_bus_that_has_no_keychain(self):
        self.check_without_keychain()

    def check_without_keychain(self):
        app = self.app
        app.start()
        app.wait_until_closed(self.save_connection())
        self.wait_for_messages()
        self.assert_blames_keychain(app.find_text(r".*keychain.*(\n.*)?")[0])
        app.restart("--open", "shop")
        self.assert_blames_keychain(self.sign_in())
        app.quit()
        self.assert_token_in_no_file()


if __name__ == "__main__":
    unittest.main()
