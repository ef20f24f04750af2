# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes each source of evidence away in turn, and expects no all-clear for a DLQ whose messages have failed again."""

import http.client
import http.server
import json
import os
import random
import shutil
import threading


def without_counts(value):
    if isinstance(value, list):
        return [without_counts(each) for each in value]
    if isinstance(value, dict):
        return {
            name: without_counts(each)
            for name, each in value.items()
            if not str(each).isdigit() or name == "page_count"
        }
    return value


class Relay(http.server.BaseHTTPRequestHandler):
    """Applies the server's `faults`, by route."""

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        route = self.headers.get("X-Amz-Target") or self.path.partition("?")[0]
        self.server.routes.add(route)
        fault = self.server.faults.get(route)
        if fault == "delay":
            self.rfile.read()  # until the program gives up
        if fault in ("delay", "drop"):
            return
        status, content = fault, b"{}"
        if not isinstance(fault, int):
            backend = http.client.HTTPConnection(self.server.backend, timeout=120)
            backend.request(
                self.command,
                self.path,
                body,
                {
                    k: v
                    for k, v in self.headers.items()
                    if k.lower() != "accept-encoding"
                },
            )
            response = backend.getresponse()
            status, content = response.status, response.read()
            backend.close()
        if fault == "hide" and content.startswith((b"{", b"[")):
            content = json.dumps(without_counts(json.loads(content))).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(content))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(content)

    do_POST = do_PUT = do_DELETE = do_GET

    def log_message(self, *_):
        pass


class EvidenceCase:
    """For a test with `program`, `connection` (through relay()), a `dlq` with messages, and fail_again()."""

    selection = ()

    def relay(self, url):
        self.proxy = self.enterContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), Relay)
        )
        self.proxy.backend = url.removeprefix("http://").rstrip("/")
        self.proxy.routes, self.proxy.faults = set(), {}
        threading.Thread(target=self.proxy.serve_forever, args=(0.05,)).start()
        self.addCleanup(self.proxy.shutdown)
        return f"http://127.0.0.1:{self.proxy.server_port}"

    def dlo(self, *words, codes=(0,)):
        return self.program.run(*words, *self.connection, exit_codes=codes)

    def republish(self, *options, codes=(0,)):
        self.dlo(
            "plan",
            self.dlq,
            "p",
            "--overwrite",
            "--action",
            "republish",
            *self.selection,
        )
        return self.dlo("redrive", "p", "--run", "--json", *options, codes=codes)

    def last_run(self):
        return json.loads(self.program.run("runs", "--json").stdout.splitlines()[0])


class EvidenceChecks(EvidenceCase):
    def each_fault(self, *more):
        rng = random.Random(os.environ.get("DLO_TEST_SEED", "8812"))
        self.assertTrue(self.proxy.routes)
        for route in sorted(self.proxy.routes):
            for fault in ("hide", rng.choice([403, 404, 500, "drop"]), *more):
                self.proxy.faults = {route: fault}
                yield route, fault

    def test_check_is_never_ok(self):
        self.dlo("check", "--critical", "0", codes=(2,))
        for route, fault in self.each_fault("delay"):
            with self.subTest(route=route, fault=fault):
                self.dlo(
                    "check",
                    "--critical",
                    "0",
                    "--timeout",
                    "1" if fault == "delay" else "5",
                    codes=(2, 3),
                )

    def test_no_read_clears_a_run_that_failed_again(self):
        self.republish()
        self.fail_again()
        self.assertIsNone(self.last_run()["diedAgainCheckedAtMs"])
        data, saved = self.program.home / ".local", self.program.home / "saved"
        shutil.copytree(data, saved)
        self.proxy.routes.clear()
        self.dlo("list", self.dlq)
        run = self.last_run()
        self.assertEqual(run["diedAgain"], run["counts"]["done"])
        self.assertGreater(run["diedAgainCheckedAtMs"], run["atMs"])
        for route, fault in self.each_fault():
            shutil.rmtree(data)
            shutil.copytree(saved, data)
            self.dlo("list", self.dlq, codes=range(10))
            run = self.last_run()
            self.assertTrue(
                run["diedAgain"] or not run["diedAgainCheckedAtMs"], (route, fault)
            )

    def test_failed_trial_warns_of_the_rest_without_verify(self):
        self.selection = ("--limit", "1")
        self.republish()
        self.fail_again()
        plan = self.dlo("plan", self.dlq, "all", "--action", "republish", "--json")
        for result in (plan, self.dlo("redrive", "all", "--dry-run", "--json")):
            self.assertIn('"failed-again"', result.stderr)
            self.assertIn('"cause-failed-again"', result.stderr)

    def test_fourth_redrive_needs_confirmation(self):
        for attempt in range(3):
            warnings = self.republish().stderr
            self.assertEqual('"failed-again"' in warnings, attempt > 0, warnings)
            self.fail_again()
        self.assertIn("redrive-loop", self.republish(codes=(5,)).stderr)
        self.republish("--yes-redrive-again")
