# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the built program and local servers in a temporary home folder."""

import json
import os
import re
import subprocess
import tempfile
import threading
from pathlib import Path


class Program:
    """The program as a script runs it. It inherits no credentials or proxies."""

    def __init__(self, test):
        self.test = test
        self.path = os.environ["DLO_PROGRAM"]
        self.home = Path(test.enterContext(tempfile.TemporaryDirectory()))
        inherited = ("PATH", "ASAN_OPTIONS", "LSAN_OPTIONS", "UBSAN_OPTIONS")
        self.env = {name: os.environ[name] for name in inherited if name in os.environ}
        self.env |= {
            "HOME": str(self.home),
            "LC_ALL": "C.UTF-8",
            "QT_QPA_PLATFORM": "offscreen",
            "DBUS_SESSION_BUS_ADDRESS": "disabled:",
            "AWS_EC2_METADATA_DISABLED": "true",
        }

    def serve(self, *command):
        """Starts a server for the rest of the test and returns the URL it prints."""
        server = subprocess.Popen(
            command,
            env=self.env,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.test.enterContext(server)
        drain = threading.Thread(target=server.stdout.read)
        self.test.addCleanup(lambda: drain.is_alive() and drain.join())
        self.test.addCleanup(server.kill)
        output = ""
        for line in server.stdout:
            output += line
            if url := re.search(r"http://127\.0\.0\.1:\d+", line):
                drain.start()
                return url[0]
        raise AssertionError(f"{command[0]} did not start:\n{output}")

    def save_connection(self, **connection):
        folder = self.home / ".config/dead-letter-office/dead-letter-office"
        folder.mkdir(parents=True, exist_ok=True)
        stored = {"version": 1, "connections": [connection]}
        (folder / "connections.json").write_text(json.dumps(stored))

    def run(self, *arguments, exit_codes=(0,), timeout=120):
        result = subprocess.run(
            [self.path, *arguments],
            env=self.env,
            cwd=self.home,
            capture_output=True,
            text=True,
            timeout=timeout,
            check=False,
        )
        output = result.stdout[-4000:] + result.stderr
        self.test.assertIn(result.returncode, exit_codes, output)
        return result

    def start(self, *arguments):
        process = subprocess.Popen(
            [self.path, *arguments],
            env=self.env,
            cwd=self.home,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.test.enterContext(process)
        self.test.addCleanup(process.kill)
        return process

    def repair(self, queue, patch, connection, destination=()):
        """Applies a merge patch to the dead letters of a queue and republishes them."""
        (self.home / "fix.json").write_text(json.dumps(patch))
        change = ("--action", "republish", "--merge-patch", "fix.json")
        self.run("plan", queue, "fix.plan.jsonl", *change, *destination, *connection)
        self.run("redrive", "fix.plan.jsonl", "--run", *connection)
