# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""GNOME Keyring on a desktop's session bus."""

import subprocess

from waiting import wait_for

SERVICE = "org.freedesktop.secrets"
LOGIN = "/org/freedesktop/secrets/collection/login"


class Keyring:
    """Starts unlocked, as after a login. Its files are in `home`."""

    def __init__(self, desktop, home):
        self.desktop, self.bus = desktop, desktop.session_bus
        command = ("gnome-keyring-daemon", "--foreground", "--unlock")
        daemon = desktop.spawn(
            *command,
            "--components=secrets",
            env=desktop.env | {"HOME": str(home)},
            stdin=subprocess.PIPE,
        )
        with daemon.stdin as password:
            password.write(b"login password")
        self.wait_for_name(SERVICE)

    def wait_for_name(self, name):
        wait_for(lambda: self.bus.ask_daemon("NameHasOwner", "s", name), name)

    def items(self):
        method = "org.freedesktop.DBus.Properties.Get"
        interface = "org.freedesktop.Secret.Collection"
        return self.bus.call(SERVICE, LOGIN, method, "ss", interface, "Items")[0]

    def lock(self):
        # Without GCR_PERSIST, the prompter ends after ten idle seconds.
        env = self.desktop.env | {"GCR_PERSIST": "1", "NO_AT_BRIDGE": "1"}
        self.prompter = self.desktop.spawn("/usr/libexec/gcr-prompter", env=env)
        self.wait_for_name("org.gnome.keyring.SystemPrompter")
        method = "org.freedesktop.Secret.Service.Lock"
        self.bus.call(SERVICE, "/org/freedesktop/secrets", method, "ao", [LOGIN])

    def prompt(self):
        """The ID of the window that asks for the keyring's password, or None."""
        return next(iter(self.desktop.windows(self.prompter.pid)), None)

    def dismiss_prompt(self):
        if window := self.prompt():
            self.desktop.close_window(window)
