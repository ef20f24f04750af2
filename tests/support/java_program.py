# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Downloads the jars of NAME/jars.txt into build/NAME, and compiles NAME/*.java against them.

The jars come from Maven Central, or from the repository at $DLO_MAVEN_MIRROR. Run as a program, it downloads those of
each NAME on the command line.
"""

import fcntl
import hashlib
import http.client
import os
import re
import shutil
import sys
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path

from local_server import ServerError, run

SUPPORT = Path(__file__).resolve().parent
JAVA = 25
MAVEN_CENTRAL = "https://repo.maven.apache.org/maven2"
# Most of a short run goes into loading and compiling classes.
LEAST_CPU = [
    "-XX:TieredStopAtLevel=1",
    "-XX:+UseSerialGC",
    "-XX:+UnlockDiagnosticVMOptions",
    "-XX:-BytecodeVerificationRemote",
    "-Xms256m",
    "-Xmx768m",
]


@cache
def java_version() -> int:
    """The major version, or 0 without Java."""
    if not shutil.which("java"):
        return 0
    found = re.match(r"\S+ (\d+)", run("java", "--version"))
    return int(found[1]) if found else 0


class JavaProgram:
    def __init__(self, name: str) -> None:
        self.name = name
        self.sources = SUPPORT / name
        self.installed = SUPPORT.parents[1] / "build" / name

    def pinned_jars(self) -> dict[str, str]:
        """The SHA-256 of each path in the Maven repository."""
        lines = (self.sources / "jars.txt").read_text().splitlines()
        return {
            line.split()[1]: line.split()[0]
            for line in lines
            if not line.startswith("#")
        }

    def download(self, path: str, checksum: str) -> None:
        url = f"{(os.environ.get('DLO_MAVEN_MIRROR') or MAVEN_CENTRAL).rstrip('/')}/{path}"
        for retries_left in (2, 1, 0):
            try:
                with urllib.request.urlopen(url, timeout=120) as response:
                    content = response.read()
                break
            except (OSError, http.client.HTTPException) as error:
                if not retries_left:
                    raise ServerError(
                        f"cannot download {path}: {error}. Check the network or set DLO_MAVEN_MIRROR, then run "
                        f"python3 tests/support/java_program.py {self.name} outside ./dev shell."
                    ) from error
                time.sleep(2)
        if hashlib.sha256(content).hexdigest() != checksum:
            raise ServerError(
                f"{path} does not match its checksum in {self.sources / 'jars.txt'}"
            )
        partial = self.installed / f"{Path(path).name}.part"
        partial.write_bytes(content)
        partial.rename(partial.with_suffix(""))

    def install(self) -> None:
        """Needs no Java, so it can run outside the Debian 13 tree, with the host's CA certificates and proxy."""
        self.installed.mkdir(parents=True, exist_ok=True)
        with open(self.installed / "lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            missing = {
                path: checksum
                for path, checksum in self.pinned_jars().items()
                if not (self.installed / Path(path).name).exists()
            }
            if missing:
                print(
                    f"downloading {len(missing)} jars into {self.installed}",
                    file=sys.stderr,
                )
                with ThreadPoolExecutor(4) as pool:
                    list(pool.map(self.download, missing, missing.values()))

    def class_path(self) -> str:
        """The jars and the classes, which are compiled once for each version of their sources."""
        self.install()
        if java_version() < JAVA:
            raise ServerError(
                f"{self.name} needs Java {JAVA} or newer on the PATH (Debian: openjdk-{JAVA}-jre-headless)"
            )
        jars = ":".join(
            str(self.installed / Path(path).name) for path in self.pinned_jars()
        )
        sources = sorted(self.sources.glob("*.java"))
        if not sources:
            return jars
        version = hashlib.sha256(
            b"".join(
                file.read_bytes() for file in [*sources, self.sources / "jars.txt"]
            )
        )
        classes = self.installed / f"classes-{version.hexdigest()[:12]}"
        with open(self.installed / "lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not classes.is_dir():
                partial = classes.with_suffix(".part")
                # Debian's runtime has the compiler's module, though no javac.
                javac = [
                    "java",
                    *LEAST_CPU,
                    "-m",
                    "jdk.compiler/com.sun.tools.javac.Main",
                ]
                run(*javac, "-proc:none", "-cp", jars, "-d", partial, *sources)
                partial.rename(classes)
        return f"{classes}:{self.sources}:{jars}"

    def command(self, *arguments: str) -> list[str]:
        return [
            "java",
            *LEAST_CPU,
            "-XX:-UsePerfData",
            "-cp",
            self.class_path(),
            *arguments,
        ]


if __name__ == "__main__":
    try:
        for each in sys.argv[1:]:
            JavaProgram(each).install()
    except (ServerError, OSError) as failure:
        sys.exit(f"java_program: {failure}")
