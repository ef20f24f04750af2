# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each kind of layout change comes back after a restart."""

import shutil
import unittest
from pathlib import Path

from desktop import Desktop
from layout_case import LayoutCase
from panes import DEFAULT_DOCKS

DATA = Path(__file__).resolve().parents[1] / "data"


class Layouts(LayoutCase):
    def test_small_screen(self):
        app, panes = self.application(Desktop(1366, 768)), self.panes
        self.start_practice()
        default = self.assert_survives_restart()
        self.assertTrue(default.maximised)
        self.assertEqual(set(default.docked), DEFAULT_DOCKS)

        panes.show("DLQ depth")
        panes.resize("Message", "left", -60)
        self.assert_survives_restart()

        panes.show("Alerts", "Activity")
        panes.hide("Failure causes", "Message")
        panes.resize("Activity", "top", -40)
        tabs = self.assert_survives_restart().tabs
        self.assertEqual(tabs, [["DLQ depth", "Activity", "Alerts"]])

        panes.show("Failure causes", "Message")
        panes.hide("Connections", "Activity")
        panes.detach("Message")
        self.assert_survives_restart()

        panes.reset()
        self.assertEqual(self.assert_survives_restart(), default)

        panes.set_maximised(False)
        panes.place_window(30, 40, 1250, 700)
        panes.show("DLQ depth")
        self.assertFalse(self.assert_survives_restart().maximised)
        app.quit()

    def test_large_screen(self):
        app, panes = self.application(Desktop(1920, 1080)), self.panes
        self.start_practice()
        self.assertFalse(panes.settled().maximised)
        panes.place_window(60, 40, 1600, 940)
        panes.show("Alerts")
        panes.resize("Connections", "right", 50)
        panes.move("Failure causes", lambda: panes.docked()["Message"].centre)
        (tabs,) = self.assert_survives_restart().tabs
        self.assertCountEqual(tabs, ["Message", "Failure causes"])

        window = panes.window().rect()
        right_edge = window.x + window.width - 6, window.centre[1]
        panes.move("Connections", lambda: right_edge)
        self.assertGreater(panes.docked()["Connections"].x, window.centre[0])
        panes.hide("Alerts")
        panes.zoom("ctrl+plus")
        self.assert_survives_restart()

        panes.set_maximised(True)
        panes.show("DLQ depth")
        panes.detach("DLQ depth")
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
        app.choose("View", "Go to", "Start page")
        app.wait_equal(panes.shown, {"Connections"})
        app.restart()
        app.wait_equal(panes.shown, {"Connections"})
        app.restart()  # this run never leaves the start page
        app.key("ctrl+shift+m")
        self.wait_for_messages()
        self.assert_layout(working)
        app.quit()

    def test_double_scale(self):
        app, panes = self.application(Desktop(3840, 2160, scale=2)), self.panes
        self.start_practice()
        panes.show("DLQ depth", "Activity")
        panes.resize("Message", "left", -60)
        panes.detach("Failure causes")
        self.assertFalse(self.assert_survives_restart().maximised)
        panes.set_maximised(True)
        panes.zoom("ctrl+minus")
        self.assert_survives_restart()
        app.quit()

    def test_double_scale_on_a_screen_that_is_too_small(self):
        app, panes = self.application(Desktop(1920, 1080, scale=2)), self.panes
        self.start_practice()
        panes.show("DLQ depth")
        panes.hide("Failure causes")
        self.assert_survives_restart()
        app.quit()

    def test_stored_maximised_layout_opens_with_its_chart(self):
        app = self.application(Desktop(1366, 768))
        app.config.mkdir(parents=True)
        stored = DATA / "stored-1b778c07/window-maximised.ini"
        shutil.copyfile(stored, app.config / "window.ini")
        self.start_practice()
        app.wait_equal(self.panes.shown, DEFAULT_DOCKS | {"DLQ depth"})
        self.assertTrue(self.assert_survives_restart().maximised)
        app.quit()


if __name__ == "__main__":
    unittest.main()
