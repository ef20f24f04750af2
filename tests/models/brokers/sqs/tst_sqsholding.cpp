// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "stubbedsqs.h"

#include "support/scanning.h"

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
        sqs.client->setPatience({.poll = 0s, .linger = 1h, .visibility = 10min});
        sqs.client->setPageRows(1);
        const auto reader = sqs.reader();
        QVERIFY(await(reader->next())->next);
        sqs.client->setPatience({.poll = 0s, .linger = 1h, .visibility = 2h}); // of which ten minutes are the very end
        const auto removed = await(sqs.client->lease()->settle(StubbedSqs::letter(u"a"_s)));
        QVERIFY(removed && removed->status == RemoveStatus::Removed);
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 1);
    }

    void aReadingThatGoesRoundEndsAndSaysWhatItMissed()
    {
        StubbedSqs sqs(9);
        sqs.client->setPatience({.poll = 0s, .visibility = 0s});
        const auto page = sqs.all();
        QVERIFY(page);
        QCOMPARE(page->letters.size(), 9U);
        QVERIFY(!page->tellsAll());
        QCOMPARE(page->report.unseenReason, UnseenReason::VisibilityExpired);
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
        QVERIFY(await(sqs.client->lease()->settle(letter)).error_or(Error()).mayHaveHappened);
        QCOMPARE(await(sqs.client->lease()->reserve(letter)), Reservation::Gone);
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
        QCOMPARE(await(sqs.client->lease()->reserve(StubbedSqs::letter(u"m-0"_s))), Reservation::Held);
    }

    void aDroppedReaderLeavesAnotherReadersMessagesHidden()
    {
        StubbedSqs sqs(25);
        sqs.client->setPatience({.poll = 0s, .linger = 1h});
        sqs.client->setPageRows(10);
        const auto kept = sqs.reader();
        QVERIFY(await(kept->next()));
        QVERIFY(await(sqs.reader()->next()));
        QVERIFY(await(sqs.client->queues())); // a round trip, in which a release would have been sent
        while (!kept->atEnd())
            QVERIFY(await(kept->next()));
        for (const auto &message : sqs.stub.queue(u"orders-dlq"_s).messages)
            QCOMPARE(message.received, 1);
    }

    void aListReceivesAgainWhatASearchHasDiscarded()
    {
        StubbedSqs sqs;
        constexpr qsizetype size = 250'000;
        for (int i = 0; i < 25; ++i)
            sqs.stub.put(u"orders-dlq"_s, QString::number(i), QString(i < 10 ? size : 1, QChar(u'a' + i)));
        sqs.client->setPatience({.poll = 0s, .linger = 1h});
        sqs.client->setPageRows(10);
        DlqScan scan(sqs.client.get(), {.query = {.queue = u"orders-dlq"_s}, .filter = payloadFilter("y")});
        QVERIFY(await(scan.nextEntries())->empty());
        const auto list = sqs.all();
        QVERIFY(list && list->tellsAll());
        QCOMPARE(list->letters.size(), 25U);
        QCOMPARE(list->letters[9].payload.size(), size);
        QCOMPARE(sqs.stub.queue(u"orders-dlq"_s).messages.front().received, 2);
        QCOMPARE(scanToEnd(scan).size(), 1U);
        QVERIFY(scan.outcome().isComplete());
        QCOMPARE(scan.outcome().read, 25);
    }

    void aScanAcceptsTheArnOfAQueue()
    {
        const StubbedSqs sqs(3);
        QVERIFY(await(sqs.client->probe()));
        DlqScan scan(sqs.client.get(), {.query = {.queue = SqsStub::arn(u"orders-dlq"_s)}});
        QCOMPARE(scanToEnd(scan).size(), 3U);
    }

    void aDroppedLeaseLeavesAnotherLeasesLetterReserved()
    {
        StubbedSqs sqs(2);
        const auto kept = sqs.client->lease();
        QCOMPARE(await(kept->reserve(StubbedSqs::letter(u"m-0"_s))), Reservation::Held);
        QCOMPARE(await(sqs.client->lease()->reserve(StubbedSqs::letter(u"m-1"_s))), Reservation::Held);
        QVERIFY(await(sqs.client->queues()));
        QCOMPARE(await(kept->settle(StubbedSqs::letter(u"m-0"_s)))->status, RemoveStatus::Removed);
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 1);
        QTRY_COMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
    }

    void giveBackWaitsForAReleaseThatIsUnderWay()
    {
        StubbedSqs sqs(25);
        sqs.client->setPageRows(10);
        std::optional<qsizetype> hiddenAfterwards;
        sqs.stub.before = [&](const SqsStub::Request &request) {
            if (request.operation == u"ChangeMessageVisibilityBatch")
                sqs.client->giveBack().then([&] { hiddenAfterwards = sqs.stub.hidden(u"orders-dlq"_s); });
        };
        QVERIFY(await(sqs.reader()->next()));
        QTRY_COMPARE(hiddenAfterwards, 0);
    }
};

QTEST_GUILESS_MAIN(TestSqsHolding)
#include "tst_sqsholding.moc"
