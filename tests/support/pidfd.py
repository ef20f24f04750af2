# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Linux's process descriptors. A Python that was built for old kernels, such as conda-forge's, lacks os.pidfd_open()."""

import ctypes
import os

# The same on x86-64 and ARM64.
SYS_PIDFD_SEND_SIGNAL = 424
SYS_PIDFD_OPEN = 434


def syscall(*arguments: int) -> int:
    result = ctypes.CDLL(None, use_errno=True).syscall(*map(ctypes.c_long, arguments))
    if result < 0:
        code = ctypes.get_errno()
        raise OSError(code, os.strerror(code))
    return result


def open_process(pid: int) -> int:
    """A descriptor that becomes readable when the process exits. Raises ProcessLookupError if it has gone."""
    return syscall(SYS_PIDFD_OPEN, pid, 0)


def send_signal(descriptor: int, number: int) -> None:
    syscall(SYS_PIDFD_SEND_SIGNAL, descriptor, number, 0, 0)
