# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The time from a start to the painted causes of 100,000 indexed messages, and that to the start page.

Both end when a part of the screen has its final pixels, so the program answers no questions while it is timed.
"""

import statistics
import subprocess
import time

from application import Application
from estates import ERRORS
from PIL import ImageGrab
from waiting import TIMEOUT

BACKLOGS = [4000] * 25
RUNS = 5
COUNT_COLUMN = 1


def show_causes(app):
    app.key("ctrl+9")
    app.find("Causes", "page tab")
    return app.find("Failure causes", "table")


class Picture:
    """How the screen looks now, from the first widget to the last."""

    def __init__(self, app, first, last):
        self.app = app
        start, end = first.rect(), last.rect()
        self.box = (start.x, start.y, end.x + end.width, end.y + end.height)
        self.pixels = None
        app.wait(self.has_settled, "a painted window")

    def grab(self):
        return ImageGrab.grab(self.box, xdisplay=self.app.env["DISPLAY"])

    def has_settled(self):
        self.app.root.now()  # answered by the thread that paints
        earlier, self.pixels = self.pixels, self.grab()
        return earlier == self.pixels and len(self.pixels.getcolors(1 << 24)) > 10

    def time_start(self):
        """In milliseconds."""
        app = self.app
        assert self.grab() != self.pixels, "the screen still shows the last window"
        began = time.monotonic()
        app.launch()
        while self.grab() != self.pixels:
            if time.monotonic() - began > TIMEOUT:
                raise AssertionError(f"not painted: {app.save_evidence('overview')}.*")
            time.sleep(0.01)
        elapsed = time.monotonic() - began
        app.wait_until_painted()
        app.quit()
        return 1000 * elapsed


def start_page(app):
    app.start()
    button = app.find("New connection…", "push button")
    picture = Picture(app, button, button)
    app.quit()
    return picture


def indexed_causes(app, url):
    """The picture is that of the counts, which are complete only when every DLQ is included."""
    add = ("connections", "add", "shop", "--environment", "production", "--url", url)
    subprocess.check_output((app.path, *add), env=app.env, timeout=TIMEOUT)
    app.start("--open", "shop")
    table = show_causes(app)

    def counted():
        rows = [(cause in ERRORS, count) for cause, count, *_ in table.rows()]
        return len(rows), sum(int(n.replace(",", "")) for known, n in rows if known)

    app.wait_equal(counted, (len(ERRORS), sum(BACKLOGS)))
    app.restart()
    table = app.find("Failure causes", "table")
    app.wait_equal(counted, (len(ERRORS), sum(BACKLOGS)))
    last = len(ERRORS) - 1
    picture = Picture(app, table.cell(0, COUNT_COLUMN), table.cell(last, COUNT_COLUMN))
    app.quit()
    return picture


def measure_overview(app, estate):
    estate.backlogs = BACKLOGS
    estate.fill()
    app.desktop.move_pointer(0, 0)
    with Application(app.desktop) as newcomer:
        pictures = start_page(newcomer), indexed_causes(app, estate.direct_url)
        runs = [[each.time_start() for each in pictures] for _ in range(RUNS)]
    page, causes = map(statistics.median, zip(*runs, strict=True))
    yield "start_page_ms", page
    yield "overview_ms", causes
    yield "overview_ratio", causes / page
