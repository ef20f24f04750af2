// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthsums.h"
#include "support/changefixture.h"
#include "triage/watch/overview.h"
#include "triage/watch/visitstore.h"

#include <QFile>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestChangeTracker : public QObject
{
    Q_OBJECT
    using Kind = CauseChange::Kind;
    static constexpr EpochMs minute = test::ChangeFixture::minute;
    static constexpr EpochMs hour = test::ChangeFixture::hour;

    std::unique_ptr<test::ChangeFixture> f;
    EpochMs m_friday = 0;

    void firstVisit(const std::function<void(test::FakeBroker &)> &prepare = {})
    {
        f->fail(u"orders"_s, 4, u"old"_s);
        f->tracker->noteActivity();
        f->open(u"Shop"_s, prepare);
        m_friday = f->now;
    }

    void twoCausesFail()
    {
        f->fail(u"orders"_s, 5, u"timeout"_s);
        f->fail(u"orders"_s, 3, u"bad date"_s);
    }

    void restartAfter(EpochMs absence, const std::function<void(test::FakeBroker &)> &prepare = {})
    {
        f->quit();
        f->now += absence;
        f->start();
        f->tracker->noteActivity();
        f->open(u"Shop"_s, prepare);
    }

    static CauseChange judge(CauseHistory cause, bool isComplete = true, ChangeEvidence evidence = {})
    {
        cause.key = "key";
        cause.count = std::max<qint64>(cause.count, std::ssize(cause.arrivals));
        evidence.since = 100;
        evidence.history
            = std::make_shared<FailureHistory>(FailureHistory{.causes = {cause}, .isComplete = isComplete});
        return queueChange(evidence).causes.at(0);
    }

private Q_SLOTS:
    void init() { f = std::make_unique<test::ChangeFixture>(); }
    void cleanup() { f.reset(); }

    void arrivalsWithoutATimeCountAfterTheirRemoval()
    {
        const auto arrived = [](const std::vector<EpochMs> &gone, qint64 lowestDepth) {
            const CauseHistory cause{.key = "key",
                                     .count = 5 - std::ssize(gone),
                                     .untimedFound = {200, 200, 300, 300, 300},
                                     .untimedGone = gone};
            ChangeEvidence evidence;
            evidence.since = 100;
            evidence.depth = cause.count;
            evidence.lowestDepth = lowestDepth;
            evidence.emptyAt = lowestDepth == 0 ? std::optional<EpochMs>(150) : std::nullopt;
            evidence.history = std::make_shared<FailureHistory>(
                FailureHistory{.causes = {cause}, .untimed = cause.count, .isComplete = true});
            return queueChange(evidence).arrived.value_or(0);
        };
        QCOMPARE(arrived({400, 400, 400}, 2), 3);
        QCOMPARE(arrived({400, 400, 400}, 0), 5);
        QCOMPARE(arrived({}, 5), 0); // the first read was partial
    }

    void arrivalsWithoutATimeStayNewUntilThePeriodHasPassed()
    {
        const QString orders = u"orders"_s;
        auto &there = f->letters[u"Shop"_s];
        f->now = QDateTime::currentMSecsSinceEpoch() - 10 * minute; // the index notes its reads by the real clock
        f->fail(orders, 0, {});
        f->tracker->setPeriod(ChangeTracker::Period::Hour);
        f->open();
        f->fail(orders, 5, u"bad date"_s);
        for (DeadLetter &letter : there)
            letter.failedAt = letter.enqueuedAt = std::nullopt;
        f->refresh();
        QTRY_COMPARE(f->change().count(Kind::New), 1);
        there.resize(2);
        for (int reload = 0; reload < 3; ++reload) {
            f->now += 2 * minute;
            f->refresh();
            QTRY_COMPARE(f->change().arrived, 5);
            QCOMPARE(f->change().count(Kind::New), 1);
        }
        for (int reload = 0; reload < 3; ++reload) {
            f->now += hour;
            f->refresh();
        }
        QTRY_COMPARE(f->change().arrived.value_or(0), 0);
        QCOMPARE(f->change().count(Kind::New), 0);
    }

    void aNewUserSeesTheLastDay()
    {
        f->fail(u"orders"_s, 2, u"old"_s);
        f->now += 30 * hour;
        firstVisit();
        QCOMPARE(f->tracker->period(f->session()), ChangeTracker::Period::Day);
        QTRY_COMPARE(f->change().arrived, 4);
        QCOMPARE(f->change().count(Kind::New), 0);
        QVERIFY(!f->tracker->hasCausesFromDowntime());
        f->tracker->setPeriod(ChangeTracker::Period::Week);
        QCOMPARE(f->change().arrived, 6);
    }

    void aQueueThatIsCreatedMeanwhileBeganEmpty()
    {
        firstVisit(&test::ChangeFixture::readingDelivers);
        const DepthKey labels(u"labels.dlq"_s, QString());
        f->fail(labels.first, 7, u"printer is offline"_s);
        for (const EpochMs later : {EpochMs(0), 2 * minute, EpochMs(0)}) {
            f->now += later;
            f->refresh();
            const QueueChange change = f->tracker->change(f->session(), labels);
            QCOMPARE(change.arrived, 7);
            QVERIFY(!change.isPartial);
        }
        const auto curves
            = test::await(f->workspace->depths().curves(f->session().addressKey(), {labels}, m_friday, f->now, 1000));
        QVERIFY(curves);
        QCOMPARE(curves->at(0).runs.at(0).at(0).least, 0);
        QCOMPARE(depthsums::arrivals(curves->at(0), {m_friday, f->now}), 7);
    }

    void countsFromTheQuit_data()
    {
        QTest::addColumn<EpochMs>("absence");
        QTest::addColumn<bool>("isUpgrade");
        QTest::newRow("a minute") << minute << false;
        QTest::newRow("a weekend") << 63 * hour << false;
        QTest::newRow("a minute, from the depth history") << minute << true;
        QTest::newRow("a weekend, from the depth history") << 63 * hour << true;
    }

    void countsFromTheQuit()
    {
        QFETCH(EpochMs, absence);
        QFETCH(bool, isUpgrade);
        firstVisit();
        f->quit();
        QVERIFY(!isUpgrade || QFile::remove(f->file));
        twoCausesFail();
        restartAfter(absence);
        QCOMPARE(f->change().since, m_friday);
        QCOMPARE(f->change().arrived, 8);
        QCOMPARE(f->change().depthChange, 8);
        QTRY_COMPARE(f->change().count(Kind::New), 2);
        QVERIFY(f->tracker->hasCausesFromDowntime());
        QCOMPARE(f->tracker->change(f->session(), {}), f->change());

        restartAfter(minute);
        QCOMPARE(f->change().since, m_friday);
        QTRY_COMPARE(f->change().count(Kind::New), 2);
        QVERIFY(!f->tracker->hasCausesFromDowntime());

        // Traffic during a restart does not replace the news of a weekend.
        f->fail(u"orders"_s, 1, u"timeout"_s);
        restartAfter(minute);
        QCOMPARE(f->change().arrived, absence == minute ? 1 : 9);

        restartAfter(15 * hour);
        QCOMPARE(f->change().arrived, 0);
        QCOMPARE(f->change().count(Kind::New), 0);
    }

    void aNewConnectionCoversTheSameWeekend()
    {
        firstVisit();
        f->fail(u"orders"_s, 7, u"timeout"_s, minute, u"Events"_s);
        restartAfter(63 * hour);
        f->open(u"Events"_s);
        QTRY_COMPARE(f->change(u"Events"_s).since, m_friday);
        QTRY_COMPARE(f->change(u"Events"_s).arrived, 7);
        QTRY_COMPARE(f->change(u"Events"_s).count(Kind::New), 1);
    }

    void arrivalsStayOpenUntilAllAreHandled()
    {
        QVERIFY((QueueChange{.arrived = 85, .depthChange = 60}).hasOpenArrivals());
        QVERIFY((QueueChange{.arrived = 85, .depthChange = -5, .causes = {{.arrived = 60}}}).hasOpenArrivals());
        QVERIFY(!(QueueChange{.arrived = 85, .depthChange = 0, .causes = {{.arrived = 0}}}).hasOpenArrivals());
    }

    void aClearedCauseComesBack()
    {
        const CauseChange back = judge({.arrivals = {10, 20, 150}, .departures = {50, 50}});
        QCOMPARE(back.kind, Kind::CameBack);
        QCOMPARE(back.began, 150);
        QCOMPARE(judge({.arrivals = {10, 20, 150}, .departures = {50}}).kind, Kind::Known);
        QCOMPARE(judge({.arrivals = {10, 60, 150}, .departures = {50}}).kind, Kind::Known);
        QCOMPARE(judge({.arrivals = {10, 150}, .departures = {50}}, false).kind, Kind::Known);
    }

    void aQuietRestartContinuesTheFirstVisit()
    {
        firstVisit();
        restartAfter(minute);
        QCOMPARE(f->tracker->period(f->session()), ChangeTracker::Period::Day);
        QTRY_COMPARE(f->change().arrived, 4);
    }

    void theVisitIsOnDiskBeforeTheQuit()
    {
        firstVisit();
        QTRY_COMPARE(VisitStore(f->file).visit(u"Shop"_s).seen,
                     (DepthSnapshot{m_friday, {{u"orders"_s, 4}}, QSet<QString>()}));
    }

    void samplesWithoutTheUserAreNotSeen()
    {
        firstVisit();
        f->tracker->noteHidden();
        twoCausesFail();
        f->refresh();
        f->now += 60 * hour;
        QVERIFY(f->tracker->isLongAbsence());
        f->tracker->noteActivity();
        f->refresh();
        QCOMPARE(f->change().since, m_friday);
        QCOMPARE(f->change().arrived, 8);

        const EpochMs monday = f->now;
        for (int i = 0; i < 3; ++i) { // The window is shown, but nobody uses it.
            f->fail(u"orders"_s, 1, u"old"_s, hour);
            f->refresh();
        }
        QCOMPARE(f->change().since, monday);
        QCOMPARE(f->change().arrived, 3);
    }

    void anUnreachableBrokerLosesNothing()
    {
        firstVisit();
        twoCausesFail();
        restartAfter(60 * hour,
                     [](test::FakeBroker &broker) { broker.depths.alwaysAnswer(fail({.kind = ErrorKind::Network})); });
        f->fail(u"orders"_s, 1, u"old"_s, 1, u"Events"_s);
        f->open(u"Events"_s);
        restartAfter(24 * hour);
        f->open(u"Events"_s);
        QCOMPARE(f->change().since, m_friday);
        QCOMPARE(f->change().arrived, 8);
        QCOMPARE(f->change(u"Events"_s).arrived, 0);
    }

    void anUnreadQueueChangesByItsDepth()
    {
        firstVisit(&test::ChangeFixture::readingDelivers);
        QVERIFY(!f->change().arrived);
        twoCausesFail();
        restartAfter(hour, &test::ChangeFixture::readingDelivers);
        QCOMPARE(f->change().arrived, 8);
        QVERIFY(f->change().causes.empty() && !f->change().isPartial);
        f->tracker->setPeriod(ChangeTracker::Period::Hour);
        QTRY_COMPARE(f->change().depthChange, 8);
        f->tracker->setPeriod(ChangeTracker::Period::Day);
        QTRY_COMPARE(f->change().arrived, 8);
        QVERIFY(f->change().isPartial);
    }

    void aCauseComesBackAfterAFixHeld()
    {
        QCOMPARE(judge({.text = u"old"_s, .arrivals = {10, 150}}, true, {.fixesHeldAt = {{u"v2|old"_s, 50}}}).kind,
                 Kind::CameBack);
        QCOMPARE(judge({.text = u"old"_s, .arrivals = {10, 150}}, true, {.fixesHeldAt = {{u"v2|old"_s, 160}}}).kind,
                 Kind::Known);
    }

    void newNeedsEvidence()
    {
        QCOMPARE(judge({.arrivals = {150}}).kind, Kind::New);
        QCOMPARE(judge({.arrivals = {150}, .firstFailure = 10}).kind, Kind::Known);
        QCOMPARE(judge({.count = 2, .arrivals = {150}}).kind, Kind::Known);
        QCOMPARE(judge({.arrivals = {150}}, false, {.depthBefore = 40}).kind, Kind::Known);
        QCOMPARE(judge({.arrivals = {150}}, false, {.depthBefore = 0}).kind, Kind::New);
        QCOMPARE(judge({.arrivals = {150}, .discoveredAt = 200}, false).kind, Kind::New);
        // With missing or copied failure times, the queue must have grown by these messages.
        QCOMPARE(judge({.count = 2, .discoveredAt = 200}, true, {.depthBefore = 0}).kind, Kind::New);
        QCOMPARE(judge({.arrivals = {10}, .discoveredAt = 200}, true, {.depthBefore = 0}).kind, Kind::New);
        QCOMPARE(judge({.arrivals = {10}, .discoveredAt = 200}, true, {.depthBefore = 1}).kind, Kind::Known);
    }

    void endedNeedsEvidence()
    {
        const CauseHistory burst{.arrivals = {150, 160}};
        QVERIFY(judge(burst, true, {.now = 2 * hour}).hasEnded);
        QVERIFY(!judge(burst, true, {.now = 10 * minute}).hasEnded);
        QVERIFY(!judge(burst, false, {.now = 2 * hour}).hasEnded);
        QVERIFY(!judge(burst, true, {.now = 2 * hour, .isHistoryCurrent = false}).hasEnded);
        QVERIFY(!judge({.arrivals = {hour, 25 * hour}}, true, {.now = 45 * hour}).hasEnded);
    }

    void anUnusableFileIsIgnored_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<bool>("isReplaced");
        QTest::newRow("cut") << "{\"version\":1,"_ba << true;
        QTest::newRow("wrong values") << R"({"connections":{"Shop":{"seen":{"at":1e300}},"x":[]}})"_ba << true;
        QTest::newRow("newer") << R"({"version":2})"_ba << false;
    }

    void anUnusableFileIsIgnored()
    {
        QFETCH(QByteArray, content);
        f->quit();
        QFile file(f->file);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) > 0);
        file.close();
        f->start();
        firstVisit();
        QTRY_COMPARE(f->change().arrived, 4);
        f->quit();
        QTEST(VisitStore(f->file).lastSeenAt() == m_friday, "isReplaced");
    }

    void rowsRankByUrgency()
    {
        const QString q = u"q"_s;
        const std::vector<OverviewRow> ranked{
            {.queue = q, .depth = 0, .blockages = {Blockage()}},
            {.state = OverviewRow::State::Offline},
            {.queue = q, .depth = 0, .alerts = {q}},
            {.queue = q, .depth = 1, .change = {.arrived = 1, .causes = {{.kind = Kind::New}}}},
            {.queue = q, .depth = 70, .change = {.arrived = 69}},
            {.queue = q, .depth = 162, .change = {.arrived = 25, .causes = {{.kind = Kind::CameBack}}}},
            {.queue = q, .depth = 12, .expiring = 12},
            {.state = OverviewRow::State::Closed},
            {.queue = u"a"_s, .depth = 500},
            {.queue = q, .depth = 500},
            {.queue = q},
            {.queue = q, .depth = 1},
            {.queue = q, .depth = 0}};
        for (size_t i = 0; i < ranked.size(); ++i) {
            for (size_t j = 0; j < ranked.size(); ++j)
                QCOMPARE(OverviewRow::ranksBefore(ranked[i], ranked[j]), i < j);
        }
    }
};

QTEST_GUILESS_MAIN(TestChangeTracker)
#include "tst_changetracker.moc"
