# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real Queen behind nginx: HTTP Basic, secret headers, secret commands and sign-ins that expire."""

import json
import unittest

from nginx_server import PASSWORD, USER, Gateway
from program import Program
from queen_tenant import Tenant
from secret_script import SecretScript

OLD, NEW = "first-session-value", "second-session-value"
COOKIE = ("--option", "secretHeaders=Cookie")


class GatewayTest(unittest.TestCase):
    def setUp(self):
        self.program = Program(self)
        self.queen = self.enterContext(Tenant())
        self.payloads = []

    def connect(self, prefix, *options, refusal="302 /signin"):
        self.gateway = self.enterContext(Gateway(self.queen.server.url, refusal))
        self.gateway.sign_in(OLD)
        self.gateway.sign_in(NEW)
        self.broker = (
            "--url",
            f"{self.gateway.url}/{prefix}",
            "--option",
            f"tenant={self.queen.id}",
            *options,
        )

    def dlo(self, *words, codes=(0,)):
        result = self.program.run(*words, *self.broker, exit_codes=codes)
        for secret in (OLD, NEW, PASSWORD):
            self.assertNotIn(secret, result.stdout + result.stderr)
        return result

    def error(self, *options, code=4):
        result = self.dlo("queues", "--json", *options, codes=(code,))
        return json.loads(result.stderr.splitlines()[-1])["error"]

    def plan(self):
        self.payloads = [f'{{"n":{n}}}' for n in range(6)]
        for n, payload in enumerate(self.payloads):
            self.queen.dead_letter("orders", f"p{n % 3}", [(f"t{n}", payload)])
        self.dlo("plan", "orders", "plan.jsonl", "--action", "republish")

    def redrive(self, codes=(0,)):
        return self.dlo("redrive", "plan.jsonl", "--run", codes=codes)

    def assert_redriven(self):
        self.assertCountEqual(
            [each["data"] for each in self.queen.arrived("orders")], self.payloads
        )
        self.assertEqual(self.queen.dead_ids("orders"), [])
        for file in (self.program.home / ".local").rglob("*"):
            self.assertFalse(file.is_file() and OLD.encode() in file.read_bytes(), file)

    def test_basic_login(self):
        self.connect("basic")
        self.program.env |= {"DLO_USER": USER, "DLO_PASSWORD": "mistyped"}
        self.assertEqual(self.error()["httpStatus"], 401)
        self.program.env["DLO_PASSWORD"] = PASSWORD
        self.plan()
        self.redrive()
        self.assert_redriven()

    def test_basic_login_on_the_api_only_with_a_changed_password(self):
        script = SecretScript(self.program, "outdated", PASSWORD)
        self.connect("basic-api", *script.option)
        self.program.env["DLO_USER"] = USER
        self.dlo("queues")
        self.assertEqual(script.runs, 2)

    def test_secret_headers_stay_at_their_origin(self):
        self.connect(
            "session",
            "--option",
            "secretHeaders=Cookie,CF-Access-Client-Secret",
            refusal="302 OTHER/portal",
        )
        self.program.env["DLO_HEADER_COOKIE"] = f"session={OLD}"
        self.assertIn("DLO_HEADER_CF_ACCESS_CLIENT_SECRET", self.error()["message"])
        self.program.env["DLO_HEADER_CF_ACCESS_CLIENT_SECRET"] = NEW
        self.dlo("queues")
        self.assertIn(f"session={OLD} - {NEW}", self.gateway.log("gateway"))
        self.gateway.expire(OLD)
        self.assertEqual(self.error()["code"], "sign-in-required")
        self.assertEqual(set(self.gateway.log("other").splitlines()), {"/portal - - -"})

    def test_sign_in_page_is_named_but_not_visited(self):
        self.connect("session", refusal="302 OTHER/authorize?state=private")
        self.assertIn(f"{self.gateway.other_url}/authorize. ", self.error()["message"])
        self.assertEqual(self.gateway.log("other"), "")

    def test_quoted_cookie_is_hidden(self):
        self.connect("session", *COOKIE, refusal="400 'no session $cookie_session'")
        self.program.env["DLO_HEADER_COOKIE"] = f"theme=dark; session={OLD}"
        self.gateway.expire(OLD, "push")
        self.plan()
        result = self.redrive(codes=(6,))
        self.assertIn("no session [secret]", result.stdout + result.stderr)

    def pauses_and_finishes(self, kind, refusal):
        self.connect("session", *COOKIE, refusal=refusal)
        self.program.env["DLO_HEADER_COOKIE"] = f"session={OLD}"
        self.plan()
        self.gateway.expire(OLD, kind)
        self.assertIn("asks for a sign-in", self.redrive(codes=(4, 7)).stderr)
        self.assertEqual(len(self.queen.dead_ids("orders")), len(self.payloads))
        self.program.env["DLO_HEADER_COOKIE"] = f"session={NEW}"
        self.dlo("resolve", "--all")
        if self.queen.dead_ids("orders"):
            self.dlo("resume", "1")
        self.assert_redriven()

    def test_redirected_push(self):
        self.pauses_and_finishes("push", "303 OTHER/login")

    def test_redirected_delete(self):
        self.pauses_and_finishes("delete", "302 /signin")

    def test_forbidden_with_a_sign_in_page(self):
        self.pauses_and_finishes("push", "403 '<html><title>Sign In</title></html>'")

    def renews_during_run(self, kind, refusal, *options):
        self.connect(
            "session",
            *SecretScript(self.program, OLD).option,
            *options,
            refusal=refusal,
        )
        self.plan()
        script = SecretScript(self.program, OLD, NEW)
        self.gateway.expire(OLD, kind)
        self.redrive()
        self.assertEqual(script.runs, 2)
        self.assert_redriven()

    def test_token_is_renewed_once_for_all_deletes(self):
        self.renews_during_run("delete", "401")

    def test_cookie_is_renewed_after_a_redirect(self):
        self.renews_during_run(
            "push",
            "302 /signin",
            "--option",
            "secretCommandHeader=Cookie: session={secret}",
        )

    def test_push_is_not_repeated_after_a_redirect_that_may_be_an_error_page(self):
        self.connect(
            "session", *SecretScript(self.program, OLD).option, refusal="302 /sorry"
        )
        self.plan()
        SecretScript(self.program, OLD, NEW)
        self.gateway.expire(OLD, "push")
        self.redrive(codes=(7,))
        self.assertEqual(self.queen.arrived("orders"), [])

    def test_saved_command_needs_no_keychain(self):
        script = SecretScript(self.program, OLD)
        self.connect("session", *script.option)
        self.dlo("connections", "add", "shop")
        self.assertEqual(script.runs, 0)
        self.program.run("connections", "test", "shop")
        self.assertEqual(script.runs, 1)

    def test_unusable_settings(self):
        self.connect("session")
        for option, code, text in (
            ("secretCommand=/no/such/program", 4, "could not be started"),
            (
                f"secretCommand=sh -c 'echo {OLD}; echo stale {OLD} >&2; false'",
                4,
                "failed. stale [secret]",
            ),
            ("secretCommand=seq 2", 4, "on one line"),
            ("secretCommand=true", 4, "on one line"),
            ("secretCommand=echo 'open", 2, "unclosed quote"),
            (f"secretHeaders=Cookie: {OLD}", 2, "without their values"),
            ("secretHeaders=host", 2, "already in use"),
        ):
            with self.subTest(option):
                self.assertIn(
                    text, self.error("--option", option, code=code)["message"]
                )


if __name__ == "__main__":
    unittest.main()
