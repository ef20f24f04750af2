// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "stubbedsqs.h"
#include "support/scale.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

//! Reading a queue to its end, and saying why when that is not possible.
class TestSqsDrain : public QObject
{
    Q_OBJECT

    const QString m_dlq = u"orders-dlq"_s;

    void stageCounts(StubbedSqs &sqs, int visible, int inFlight) const
    {
        auto &attributes = sqs.stub.queue(m_dlq).attributes;
        attributes["ApproximateNumberOfMessages"_L1] = QString::number(visible);
        attributes["ApproximateNumberOfMessagesNotVisible"_L1] = QString::number(inFlight);
    }

    static Result<Reservation> reserve(const StubbedSqs &sqs, const QString &id)
    {
        return await(sqs.client->lease()->reserve(StubbedSqs::letter(id)));
    }

private Q_SLOTS:
    void aDeepQueueIsReadToItsEnd_data()
    {
        QTest::addColumn<int>("messages");
        QTest::addColumn<int>("perReceive");
        QTest::addColumn<bool>("randomOrder");
        QTest::newRow("oldest first") << scaled(520, 60'000) << 10 << false;
        QTest::newRow("one at a time") << scaled(80, 900) << 1 << false;
        QTest::newRow("two in random order") << scaled(160, 900) << 2 << true;
    }
    void aDeepQueueIsReadToItsEnd()
    {
        QFETCH(const int, messages);
        QFETCH(const int, perReceive);
        QFETCH(const bool, randomOrder);
        StubbedSqs sqs(messages);
        sqs.stub.mostPerReceive = perReceive;
        sqs.stub.randomOrder = randomOrder;
        sqs.client->setPatience({.linger = 1h});
        int answered = 0;
        qsizetype mostPending = 0;
        const QObject context;
        connect(sqs.client.get(), &Broker::exchanged, &context, [&] { ++answered; });
        sqs.stub.latency = 20ms;
        sqs.stub.before = [&](const SqsStub::Request &request) {
            if (request.operation == u"ReceiveMessage")
                mostPending = std::max(mostPending, qsizetype(sqs.stub.requests().size()) - answered);
        };
        const auto page = sqs.all();
        QVERIFY(page && page->tellsAll());
        QCOMPARE(qsizetype(page->letters.size()), messages);
        QVERIFY(mostPending > 3 && mostPending <= 32);
        QCOMPARE(sqs.stub.hidden(m_dlq), 0);
        for (const auto &message : sqs.stub.queue(m_dlq).messages)
            QCOMPARE(message.received, 1);
    }

    void heldMessagesOutlastTheirFirstTimeout()
    {
        StubbedSqs sqs(30);
        // Received for ten minutes, checked as often as for one second, and due once the timeout should be an hour.
        sqs.client->setPatience({.linger = 1h, .visibility = 10min});
        sqs.stub.before = [&](const SqsStub::Request &request) {
            if (request.operation == u"ReceiveMessage")
                sqs.client->setPatience({.linger = 1h, .visibility = 1s});
        };
        sqs.client->setPageRows(10);
        const auto reader = sqs.reader();
        size_t read = await(reader->next())->letters.size();
        const auto firstTimeout = sqs.stub.queue(m_dlq).messages.front().hiddenUntil;
        sqs.stub.before = {};
        sqs.client->setPatience({.linger = 1h, .visibility = 1h});
        const auto isExtended
            = [&](const SqsStub::Message &message) { return message.hiddenUntil > firstTimeout + 30min; };
        QTRY_COMPARE(std::ranges::count_if(sqs.stub.queue(m_dlq).messages, isExtended), 10);
        while (!reader->atEnd())
            read += await(reader->next())->letters.size();
        QCOMPARE(read, 30U);
        QCOMPARE(sqs.stub.queue(m_dlq).messages.front().received, 1);
        QCOMPARE(sqs.stub.hidden(m_dlq), 0);
    }

    void aSearchReachesTheEndOfADeepQueue()
    {
        StubbedSqs sqs(100);
        sqs.stub.mostPerReceive = 2;
        QCOMPARE(await(sqs.client->lease()->settle(StubbedSqs::letter(u"m-99"_s)))->status, RemoveStatus::Removed);
        QCOMPARE(sqs.stub.queue(m_dlq).messages.back().id, u"m-98"_s);
        QTRY_COMPARE(sqs.stub.hidden(m_dlq), 0);
    }

    void fifoGroupsKeepTheirOrder()
    {
        StubbedSqs sqs;
        const auto queue = u"mail-dlq.fifo"_s;
        sqs.stub.add(queue);
        for (int i = 0; i < 200; ++i)
            sqs.stub.put(queue, QString::number(i), u"x"_s, QString::number(i / 5));
        const auto page = sqs.all({.queue = queue});
        QVERIFY(page && page->tellsAll());
        QCOMPARE(page->letters.size(), 200U);
        QHash<QString, int> seen;
        for (const auto &letter : page->letters)
            QCOMPARE(letter.rowId.toInt() % 5, seen[letter.address.partition.value_or(QString())]++);
    }

    void theInFlightLimitKeepsWhatWasRead_data()
    {
        QTest::addColumn<bool>("byServer");
        QTest::newRow("OverLimit") << true;
        QTest::newRow("own ceiling") << false;
    }
    void theInFlightLimitKeepsWhatWasRead()
    {
        QFETCH(const bool, byServer);
        StubbedSqs sqs(80);
        if (byServer)
            sqs.stub.inFlightLimit = 50;
        else
            sqs.client->setPatience({.maxHeld = 50});
        const auto page = sqs.all();
        QVERIFY(page);
        QCOMPARE(page->letters.size(), 50U);
        QCOMPARE(page->unseen, 30);
        QCOMPARE(page->report.unseenReason, UnseenReason::InFlightLimit);
        QCOMPARE(sqs.stub.hidden(m_dlq), 0);
        QCOMPARE(reserve(sqs, u"m-79"_s).error_or(Error()).code, u"in-flight-limit"_s);
    }

    void aLowCountAndEmptyShortPollsHideNothing_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("0") << 0;
        QTest::newRow("10") << 10;
    }
    void aLowCountAndEmptyShortPollsHideNothing()
    {
        QFETCH(const int, count);
        StubbedSqs sqs(70);
        sqs.client->setPatience({});
        sqs.stub.emptyShortPolls = true;
        stageCounts(sqs, count, 0);
        const auto page = sqs.all();
        QVERIFY(page && page->tellsAll());
        QCOMPARE(page->letters.size(), 70U);
        QCOMPARE(reserve(sqs, u"m-69"_s), Reservation::Held);
    }

    void theCountIsReadAgainAtTheEnd()
    {
        StubbedSqs sqs(13);
        for (size_t at = 10; at < 13; ++at)
            sqs.stub.queue(m_dlq).messages[at].elsewhere = true;
        stageCounts(sqs, 10, 0);
        sqs.stub.before = [&](const SqsStub::Request &request) {
            if (request.operation == u"ReceiveMessage")
                sqs.stub.queue(m_dlq).attributes = {};
        };
        const auto page = sqs.all();
        QCOMPARE(page->unseen, 3);
        QCOMPARE(page->report.unseenReason, UnseenReason::Hidden);
    }

    void aCountThatIsTooLowDoesNotProveAMessageGone()
    {
        StubbedSqs sqs(4);
        sqs.stub.queue(m_dlq).messages.front().elsewhere = true;
        stageCounts(sqs, 0, 0);
        QCOMPARE(reserve(sqs, u"m-0"_s).error_or(Error()).code, u"not-received"_s);
    }

    void aCountThatIsTooHighIsNotBlamedOnAConsumer()
    {
        StubbedSqs sqs(4);
        stageCounts(sqs, 9, 0);
        const auto page = sqs.all();
        QCOMPARE(page->unseen, 5);
        QCOMPARE(page->report.unseenReason, UnseenReason::NotDelivered);
    }

    void messagesCountedAsBothVisibleAndInFlightAreNotMissed()
    {
        StubbedSqs sqs(4);
        sqs.stub.before = [&](const SqsStub::Request &request) {
            if (request.operation == u"ReceiveMessage")
                stageCounts(sqs, 4, 4);
        };
        QVERIFY(sqs.all()->tellsAll());
    }

    void aQueueThatIsBeingFilledStillEnds()
    {
        StubbedSqs sqs(4);
        sqs.client->setPatience({});
        sqs.stub.before = [&](const SqsStub::Request &request) {
            if (request.body["WaitTimeSeconds"_L1].toInt() > 0)
                sqs.stub.put(m_dlq, u"new-%1"_s.arg(sqs.stub.requests().size()), u"x"_s);
        };
        const auto page = sqs.all();
        QVERIFY(page && page->tellsAll());
        QCOMPARE(page->letters.size(), sqs.stub.queue(m_dlq).messages.size());
    }

    void aDeniedReleaseIsReportedAndTheMessagesStayUsable()
    {
        StubbedSqs sqs(330);
        sqs.client->setPatience({.poll = 0s, .linger = 1h, .visibility = 10min});
        sqs.stub.denied = {u"ChangeMessageVisibility"_s};
        const auto page = sqs.all();
        QVERIFY(page && page->tellsAll());
        const Unreleased unreleased = page->report.unreleased;
        QCOMPARE(unreleased.count, 330);
        QCOMPARE(unreleased.error.kind, ErrorKind::Forbidden);
        QVERIFY(unreleased.hiddenFor > 0s && unreleased.hiddenFor <= 10min);
        QCOMPARE(sqs.stub.count(u"ChangeMessageVisibilityBatch"_s), 32);
        QCOMPARE(await(sqs.client->giveBack()).count, 0); // not reported twice
        QCOMPARE(await(sqs.client->lease()->settle(StubbedSqs::letter(u"m-7"_s)))->status, RemoveStatus::Removed);
        QCOMPARE(sqs.all()->letters.size(), 329U);
        QVERIFY(await(sqs.client->purge(m_dlq, {})));
        QVERIFY(sqs.all()->letters.empty());
    }

    void aFailedReleaseIsReported()
    {
        StubbedSqs sqs(15);
        sqs.stub.fault(u"ChangeMessageVisibilityBatch"_s, SqsStub::error("InvalidAddress"));
        const auto page = sqs.all();
        QVERIFY(sqs.stub.hidden(m_dlq) > 0);
        QCOMPARE(page->report.unreleased.count, sqs.stub.hidden(m_dlq));
        QCOMPARE(page->report.unreleased.error.code, u"InvalidAddress"_s);
    }

    void aLostResponseIsReported()
    {
        StubbedSqs sqs(30);
        sqs.stub.fault(u"ReceiveMessage"_s, {.carriedOut = true});
        const auto page = sqs.all();
        QVERIFY(page);
        QCOMPARE(page->letters.size(), 20U);
        QCOMPARE(page->unseen, 10);
        QCOMPARE(page->report.unseenReason, UnseenReason::LostResponse);
        stageCounts(sqs, 20, 0);
        QCOMPARE(reserve(sqs, u"m-0"_s).error_or(Error()).code, u"receive-response-lost"_s);
    }

    void aLostFifoResponseIsRecovered_data()
    {
        QTest::addColumn<bool>("idIsRefused");
        QTest::newRow("same id") << false;
        QTest::newRow("id refused") << true;
    }
    void aLostFifoResponseIsRecovered()
    {
        QFETCH(const bool, idIsRefused);
        StubbedSqs sqs;
        const auto queue = u"mail-dlq.fifo"_s;
        sqs.stub.add(queue);
        for (int i = 0; i < 15; ++i)
            sqs.stub.put(queue, QString::number(i), u"x"_s, QString::number(i));
        sqs.stub.fault(u"ReceiveMessage"_s, {.carriedOut = true});
        if (idIsRefused) {
            auto refusal = SqsStub::error("InvalidParameterValue");
            refusal.body.replace("\"no\"", "\"ReceiveRequestAttemptId is invalid\"");
            sqs.stub.fault(u"ReceiveMessage"_s, refusal);
        }
        const auto page = sqs.all({.queue = queue});
        QVERIFY(page);
        QCOMPARE(page->letters.size(), idIsRefused ? 5U : 15U);
        QCOMPARE(page->unseen, idIsRefused ? 10 : 0);
        QCOMPARE(page->report.unseenReason == UnseenReason::LostResponse, idIsRefused);
    }
};

QTEST_GUILESS_MAIN(TestSqsDrain)
#include "tst_sqsdrain.moc"
