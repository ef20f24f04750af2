# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and rearranges the panes of the main window."""

import contextlib
from typing import NamedTuple

from accessibility import Rect

# The number is that of the pane's shortcuts.
PANES = {"Connections": 1, "Message": 5, "Activity": 7, "Alerts": 8}
DEFAULT_PANES = {"Connections"}
MESSAGES_PANES = DEFAULT_PANES | {"Message"}  # on the Messages tab


class Layout(NamedTuple):
    maximised: bool
    window: Rect
    menu_height: int  # follows the text size
    docked: dict
    floating: dict
    tabs: list


def is_main(window):
    return any(child.role == "menu bar" for child in window.children())


def side_panes_in(parts, levels=5):
    """The rectangles of the sidebar and the message pane, which lie in nested splitters."""
    found = {}
    for part in parts:
        if part.role == "filler" and part.name in PANES:
            found[part.name] = part.rect()
        elif part.role in ("filler", "splitter") and levels > 1:
            found |= side_panes_in(part.children(), levels - 1)
    return found


def docks_in(window, parts=None):
    """The rectangles of the docks that can be seen. Qt moves a dock behind another tab out of the window."""
    area = window.rect()
    frames = (c for c in parts or window.children() if c.role == "frame")
    docks = {frame.name: frame.rect() for frame in frames}
    return {name: rect for name, rect in docks.items() if rect.x >= area.x}


def panes_in(window):
    parts = list(window.children())
    return docks_in(window, parts) | side_panes_in(parts)


class Panes:
    def __init__(self, app):
        self.app, self.desktop = app, app.desktop
        self.found = {}

    def window(self):
        return self.found_once(
            "the main window",
            lambda: next(filter(is_main, self.app.root.children()), None),
        )

    def window_id(self):
        return self.found_once("the main window's ID", self.app.main_window_id)

    def found_once(self, what, find):
        key = what, self.app.process
        if key not in self.found:
            self.found[key] = self.app.wait(find, what)
        return self.found[key]

    def docked(self):
        return panes_in(self.window())

    def floating(self):
        windows = ((w.name, w) for w in self.app.root.children())
        return {name: window.rect() for name, window in windows if name in PANES}

    def shown(self):
        return set(self.docked() | self.floating())

    def layout(self):
        window = self.window()
        parts = list(window.children())
        tabs = sorted(
            [tab.name for tab in bar.children() if tab.role == "page tab"]
            for bar in parts
            if bar.role == "page tab list" and bar.rect().x >= 0
        )
        return Layout(
            self.desktop.is_maximised(self.window_id()),
            window.rect(),
            next(part for part in parts if part.role == "menu bar").rect().height,
            panes_in(window),
            self.floating(),
            tabs,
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
            self.key(f"ctrl+{PANES[name]}")
            self.app.wait(lambda n=name: n in self.shown(), f"{name} to appear")

    def hide(self, *names):
        for name in names:
            self.app.wait(lambda n=name: n in self.shown(), f"{name} to be in front")
            self.key(f"alt+{PANES[name]}")
            self.app.wait(lambda n=name: n not in self.shown(), f"{name} to close")

    def zoom(self, key):
        before = self.settled().menu_height
        self.key(key, key)
        self.app.wait(lambda: self.layout().menu_height != before, "the text size")

    def reset(self):
        self.key("ctrl+alt+0")
        self.app.wait_equal(lambda: set(self.docked()), MESSAGES_PANES)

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
        centre = next(
            c for c in self.window().children() if c.role == "splitter"
        ).rect()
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

    @contextlib.contextmanager
    def carrying(self, name):
        """Picks a dock up by its title, and holds it over the centre, where it cannot dock."""
        dock = self.settled().docked[name]
        x, y = dock.centre[0], dock.y + 2
        with self.desktop.button_held(x, y):
            self.desktop.move_pointer(x, y + 40)
            self.app.wait(lambda: name in self.floating(), f"{name} to be picked up")
            window = self.window().rect()
            self.desktop.move_pointer(window.centre[0], window.y + window.height // 3)
            self.settled()
            yield

    def detach(self, name):
        with self.carrying(name):
            pass
        self.app.wait(lambda: name in self.settled().floating, f"{name} to float")

    def move(self, name, target):
        """`target()` gives the point to drop the dock on, once it has left its place."""
        with self.carrying(name):
            x, y = target()
            for offset in (2, 1, 0):
                self.desktop.move_pointer(x, y + offset)
            self.settled()
        self.app.wait(lambda: name in self.docked(), f"{name} to be docked")
