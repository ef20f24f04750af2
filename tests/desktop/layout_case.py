# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of tests that compare the layout before and after a restart."""

from desktop_case import DesktopCase
from panes import Panes


class LayoutCase(DesktopCase):
    def application(self, desktop=None):
        self.panes = Panes(super().application(desktop))
        return self.app

    def start_practice(self):
        self.app.start("--practice")
        self.wait_for_messages()

    def wait_for_messages(self):
        self.app.wait(lambda: "letters " in self.app.output(), "the messages")

    def assert_survives_restart(self):
        before = self.panes.settled()
        self.panes.key("ctrl+q")
        self.app.wait_for_exit()
        self.start_practice()
        self.assert_layout(before)
        return before

    def assert_layout(self, expected):
        self.app.wait_equal(self.panes.layout, expected)
        self.assertEqual(self.panes.settled(), expected)
