# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A company's client.properties, with stores from keytool and openssl, on the real Kafka."""

import base64
import http.server
import json
import shlex
import shutil
import ssl
import threading
import time
import unittest
import urllib.parse

from java_case import JavaClientCase
from local_server import run

KEYTOOL = "keytool -J-XX:TieredStopAtLevel=1 -noprompt"
CERTIFY = "openssl req -x509 -noenc -newkey ec -pkeyopt ec_paramgen_curve:P-256"
CLIENT = "ssl.certificate.location=client.pem\nssl.key.location=client.key"
FILE = ("--client-config", "client.properties")
FAILED = range(1, 20)


class Properties(JavaClientCase):
    def setUp(self):
        super().setUp()
        self.home = self.program.home
        for file in self.kafka.folder.iterdir():
            if file.suffix in (".pem", ".key"):
                shutil.copy(file, self.home)
        self.source, self.dlq = self.create("orders", "orders-dlt", partitions=1)
        origin = {"name": "kafka_dlt-original-topic", "value": self.source.encode()}
        record = {"partition": 0, "key": b"k", "value": b"parcel", "headers": [origin]}
        self.kafka.produce(self.dlq, [record])

    def tool(self, command):
        run(*shlex.split(command), cwd=self.home)

    def configure(self, *lines, sasl=False):
        port = self.kafka.settings["saslPort" if sasl else "mutualTlsPort"]
        head = (
            f"bootstrap.servers=127.0.0.1:{port}",
            f"security.protocol={'SASL_SSL' if sasl else 'SSL'}",
        )
        (self.home / "client.properties").write_text("\n".join(head + lines))

    def inline(self, name, line_end=" \\\n  "):
        return line_end.join((self.home / name).read_text().splitlines())

    def assert_lists(self, connection=FILE):
        result = self.program.run("list", self.dlq, "--json", *connection)
        self.assertIn('"0:0"', result.stdout)
        self.assertNotIn("Ignored", result.stdout + result.stderr)

    def refusal(self, *more):
        return self.program.run(
            "list", self.dlq, *FILE, *more, exit_codes=FAILED
        ).stderr

    def assert_saved_connection_lists(self, **secrets):
        added = self.program.run("connections", "add", "company", *FILE)
        (self.home / "client.properties").unlink()
        saved = next(self.home.rglob("connections.json")).read_text()
        self.assertNotIn("PRIVATE KEY", saved)
        for variable, secret in secrets.items():
            self.assertIn(variable, added.stderr)
            self.assertNotIn(secret, saved)
        self.program.env |= secrets
        self.assert_lists(("--connection", "company"))

    def serve(self, status, body, tls=None):
        """Returns the URL, and a list that gets each POST's Authorization header and form."""
        requests = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                form = self.rfile.read(int(self.headers["Content-Length"])).decode()
                requests.append(
                    (self.headers["Authorization"], dict(urllib.parse.parse_qsl(form)))
                )
                self.send_response(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body.encode())

            def log_message(self, *_):
                pass

        server = self.enterContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        )
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        return (
            f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}",
            requests,
        )

    def test_one_jks_with_an_intermediate_and_a_key_password(self):
        user = self.kafka.settings["certificateUser"]
        self.tool(
            f"{CERTIFY} -subj /CN=Issuer -CA ca.pem -CAkey ca.key -keyout i.key -out i.pem"
        )
        self.tool(
            f"{CERTIFY} -subj /CN={user} -CA i.pem -CAkey i.key -keyout u.key -out u.pem"
        )
        self.tool(
            "openssl pkcs12 -export -in u.pem -inkey u.key -certfile i.pem -name u -out u.p12 -passout pass:exported"
        )
        self.tool(
            f"{KEYTOOL} -importkeystore -srckeystore u.p12 -srcstorepass exported -srcalias u "
            "-destkeystore store -deststoretype JKS -deststorepass store-secret -destkeypass key-secret"
        )
        self.tool(
            f"{KEYTOOL} -importcert -file ca.pem -keystore store -storepass store-secret"
        )
        stores = (
            "ssl.truststore.location=store",
            "ssl.keystore.location=store",
            "ssl.keystore.password=store-secret",
        )
        self.configure(*stores)
        self.assertIn("key password is missing", self.refusal())
        self.configure(*stores, "ssl.key.password=key-secret")
        self.assert_saved_connection_lists(
            DLO_KEYSTORE_PASSWORD="store-secret", DLO_KEY_PASSWORD="key-secret"
        )
        saved = ("--connection", "company")
        self.program.run("plan", self.dlq, "plan", "--action", "republish", *saved)
        self.program.run("redrive", "plan", "--run", *saved)
        self.assertEqual(self.copies(self.source), [(0, b"k", b"parcel", [])])

    def test_old_pkcs12_needs_no_openssl_module(self):
        export = "openssl pkcs12 -export -legacy -passout pass:store-secret"
        self.tool(f"{export} -nokeys -in ca.pem -out trust.jks")
        self.tool(f"{export} -in client.pem -inkey client.key -out key.jks")
        self.program.env["OPENSSL_MODULES"] = str(self.home)
        stores = [
            f"ssl.{s}store.location={s}.jks\nssl.{s}store.password=store-secret"
            for s in ("trust", "key")
        ]
        self.configure(*stores)
        self.assert_lists()
        self.configure(*stores, "ssl.truststore.password=password")
        self.assertIn("trust store password is wrong", self.refusal())

    def test_inline_pem(self):
        self.configure(
            "ssl.ca.pem=" + self.inline("ca.pem", "\\n"),
            "ssl.certificate.pem=" + self.inline("client.pem", "\\n"),
            "ssl.key.pem=" + self.inline("client.key", "\\n"),
        )
        self.assert_lists()
        password = self.kafka.settings["password"]
        self.configure(
            "ssl.keystore.type=PEM",
            "ssl.truststore.certificates=" + self.inline("ca.pem"),
            "ssl.keystore.certificate.chain="
            + self.inline("client.pem")
            + self.inline("client.key"),
            "ssl.keystore.key=" + self.inline("client-encrypted.key"),
            f"ssl.key.password={password}",
        )
        self.assert_lists()
        self.assert_saved_connection_lists(
            DLO_KEY_PEM=self.inline("client-encrypted.key", "\n"),
            DLO_KEY_PASSWORD=password,
        )

    def test_a_trusted_intermediate_needs_no_root(self):
        reissue = "openssl req -x509 -subj '/CN=Test CA' -CA other-ca.pem -CAkey other-ca.key -out trusted.pem"
        self.configure("ssl.truststore.location=trusted.pem", CLIENT)
        self.tool(f"{reissue} -key ca.key")
        self.assert_lists()
        other_name = f"localhost:{self.kafka.settings['mutualTlsPort']}"
        self.assertIn("hostname mismatch", self.refusal("--url", other_name))
        self.tool(f"{reissue} -key client.key -addext subjectKeyIdentifier=none")
        self.assertIn("certificate signature failure", self.refusal())

    def test_strimzi_oauth_with_its_own_trust_store(self):
        now = int(time.time())
        claims = {"sub": self.kafka.settings["user"], "iat": now - 5, "exp": now + 900}
        token = "".join(
            base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=")
            + "."
            for part in ({"alg": "none"}, claims)
        )
        self.tool(
            f"{CERTIFY} -subj /CN=idp -addext subjectAltName=IP:127.0.0.1 "
            "-CA other-ca.pem -CAkey other-ca.key -keyout idp.key -out idp.pem"
        )
        self.tool(
            "openssl pkcs12 -export -nokeys -in other-ca.pem -out idp.p12 -passout pass:idp-secret"
        )
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.home / "idp.pem", self.home / "idp.key")
        url, requests = self.serve(200, json.dumps({"access_token": token}), tls)
        login = (
            "ssl.ca.location=ca.pem\nsasl.mechanism=OAUTHBEARER\n"
            "sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
        )
        self.configure(f'{login} oauth.access.token="{token}";', sasl=True)
        self.assert_lists()
        self.configure(
            f'{login} oauth.client.id="app" oauth.client.secret="app-secret" oauth.token.endpoint.uri="{url}" '
            'oauth.scope="read" oauth.audience="kafka" oauth.ssl.truststore.location="idp.p12" '
            'oauth.ssl.truststore.password="idp-secret" oauth.ssl.truststore.type="PKCS12";',
            sasl=True,
        )
        self.assert_lists()
        form = {
            "grant_type": "client_credentials",
            "scope": "read",
            "audience": "kafka",
        }
        self.assertEqual(
            requests, [("Basic " + base64.b64encode(b"app:app-secret").decode(), form)]
        )
        self.assert_saved_connection_lists(
            DLO_PASSWORD="app-secret", DLO_TOKEN_TRUSTSTORE_PASSWORD="idp-secret"
        )

    def test_a_refused_role_does_not_fall_back_to_the_default_identity(self):
        url, requests = self.serve(
            403,
            "<Error><Code>AccessDenied</Code><Message>not this role</Message></Error>",
        )
        self.program.env |= {
            "AWS_ENDPOINT_URL": url,
            "AWS_REGION": "eu-west-1",
            "AWS_ACCESS_KEY_ID": "AKIDBASE",
            "AWS_SECRET_ACCESS_KEY": "base-secret",
        }
        role = "arn:aws:iam::123456789012:role/support"
        self.configure(
            "ssl.ca.location=ca.pem\nsasl.mechanism=AWS_MSK_IAM",
            f'sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required awsRoleArn="{role}" '
            'awsRoleSessionName="ann" awsRoleExternalId="x1" awsStsRegion="us-west-2";',
            sasl=True,
        )
        self.assertIn("not this role", self.refusal())
        signature, form = requests[0]
        self.assertRegex(signature, r"Credential=AKIDBASE/\d+/us-west-2/sts/")
        self.assertEqual(
            [form[name] for name in ("RoleArn", "RoleSessionName", "ExternalId")],
            [role, "ann", "x1"],
        )


if __name__ == "__main__":
    unittest.main()
