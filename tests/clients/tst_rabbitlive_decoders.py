# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decryption, codecs, schema files and values from CSV files, with the commands on RabbitMQ."""

import csv
import gzip
import hashlib
import json
import sys
import tempfile
import unittest
from base64 import b64decode, b64encode
from pathlib import Path

from cryptography.fernet import Fernet
from encrypted_orders import (
    KEY,
    SECRET,
    Bare,
    Envelope,
    Jwe,
    as_json,
    files_with_secret,
    order,
    order_class,
)
from rabbit_case import RabbitCase, records
from rabbit_vhost import message

DLQ = "orders.dlq"
KEY_128, KEY_192, UNKNOWN_KEY = b"a" * 16, b"b" * 24, b"c" * 32
EXAMPLE = Path(__file__).resolve().parents[2] / "docs/examples/fernet_codec.py"
# XOR with the header "pad". The header "fault" names an operation, and what goes wrong in it.
CODEC = """
import json, os, sys
from base64 import b64decode, b64encode
assert sys.argv[1:] == ["$HOME", ";", "two words"]
assert not any(name.startswith("DLO_") for name in os.environ)
for line in sys.stdin:
    request = json.loads(line)
    headers = {name: b64decode(value) for name, value in request["headers"].items()}
    fault = headers.get("fault", b"").decode().removeprefix(request["op"] + " ")
    payload, pad = b64decode(request["payload"]), int(headers["pad"])
    answer = {"id": request["id"]}
    if request["op"] == "encode":
        assert b64decode(request["original"])[0] ^ pad == ord("{")
        pad += 1
        answer["headers"] = {"pad": b64encode(b"%d" % pad).decode()}
    match fault:
        case "crash": sys.exit(payload)
        case "hang": sys.stdin.read()
        case "lie": payload = payload.replace(b"unknown", b"someone")
        case "flood": answer["more"] = "x" * (33 << 20)
        case "id": answer["id"] = -1
        case "chatter": print("connecting")
        case "error": answer["error"] = "the vault is sealed"
    if fault != "error":
        answer["payload"] = b64encode(bytes(byte ^ pad for byte in payload)).decode()
    print(json.dumps(answer), flush=True)
"""


def plain(number, **changes):
    return as_json(order(number, **changes))


def xor(data, pad):
    return bytes(byte ^ int(pad) for byte in data)


class DecoderCase(RabbitCase):
    maxDiff = None

    def setUp(self):
        super().setUp()
        # The user's own files may have decrypted values, so they are outside the home folder.
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        keys = (KEY_128.hex(), b64encode(KEY).decode(), KEY_192.hex())
        self.program.env["DLO_DECRYPTION_KEYS"] = ",".join(keys)
        self.fix = self.patch({"version": 3})

    def tearDown(self):
        self.assertEqual(files_with_secret(self.program.home), [])

    def file(self, name, text, encoding="utf-8"):
        (self.folder / name).write_text(text, encoding)
        return self.folder / name

    def patch(self, value):
        return "--merge-patch", self.file(f"{'-'.join(value)}.json", json.dumps(value))

    def lookup(self, text, match, *fields, encoding="utf-8"):
        file = self.file("values.csv", text, encoding)
        return "--lookup", file, "--match", match, *(f"--set={each}" for each in fields)

    def seed(self, payloads):
        self.fail_in_orders(map(message, payloads))
        return payloads

    def decoders(self, *arguments):
        self.program.run("decoders", DLQ, *arguments)

    def matches(self, line):
        result = self.program.run(
            "list", DLQ, "--json", f"--filter={line}", exit_codes=(0, 6)
        )
        return len(records(result.stdout))

    def report(self, mode, code=0):
        result = self.program.run("redrive", "plan.jsonl", mode, exit_codes=(code,))
        return result.stdout + result.stderr

    def repair(self, *options, left=()):
        self.plan("--at-once", "1", *options)
        return self.run_plan(left)

    def run_plan(self, left):
        """Returns the copies' payloads. The payloads `left` must be refused and stay in the DLQ."""
        self.output = self.report("--run", 6 if left else 0)
        self.assertEqual(self.remaining(), [*left], self.output)
        if left:
            self.assertIn(f" {len(left)} refused", self.output)
        self.copies = self.rabbit.take("orders")
        return [each.body for each in self.copies]


class Decryption(DecoderCase):
    def test_nested_and_quoted_envelopes_stay_encrypted(self):
        envelope = Envelope("iv ciphertext tag")
        self.seed([Jwe().seal(as_json({"card": envelope.seal(b"abc").decode()}))])
        [copy] = self.repair("--convert", "card:upper")
        self.assertEqual(envelope.open(json.loads(Jwe().open(copy))["card"]), b"ABC")

    def test_history_is_searched_with_the_keys(self):
        self.seed([Jwe().seal(plain(1))])
        self.repair(*self.fix)
        trash = ("trash", "--search", "/version != 3")
        self.assertEqual(len(records(self.program.run(*trash, "--json").stdout)), 1)
        found = self.program.run("find", "/version = 3", "--yes", "--json").stdout
        self.assertEqual([row["state"] for row in records(found)], ["redriven"])
        self.program.env["DLO_DECRYPTION_KEYS"] = UNKNOWN_KEY.hex()
        self.assertIn("not fully searched", self.program.run(*trash).stderr)

    def test_plain_members_beside_the_cipher_text(self):
        envelope = json.loads(Envelope("iv ciphertext tag").seal(b'{"card":"x"}'))
        sealed = self.seed([as_json(envelope | {"version": 7})])
        self.assertEqual(self.matches("/version = 7"), 1)
        for change in (self.fix, ["--plain-text"]):
            self.assertEqual(self.repair(*change, left=sealed), [])

    def test_plain_members_of_a_field_stay_outside(self):
        form = Envelope("iv ciphertext tag")
        for name, text in (("pan", b'{"pan":"%s"}'), ("decrypted", b"%s")):
            card = json.loads(form.seal(text % b"x")) | {"brand": "visa"}
            self.seed([as_json({"card": card})])
            self.assertEqual(self.matches('/card/brand = "visa"'), 1)
            [copy] = self.repair(*self.patch({"card": {name: "y"}}))
            card = json.loads(copy)["card"]
            self.assertEqual(card.pop("brand"), "visa")
            self.assertEqual(form.open(as_json(card)), text % b"y")

    def test_field_with_plain_members_is_not_sent_as_plain_text(self):
        card = json.loads(Envelope("iv ciphertext tag").seal(b"x")) | {"brand": "visa"}
        sealed = self.seed([as_json({"card": card})])
        self.assertEqual(self.repair("--plain-text", left=sealed), [])

    def test_proto2_enum_value_that_the_schema_lacks(self):
        text = 'syntax="proto2"; enum S{NEW=0;PAID=1;} message A{optional S s=1; repeated S log=2;}'
        stored = self.seed([b"\x08\x02", b"\x10\x02\x10\x01"])
        self.decoders("schema", "--schema", self.file("a.proto", text), "--type", "A")
        self.assertEqual(self.matches("/s = 2"), 1)
        self.repair(*self.patch({"s": 77}), left=stored)
        fix = self.lookup("old,s\n2,PAID", "s=old", "s")
        copies = self.repair(*fix, left=stored[1:])
        self.repair(*self.patch({"s": "PAID"}), left=stored[1:])
        self.assertEqual(copies, [b"\x08\x01"])

    def test_encrypted_member_hides_a_plain_one(self):
        envelope = json.loads(Envelope("iv ciphertext tag").seal(b'{"version":7}'))
        self.seed([as_json(envelope | {"version": 1})])
        self.assertEqual([self.matches(f"/version = {n}") for n in (1, 7)], [0, 1])

    def test_members_beside_compressed_content(self):
        envelope = Envelope("iv ciphertext tag").seal(gzip.compress(plain(0)))
        outer = {"kid": "x", "tenant": "x"}
        sealed = self.seed([b64encode(as_json(json.loads(envelope) | outer))])
        self.decoders("base64", "decrypt", "gzip")
        for name in outer:
            self.assertEqual(self.matches(f'/{name} = "x"'), 1)
            self.assertEqual(self.repair(*self.patch({name: "y"}), left=sealed), [])

    def steps(self, *steps):
        change = json.dumps({"version": 5, "steps": steps}, indent=2)
        return "--change", self.file("change.json", change)

    def test_steps_and_conversions_mend_encrypted_text(self):
        text = "\ufeff{'p': [19.99], 'at': '2026-11-13 15:46:23.123456', 'n': 1.10}"
        sealed = self.seed([Jwe().seal(each.encode()) for each in (text, text[:-1])])
        [copy] = self.repair(
            *self.steps(
                {"kind": "mend", "defect": "byteOrderMark"},
                {"kind": "mend", "defect": "pythonLiteral"},
            ),
            *("--convert=/p/*:scale=2", "--convert=at:date"),
            *("--from-format=iso", "--to-format=iso"),
            left=sealed[1:],
        )
        self.assertEqual(
            Jwe().open(copy),
            b'{"p": [1999], "at": "2026-11-13T15:46:23.123456Z", "n": 1.10}',
        )

    def test_plain_text_stays_compressed(self):
        self.seed([gzip.compress(b'{"card":"%s"}' % Jwe().seal(b"abc"))])
        self.decoders("gzip")
        [copy] = self.repair("--plain-text")
        self.assertEqual(gzip.decompress(copy), b'{"card":"abc"}')

    def test_a_field_that_only_some_encrypt_gets_a_warning(self):
        self.seed([b'{"card":null}', b'{"card":"%s"}' % Jwe().seal(b"abc")])
        self.plan(*self.patch({"card": "new"}))
        self.assertIn("differ in what is encrypted", self.report("--dry-run", code=6))

    def test_each_form_keeps_its_key_and_gets_a_fresh_nonce(self):
        forms = 2 * [
            Jwe(kid="orders"),
            Jwe(KEY_128),
            Jwe(KEY_192, zip="DEF"),
            Envelope("iv encrypted authTag"),
            Envelope("nonce ciphertext", KEY_128),
            Envelope("iv content tag", KEY_192, in_hex=True, nonce_size=16),
        ]
        sealed = self.seed([form.seal(plain(0)) for form in forms])
        self.assertEqual(self.matches(f"/ref = {SECRET}-000"), len(forms))
        nonces = set()
        for form, old, new in zip(forms, sealed, self.repair(*self.fix), strict=True):
            self.assertEqual(form.open(new), plain(0, version=3))
            nonces |= {form.nonce(old), form.nonce(new)}
        self.assertEqual(len(nonces), 2 * len(forms))

    def test_only_the_edited_field_changes(self):
        form = Envelope("iv data tag", KEY_128)
        old = Jwe().seal(plain(0))
        others = form.seal(SECRET.encode()), Jwe(UNKNOWN_KEY).seal(b"x")
        [sealed] = self.seed(
            [b'{"order" : "%s","card":%s, "pin":"%s","n":1.10}' % (old, *others)]
        )
        self.assertEqual(self.matches(f"/card = {SECRET} /order/version = 7"), 1)
        copy = self.file("copy.json", '[{"op":"copy","from":"/card","path":"/b"}]')
        for change in (("--json-patch", copy), self.patch({"pin": "1"})):
            self.assertEqual(self.repair(*change, left=[sealed]), [])
        [repaired] = self.repair(*self.patch({"order": {"version": 3}}))
        new = json.loads(repaired)["order"].encode()
        self.assertEqual(Jwe().open(new), plain(0, version=3))
        self.assertEqual(repaired, sealed.replace(old, new))

    def test_a_plan_for_bare_bytes_needs_its_decoders(self):
        sealed = self.seed([b64encode(Bare().seal(plain(0)))])
        self.decoders("base64", "decrypt")
        self.plan(*self.fix)
        self.decoders("--remove")
        self.assertIn("decoders", self.report("--run", 6))
        self.assertEqual((self.remaining(), self.remaining("orders")), (sealed, []))
        self.decoders("base64", "decrypt")
        self.execute()
        [copy] = map(b64decode, self.remaining("orders"))
        self.assertEqual(Bare().open(copy), plain(0, version=3))
        self.assertNotEqual(Bare().nonce(copy), Bare().nonce(b64decode(sealed[0])))

    def test_unedited_messages_keep_their_bytes(self):
        sealed = self.seed([Jwe(key).seal(plain(0)) for key in (KEY, UNKNOWN_KEY)])
        self.assertEqual(self.repair(), sealed)
        sealed = self.seed([Jwe().seal(plain(0, version=3))])
        self.assertEqual(self.repair(*self.fix), sealed)

    def test_a_missing_key_matches_no_filter_and_refuses_a_patch(self):
        forms = Jwe(), Jwe(UNKNOWN_KEY), Envelope("iv ciphertext", UNKNOWN_KEY)
        sealed = self.seed([form.seal(plain(0)) for form in forms])
        for decoders in ("decrypt", "--remove"):
            self.decoders(decoders)
            for line in ("-/version = 3", "/version != 3", "-payload:absent"):
                with self.subTest(decoders=decoders, line=line):
                    self.assertEqual(self.matches(line), 1)
        [copy] = self.repair(*self.fix, left=sealed[1:])
        self.assertEqual(Jwe().open(copy), plain(0, version=3))
        del self.program.env["DLO_DECRYPTION_KEYS"]
        self.assertEqual(self.matches("-/version = 3"), 0)
        for change in (self.fix, ["--plain-text"]):
            self.assertEqual(self.repair(*change, left=sealed[1:]), [])
            self.assertIn("no decryption key", self.output)

    def test_a_fresh_nonce_does_not_hide_a_repeated_repair(self):
        sealed = self.seed([Jwe().seal(plain(0))])
        self.redrive(*self.fix, "--keep-original")
        self.plan(*self.fix, "--keep-original")
        self.execute(exit_codes=(6,))
        self.assertEqual(self.rabbit.total("orders"), 1)
        self.execute("--yes-sent-before")
        copies = [Jwe().open(each) for each in self.remaining("orders")]
        self.assertEqual(copies, [plain(0, version=3)] * 2)
        self.assertEqual(self.remaining(), sealed)

    def test_plain_text(self):
        self.seed([Jwe().seal(plain(0))])
        self.assertEqual(self.repair("--plain-text", *self.fix), [plain(0, version=3)])
        self.seed([b'{"order":"%s"}' % Jwe().seal(plain(1))])
        self.assertEqual(self.repair("--plain-text"), [b'{"order":%s}' % plain(1)])

    def test_a_plain_text_plan_needs_its_decoders(self):
        sealed = self.seed([Bare().seal(plain(0))])
        self.decoders("decrypt")
        self.plan("--plain-text")
        self.decoders("--remove")
        self.execute(exit_codes=(0, 6))
        self.assertEqual((self.remaining(), self.remaining("orders")), (sealed, []))

    def test_a_field_without_its_key_matches_no_negation(self):
        self.seed([b'{"order":"%s"}' % Jwe(UNKNOWN_KEY).seal(plain(0))])
        self.assertEqual(self.matches("-/order/version = 7"), 0)

    def test_show_list_export_and_import(self):
        sealed = Jwe().seal(plain(0))
        self.fail_in_orders([message(sealed, message_id="m")])
        run = self.program.run
        self.assertIn(f"Zoë {SECRET}", run("show", DLQ, "m").stdout)
        [shown] = records(run("show", DLQ, "m", "--json").stdout)
        self.assertEqual(shown["decoded"]["value"], order(0))
        self.assertNotIn(SECRET, str(self.list()))
        run("export", DLQ, "stored.jsonl")
        run("export", DLQ, "table.csv", "--format", "csv")
        file = self.folder / "decrypted.jsonl"
        run("export", DLQ, file, "--decrypted")
        for row in (self.list("--decrypted")[0], records(file.read_text())[1]):
            self.assertEqual(row["payload"].encode(), sealed)
            self.assertEqual(row["decodedPayload"].encode(), plain(0))
        for export in ("stored.jsonl", file):
            run("import", export, "plan.jsonl", "--overwrite")
            self.execute("--yes-sent-before")
        self.assertEqual(self.remaining("orders"), [sealed] * 2)

    def test_a_table_does_not_quote_the_decrypted_payload(self):
        headers = {
            "x-original-exchange": "",
            "x-original-routingKey": "orders",
            "x-exception-message": f"No order {SECRET}-000 here",
            "x-exception-stacktrace": "java.lang.Error",
        }
        self.fill(DLQ, [message(Jwe().seal(plain(0)), headers)])
        self.program.run("export", DLQ, "table.csv", "--format", "csv")
        table = (self.program.home / "table.csv").read_text()
        self.assertIn("No order ***MASKED*** here", table)

    def test_dry_run_hides_the_decrypted_change(self):
        sealed = self.seed([Jwe().seal(plain(0))])
        self.plan(*self.fix)
        output = self.report("--dry-run") + self.execute(mode="--dry-run")["output"]
        self.assertIn("encrypted: not shown", output)
        self.assertNotIn(SECRET, output)
        self.assertEqual((self.remaining(), self.remaining("orders")), (sealed, []))


class Codecs(DecoderCase):
    def seed_faults(self, *faults):
        sealed = [xor(plain(n), 130) for n in range(len(faults))]
        headers = [{"pad": "130", "fault": fault} for fault in faults]
        self.fail_in_orders(map(message, sealed, headers))
        command = (
            f'"{sys.executable}" "{self.file("codec.py", CODEC)}" $HOME ; "two words"'
        )
        self.decoders("codec", "--codec", command)
        self.assertIn('$HOME ; "two words"', self.program.run("decoders", DLQ).stdout)
        return sealed

    def check_copies(self, *numbers):
        self.assertEqual(
            [(each.headers["pad"], xor(each.body, 131)) for each in self.copies],
            [("131", plain(n, version=3)) for n in numbers],
        )

    def test_fernet_example(self):
        key = Fernet.generate_key()
        (self.program.home / "key").write_bytes(key)
        sealed = self.seed(
            [Fernet(each).encrypt(plain(0)) for each in (Fernet.generate_key(), key)]
        )
        codec = ("codec", "--codec", f'"{sys.executable}" "{EXAMPLE}" key')
        self.decoders(*codec, "--not-encrypted")
        self.assertIn(SECRET, str(self.list()))
        self.decoders(*codec)
        self.assertNotIn(SECRET, str(self.list()))
        self.assertEqual(self.matches(SECRET), 1)
        [copy] = self.repair(*self.fix, left=sealed[:1])
        self.assertEqual(Fernet(key).decrypt(copy), plain(0, version=3))
        self.assertIn("wrong key or damaged token", self.output)

    def test_a_codec_sets_a_header(self):
        self.seed_faults("")
        self.repair(*self.fix)
        self.check_copies(0)

    def test_a_fault_fails_only_its_message(self):
        kinds = ("crash", "flood", "id", "chatter", "error")
        faults = [f"{op} {kind}" for op in ("decode", "encode") for kind in kinds]
        sealed = self.seed_faults(
            *(each for fault in (*faults, "encode lie") for each in (fault, ""))
        )
        self.repair(*self.fix, left=sealed[::2])
        self.check_copies(*range(1, len(sealed), 2))
        self.assertIn("the vault is sealed", self.output)
        self.assertNotIn(SECRET, self.output)

    def test_json_output_has_the_reason(self):
        self.seed_faults("decode error")
        self.plan(*self.fix)
        self.assertIn("the vault is sealed", self.execute(exit_codes=(6,))["output"])

    def test_a_hang_fails_only_its_message(self):
        sealed = self.seed_faults("encode hang", "")
        # Planning also encodes, and would wait for the timeout too.
        self.file("codec.py", CODEC.replace("sys.stdin.read()", "pass"))
        self.plan(*self.fix)
        self.file("codec.py", CODEC)
        self.run_plan(left=sealed[:1])
        self.assertIn("did not answer", self.output)
        self.check_copies(1)

    def test_a_change_file_cannot_name_the_codec(self):
        self.seed_faults("")
        change = {"version": 3, "kind": "mergePatch", "text": '{"version":3}'}
        for more, code in (
            ({"decoders": ["codec"]}, 8),
            ({"codec": "touch ran"}, 8),
            ({}, 0),
        ):
            file = self.file("change.json", json.dumps(change | more))
            self.program.run(
                "plan",
                DLQ,
                "p",
                "--action=republish",
                "--change",
                file,
                exit_codes=(code,),
            )
            self.assertEqual((self.program.home / "p").exists(), not more)
        self.assertFalse((self.program.home / "ran").exists())


class SchemaFiles(DecoderCase):
    def test_proto_with_imports_and_descriptor_set(self):
        proto = order_class(self.folder)
        for n, name in enumerate(("shop/order.proto", "order.desc")):
            self.seed([Bare().seal(proto(**order(n)).SerializeToString())])
            self.decoders(
                "decrypt", "schema", "--schema", self.folder / name, "--type=Order"
            )
            (self.folder / name).unlink()  # a copy is stored
            self.assertEqual(self.matches("/customer/id = unknown"), 1)
            self.repair(*self.patch({"total": "much"}), left=self.remaining())
            [copy] = self.repair(*self.patch({"customer": {"id": "c1"}}))
            self.assertEqual(
                proto.FromString(Bare().open(copy)), proto(**order(n, "c1"))
            )

    def test_avro_schema_gives_the_types_and_the_diff(self):
        types = {"ref": "string", "zip": ["null", "string"], "qty": ["null", "int"]}
        fields = [{"name": name, "type": kind} for name, kind in types.items()]
        schema = json.dumps({"type": "record", "name": "Order", "fields": fields})
        # Avro doubles lengths, branch numbers and positive integers.
        seeded = self.seed([b"\2a\0\0", b"\2b\0\0", b"\x7e"])
        self.decoders("schema", "--schema", self.file("order.avsc", schema))
        self.assertEqual(self.matches("-/ref = a"), 1)
        lookup = self.lookup("ref,zip,qty\na,12,12\nb,12,x\n", "ref", "zip", "qty")
        self.plan(*lookup)
        self.assertRegex(self.report("--dry-run", 6), r'(?s)"zip": ?null.*"zip": ?"12"')
        self.assertEqual(self.repair(*lookup, left=seeded[1:]), [b"\2a\2\x0412\2\x18"])


class Values(DecoderCase):
    def test_template_filled_in(self):
        keys = ["=1+1", "007", "1234567890123456789", "@a", 'b,"c"']
        self.seed([as_json({"ref": key, "qty": 0}) for key in keys])
        file, fields = self.folder / "t.csv", ("--match=ref", "--set=qty")
        self.program.run("template", DLQ, file, *fields)
        heading, *rows = csv.reader(file.read_text("utf-8-sig").splitlines())
        written = [f"'{key}" for key in keys[:4]] + keys[4:]
        self.assertEqual(heading, ["ref", "qty", "qty (current)"])
        self.assertEqual(rows, [[key, "", "0"] for key in written])
        with file.open("w") as out:
            csv.writer(out).writerows(
                [heading, *((row[0], n + 1) for n, row in enumerate(rows))]
            )
        expected = [as_json({"ref": key, "qty": n + 1}) for n, key in enumerate(keys)]
        self.assertEqual(self.repair("--lookup", file, *fields), expected)

    def test_doubtful_rows_leave_their_messages(self):
        refs = [
            b"a",
            b"missing",
            b"twice",
            b"empty",
            b"word",
            b"vague",
            b"1200000000000000",
        ]
        seeded = self.seed([b'{"ref":"%s", "sum":0,"zip":""}' % ref for ref in refs])
        rows = (
            "a;12,50;01 twice;1;1 twice;1;1 empty;;1 word;x;1 vague;1,234;1 1.2E+15;1;1"
        )
        text = "\r\n".join(["Corrections;;", "Order no.;Sum;ZIP", *rows.split()])
        lookup = self.lookup(text, "ref=Order no.", "sum", "zip", encoding="utf-16")
        self.assertEqual(
            self.repair(*lookup, left=seeded[1:]),
            [b'{"ref":"a", "sum":12.50,"zip":"01"}'],
        )

    def test_lookup_by_key_and_header(self):
        for match, value in (("key", "routed"), ("header:tenant", "rented")):
            self.fail_in_orders([message("{}", {"tenant": "t1"}, message_id=match)])
            text = "k\tcustomer.id\norders\trouted\nt1\trented\n"
            [copy] = self.repair(*self.lookup(text, f"{match}=k", "customer.id"))
            self.assertEqual(json.loads(copy), {"customer": {"id": value}})

    def test_attached_json_schema_gives_the_types(self):
        seeded = self.seed([b'{"ref":"a","zip":null}'])
        lookup = self.lookup("ref,zip,qty\na,12,12\n", "ref", "zip", "qty")
        self.assertEqual(self.repair(*lookup, left=seeded), [])
        # Only the window attaches a schema (models/session/schemastore.cpp).
        folder = (
            self.program.home
            / ".local/share/dead-letter-office/dead-letter-office/schemas"
        )
        folder.mkdir()
        name = hashlib.sha256(f"6 rabbit{DLQ}".encode()).hexdigest()
        types = {"zip": {"type": ["string", "null"]}, "qty": {"type": "integer"}}
        (folder / f"{name}.json").write_text(json.dumps({"properties": types}))
        self.assertEqual(self.repair(*lookup), [b'{"ref":"a","zip":"12","qty":12}'])

    def test_decrypted_values_are_written_only_on_request(self):
        self.seed([Jwe().seal(plain(0))])
        run, plan = self.program.run, self.folder / "plan"
        lookup = self.lookup(
            f"ref,customer.id\n{SECRET}-000,{SECRET}\n", "ref", "customer.id"
        )
        for command, options in (
            ("template", lookup[2:]),
            ("plan", ("--action=republish", *lookup)),
        ):
            refused = run(command, DLQ, command, *options, exit_codes=(11,))
            self.assertIn("--decrypted", refused.stderr)
            run(command, DLQ, self.folder / command, *options, "--decrypted")
            self.assertIn(command, files_with_secret(self.folder))
        run("redrive", plan, "--run")
        [copy] = self.remaining("orders")
        self.assertEqual(Jwe().open(copy), plain(0, customer=SECRET))

    def test_convert(self):
        dates = "v:date --from-format dd.MM.yyyy --to-format seconds"
        for options, old, new, unfit in (
            (
                "$.v[*]:number",
                '["9007199254740993", "1.10"]',
                "[9007199254740993, 1.10]",
                '["007"]',
            ),
            (
                "v:date --from-format iso --to-format iso",
                '"2026-11-13 15:46:23+02:00"',
                '"2026-11-13T13:46:23Z"',
                '"soon"',
            ),
            (
                "v:date=UTC --from-format iso --to-format iso",
                '"2026-11-13 15:46:23+02:00"',
                '"2026-11-13T15:46:23+02:00"',
                '"soon"',
            ),
            ("v:upper", '"zoë"', '"ZOË"', "null"),
            (dates, '"29.02.2024"', "1709164800", '"29.02.2023"'),
        ):
            sealed = self.seed(
                [Jwe().seal(b'{"v": %s}' % each.encode()) for each in (old, unfit)]
            )
            [copy] = self.repair("--convert", *options.split(), left=sealed[1:])
            self.assertEqual(Jwe().open(copy), b'{"v": %s}' % new.encode())
            self.rabbit.take(DLQ)


if __name__ == "__main__":
    unittest.main()
