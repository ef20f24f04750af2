// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "awsmachine.h"
#include "brokers/sqs/awserrortext.h"
#include "brokers/sqs/sqslink.h"
#include "support/await.h"
#include "support/system.h"

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::aws;

namespace {

using Variables = QMap<QString, QString>;

QByteArray printsKeys(const QByteArray &id, const QByteArray &more = {})
{
    return "echo '{\"Version\":1,\"AccessKeyId\":\"" + id + "\",\"SecretAccessKey\":\"hush\"" + more + "}'";
}

QByteArray idOf(const Result<AwsKeys> &keys)
{
    return keys ? keys->accessKeyId : keys.error().code.text().toUtf8();
}

} // namespace

//! credential_process and the AWS CLI, which is a script here.
class TestAwsSignIn : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void commandIsSplitWithoutAShell();
    void processFailures_data();
    void processFailures();
    void processIsRunAgainBeforeExpiry();
    void failureIsNotCached();
    void processTimesOut();
    void closeEndsTheProcess();
    void recursionIsRefused();
    void precedence_data();
    void precedence();
    void cliFailures_data();
    void cliFailures();
    void rotatedKeysAreUsedAtOnce();
};

void TestAwsSignIn::commandIsSplitWithoutAShell()
{
    DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
    Machine machine;
    machine.script(u"my tool"_s, "printf '[%s]' \"$@\" > arguments\n" + printsKeys("PROCESS"));
    machine.write(u"config"_s, "[default]\ncredential_process = \"my tool\" 'a b' c\\ d \"e\\\"\\f\" '' $HOME ~ ; > x");
    const auto credentials = machine.credentials();
    QCOMPARE(idOf(await(credentials->keys())), "PROCESS");
    QCOMPARE(machine.read(u"arguments"_s), "[a b][c d][e\"\\f][][$HOME][~][;][>][x]");
    QCOMPARE(credentials->sourceName(), u"custom-process (default)"_s);
}

void TestAwsSignIn::processFailures_data()
{
    QTest::addColumn<QByteArray>("script");
    QTest::addColumn<QString>("code");
    QTest::addColumn<QString>("says");
    const QString invalid = u"credential-process-output"_s;
    QTest::newRow("exit code") << printsKeys("A") + "; echo vault is locked >&2; exit 3" << "credential-process-failed"
                               << "vault is locked";
    QTest::newRow("crash") << "kill -9 $$"_ba << "credential-process-failed" << "failed";
    QTest::newRow("prompt") << "read code || read code < /dev/tty || exit 1"_ba << "credential-process-failed" << "tty";
    QTest::newRow("not JSON") << "echo hush"_ba << invalid << "valid credentials";
    QTest::newRow("version") << printsKeys("A").replace(":1", ":2") << invalid << "valid credentials";
    QTest::newRow("no key ID") << printsKeys("") << invalid << "valid credentials";
    QTest::newRow("bad expiry") << printsKeys("A", ",\"Expiration\":\"soon\"") << invalid << "valid credentials";
    QTest::newRow("endless output") << "while :; do printf %4000s hush; done"_ba << invalid << "limit of 64 KiB";
    QTest::newRow("expired") << printsKeys("A", ",\"Expiration\":\"2026-09-21T14:00:00Z\"")
                             << "credential-process-expired" << "expired";
}

void TestAwsSignIn::processFailures()
{
    DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
    QFETCH(const QByteArray, script);
    QFETCH(const QString, says);
    Machine machine;
    machine.script(u"tool"_s, script);
    machine.write(u"config"_s, "[default]\ncredential_process = tool");
    const Error error = await(machine.credentials()->keys()).error_or(Error());
    QTEST(error.code.text(), "code");
    QCOMPARE(error.kind, ErrorKind::Auth);
    QVERIFY(!error.serverText.contains("hush"_L1));
    const QString text
        = explainSignIn(error, [](const QString &said) { return said; }).value_or(BrokerDescriptor::Explanation()).what;
    QVERIFY2(text.contains(says), qPrintable(text));
}

void TestAwsSignIn::processIsRunAgainBeforeExpiry()
{
    DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
    Machine machine;
    machine.write(u"config"_s, "[default]\ncredential_process = tool");
    machine.script(u"tool"_s,
                   "printf x >> runs\n" + printsKeys("FIRST", ",\"Expiration\":\"2026-09-21T16:23:20+02:00\""));
    const auto credentials = machine.credentials();
    for (const auto &[minutes, runs] : {std::pair(0, "x"), {4, "x"}, {6, "xx"}, {6, "xx"}}) {
        machine.now = start + minutes * minute;
        QCOMPARE(idOf(await(credentials->keys())), "FIRST");
        QCOMPARE(machine.read(u"runs"_s), runs);
    }
    machine.script(u"tool"_s, printsKeys("SECOND"));
    machine.now += minute;
    QCOMPARE(idOf(await(credentials->keys())), "SECOND");
}

void TestAwsSignIn::failureIsNotCached()
{
    DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
    Machine machine;
    machine.write(u"config"_s, "[profile work]\nsso_session = corp\nsso_account_id = 1\nsso_role_name = Read\n");
    const auto credentials = machine.credentials(u"work"_s);
    const auto said = [&credentials] {
        const Error error = await(credentials->keys()).error_or(Error());
        return explainSignIn(error, [](const QString &text) { return text; })
            .value_or(BrokerDescriptor::Explanation())
            .what;
    };
    QCOMPARE(said(), u"Signing in with SSO requires the AWS CLI, which was not found."_s);
    machine.script(u"aws"_s, "echo 'Token has expired and refresh failed' >&2; exit 255");
    QCOMPARE(said(), u"The AWS CLI could not sign in with SSO. Token has expired and refresh failed"_s);
    machine.script(u"aws"_s, printsKeys("SSO"));
    QCOMPARE(idOf(await(credentials->keys())), "SSO");
}

void TestAwsSignIn::processTimesOut()
{
    DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
    Machine machine;
    machine.script(u"tool"_s, "/bin/sleep 600");
    AwsProcess process(machine.environment);
    process.setTimeout(std::chrono::milliseconds(50));
    const auto keys = await(process.keys({.method = AwsMethod::Process, .command = "tool"}, u"p"_s, false));
    QCOMPARE(keys.error_or(Error()).code, u"credential-process-timeout"_s);
}

void TestAwsSignIn::closeEndsTheProcess()
{
    DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
    Machine machine;
    machine.script(u"tool"_s, "/bin/sleep 600 & printf %s $! > child; wait");
    machine.write(u"config"_s, "[default]\ncredential_process = tool");
    const auto credentials = machine.credentials();
    QByteArray result;
    credentials->keys().then([&result](const Result<AwsKeys> &keys) { result = idOf(keys); });
    QTRY_VERIFY(!machine.read(u"child"_s).isEmpty());
    credentials->close();
    QCOMPARE(result, "closed");
    // A zombie has no executable.
    QTRY_VERIFY(!QFile::exists(u"/proc/%1/exe"_s.arg(QString::fromLatin1(machine.read(u"child"_s)))));
}

void TestAwsSignIn::recursionIsRefused()
{
    DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
    Machine machine;
    machine.script(u"tool"_s, "printf %s \"$DLO_AWS_PROFILE_CHAIN\" > chain\n" + printsKeys("PROCESS"));
    machine.write(u"config"_s, "[default]\ncredential_process = tool");
    QCOMPARE(idOf(await(machine.credentials()->keys())), "PROCESS");
    machine.environment.variables.insert(profileChainVariable, QString::fromUtf8(machine.read(u"chain"_s)));
    QCOMPARE(idOf(await(machine.credentials()->keys())), "credential-process-loop");
}

void TestAwsSignIn::precedence_data()
{
    QTest::addColumn<Variables>("variables");
    QTest::addColumn<QString>("profile");
    QTest::addColumn<QByteArray>("id");
    QTest::addColumn<QString>("source");
    const Variables none;
    const Variables web{{u"AWS_WEB_IDENTITY_TOKEN_FILE"_s, u"/t"_s}, {u"AWS_PROFILE"_s, u"keys"_s}};
    QTest::newRow("SSO before old keys") << none << "sso" << "CLI"_ba << "sso (sso)";
    QTest::newRow("role from SSO") << none << "from-sso" << "CLI"_ba << "assume-role (from-sso)";
    QTest::newRow("MFA") << none << "mfa" << "CLI"_ba << "assume-role (mfa)";
    QTest::newRow("role from an MFA role") << none << "chain" << "CLI"_ba << "assume-role (chain)";
    QTest::newRow("web identity") << none << "web" << "CLI"_ba << "assume-role-with-web-identity (web)";
    QTest::newRow("web identity before AWS_PROFILE") << web << "" << "CLI"_ba << "assume-role-with-web-identity";
    QTest::newRow("chosen profile before web identity")
        << web << "keys" << "FILE"_ba << "shared-credentials-file (keys)";
    QTest::newRow("login before process") << none << "login" << "CLI"_ba << "login (login)";
    QTest::newRow("process before config keys") << none << "process" << "PROCESS"_ba << "custom-process (process)";
    QTest::newRow("credential_source") << none << "ec2" << "CLI"_ba << "assume-role (ec2)";
    QTest::newRow("container") << Variables{{u"AWS_CONTAINER_CREDENTIALS_FULL_URI"_s, u"http://127.0.0.1:1"_s}} << ""
                               << "CLI"_ba << "container-role";
    QTest::newRow("instance") << none << "" << "CLI"_ba << "iam-role";
    QTest::newRow("metadata disabled") << Variables{{u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}} << ""
                                       << "no-credentials"_ba << "";
}

void TestAwsSignIn::precedence()
{
    DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
    QFETCH(const Variables, variables);
    QFETCH(const QString, profile);
    QFETCH(const QByteArray, id);
    Machine machine;
    machine.environment.variables.insert(variables);
    machine.script(u"aws"_s, "printf %s \"$*\" > arguments\n" + printsKeys("CLI"));
    machine.script(u"tool"_s, printsKeys("PROCESS"));
    machine.write(u"credentials"_s,
                  "[keys]\naws_access_key_id=FILE\naws_secret_access_key=s\n"
                  "[sso]\naws_access_key_id=OLD\naws_secret_access_key=s");
    machine.write(u"config"_s,
                  "[profile keys]\ncredential_process=tool\nlogin_session=l\n"
                  "[profile sso]\nsso_session=s\nsso_account_id=1\nsso_role_name=R\n"
                  "[profile from-sso]\nrole_arn=a\nsource_profile=sso\n"
                  "[profile mfa]\nrole_arn=a\nsource_profile=keys\nmfa_serial=m\n"
                  "[profile chain]\nrole_arn=a\nsource_profile=mfa\n"
                  "[profile web]\nrole_arn=a\nweb_identity_token_file=/t\n"
                  "[profile login]\nlogin_session=l\ncredential_process=tool\n"
                  "[profile process]\ncredential_process=tool\naws_access_key_id=CONFIG\naws_secret_access_key=s\n"
                  "[profile ec2]\nrole_arn=a\ncredential_source=Ec2InstanceMetadata\n");
    const auto credentials = machine.credentials(profile);
    QCOMPARE(idOf(await(credentials->keys())), id);
    QTEST(credentials->sourceName(), "source");
    QByteArray arguments = "configure export-credentials --format process";
    if (!profile.isEmpty())
        arguments += " --profile=" + profile.toUtf8();
    QCOMPARE(machine.read(u"arguments"_s), id == "CLI" ? arguments : QByteArray());
    QCOMPARE(machine.server.connections(), 0);
}

void TestAwsSignIn::cliFailures_data()
{
    QTest::addColumn<QByteArray>("errors"); // empty: there is no CLI
    QTest::addColumn<QString>("code");
    QTest::newRow("missing") << QByteArray() << "aws-cli-missing";
    QTest::newRow("version 1") << "aws: error: argument subcommand: Invalid choice"_ba << "aws-cli-too-old";
    QTest::newRow("MFA prompt") << "Enter MFA code for m:"_ba << "aws-cli-needs-terminal";
    QTest::newRow("other") << "Unable to retrieve credentials"_ba << "aws-cli-failed";
}

void TestAwsSignIn::cliFailures()
{
    DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
    QFETCH(const QByteArray, errors);
    Machine machine;
    if (!errors.isEmpty())
        machine.script(u"aws"_s, "echo '" + errors + "' >&2; exit 253");
    machine.write(u"config"_s,
                  "[default]\nrole_arn=a\nmfa_serial=m\nsource_profile=default\n"
                  "aws_access_key_id=A\naws_secret_access_key=s");
    const Error error = await(machine.credentials()->keys()).error_or(Error());
    QTEST(error.code.text(), "code");
    const auto text = explainSignIn(error, [](const QString &said) { return said; });
    QVERIFY(text && text->what.contains("mfa_serial"_L1));
}

void TestAwsSignIn::rotatedKeysAreUsedAtOnce()
{
    Machine machine;
    const auto link = std::make_shared<SqsLink>(
        BrokerEndpoint{.url = machine.server.url(), .credential = {.kind = CredentialKind::Ambient}},
        machine.environment);
    machine.write(u"credentials"_s, "[default]\naws_access_key_id=OLD\naws_secret_access_key=s");
    machine.answer("{}");
    QVERIFY(await(link->send({.operation = "ListQueues", .body = "{}"})));
    machine.write(u"credentials"_s, "[default]\naws_access_key_id=NEW\naws_secret_access_key=t");
    machine.answer("{\"__type\":\"com.amazon.coral.service#UnrecognizedClientException\"}", "403 X");
    machine.answer("{}");
    QVERIFY(await(link->send({.operation = "ListQueues", .body = "{}"})));
    QVERIFY(machine.server.requests().at(2).header("Authorization").contains("Credential=NEW/"));
}

QTEST_GUILESS_MAIN(TestAwsSignIn)
#include "tst_awssignin.moc"
