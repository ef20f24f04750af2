# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The question of `redrive --queue`, and completion in bash, in a pseudo-terminal."""

import fcntl
import json
import os
import re
import select
import subprocess
import termios
import time
import unittest
import urllib.request

from program import Program

QUESTION = r"\? \[y/N\] "


class Terminal:
    def __init__(self, test, program, *command):
        self.test, self.text = test, ""
        self.master, slave = os.openpty()
        test.addCleanup(os.close, self.master)
        self.process = subprocess.Popen(
            ["env", "--default-signal=INT", *command],
            env=program.env | {"TERM": "dumb", "INPUTRC": os.devnull},
            cwd=program.home,
            stdin=slave,
            stdout=slave,
            stderr=slave,
            start_new_session=True,
            preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0),  # noqa: PLW1509
        )
        os.close(slave)
        test.enterContext(self.process)
        test.addCleanup(self.process.kill)

    def read(self, deadline):
        """False at the end of the output."""
        ready = select.select([self.master], [], [], deadline - time.monotonic())[0]
        self.test.assertTrue(ready, self.text)
        try:
            self.text += os.read(self.master, 65536).decode(errors="replace")
        except OSError:
            return False
        return True

    def expect(self, pattern):
        """Returns the output up to the end of the match, and forgets it."""
        deadline = time.monotonic() + 120
        while not (found := re.search(pattern, self.text)):
            self.test.assertTrue(self.read(deadline), self.text)
        seen, self.text = self.text[: found.end()], self.text[found.end() :]
        return seen

    def type(self, keys):
        os.write(self.master, keys.encode())

    def exit_code(self):
        deadline = time.monotonic() + 120
        while self.read(deadline):
            pass
        return self.process.wait(60)


class QuestionTest(unittest.TestCase):
    def serve(self, *options):
        self.program = Program(self)
        self.url = self.program.serve(
            self.program.path, "--serve-practice", "0", "--letters", "120", *options
        )

    def dead(self):
        address = f"{self.url}/api/v1/dlq?queue=orders&limit=500"
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(address) as response:
            return {row["id"] for row in json.load(response)["messages"]}

    def redrive(self, *options, allow=("--allow", "all-groups")):
        command = ("redrive", "--queue", "orders", "--url", self.url, *allow, *options)
        return Terminal(self, self.program, self.program.path, *command)

    def test_nothing_is_sent_without_a_yes(self):
        self.serve("--no-consumers")
        before = self.dead()
        for keys, code in (("\n", 5), ("yes please\n", 5), ("\x04", 5), ("\x03", 130)):
            with self.subTest(keys):
                terminal = self.redrive("--group", "billing")
                shown = terminal.expect(QUESTION)
                self.assertRegex(shown, r"Replay \d+ messages on http")
                self.assertIn("use --suggested-fix", shown)
                terminal.type(keys)
                self.assertEqual(terminal.exit_code(), code, terminal.text)
                self.assertEqual(self.dead(), before)

    def test_what_was_typed_ahead_is_no_answer(self):
        self.serve("--no-consumers")
        before = self.dead()
        command = (self.program.path, "redrive", "--queue", "orders", "--url", self.url)
        command += ("--allow", "all-groups")
        wait = ("sh", "-c", 'read -r _ && exec "$@"', "sh")
        terminal = Terminal(
            self, self.program, *wait, *command, "--allow", "all-groups"
        )
        terminal.type("\ny\ny\n")
        terminal.expect(QUESTION)
        terminal.type("n\n")
        self.assertEqual(terminal.exit_code(), 5, terminal.text)
        self.assertEqual(self.dead(), before)

    def test_a_fix_is_shown_sent_and_verified(self):
        self.serve()
        before = self.dead()
        terminal = self.redrive("--suggested-fix", "--group", "billing")
        shown = terminal.expect(QUESTION)
        self.assertIn("Suggested fix: ", shown)
        self.assertRegex(shown, r"\n +- .*\n +\+ ")
        count = int(re.search(r"Republish (\d+) messages", shown)[1])
        terminal.type("y\n")
        terminal.expect(rf"Run 1: {count} messages = {count} done")
        terminal.expect("Run 1: Held")
        self.assertEqual(terminal.exit_code(), 0, terminal.text)
        self.assertEqual(len(before - self.dead()), count)

    def test_an_interrupt_ends_only_the_waiting(self):
        self.serve("--no-consumers")
        before = self.dead()
        terminal = self.redrive("--group", "billing", "--limit", "3")
        terminal.expect(QUESTION)
        terminal.type("Y\n")
        terminal.expect("ends only the waiting")
        terminal.type("\x03")
        terminal.expect("dead-letter-office verify 1 --url")
        self.assertEqual(terminal.exit_code(), 130)
        self.assertEqual(len(before - self.dead()), 3)
        self.program.run("runs", "--unfinished")

    def test_a_harm_has_a_question_of_its_own(self):
        self.serve("--no-consumers")
        before = self.dead()
        for answer, sent in (("n", 0), ("y", 3)):
            terminal = self.redrive("--group", "billing", "--limit", "3", allow=())
            self.assertIn("all-groups: Send 3 messages", terminal.expect(QUESTION))
            terminal.type(answer + "\n")
            if sent:
                self.assertIn("do not ask again", terminal.expect(QUESTION))
                terminal.type("n\n")
                self.assertIn("Replay 3 messages", terminal.expect(QUESTION))
                terminal.type("y\n")
                terminal.expect("ends only the waiting")
            else:
                self.assertEqual(terminal.exit_code(), 5, terminal.text)
            self.assertEqual(len(before - self.dead()), sent)

    def test_run_neither_asks_nor_waits(self):
        self.serve("--no-consumers")
        terminal = self.redrive("--group", "billing", "--limit", "3", "--run")
        self.assertEqual(terminal.exit_code(), 0, terminal.text)


class CompletionTest(unittest.TestCase):
    def test_bash(self):
        program = Program(self)
        (program.home / "bin").mkdir()
        (program.home / "bin/dead-letter-office").symlink_to(program.path)
        program.env["PATH"] += f":{program.home}/bin"
        (program.home / "fix.json").touch()
        (program.home / "rc").write_text(
            program.run("completion", "bash").stdout
            + "PS1='$ '\n"
            + """bind -x '"\\C-t": echo "<$READLINE_LINE>"; READLINE_LINE='\n"""
        )
        for name in ("shop eu", "x$(touch ran)"):
            program.run("connections", "add", name, "--url", "http://127.0.0.1:9")
        bash = Terminal(self, program, "bash", "--rcfile", "rc", "-i")
        bash.expect(r"\$ ")
        for typed, completed in (
            ("red", "redrive "),
            ("connections reb", "connections rebind "),
            ("connections test s", r"connections test shop\ eu "),
            ("help fil", "help filter "),
            ("redrive --sugg", "redrive --suggested-fix "),
            ("redrive --action repu", "redrive --action republish "),
            ("plan q --side-effects=sk", "plan q --side-effects=skip "),
            ("list --kind ka", "list --kind kafka "),
            (r"list --connection shop\ ", r"list --connection shop\ eu "),
            ("list --connection x", r"list --connection x\$\(touch\ ran\) "),
            ("list --connection 'sh", "list --connection 'shop eu' "),
            ("--open s", r"--open shop\ eu "),
            ("plan q --json-patch fi", "plan q --json-patch fix.json "),
            ("plan q --reason fi", "plan q --reason fi"),
        ):
            bash.type(f"dead-letter-office {typed}\t\x14")
            line = re.search(r"<(.*)>", bash.expect(r"<dead-letter-office .*>"))[1]
            self.assertEqual(line, f"dead-letter-office {completed}")
        self.assertFalse((program.home / "ran").exists())


if __name__ == "__main__":
    unittest.main()
