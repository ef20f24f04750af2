# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The built program on a desktop, used from outside as a person would use it."""

import contextlib
import os
import re
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

from accessibility import Gone
from waiting import TIMEOUT, wait_for

FOLDER = "dead-letter-office/dead-letter-office"
PASSWORD_ROLE = 40  # Qt names it "text"
SETPRIV = shutil.which("setpriv")
SANITIZER_REPORT = re.compile(r"ERROR: \w+Sanitizer|runtime error:")
SANITIZER_OPTIONS = {
    "ASAN_OPTIONS": "handle_sigill=1:handle_abort=1:quarantine_size_mb=64:malloc_context_size=12",
    "LSAN_OPTIONS": f"suppressions={Path(__file__).resolve().parents[1]}/support/lsan.supp",
}


class Application(contextlib.ExitStack):
    """Keeps its home folder from one start to the next. It inherits no credentials or proxies."""

    def __init__(self, desktop):
        super().__init__()
        self.desktop = desktop
        self.path = os.path.abspath(os.environ["DLO_PROGRAM"])
        folder = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="dlo-")))
        self.home = folder / "home"
        self.home.mkdir()
        self.config = self.home / ".config" / FOLDER
        self.data = self.home / ".local/share" / FOLDER
        # Without a name, so that a random click in a file dialog cannot delete it.
        descriptor, name = tempfile.mkstemp(dir=folder)
        os.unlink(name)
        self.callback(os.close, descriptor)
        self.output_file = Path(f"/proc/self/fd/{descriptor}")
        self.env = desktop.env | SANITIZER_OPTIONS
        self.env |= {"HOME": str(self.home), "AWS_EC2_METADATA_DISABLED": "true"}
        self.process = None
        self.root = None
        self.callback(self.kill)

    def output(self):
        """Standard output and standard error since the last start."""
        return self.output_file.read_text(errors="replace")

    def running(self):
        return self.process is not None and self.process.poll() is None

    def launch(self, *arguments):
        """Starts the program without waiting for it."""
        assert not self.running()
        self.root = None
        with self.output_file.open("wb") as output:
            self.process = subprocess.Popen(
                [SETPRIV, "--pdeathsig", "KILL", self.path, "--announce", *arguments],
                env=self.env,
                cwd=self.home,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                start_new_session=True,
            )

    def attach(self):
        self.root = self.wait(
            lambda: self.desktop.accessibility.application(self.process.pid),
            "the program on the accessibility bus",
        )

    def wait_until_painted(self):
        self.wait(lambda: "painted\n" in self.output(), "the first paint")
        self.attach()
        self.wait(self.active_window, "an active window")

    def start(self, *arguments):
        """Returns when the window is painted and takes keys."""
        self.launch(*arguments)
        self.wait_until_painted()

    def quit(self):
        self.key("ctrl+q")
        self.wait_for_exit()

    def restart(self, *arguments):
        self.quit()
        self.start(*arguments)

    def wait_for_exit(self):
        wait_for(lambda: not self.running(), "the program to quit")
        self.check_exit(0)

    def kill(self):
        if self.running():
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()

    def abort(self):
        """Ends a program that hangs. AddressSanitizer then prints its stack."""
        self.process.send_signal(signal.SIGABRT)
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.process.wait(TIMEOUT)
        self.kill()

    def check_exit(self, expected):
        code, output = self.process.returncode, self.output()
        if code != expected or SANITIZER_REPORT.search(output):
            raise AssertionError(f"the program ended with {code}:\n{output[-20000:]}")

    def wait(self, condition, what):
        """Like wait_for(), but fails at once if the program ends, and tries again if a widget disappears."""

        def holds():
            if not self.running():
                self.check_exit(None)
            try:
                return condition()
            except Gone:
                return None

        return wait_for(holds, what)

    def wait_equal(self, read, expected):
        seen = [None]

        def equal():
            seen[0] = read()
            return seen[0] == expected

        self.wait(equal, lambda: f"\n{expected!r}, but found\n{seen[0]!r}")

    def active_window(self):
        return next((w for w in self.root.children() if "active" in w.states), None)

    def main_window_id(self):
        """X11 IDs grow, and the main window is created first."""
        return min(self.desktop.windows(self.process.pid), default=None)

    def look(self, name=None, role=None, within=None, cells=None):
        """The first such widget that is showing now, or None. See Widget.matching()."""
        return next((within or self.root).matching(name, role, cells), None)

    def find(self, name=None, role=None, within=None, cells=None):
        """Waits for a widget. Cells are found `within` their table, or with `cells`."""
        return self.wait(
            lambda: self.look(name, role, within, cells),
            f"{role or 'a widget'} named {name!r}",
        )

    def dialog(self, name=None):
        """Waits until such a dialog takes keys."""
        dialog = self.wait(
            lambda: self.look(name, "dialog") or self.look(name, "alert"),
            f"the dialog {name!r}",
        )
        self.wait(lambda: dialog.has("active"), f"{dialog} to become active")
        return dialog

    def wait_until_closed(self, widget):
        def closed():
            try:
                return not widget.has("showing")
            except Gone:
                return True

        self.wait(closed, f"{widget} to close")
        self.wait(self.active_window, "an active window")

    def texts(self, within=None):
        """The names and descriptions of everything that is showing, without cells."""

        def read():
            widgets = (within or self.root).walk()
            texts = (text for _, w in widgets for text in (w.name, w.description()))
            return ["\n".join(filter(None, texts))]

        return self.wait(read, "widgets that stay while they are read")[0]

    def find_text(self, pattern, within=None):
        """Waits until texts() matches a regular expression, and returns the match."""
        return self.wait(
            lambda: re.search(pattern, self.texts(within)), f"the text {pattern!r}"
        )

    def click(self, target, role=None, within=None, button=1, count=1):
        """Clicks a widget, or the one with this name, once it is enabled."""
        widget = target if hasattr(target, "rect") else self.find(target, role, within)
        self.wait(lambda: widget.has("enabled"), f"{widget} to be enabled")
        self.desktop.click(*self.point_of(widget), button, count)
        return widget

    def point_of(self, widget):
        rect = widget.rect()
        x, y = rect.centre
        # The space after the label of a box does not react.
        return (rect.x + 8 if widget.role in ("check box", "radio button") else x), y

    def fill(self, target, text, role="text", within=None):
        """Replaces the content of a field by typing."""
        field = self.click(target, role, within)
        self.wait(lambda: field.has("focused"), f"the focus in {field}")
        self.key("ctrl+a", "BackSpace")
        self.type(text)
        if field.call("Accessible.GetRole") == PASSWORD_ROLE:
            self.wait_equal(lambda: field.get("Text", "CharacterCount"), len(text))
        else:
            self.wait_equal(field.text, text)

    def choose(self, menu, *items):
        """Clicks through a menu of the menu bar."""
        opened = self.click(menu, "menu item", self.find(role="menu bar"))
        for item in items:
            opened = self.click(item, "menu item", opened)

    def key(self, *keys):
        self.desktop.key(*keys)

    def type(self, text):
        self.desktop.type(text)

    def save_evidence(self, name):
        """Saves a screenshot, the widgets and the output in DLO_TEST_ARTIFACTS, and returns the files' stem."""
        folder = Path(os.environ.get("DLO_TEST_ARTIFACTS", tempfile.gettempdir()))
        folder.mkdir(parents=True, exist_ok=True)
        self.desktop.screenshot(folder / f"{name}.png")
        widgets = ""
        try:
            widgets = self.root.outline() if self.root and self.running() else ""
        except AssertionError:
            self.abort()
        (folder / f"{name}.txt").write_text(f"{widgets}\n\n{self.output()}")
        return folder / name
