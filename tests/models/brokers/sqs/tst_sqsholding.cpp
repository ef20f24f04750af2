// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "stubbedsqs.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

//! When the visibility time-out ends before the work does.
class TestSqsHolding : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aReceiptNearItsEndIsExtended()
    {
        StubbedSqs sqs;
        for (const auto &id : {u"a"_s, u"b"_s})
            sqs.stub.put(u"orders-dlq"_s, id, u"{}"_s, u"group"_s);
        sqs.client->setPatience({.poll = 0s, .linger = 1h, .visibility = 4s});
        QVERIFY(await(sqs.client->letters({.queue = u"orders-dlq"_s}, {.rows = 1}))->next);
        sqs.client->setPatience({.poll = 0s, .linger = 1h});
        const auto removed = await(sqs.client->remove(StubbedSqs::letter(u"a"_s)));
        QVERIFY(removed && removed->status == RemoveStatus::Removed);
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 1);
    }

    void aReadingThatGoesRoundEndsAndSaysWhatItMissed()
    {
        StubbedSqs sqs(9);
        sqs.client->setPatience({.poll = 0s, .visibility = 0s});
        const auto page = sqs.all();
        QVERIFY(page);
        QCOMPARE(page->unseen, std::optional<qint64>(9));
        QVERIFY(sqs.stub.count(u"ReceiveMessage"_s) < 20);
    }

    void whatMayBeDeletedIsNotCountedAsHeld_data()
    {
        QTest::addColumn<QByteArray>("status");
        QTest::newRow("error of a proxy") << QByteArray("502 Bad Gateway");
        QTest::newRow("not understood") << QByteArray("200 OK");
    }
    void whatMayBeDeletedIsNotCountedAsHeld()
    {
        QFETCH(const QByteArray, status);
        StubbedSqs sqs(2);
        sqs.client->setPatience({.poll = 0s, .linger = 1h});
        sqs.stub.fault(u"DeleteMessage"_s, {.status = status, .body = "<html>", .carriedOut = true});
        const auto letter = StubbedSqs::letter(u"m-0"_s);
        QVERIFY(await(sqs.client->remove(letter)).error_or(Error()).mayHaveHappened);
        QVERIFY(!await(sqs.client->reserve(letter)).value_or(true));
        QCOMPARE(sqs.all()->letters.size(), 1U);
    }

    void whatComesBackRightAfterTheLastReceiveIsFound()
    {
        StubbedSqs sqs(1);
        auto &message = sqs.stub.queue(u"orders-dlq"_s).messages.front();
        message.elsewhere = true;
        sqs.stub.before = [&](const SqsStub::Request &request) {
            if (request.operation == u"GetQueueAttributes" && sqs.stub.count(u"ReceiveMessage"_s) > 0)
                message.elsewhere = false;
        };
        QVERIFY(await(sqs.client->reserve(StubbedSqs::letter(u"m-0"_s))).value_or(false));
    }
};

QTEST_GUILESS_MAIN(TestSqsHolding)
#include "tst_sqsholding.moc"
