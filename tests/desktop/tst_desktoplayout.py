# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each kind of layout change comes back after a restart."""

import shutil
import unittest
from pathlib import Path

from desktop import Desktop
from layout_case import LayoutCase
from panes import MESSAGES_PANES

DATA = Path(__file__).resolve().parents[1] / "data"


class Layouts(LayoutCase):
    def wait_for_messages(self):
        super().wait_for_messages()
        self.panes.key("ctrl+3")
        self.app.find("Dead letters", "table")

    def test_small_screen(self):
        app, panes = self.application(Desktop(1366, 768)), self.panes
        self.start_practice()
        default = self.assert_survives_restart()
        self.assertTrue(default.maximised)
        self.assertEqual(set(default.docked), MESSAGES_PANES)

        panes.resize("Message", "left", -60)
        self.assert_survives_restart()

        panes.show("Alerts", "Activity")
        panes.hide("Message")
        panes.resize("Activity", "top", -40)
        tabs = self.assert_survives_restart().tabs
        self.assertEqual(tabs, [["Activity", "Alerts"]])

        panes.show("Message")
        panes.hide("Connections", "Activity")
        panes.detach("Alerts")
        self.assert_survives_restart()

        panes.reset()
        self.assertEqual(self.assert_survives_restart(), default)

        panes.set_maximised(False)
        panes.place_window(30, 40, 1250, 700)
        panes.show("Activity")
        self.assertFalse(self.assert_survives_restart().maximised)
        app.quit()

    def test_large_screen(self):
        app, panes = self.application(Desktop(1920, 1080)), self.panes
        self.start_practice()
        self.assertFalse(panes.settled().maximised)
        panes.place_window(60, 40, 1600, 940)
        panes.show("Alerts")
        panes.resize("Connections", "right", 50)
        window = panes.window().rect()
        right_edge = window.x + window.width - 6, window.centre[1]
        panes.move("Alerts", lambda: right_edge)
        self.assertGreater(panes.docked()["Alerts"].x, window.centre[0])
        self.assert_survives_restart()

        panes.show("Activity")
        panes.move("Activity", lambda: panes.docked()["Alerts"].centre)
        (tabs,) = self.assert_survives_restart().tabs
        self.assertCountEqual(tabs, ["Alerts", "Activity"])

        panes.hide("Activity")
        panes.zoom("ctrl+plus")
        self.assert_survives_restart()

        panes.reset()
        panes.set_maximised(True)
        panes.show("Activity")
        panes.detach("Activity")
        self.assert_survives_restart()
        panes.set_maximised(False)
        self.assertEqual(panes.settled().window, window)
        app.quit()

    def test_start_page_keeps_the_layout(self):
        app, panes = self.application(Desktop(1366, 768)), self.panes
        self.start_practice()
        panes.show("Activity")
        panes.resize("Message", "left", -60)
        working = panes.settled()
        app.key("alt+Home")
        app.wait_equal(panes.shown, {"Connections", "Activity"})
        app.restart()
        app.wait_equal(panes.shown, {"Connections", "Activity"})
        app.restart()  # this run never leaves the start page
        app.key("ctrl+shift+m")
        self.wait_for_messages()
        self.assert_layout(working)
        app.quit()

    def test_double_scale(self):
        app, panes = self.application(Desktop(3840, 2160, scale=2)), self.panes
        self.start_practice()
        panes.show("Alerts", "Activity")
        panes.resize("Message", "left", -60)
        panes.detach("Activity")
        self.assertFalse(self.assert_survives_restart().maximised)
        panes.set_maximised(True)
        panes.zoom("ctrl+minus")
        self.assert_survives_restart()
        app.quit()

    def test_double_scale_on_a_screen_that_is_too_small(self):
        app, panes = self.application(Desktop(1920, 1080, scale=2)), self.panes
        self.start_practice()
        panes.show("Activity")
        panes.hide("Connections")
        self.assert_survives_restart()
        app.quit()

    def test_stored_maximised_layout_opens_with_its_chart(self):
        app = self.application(Desktop(1366, 768))
        app.config.mkdir(parents=True)
        stored = DATA / "stored-1b778c07/window-maximised.ini"
        shutil.copyfile(stored, app.config / "window.ini")
        self.start_practice()
        app.wait_equal(self.panes.shown, MESSAGES_PANES)
        self.assertTrue(self.assert_survives_restart().maximised)
        app.key("ctrl+6")
        app.find("DLQ depth over time")
        app.quit()


if __name__ == "__main__":
    unittest.main()
