// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/depthrecorder.h"

#include "monitoring/depth/depthkeeper.h"
#include "monitoring/depth/keptpoint.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "triage/watch/alertwatch.h"

#include "support/await.h"
#include "support/fakebroker.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

namespace {

class ArchivingBroker : public FakeBroker, public DepthArchive
{
public:
    DepthArchive *depthArchive() override { return this; }
    QCoro::Task<Result<PastDepths>> pastDepths(QStringList queues, EpochMs from, EpochMs to) override
    {
        asked += queues;
        age = to - from;
        if (error)
            co_return fail(*error);
        co_return PastDepths{{queues.first(), past}};
    }
    [[nodiscard]] QString explain(const Error &refusal) const override { return refusal.serverText; }

    std::optional<Error> error;
    EpochMs age = 0;
    std::vector<PastDepth> past;
    QStringList asked;
};

} // namespace

class DepthRecorderTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void keepsWhatIsSampled();
    void followsWhatIsOpenAlready();
    void tellsWhatWasSentBack();
    void anErrorIsAGap();
    void backfillsFromTheBrokersSamples();
    void readsTheArchiveAgainAfterAnOutage();
    void limitsArchiveRetries_data();
    void limitsArchiveRetries();
    void rebuildsAnAbsenceWithoutAlerts_data();
    void rebuildsAnAbsenceWithoutAlerts();
    void tellsTheOldestOfACompleteList();
    void practiceIsTemporary();
    void forgetsAClosedSession();
    void asksAtTheProfilesPace();

private:
    Session *openFake(const QString &instance = {},
                      std::unique_ptr<FakeBroker> broker = std::make_unique<FakeBroker>());
    void makeRecorder() { m_recorder = std::make_unique<DepthRecorder>(*m_workspace, *m_keeper); }
    void sample(Session *session);
    std::vector<DepthPoint> points(Session *session, const DepthKey &key, DepthOrigin upTo = DepthOrigin::Broker);

    std::unique_ptr<QTemporaryDir> m_dir;
    QThreadPool m_pool;
    MemorySecretStore m_secrets;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<ProfileStore> m_profiles;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<DepthKeeper> m_keeper;
    std::unique_ptr<DepthRecorder> m_recorder;
    FakeBroker *m_broker = nullptr;
    EpochMs m_now = 0;
};

void DepthRecorderTest::init()
{
    m_dir = std::make_unique<QTemporaryDir>();
    m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
    m_profiles = std::make_unique<ProfileStore>(m_dir->filePath(u"connections.json"_s));
    m_workspace = std::make_unique<Workspace>(*m_profiles, m_secrets, *m_journal, &m_pool);
    m_keeper = std::make_unique<DepthKeeper>(m_dir->filePath(u"depth.sqlite"_s));
    m_now = 1'790'000'000'000;
}

void DepthRecorderTest::cleanup()
{
    m_recorder.reset();
    m_workspace.reset();
    m_keeper.reset();
    m_journal.reset();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

//! A session of the workspace at a fake broker with three letters: two of billing, one of audit.
Session *DepthRecorderTest::openFake(const QString &instance, std::unique_ptr<FakeBroker> broker)
{
    ConnectionProfile profile;
    profile.id = u"id"_s;
    profile.name = u"payments"_s;
    profile.kind = u"none"_s; // cannot be made: the fake one takes its place
    profile.url = QUrl(u"http://broker.example:6632"_s);
    profile.temporary = true;
    profile.instance = instance;
    profile.samplePace = 3600;
    std::ignore = m_workspace->save(profile, std::nullopt, false);
    m_workspace->open(profile.id, {}, false);
    Session *session = m_workspace->session(profile.id);
    session->depth().setClock([this] { return m_now; });
    m_broker = broker.get();
    broker->setQueues({{.name = u"orders"_s}});
    broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s}, {.name = u"audit"_s, .queue = u"orders"_s}});
    broker->setLetters({sampleLetter(3), sampleLetter(2, u"orders"_s, u"audit"_s), sampleLetter(1)});
    QSignalSpy sampled(&session->depth(), &DepthSampler::sampled);
    session->open(std::unique_ptr<Broker>(std::move(broker)));
    [&] {
        QTRY_COMPARE(session->state(), Session::State::Ready);
        QTRY_COMPARE(session->loader().state(), LetterLoader::State::Complete);
        QTRY_VERIFY(!sampled.isEmpty());
    }();
    return session;
}

void DepthRecorderTest::sample(Session *session)
{
    m_now += 10'000;
    QSignalSpy kept(m_keeper.get(), &DepthKeeper::kept);
    session->depth().sampleNow();
    QTRY_VERIFY(!kept.isEmpty());
}

std::vector<DepthPoint> DepthRecorderTest::points(Session *session, const DepthKey &key, DepthOrigin upTo)
{
    std::vector<DepthPoint> all;
    const auto curves = await(m_keeper->curves(session->broker(), {key}, m_now - depthDay, m_now, 1'000'000'000));
    for (const DepthCurve &curve : curves.value_or(std::vector<DepthCurve>())) {
        for (const auto &run : curve.runs)
            all.insert(all.end(), run.begin(), run.end());
    }
    std::erase_if(all, [upTo](const DepthPoint &point) { return point.origin > upTo; });
    return all;
}

void DepthRecorderTest::backfillsFromTheBrokersSamples()
{
    auto broker = std::make_unique<ArchivingBroker>();
    const ArchivingBroker &archive = *broker;
    broker->past = {{m_now - 60'000, 9}, {m_now + 15'000, 99}}; // the server rounds its last sample up
    makeRecorder();
    Session *session = openFake({}, std::move(broker));
    sample(session);
    sample(session);
    QList<qint64> depths;
    for (const DepthPoint &point : points(session, {u"orders"_s, {}}))
        depths += point.last;
    QCOMPARE(depths, QList<qint64>({9, 3, 3, 3}));
    QCOMPARE(archive.asked, QStringList(u"orders"_s));
}

void DepthRecorderTest::readsTheArchiveAgainAfterAnOutage()
{
    auto broker = std::make_unique<ArchivingBroker>();
    const ArchivingBroker &archive = *broker;
    makeRecorder();
    Session *session = openFake({}, std::move(broker));
    QCOMPARE(archive.age, 14 * depthDay);
    m_now += depthDay; // suspended
    sample(session);
    QCOMPARE(archive.age, depthDay + 10'000);

    m_broker->depths.failNext({.kind = ErrorKind::Network});
    sample(session);
    m_now += depthMinute;
    sample(session);
    QCOMPARE(archive.asked.size(), 2); // too soon after the last request
    m_now += 4 * depthMinute;
    sample(session);
    QCOMPARE(archive.asked.size(), 3);
    QCOMPARE(archive.age, 5 * depthMinute + 30'000);
}

void DepthRecorderTest::limitsArchiveRetries_data()
{
    QTest::addColumn<bool>("isDenied");
    QTest::newRow("denied") << true;
    QTest::newRow("unavailable") << false;
}

void DepthRecorderTest::limitsArchiveRetries()
{
    QFETCH(const bool, isDenied);
    auto broker = std::make_unique<ArchivingBroker>();
    ArchivingBroker &archive = *broker;
    archive.error = {.kind = isDenied ? ErrorKind::Forbidden : ErrorKind::Unavailable, .serverText = u"why"_s};
    makeRecorder();
    Session *session = openFake({}, std::move(broker));
    for (int poll = 0; poll < 12; ++poll) {
        m_now += 5 * depthMinute;
        sample(session);
    }
    QCOMPARE(archive.asked.size(), isDenied ? 1 : 4);
    QCOMPARE(m_keeper->archiveNote(session->addressKey()), u"why"_s);
    QVERIFY(session->isReady() && !session->isUnreachable() && !session->depth().error());
    archive.error.reset();
    m_now += depthHour;
    sample(session);
    QCOMPARE(m_keeper->archiveNote(session->addressKey()).isEmpty(), !isDenied);
}

void DepthRecorderTest::rebuildsAnAbsenceWithoutAlerts_data()
{
    QTest::addColumn<EpochMs>("absence");
    QTest::addColumn<bool>("pollFails");
    QTest::addColumn<bool>("restarts");
    QTest::newRow("suspended") << 20 * depthHour << false << false;
    QTest::newRow("dropped tunnel") << 20 * depthHour << true << false;
    QTest::newRow("closed briefly") << depthMinute << false << true;
}

void DepthRecorderTest::rebuildsAnAbsenceWithoutAlerts()
{
    QFETCH(const EpochMs, absence);
    QFETCH(const bool, pollFails);
    QFETCH(const bool, restarts);
    m_now = *sampleLetter(3).failedAt + 2 * depthDay;
    AlertRuleStore rules(m_dir->filePath(u"alerts.json"_s));
    QVERIFY(rules.put({.id = u"a"_s, .name = u"arrivals"_s, .kind = AlertKind::Arrivals, .limit = 0}));
    QVERIFY(rules.put({.id = u"b"_s, .name = u"past peak"_s, .limit = 100}));
    QVERIFY(rules.put({.id = u"c"_s, .name = u"present depth"_s, .limit = 10}));
    std::optional<AlertWatch> alerts;
    const auto start = [&] {
        alerts.emplace(*m_workspace, rules).setClock([this] { return m_now; });
        makeRecorder();
        QTRY_VERIFY(alerts->isReady());
    };
    start();
    auto broker = std::make_unique<ArchivingBroker>();
    broker->past = {{m_now - depthHour, 999}};
    Session *session = openFake({}, std::move(broker));
    session->index().setPace({std::chrono::milliseconds(0), std::chrono::milliseconds(0)});
    if (pollFails)
        m_broker->depths.failNext({.kind = ErrorKind::Network});
    sample(session);
    if (restarts) {
        alerts.reset();
        m_recorder.reset();
    }
    std::vector letters{sampleLetter(3), sampleLetter(2), sampleLetter(1)};
    for (int i = 4; i < 24; ++i)
        letters.insert(letters.begin(), sampleLetter(i))->failedAt = m_now + absence / 2 + i;
    m_broker->setLetters(letters);
    m_now += absence;
    if (restarts)
        start();
    sample(session);

    const auto arrived = [&](DepthOrigin upTo) {
        qint64 count = 0;
        for (const DepthPoint &point : points(session, {u"orders"_s, {}}, upTo))
            count += point.arrived;
        return count;
    };
    QTRY_COMPARE(arrived(DepthOrigin::Rebuilt), 20);
    sample(session);
    QCOMPARE(arrived(DepthOrigin::Observed), 0);
    const auto raised = [this] {
        QStringList names;
        const auto records = await(m_journal->alerts()).value();
        for (const AlertRecord &record : records)
            names += record.ruleName;
        return names;
    };
    QTRY_COMPARE(raised(), QStringList(u"present depth"_s));
}

void DepthRecorderTest::keepsWhatIsSampled()
{
    makeRecorder();
    Session *session = openFake();
    m_broker->setLetters({sampleLetter(1), sampleLetter(5), sampleLetter(6), sampleLetter(7)});
    sample(session);
    const auto orders = points(session, {u"orders"_s, {}});
    QCOMPARE(orders.size(), 2);
    QCOMPARE(orders[0].last, 3);
    QCOMPARE(orders[0].arrived, 0);
    QCOMPARE(orders[1].at, m_now);
    QCOMPARE(orders[1].last, 4);
    QCOMPARE(orders[1].arrived, 1);
    const auto billing = points(session, {u"orders"_s, u"billing"_s});
    QCOMPARE(billing.size(), 2);
    QCOMPARE(billing[1].arrived, 2);
    // The last letter of audit went: its depth is not told any more.
    QCOMPARE(points(session, {u"orders"_s, u"audit"_s}).size(), 1);
}

void DepthRecorderTest::followsWhatIsOpenAlready()
{
    Session *session = openFake();
    makeRecorder();
    sample(session);
    QCOMPARE(points(session, {u"orders"_s, {}}).size(), 1);
}

void DepthRecorderTest::tellsWhatWasSentBack()
{
    makeRecorder();
    Session *session = openFake();
    m_now += 10'000;
    const auto verdict = await(session->redriver().execute(RedriveRequest::replay(sampleLetter(1), std::nullopt)));
    QCOMPARE(verdict.outcome, Outcome::Done);
    QTRY_VERIFY(m_broker->depths.count() >= 2); // the session reads the counts again by itself
    m_now += 10'000;
    const auto removed = await(session->redriver().execute(RedriveRequest::remove(sampleLetter(3), u"test"_s)));
    QCOMPARE(removed.outcome, Outcome::Done);
    QTRY_VERIFY(m_broker->depths.count() >= 3);
    sample(session);
    qint64 redriven = 0;
    qint64 arrived = 0;
    for (const DepthPoint &point : points(session, {u"orders"_s, u"billing"_s})) {
        arrived += point.arrived;
        redriven += point.redriven;
    }
    QCOMPARE(arrived, 0);
    QCOMPARE(redriven, 1);
}

void DepthRecorderTest::anErrorIsAGap()
{
    makeRecorder();
    Session *session = openFake();
    m_broker->depths.failNext({.kind = ErrorKind::RateLimited});
    sample(session);
    QCOMPARE(points(session, {u"orders"_s, {}}).size(), 1);
    m_broker->setLetters(
        {sampleLetter(4), sampleLetter(3), sampleLetter(2), sampleLetter(1)}); // none failed in the gap
    sample(session);
    const auto curves = await(m_keeper->curves(session->broker(), {{u"orders"_s, {}}}, m_now - depthHour, m_now, 9999));
    QCOMPARE(curves->front().runs.size(), 2);
    QCOMPARE(curves->front().runs[1].front().arrived, 0);
}

void DepthRecorderTest::tellsTheOldestOfACompleteList()
{
    makeRecorder();
    Session *session = openFake();
    const auto first = sampleLetter(1).failedAt;
    QTRY_VERIFY([&] {
        sample(session);
        const auto all = points(session, {u"orders"_s, {}});
        return !all.empty() && all.back().oldest == first;
    }());
    QCOMPARE(points(session, {u"orders"_s, u"audit"_s}).back().oldest, sampleLetter(2).failedAt);
    // One more: it may have come for one that went.
    m_broker->setLetters({sampleLetter(4), sampleLetter(3), sampleLetter(2, u"orders"_s, u"audit"_s), sampleLetter(1)});
    sample(session);
    QVERIFY(!points(session, {u"orders"_s, {}}).back().oldest);
}

void DepthRecorderTest::practiceIsTemporary()
{
    makeRecorder();
    Session *session = openFake(u"17"_s);
    sample(session);
    QCOMPARE(points(session, {u"orders"_s, {}}).size(), 2);
    const QString broker = session->broker();
    // A day and an hour later another broker is read, and what is over is rolled up.
    const EpochMs later = m_now + depthDay + 2 * depthHour;
    m_keeper->keep(u"another"_s, later, {{.key = {u"q"_s, {}}, .depth = 1}});
    m_recorder.reset();
    m_keeper.reset();
    QVERIFY(await(m_workspace->depths().keys(broker)).value().empty());
    QCOMPARE(await(m_workspace->depths().keys(u"another"_s)).value().size(), 1U);
}

void DepthRecorderTest::forgetsAClosedSession()
{
    makeRecorder();
    openFake();
    QVERIFY(m_workspace->close(u"id"_s));
    m_keeper.reset(); // nobody uses it any more
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    QVERIFY(!m_workspace->session(u"id"_s));
}

void DepthRecorderTest::asksAtTheProfilesPace()
{
    Session *session = openFake();
    QCOMPARE(session->depth().interval(), std::chrono::hours(1));
    auto profile = session->profile();
    profile.samplePace = 30;
    session->setProfile(profile);
    QCOMPARE(session->depth().interval(), std::chrono::seconds(30));
}

QTEST_GUILESS_MAIN(DepthRecorderTest)
#include "tst_depthrecorder.moc"
