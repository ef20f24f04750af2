# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated power cut. File contents return to their last sync; directory entries count as durable."""

import os
import shutil
import signal
import tempfile
from pathlib import Path
from unittest import mock


def run_until_power_cut(program, sync_number, *arguments):
    def files():
        return [each for each in program.home.rglob("*") if each.is_file()]

    with tempfile.TemporaryDirectory() as folder:
        for file in files():
            shutil.copy(file, f"{folder}/{file.stat().st_ino}")
            os.link(file, f"{folder}/{file.stat().st_ino}.link")
        variables = {
            "LD_PRELOAD": os.environ["DLO_POWER_CUT"],
            "POWER_CUT_FOLDER": folder,
            "POWER_CUT_AT": str(sync_number),
            "ASAN_OPTIONS": "verify_asan_link_order=0",
        }
        with mock.patch.dict(program.env, variables):
            program.run(*arguments, exit_codes=(-signal.SIGKILL,))
        for file in files():
            synced = Path(folder, str(file.stat().st_ino))
            file.write_bytes(synced.read_bytes() if synced.exists() else b"")
