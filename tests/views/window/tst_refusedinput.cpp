// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/brokerregistry.h"
#include "brokers/clientconfig.h"
#include "brokers/descriptor.h"
#include "brokers/sqs/awsfile.h"
#include "base/core/tlsfiles.h"
#include "base/storage/lockedfile.h"
#include "views/common/text/sentences.h"

#include <QApplication>
#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Files and tokens that the window refuses before it connects. No pipe here has a writer, so opening one would hang.
class TestRefusedInput : public QObject
{
    Q_OBJECT

    QTemporaryDir m_dir;

    [[nodiscard]] QString pipe() const { return m_dir.filePath(u"pipe"_s); }
    static QString refusalOf(const BrokerEndpoint &endpoint)
    {
        const auto broker = makeBroker(endpoint);
        return broker ? QString() : sentences::ofError(broker.error()).what;
    }

private Q_SLOTS:
    void initTestCase() { QCOMPARE(::mkfifo(qPrintable(pipe()), 0600), 0); }

    void onlyRegularFiles_data()
    {
        QTest::addColumn<QString>("file");
        QTest::newRow("pipe") << pipe();
        QTest::newRow("device") << u"/dev/zero"_s;
        QTest::newRow("standard input") << u"-"_s;
    }
    void onlyRegularFiles()
    {
        QFETCH(const QString, file);
        for (const QString &refusal :
             {refusalOf({.kind = u"queen"_s, .url = QUrl(u"https://127.0.0.1:1"_s), .tls = {.caFile = file}}),
              loadTls({.clientCertificateFile = file, .clientKeyFile = file}).error().serverText,
              loadClientConfig(descriptorFor(u"kafka"_s), file).error()})
            QVERIFY2(refusal.contains("not a regular file"_L1), qPrintable(refusal));
    }

    void settingsFiles()
    {
        using sqs::AwsFile;
        QVERIFY(AwsFile::read(pipe(), AwsFile::Kind::Config).error().serverText.contains("not a regular file"_L1));
        QVERIFY(AwsFile::read(u"/dev/null"_s, AwsFile::Kind::Config));
        QCOMPARE(LockedFile(pipe(), "notes"_L1).read().error().code, u"notes-unreadable"_s);
    }

    void badTokens_data()
    {
        QTest::addColumn<QByteArray>("token");
        QTest::addColumn<QString>("cause");
        QTest::newRow("line break") << "hush\nhush"_ba << u"Character 5 of the token or key (U+000A)"_s;
        QTest::newRow("ellipsis") << u"hush…"_s.toUtf8() << u"Character 5 of the token or key (U+2026)"_s;
        QTest::newRow("blank") << "  "_ba << u"The token or key is blank."_s;
        QTest::newRow("only pasted") << " Bearer hush\r\n"_ba << QString();
    }
    void badTokens()
    {
        QFETCH(const QByteArray, token);
        QFETCH(const QString, cause);
        qputenv("EZGH_API_KEY", token);
        const QString ezgh = refusalOf(
            {.kind = u"ezgh"_s, .url = QUrl(u"http://127.0.0.1:1"_s), .credential = {.kind = CredentialKind::Ambient}});
        const QString registry = refusalOf({.kind = u"kafka"_s,
                                            .url = QUrl(u"kafka://127.0.0.1:1"_s),
                                            .credential = {.registryPassword = Secret(token)},
                                            .options = {{u"registryBearer"_s, u"yes"_s}}});
        QCOMPARE(ezgh.section(" cannot"_L1, 0, 0), cause.isEmpty() ? QString() : QString(u"EZGH_API_KEY: "_s + cause));
        QCOMPARE(registry.section(" cannot"_L1, 0, 0),
                 cause.isEmpty() ? QString() : QString(u"Schema Registry: "_s + cause));
        QVERIFY(!ezgh.contains("hush"_L1) && !registry.contains("hush"_L1));
    }
};

QTEST_MAIN(TestRefusedInput)
#include "tst_refusedinput.moc"
