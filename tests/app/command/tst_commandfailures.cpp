// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "program.h"

#include "command/lettertext.h"
#include "messages/exchange/letterline.h"
#include "models/brokers/sqs/stubbedsqs.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class CommandFailuresTest : public QObject
{
    Q_OBJECT

    static QString record()
    {
        return u"{'timestamp':'2026-01-02T03:04:05Z','requestContext':{'functionArn':'arn:f','condition':'Exhausted',"
               "'approximateInvokeCount':3},'requestPayload':{},'responsePayload':{'errorMessage':'no price',"
               "'errorType':'KeyError','stackTrace':['first','second\\u001b[2J']}}"_s.replace(u'\'', u'"');
    }
    static QByteArray run(const QString &line, bool encrypted = false)
    {
        test::StubbedSqs sqs;
        sqs.stub.put(u"orders-dlq"_s, u"m-0"_s, record());
        if (encrypted)
            sqs.stub.queue(u"orders-dlq"_s).attributes.insert(u"KmsMasterKeyId"_s, u"alias/k"_s);
        test::Program program;
        program.save({{.id = u"id"_s,
                       .name = u"sqs"_s,
                       .kind = u"sqs"_s,
                       .url = sqs.stub.url(),
                       .credentialKind = CredentialKind::Ambient}});
        program.set(u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s);
        program.set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
        const auto process = program.start(line.split(u' '));
        // The stub answers from this thread's event loop.
        [&] { QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 60'000); }();
        return process->readAllStandardOutput();
    }

private Q_SLOTS:
    void listAddsKeys()
    {
        const QByteArray line = run(u"list orders-dlq --json"_s).trimmed();
        const QJsonObject letter = QJsonDocument::fromJson(line).object();
        QCOMPARE(letter.value(u"error").toString(), u"no price");
        QCOMPARE(letter.value(u"exceptionType").toString(), u"KeyError");
        QVERIFY(letter.value(u"failedAtMs").isNull());
        QCOMPARE(letter.value(u"failure").toObject(),
                 (QJsonObject{{u"format"_s, u"Lambda destination"_s},
                              {u"error"_s, u"no price"_s},
                              {u"origin"_s, u"arn:f"_s},
                              {u"attempts"_s, 3},
                              {u"stackTrace"_s, u"first\nsecond\x1b[2J"_s}}));
        const auto imported = letterline::read(line);
        QVERIFY(imported);
        QCOMPARE(imported->letter.statedFailedAt, 1'767'323'045'000);
        QCOMPARE(imported->letter.exceptionType, u"KeyError");
    }

    void nothingOfADecryptedPayloadIsListedUnasked()
    {
        const QByteArray line = run(u"list orders-dlq --json"_s, true);
        QVERIFY2(line.contains("payloadLeftOut") && !line.contains("second"), line.constData());
        QVERIFY2(!line.contains("no price") && !line.contains("KeyError"), line.constData());
        QVERIFY(run(u"list orders-dlq --json --decrypted"_s, true).contains("no price"));
    }

    void showPrintsTheStackTraceByLine()
    {
        const QByteArray text = run(u"show orders-dlq m-0"_s);
        QVERIFY2(text.contains("Error:\n  no price\n\nStack trace:\n  first\n  second"), text.constData());
        QVERIFY(text.contains("Exception type  KeyError"));
        QVERIFY(!text.contains('\x1b'));
    }

    void listHasTheHistoryAndTheCounts()
    {
        const QByteArray deaths
            = "[{'count':2,'queue':'work','reason':'rejected','routing-keys':['k']}]"_ba.replace('\'', '"');
        const DeadLetter letter{.deliveriesLeft = 0,
                                .copyNumber = 2,
                                .copyCount = 3,
                                .redrives = 4,
                                .headers = {{u"x-death"_s, u"array"_s, deaths}}};
        const QByteArray line = lettertext::json(letter, {}, letterline::PayloadUse::Written);
        const QByteArray plain = QByteArray(line).replace('"', '\'');
        QVERIFY2(plain.contains("'deliveriesLeft':0,'copyNumber':2,'copyCount':3,'redrives':4"), line.constData());
        QVERIFY2(plain.contains("'history':[{'queue':'work','reason':'rejected','count':2,'firstAtMs':null,"
                                "'exchange':null,'routingKeys':['k']}]"),
                 line.constData());
        const auto imported = letterline::read(line);
        QVERIFY(imported);
        QCOMPARE(imported->letter.deliveriesLeft, 0);
        QCOMPARE(imported->letter.copyNumber, 2);
        QCOMPARE(imported->letter.copyCount, 3);
        QCOMPARE(imported->letter.redrives, 4);
    }

    void aFileWithoutReasonsGainsThem()
    {
        const DeadLetter old{.rowId = u"1"_s, .payload = Slice::of(record().toUtf8())};
        const auto imported = letterline::read(letterline::write(old));
        QVERIFY(imported);
        QCOMPARE(imported->letter.error, u"no price");
        QCOMPARE(imported->letter.key(), old.key());
    }
};

QTEST_GUILESS_MAIN(CommandFailuresTest)
#include "tst_commandfailures.moc"
