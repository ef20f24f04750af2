# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the members of a team share, and what they do not, on a real Queen and PostgreSQL."""

import base64
import json
import os
import shutil
import unittest
from concurrent.futures import ThreadPoolExecutor

from consumer_case import TIMEOUT, ProgramCase, records
from dropping_link import DroppingLink
from encrypted_orders import KEY, SECRET, Envelope
from local_server import ServerError
from program import Program
from queen_server import Server
from queen_tenant import Tenant
from team_server import DAY, NIGHT, TLS_HOST, team_server

ADDRESS, AMOUNT = "Rosenweg", 73_914_862  # in every payload


def setUpModule():
    TeamCase.team = unittest.enterModuleContext(team_server(tls=True))


def order_id(n):
    return f"ORD-{1000 + n}"


def order(n):
    return {"orderId": order_id(n), "version": 7, "street": ADDRESS, "cents": AMOUNT}


def codes(done, kind="warning"):
    """Of the findings or the error of a command with --json."""
    return [each[kind]["code"] for each in records(done.stderr) if kind in each]


class TeamCase(ProgramCase):
    def setUp(self):
        self.team.reset()
        self.queen = self.enterContext(Tenant())
        self.queen.configure("orders", {"dedupWindowSeconds": 0})
        self.connection = self.address(self.queen.server.settings["port"])
        self.day, self.night = Program(self), Program(self)
        self.day.env |= self.team.environment(DAY)
        self.night.env |= self.team.environment(NIGHT)

    def address(self, port):
        tenant = f"tenant={self.queen.id}"
        return ("--url", f"http://127.0.0.1:{port}", "--option", tenant)

    def join_both(self):
        """At the same time, so that both find an empty database."""
        with ThreadPoolExecutor() as pool:
            list(pool.map(self.team.join, (self.day, self.night), (DAY, NIGHT)))

    def fill(self, count, queen=None):
        messages = [(f"t{n}", json.dumps(order(n))) for n in range(count)]
        (queen or self.queen).dead_letter("orders", "p", messages)

    def arrived(self, queen=None):
        copies = (queen or self.queen).arrived("orders")
        return [json.loads(each["data"])["orderId"] for each in copies]

    def redrive_words(self, *options, via=None, action="republish"):
        words = ("redrive", "--queue", "orders", "--action", action, "--run", "--json")
        return (*words, "--unpaced", *options, *(via or self.connection))

    def redrive(self, member, *options, code=0, **how):
        return member.run(*self.redrive_words(*options, **how), exit_codes=(code,))

    def hold_redrive(self, member, n, *options):
        """Starts a redrive, and returns it and its link when that holds the copy of order n."""
        link = self.enterContext(DroppingLink(0))
        self.held = self.address(link.to(self.queen.server.settings["port"]))
        link.hold_at(order_id(n).encode())
        process = member.start(*self.redrive_words(*options, via=self.held))
        self.assertTrue(link.reached.wait(TIMEOUT))
        return process, link

    def kill_redrive(self, member, n, *options):
        """The copy of order n is lost on the way."""
        process, link = self.hold_redrive(member, n, *options)
        process.kill()
        process.wait()
        link.cut()
        link.restore()

    def rows(self, member, *words):
        return records(member.run(*words, "--json").stdout)

    def history(self, member):
        rows = self.rows(member, "journal")
        return sorted(
            (row["name"], row["who"]) for row in rows if row["step"] == "done"
        )

    def findings(self, done):
        """The codes with which messages were left out."""
        return {
            row["code"]
            for row in records(done.stdout)
            if row.get("outcome") == "skipped"
        }


class History(TeamCase):
    def test_a_colleagues_redrive_and_delete_are_found(self):
        self.fill(3)
        self.join_both()
        self.redrive(self.day, "--id", order_id(0))
        self.queen.drain("orders", "p", "billing", "")
        self.day.run("verify", "--wait", "60", *self.connection)
        reason = "Cancelled by phone"
        self.redrive(self.day, "--id", order_id(1), "--reason", reason, action="delete")

        (self.night.home / "ids").write_text("\n".join(map(order_id, range(3))))
        found = self.rows(self.night, "find", "--values", "ids", *self.connection)
        self.assertEqual(
            [(row["state"], row["who"], row["reason"] or None) for row in found],
            [("redriven", DAY, None), ("deleted", DAY, reason), ("open", None, None)],
        )
        self.assertEqual(found[0]["verification"], "held")
        delete, redrive = self.rows(self.night, "runs")
        self.assertEqual(
            [
                (row["action"], row["who"], row["counts"]["done"])
                for row in (redrive, delete)
            ],
            [("republish", DAY, 1), ("remove", DAY, 1)],
        )
        self.assertEqual(redrive["verification"]["state"], "held")
        delete, redrive = self.rows(self.night, "journal")
        self.assertEqual(
            [(row["name"], row["who"], row["step"]) for row in (redrive, delete)],
            [(order_id(0), DAY, "done"), (order_id(1), DAY, "done")],
        )
        self.assertEqual(delete["note"], reason)

    def test_earlier_history_is_shared_on_request_and_once(self):
        self.fill(2)
        self.redrive(self.day)
        self.join_both()
        self.assertEqual(self.history(self.night), [])
        self.day.run("team", "upload")
        self.day.run("team", "upload")
        self.assertEqual(self.history(self.night), [(order_id(n), DAY) for n in (0, 1)])

    def test_a_fix_does_not_meet_a_colleagues_result(self):
        self.fill(1)
        self.join_both()
        patch = [{"op": "add", "path": "/items/-", "value": "voucher"}]
        self.queen.dead_letter(
            "orders", "q", [("t9", json.dumps(order(9) | {"items": []}))]
        )
        for member in (self.day, self.night):
            (member.home / "fix.json").write_text(json.dumps(patch))
        fix = ("--json-patch", "fix.json", "--id", order_id(9))
        self.redrive(self.day, *fix)
        self.queen.drain("orders", "q", "billing", "Still broken")

        refused = self.redrive(self.night, *fix, code=5)
        self.assertRegex(refused.stdout, "change(d)?-twice")
        copies = [json.loads(each["data"]) for each in self.queen.arrived("orders")]
        self.assertEqual([each["items"] for each in copies], [["voucher"]])

    def test_another_broker_with_the_same_names_is_separate(self):
        server = Server.create(self.day.home / "other", os.getpid())
        self.addCleanup(server.remove)
        # With the same tenant, only the identity tells them apart.
        other = self.enterContext(Tenant(server, self.queen.id))
        elsewhere = self.address(server.settings["port"])
        for queen in (self.queen, other):
            self.fill(3, queen)
        self.join_both()
        self.redrive(self.day, "--id", order_id(0))
        self.hold_redrive(self.day, 1)

        [found] = self.rows(self.night, "find", order_id(0), *elsewhere)
        self.assertEqual((found["state"], found["others"]), ("open", []))
        self.redrive(self.night, via=elsewhere)
        self.assertEqual(self.arrived(other), [order_id(n) for n in range(3)])


class Claims(TeamCase):
    def test_a_killed_members_claims_stay_until_it_returns(self):
        self.fill(3)
        self.join_both()
        self.kill_redrive(self.day, 0, "--rate", "1")
        sending = self.redrive(self.night, code=5)
        self.assertEqual(self.findings(sending), {"colleague-sending"})
        self.team.age_heartbeats()
        unfinished = self.redrive(self.night, code=5)
        self.assertEqual(self.findings(unfinished), {"colleague-unfinished"})
        self.assertEqual(self.arrived(), [])

        # What it had not begun is free again. An unknown outcome is not.
        journal = self.day.run("journal", "--unfinished", "--json", exit_codes=(7,))
        unknown = {row["name"] for row in records(journal.stdout)}
        self.assertIn(order_id(0), unknown)
        self.assertNotIn(order_id(2), unknown)
        rest = self.redrive(self.night, code=6)
        self.assertEqual(self.findings(rest), {"colleague-unfinished"})
        everything = [order_id(n) for n in range(3)]
        self.assertEqual(set(self.arrived()), set(everything) - unknown)

        self.redrive(self.night, "--allow", "colleague-unfinished")
        self.assertCountEqual(self.arrived(), everything)
        self.assertEqual(self.queen.dead_ids("orders"), [])

    def test_who_was_taken_over_does_not_send_too(self):
        self.fill(3)
        self.join_both()
        self.kill_redrive(self.day, 0)
        self.team.age_heartbeats()
        self.redrive(self.night, "--allow", "colleague-unfinished")
        self.day.run("resume", "1", *self.held, exit_codes=(0, 6, 7))
        self.assertEqual(self.arrived(), [order_id(n) for n in range(3)])

    def test_a_running_colleague_cannot_be_taken_over(self):
        self.fill(2)
        self.join_both()
        process, link = self.hold_redrive(self.day, 0)
        self.redrive(self.night, "--allow", "colleague-unfinished", code=5)
        link.released.set()
        process.communicate()
        self.assertEqual(self.arrived(), [order_id(0), order_id(1)])

    def test_a_copied_data_folder_is_another_member(self):
        self.fill(3)
        self.team.join(self.day, DAY)
        self.redrive(self.day, "--id", order_id(0))
        copy = Program(self)
        copy.env |= self.team.environment(DAY)
        shutil.copytree(self.day.home, copy.home, dirs_exist_ok=True)

        process, link = self.hold_redrive(self.day, 1, "--id", order_id(1))
        both = self.redrive(copy, code=6)
        self.assertEqual(self.findings(both), {"colleague-sending"})
        link.released.set()
        process.communicate()
        self.assertCountEqual(self.arrived(), map(order_id, range(3)))
        self.team.join(self.night, NIGHT)
        for member in (self.night, copy):
            names = [name for name, _ in self.history(member)]
            self.assertEqual(names, [order_id(n) for n in range(3)])


class Outage(TeamCase):
    def test_reading_warns_and_sending_needs_consent(self):
        self.fill(2)
        self.join_both()
        self.redrive(self.day, "--id", order_id(0))
        self.assertEqual(self.history(self.night), [(order_id(0), DAY)])
        self.team.crash()

        find = self.night.run("find", order_id(0), "--json", *self.connection)
        self.assertEqual(records(find.stdout)[0]["who"], DAY)
        self.assertIn("team-unreachable", codes(find))
        self.assertRegex(find.stderr, r"known up to \d+ minute")
        refused = self.redrive(self.night, code=5)
        self.assertEqual(self.findings(refused), {"team-unreachable"})
        self.assertEqual(self.arrived(), [order_id(0)])
        allowed = self.redrive(self.night, "--allow", "team-unreachable")
        self.assertIn("team-behind", codes(allowed))
        self.assertEqual(self.arrived(), [order_id(0), order_id(1)])

    def test_the_outbox_survives_a_kill_and_an_outage(self):
        self.fill(4)
        self.join_both()
        self.team.crash()
        allow = ("--allow", "team-unreachable")
        self.redrive(self.day, "--id", order_id(0), *allow)
        process, _ = self.hold_redrive(self.day, 3, "--rate", "2", *allow)
        for line in process.stdout:
            if '"outcome":"done"' in line:
                break
        process.kill()
        process.wait()
        self.team.start()
        self.assertEqual(self.history(self.night), [])

        done = [(name, DAY) for name, _ in self.history(self.day)]
        self.assertEqual(done[:2], [(order_id(0), DAY), (order_id(1), DAY)])
        self.team.crash()
        self.team.start()
        self.assertEqual(self.history(self.night), done)


class Privacy(TeamCase):
    def test_the_database_has_no_payloads_or_secrets(self):
        token = self.queen.server.token("admin")
        self.day.env |= {"DLO_TOKEN": token, "DLO_DECRYPTION_KEYS": KEY.hex()}
        self.fill(2)
        plain = json.dumps({"orderId": f"{SECRET}-1", "version": 7}).encode()
        sealed = Envelope("iv data").seal(plain).decode()
        self.queen.dead_letter("orders", "q", [("t9", sealed)])
        self.day.run("connections", "add", "Shop", *self.connection)
        self.queen.configure("invoices", {})
        self.day.run("decoders", "invoices", "codec", "--codec", "cat private-codec")
        self.join_both()
        saved = ("--connection", "Shop")
        (self.day.home / "fix.json").write_text('{"version": 3}')
        self.redrive(
            self.day, "--id", "t0", "--reason", "Test", action="delete", via=saved
        )
        for each in ("t1", "t9"):
            self.redrive(self.day, "--id", each, "--merge-patch", "fix.json", via=saved)
        self.assertEqual(len(self.rows(self.night, "journal")), 3)

        dump = self.team.database.dump()
        self.assertIn(order_id(1), dump)
        hidden = [ADDRESS, str(AMOUNT), SECRET, json.loads(sealed)["data"][:16]]
        hidden += [token, KEY.hex(), "private-codec", *self.team.passwords.values()]
        for text in hidden:
            data = text.encode()
            forms = [text, data.hex()]
            forms += [base64.b64encode(data[at : at + 6]).decode() for at in range(3)]
            self.assertEqual([form for form in forms if form in dump], [], text)

    def test_an_offered_connection_has_no_secret_or_command(self):
        self.fill(1)
        marker = self.day.home / "ran"
        command = self.day.home / "print-token"
        command.write_text(f"#!/bin/sh\ntouch {marker}\necho private-token\n")
        command.chmod(0o700)
        option = ("--option", f"secretCommand={command}", "--credential", "token")
        self.day.run("connections", "add", "Shop", *self.connection, *option)
        self.join_both()
        self.day.run("list", "orders")
        marker.unlink()

        [status] = self.rows(self.night, "team", "status")
        self.assertEqual(
            [(o["name"], o["who"]) for o in status["offers"]], [("Shop", DAY)]
        )
        self.assertEqual(self.rows(self.night, "connections"), [])
        self.night.run("team", "accept", "Shop")
        self.night.env["DLO_TOKEN"] = self.queen.server.token("admin")
        self.assertEqual(len(self.rows(self.night, "list", "orders")), 1)
        self.assertFalse(marker.exists())
        [file] = self.night.home.rglob("connections.json")
        for text in (file.read_text(), self.team.database.dump()):
            self.assertNotRegex(text, "print-token|private-token")


class Database(TeamCase):
    def refusal(self, member, url, code):
        done = member.run("team", "join", url, "--json", exit_codes=(code,))
        self.assertEqual(list(member.home.rglob("team.json")), [])
        return records(done.stderr)[-1]["error"]

    def test_events_cannot_be_changed(self):
        self.fill(1)
        self.team.join(self.day, DAY)
        self.redrive(self.day)
        events = self.team.query("SELECT * FROM dlo.events ORDER BY seq")
        self.assertTrue(events)
        for change in (
            "UPDATE dlo.events SET who = 'x'",
            "DELETE FROM dlo.events",
            "TRUNCATE dlo.events",
        ):
            with self.assertRaisesRegex(ServerError, "can only be added"):
                self.team.query(
                    f"""SET SESSION AUTHORIZATION :"role"; {change}""", role=NIGHT
                )
        self.assertEqual(
            self.team.query("SELECT * FROM dlo.events ORDER BY seq"), events
        )

    def test_a_newer_schema_is_refused(self):
        self.fill(1)
        self.team.join(self.day, DAY)
        self.team.query("UPDATE dlo.team SET version = version + 1")
        error = self.refusal(self.night, self.team.url(NIGHT), 5)
        self.assertIn("Upgrade the program", error["message"])
        self.assertIn("Upgrade the program", self.redrive(self.day, code=5).stderr)
        self.assertEqual(self.arrived(), [])

    def test_a_role_outside_the_team_is_told_what_it_lacks(self):
        self.team.add_role("guest", is_member=False)
        self.night.env |= self.team.environment("guest")
        advice = "guest must be a member of the role support"
        url = self.team.url("guest")
        self.assertIn(advice, self.refusal(self.night, url, 4)["message"])
        self.team.join(self.day, DAY)  # and again once the tables exist
        self.assertIn(advice, self.refusal(self.night, url, 4)["message"])
        self.assertEqual(
            self.refusal(self.night, self.team.url(NIGHT), 4)["code"], "team-password"
        )

    def test_tls_is_verified(self):
        def url(host, ca):
            return f"{self.team.url(DAY, host=host)}?sslrootcert={self.team.certificates / ca}"

        for wrong in (url(TLS_HOST, "other-ca.pem"), url("127.0.0.1", "ca.pem")):
            self.assertEqual(self.refusal(self.day, wrong, 3)["code"], "team-tls")
        self.day.run("team", "join", url(TLS_HOST, "ca.pem"))
        self.assertTrue(self.rows(self.day, "team", "status")[0]["reachable"])


if __name__ == "__main__":
    unittest.main()
