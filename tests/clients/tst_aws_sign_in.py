# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program signs with the same access key as botocore."""

import hashlib
import json
import socket
import subprocess
import sys
import threading
import unittest
from pathlib import Path

from aws_mock import LATER, AwsMock
from program import Program

ROLE = "role_arn = arn:aws:iam::111122223333:role/"
SSO = "sso_account_id = 111122223333\nsso_role_name = read"
START = "https://sso.invalid/start"
EARLIER = "2020-01-01T00:00:00Z"


def keys(name):
    return f"aws_access_key_id = {name}\naws_secret_access_key = secret-of-{name}"


CREDENTIALS = f"""
[default]
{keys("default")}
[file]
{keys("file")}
[session]
{keys("session")}
aws_session_token = session-token
[both]
{keys("both-file")}
[sso-and-keys]
{keys("stale")}
[keys-and-process]
{keys("file-first")}
[role-and-keys]
{keys("own")}
[self]
{keys("self")}
"""

PROFILES = {
    "config": keys("config"),
    "both": keys("both-config") + "\naws_session_token = of-other-keys",
    "region": "region = eu-west-1",
    "half": "aws_access_key_id = half",
    "process": "credential_process = print-keys process",
    "quoted": r"""credential_process = "print-keys" 'a#'"b"\c # d""",
    "failing": "credential_process = no-such-program",
    "keys-and-process": "credential_process = print-keys unused",
    "process-and-keys": "credential_process = print-keys first\n" + keys("unused"),
    "role": f"{ROLE}a\nsource_profile = file",
    "chain": f"{ROLE}b\nsource_profile = role\nexternal_id = ext",
    "role-and-keys": f"{ROLE}c\nsource_profile = file",
    "from-role-and-keys": f"{ROLE}d\nsource_profile = role-and-keys",
    "self": f"{ROLE}e\nsource_profile = self",
    "loop": f"{ROLE}f\nsource_profile = loop",
    "from-process": f"{ROLE}g\nsource_profile = process",
    "from-sso": f"{ROLE}h\nsource_profile = sso",
    "from-env": f"{ROLE}i\ncredential_source = Environment",
    "from-container": f"{ROLE}j\ncredential_source = EcsContainer",
    "from-web": f"{ROLE}k\nsource_profile = web",
    "two-sources": f"{ROLE}l\nsource_profile = file\ncredential_source = Environment",
    "mfa": f"{ROLE}m\nsource_profile = file\nmfa_serial = arn:aws:iam::1:mfa/me",
    "web": f"{ROLE}web\nweb_identity_token_file = web-token",
    "sso": f"{SSO}\nsso_session = valid",
    "sso-and-keys": f"{SSO}\nsso_session = valid",
    "sso-refresh": f"{SSO}\nsso_session = stale",
    "sso-ended": f"{SSO}\nsso_session = ended",
    "sso-legacy": f"{SSO}\nsso_start_url = {START}\nsso_region = us-east-1",
}

REFRESH = {"clientId": "id", "clientSecret": "client", "refreshToken": "refresh"}
TOKENS = {
    "valid": {"expiresAt": LATER},
    "stale": {"expiresAt": EARLIER, "registrationExpiresAt": LATER} | REFRESH,
    "ended": {"expiresAt": EARLIER, "registrationExpiresAt": EARLIER} | REFRESH,
    START: {"expiresAt": LATER, "accessToken": "legacy"},
}

ENV = {"AWS_ACCESS_KEY_ID": "env", "AWS_SECRET_ACCESS_KEY": "env-secret"}
WEB = {
    "AWS_WEB_IDENTITY_TOKEN_FILE": "web-token",
    "AWS_ROLE_ARN": "arn:aws:iam::111122223333:role/pod",
}
CONTAINER = {"AWS_CONTAINER_CREDENTIALS_FULL_URI": "{url}/container"}
NO_FILE = {"AWS_SHARED_CREDENTIALS_FILE": "~/none"}

# --profile, variables, and the key ID; None: signing in fails.
CASES = [
    (None, {}, "default"),
    (None, NO_FILE, None),
    (None, ENV, "env"),
    (None, ENV | {"AWS_SESSION_TOKEN": "env-token"}, "env"),
    (None, ENV | {"AWS_PROFILE": "file"}, "env"),
    (None, ENV | {"AWS_PROFILE": "region"}, "env"),
    (None, ENV | WEB, "env"),
    (None, {"AWS_ACCESS_KEY_ID": "half"}, None),
    (None, {"AWS_PROFILE": "session"}, "session"),
    (None, {"AWS_PROFILE": "missing"}, None),
    (None, {"AWS_PROFILE": "file", "AWS_DEFAULT_PROFILE": "config"}, "config"),
    (None, WEB, "pod.oidc"),
    (None, WEB | {"AWS_PROFILE": "role"}, "a.file"),
    (None, CONTAINER, "default"),
    (None, CONTAINER | NO_FILE, "container"),
    ("config", {"AWS_CONFIG_FILE": "~/.aws/config"}, "config"),
    ("file", ENV | WEB | {"AWS_PROFILE": "config"}, "file"),
    ("region", ENV, None),
    ("region", CONTAINER, "container"),
    ("both", {}, "both-file"),
    ("half", {}, None),
    ("process", {}, "process"),
    ("quoted", {}, "a#bc#d"),
    ("failing", {}, None),
    ("keys-and-process", {}, "file-first"),
    ("process-and-keys", {}, "first"),
    ("chain", {}, "b.a.file.ext"),
    ("role-and-keys", {}, "c.file"),
    ("from-role-and-keys", {}, "d.own"),
    ("self", {}, "e.self"),
    ("loop", {}, None),
    ("from-process", {}, "g.process"),
    ("from-sso", {}, "h.read.cached"),
    ("from-env", ENV, "i.env"),
    ("from-container", CONTAINER, "j.container"),
    ("from-web", {}, "k.web.oidc"),
    ("two-sources", ENV, None),
    ("mfa", {}, None),
    ("web", {}, "web.oidc"),
    ("sso-and-keys", {}, "read.cached"),
    ("sso-refresh", {}, "read.via-refresh"),
    ("sso-ended", {}, None),
    ("sso-legacy", {}, "read.legacy"),
]

PRINT_KEYS = """#!/bin/sh
IFS=
printf '{"Version":1,"AccessKeyId":"%s","SecretAccessKey":"process-secret"}' "$*"
"""


class AwsSignInTest(unittest.TestCase):
    def setUp(self):
        self.aws = self.enterContext(AwsMock())
        threading.Thread(target=self.aws.serve_forever, args=[0.05]).start()
        self.addCleanup(self.aws.shutdown)
        self.program = Program(self)
        self.program.env |= {
            "PATH": str(self.program.home / "bin"),  # never the real AWS CLI
            "AWS_ENDPOINT_URL": self.aws.url,
            "AWS_DEFAULT_REGION": "us-east-1",
        }
        self.write("bin/print-keys", PRINT_KEYS).chmod(0o700)
        self.write("web-token", "oidc")
        self.write(".aws/credentials", CREDENTIALS)
        session = f"sso_start_url = {START}\nsso_region = us-east-1"
        config = [f"[profile {name}]\n{text}" for name, text in PROFILES.items()]
        config += [f"[sso-session {name}]\n{session}" for name in TOKENS]
        self.write(".aws/config", "\n".join(config))
        self.install_fake_aws()

    def install_fake_aws(self):
        call = Path(__file__).with_name("aws_call.py").read_text()
        self.write("bin/aws", f"#!{sys.executable} -S\n{call}").chmod(0o700)
        with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as listener:
            listener.bind(str(self.program.home / "aws.socket"))
            listener.listen()
            script = Path(__file__).with_name("fake_aws.py")
            server = subprocess.Popen(
                [sys.executable, script, str(listener.fileno())],
                env=self.program.env,
                stdin=subprocess.DEVNULL,
                pass_fds=[listener.fileno()],
                start_new_session=True,  # no terminal for the MFA prompt
            )
        self.enterContext(server)
        self.addCleanup(server.kill)

    def write(self, name, text):
        path = self.program.home / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def reset_sso_cache(self):
        for name, token in TOKENS.items():
            digest = hashlib.sha1(name.encode()).hexdigest()
            entry = json.dumps({"accessToken": "cached"} | token)
            self.write(f".aws/sso/cache/{digest}.json", entry)

    def call(self, command, profile, variables):
        variables = {k: v.format(url=self.aws.url) for k, v in variables.items()}
        return subprocess.run(
            [*command, *(["--profile", profile] if profile else [])],
            env=self.program.env | variables,
            cwd=self.program.home,
            stdin=subprocess.DEVNULL,
            start_new_session=True,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )

    def botocore(self, profile, variables):
        return self.call(["aws", "sqs", "list-queues"], profile, variables)

    def queues(self, profile, variables):
        command = [self.program.path, "queues", "--kind", "sqs"]
        return self.call(command, profile, variables)

    def test_same_identity_as_botocore(self):
        for profile, variables, key in CASES:
            with self.subTest(profile=profile, variables=variables):
                self.reset_sso_cache()
                theirs = self.botocore(profile, variables)
                expected = self.aws.take_signers()
                self.reset_sso_cache()
                ours = self.queues(profile, variables)
                self.assertEqual(self.aws.take_signers(), expected, ours.stderr)
                signers = [signer for signer, _ in expected]
                self.assertEqual(signers, [key] if key else [], theirs.stderr)
                self.assertEqual(ours.returncode, 0 if key else 4, ours.stderr)

    def test_mfa_prompt_is_explained(self):
        self.assertIn("needs a terminal", self.queues("mfa", {}).stderr)

    def test_connections_names_the_source_as_botocore_does(self):
        self.reset_sso_cache()
        self.program.save_connection(
            id="c", name="c", kind="sqs", url=self.aws.url, credential="ambient"
        )
        for profile in ("file", "config", "process", "role", "sso", "web"):
            variables = {"AWS_PROFILE": profile}
            method = self.botocore(None, variables).stdout.strip()
            listed = self.call(
                [self.program.path, "connections", "--json"], None, variables
            )
            source = json.loads(listed.stdout)["credentialSource"]
            self.assertEqual(source, f"{method} ({profile})")


if __name__ == "__main__":
    unittest.main()
