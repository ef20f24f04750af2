# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Healthy messages and held fixes on the real Queen."""

import json
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import queen_nodes
from local_server import ServerError
from queen_tenant import Tenant
from tst_diagnose import BAD_LOCALE, order, quoted
from tst_queenlive_commands import QueenCase

SILENT = "Max retries exceeded"


class SamplesTest(QueenCase):
    def setUp(self):
        super().setUp()
        self.use_shared_server()

    def consume(self, partition="p", error=None):
        messages = self.queen.pop("orders", partition, "billing", 100)
        self.queen.acknowledge(messages, "billing", error)
        return [json.loads(each["data"]) for each in messages]

    def process(self, partition="p", make=order):
        self.queen.push("orders", partition, [(f"ok{n}", make(n)) for n in range(25)])
        self.consume(partition)

    def reject(self, numbers, make=quoted, error=SILENT):
        messages = [(f"t{n % 100}", make(n)) for n in numbers]
        self.queen.dead_letter("orders", "p", messages, error=error)

    def sql(self, statement):
        """For the rows of this tenant."""
        return self.queen.server.database.query(
            f"{statement} WHERE partition_id IN (SELECT p.id FROM queen.log_partitions p "
            "JOIN queen.queues q ON q.id = p.queue_id WHERE q.tenant_id = :'tenant')",
            tenant=self.queen.id,
        )

    def cursors(self):
        if self.queen.server.has_database:
            return self.sql("SELECT c::text FROM queen.log_consumers c")
        keys = ("partition", "totalConsumed", "offsetLag", "leaseActive")
        return {
            group["name"]: [
                [cursor[key] for key in keys]
                for cursor in self.queen.api("GET", f"consumer-groups/{group['name']}")[
                    "orders"
                ]["partitions"]
            ]
            for group in self.queen.api("GET", "consumer-groups")
        }

    def repair(self, *options):
        """Runs the plan command that `diagnose` prints."""
        written = self.dlo(
            "diagnose",
            "orders",
            "--json",
            "--write-change",
            "fix",
            "--overwrite",
            *options,
        )
        plan = json.loads(written.stderr.splitlines()[-1])["change"]["plan"]
        self.program.run(*plan, "--overwrite")
        self.dlo("redrive", "repair.plan", "--run")

    def edit(self, before, after):
        (self.program.home / "before").write_text(before)
        (self.program.home / "after").write_text(after)
        return "--before", "before", "--after", "after"

    def test_sample_moves_nothing_and_lacks_deleted_and_waiting_messages(self):
        self.process()
        self.reject([31, 32, 33])
        self.reject([34], lambda n: order(n, gift={"wrap": "red"}))
        self.plan("delete", "--id", "t33", "--reason", "test")
        self.redrive()
        self.queen.push("orders", "p", [("waiting", order(35))])
        before = self.cursors()
        rows = {row["transactionId"]: row for row in self.rows("diagnose", "orders")}
        self.assertEqual(self.cursors(), before)
        self.assertRegex(rows["t31"]["evidence"], r"^\D*25(\D+25)?\D*$")
        self.assertEqual(
            {row["cause"] for row in self.rows("causes", "orders")},
            {row["cause"] for row in rows.values()},
        )
        self.repair("--filter", rows["t31"]["filter"])
        self.assertEqual([each["qty"] for each in self.consume()], [35, 31, 32])
        self.assertEqual(self.queen.dead_ids("orders"), ["t34"])

    def test_an_idle_group_hides_only_what_the_failing_group_has_not_passed(self):
        self.queen.push("orders", "p", [("first", order(0))])
        self.queen.acknowledge(self.queen.pop("orders", "p", "audit", 1), "audit", None)
        self.process()
        self.reject([31])
        self.queen.push("orders", "p", [("waiting", quoted(35))])
        [row] = self.rows("diagnose", "orders")
        self.assertEqual(json.loads(row["repaired"])["qty"], 31)
        self.assertRegex(row["evidence"], r"^\D*26(\D+26)?\D*$")

    def test_a_half_repaired_message_stays_until_an_edited_export_repairs_it(self):
        langs = {1: "de_DE", 2: "fr_fr", 3: "EN"}
        self.reject(langs, lambda n: order(n, lang=langs[n]), BAD_LOCALE)
        self.repair(*self.edit(order(1, lang="de_DE"), order(1, lang="de-DE")))
        self.assertEqual([each["lang"] for each in self.consume()], ["de-DE"])
        self.assertCountEqual(self.queen.dead_ids("orders"), ["t2", "t3"])

        self.dlo("export", "orders", "edited")
        file = self.program.home / "edited"
        file.write_text(
            file.read_text().replace("fr_fr", "fr-FR").replace("EN", "***MASKED***")
        )
        planned = self.dlo(
            "plan", "orders", "plan.jsonl", "--edited-export", "edited", code=6
        )
        self.assertRegex(planned.stderr, r"line \d: The payload has masked values")
        self.redrive()
        self.assertEqual([each["lang"] for each in self.consume()], ["fr-FR"])
        self.assertEqual(self.queen.dead_ids("orders"), ["t3"])

    def test_the_preflight_warns_only_of_a_payload_that_stays_invalid(self):
        self.reject([1], lambda n: order(n, lang="fr_fr"), BAD_LOCALE)
        for lang, warns in (("fr-fr", True), ("fr-FR", False)):
            (self.program.home / "patch").write_text(json.dumps({"lang": lang}))
            self.plan("republish", "--merge-patch", "patch")
            self.assertEqual("still-invalid" in json.dumps(self.preflight()), warns)

    def test_old_failures_and_healthy_messages_in_another_partition(self):
        if self.queen.server.has_database:
            self.process("other")
            self.reject([31])
            self.sql(
                "UPDATE queen.log_dlq SET failed_at = failed_at - interval '3 days'"
            )
            self.sql(
                "UPDATE queen.log_txns SET created_at = created_at - interval '30 minutes'"
            )
        else:
            past = self.enterContext(queen_nodes.past_node(3 * 86_400))
            self.queen = self.enterContext(Tenant(past.server))
            self.broker = ("--url", past.server.url)
            self.reject([31])
            past.advance_to(1800)
            self.process("other")
            past.advance_to(0)
        [row] = self.rows("diagnose", "orders")
        self.assertEqual(json.loads(row["repaired"])["qty"], 31)

    def test_denied_sample_is_silent_and_list_asks_for_none(self):
        self.process()
        self.reject([31])
        queen, denied = self.queen, []

        class Gateway(BaseHTTPRequestHandler):
            def do_GET(self):
                if self.path.startswith("/api/v1/messages?"):
                    denied.append(self.path)
                    return self.reply(403, {"error": "Forbidden"})
                tenant = {"x-queen-tenant": queen.id}
                try:
                    return self.reply(
                        200, queen.server.api("GET", self.path, None, tenant)
                    )
                except ServerError:
                    return self.reply(404, {"error": "Not Found"})

            def do_POST(self):
                self.rfile.read(int(self.headers.get("Content-Length", 0)))
                self.reply(403, {"error": "Forbidden"})

            def reply(self, status, body):
                self.send_response_only(status)
                self.end_headers()
                self.wfile.write(json.dumps(body).encode())

        gateway = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Gateway))
        threading.Thread(target=gateway.serve_forever).start()
        self.addCleanup(gateway.shutdown)
        self.broker = ("--url", f"http://127.0.0.1:{gateway.server_port}")
        self.dlo("list", "orders", "--filter", "error:retries")
        self.assertEqual(denied, [])
        result = self.dlo("diagnose", "orders")
        self.assertIn("No fix found", result.stdout)
        self.assertEqual((result.stderr, len(denied)), ("", 1), denied)

    def assert_decrypted_only_on_request(self, key):
        [row] = self.rows("diagnose", "orders")
        self.assertEqual(
            (row["fields"], row["changed"], row["repaired"]), (["/qty"], True, None)
        )
        self.assertNotIn(
            "731731", json.dumps(row) + self.dlo("diagnose", "orders").stdout
        )
        [row] = self.rows("diagnose", "orders", "--decrypted")
        self.assertEqual(json.loads(row[key])["qty"], 731731)
        edit = self.edit(quoted(731731), order(731731, channel="backoffice"))
        refused = self.dlo(
            "diagnose", "orders", *edit, "--write-change", "fix", code=11
        )
        self.assertNotIn("backoffice", refused.stdout)
        self.repair(*edit, "--decrypted")
        self.assertEqual(self.queen.dead_ids("orders"), [])
        for file in (self.program.home / ".local").rglob("*.*"):
            self.assertFalse(
                file.is_file() and b"backoffice" in file.read_bytes(), file
            )

    def test_encrypted_by_the_broker(self):
        self.queen.configure("orders", {"encryptionEnabled": True})
        self.process()
        self.reject([731731])
        self.assert_decrypted_only_on_request("repaired")

    def test_encrypted_by_the_producer(self):
        # Imported late, because it loads an older typing_extensions than the Queen client needs.
        from encrypted_orders import KEY, Envelope

        form = Envelope("iv ciphertext tag")
        self.program.env["DLO_DECRYPTION_KEYS"] = KEY.hex()
        self.process(make=lambda n: form.seal(order(n).encode()).decode())
        self.reject([731731], lambda n: form.seal(quoted(n).encode()).decode())
        self.assert_decrypted_only_on_request("repairedDecoded")

    def test_fix_is_offered_once_it_has_held_and_until_it_fails(self):
        def reject(*numbers):
            self.reject(numbers, lambda n: order(n, version=7), "Unknown version")

        reject(1, 2)
        self.repair(*self.edit(order(1, version=7), order(1, version=3)))
        self.assertEqual([each["version"] for each in self.consume()], [3, 3])
        self.dlo("verify", "1")
        reject(3)
        [row] = self.rows("diagnose", "orders")
        self.assertEqual(
            (row["source"], json.loads(row["repaired"])["version"]), ("held", 3)
        )
        self.repair()
        self.consume(error="Version 3 was retired")
        reject(4)
        self.assertNotIn(
            "held", [row["source"] for row in self.rows("diagnose", "orders")]
        )


if __name__ == "__main__":
    unittest.main()
