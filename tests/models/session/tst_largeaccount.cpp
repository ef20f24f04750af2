// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "sessionfixture.h"
#include "models/brokers/sqs/largeaccount.h"
#include "models/brokers/sqs/stubbedsqs.h"

#include "redrive/redriverunner.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

//! A session on an SQS account with many queues. The test drives the polls and the sampler's clock.
class LargeAccountTest : public QObject, protected sessions::SessionFixture
{
    Q_OBJECT

    void connectTo(StubbedSqs &sqs, int dlqs)
    {
        growAccount(sqs.stub, dlqs);
        m_session->depth().setInterval(60s);
        m_session->depth().setClock([this] { return m_now; });
        m_session->open(std::move(sqs.client));
        QTRY_VERIFY(!m_session->queues().empty() && m_session->depth().sampledAt() > 0);
    }
    void pollAfter(EpochMs time)
    {
        m_now += time;
        m_session->depth().sampleNow();
        QTRY_COMPARE(m_session->depth().sampledAt(), m_now);
    }

    EpochMs m_now = 1'000'000;

private Q_SLOTS:
    void init() { setUp(); }
    void cleanup() { tearDown(); }

    void connectingReadsTheAccountOnceAndPollsRotate()
    {
        StubbedSqs sqs(2);
        DepthSampler &sampler = m_session->depth();
        sampler.setFavoured(DepthSampler::Interest::Rules, {u"q-200-dlq"_s});
        connectTo(sqs, 250);
        QCOMPARE(sqs.stub.count(u"GetQueueAttributes"_s), 500);
        QCOMPARE(sqs.stub.requests().size(), 502U);
        QCOMPARE(sampler.cost().value_or(DepthSampler::Cost()).requestsPerDay, 26 * 1440 + 22 * 288);

        sqs.stub.put(u"q-249-dlq"_s, u"m"_s, u"{}"_s);
        QSet<QString> polled;
        for (int poll = 1; poll <= 10; ++poll) {
            sqs.stub.forget();
            pollAfter(60'000);
            const QStringList queues = touchedQueues(sqs.stub);
            QCOMPARE(sqs.stub.requests().size(), 26U);
            QVERIFY(queues.contains(u"q-200-dlq"_s));
            polled.unite({queues.begin(), queues.end()});
            QCOMPARE(sampler.isCarriedOver(u"q-249-dlq"_s), poll < 10);
            qint64 total = 0;
            for (const DepthKey &key : sampler.keys()) {
                const auto depth = sampler.series(key.first)->last();
                QVERIFY(depth);
                total += *depth;
            }
            QCOMPARE(total, poll < 10 ? 2 : 3);
        }
        QCOMPARE(polled.size(), 250);
        QCOMPARE(sampler.series(u"orders-dlq"_s)->growth(m_now, 300'000), 0);

        sqs.stub.forget();
        pollAfter(1000);
        QCOMPARE(touchedQueues(sqs.stub), QStringList{u"q-200-dlq"_s});
    }

    void aSelectedQueueIsPolledAtOnce()
    {
        StubbedSqs sqs;
        connectTo(sqs, 30);
        pollAfter(60'000);
        sqs.stub.put(u"q-029-dlq"_s, u"m"_s, u"{}"_s);
        m_session->depth().setFavoured(DepthSampler::Interest::Chart, {u"q-029-dlq"_s});
        QTRY_COMPARE(m_session->counts().of(u"q-029-dlq"_s), 1);
    }

    void everyDepthIsReadAfterAnOutage()
    {
        StubbedSqs sqs;
        connectTo(sqs, 30);
        sqs.stub.fault(u"GetQueueAttributes"_s, {.status = "200 OK", .body = "{", .cut = true});
        pollAfter(1000);
        QVERIFY(m_session->depth().error());
        sqs.stub.forget();
        pollAfter(1000);
        QCOMPARE(touchedQueues(sqs.stub).size(), 30);
    }

    void aRepairTouchesOnlyItsQueues_data()
    {
        QTest::addColumn<bool>("isRun");
        QTest::newRow("single") << false;
        QTest::newRow("run") << true;
    }
    void aRepairTouchesOnlyItsQueues()
    {
        QFETCH(const bool, isRun);
        StubbedSqs sqs(1);
        const auto letters = sqs.all()->letters;
        connectTo(sqs, 30);
        sqs.stub.forget();
        if (isRun)
            m_session->runs().make({.action = RedriveAction::Republish, .letters = letters})->start();
        else
            QCOMPARE(await(m_session->redriver().execute(
                               RedriveRequest::republish(letters.front(), "{}", letters.front().home(), true)))
                         .outcome,
                     Outcome::Done);
        QTRY_COMPARE(m_session->counts().of(u"orders-dlq"_s), 0);
        QTRY_COMPARE(m_session->queues().front().pending, 1);
        QCOMPARE(touchedQueues(sqs.stub), (QStringList{u"orders"_s, u"orders-dlq"_s}));
        QCOMPARE_LE(sqs.stub.count(u"ListQueues"_s), 1); // the baseline looks for retry queues
    }

    void aNewQueueIsMonitoredWithoutARefresh()
    {
        StubbedSqs sqs;
        connectTo(sqs, 30);
        sqs.stub.add(u"new"_s, u"new-dlq"_s);
        sqs.stub.add(u"new-dlq"_s);
        sqs.stub.put(u"new-dlq"_s, u"m"_s, u"{}"_s);
        m_session->catalogue().setDiscoveryInterval(200ms);
        const DepthSampler &sampler = m_session->depth();
        QTRY_VERIFY(sampler.series(u"new-dlq"_s) && !sampler.isCarriedOver(u"new-dlq"_s));
        QCOMPARE(sampler.series(u"new-dlq"_s)->last(), 1);
        QTRY_COMPARE(m_session->queues().size(), 62U);
    }
};

QTEST_GUILESS_MAIN(LargeAccountTest)
#include "tst_largeaccount.moc"
