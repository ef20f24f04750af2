# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a script as an unprivileged user that has only loopback, and can write only to a /tmp of its own."""

import fcntl
import os
import socket
import struct
import sys
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
NOBODY = "65534"
# /opt may hold the compiler's runtime libraries.
SYSTEM = ("/usr", "/opt", "/etc", "/bin", "/lib", "/lib64", "/var/cache/fontconfig")
REQUIREMENT = (
    "The sandbox needs bubblewrap, and either root with the right to create namespaces "
    "or unprivileged user namespaces. Random input is never sent without it."
)


def command(*arguments):
    """The command line that runs Python with these arguments in the sandbox."""
    program = Path(os.environ["DLO_PROGRAM"]).resolve(strict=True)
    # A build folder also holds the program's shared libraries.
    builds = (p for p in program.parents if (p / "CMakeCache.txt").exists())
    words = ["bwrap", "--die-with-parent", "--new-session", "--clearenv"]
    words += ["--unshare-net", "--unshare-pid", "--unshare-ipc"]
    words += ["--proc", "/proc", "--dev", "/dev", "--perms", "1777", "--tmpfs", "/tmp"]
    python = (sys.base_prefix, sys.prefix)
    for folder in (*map(Path, SYSTEM + python), TESTS, next(builds, program)):
        words += ["--dir", folder.parent, "--ro-bind-try", folder, folder]
    words += ["--remount-ro", "/", "--chdir", "/tmp"]
    variables = {"PATH": "/usr/bin", "LC_ALL": "C.UTF-8", "DLO_PROGRAM": program}
    if timeout := os.environ.get("DLO_TEST_TIMEOUT_MS"):
        variables["DLO_TEST_TIMEOUT_MS"] = timeout
    for name, value in variables.items():
        words += ["--setenv", name, value]
    if os.getuid() == 0:
        words += ["setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"]
    return [*words, sys.executable, "-B", "-u", *arguments]


def check():
    """Ends the process unless it is isolated."""
    status = Path("/proc/self/status").read_text()
    if (
        os.getuid() == 0
        or "CapEff:\t0000000000000000" not in status
        or [name for _, name in socket.if_nameindex() if is_up(name)] != ["lo"]
        or not all(os.statvfs(f).f_flag & os.ST_RDONLY for f in ("/", "/usr", TESTS))
    ):
        sys.exit(f"This process is not isolated. {REQUIREMENT}")


def is_up(interface):
    """Some kernels put tunnel devices into every network namespace, but leave them down."""
    get_flags, up = 0x8913, 1  # SIOCGIFFLAGS, IFF_UP
    with socket.socket() as probe:
        reply = fcntl.ioctl(probe, get_flags, struct.pack("40s", interface.encode()))
    return bool(struct.unpack_from("H", reply, 16)[0] & up)
