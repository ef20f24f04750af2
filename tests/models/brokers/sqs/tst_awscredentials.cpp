// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QProcess>

#include "awsmachine.h"
#include "support/await.h"
#include "support/savedforms.h"
#include "support/system.h"

using namespace dlo;
using namespace dlo::sqs;
using namespace dlo::test;
using namespace dlo::test::aws;
using namespace Qt::StringLiterals;

namespace {

QByteArray roleAnswer(const QByteArray &id, const QByteArray &expiration)
{
    return "<AssumeRoleResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><AssumeRoleResult><Credentials>"
           "<AccessKeyId>"
        + id + "</AccessKeyId><SecretAccessKey>secret-of-" + id
        + "</SecretAccessKey>"
          "<SessionToken>token-of-"
        + id + "</SessionToken><Expiration>" + expiration
        + "</Expiration></Credentials></AssumeRoleResult></AssumeRoleResponse>";
}

QByteArray text(const Secret &secret)
{
    return secret.reveal().toByteArray();
}

const QByteArray chainOfRoles = "[profile base]\naws_access_key_id = BASE\naws_secret_access_key = base-secret\n"
                                "region = eu-west-1\n"
                                "[profile middle]\nrole_arn = arn:aws:iam::1:role/middle\nsource_profile = base\n"
                                "[profile outer]\nrole_arn = arn:aws:iam::2:role/outer+x\nsource_profile = middle\n"
                                "external_id = a b\nrole_session_name = me\nduration_seconds = 60\n";

} // namespace

class TestAwsCredentials : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void files_data();
    void files();
    void sources_data();
    void sources();
    void keyIdWithoutSecretIsRefused();
    void refusals_data();
    void refusals();
    void regions();
    void paths();
    void tooLargeFile();
    void savedAnotherWay();
    void chainOfRolesIsTakenOn();
    void roleRefusals_data();
    void roleRefusals();
    void renewedBeforeTheyEnd();
    void keptWhileTheyLast();
    void renewedWhenRefused();
    void oneRenewalForAll();
    void closedMeanwhile();
};

void TestAwsCredentials::files_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<bool>("config");
    QTest::addColumn<QString>("section");
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("value"); // null: not there
    const auto row = [](const char *name, const char *text, bool config, const char *section, const char *key,
                        const QByteArray &value) {
        QTest::newRow(name) << QByteArray(text) << config << QString::fromLatin1(section) << QString::fromLatin1(key)
                            << value;
    };
    row("plain", "[a]\nk=v\n", false, "a", "k", "v");
    row("default", "[default]\nk = v", true, "default", "k", "v");
    row("profile", "[profile a]\nk=v", true, "a", "k", "v");
    row("quoted", "[profile \"a b\"]\nk=v", true, "a b", "k", "v");
    row("bare name in config", "[a]\nk=v", true, "a", "k", {});
    row("name with blank in credentials", "[profile a]\nk=v", false, "a", "k", {});
    row("comment lines", "# x\n[a]\n; y\nk=v\n", false, "a", "k", "v");
    row("comment behind", "[a] # x\nk=v # y\n", false, "a", "k", "v");
    row("mark inside a value", "[a]\nk=v#w;x\n", false, "a", "k", "v#w;x");
    row("equals sign in a value", "[a]\nk=v=w==\n", false, "a", "k", "v=w==");
    row("windows line ends", "[a]\r\nk=v\r\n", false, "a", "k", "v");
    row("no-break spaces", "[a]\nk\xC2\xA0=\xC2\xA0v\xC2\xA0\n", false, "a", "k", "v");
    row("case of keys", "[a]\nKey=V", false, "a", "key", "V");
    row("later one counts", "[a]\nk=1\n[a]\nk=2", false, "a", "k", "2");
    row("nested", "[a]\ns3 =\n  addressing = path\nk=v", true, "a", "k", {});
    row("nested, in a profile", "[profile a]\nsqs =\n  endpoint_url = x\nk=v", true, "a", "sqs.endpoint_url", "x");
    row("after nested", "[profile a]\nsqs =\n  endpoint_url = x\nk=v", true, "a", "k", "v");
    row("services", "[services s]\nk=v", true, "services s", "k", "v");
    row("other kind of section", "[sso-session s]\nk=v", true, "sso-session s", "k", {});
    row("no section", "k=v\n", false, "", "k", {});
    row("no end of section", "[a\nk=v\n", false, "a", "k", {});
    row("no equals sign", "[a]\nk\n", false, "a", "k", {});
    row("no name", "[profile ]\nk=v\n", true, "", "k", {});
    row("nothing", "", true, "a", "k", {});
    row("colon", "[a]\nk: v=w\n", false, "a", "k", "v=w");
    row("colon in a value", "[a]\nk = arn:aws\n", false, "a", "k", "arn:aws");
    row("all indented", "  [a]\n  j=1\n  k=v\n", false, "a", "k", "v");
    row("indented header ends a section", "[a]\n  k=1\n\n  [b]\n  k=2\n", false, "a", "k", "1");
    row("indented header begins a section", "[a]\n  k=1\n\n  [b]\n  k=2\n", false, "b", "k", "2");
    row("deeper header continues a value", "[a]\nk=1\n  [b]\n  k=2\n", false, "a", "k", "1\n[b]\nk=2");
    row("nested key is not the profile's", "[default]\n  s3 =\n    k = x\n  j=v", true, "default", "k", {});
    row("indented, after nested", "[default]\n  s3 =\n    k = x\n  j=v", true, "default", "j", "v");
    row("DEFAULT is inherited", "[DEFAULT]\nk=v\n[a]\nj=1", false, "a", "k", "v");
    row("DEFAULT is overridden", "[a]\nk=1\n[DEFAULT]\nk=v", false, "a", "k", "1");
    row("profile default replaces default", "[default]\nk=v\n[profile default]\nj=1", true, "default", "k", {});
    row("unquoted blank in a name", "[profile a b]\nk=v", true, "a b", "k", {});
    row("single quotes", "[profile\t'a b']\nk=v", true, "a b", "k", "v");
}

void TestAwsCredentials::files()
{
    QFETCH(const QByteArray, text);
    QFETCH(const bool, config);
    QFETCH(const QString, section);
    QFETCH(const QString, key);
    QFETCH(const QByteArray, value);
    const auto file = AwsFile::parse(text, config ? AwsFile::Kind::Config : AwsFile::Kind::Credentials);
    QCOMPARE(file.sections.value(section).contains(key), !value.isNull());
    QCOMPARE(file.sections.value(section).value(key), value);
}

void TestAwsCredentials::sources_data()
{
    QTest::addColumn<QMap<QString, QString>>("variables");
    QTest::addColumn<QString>("profile");
    QTest::addColumn<QByteArray>("id");
    QTest::addColumn<QByteArray>("token");
    using Variables = QMap<QString, QString>;
    const Variables keys{{u"AWS_ACCESS_KEY_ID"_s, u"ENV"_s}, {u"AWS_SECRET_ACCESS_KEY"_s, u"env-secret"_s}};
    const auto with = [](Variables variables, const QString &name, const QString &value) {
        variables.insert(name, value);
        return variables;
    };
    QTest::newRow("variables first") << keys << QString() << QByteArray("ENV") << QByteArray();
    QTest::newRow("with session token") << with(keys, u"AWS_SESSION_TOKEN"_s, u"env-token"_s) << QString()
                                        << QByteArray("ENV") << QByteArray("env-token");
    QTest::newRow("chosen profile before variables") << keys << u"both"_s << QByteArray("CREDENTIALS") << QByteArray();
    QTest::newRow("variables before AWS_PROFILE")
        << with(keys, u"AWS_PROFILE"_s, u"session"_s) << QString() << QByteArray("ENV") << QByteArray();
    QTest::newRow("variables and a profile with only a region")
        << with(keys, u"AWS_PROFILE"_s, u"region"_s) << QString() << QByteArray("ENV") << QByteArray();
    QTest::newRow("AWS_PROFILE") << Variables{{u"AWS_PROFILE"_s, u"session"_s}} << QString() << QByteArray("S")
                                 << QByteArray("s-token");
    QTest::newRow("AWS_DEFAULT_PROFILE before AWS_PROFILE")
        << Variables{{u"AWS_DEFAULT_PROFILE"_s, u"config"_s}, {u"AWS_PROFILE"_s, u"session"_s}} << QString()
        << QByteArray("CONFIG") << QByteArray();
    QTest::newRow("tilde") << Variables{{u"AWS_SHARED_CREDENTIALS_FILE"_s, u"~/.aws/credentials"_s}} << QString()
                           << QByteArray("DEFAULT") << QByteArray();
    QTest::newRow("chosen profile before AWS_PROFILE")
        << Variables{{u"AWS_PROFILE"_s, u"session"_s}} << u"both"_s << QByteArray("CREDENTIALS") << QByteArray();
    QTest::newRow("secret without a key id") << Variables{{u"AWS_SECRET_ACCESS_KEY"_s, u"env-secret"_s}} << QString()
                                             << QByteArray("DEFAULT") << QByteArray();
    QTest::newRow("default") << Variables() << QString() << QByteArray("DEFAULT") << QByteArray();
    QTest::newRow("of the config file alone") << Variables() << u"config"_s << QByteArray("CONFIG") << QByteArray();
}

void TestAwsCredentials::sources()
{
    QFETCH(const QByteArray, id);
    QFETCH(const QByteArray, token);
    QFETCH(const QString, profile);
    Machine machine;
    using Variables = QMap<QString, QString>;
    QFETCH(const Variables, variables);
    machine.environment.variables.insert(variables);
    machine.write(u"credentials"_s,
                  "[default]\naws_access_key_id=DEFAULT\naws_secret_access_key=d\n"
                  "[both]\naws_access_key_id=CREDENTIALS\naws_secret_access_key=c\n"
                  "[session]\naws_access_key_id=S\naws_secret_access_key=s\naws_session_token=s-token\n");
    machine.write(u"config"_s,
                  "[profile both]\naws_access_key_id=NOT\naws_secret_access_key=not\nregion=eu-west-3\n"
                  "aws_session_token=of-other-keys\n[profile region]\nregion=eu-west-3\n"
                  "[profile config]\naws_access_key_id=CONFIG\naws_secret_access_key=x\n");
    const auto keys = await(machine.credentials(profile)->keys());
    QVERIFY(keys.has_value());
    QCOMPARE(keys->accessKeyId, id);
    QCOMPARE(text(keys->sessionToken), token);
    QVERIFY(!keys->secretKey.isEmpty());
    QCOMPARE(machine.server.requests().size(), 0U);
}

void TestAwsCredentials::keyIdWithoutSecretIsRefused()
{
    Machine machine;
    machine.write(u"credentials"_s, "[default]\naws_access_key_id=DEFAULT\naws_secret_access_key=d\n");
    machine.environment.variables.insert(u"AWS_ACCESS_KEY_ID"_s, u"ENV"_s);
    QCOMPARE(await(machine.credentials()->keys()).error_or(Error()).code, u"environment-incomplete"_s);
}

void TestAwsCredentials::refusals_data()
{
    QTest::addColumn<QByteArray>("config");
    QTest::addColumn<QString>("profile");
    QTest::addColumn<QString>("code");
    const auto row = [](const char *name, const char *config, const char *profile, const char *code) {
        QTest::newRow(name) << QByteArray(config) << QString::fromLatin1(profile) << QString::fromLatin1(code);
    };
    row("nothing at all", "", "", "no-credentials");
    row("no such profile", "[default]\nk=v", "x", "no-such-profile");
    row("empty profile", "[profile x]\nregion=r", "x", "no-credentials");
    row("half", "[profile x]\naws_access_key_id=SECRETLOOKING", "x", "profile-incomplete");
    row("other half", "[profile x]\naws_secret_access_key=hush-hush", "x", "profile-incomplete");
    row("process",
        test::isWindows ? "[profile x]\ncredential_process=C:\\Windows\\System32\\cmd.exe /c exit"
                        : "[profile x]\ncredential_process=/bin/true",
        "x", "credential-process-output");
    row("process before keys of the config file",
        "[profile x]\ncredential_process=p\naws_access_key_id=A\naws_secret_access_key=hush", "x",
        "credential-process-start");
    row("secret swallows a section", "[profile x]\naws_access_key_id=A\naws_secret_access_key=hush\n [profile y]", "x",
        "profile-incomplete");
    row("repeated section", "[profile x]\nk=1\n[profile x]\nk=2", "x", "credentials-file-syntax");
    row("repeated key", "[profile x]\nk=1\nk=2", "x", "credentials-file-syntax");
    row("unclosed header", "[profile x]\n[profile y\naws_secret_access_key=hush", "x", "credentials-file-syntax");
    row("role without source", "[profile x]\nrole_arn=a", "x", "profile-incomplete");
    row("role with second factor", "[profile x]\nrole_arn=a\nmfa_serial=m\ncredential_source=EcsContainer", "x",
        "aws-cli-missing");
    row("role by web identity", "[profile x]\nrole_arn=a\nweb_identity_token_file=f", "x", "aws-cli-missing");
    row("role by instance", "[profile x]\nrole_arn=a\ncredential_source=Ec2InstanceMetadata", "x", "aws-cli-missing");
    row("role by empty environment", "[profile x]\nrole_arn=a\ncredential_source=Environment", "x", "no-credentials");
    row("role of itself without keys", "[profile x]\nrole_arn=a\nsource_profile=x", "x", "profile-loop");
    row("role with two sources", "[profile x]\nrole_arn=a\nsource_profile=x\ncredential_source=Environment", "x",
        "profile-incomplete");
    row("unknown credential_source", "[profile x]\nrole_arn=a\ncredential_source=Moon", "x", "profile-incomplete");
    row("unclosed quote in a command", "[profile x]\ncredential_process=p \"hush", "x", "profile-incomplete");
    row("loop", "[profile x]\nrole_arn=a\nsource_profile=y\n[profile y]\nrole_arn=b\nsource_profile=x", "x",
        "profile-loop");
    row("source missing", "[profile x]\nrole_arn=a\nsource_profile=y", "x", "no-such-profile");
    row("sso", "[profile x]\nsso_session=s\nsso_account_id=1\nsso_role_name=n", "x", "aws-cli-missing");
}

void TestAwsCredentials::refusals()
{
    QFETCH(const QByteArray, config);
    QFETCH(const QString, profile);
    QFETCH(const QString, code);
    Machine machine;
    machine.write(u"config"_s, config);
    const auto keys = await(machine.credentials(profile)->keys());
    QVERIFY(!keys.has_value());
    QCOMPARE(keys.error().kind, ErrorKind::Auth);
    QCOMPARE(keys.error().code, code);
    QCOMPARE(keys.error().component, Component::AwsSignIn);
    QVERIFY(!keys.error().mayHaveHappened);
    QVERIFY(!keys.error().serverText.contains(u"hush"_s) && !keys.error().serverText.contains(u"SECRET"_s));
}

void TestAwsCredentials::regions()
{
    Machine machine;
    machine.write(u"config"_s, "[default]\nregion=of-default\n[profile p]\nregion=of-p\n");
    QCOMPARE(machine.credentials()->region(u"given"_s), "given");
    QCOMPARE(machine.credentials()->region({}), "of-default");
    QCOMPARE(machine.credentials(u"p"_s)->region({}), "of-p");
    QCOMPARE(machine.credentials({}, {.kind = CredentialKind::AccessKey})->region({}), "");
    machine.environment.variables.insert(u"AWS_DEFAULT_REGION"_s, u"second"_s);
    QCOMPARE(machine.credentials(u"p"_s)->region({}), "second");
    machine.environment.variables.insert(u"AWS_REGION"_s, u"first"_s);
    QCOMPARE(machine.credentials(u"p"_s)->region({}), "first");
}

void TestAwsCredentials::paths()
{
    AwsEnvironment environment{.home = u"/home/x"_s};
    QCOMPARE(environment.configPath(), u"/home/x/.aws/config"_s);
    QCOMPARE(environment.credentialsPath(), u"/home/x/.aws/credentials"_s);
    environment.variables = {{u"AWS_CONFIG_FILE"_s, u"~/c"_s}, {u"AWS_SHARED_CREDENTIALS_FILE"_s, u"/s"_s}};
    QCOMPARE(environment.configPath(), u"/home/x/c"_s);
    QCOMPARE(environment.credentialsPath(), u"/s"_s);
}

void TestAwsCredentials::tooLargeFile()
{
    Machine machine;
    machine.write(u"credentials"_s, QByteArray(AwsFile::largest + 1, '#'));
    const auto keys = await(machine.credentials()->keys());
    QCOMPARE(keys.error().code, u"credentials-file"_s);
    QVERIFY(keys.error().serverText.endsWith(u"/.aws/credentials\": The input is larger than the limit of 1 MiB."_s));
}

void TestAwsCredentials::savedAnotherWay()
{
    Machine machine;
    const QByteArray clean = "[default]\naws_access_key_id = ID\n\naws_secret_access_key = hush";
    auto forms = savedForms(clean);
    forms.append({"Latin-1 comment", "# M\xFCller\n" + clean});
    for (const auto &form : std::as_const(forms)) {
        machine.write(u"credentials"_s, form.bytes);
        const auto keys = await(machine.credentials()->keys());
        QVERIFY2(keys && text(keys->secretKey) == "hush", form.name.constData());
    }
    machine.write(u"credentials"_s, clean + "\xFC");
    const QString said = await(machine.credentials()->keys()).error().serverText;
    QVERIFY2(said.contains(u"line 4, column 29: The text is not valid UTF-8") && !said.contains(u"hush"),
             qPrintable(said));
    QVERIFY(AwsFile::read(QProcess::nullDevice(), AwsFile::Kind::Config));
}

//! Keys, then a role with them, then another with that one's.
void TestAwsCredentials::chainOfRolesIsTakenOn()
{
    Machine machine;
    machine.write(u"config"_s, chainOfRoles);
    machine.answer(roleAnswer("MIDDLE", "2026-09-21T15:13:20Z"));
    machine.answer(roleAnswer("OUTER", "2026-09-21T15:13:20Z"));
    const auto keys = await(machine.credentials(u"outer"_s)->keys());
    QVERIFY(keys.has_value());
    QCOMPARE(keys->accessKeyId, "OUTER");
    QCOMPARE(text(keys->secretKey), "secret-of-OUTER");
    QCOMPARE(text(keys->sessionToken), "token-of-OUTER");
    QCOMPARE(machine.server.requests().size(), 2U);
    const auto &first = machine.server.requests().at(0);
    QCOMPARE(first.body,
             "Action=AssumeRole&Version=2011-06-15&RoleArn=arn%3Aaws%3Aiam%3A%3A1%3Arole%2Fmiddle"
             "&RoleSessionName=dead-letter-office&DurationSeconds=3600");
    QVERIFY(first.header("Authorization").contains("Credential=BASE/20260921/eu-west-1/sts/aws4_request"));
    QVERIFY(!first.has("X-Amz-Security-Token"));
    const auto &second = machine.server.requests().at(1);
    QVERIFY(second.header("Authorization").contains("Credential=MIDDLE/"));
    QVERIFY(second.header("Authorization").contains("x-amz-security-token"));
    QCOMPARE(second.header("X-Amz-Security-Token"), "token-of-MIDDLE");
    QVERIFY(second.body.contains("RoleArn=arn%3Aaws%3Aiam%3A%3A2%3Arole%2Fouter%2Bx&RoleSessionName=me"));
    QVERIFY(second.body.endsWith("&DurationSeconds=900&ExternalId=a%20b"));
}

void TestAwsCredentials::roleRefusals_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QByteArray>("status");
    QTest::addColumn<ErrorKind>("kind");
    QTest::addColumn<QString>("code");
    const QByteArray denied = "<ErrorResponse><Error><Type>Sender</Type><Code>AccessDenied</Code>"
                              "<Message>not you</Message></Error></ErrorResponse>";
    QTest::newRow("denied") << denied << QByteArray("403 X") << ErrorKind::Auth << u"AccessDenied"_s;
    QTest::newRow("page") << QByteArray("<html><body>no</body></html>") << QByteArray("403 X") << ErrorKind::Auth
                          << u"role-refused"_s;
    QTest::newRow("trouble") << QByteArray("x") << QByteArray("503 X") << ErrorKind::Unavailable << u"role-refused"_s;
    QTest::newRow("empty") << QByteArray() << QByteArray("200 OK") << ErrorKind::Malformed << u"role-answer"_s;
    QTest::newRow("cut") << roleAnswer("M", "2026-09-21T15:13:20Z").chopped(40) << QByteArray("200 OK")
                         << ErrorKind::Malformed << u"role-answer"_s;
    QTest::newRow("no token") << QByteArray("<A><AccessKeyId>a</AccessKeyId><SecretAccessKey>b</SecretAccessKey></A>")
                              << QByteArray("200 OK") << ErrorKind::Malformed << u"role-answer"_s;
    QTest::newRow("entities") << QByteArray("<!DOCTYPE a [<!ENTITY b \"c\">]><A>&b;</A>") << QByteArray("200 OK")
                              << ErrorKind::Malformed << u"role-answer"_s;
}

void TestAwsCredentials::roleRefusals()
{
    QFETCH(const QByteArray, body);
    QFETCH(const QByteArray, status);
    QFETCH(const ErrorKind, kind);
    QFETCH(const QString, code);
    Machine machine;
    machine.write(u"config"_s, chainOfRoles);
    machine.answer(body, status);
    const auto keys = await(machine.credentials(u"middle"_s)->keys());
    QVERIFY(!keys.has_value());
    QCOMPARE(keys.error().kind, kind);
    QCOMPARE(keys.error().code, code);
    QCOMPARE(keys.error().component, Component::AwsSignIn);
    QVERIFY(!keys.error().mayHaveHappened);
}

void TestAwsCredentials::renewedBeforeTheyEnd()
{
    Machine machine;
    machine.write(u"config"_s, chainOfRoles);
    machine.answer(roleAnswer("FIRST", "2026-09-21T14:43:20Z")); // 30 minutes
    machine.answer(roleAnswer("SECOND", "2026-09-21T15:43:20Z"));
    const auto credentials = machine.credentials(u"middle"_s);
    QCOMPARE(await(credentials->keys())->accessKeyId, "FIRST");
    machine.now += 24 * minute;
    QCOMPARE(await(credentials->keys())->accessKeyId, "FIRST");
    machine.now += 2 * minute;
    QCOMPARE(await(credentials->keys())->accessKeyId, "SECOND");
    QCOMPARE(machine.server.requests().size(), 2U);
}

//! A renewal that fails early does no harm while the old ones are good.
void TestAwsCredentials::keptWhileTheyLast()
{
    Machine machine;
    machine.write(u"config"_s, chainOfRoles);
    machine.answer(roleAnswer("FIRST", "2026-09-21T14:43:20Z"));
    machine.answer("x", "503 X");
    machine.answer("x", "503 X");
    const auto credentials = machine.credentials(u"middle"_s);
    QCOMPARE(await(credentials->keys())->accessKeyId, "FIRST");
    machine.now += 27 * minute;
    QCOMPARE(await(credentials->keys())->accessKeyId, "FIRST");
    machine.now += 4 * minute;
    QCOMPARE(await(credentials->keys()).error().kind, ErrorKind::Unavailable);
}

//! The broker says that they have ended: files are read again, because another program may have written new ones.
void TestAwsCredentials::renewedWhenRefused()
{
    Machine machine;
    machine.write(u"credentials"_s, "[default]\naws_access_key_id=A\naws_secret_access_key=a\n");
    const auto credentials = machine.credentials();
    const auto first = await(credentials->keys());
    QCOMPARE(first->accessKeyId, "A");
    machine.write(u"credentials"_s, "[default]\naws_access_key_id=B\naws_secret_access_key=b\n");
    QCOMPARE(await(credentials->keys())->accessKeyId, "A");
    QVERIFY(credentials->renew(*first));
    QCOMPARE(await(credentials->keys())->accessKeyId, "B");
    // Of somebody who still speaks of the old ones.
    machine.write(u"credentials"_s, "[default]\naws_access_key_id=C\naws_secret_access_key=c\n");
    QVERIFY(credentials->renew(*first));
    QCOMPARE(await(credentials->keys())->accessKeyId, "B");
    const auto given
        = machine.credentials({}, {.kind = CredentialKind::AccessKey, .user = u"ID"_s, .secret = Secret("s")});
    QCOMPARE(await(given->keys())->accessKeyId, "ID");
    QVERIFY(!given->renew(*await(given->keys())));
    QCOMPARE(await(machine.credentials({}, {.kind = CredentialKind::Token})->keys()).error().code,
             u"credential-kind"_s);
    QVERIFY(await(machine.credentials({}, {})->keys())->isEmpty());
}

void TestAwsCredentials::oneRenewalForAll()
{
    Machine machine;
    machine.write(u"config"_s, chainOfRoles);
    machine.answer(roleAnswer("ONE", "2026-09-21T15:13:20Z"));
    const auto credentials = machine.credentials(u"middle"_s);
    QByteArrayList ids;
    const auto note = [&ids](const Result<AwsKeys> &keys) { ids += keys ? keys->accessKeyId : "error"; };
    for (int i = 0; i < 3; ++i)
        credentials->keys().then(note);
    QTRY_COMPARE(ids, (QByteArrayList{"ONE", "ONE", "ONE"}));
    QCOMPARE(machine.server.requests().size(), 1U);
}

void TestAwsCredentials::closedMeanwhile()
{
    Machine machine;
    machine.write(u"config"_s, chainOfRoles);
    machine.server.always({RawStep::read(), RawStep::wait()});
    const auto credentials = machine.credentials(u"middle"_s);
    int cancelled = 0;
    const auto note = [&cancelled](const Result<AwsKeys> &keys) {
        cancelled += !keys && keys.error().kind == ErrorKind::Cancelled ? 1 : 0;
    };
    credentials->keys().then(note);
    credentials->keys().then(note);
    QTRY_COMPARE(machine.server.waiting(), 1);
    machine.http.close();
    QCOMPARE(cancelled, 2);
}

QTEST_GUILESS_MAIN(TestAwsCredentials)
#include "tst_awscredentials.moc"
