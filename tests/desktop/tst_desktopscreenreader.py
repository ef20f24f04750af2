# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A screen reader may ask about a row at any moment."""

import unittest

from layout_case import LayoutCase


def descendants(widget):
    for child in widget.children(hidden=True):
        yield child
        yield from descendants(child)


class ScreenReaderTest(LayoutCase):
    def test_row_is_read_while_the_tree_changes(self):
        app = self.application()
        # Qt is not instrumented, so its use of freed memory shows only if that is overwritten.
        app.env["ASAN_OPTIONS"] += ":max_free_fill_size=256"
        self.start_practice()
        tree = app.find("Connections, queues and consumer groups", "tree")
        items = {item.name: item for item in descendants(app.find(role="menu bar"))}

        def choose(name):
            app.wait(lambda: items[name].has("enabled"), f"{name} to be enabled")
            items[name].send("Action.DoAction", "i", 0)

        def has_queues():
            """Keeps requests waiting, so that one arrives before the tree is laid out again."""
            row = tree.cell(0)
            for _ in range(50):
                row.send("Accessible.GetState", "")
            return tree.row_count() > 1

        for _ in range(10):
            choose("Disconnect")
            app.wait(lambda: not has_queues(), "the connection to close")
            choose("Connect")
            app.wait(has_queues, "the queues")
        app.quit()


if __name__ == "__main__":
    unittest.main()
