# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files `./dev lint` gives to clang-tidy."""

import contextlib
import tempfile
import unittest
from pathlib import Path

import tidy


def write(name, text=""):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(text)
    return Path(name).absolute()


def commit():
    tidy.output_of("git", "add", ".")
    identity = ("-c", "user.name=test", "-c", "user.email=test@example.com")
    tidy.output_of("git", *identity, "commit", "--no-gpg-sign", "-m", "test")
    return tidy.output_of("git", "rev-parse", "HEAD")


class Selection(unittest.TestCase):
    def setUp(self):
        self.enterContext(
            contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        )
        tidy.output_of("git", "init")
        for name in ("app/a.cpp", "app/b.cpp", "app/c.h", "tests/old.cpp", tidy.RULES):
            write(name)
        write(tidy.EXEMPT, "tests/old.cpp\n")
        write(tidy.PASSED, commit())

    def due(self):
        return {file.name for file in tidy.checked_files() & tidy.changed_files()}

    def test_committed_edited_and_new_files(self):
        self.assertEqual(self.due(), set())
        write("app/a.cpp", "int a;")
        commit()
        for name in ("app/c.h", "tests/new.cpp", "tests/old.cpp"):
            write(name, "int b;")
        self.assertEqual(self.due(), {"a.cpp", "c.h", "new.cpp"})

    def test_a_file_that_is_no_longer_exempt(self):
        write(tidy.EXEMPT)
        self.assertEqual(self.due(), {"old.cpp"})

    def test_everything_after_a_change_of_rules(self):
        write(tidy.RULES, "Checks: '*'")
        self.assertIsNone(tidy.changed_files())

    def test_everything_without_the_recorded_commit(self):
        write(tidy.PASSED, "1" * 40)
        self.assertIsNone(tidy.changed_files())

    def test_a_batch_keeps_only_the_selected_files(self):
        a, b, header = map(write, ("app/a.cpp", "app/b.cpp", "app/c.h"))
        for form in ('#include "%s"\n', 'namespace in_x {\n#include "%s"\nint x;\n}\n'):
            batch = tidy.Unit(
                write("batch.cpp", form % a + form % b), [], {a, b, header}
            )
            other = tidy.Unit(write("other.cpp"), [], {header})
            self.assertEqual(tidy.select([other, batch], {b, header}), [batch])
            text = tidy.reduced_text(batch)
            self.assertTrue(text.startswith(f'{form % b}#include "{header}"'), text)


if __name__ == "__main__":
    unittest.main()
