# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`diagnose` on files."""

import base64
import gzip
import json
import shlex
import unittest

from program import Program

WRONG_TYPE = (
    "1 validation error for Order\nqty\n"
    "  Input should be a valid integer [type=int_type, input_value='2', input_type=str]"
)
BAD_LOCALE = (
    "1 validation error for Order\nlang\n  String should match pattern '^[a-z]{2}-[A-Z]{2}$' "
    "[type=string_pattern_mismatch, input_value='x', input_type=str]"
)
TIMEOUT = "java.net.SocketTimeoutException: Read timed out"


def order(number, **members):
    return json.dumps(
        {"orderId": f"o-{number}", "qty": number, "gift": False} | members
    )


def quoted(number):
    return order(number, qty=str(number))


class DiagnoseTest(unittest.TestCase):
    def setUp(self):
        self.program = Program(self)

    def file(self, name, content):
        data = content if isinstance(content, bytes) else content.encode()
        (self.program.home / name).write_bytes(data)
        return name

    def dump(self, *groups, topic="orders-dlt"):
        """Each group is an error with its payloads."""
        messages = [(error, each) for error, payloads in groups for each in payloads]
        records = [
            {
                "topic": topic,
                "partition": 0,
                "offset": n,
                "tstype": "create",
                "ts": 1798700000000,
                "broker": 1,
                "headers": ["kafka_dlt-original-topic", "orders"]
                + (["kafka_dlt-exception-message", error] if error else []),
                "key": None,
                "payload": payload,
            }
            for n, (error, payload) in enumerate(messages)
        ]
        self.file(
            "dump",
            "".join(json.dumps(each, ensure_ascii=False) + "\n" for each in records),
        )

    def diagnose(self, *options, code=0):
        return self.program.run(
            "diagnose", "--from-file", "dump", *options, exit_codes=(code,)
        )

    def column(self, name, *options):
        lines = self.diagnose("--json", *options).stdout.splitlines()
        return [json.loads(line)[name] for line in lines]

    def edit(self, before, after):
        return (
            "--before",
            self.file("before", before),
            "--after",
            self.file("after", after),
        )

    def test_error_leads_to_a_fix_and_a_timeout_does_not(self):
        self.dump((WRONG_TYPE, [quoted(2), quoted(3)]), (TIMEOUT, [quoted(4)]))
        self.assertEqual(self.column("repaired"), [order(2), order(3), None])
        self.assertEqual(self.column("fields"), [["/qty"], ["/qty"], []])
        self.assertIn("Suggested fix, for 2 messages", self.diagnose().stdout)
        self.assertEqual(list(self.program.home.rglob("*.sqlite")), [])

    def test_an_odd_first_message_does_not_hide_the_fix_for_the_others(self):
        others = range(2, 8)
        for odd in (order(1, qty="many"), quoted(1)[:-6], quoted(1)[:-1] + ",}"):
            with self.subTest(odd):
                self.dump((WRONG_TYPE, [odd, *map(quoted, others)]))
                self.assertEqual(self.column("repaired")[1:], list(map(order, others)))
                self.assertNotIn("Invalid JSON", self.diagnose().stdout)

    def test_only_the_culprit_of_a_failed_batch_is_marked_and_fixed(self):
        self.dump((WRONG_TYPE, [order(1), quoted(2), order(2)]))
        self.assertEqual(self.column("repaired"), [None, order(2), None])
        self.assertEqual(self.column("fields"), [[], ["/qty"], []])
        self.assertEqual(self.column("nextStep"), ["redrive", "fix-data", "redrive"])
        self.assertIn("can be redriven unchanged: 2.", self.diagnose().stdout)

    def test_printed_filters_select_the_valid_payloads_or_the_culprit(self):
        for valid in (2, 30):
            payloads = [order(1)] * valid + [order(500)] + [order(1)] * 10
            self.dump(("data/qty must be <= 10", payloads))
            text = self.diagnose().stdout
            for label, wanted in (
                ("look valid", [True] * (valid + 10)),
                ("are at fault", [False]),
            ):
                line = text.split(f"Only those that {label}: ")[1].splitlines()[0]
                self.assertEqual(self.column("looksValid", *shlex.split(line)), wanted)

    def test_intact_json_points_to_the_broken_message_of_its_batch(self):
        error = "Expected double-quoted property name in JSON at position 7"
        self.dump((error, [order(1), '{"a":1,}']))
        self.assertIn("Probably a failed batch", self.diagnose().stdout)
        self.assertEqual(self.column("looksValid"), [False, False])
        self.dump((error, [order(1)]))
        self.assertIn("another document", self.diagnose().stdout)

    def test_each_class_has_its_next_step(self):
        errors = {
            TIMEOUT: "redrive",
            WRONG_TYPE: "fix-data",
            "TypeError: Cannot read properties of undefined (reading 'id')": "await-deploy",
            "upstream returned 404": "will-fail-again",
            "something went wrong": None,
        }
        self.dump(*((error, [quoted(2)]) for error in errors))
        self.assertEqual(self.column("nextStep"), list(errors.values()))
        self.assertEqual(self.column("title")[3], "upstream returned 404")
        text = self.diagnose().stdout
        self.assertIn("Redrive after a deploy", text)
        self.assertEqual(text.count("--healthy"), 1)

    def test_a_payload_that_still_breaks_the_rule_is_left_out(self):
        self.dump((BAD_LOCALE, [order(1, lang=each) for each in ("de_DE", "fr_fr")]))
        edit = self.edit(order(1, lang="de_DE"), order(1, lang="de-DE"))
        self.assertEqual(self.column("repaired", *edit), [order(1, lang="de-DE"), None])
        self.assertIn("/lang", self.column("stillInvalid", *edit)[1])
        self.assertIn("Left out: 1 message", self.diagnose(*edit).stdout)

    def test_a_fraction_and_a_word_are_no_integers(self):
        self.dump((WRONG_TYPE, [order(1, qty=each) for each in ("2", "2.5", "two")]))
        edit = self.edit(order(1, qty="2"), order(1, qty=2))
        self.assertEqual(self.column("changed", *edit), [True, False, False])
        self.assertIn("Left out: 2 messages", self.diagnose(*edit).stdout)

    def test_a_reprinted_number_is_no_edit(self):
        payload = '{"qty":%s,"total":%s,"rate":%s}'
        originals = [('"2"', "10.50", "1.0"), ('"3"', "2.0", "0.5")]
        self.dump((WRONG_TYPE, [payload % each for each in originals]))
        edit = self.edit(payload % originals[0], payload % (2, "10.5", 1))
        self.assertEqual(
            self.column("repaired", *edit),
            [payload % (2, "10.50", "1.0"), payload % (3, "2.0", "0.5")],
        )

    def test_one_bad_value_of_a_map_is_not_enough(self):
        error = "json: cannot unmarshal number into Go struct field Order.tags of type string"
        maps = [{"store": 1}, {"cart": 2, "store": 3}]
        self.dump((error, [order(1, tags=each) for each in maps]))
        fixed = order(1, tags={"store": "1"})
        edit = self.edit(order(1, tags=maps[0]), fixed)
        self.assertEqual(self.column("repaired", *edit), [fixed, None])

    def test_without_errors_an_edit_reaches_other_event_types(self):
        payloads = [order(2, type=each, qty="2") for each in ("paid", "sent")]
        self.dump((None, payloads))
        self.assertEqual(len(set(self.column("cause"))), 2)
        edit = self.edit(payloads[0], order(2, type="paid"))
        self.assertEqual(self.column("changed", *edit), [True, True])
        written = self.diagnose(*edit, "--write-change", "fix").stderr
        self.assertRegex(written, "type paid.* or .*type sent")

    def test_too_few_healthy_messages(self):
        self.dump((None, [quoted(2)]))
        warning = self.diagnose("--healthy", self.file("given", order(1))).stderr
        self.assertRegex(warning, "only 1 usable .* at least 10")

    def test_healthy_files_and_a_schema(self):
        self.dump((None, [quoted(2), quoted(3)]))
        self.assertEqual(self.column("repaired"), [None, None])
        good = [json.loads(order(n)) for n in range(300)]
        schema = {"type": "object", "properties": {"qty": {"type": "integer"}}}
        for option, content in (
            ("--healthy", "\n".join(json.dumps(each, indent=2) for each in good)),
            ("--healthy", json.dumps(good).encode("utf-16")),
            ("--schema", json.dumps(schema)),
        ):
            repaired = self.column("repaired", option, self.file("given", content))
            self.assertEqual(repaired, [order(2), order(3)])

    def test_only_the_edit_counts_however_it_was_saved(self):
        self.dump(
            ("Unknown version", [order(n, version=7) for n in (1, 2)]),
            (WRONG_TYPE, [order(3, qty="3", version=7)]),
        )
        for save in (
            lambda text: text + "\r\n",
            lambda text: json.dumps(json.loads(text), indent=4) + "\n",
            lambda text: text.encode("utf-8-sig"),
            lambda text: text.encode("utf-16"),
        ):
            edit = self.edit(save(order(2, version=7)), save(order(2, version=3)))
            self.assertEqual(
                self.column("repaired", *edit),
                [order(1, version=3), order(2, version=3), None],
            )

    def test_edit_of_a_message_that_is_not_in_the_file(self):
        self.dump(("Unknown version", [order(1, version=7)]), ("Other", [order(2)]))
        edit = self.edit(order(9, version=7), order(9, version=3))
        self.assertEqual(self.column("repaired", *edit), [order(1, version=3), None])

    def test_broken_json(self):
        self.dump((None, ["\ufeff" + order(1), "\ufeff" + order(2)]))
        edit = self.edit("\ufeff" + order(1) + "\n", order(1) + "\n")
        self.assertEqual(self.column("offset"), [0, 0])
        self.assertEqual(self.column("repaired", *edit), [order(1), order(2)])

    def test_decoded_text_of_encoded_payloads(self):
        packed = [
            base64.b64encode(gzip.compress(quoted(n).encode())).decode() for n in (2, 3)
        ]
        self.dump(("Rejected by the shop", packed))
        repaired = self.column("repaired", *self.edit(quoted(2), order(2)))
        self.assertEqual(
            [gzip.decompress(base64.b64decode(each)).decode() for each in repaired],
            [order(2), order(3)],
        )

    def test_question(self):
        self.dump(
            ("Bad date", [order(1, due="03/03/2026"), order(2, due="04/05/2026")])
        )
        edit = self.edit(order(1, due="03/03/2026"), order(1, due="2026-03-03"))
        self.assertEqual(self.column("repaired", *edit), [None, None])
        self.assertIn(
            "--answer 2", self.diagnose(*edit, "--write-change", "fix", code=10).stdout
        )
        answers = {self.column("repaired", *edit, "--answer", n)[1] for n in "12"}
        self.assertEqual(
            answers, {order(2, due="2026-04-05"), order(2, due="2026-05-04")}
        )
        self.diagnose(*edit, "--answer", "99", code=2)

    def test_a_change_is_written_for_one_cause(self):
        self.dump((WRONG_TYPE, [quoted(2)]), (None, ["\ufeff" + order(1)]))
        self.diagnose("--write-change", "fix", code=10)
        self.assertFalse((self.program.home / "fix").exists())
        options = ("--write-change", "fix", "--filter", self.column("filter")[0])
        self.assertIn(
            "dead-letter-office plan orders-dlt", self.diagnose(*options).stderr
        )
        self.assertIn("/qty", (self.program.home / "fix").read_text())
        self.diagnose(*options, code=11)

    def test_a_queue_that_looks_like_an_option_comes_last(self):
        self.dump((WRONG_TYPE, [quoted(2)]), topic="-dash")
        printed = self.diagnose("--write-change", "fix").stderr
        self.assertRegex(printed, r"office plan --action .* -- -dash repair\.plan\n")

    def test_each_filter_selects_only_its_cause(self):
        self.dump((None, [order(1), order(2)[:-5]]))
        selected = [self.column("cause", "--filter", f) for f in self.column("filter")]
        self.assertEqual(selected, [[cause] for cause in self.column("cause")])

    def test_bad_input(self):
        self.program.run("diagnose", exit_codes=(2,))
        self.diagnose(code=8)
        self.dump((WRONG_TYPE, [quoted(2)]))
        self.diagnose("--before", "dump", code=2)
        self.diagnose("other-queue", code=10)
        self.diagnose("--schema", self.file("bad", order(1)), code=8)
        self.file("bad", order(1) + '\n{"a":}')
        self.assertIn("line 2", self.diagnose("--healthy", "bad", code=8).stderr)
        self.file("dump", (self.program.home / "dump").read_text() + '{"topic":')
        self.assertIn("/qty", self.diagnose(code=6).stdout)


if __name__ == "__main__":
    unittest.main()
