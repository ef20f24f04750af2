# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs clang-tidy on the files that changed since the commit in tidy-passed.txt, or on all.

Most of a file's time goes into its headers, so files are checked in the batches of the build,
from which the other files are removed. Called by packaging/lint, in the project's folder.
"""

import argparse
import functools
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

FOLDERS = ("app", "models", "views", "tests")
PASSED = Path("packaging/tidy-passed.txt")
EXEMPT = Path("packaging/tidy-exempt-tests.txt")
RULES = Path(".clang-tidy")
WORK = Path("build/tidy")
TIDY = "clang-tidy-22"
# A source in a batch. A test also has a namespace and a registration (tests/support/batch.cmake).
MEMBER = re.compile(
    r'^(namespace in_\w+ \{\n)?#include "(?P<path>[^"]+\.cpp)".*\n(?(1).*\n\}\n)',
    re.MULTILINE,
)


@dataclass
class Unit:
    """A translation unit of the build."""

    file: Path
    flags: list[str]
    inputs: set[Path]
    selected: set[Path] = field(default_factory=set)


def output_of(*command: str) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def checked_files() -> set[Path]:
    exempt = {Path(line) for line in EXEMPT.read_text().splitlines()}
    files = (file for folder in FOLDERS for file in Path(folder).rglob("*"))
    return {
        file.absolute()
        for file in files
        if file.suffix in (".cpp", ".h") and file not in exempt
    }


def changed_files() -> set[Path] | None:
    """Includes uncommitted changes. None if the recorded commit is missing or had other rules."""
    commit = PASSED.read_text().strip()
    try:
        names = output_of("git", "diff", "--name-only", "-z", commit, "--")
        names += output_of("git", "ls-files", "-z", "--others", "--exclude-standard")
        once_exempt = output_of("git", "show", f"{commit}:{EXEMPT}").splitlines()
    except subprocess.CalledProcessError:
        return None
    files = {Path(name).absolute() for name in names.split("\0") + once_exempt if name}
    return None if RULES.absolute() in files else files


def flags_of(command: str) -> list[str]:
    """Without the compiler, its files, the sanitizers and the build's precompiled header."""
    unwanted = r" -Xclang -include(-pch)? -Xclang \S+| -f(no-)?sanitize\S*| -o .*"
    words = shlex.split(re.sub(unwanted, "", command))
    return [*words[2 if words[0].endswith("ccache") else 1 :], "-w"]


def read_units(build: Path) -> list[Unit]:
    absolute = functools.cache(lambda name: Path(os.path.abspath(build / name)))
    inputs: dict[Path, set[Path]] = {}
    for block in output_of("ninja", "-C", str(build), "-t", "deps").split("\n\n"):
        head, *lines = block.split("\n")
        output = absolute(head.partition(": ")[0])
        inputs[output] = {absolute(line.strip()) for line in lines}
    return [
        Unit(Path(entry["file"]), flags_of(entry["command"]), inputs[output])
        for entry in json.loads((build / "compile_commands.json").read_text())
        if (output := absolute(entry["output"])) in inputs
    ]


def select(units: list[Unit], files: set[Path]) -> list[Unit]:
    """Assigns each file to one unit that reads it. Headers join units that are checked anyway."""
    for file in sorted(files, key=lambda file: (file.suffix == ".h", file)):
        if readers := [unit for unit in units if file in unit.inputs]:
            best = min(readers, key=lambda unit: (not unit.selected, len(unit.inputs)))
            best.selected.add(file)
    return [unit for unit in units if unit.selected]


def reduced_text(unit: Unit) -> str:
    def include(file: Path) -> str:
        return f'#include "{file}" // NOLINT(bugprone-suspicious-include)\n'

    text = unit.file.read_text()
    if MEMBER.search(text):
        text = MEMBER.sub(
            lambda m: m[0] if Path(m["path"]) in unit.selected else "", text
        )
    else:
        text = include(unit.file) if unit.file in unit.selected else ""
    return text + "".join(include(f) for f in sorted(unit.selected) if f.suffix == ".h")


def header_of(unit: Unit) -> Path:
    """clang-tidy walks all of a precompiled header, so units without Qt GUI get a smaller one."""
    return WORK / ("gui.pch" if "-DQT_GUI_LIB" in unit.flags else "core.pch")


def precompile(original: Unit, output: Path) -> None:
    """The build's own precompiled header has the sanitizers' options."""
    text, flags = original.file.with_suffix("").read_text(), original.flags
    if output.stem == "core":
        text = text.replace("#include <QtWidgets>", "")
        flags = [f for f in flags if f not in ("-DQT_GUI_LIB", "-DQT_WIDGETS_LIB")]
    source = output.with_suffix(".hxx")
    source.write_text(text)
    subprocess.run(["clang++-22", *flags, "-o", output, source.absolute()], check=True)


@functools.cache
def digest(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest()


def stamp_of(unit: Unit, version: str) -> Path:
    """The file that exists once the unit has passed with these inputs."""
    inputs = sorted(file for file in unit.inputs if file.suffix != ".pch")
    key = [version, reduced_text(unit), *unit.flags, *map(digest, [RULES, *inputs])]
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    name = hashlib.sha256("\n".join(key).encode()).hexdigest()
    return cache / "dead-letter-office/tidy-passed" / name


def check(unit: Unit, stamp: Path) -> bool:
    reported = "|".join(re.escape(str(file)) for file in unit.selected)
    reduced = WORK / f"{stamp.name}.cpp"
    reduced.write_text(reduced_text(unit))
    # A source may rely on the includes of another in its batch, which is then needed whole.
    for source in (reduced, unit.file):
        command = [
            TIDY,
            "--quiet",
            f"--config-file={RULES}",
            f"--header-filter={reported}",
        ]
        command += [
            str(source),
            "--",
            *unit.flags,
            "-include-pch",
            str(header_of(unit)),
        ]
        result = subprocess.run(command, check=False, capture_output=True, text=True)
        if "clang-diagnostic-error" not in result.stdout:
            break
    reduced.unlink()
    if result.returncode != 0:
        print(result.stdout or result.stderr, file=sys.stderr, flush=True)
        return False
    stamp.parent.mkdir(parents=True, exist_ok=True)
    stamp.touch()
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--all", action="store_true")
    arguments = parser.parse_args()

    changed = None if arguments.all else changed_files()
    files = checked_files() if changed is None else checked_files() & changed
    print(
        f"lint: clang-tidy on {len(files)} files",
        "(all)" if changed is None else "(changed)",
        flush=True,
    )
    units = read_units(arguments.build)
    precompiled = [unit for unit in units if unit.file.name == "cmake_pch.hxx.cxx"]
    units = [unit for unit in units if unit not in precompiled]
    smallest = min(precompiled, key=lambda unit: len(unit.inputs))
    units = sorted(select(units, files), key=lambda unit: -len(unit.selected))
    version = output_of(TIDY, "--version")
    stamps = {stamp_of(unit, version): unit for unit in units}
    due = {stamp: unit for stamp, unit in stamps.items() if not stamp.exists()}
    WORK.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        headers = set(map(header_of, due.values()))
        list(pool.map(functools.partial(precompile, smallest), headers))
        results = list(pool.map(check, due.values(), due.keys()))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
