# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A private desktop: a virtual screen, a window manager, message buses and input devices."""

import contextlib
import os
import re
import select
import signal
import subprocess
import tempfile
from pathlib import Path

from accessibility import Bus, Rect
from PIL import ImageGrab
from waiting import TIMEOUT, wait_for

# Without service folders, so that a bus starts nothing by itself.
BUS_CONFIGURATION = """<busconfig>
  <type>session</type>
  <listen>unix:path={socket}</listen>
  <policy context="default">
    <allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/>
  </policy>
</busconfig>
"""
# No key bindings and no menus: every key reaches the program, and no click starts another one.
OPENBOX_CONFIGURATION = """<openbox_config xmlns="http://openbox.org/3.4/rc">
  <theme><titleLayout>L</titleLayout><animateIconify>no</animateIconify></theme>
  <desktops><number>1</number></desktops>
  <keyboard/>
  <mouse>
    <context name="Client">
      <mousebind button="Left" action="Press"><action name="Focus"/><action name="Raise"/></mousebind>
    </context>
  </mouse>
</openbox_config>
"""


def end_process(process):
    """Ends a process that leads its own session, and what it started."""
    if process.poll() is None:
        os.killpg(process.pid, signal.SIGTERM)
        try:
            process.wait(5)
        except subprocess.TimeoutExpired:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()


class Session(contextlib.ExitStack):
    """What X11 and Wayland desktops share. `env` is the environment of their programs."""

    def __enter__(self):
        super().__enter__()
        try:
            self.folder = Path(
                self.enter_context(tempfile.TemporaryDirectory(prefix="dlo-desktop-"))
            )
            self.log = self.enter_context((self.folder / "desktop.log").open("ab"))
            self.env = {
                "PATH": os.environ["PATH"],
                "HOME": str(self.folder),
                "LC_ALL": "C.UTF-8",
                "XDG_RUNTIME_DIR": str(self.folder),
                "DBUS_SYSTEM_BUS_ADDRESS": "disabled:",
                "DBUS_SESSION_BUS_ADDRESS": self.start_bus("session"),
                "AT_SPI_BUS_ADDRESS": self.start_bus("accessibility"),
            }
            self.session_bus = self.connect("DBUS_SESSION_BUS_ADDRESS")
            self.accessibility = self.connect("AT_SPI_BUS_ADDRESS")
            self.start_display()
        except BaseException:
            self.close()
            raise
        return self

    def start_display(self):
        raise NotImplementedError

    def spawn(self, *command, env=None, **options):
        """Starts a program that runs until the desktop closes or the test process dies."""
        process = subprocess.Popen(
            ["setpriv", "--pdeathsig", "TERM", *command],
            env=env or self.env,
            start_new_session=True,
            **{"stdin": subprocess.DEVNULL, "stdout": self.log, "stderr": self.log}
            | options,
        )
        self.enter_context(process)
        self.callback(end_process, process)
        return process

    def first_line(self, *command, env=None):
        """Starts a server and returns the line that it prints when it is ready."""
        return self.read_line(self.spawn(*command, env=env, stdout=subprocess.PIPE))

    def read_line(self, process):
        output = process.stdout
        line = select.select([output], [], [], TIMEOUT)[0] and output.readline()
        if not line:
            log = Path(self.log.name).read_text(errors="replace")
            raise AssertionError(f"{process.args} did not start:\n{log}")
        return line.decode().strip()

    def start_bus(self, name):
        file = self.folder / f"{name}.conf"
        file.write_text(BUS_CONFIGURATION.format(socket=self.folder / name))
        command = ("dbus-daemon", f"--config-file={file}", "--print-address")
        return self.first_line(*command, env={"PATH": os.environ["PATH"]})

    def connect(self, variable):
        return self.enter_context(contextlib.closing(Bus(self.env[variable])))

    def screenshot(self, file):
        """Saves a picture of the screen, where that is possible."""


class Desktop(Session):
    """Xvfb with Openbox. The size is in device pixels; all other coordinates are device-independent."""

    def __init__(self, width=1366, height=768, scale=1):
        super().__init__()
        self.width, self.height, self.scale = width, height, scale

    def start_display(self):
        screen = ("-screen", "0", f"{self.width}x{self.height}x24", "-dpi", "96")
        # -r: a key that a stalled process releases late must not repeat.
        options = ("-displayfd", "1", "-nolisten", "tcp", "-noreset", "-r")
        self.env |= {
            "DISPLAY": ":" + self.first_line("Xvfb", *screen, *options),
            "QT_QPA_PLATFORM": "xcb",
            "QT_XCB_GL_INTEGRATION": "none",
            "QT_SCALE_FACTOR": str(self.scale),
        }
        file = self.folder / "openbox.xml"
        file.write_text(OPENBOX_CONFIGURATION)
        command = ("openbox", "--config-file", file, "--startup", "echo ready")
        self.window_manager = self.spawn(*command, stdout=subprocess.PIPE)
        self.read_line(self.window_manager)

    def start_tray(self):
        """In the top right corner, above other windows."""
        self.spawn("stalonetray", "--geometry", "1x1-0+0", "--window-strut", "none")
        search = ("search", "--onlyvisible", "--class", "stalonetray")
        self.tray = wait_for(lambda: self.xdotool(*search), "the tray").split()[0]

    def tray_icon(self):
        """The centre of the program's icon, or None."""
        tree = self.ask("xwininfo", "-tree", "-id", self.tray)
        icon = re.search(
            r"(0x\w+) .*dead-letter-office.* (\d+)x(\d+)\S+ +\+(\d+)\+(\d+)", tree
        )
        if not icon or "IsViewable" not in self.ask("xwininfo", "-id", icon[1]):
            return None
        return Rect(*(int(icon[n]) // self.scale for n in (4, 5, 2, 3))).centre

    def ask(self, *command):
        """The output of an X11 tool. It is empty if the window concerned has gone."""
        return subprocess.run(
            [str(word) for word in command],
            env=self.env,
            capture_output=True,
            text=True,
            errors="replace",
            timeout=TIMEOUT,
            check=False,
        ).stdout.strip()

    def xdotool(self, *arguments):
        return self.ask("xdotool", *arguments)

    def key(self, *keys):
        self.xdotool("key", *keys)

    def type(self, text):
        self.xdotool("type", "--delay", 2, "--", text)

    def set_clipboard(self, text):
        """Another program owns it, as after copying from a spreadsheet."""
        xclip = ("xclip", "-selection", "clipboard")
        owner = self.spawn(*xclip, "-quiet", stdin=subprocess.PIPE)
        with owner.stdin as content:
            content.write(text.encode())
        wait_for(
            lambda: self.ask(*xclip, "-out").split() == text.split(), "the clipboard"
        )

    def pointer_to(self, x, y):
        return "mousemove", max(0, x * self.scale), max(0, y * self.scale)

    def click(self, x, y, button=1, count=1):
        clicks = ("click", "--repeat", count, "--delay", 1, button)
        self.xdotool(*self.pointer_to(x, y), *clicks)

    def move_pointer(self, x, y):
        self.xdotool(*self.pointer_to(x, y))

    @contextlib.contextmanager
    def button_held(self, x, y):
        self.xdotool(*self.pointer_to(x, y), "mousedown", 1)
        try:
            yield
        finally:
            self.xdotool("mouseup", 1)

    def windows(self, pid):
        """The IDs of a process's mapped windows that the window manager manages, from bottom to top."""
        stack = self.ask("xprop", "-root", "_NET_CLIENT_LIST_STACKING")
        own = self.xdotool("search", "--onlyvisible", "--pid", pid).split()
        listed = [int(w, 16) for w in stack.replace(",", " ").split() if w[:2] == "0x"]
        return [window for window in listed if str(window) in own]

    def popups(self, pid):
        """The IDs of a process's open menus."""
        return [
            window
            for window in self.xdotool("search", "--onlyvisible", "--pid", pid).split()
            if "POPUP_MENU" in self.window_property(window, "_NET_WM_WINDOW_TYPE")
        ]

    def window_property(self, window, name):
        return self.ask("xprop", "-id", window, name).partition(" = ")[2]

    def active_window(self):
        return int(self.xdotool("getactivewindow") or 0)

    def activate(self, window):
        def active():
            self.xdotool("windowactivate", window)
            return self.active_window() == window

        wait_for(active, "the window to become active")

    def is_maximised(self, window):
        return "MAXIMIZED_VERT" in self.window_property(window, "_NET_WM_STATE")

    def set_maximised(self, window, maximised):
        change = "add" if maximised else "remove"
        states = f"{change},maximized_vert,maximized_horz"
        self.ask("wmctrl", "-i", "-r", window, "-b", states)

    def close_window(self, window):
        """Like the close button of its frame."""
        self.ask("wmctrl", "-i", "-c", window)

    def screenshot(self, file):
        ImageGrab.grab(xdisplay=self.env["DISPLAY"]).save(file)


class WaylandDesktop(Session):
    """Weston without a screen. It has no input devices, so use Widget.trigger()."""

    def __init__(self, width=1366, height=768):
        super().__init__()
        self.width, self.height = width, height

    def start_display(self):
        backend = ("--backend=headless", "--renderer=pixman", "--no-config")
        screen = (f"--width={self.width}", f"--height={self.height}", "--idle-time=0")
        weston = self.spawn("weston", *backend, *screen, "--socket=wayland")
        socket = self.folder / "wayland"
        wait_for(lambda: socket.exists() or weston.poll() is not None, "Weston")
        assert weston.poll() is None, Path(self.log.name).read_text(errors="replace")
        self.env |= {"WAYLAND_DISPLAY": socket.name, "QT_QPA_PLATFORM": "wayland"}
