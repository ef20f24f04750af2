// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watchfixture.h"

#include "triage/history/redrivesummary.h"

#include <QSignalSpy>

using namespace dlo;
using namespace dlo::test::watch;
using namespace std::chrono_literals;
using test::await;
using test::sampleLetter;

//! When the window searches a DLQ that nobody has listed, and how far.
class DlqSearchesTest : public QObject, protected WatchFixture
{
    Q_OBJECT

    [[nodiscard]] int searchesOf(const QString &queue = u"orders"_s) const
    {
        int searches = 0;
        for (const auto &[query, cursor] : m_broker->pages.calls())
            searches += query.queue == queue && cursor.offset == 0 ? 1 : 0;
        return searches;
    }
    //! The list shows another queue.
    void openElsewhere(std::vector<DeadLetter> letters = {}, qint64 lag = 0,
                       const std::function<void(Capabilities &)> &adjust = {})
    {
        m_session->loader().load({.queue = u"emails"_s});
        auto broker = std::make_unique<test::FakeBroker>();
        broker->setQueues({{.name = u"emails"_s}, {.name = u"orders"_s}});
        broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s, .lag = lag}});
        broker->setLetters(std::move(letters));
        if (auto info = broker->info(); adjust) {
            adjust(info.capabilities);
            broker->setInfo(info);
        }
        m_broker = broker.get();
        m_session->open(std::unique_ptr<Broker>(std::move(broker)));
        QTRY_COMPARE(m_session->state(), Session::State::Ready);
    }
    //! Depths are sampled less often than searches may begin, so a search that is due has begun afterwards.
    void awaitSamples()
    {
        const QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
        QTRY_VERIFY(sampled.count() >= 3 && follower().isIdle());
    }
    bool hasHeld()
    {
        const auto summary = await(redrivesummary::latest(m_journal.get(), brokerName())).value();
        return summary && summary->verification.state() == Verification::State::Held;
    }
    void sendOne() { QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0); }
    void sendOneThatHolds(const ScanIntervals &intervals = fast)
    {
        begin(intervals);
        openElsewhere({sampleLetter(3)});
        awaitSamples();
        sendOne();
        QTRY_VERIFY(hasHeld());
    }
    void failAgain() { m_broker->setLetters({dead(5, u"dlq:1"_s), sampleLetter(4), sampleLetter(3)}); }

private Q_SLOTS:
    void init()
    {
        m_told.clear();
        setUp();
    }
    void cleanup() { tearDown(); }

    void findsWhatFailedWhileTheProgramWasClosed()
    {
        sendOneThatHolds();
        close();
        begin();
        openElsewhere({dead(5, u"dlq:1"_s)});
        QTRY_COMPARE(m_told.size(), size_t(1));
        QVERIFY(m_session->letters().rowOf(m_told[0].diedAs) < 0);
    }

    void searchesAfterEachSendAlthoughDepthAndLagStayTheSame()
    {
        begin();
        openElsewhere({dead(6, u"dlq:2"_s), dead(5, u"dlq:1"_s)}, 40);
        awaitSamples();
        QCOMPARE(searchesOf(), 0);
        sendOne();
        QTRY_COMPARE(m_told.size(), size_t(1));
        QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}) > 0);
        QTRY_COMPARE(m_told.size(), size_t(2));
    }

    void searchesOnlyWhenItsOwnDlqGrows()
    {
        sendOneThatHolds();
        const int before = searchesOf();
        m_broker->setLetters({sampleLetter(3), sampleLetter(9, u"parcels"_s)});
        awaitSamples();
        QCOMPARE(searchesOf(), before);
        QCOMPARE(searchesOf(u"parcels"_s), 0);
        failAgain();
        QTRY_COMPARE(m_told.size(), size_t(1));
        QCOMPARE(searchesOf(), before + 1);

        QCOMPARE(follower().followed(), 0);
        m_broker->setLetters({dead(6, u"x"_s), dead(5, u"dlq:1"_s), sampleLetter(4), sampleLetter(3)});
        awaitSamples();
        QCOMPARE(searchesOf(), before + 1);
    }

    void growthWaitsForTheIntervalBetweenSearches()
    {
        auto intervals = fast;
        intervals.betweenScans = 1h;
        sendOneThatHolds(intervals);
        const int before = searchesOf();
        failAgain();
        awaitSamples();
        QCOMPARE(searchesOf(), before);
    }

    void aDepthAfterNoneMayHaveGrown()
    {
        sendOneThatHolds();
        m_broker->depths.alwaysAnswer(std::vector<DepthReading>());
        awaitSamples();
        failAgain();
        m_broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = u"orders"_s, .depth = 1}});
        QTRY_COMPARE(m_told.size(), size_t(1));
    }

    void searchesNowAndThenWithoutADepth()
    {
        auto intervals = fast;
        intervals.trouble = 50ms;
        sendOneThatHolds(intervals);
        m_broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = u"orders"_s}});
        awaitSamples();
        failAgain();
        QTRY_COMPARE(m_told.size(), size_t(1));
    }

    void stopsAtFailuresFromBeforeTheSend()
    {
        sendOne();
        begin();
        openElsewhere({}, 0, [](Capabilities &can) { can.newestFirst = true; });
        QTRY_VERIFY(hasHeld());
        std::vector<DeadLetter> letters(200);
        for (int i = 0; DeadLetter & letter : letters) {
            letter = dead(i + 10, i == 14 ? u"dlq:1"_s : QString::number(i), i < 15 ? -i : -7'200'000);
            ++i;
        }
        m_broker->setPageSize(10);
        m_broker->setLetters(letters);
        QTRY_COMPARE(m_told.size(), size_t(1));
        for (const auto &[query, cursor] : m_broker->pages.calls())
            QCOMPARE_LE(cursor.offset, 20);
    }

    void waitsWhileDepthsCannotBeRead()
    {
        sendOneThatHolds();
        const int before = searchesOf();
        m_broker->depths.alwaysAnswer(fail({.kind = ErrorKind::Unavailable}));
        QTRY_VERIFY(m_session->depth().error());
        QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}) > 0);
        QTRY_COMPARE(follower().followed(), 2);
        const auto samples = m_broker->depths.count();
        QTRY_VERIFY(m_broker->depths.count() > samples);
        QCOMPARE(searchesOf(), before);
        m_broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = u"orders"_s, .depth = 1}});
        m_session->depth().sampleNow();
        QTRY_VERIFY(hasHeld());
    }

    void pausesAfterAnErrorUntilItReconnects_data()
    {
        QTest::addColumn<ErrorKind>("kind");
        QTest::newRow("rate limit") << ErrorKind::RateLimited;
        QTest::newRow("unavailable") << ErrorKind::Unavailable;
        QTest::newRow("network") << ErrorKind::Network;
        QTest::newRow("refused") << ErrorKind::Forbidden;
    }
    void pausesAfterAnErrorUntilItReconnects()
    {
        QFETCH(const ErrorKind, kind);
        sendOneThatHolds();
        const int before = searchesOf();
        m_broker->pages.failNext({.kind = kind});
        m_broker->setLetters({sampleLetter(4), sampleLetter(3)});
        QTRY_COMPARE(searchesOf(), before + 1);
        failAgain();
        awaitSamples();
        QCOMPARE(searchesOf(), before + 1);
        openElsewhere({dead(5, u"dlq:1"_s)});
        QTRY_COMPARE(m_told.size(), size_t(1));
    }

    void repeatsAFailedSearch()
    {
        auto intervals = fast;
        intervals.trouble = 50ms;
        sendOneThatHolds(intervals);
        m_broker->pages.failNext({.kind = ErrorKind::Unavailable});
        failAgain();
        QTRY_COMPARE(m_told.size(), size_t(1));
    }

    void needsThePermissionToList()
    {
        sendOne();
        begin();
        openElsewhere({}, 0, [](Capabilities &can) { can.set(Ability::ListLetters, Reason::CredentialMayNot); });
        awaitSamples();
        QCOMPARE(searchesOf(), 0);
    }

    void leavesAnAuditedReadToTheUser()
    {
        sendOne();
        begin();
        openElsewhere({dead(5, u"dlq:1"_s)}, 0, [](Capabilities &can) { can.reading = ReadEffect::Audited; });
        awaitSamples();
        QCOMPARE(searchesOf(), 0);
        m_session->loader().load({.queue = u"orders"_s});
        m_session->loader().readAllTheSame();
        QTRY_COMPARE(m_told.size(), size_t(1));
    }

    void canBeClosedBeforeItConnects()
    {
        sendOne();
        begin();
        QTRY_VERIFY(follower().followed() == 1 && follower().isIdle());
        QVERIFY(m_workspace->close(u"payments"_s));
        QVERIFY(!m_watch->follower(m_session));
    }

    void pollsLessOftenWithAgeButWhenAWaitEnds()
    {
        QCOMPARE(VerificationWatch::pollInterval({}, 0s), 3s);
        QCOMPARE(VerificationWatch::pollInterval({}, 10min), 2min);
        QCOMPARE(VerificationWatch::pollInterval({}, 48h), 5min);
        QCOMPARE(VerificationWatch::pollInterval({}, 10min, 20s), 20s);
        QCOMPARE(VerificationWatch::pollInterval({}, 10min, 1h), 2min);
        QCOMPARE(VerificationWatch::pollInterval({}, 10min, -1s), 2min);
    }
};

QTEST_GUILESS_MAIN(DlqSearchesTest)
#include "tst_dlqsearches.moc"
