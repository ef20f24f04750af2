# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Numbers that the real Queen rounds in its list arrive as their producer wrote them."""

import http.client
import http.server
import json
import random
import threading
import unittest

from tst_queenlive_commands import QueenCase, only_on_queen_1

LONG = ["25000000000000000001", "94.95886283158103", "1234567890.123456789012"]
LOOKS_SHORT = ["1.000000000000000001", "23.788099999999996", "19.90"]
ROUNDED = "numbers-may-be-rounded"


def payloads(numbers, version=7):
    return [
        f'{{"version": {version}, "rate": {text}, "n": {n}}}'
        for n, text in enumerate(numbers)
    ]


def random_numbers(count):
    rng = random.Random(1)
    kinds = (
        lambda: repr(rng.uniform(-100, 100)),
        lambda: str(rng.getrandbits(90) | 1 << 70),
        lambda: f"{rng.randrange(100)}.{rng.getrandbits(80):030}",
    )
    return LONG + LOOKS_SHORT + [kinds[n % 3]() for n in range(count)]


class Relay(http.server.BaseHTTPRequestHandler):
    """Records requests. While `server.stalls` is set, it keeps back the response to a pop."""

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.seen.append((self.command, self.path))
        broker = http.client.HTTPConnection(self.server.broker, timeout=120)
        broker.request(self.command, self.path, body or None, dict(self.headers))
        response = broker.getresponse()
        content = response.read()
        broker.close()
        if "/pop/" in self.path and self.server.stalls:
            self.server.popped.set()
            self.server.released.wait(120)
            return
        self.send_response(response.status)
        if encoding := response.getheader("Content-Encoding"):
            self.send_header("Content-Encoding", encoding)
        self.send_header("Content-Length", str(len(content)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(content)

    do_POST = do_DELETE = do_GET

    def log_message(self, *_):
        pass


class NumbersTest(QueenCase):
    def fail_on(self, texts, partition="p", queue="orders"):
        messages = [(f"{partition}{n}", text) for n, text in enumerate(texts)]
        self.queen.dead_letter(queue, partition, messages)

    def groups(self):
        return {group["name"] for group in self.queen.api("GET", "consumer-groups")}

    def use_relay(self):
        relay = self.enterContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), Relay)
        )
        relay.broker = self.queen.server.url.removeprefix("http://")
        relay.seen, relay.stalls = [], False
        relay.popped, relay.released = threading.Event(), threading.Event()
        threading.Thread(target=relay.serve_forever, args=(0.05,)).start()
        self.addCleanup(relay.shutdown)
        self.addCleanup(relay.released.set)
        url = f"http://127.0.0.1:{relay.server_port}"
        self.broker = ("--url", url, *self.broker[2:])
        return relay

    def test_replay_pops_only_in_the_run_and_once_for_each_partition(self):
        self.use_shared_server()
        relay = self.use_relay()
        sent = payloads(random_numbers(24))
        self.fail_on(sent[:15], "p")
        self.fail_on(sent[15:], "q")
        self.plan("replay", "--unpaced")
        self.assertEqual(self.preflight()["mayBeRounded"], 0)
        self.assertFalse([each for each in relay.seen if "temp" in each[1]])
        self.redrive()
        self.assertEqual(self.arrived(), sent)
        pops = (
            2 if self.queen.server.has_database else 0
        )  # later replays keep the bytes
        self.assertEqual(sum("/pop/" in path for _, path in relay.seen), pops)
        self.assertEqual(self.groups(), {"billing"})

    def test_edit_on_an_encrypted_queue(self):
        self.use_shared_server()
        self.queen.configure("orders", {"encryptionEnabled": True})
        numbers = random_numbers(6)
        self.fail_on(payloads(numbers[:3]), "p")
        self.plan("replay")
        self.redrive()
        self.assertEqual(self.arrived(), payloads(numbers[:3]))
        self.fail_on(payloads(numbers[3:]), "q")
        self.program.repair("orders", {"version": 3}, self.broker)
        self.assertEqual(self.arrived()[3:], payloads(numbers[3:], version=3))
        for file in self.program.home.rglob("*"):
            self.assertFalse(file.is_file() and b'"rate"' in file.read_bytes(), file)

    def test_deleted_message_comes_back_from_the_trash(self):
        self.use_shared_server()
        sent = payloads(LONG + LOOKS_SHORT)
        self.fail_on(sent)
        self.plan("delete", "--reason", "by mistake")
        self.redrive()
        entries = [str(row["entry"]) for row in self.rows("trash")]
        self.dlo("trash", *entries, "--plan", "plan.jsonl", "--overwrite")
        lines = (self.program.home / "plan.jsonl").read_text().splitlines()[1:-1]
        self.assertCountEqual([json.loads(line)["payload"] for line in lines], sent)
        self.redrive()
        self.assertCountEqual(self.arrived(), sent)

    def test_token_that_cannot_delete_a_group(self):
        self.use_own_server(JWT_ENABLED="true", QUEEN_TENANCY_HEADER="false")
        self.fail_on(payloads(LONG))
        self.fail_on(payloads(["19.99"]), "q")
        self.program.env["DLO_TOKEN"] = self.queen.server.token("read-write")
        redrive = ("redrive", "--queue", "orders", "--run")
        if self.queen.server.has_database:
            self.assertIn(ROUNDED, self.dlo(*redrive, "--json", code=6).stdout)
            self.assertEqual(self.queen.dead_ids("orders"), ["p0", "p1", "p2"])
            self.dlo(*redrive, "--allow", ROUNDED)
        else:
            self.dlo(*redrive)
            self.assertEqual(self.arrived(), payloads(LONG) + payloads(["19.99"]))
        self.assertEqual(self.queen.dead_ids("orders"), [])
        self.assertEqual(self.groups(), {"billing"})

    @only_on_queen_1("needs a temporary group for a replay")
    def test_group_of_a_killed_run_is_deleted_but_not_that_of_a_live_one(self):
        self.use_shared_server()
        sent = payloads(LONG)
        self.fail_on(sent)
        self.fail_on(sent, queue="other")
        relay = self.use_relay()
        relay.stalls = True
        run = self.program.start("redrive", "--queue", "orders", "--run", *self.broker)
        self.assertTrue(relay.popped.wait(120))
        relay.stalls = False
        [temporary] = self.groups() - {"billing"}
        self.assertNotIn(temporary, self.dlo("groups").stdout)

        self.dlo("redrive", "--queue", "other", "--run")
        self.assertEqual(self.groups(), {"billing", temporary})
        run.kill()
        run.wait()
        self.assertEqual(self.groups(), {"billing", temporary})
        self.assertNotIn(temporary, self.dlo("groups").stdout)
        self.assertEqual(self.groups(), {"billing"})
        self.dlo("resume", "1")
        self.assertEqual(self.groups(), {"billing"})
        self.assertEqual(self.arrived(), sent)


if __name__ == "__main__":
    unittest.main()
