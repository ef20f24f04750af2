# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One round of random input in practice mode. fuzz_window.py starts it in the sandbox.

The seed decides every choice. The choices are made among the widgets that are showing, so a round repeats only as far
as the program's timing does. The log has every action.
"""

import contextlib
import os
import random
import shutil
import sys
import tarfile
import tempfile
import time
import traceback

import sandbox
from accessibility import ITEM_VIEWS, Gone
from application import Application
from desktop import Desktop
from panes import docks_in, is_main, panes_in
from waiting import wait_for

PATIENCE = 1.5  # seconds
SCREENS = ((1366, 768, 1), (1366, 768, 1), (1920, 1080, 1), (2732, 1536, 2))
PROFILES = (
    "raft-3.0",
    "raft-2.10",
    "pg-1.6",
    "pg-1.4",
    "cpp-0.15",
    "raft-2",
    "raft-2.7",
)
BUTTONS = {"push button", "toggle button"}
CONTROLS = BUTTONS | {
    "button menu",
    "check box",
    "radio button",
    "page tab",
    "slider",
    "link",
}
FIELDS = {"text", "spin box"}
DISMISSING = {"Cancel", "Close", "Abbrechen", "Schließen"}
PANES = [f"{modifier}+{n}" for modifier in ("ctrl", "alt") for n in range(1, 10)]
SHORTCUTS = (
    *("ctrl+alt+0", "ctrl+plus", "ctrl+minus", "ctrl+0", "F1", "F5", "F6", "ctrl+F5"),
    "ctrl+comma",
    *(f"ctrl+{key}" for key in "acefghklmnovwxz"),
    *(f"ctrl+shift+{key}" for key in "acdefghijklmnoprstuw"),
    *(f"ctrl+alt+{key}" for key in "acehnopsz"),
)
REDRIVES = ("ctrl+Return", "ctrl+shift+Return", "ctrl+shift+r", "ctrl+shift+Delete")
KEYS = (
    *("Tab", "shift+Tab", "ctrl+Tab", "Up", "Down", "shift+Down", "Left", "Right"),
    *("Home", "End", "Next", "Prior", "space", "Return", "Delete", "BackSpace", "F8"),
)
TEXTS = (
    *(
        "0",
        "3",
        "-1",
        "99999999999999999999",
        "orders",
        "billing",
        "Practice",
        "x" * 80,
    ),
    *("error:version", "/order/lines/0", "$.version", '{"version":3}', '"', "{", "(["),
    *("<b>%1%n</b>", "../a", "a.jsonl", "*", " ", "\\", "http://127.0.0.1:1"),
)


class Monkey:
    def __init__(self, app, chance):
        self.app, self.desktop, self.chance = app, app.desktop, chance
        self.profile = chance.choice(PROFILES)
        self.step = self.starts = 0
        self.window = None
        self.steps_in_window = 0
        self.visited = set()

    def log(self, text):
        print(f"{self.step:4} {text}")

    def play(self, steps, seconds):
        """Even the shortest round restarts once."""
        deadline = time.monotonic() + seconds
        self.start()
        while self.step < steps and time.monotonic() < deadline:
            self.step += 1
            with contextlib.suppress(Gone):
                self.act()
            if not self.answers():
                self.app.wait_for_exit()  # a click may have chosen Quit
                self.start()
            elif self.chance.random() < 1 / 60:
                self.stop()
                self.start()
        self.stop()
        self.start()
        self.quit()

    def answers(self):
        try:
            self.app.root.now()
        except Gone:
            return False
        return True

    def start(self):
        self.starts += 1
        practice = ["--practice", "--profile", self.profile]
        arguments = practice if self.chance.random() < 0.85 else []
        self.log(f"start {' '.join(arguments)}")
        self.app.start(*arguments)
        for kept in self.app.config.glob("window.ini.failed-start*"):
            raise AssertionError(f"the stored layout was rejected: {kept.read_text()}")

    def stop(self):
        if self.chance.random() < 0.3 and self.app.running():
            self.log("kill -9")
            wait_for(lambda: not any(self.app.config.glob("starting-*")), "the start")
            self.app.kill()
            self.app.check_exit(-9)
        else:
            self.quit()

    def quit(self):
        """Closes dialogs until Ctrl+Q works, and agrees to the questions that follow."""
        self.log("quit")
        asked = False

        def ended():
            nonlocal asked
            with contextlib.suppress(Gone):
                window = self.app.active_window()
                if window and is_main(window):
                    self.app.key("Escape", "Escape", "ctrl+q")
                    asked = True
                elif window and asked and (buttons := self.confirming(window)):
                    self.click(self.chance.choice(buttons))
                    asked = False
                else:
                    self.leave(window)
            return not self.app.running()

        wait_for(ended, "the program to quit")
        self.app.check_exit(0)

    def confirming(self, window):
        return [
            widget
            for _, widget in window.walk()
            if widget.role in BUTTONS
            and "enabled" in widget.states
            and widget.name not in DISMISSING
        ]

    def act(self):
        # No window is active while the focus passes from one to the next.
        deadline = time.monotonic() + PATIENCE
        wait_for(
            lambda: self.app.active_window() or time.monotonic() > deadline, "the focus"
        )
        if not (window := self.app.active_window()):
            return self.leave(None)
        self.steps_in_window = self.steps_in_window + 1 if window == self.window else 0
        self.window = window
        weights = {self.press_control: 12, self.pick_row: 8, self.fill_field: 5}
        weights |= {self.press_keys: 4, self.click_anywhere: 3, self.change_window: 2}
        if is_main(window):
            weights |= {self.pick_row: 14, self.repair: 8, self.redrive_many: 4}
            weights |= {self.use_menu: 12, self.shortcut: 8, self.toggle_pane: 6}
            weights |= {self.drag_pane: 4, self.drag_separator: 3}
        else:
            self.visited.add(window.name)
            # The longer a dialog is open, the more likely it is confirmed or left.
            weights[self.confirm] = 8 + 2 * self.steps_in_window
            weights[self.leave] = 1 + self.steps_in_window**2
        return self.chance.choices(list(weights), list(weights.values()))[0](window)

    def pick(self, window, roles):
        widgets = [
            widget
            for _, widget in window.walk()
            if widget.role in roles and "enabled" in widget.states
        ]
        return self.chance.choice(widgets) if widgets else None

    def point_in(self, rect):
        return (
            rect.x + self.chance.randrange(max(1, rect.width)),
            rect.y + self.chance.randrange(max(1, rect.height)),
        )

    def click(self, widget, button=1, count=1):
        x, y = self.app.point_of(widget)
        what = f"{widget.role} {widget.name[:60]!r}"
        self.log(f"click {what} at {x},{y}, button {button}, {count}x")
        self.desktop.click(x, y, button, count)

    def key(self, *keys):
        self.log(f"key {' '.join(keys)}")
        self.app.key(*keys)

    def type(self, text):
        self.log(f"type {text!r}")
        self.app.type(text)

    def choose_in_popup(self):
        """Context menus and the lists of combo boxes are not among the accessible widgets."""
        self.key(*["Down"] * self.chance.randint(1, 8), "Return")

    def press_control(self, window):
        if widget := self.pick(window, CONTROLS | {"combo box"}):
            self.click(widget)
            if widget.role in ("combo box", "button menu"):
                self.choose_in_popup()

    def pick_row(self, window):
        view = self.pick(window, ITEM_VIEWS)
        if not view or not (rows := view.row_count()):
            return
        cell = view.cell(self.chance.randrange(min(rows, 12)))
        area, (x, y) = view.rect(), cell.rect().centre
        if not area.contains(x, y):
            x, y = self.point_in(area)
        button, count = self.chance.choice([(1, 1)] * 6 + [(1, 2), (3, 1)])
        self.log(f"click in {view.name!r} at {x},{y}, button {button}, {count}x")
        self.desktop.click(x, y, button, count)
        if button == 3:
            self.choose_in_popup()

    def fill_field(self, window):
        if field := self.pick(window, FIELDS):
            self.click(field)
            if self.chance.random() < 0.6:
                self.key("ctrl+a")
            self.type(self.chance.choice(TEXTS))
            if self.chance.random() < 0.4:
                self.key("ctrl+a", "BackSpace")  # else filters would hide all rows

    def press_keys(self, _window):
        self.key(*self.chance.choices(KEYS, k=self.chance.randint(1, 5)))

    def click_anywhere(self, window):
        x, y = self.point_in(window.rect())
        button, count = self.chance.choice([(1, 1), (1, 2), (3, 1), (4, 5), (5, 5)])
        self.log(f"click at {x},{y}, button {button}, {count}x")
        self.desktop.click(x, y, button, count)
        if button == 3:
            self.choose_in_popup()

    def shortcut(self, _window):
        self.key(self.chance.choice(SHORTCUTS))

    def toggle_pane(self, _window):
        self.key(self.chance.choice(PANES))

    def use_menu(self, window):
        menu = next(child for child in window.children() if child.role == "menu bar")
        while items := [
            item
            for child in menu.children()
            for item in (child.children() if child.role == "popup menu" else [child])
            if item.role != "separator" and "enabled" in item.states
        ]:
            menu = self.chance.choice(items)
            self.click(menu)

    def reach_messages(self, window):
        if "–" not in window.name:  # the title names the connection
            self.key("ctrl+shift+m")
        self.key("ctrl+3", "Home", *["Down"] * self.chance.randrange(6))

    def repair(self, window):
        """The main job: edits a payload so that it stays valid JSON, and sends it or applies the edit to others."""
        self.reach_messages(window)
        self.answers()
        self.key("ctrl+e", "ctrl+Home", "Right")
        self.type(f'"fix{self.step}":{self.chance.randrange(9)},')
        self.open_dialog(window, self.chance.choice(REDRIVES[:2]))

    def redrive_many(self, window):
        self.reach_messages(window)
        self.key(*self.chance.choice([["ctrl+a"], ["shift+Down"] * 3, ["Down"]]))
        self.open_dialog(window, self.chance.choice(REDRIVES))

    def open_dialog(self, window, key):
        """The command is disabled while the payload is being checked. It may also stay so, which is no failure."""
        self.log(f"key {key}, until a dialog opens")
        deadline = time.monotonic() + PATIENCE

        def opened():
            self.app.key(key)
            return not window.has("active") or time.monotonic() > deadline

        wait_for(opened, "a dialog")
        self.answers()

    def confirm(self, window):
        # The buttons that end a dialog are its last ones.
        if buttons := self.confirming(window)[-2:]:
            self.click(self.chance.choice(buttons))

    def leave(self, window):
        """Closes the active dialog or secondary window, or returns to the main window."""
        self.key("Escape")
        if not (main := self.app.main_window_id()):
            return
        active = self.desktop.active_window()
        if window and active not in (0, main):
            self.log(f"close {window.name!r}")
            self.desktop.close_window(active)
        else:
            self.desktop.xdotool("windowactivate", main)

    def drag(self, start, window):
        area = window.rect()
        x, y = self.point_in(area)
        edges = [(area.x + 8, y), (area.x + area.width - 8, y)]
        edges.append((x, area.y + area.height - 40))
        end = self.chance.choice([(x, y), (x, y), *edges])
        self.log(f"drag from {start} to {end}")
        with self.desktop.button_held(*start):
            for part in (1, 2, 4, 7, 8):
                x, y = (a + (b - a) * part // 8 for a, b in zip(start, end))
                self.desktop.move_pointer(x, y)
                self.answers()

    def pick_dock(self, window):
        docks = list(docks_in(window).values())
        return self.chance.choice(docks) if docks else None

    def drag_pane(self, window):
        if not (dock := self.pick_dock(window)):
            return
        # The title is at the top or, in the bottom area, at the left.
        title = self.chance.choice(
            [(dock.centre[0], dock.y + 2)] * 3 + [(dock.x + 6, dock.centre[1])]
        )
        if self.chance.random() < 0.25:
            self.log(f"double-click at {title}")
            self.desktop.click(*title, count=2)
        else:
            self.drag(title, window)

    def drag_separator(self, window):
        if panes := list(panes_in(window).values()):
            dock = self.chance.choice(panes)
            x, y = dock.centre
            sides = [(dock.x - 2, y), (dock.x + dock.width + 2, y), (x, dock.y - 2)]
            self.drag(self.chance.choice(sides), window)

    def change_window(self, _window):
        window = self.desktop.active_window()
        if self.chance.random() < 0.5:
            self.log("toggle maximised")
            self.desktop.set_maximised(window, not self.desktop.is_maximised(window))
        else:
            width = self.chance.randint(300, self.desktop.width)
            height = self.chance.randint(200, self.desktop.height)
            self.log(f"resize to {width}x{height}")
            self.desktop.set_maximised(window, False)
            self.desktop.xdotool("windowmove", window, 0, 0)
            self.desktop.xdotool("windowsize", window, width, height)


def pack_evidence(app, descriptor):
    with (
        tempfile.TemporaryDirectory() as folder,
        os.fdopen(descriptor, "wb") as file,
        tarfile.open(fileobj=file, mode="w") as archive,
    ):
        os.environ["DLO_TEST_ARTIFACTS"] = folder
        app.save_evidence("screen")
        app.kill()
        archive.add(folder, ".")
        archive.add(app.home, "home")


def main(seed, steps, seconds, evidence):
    sandbox.check()
    chance = random.Random(seed)
    screen = chance.choice(SCREENS)
    print(f"seed {seed}; screen width, height and scale {screen}")
    with Desktop(*screen) as desktop, Application(desktop) as app:
        app.env["PATH"] = "/nonexistent"  # no browser and no alert command
        if symbolizer := shutil.which("llvm-symbolizer-22"):
            app.env["ASAN_SYMBOLIZER_PATH"] = symbolizer
        monkey = Monkey(app, chance)
        try:
            monkey.play(steps, seconds)
        except AssertionError, Gone:
            traceback.print_exc(file=sys.stdout)
            hung = app.running()
            pack_evidence(app, evidence)
            if hung:
                print(app.output()[-20000:])
            return 1
    print(
        f"seed {seed}: {monkey.step} steps, {monkey.starts} starts, "
        f"{len(monkey.visited)} different dialogs"
    )
    return 0


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
