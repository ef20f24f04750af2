# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The window starts: after a failed start, with damaged files, in the tray and on Wayland."""

import contextlib
import os
import random
import shutil
import signal
import subprocess
import unittest

from accessibility import Gone
from desktop import WaylandDesktop
from layout_case import LayoutCase
from panes import DEFAULT_PANES
from waiting import wait_for

CONFIG_FILES = ("window.ini", "connections.json", "alerts.json")
DATA_FILES = (
    *("journal.sqlite", "depth.sqlite", "drafts.sqlite", "decisions.sqlite"),
    *("fixes.json", "group-notes.json", "visits.json", "schemas"),
)


class StartCase(LayoutCase):
    def store_layout(self):
        """Uses the program once, and returns the layout that it has stored."""
        self.start_practice()
        self.panes.show("Alerts")
        layout = self.panes.settled()
        self.app.quit()
        return layout

    def markers(self):
        return list(self.app.config.glob("starting-*"))


class FailedStart(StartCase):
    def die_before_first_paint(self):
        """A stopped window manager maps no window, so the start cannot get as far as painting."""
        manager = self.desktop.window_manager
        manager.send_signal(signal.SIGSTOP)
        try:
            os.waitid(os.P_PID, manager.pid, os.WSTOPPED)
            self.app.launch("--practice")
            self.app.attach()
            self.assertTrue(self.markers())
            self.app.kill()
        finally:
            manager.send_signal(signal.SIGCONT)
        self.assertNotIn("painted", self.app.output())

    def test_next_start_has_the_default_layout_and_keeps_the_file(self):
        app = self.application()
        self.store_layout()
        for count in (1, 2):
            stored = (app.config / "window.ini").read_bytes()
            self.die_before_first_paint()
            self.start_practice()
            app.find_text("default layout")
            app.wait_equal(self.panes.shown, DEFAULT_PANES)
            kept = sorted(app.config.glob("window.ini.failed-start*"))
            self.assertEqual(len(kept), count)
            self.assertEqual(kept[0].name, "window.ini.failed-start")
            self.assertEqual(kept[-1].read_bytes(), stored)
            self.panes.show("Activity")
            app.quit()

        # Dying after the first paint is not a failed start.
        self.start_practice()
        app.wait_equal(self.markers, [])
        app.kill()
        self.start_practice()
        app.wait_equal(self.panes.shown, DEFAULT_PANES | {"Activity"})
        self.assertNotIn("default layout", app.texts())
        app.quit()


def garbage(file, _content):
    file.write_bytes(random.Random(file.name).randbytes(5000))


def truncated(file, content):
    file.write_bytes(content[: len(content) // 2])


def unreadable(file, _content):
    file.symlink_to(file.name)  # permissions would not stop root


def folder(file, _content):
    file.mkdir()


def pipe(file, _content):
    os.mkfifo(file)


class DamagedFiles(StartCase):
    def test_no_stored_file_prevents_a_start(self):
        app = self.application()
        self.store_layout()
        files = {app.config / name for name in CONFIG_FILES}
        files |= {app.data / name for name in DATA_FILES}
        files |= {*app.config.iterdir(), *app.data.iterdir()}
        unwritten = b'{"version": 1, "entries": []}'
        contents = {f: f.read_bytes() if f.is_file() else unwritten for f in files}
        for damage in (garbage, truncated, unreadable, folder, pipe):
            with self.subTest(damage.__name__):
                app.kill()
                for place in (app.config, app.data):
                    shutil.rmtree(place)
                    place.mkdir()
                for file, content in contents.items():
                    damage(file, content)
                self.start_practice()
                app.wait_equal(lambda: self.panes.shown() >= DEFAULT_PANES, True)
                app.quit()


class Tray(StartCase):
    def test_starts_hidden_and_opens_with_its_layout(self):
        app = self.application()
        layout = self.store_layout()
        self.desktop.start_tray()

        # Quitting without ever showing the window is no failed start, and keeps the layout.
        app.launch("--tray")
        app.attach()
        self.desktop.click(*app.wait(self.desktop.tray_icon, "the icon"), button=3)
        app.wait(self.tray_menu, "the icon's menu")
        self.assertNotIn("painted", app.output())
        app.key("Up", "Return")
        app.wait_for_exit()

        wait_for(lambda: not self.desktop.tray_icon(), "the icon to go")
        app.launch("--tray")
        app.attach()
        self.desktop.click(*app.wait(self.desktop.tray_icon, "the icon"))
        app.wait_until_painted()
        self.assert_practice_has(layout)

    def test_a_second_start_shows_its_window(self):
        app = self.application()
        layout = self.store_layout()
        self.desktop.start_tray()
        app.launch("--tray")
        app.attach()
        app.wait(self.desktop.tray_icon, "the icon")
        subprocess.run([app.path], env=app.env, check=True, timeout=120)
        app.wait_until_painted()
        self.assert_practice_has(layout)

    def tray_menu(self):
        return self.desktop.popups(self.app.process.pid)

    def test_shows_the_window_if_there_is_no_tray(self):
        self.application()
        layout = self.store_layout()
        self.app.start("--tray")
        self.assert_practice_has(layout)

    def assert_practice_has(self, layout):
        self.app.key("ctrl+shift+m")
        self.wait_for_messages()
        self.assert_layout(layout)
        self.app.quit()


class Wayland(StartCase):
    def test_starts_and_restarts(self):
        app = self.application(WaylandDesktop())
        self.start_practice()
        self.trigger("View", "Alerts")
        app.wait_equal(self.panes.shown, DEFAULT_PANES | {"Alerts"})
        docks = self.panes.docked()
        self.quit()
        self.start_practice()
        app.wait_equal(self.panes.docked, docks)
        self.quit()

    def test_starts_on_a_screen_that_is_smaller_than_its_panes(self):
        app = self.application(WaylandDesktop(1024, 640))
        app.config.mkdir(parents=True)
        (app.config / "window.ini").write_text("[window]\nzoom=150\n")
        for _ in range(2):
            self.start_practice()
            self.assertLessEqual(app.find(role="menu bar").rect().width, 1024)
            self.quit()

    def start_practice(self):
        self.app.launch("--practice")
        self.app.wait(lambda: "painted\n" in self.app.output(), "the first paint")
        self.app.attach()
        self.wait_for_messages()

    def trigger(self, menu, *names):
        item = self.app.find(menu, "menu item")
        for name in names:
            (popup,) = item.children(hidden=True)
            item = next(i for i in popup.children(hidden=True) if i.name == name)
        item.trigger()

    def quit(self):
        with contextlib.suppress(Gone):  # it may end before it answers
            self.trigger("File", "Quit")
        self.app.wait_for_exit()


if __name__ == "__main__":
    unittest.main()
