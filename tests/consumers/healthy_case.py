# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A correct redrive on a healthy system gives no warning, and each harm that is added to it gives one."""

import json

from consumer_case import ProgramCase, records

TIMED_OUT, INVALID = "Gateway connect timed out", "Customer is missing"


def body(number):
    """One order in six fails for another reason, and stays in the DLQ."""
    cause = "invalid" if number % 6 == 0 else "timeout"
    return json.dumps({"n": number, "cause": cause}, separators=(",", ":"))


def error_of(number):
    return INVALID if number % 6 == 0 else TIMED_OUT


ORDERS = range(24)
REDRIVEN = [number for number in ORDERS if error_of(number) == TIMED_OUT]


def warnings_in(result):
    return [line["warning"] for line in records(result.stderr) if "warning" in line]


class HealthyCase(ProgramCase):
    cause = ("--filter", '$.cause = "timeout"')

    def plan_cause(self, action="republish", **more):
        options = (
            "--overwrite",
            "--unpaced",
            "--json",
            "--action",
            action,
            *self.cause,
        )
        return self.command("plan", self.dlq, "plan.jsonl", *options, **more)

    def execute(self, mode, *options, code=0):
        return self.command(
            "redrive", "plan.jsonl", mode, "--json", *options, exit_codes=(code,)
        )

    def warnings(self, *options, code=0):
        """The text of each warning of a dry run, by its code."""
        found = warnings_in(self.execute("--dry-run", *options, code=code))
        return {each["code"]: each["message"] for each in found}

    def assert_quiet_redrive(self, action="republish", count=None):
        """Each command exits with 0. The review in the window is green for such a report."""
        self.assertEqual(warnings_in(self.plan_cause(action)), [])
        preview = self.execute("--dry-run")
        self.assertEqual(warnings_in(preview), [])
        findings = records(preview.stdout)[-1]["preflight"]["findings"]
        self.assertEqual([each for each in findings if each["level"] != "info"], [])
        notes = [line["note"] for line in records(preview.stderr) if "note" in line]
        self.assertLessEqual(
            {each["code"] for each in findings}, {each["code"] for each in notes}
        )
        run = self.execute("--run")
        self.assertEqual(warnings_in(run), [])
        self.assertEqual(records(run.stdout)[-1]["sum"]["done"], count or len(REDRIVEN))
