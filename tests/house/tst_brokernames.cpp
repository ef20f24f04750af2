// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

//! The first place where \a source names \a broker in code: its ID as a literal, its folder or its namespace. A
//! comparison of BrokerInfo::product counts too.
QString brokerMention(QString source, const QString &broker)
{
    static const QRegularExpression literalOrComment(
        u"(\"(?:[^\"\\\\\n]|\\\\.)*\"|'(?:[^'\\\\\n]|\\\\.)')|//[^\n]*|/\\*[\\s\\S]*?\\*/"_s);
    source.replace(literalOrComment, u"\\1"_s);
    const QRegularExpression mention(
        u"\"(?i:%1) ?\"|include *\"(brokers/)?%1/|\\b%1::|\\bproduct *[!=]=|\\bproduct\\.(contains|startsWith)"_s.arg(
            broker));
    return mention.match(source).captured();
}

} // namespace

//! Only a broker's own folder, the registry and the practice broker know that broker by name.
class TestBrokerNames : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsAMention_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<bool>("found");
        QTest::newRow("id") << u"if (kind == \"sqs\"_L1)"_s << true;
        QTest::newRow("name") << u"name.contains(u\"SQS\")"_s << true;
        QTest::newRow("after a URL") << u"f(\"http://a\", \"sqs\");"_s << true;
        QTest::newRow("include") << u"#include \"brokers/sqs/sqsclient.h\""_s << true;
        QTest::newRow("namespace") << u"sqs::limit();"_s << true;
        QTest::newRow("product") << u"if (info.product == other)"_s << true;
        QTest::newRow("comment") << u"int a; // \"sqs\"\n/* sqs::limit() */"_s << false;
        QTest::newRow("manual") << u"open(\"docs/reference/brokers/sqs.md\");"_s << false;
    }
    void findsAMention()
    {
        QFETCH(QString, source);
        QTEST(!brokerMention(source, u"sqs"_s).isEmpty(), "found");
    }

    void noCodeNamesAnotherFoldersBroker()
    {
        const QDir root(QStringLiteral(DLO_SOURCE_DIR));
        QStringList brokers = QDir(root.filePath(u"models/brokers"_s)).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
        brokers.removeIf(
            [&root](const QString &id) { return !root.exists(u"models/brokers/%1/%1descriptor.cpp"_s.arg(id)); });
        QCOMPARE_GE(brokers.size(), 3);
        QStringList found;
        for (const auto &top : {u"app"_s, u"models"_s, u"views"_s}) {
            QDirIterator it(root.filePath(top), {u"*.h"_s, u"*.cpp"_s}, QDir::Files, QDirIterator::Subdirectories);
            while (it.hasNext()) {
                QFile file(it.next());
                const QString path = root.relativeFilePath(file.fileName());
                if (path.startsWith("app/practice/"_L1) || path == "models/brokers/brokerregistry.cpp"_L1)
                    continue;
                QVERIFY(file.open(QIODevice::ReadOnly));
                const QString source = QString::fromUtf8(file.readAll());
                for (const QString &broker : std::as_const(brokers)) {
                    if (path.startsWith(u"models/brokers/%1/"_s.arg(broker)))
                        continue;
                    // MSK IAM uses the AWS credentials and signatures that are in the SQS folder.
                    if (broker == "sqs"_L1 && path.startsWith("models/brokers/kafka/oauthtokens."_L1))
                        continue;
                    // The cluster ID of Queen's Kafka port is its name.
                    if (broker == "queen"_L1 && path == "models/brokers/kafka/kafkaclient.cpp"_L1)
                        continue;
                    if (const QString mention = brokerMention(source, broker); !mention.isEmpty())
                        found.append(path + ": "_L1 + mention);
                }
            }
        }
        QVERIFY2(found.isEmpty(), qPrintable(found.join(u'\n')));
    }
};

QTEST_GUILESS_MAIN(TestBrokerNames)
#include "tst_brokernames.moc"
