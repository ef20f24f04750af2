# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and rearranges the panes of the main window."""

from typing import NamedTuple

from accessibility import Rect

# The number is that of the pane's shortcuts.
DOCKS = {
    "Connections": 1,
    "Failure causes": 2,
    "Message": 5,
    "DLQ depth": 6,
    "Activity": 7,
    "Alerts": 8,
}
DEFAULT_DOCKS = {"Connections", "Failure causes", "Message"}


class Layout(NamedTuple):
    maximised: bool
    window: Rect
    menu_height: int  # follows the text size
    docked: dict
    floating: dict
    tabs: list


def is_main(window):
    return any(child.role == "menu bar" for child in window.children())


def docks_in(window):
    """The rectangles of the docks that can be seen. Qt moves a dock behind another tab out of the window."""
    area = window.rect()
    docks = {c.name: c.rect() for c in window.children() if c.role == "frame"}
    return {name: rect for name, rect in docks.items() if rect.x >= area.x}


class Panes:
    def __init__(self, app):
        self.app, self.desktop = app, app.desktop

    def window(self):
        return self.app.wait(
            lambda: next(filter(is_main, self.app.root.children()), None),
            "the main window",
        )

    def window_id(self):
        """X11 IDs grow, and the main window is created first."""
        pid = self.app.process.pid
        return min(self.app.wait(lambda: self.desktop.windows(pid), "a window"))

    def docked(self):
        return docks_in(self.window())

    def floating(self):
        return {w.name: w.rect() for w in self.app.root.children() if w.name in DOCKS}

    def shown(self):
        return set(self.docked() | self.floating())

    def tabs(self):
        return sorted(
            [tab.name for tab in bar.children() if tab.role == "page tab"]
            for bar in self.window().children()
            if bar.role == "page tab list" and bar.rect().x >= 0
        )

    def layout(self):
        window = self.window()
        return Layout(
            self.desktop.is_maximised(self.window_id()),
            window.rect(),
            self.app.find(role="menu bar", within=window).rect().height,
            self.docked(),
            self.floating(),
            self.tabs(),
        )

    def settled(self):
        """The layout, once the program and the window manager have stopped changing it."""
        seen = []

        def repeated():
            seen.append(self.layout())
            return seen[-3:] == [seen[-1]] * 3 and seen[-1]

        return self.app.wait(repeated, "the layout to settle")

    def key(self, *keys):
        self.desktop.activate(self.window_id())
        self.app.wait(lambda: self.window().has("active"), "the main window's focus")
        self.app.key(*keys)

    def show(self, *names):
        for name in names:
            self.key(f"ctrl+{DOCKS[name]}")
            self.app.wait(lambda n=name: n in self.shown(), f"{name} to appear")

    def hide(self, *names):
        for name in names:
            self.app.wait(lambda n=name: n in self.shown(), f"{name} to be in front")
            self.key(f"alt+{DOCKS[name]}")
            self.app.wait(lambda n=name: n not in self.shown(), f"{name} to close")

    def zoom(self, key):
        before = self.settled().menu_height
        self.key(key, key)
        self.app.wait(lambda: self.layout().menu_height != before, "the text size")

    def reset(self):
        self.key("ctrl+alt+0")
        self.app.wait_equal(lambda: set(self.docked()), DEFAULT_DOCKS)

    def set_maximised(self, maximised):
        before = self.settled()
        self.desktop.set_maximised(self.window_id(), maximised)
        self.app.wait(lambda: self.window().rect() != before.window, "the new size")
        self.app.wait_equal(lambda: self.layout().maximised, maximised)

    def place_window(self, x, y, width, height):
        scale, window = self.desktop.scale, self.window_id()
        self.desktop.xdotool("windowsize", window, width * scale, height * scale)
        self.app.wait_equal(lambda: self.window().rect()[2:], (width, height))
        before = self.settled().window
        self.desktop.xdotool("windowmove", window, x * scale, y * scale)
        self.app.wait(lambda: self.window().rect() != before, "the window to move")

    def resize(self, name, edge, distance):
        """Drags the separator at the dock's "left", "right" or "top" edge."""
        dock = self.settled().docked[name]
        x, y = dock.centre
        centre = next(self.window().children()).rect()
        top = centre.y + centre.height + 2  # tabs may lie between this and the dock
        start, end = {
            "left": ((dock.x - 2, y), (dock.x - 2 + distance, y)),
            "right": (
                (dock.x + dock.width + 1, y),
                (dock.x + dock.width + 1 + distance, y),
            ),
            "top": ((x, top), (x, top + distance)),
        }[edge]
        with self.desktop.button_held(*start):
            self.desktop.move_pointer(*end)
            self.app.wait(lambda: self.docked()[name] != dock, f"{name} to be resized")

    def title_of(self, name):
        dock = self.settled().docked[name]
        return dock.centre[0], dock.y + 2

    def detach(self, name):
        self.desktop.click(*self.title_of(name), count=2)
        self.app.wait(lambda: name in self.floating(), f"{name} to float")

    def move(self, name, target):
        """Drags a dock by its title. `target()` gives the point to drop it on, once the dock has left its place."""
        x, y = self.title_of(name)
        with self.desktop.button_held(x, y):
            self.desktop.move_pointer(x, y + 40)
            self.app.wait(lambda: name in self.floating(), f"{name} to be picked up")
            self.desktop.move_pointer(*self.window().rect().centre)
            self.settled()
            x, y = target()
            for offset in (2, 1, 0):
                self.desktop.move_pointer(x, y + offset)
            self.settled()
        self.app.wait(lambda: name in self.docked(), f"{name} to be docked")
