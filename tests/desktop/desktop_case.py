# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of the desktop tests."""

import sys
import unittest

from application import Application
from desktop import Desktop


class DesktopCase(unittest.TestCase):
    def application(self, desktop=None):
        """The program, not yet started, with an empty home folder on a new desktop."""
        self.desktop = self.enterContext(desktop or Desktop())
        self.app = self.enterContext(Application(self.desktop))
        self.addCleanup(self._finish, self.app)
        return self.app

    def run(self, result=None):
        self._result = result or self.defaultTestResult()
        self._earlier_problems = self._problems()
        return super().run(self._result)

    def _problems(self):
        return len(self._result.failures) + len(self._result.errors)

    def _finish(self, app):
        if self._problems() > self._earlier_problems:
            stem = app.save_evidence(f"{type(self).__name__}.{self._testMethodName}")
            print(f"\nScreenshot, widgets and output: {stem}.*", file=sys.stderr)
        else:
            self.assertFalse(
                app.running(), "a test ends with quit(), which finds leaks"
            )
