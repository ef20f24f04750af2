# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Forwards loopback ports with Debian's OpenSSH. Run as a program, it unpacks the packages.

The client starts its own sshd as a proxy command, so there is no SSH port, and the server ends with the client.
"""

import contextlib
import os
import pwd
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

from local_server import HOST, START_TIMEOUT, ServerError, unpack_packages

INSTALLED = Path(__file__).resolve().parents[2] / "build" / "openssh"
FILES = "bin/ssh bin/ssh-keygen sbin/sshd lib/openssh/sshd-session lib/openssh/sshd-auth lib/*/lib*.so*"


def install() -> None:
    unpack_packages(
        [
            "openssh-server",
            "openssh-client",
            "libwrap0",
            "libwtmpdb0",
            "libnss-wrapper",
        ],
        INSTALLED,
    )


def server_config(folder: Path) -> str:
    return f"""\
HostKey {folder}/host
AuthorizedKeysFile {folder}/user.pub
SshdSessionPath {folder}/sshd-session
SshdAuthPath {folder}/sshd-auth
StrictModes no
AuthenticationMethods publickey
MaxSessions 0
AllowTcpForwarding local
PermitOpen {HOST}:* localhost:*
"""


@contextlib.contextmanager
def ssh_tunnel(*forwards: str):
    """Runs `ssh -N` with these -D and -L arguments. Yields a function that returns the debug log of both ends.

    As root, sshd needs a system account, so root runs both programs as `nobody`, from a temporary copy.
    """
    install()
    with tempfile.TemporaryDirectory(prefix="dlo-ssh-") as name:
        folder = Path(name)
        for pattern in FILES.split():
            for file in (INSTALLED / "usr").glob(pattern):
                shutil.copy(file, folder)
        process = {
            "cwd": folder,
            "env": {
                "LD_LIBRARY_PATH": name,
                "SHELL": "/bin/sh",
                "LD_PRELOAD": "libnss_wrapper.so",
                "NSS_WRAPPER_PASSWD": f"{name}/passwd",
                "NSS_WRAPPER_GROUP": "/etc/group",
            },
            "stdin": subprocess.DEVNULL,
        }
        if os.geteuid() == 0:
            user = pwd.getpwnam("nobody")
            os.chown(folder, user.pw_uid, user.pw_gid)
            process |= {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": []}
        # sshd wants an account whose shell exists, so the programs get a passwd file of their own.
        owner = folder.stat()
        (folder / "passwd").write_text(
            f"dlo-tunnel:*:{owner.st_uid}:{owner.st_gid}::{name}:/bin/false\n"
        )
        for key in ("host", "user"):
            keygen = ["./ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key]
            subprocess.run(keygen, check=True, **process)
        (folder / "known").write_text(f"{HOST} {(folder / 'host.pub').read_text()}")
        (folder / "sshd.conf").write_text(server_config(folder))
        (folder / "ssh.conf").write_text(f"""\
ProxyCommand {folder}/sshd -i -e -f {folder}/sshd.conf -o LogLevel=DEBUG1
UserKnownHostsFile {folder}/known
IdentityFile {folder}/user
IdentitiesOnly yes
BatchMode yes
ExitOnForwardFailure yes
""")
        log = folder / "log"
        command = ["./ssh", "-v", "-N", "-F", "ssh.conf", *forwards, HOST]
        with (
            log.open("ab") as output,
            subprocess.Popen(command, stderr=output, **process) as ssh,
        ):
            try:
                deadline = time.monotonic() + START_TIMEOUT
                while "Entering interactive session." not in log.read_text():
                    if ssh.poll() is not None or time.monotonic() > deadline:
                        raise ServerError(f"ssh did not start:\n{log.read_text()}")
                    time.sleep(0.02)
                yield log.read_text
            finally:
                ssh.terminate()


if __name__ == "__main__":
    install()
