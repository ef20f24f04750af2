// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/broker.h"
#include "brokers/kafka/kafkadescriptor.h"
#include "brokers/kafka/kafkaoptions.h"
#include "brokers/kafka/propertiesfile.h"

#include <QFile>
#include <QRegularExpression>
#include "support/savedforms.h"

#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

ClientConfigResult importOf(const QByteArray &text)
{
    return kafka::descriptor().readClientConfig(text, QDir(QDir::rootPath() + u"etc/app"_s));
}

BrokerEndpoint endpointAt(const QString &address, const QMap<QString, QString> &options = {})
{
    return {.kind = u"kafka"_s, .url = kafka::descriptor().parseAddress(address).url, .options = options};
}

} // namespace

class TestKafkaConfig : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void addresses_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("shown"); // empty: refused
        const QList<std::pair<const char *, const char *>> rows{
            {"b1:9092,b2:9093", "kafkas://b1:9092,b2:9093"},
            {"localhost", "kafka://localhost:9092"},
            {"localhost:1, b2:2", "kafkas://localhost:1,b2:2"},
            {"SASL_SSL://B1:1,SASL_SSL://b2:2,", "kafkas://b1:1,b2:2"},
            {"PLAINTEXT://b1:1 b1:1", "kafka://b1:1"},
            {"[::1]:1,[::1]:2", "kafka://[::1]:1,[::1]:2"},
            {"kafka://kafka_1:1/", "kafka://kafka_1:1"},
            {"kafkas://ann:p,w@d@b1:1,b2:2", "kafkas://b1:1,b2:2"},
            {"SSL://b1:1,PLAINTEXT://b2:2", ""},
            {"kafka://b1:1/orders", ""},
            {"kafka://b1:99999", ""},
            {"kafka://b1:1?x=1", ""},
            {"https://b1", ""},
            {"kafka://", ""},
            {",", ""}};
        for (const auto &[typed, shown] : rows)
            QTest::newRow(typed) << QString::fromLatin1(typed) << QString::fromLatin1(shown);
    }
    void addresses()
    {
        QFETCH(QString, typed);
        QFETCH(QString, shown);
        const BrokerDescriptor &broker = kafka::descriptor();
        const UrlInput input = broker.parseAddress(typed);
        QCOMPARE(input.problem == UrlInput::Problem::None, !shown.isEmpty());
        if (shown.isEmpty())
            return;
        QVERIFY(broker.accepts(input.url));
        QCOMPARE(broker.addressText(input.url), shown);
        QCOMPARE(broker.parseAddress(shown).url, input.url);
        QCOMPARE(broker.parseAddress(input.url.toString(QUrl::FullyEncoded)).url, input.url);
        QCOMPARE(broker.addressText(QUrl(input.url.toString(QUrl::FullyEncoded))), shown);
        QCOMPARE(input.password.reveal(), typed.contains(u'@') ? "p,w@d" : "");
    }

    void oneClusterUnderSeveralAddresses()
    {
        const BrokerDescriptor &broker = kafka::descriptor();
        QCOMPARE(broker.addressKey(endpointAt(u"kafka://B2.,b1:1"_s).url), u"b1:1,b2:9092"_s);
        QCOMPARE(broker.addressKey(endpointAt(u"SSL://b1:1,b2"_s).url), u"b1:1,b2:9092"_s);
        const QMap<QString, QString> one{{accountOption, u"one"_s}};
        QVERIFY(broker.mayBeAliases(endpointAt(u"a:1,b:1"_s), endpointAt(u"c:1,b:2"_s, one)));
        QVERIFY(!broker.mayBeAliases(endpointAt(u"a:1"_s), endpointAt(u"c:1"_s, one)));
    }

    void unencryptedCredentialsAreNamed()
    {
        const auto warns = [](const QString &address, CredentialKind kind, const QString &registry = {}) {
            BrokerEndpoint endpoint = endpointAt(address, {{u"registryUrl"_s, registry}, {u"registryUser"_s, u"a"_s}});
            endpoint.credential.kind = kind;
            return !kafka::descriptor().exposure(endpoint).isEmpty();
        };
        QVERIFY(warns(u"kafka://localhost,b2"_s, CredentialKind::UserLogin));
        QVERIFY(warns(u"kafka://b2"_s, CredentialKind::Ambient));
        QVERIFY(!warns(u"kafka://localhost"_s, CredentialKind::UserLogin));
        QVERIFY(!warns(u"kafka://b2"_s, CredentialKind::None));
        QVERIFY(!warns(u"kafkas://b2"_s, CredentialKind::Token, u"https://registry"_s));
        QVERIFY(warns(u"kafkas://b2"_s, CredentialKind::Token, u"http://registry"_s));
    }

    void badOptionsAreRefused()
    {
        const auto codeWith = [](const QString &key, const QString &value) {
            BrokerEndpoint endpoint = endpointAt(u"127.0.0.1:1"_s, {{key, value}});
            endpoint.credential.kind = CredentialKind::UserLogin;
            const auto made = makeBroker(endpoint);
            return made ? QString() : made.error().code.text();
        };
        QCOMPARE(codeWith(u"saslMechanism"_s, u"SCRAM-SHA-512"_s), QString());
        QCOMPARE(codeWith(u"saslMechanism"_s, u"GSSAPI"_s), u"bad-option"_s);
        QCOMPARE(codeWith(u"saslMechanism"_s, u"OAUTHBEARER"_s), u"kafka-no-token-url"_s);
        QCOMPARE(codeWith(u"registryUrl"_s, u"https://ann:pw@registry"_s), u"bad-option"_s);
        QCOMPARE(codeWith(u"ledgerTopic"_s, u"two words"_s), u"bad-option"_s);
        QCOMPARE(codeWith(u"deadLetterPatterns"_s, u"(a+)+"_s), u"bad-option"_s);
    }

    void propertiesSyntax()
    {
        const auto read
            = kafka::parseProperties(u"a=1\n # no \\\n! no\nb : x\\\n   y\rc\\ d \\u00e4\\t\\\\\ne\nf=\\"_s);
        QStringList found;
        for (const auto &each : read)
            found += u"%1|%2|%3"_s.arg(each.key, each.value).arg(each.line);
        QCOMPARE(found, QStringList({u"a|1|1"_s, u"b|xy|4"_s, u"c d|ä\t\\|6"_s, u"e||7"_s, u"f||8"_s}));
    }

    void windowsPathsInBothSpellings()
    {
        const auto pathOf = [](const QString &value) { return kafka::parseProperties(u"a="_s + value).at(0).path; };
        for (const QString &path : {u"C:\\users\\Zoë\\new.pem"_s, u"\\\\server\\tls\\ca.pem"_s, u"..\\ca.pem"_s}) {
            QCOMPARE(pathOf(path), path);
            QCOMPARE(pathOf(QString(path).replace(u"\\"_s, u"\\\\"_s)), path);
        }
        QCOMPARE(pathOf(u"C\\:/Zo\\u00eb\\ K/ca.pem"_s), u"C:/Zoë K/ca.pem"_s);
        QVERIFY(importOf("security.protocol=ssl\nssl.ca.location=tls\\root.pem").value().caFile.endsWith(u"root.pem"));
    }

    void savedAnotherWay()
    {
        const auto load = [](const QByteArray &bytes) {
            QTemporaryFile file;
            [&] { QVERIFY(file.open() && file.write(bytes) == bytes.size() && file.flush()); }();
            return loadClientConfig(kafka::descriptor(), file.fileName());
        };
        const QString text = u"bootstrap.servers=\\\n  b:1\n\nsasl.username=jürgen\nsasl.password=pw"_s;
        for (const auto &form : test::savedForms(text.toUtf8())) {
            const auto config = load(form.bytes);
            QVERIFY2(config, form.name.constData());
            QCOMPARE(config->url.host(), u"b"_s);
            QCOMPARE(config->credential.user, u"jürgen"_s);
        }
        const auto latin1 = load(text.toLatin1()).value();
        QCOMPARE(latin1.credential.user, u"jürgen"_s);
        QVERIFY(latin1.notes.value(0).contains(u"line 4, column 16, so it was read as ISO 8859-1"));
        QVERIFY(load(test::fromPowerShell(text.toUtf8()).chopped(1)).error().contains(u"line 5, column 16"));
        QVERIFY(load("\nsasl.mechanism=GSSAPI").error().contains(u"Line 2: Kerberos"));
    }

    void javaFile()
    {
        const auto config = importOf("bootstrap.servers=b1:9093, b2:9093\nsecurity.protocol=SASL_SSL\n"
                                     "sasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=a.ScramLoginModule required \\\n"
                                     "  username='ann' \\\n  password=\"p;w \\\\\"x\";\n"
                                     "ssl.truststore.type=PEM\nssl.truststore.location=ca.pem\nacks=all\n"
                                     "schema.registry.url=https://r1/x,https://r2\nbasic.auth.user.info=key:s:t\n");
        QVERIFY(config);
        QCOMPARE(config->notes, QStringList(u"Ignored: acks"_s));
        QCOMPARE(config->caFile, QDir::rootPath() + u"etc/app/ca.pem"_s);
        const BrokerEndpoint endpoint{.url = config->url, .credential = config->credential, .options = config->options};
        const auto settings = kafka::settingsOf(endpoint).value();
        QCOMPARE(settings.bootstrap, QStringList({u"b1:9093"_s, u"b2:9093"_s}));
        QVERIFY(settings.encrypted);
        QCOMPARE(settings.sasl, kafka::SaslMode::ScramSha512);
        QCOMPARE(settings.credential.user, u"ann"_s);
        QCOMPARE(settings.credential.secret.reveal(), "p;w \"x");
        const auto registry = kafka::registryOptionsOf(endpoint).value_or(SchemaRegistryOptions());
        QCOMPARE(registry.url, QUrl(u"https://r1/x"_s));
        QCOMPARE(registry.user, u"key"_s);
        QCOMPARE(registry.password.reveal(), "s:t");
        QCOMPARE(config->options.keys(), QStringList({u"registryUrl"_s, u"registryUser"_s, u"saslMechanism"_s}));
    }

    void otherLogins()
    {
        const auto rd
            = importOf("security.protocol=sasl_ssl\nsasl.mechanisms=PLAIN\nsasl.username=u\nsasl.password=a\\b\n"
                       "ssl.certificate.location=/c.pem\nssl.key.location=/k.pem")
                  .value();
        QCOMPARE(rd.url.toString(), u"kafkas:"_s);
        QCOMPARE(rd.credential.secret.reveal(), "a\\b");
        QCOMPARE(rd.clientKeyFile, QDir::rootPath() + u"k.pem"_s);
        const auto oidc
            = importOf("sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=https://idp/t\n"
                       "sasl.jaas.config=M required clientId=id clientSecret=s scope='a b' extension_x=\"1\";")
                  .value();
        QCOMPARE(oidc.credential.user, u"id"_s);
        QCOMPARE(oidc.options.values(), QStringList({u"x=1"_s, u"OAUTHBEARER"_s, u"a b"_s, u"https://idp/t"_s}));
        const auto msk
            = importOf("sasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config=M required awsProfileName=work;").value();
        QCOMPARE(msk.credential.kind, CredentialKind::Ambient);
        QCOMPARE(msk.options.value(u"profile"_s), u"work"_s);
        const auto pasted
            = importOf("sasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config=M\u00a0required\u00a0awsProfileName=work;");
        QCOMPARE(pasted.value().options.value(u"profile"_s), u"work"_s);
        QCOMPARE(importOf("bootstrap.servers=b1:1").value().url.scheme(), u"kafka"_s);
        QCOMPARE(importOf("bootstrap.servers=b1:1\nsasl.username=u").value().url.scheme(), u"kafkas"_s);
    }

    void eachServiceHasItsOwnStores()
    {
        const auto config
            = importOf("security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n"
                       "sasl.jaas.config=M required ssl.truststore.location=idp ssl.truststore.password=s1;\n"
                       "sasl.oauthbearer.token.endpoint.url=https://idp\nschema.registry.url=https://r\n"
                       "ssl.keystore.location=k\nssl.keystore.password=s\\=2\n"
                       "schema.registry.ssl.truststore.location=rt\nschema.registry.ssl.truststore.password=s3\n"
                       "schema.registry.ssl.keystore.location=rk\nschema.registry.ssl.keystore.password=s4")
                  .value();
        QCOMPARE(config.notes, QStringList());
        const BrokerEndpoint endpoint{.credential = config.credential, .options = config.options};
        const TlsOptions token = kafka::settingsOf(endpoint).value().tokenTls;
        QVERIFY(token.caFile.endsWith(u"/idp"));
        QCOMPARE(token.trustStorePassword.reveal(), "s1");
        QCOMPARE(token.keyStorePassword.reveal(), "s=2");
        const TlsOptions registry = kafka::registryOptionsOf(endpoint).value().tls;
        QVERIFY(registry.caFile.endsWith(u"/rt") && registry.clientCertificateFile.endsWith(u"/rk"));
        QCOMPARE(registry.trustStorePassword.reveal(), "s3");
        QCOMPARE(registry.keyStorePassword.reveal(), "s4");
        QCOMPARE(importOf("security.protocol=PLAINTEXT\nssl.truststore.location=t").value().caFile, QString());
    }

    void onlyListedSettingsAreTaken()
    {
        const auto config
            = importOf("security.protocol=SASL_SSL\nsasl.kerberos.kinit.cmd=touch x\nplugin.library.paths=x\n"
                       "ssl.endpoint.identification.algorithm=\nssl.truststore.location=t.jks\n"
                       "sasl.password=${file:/etc/x:y}\nHunter2Secret\n")
                  .value();
        QCOMPARE(config.options.keys(), QStringList(u"saslMechanism"_s));
        QVERIFY(config.credential.secret.isEmpty());
        QCOMPARE(config.notes.size(), 3);
        QVERIFY(config.notes[0].contains(u"placeholder"));
        QVERIFY(config.notes[1].contains(u"It stays on"));
        QCOMPARE(
            config.notes[2],
            u"Ignored: sasl.kerberos.kinit.cmd, plugin.library.paths, ssl.endpoint.identification.algorithm, line 7"_s);
    }

    void badFilesAreRefusedWithoutTheirSecrets()
    {
        for (const char *text :
             {"", "<html>hunter2", "security.protocol=hunter2", "sasl.mechanism=GSSAPI",
              "sasl.jaas.config=M required password=\"hunter2;", "bootstrap.servers=u:hunter2@b:1",
              "ssl.keystore.key=-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----", "ssl.ca.pem=hunter2",
              "sasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config=M required awsRoleArn=\"${hunter2}\";",
              "sasl.mechanism=OAUTHBEARER\nsasl.jaas.config=M required oauth.refresh.token=hunter2;",
              "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=file:///hunter2"}) {
            const auto config = importOf(text);
            QVERIFY2(!config, text);
            QVERIFY(!config.error().contains(u"hunter2"));
        }
        QVERIFY(!loadClientConfig(kafka::descriptor(), u"/no/such/file"_s));
    }

    void everyErrorCodeSaysWhatToDo()
    {
        const QRegularExpression declared(u"QLatin1StringView \\w+\\(\"((?:kafka|ledger)-[a-z-]+)\"\\)"_s);
        const QDir folder(QStringLiteral(DLO_SOURCE_DIR "/models/brokers/kafka"));
        int codes = 0;
        for (const QFileInfo &header : folder.entryInfoList({u"*.h"_s})) {
            QFile file(header.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const auto &match : declared.globalMatch(QString::fromUtf8(file.readAll()))) {
                Error error{.code = match.captured(1), .serverText = u"first\nsecond"_s};
                const auto same = [](const QString &text) { return text; };
                const auto text = kafka::descriptor().explain(error, same).value_or(BrokerDescriptor::Explanation());
                QVERIFY2(text.what.contains(u"first") && text.what.contains(u"second") && !text.next.isEmpty(),
                         qPrintable(error.code));
                error.mayHaveHappened = true;
                QVERIFY(!kafka::descriptor().explain(error, same));
                ++codes;
            }
        }
        QCOMPARE_GT(codes, 40);
    }
};

QTEST_GUILESS_MAIN(TestKafkaConfig)
#include "tst_kafkaconfig.moc"
