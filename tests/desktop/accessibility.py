# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads a program's widgets over AT-SPI, as a screen reader does.

It calls the D-Bus interfaces directly, because libatspi caches answers and supports only one bus per process.
"""

from dataclasses import dataclass, field
from functools import cache
from typing import NamedTuple

from gi.repository import Gio, GLib
from waiting import TIMEOUT

ROOT = "/org/a11y/atspi/accessible/root"
ITEM_VIEWS = {"table", "tree", "list"}
# Bit numbers of AtspiStateType.
STATES = {
    "active": 1,
    "checked": 4,
    "editable": 7,
    "enabled": 8,
    "expanded": 10,
    "focused": 12,
    "modal": 16,
    "selected": 23,
    "showing": 25,
}


class Gone(Exception):
    """The widget or its program no longer exists."""


class Rect(NamedTuple):
    x: int
    y: int
    width: int
    height: int

    @property
    def centre(self):
        return self.x + self.width // 2, self.y + self.height // 2

    def contains(self, x, y):
        return self.x <= x < self.x + self.width and self.y <= y < self.y + self.height


@cache
def property_name(interface, name):
    return GLib.Variant("(ss)", (f"org.a11y.atspi.{interface}", name))


class Bus:
    def __init__(self, address):
        flags = Gio.DBusConnectionFlags
        self.connection = Gio.DBusConnection.new_for_address_sync(
            address, flags.AUTHENTICATION_CLIENT | flags.MESSAGE_BUS_CONNECTION
        )

    def close(self):
        self.connection.close_sync()

    def call(self, peer, path, method, signature="", *arguments):
        """Returns the reply's values."""
        packed = GLib.Variant(f"({signature})", arguments) if signature else None
        return self.reply(peer, path, method, packed).unpack()

    def reply(self, peer, path, method, arguments=None):
        """`method` includes the interface."""
        interface, _, member = method.rpartition(".")
        try:
            return self.connection.call_sync(
                peer,
                path,
                interface,
                member,
                arguments,
                None,
                Gio.DBusCallFlags.NO_AUTO_START,
                int(TIMEOUT * 1000),
            )
        except GLib.Error as error:
            if error.matches(Gio.io_error_quark(), Gio.IOErrorEnum.TIMED_OUT):
                raise AssertionError(f"hang: no answer to {method}") from error
            raise Gone(error.message) from error

    def ask_daemon(self, member, signature="", *arguments):
        name = "org.freedesktop.DBus"
        return self.call(name, "/", f"{name}.{member}", signature, *arguments)[0]

    def application(self, pid):
        """The root of the process's widgets, or None while it has none."""
        for peer in self.ask_daemon("ListNames"):
            try:
                if self.ask_daemon("GetConnectionUnixProcessID", "s", peer) == pid:
                    return Widget.read(self, peer, ROOT)
            except Gone:
                continue
        return None


@dataclass
class Widget:
    """`role`, `name` and `states` are those at the time it was found. The methods ask again."""

    bus: Bus = field(repr=False)
    peer: str = field(repr=False)
    path: str = field(repr=False)
    role: str = field(default="", compare=False)
    name: str = field(default="", compare=False)
    states: frozenset = field(default=frozenset(), compare=False, repr=False)

    @classmethod
    def read(cls, bus, peer, path, hidden=True):
        widget = cls(bus, peer, path)
        bits = widget.variant("GetState").get_child_value(0).get_uint32()
        widget.states = frozenset(s for s, bit in STATES.items() if bits >> bit & 1)
        if hidden or "showing" in widget.states:
            widget.role = widget.variant("GetRoleName").get_string()
            widget.name = widget.get("Accessible", "Name")
        return widget

    def variant(self, member):
        """The result of a method of Accessible. A walk makes too many calls for the slow unpack()."""
        method = f"org.a11y.atspi.Accessible.{member}"
        return self.bus.reply(self.peer, self.path, method).get_child_value(0)

    def call(self, method, signature="", *arguments):
        reply = self.bus.call(
            self.peer, self.path, f"org.a11y.atspi.{method}", signature, *arguments
        )
        return reply[0] if reply else None

    def send(self, method, signature, *arguments):
        """Like call(), without waiting for the reply."""
        interface, _, member = f"org.a11y.atspi.{method}".rpartition(".")
        call = Gio.DBusMessage.new_method_call(self.peer, self.path, interface, member)
        call.set_body(GLib.Variant(f"({signature})", arguments))
        self.bus.connection.send_message(call, Gio.DBusSendMessageFlags.NONE)

    def get(self, interface, name):
        method = "org.freedesktop.DBus.Properties.Get"
        arguments = property_name(interface, name)
        reply = self.bus.reply(self.peer, self.path, method, arguments)
        return reply.get_child_value(0).get_variant().unpack()

    def now(self):
        return self.read(self.bus, self.peer, self.path)

    def has(self, state):
        return state in self.now().states

    def rect(self):
        """On the screen, in device-independent pixels."""
        return Rect(*self.call("Component.GetExtents", "u", 0))

    def description(self):
        return self.get("Accessible", "Description")

    def text(self):
        """The content of a field or an editor; otherwise the name."""
        if "org.a11y.atspi.Text" in self.call("Accessible.GetInterfaces"):
            return self.call("Text.GetText", "ii", 0, -1)
        return self.now().name

    def trigger(self):
        """Performs the widget's default action without an input event."""
        self.call("Action.DoAction", "i", 0)

    def children(self, hidden=False):
        references = self.variant("GetChildren")
        for index in range(references.n_children()):
            path = references.get_child_value(index).get_child_value(1).get_string()
            try:
                child = self.read(self.bus, self.peer, path, hidden)
            except Gone:
                continue
            if hidden or "showing" in child.states:
                yield child

    def walk(self, cells=False, depth=0):
        """Yields (depth, widget) for what is showing. A table has very many cells, so they are optional."""
        try:
            children = list(self.children())
        except Gone:
            return
        for child in children:
            yield depth, child
            if cells or child.role not in ITEM_VIEWS:
                yield from child.walk(cells, depth + 1)

    def matching(self, name=None, role=None, cells=None):
        """Yields descendants. `name` is a whole name or a compiled pattern to search for."""
        if cells is None:
            cells = self.role in ITEM_VIEWS
        for _, widget in self.walk(cells):
            if role in (None, widget.role) and (
                name in (None, widget.name)
                or (hasattr(name, "search") and name.search(widget.name))
            ):
                yield widget

    def row_count(self):
        return self.get("Table", "NRows")

    def cell(self, row, column=0):
        _, path = self.call("Table.GetAccessibleAt", "ii", row, column)
        return self.read(self.bus, self.peer, path)

    def rows(self):
        """The texts of a table's or a tree's cells."""
        columns = range(self.get("Table", "NColumns"))
        return [
            [self.cell(row, column).name for column in columns]
            for row in range(self.row_count())
        ]

    def outline(self):
        return "\n".join(
            f"{'  ' * depth}{widget.role} {widget.name!r}"
            for depth, widget in self.walk()
        )
