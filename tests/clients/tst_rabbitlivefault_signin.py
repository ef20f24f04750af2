# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""RabbitMQ behind nginx, and with passwords and OAuth tokens from a command.

These use the default vhost and change the login backends, so they need a server to themselves.
"""

import base64
import shlex
import sys
import unittest

import pika
from nginx_server import Gateway
from rabbit_case import RabbitCase, bodies, numbered, records
from rabbit_vhost import wait_for
from secret_script import SecretScript

SIGNING_KEY = "a-signing-key-for-this-test-only-"
TOKEN_SECONDS = 6
PRINT_TOKEN = f"""
import base64, hmac, json, time
encode = lambda data: base64.urlsafe_b64encode(data).rstrip(b"=")
scope = ["rabbitmq." + right for right in ("read:*/*", "write:*/*", "configure:*/*", "tag:management")]
claims = dict(sub="ann", aud="rabbitmq", scope=scope, exp=int(time.time()) + {TOKEN_SECONDS})
signed = b".".join(encode(json.dumps(part).encode()) for part in (dict(alg="HS256", kid="test"), claims))
print((signed + b"." + encode(hmac.digest(b"{SIGNING_KEY}", signed, "sha256"))).decode())
"""


class SignInTest(RabbitCase):
    def save(self, url=None, **options):
        self.program.save_connection(
            id="rabbit",
            name="rabbit",
            kind="rabbitmq",
            url=url or self.rabbit.url,
            credential="user-login",
            user=self.rabbit.user,
            environment="development",
            options={"managementUrl": self.rabbit.management_url} | options,
        )

    def assert_redriven(self, count):
        self.assertEqual(self.rabbit.bodies("orders"), bodies(count))
        self.assertEqual(self.remaining(), [])

    def test_default_vhost_behind_a_gateway_that_decodes_slashes(self):
        # The gateway turns the lists of the default vhost into those of all vhosts, including this one.
        self.rabbit.declare_dlq("orders", "elsewhere.dlq")
        self.rabbit.declare_queue("orders.dlq", "stream")
        user, settings = self.rabbit.user, self.rabbit.server.settings
        self.rabbit.api(
            "PUT",
            f"users/{user}",
            {"password": self.rabbit.password, "tags": "administrator"},
        )
        self.rabbit.api(
            "PUT",
            f"permissions/%2F/{user}",
            dict.fromkeys(("configure", "write", "read"), ".*"),
        )
        login = pika.PlainCredentials(user, self.rabbit.password)
        address = pika.ConnectionParameters(
            settings["host"], settings["amqpPort"], "/", login, heartbeat=0
        )
        channel = self.enterContext(pika.BlockingConnection(address)).channel()
        route = {
            "x-dead-letter-exchange": "",
            "x-dead-letter-routing-key": "orders.dlq",
        }
        for queue, arguments in (
            ("orders.dlq", {"x-queue-type": "quorum"}),
            ("orders", route),
        ):
            channel.queue_declare(queue, durable=True, arguments=arguments)
            self.addCleanup(channel.queue_delete, queue)
        channel.confirm_delivery()
        for body in bodies(3):
            channel.basic_publish("", "orders", body)
            channel.basic_reject(
                channel.basic_get("orders")[0].delivery_tag, requeue=False
            )

        def is_reported():
            shown = self.rabbit.api("GET", "queues/%2F/orders.dlq")
            return shown.get("messages") == 3 and "delivery_limit" in shown

        wait_for(is_reported, "the statistics")
        gateway = self.enterContext(Gateway(self.rabbit.management_url))
        self.save(
            self.rabbit.url.removesuffix(self.rabbit.name),
            managementUrl=f"{gateway.url}/open",
        )

        listed = records(self.program.run("queues", "--json").stdout)
        self.assertEqual(
            {each["queue"] for each in listed if "queue" in each},
            {"orders", "orders.dlq"},
        )
        self.program.run("list", "elsewhere.dlq", exit_codes=(10,))
        purge = self.program.run(
            "purge",
            "orders.dlq",
            "--reason=test",
            "--yes",
            "--allow=broker-purge",
            exit_codes=(5,),
        )
        self.assertIn("decodes the slash", purge.stdout + purge.stderr)
        self.redrive()
        self.assertEqual(
            [channel.basic_get("orders", True)[2] for _ in range(4)], [*bodies(3), None]
        )
        self.assertIsNone(channel.basic_get("orders.dlq")[0])

    def test_expired_sign_in_pauses_a_run(self):
        gateway = self.enterContext(
            Gateway(self.rabbit.management_url, "302 OTHER/login")
        )
        gateway.sign_in("session-value")
        self.save(managementUrl=f"{gateway.url}/session", secretHeaders="Cookie")
        self.program.env["DLO_HEADER_COOKIE"] = "session=session-value"
        self.fail_in_orders(numbered(100))
        self.plan()
        run = self.program.start("redrive", "plan.jsonl", "--run", "--rate", "2")
        wait_for(lambda: self.rabbit.ready("orders"), "the first copy")
        gateway.expire("session-value")
        self.assertIn("asks for a sign-in", run.communicate(timeout=120)[0])
        self.assertEqual(run.returncode, 4)
        gateway.sign_in("session-value")
        self.program.run("resume", "1", "--rate", "1000")
        self.assert_redriven(100)

    def test_changed_password_is_fetched_once_for_both_ports(self):
        self.fail_in_orders(numbered(3))
        self.plan()
        script = SecretScript(self.program, "outdated", self.rabbit.password)
        del self.program.env["DLO_PASSWORD"]
        self.save(secretCommand=script.command)
        self.execute()
        self.assertEqual(script.runs, 2)
        self.assert_redriven(3)

        script = SecretScript(self.program, "outdated")
        self.program.run("queues", exit_codes=(4,))
        self.assertEqual(script.runs, 2)

    def test_run_outlasts_its_oauth_token(self):
        backends = "application:set_env(rabbit, auth_backends, [rabbit_auth_backend_internal%s])"
        key = base64.urlsafe_b64encode(SIGNING_KEY.encode()).decode()
        self.addCleanup(self.rabbit.server.evaluate, backends % "")
        self.rabbit.server.evaluate(f"""
            {{ok, _}} = application:ensure_all_started(rabbitmq_auth_backend_oauth2),
            Key = #{{<<"kty">> => <<"oct">>, <<"alg">> => <<"HS256">>, <<"k">> => <<"{key}">>}},
            application:set_env(rabbitmq_auth_backend_oauth2, resource_server_id, <<"rabbitmq">>),
            application:set_env(rabbitmq_auth_backend_oauth2, key_config, [{{signing_keys, #{{<<"test">> => {{map, Key}}}}}}]),
            {backends % ", rabbit_auth_backend_oauth2"}""")
        count = 2 * (TOKEN_SECONDS + 3)
        self.fail_in_orders(numbered(count))
        self.plan()
        del self.program.env["DLO_PASSWORD"]
        self.save(secretCommand=shlex.join([sys.executable, "-c", PRINT_TOKEN]))
        self.execute("--rate", "2")
        self.assert_redriven(count)


if __name__ == "__main__":
    unittest.main()
