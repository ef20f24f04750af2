// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journal.h"
#include "payload/masking/displaymask.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "triage/watch/alertwatch.h"

#include <QScopeGuard>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace std::chrono_literals;

namespace {

constexpr EpochMs start = 1'800'000'000'000;

AlertRule ruleOf(AlertKind kind, qint64 limit)
{
    AlertRule rule;
    rule.id = u"r1"_s;
    rule.name = u"Rule"_s;
    rule.queue = u"orders"_s;
    rule.kind = kind;
    rule.limit = limit;
    rule.quietFor = 0s;
    return rule;
}

} // namespace

//! Rules over open connections: from what a broker tells to the journal and to whoever is told.
class TestAlertWatch : public QObject
{
    Q_OBJECT

    struct World
    {
        explicit World(const QString &folder)
            : profiles(folder + u"/connections.json"_s)
            , journal(folder + u"/journal.sqlite"_s)
            , rules(folder + u"/alerts.json"_s)
        {
            [this] {
                QVERIFY(profiles.load());
                QVERIFY(rules.load());
            }();
            if (profiles.profiles().empty()) {
                ConnectionProfile profile;
                profile.id = u"p1"_s;
                profile.name = u"Payments"_s;
                profile.url = QUrl(u"http://127.0.0.1:1"_s);
                [&] { QVERIFY(profiles.put(profile)); }();
            }
        }
        void watch()
        {
            alerts = std::make_unique<AlertWatch>(workspace, rules);
            alerts->setClock([this] { return now; });
            const auto hurry = [](Session *opened) { opened->index().setPace({.ofAQueue = 1ms, .longestPause = 1ms}); };
            QObject::connect(&workspace, &Workspace::sessionOpened, alerts.get(), hurry);
            for (Session *opened : workspace.sessions())
                hurry(opened);
            [this] { QTRY_VERIFY(alerts->isReady()); }();
        }
        void open(const std::vector<DeadLetter> &letters)
        {
            workspace.open(u"p1"_s, Credential{}, false);
            session = workspace.session(u"p1"_s);
            auto made = std::make_unique<test::FakeBroker>();
            broker = made.get();
            broker->setLetters(letters);
            broker->setQueues({{.name = u"orders"_s}, {.name = u"mail"_s}});
            broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s}});
            errorsRead.clear();
            const auto readers = alerts ? alerts->findChildren<AlertReader *>() : QList<AlertReader *>();
            for (const auto *reader : readers) {
                QObject::connect(reader, &AlertReader::read, reader, [this](const auto &readings) {
                    for (const AlertEngine::Reading &reading : readings) {
                        if (reading.errors)
                            errorsRead.insert(reading.key.first);
                    }
                });
            }
            session->open(std::move(made));
            [this] { QTRY_COMPARE(session->state(), Session::State::Ready); }();
            [this] { QTRY_COMPARE(session->loader().state(), LetterLoader::State::Complete); }();
        }
        //! All letters go, and the broker says so.
        void empty()
        {
            broker->setLetters({});
            broker->depths.alwaysAnswer(std::vector<DepthReading>{
                {.queue = u"orders"_s, .depth = 0}, {.queue = u"orders"_s, .group = u"billing"_s, .depth = 0}});
        }
        //! Has the depths read once more, \a seconds later.
        void sample(int seconds)
        {
            now += seconds * 1000;
            QSignalSpy sampled(&session->depth(), &DepthSampler::sampled);
            session->depth().sampleNow();
            [&] { QTRY_VERIFY(!sampled.isEmpty()); }();
        }
        std::vector<AlertRecord> kept()
        {
            auto kept = test::await(journal.alerts());
            [&] { QVERIFY(kept); }();
            return kept ? std::move(*kept) : std::vector<AlertRecord>();
        }

        EpochMs now = start;
        QSet<QString> errorsRead; //!< queues whose letters the watch has looked through
        ProfileStore profiles;
        MemorySecretStore secrets;
        Journal journal;
        AlertRuleStore rules;
        QThreadPool pool;
        Workspace workspace{profiles, secrets, journal, &pool};
        std::unique_ptr<AlertWatch> alerts;
        Session *session = nullptr;
        test::FakeBroker *broker = nullptr;
    };

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<World> m_world;

    static std::vector<DeadLetter> letters(int count, const QString &error = u"first error"_s)
    {
        std::vector<DeadLetter> letters;
        for (int number = count; number > 0; --number) {
            letters.push_back(test::sampleLetter(number));
            letters.back().error = error;
        }
        return letters;
    }

    //! Opens with another queue's list shown, and then adds \a rule.
    void addLater(const AlertRule &rule, const std::vector<DeadLetter> &there, int lagSeconds = 0)
    {
        m_world->watch();
        m_world->open(there);
        auto info = m_world->broker->info();
        info.capabilities.depthLagSeconds = lagSeconds;
        m_world->broker->setInfo(info);
        m_world->session->loader().load({.queue = u"mail"_s});
        QTRY_COMPARE(m_world->session->loader().state(), LetterLoader::State::Complete);
        sampleAndRead(1);
        QVERIFY(m_world->rules.put(rule));
        sampleAndRead(1);
    }
    void restart(const std::vector<DeadLetter> &there)
    {
        m_world.reset();
        m_world = std::make_unique<World>(m_dir->path());
        m_world->watch();
        m_world->open(there);
        sampleAndRead(10);
    }
    void sampleAndRead(int seconds)
    {
        m_world->sample(seconds);
        QTRY_VERIFY(m_world->session->index().isIdle());
    }
    std::optional<RuleObstacle::Kind> obstacle(const AlertRule &rule)
    {
        return obstacleOf(rule, *m_world->alerts).transform([](const RuleObstacle &each) { return each.kind; });
    }

private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_world = std::make_unique<World>(m_dir->path());
    }
    void cleanup() { m_world.reset(); }

    void depthIsRaisedKeptAndEnded()
    {
        auto &world = *m_world;
        QVERIFY(world.rules.put(ruleOf(AlertKind::Depth, 2)));
        world.watch();
        QSignalSpy raised(world.alerts.get(), &AlertWatch::raised);
        QSignalSpy ended(world.alerts.get(), &AlertWatch::ended);
        QSignalSpy notified(world.alerts.get(), &AlertWatch::notify);
        world.open(letters(3));
        world.sample(10);
        QCOMPARE(raised.size(), 1);
        QCOMPARE(notified.size(), 1);
        QVERIFY(!notified.at(0).at(1).toBool()); // not marked as a test
        QCOMPARE(world.alerts->unacknowledged(), 1);
        QTRY_COMPARE(world.kept().size(), size_t(1));
        const auto kept = world.kept().at(0);
        QCOMPARE(kept.queue, u"orders"_s);
        QCOMPARE(kept.group, QString());
        QCOMPARE(kept.connectionName, u"Payments"_s);
        QCOMPARE(kept.broker, world.session->broker());
        QCOMPARE(kept.value, 3);
        QTRY_COMPARE(world.alerts->alerts().at(0).id, kept.id);
        world.empty();
        world.sample(10);
        QCOMPARE(ended.size(), 1);
        QTRY_COMPARE(world.kept().at(0).endedAt, world.now);
        QCOMPARE(world.alerts->unacknowledged(), 0);
    }

    void acknowledgedIsKept()
    {
        auto &world = *m_world;
        QVERIFY(world.rules.put(ruleOf(AlertKind::Depth, 2)));
        world.watch();
        world.open(letters(3));
        world.sample(10);
        QSignalSpy notified(world.alerts.get(), &AlertWatch::notify);
        world.alerts->acknowledge(world.alerts->alerts().at(0).id, u"I see to it"_s); // perhaps before it is written
        world.sample(10);
        QTRY_VERIFY(!world.kept().empty() && world.kept().at(0).acknowledgedAt);
        QCOMPARE(world.kept().at(0).note, u"I see to it"_s);
        QVERIFY(!world.kept().at(0).endedAt);
        QVERIFY(notified.isEmpty());
        QCOMPARE(world.alerts->unacknowledged(), 0);
    }

    void goesOnAfterARestart()
    {
        QVERIFY(m_world->rules.put(ruleOf(AlertKind::Depth, 2)));
        m_world->watch();
        m_world->open(letters(3));
        m_world->sample(10);
        QTRY_COMPARE(m_world->kept().size(), size_t(1));
        m_world.reset();
        m_world = std::make_unique<World>(m_dir->path());
        auto &world = *m_world;
        world.now = start + 3'600'000;
        world.watch();
        QCOMPARE(world.alerts->alerts().size(), size_t(1));
        QSignalSpy raised(world.alerts.get(), &AlertWatch::raised);
        QSignalSpy notified(world.alerts.get(), &AlertWatch::notify);
        world.open(letters(3));
        world.sample(10);
        QVERIFY(raised.isEmpty() && notified.isEmpty());
        world.empty();
        world.sample(10);
        QTRY_COMPARE(world.kept().at(0).endedAt, world.now);
        QCOMPARE(world.kept().size(), size_t(1));
    }

    //! Of the practice broker, which is another one at each start, or of a connection that was removed.
    void whatNobodyWillReadAgainEnds()
    {
        auto rule = ruleOf(AlertKind::Depth, 2);
        QVERIFY(m_world->rules.put(rule));
        AlertRecord gone{.at = start, .broker = u"queen http://gone"_s, .connection = u"practice"_s};
        gone.queue = u"orders"_s;
        gone.rule = rule.id;
        gone.limit = 2;
        QVERIFY(test::await(m_world->journal.addAlert(gone)));
        m_world->watch();
        QTRY_VERIFY(m_world->kept().at(0).endedAt);
        QVERIFY(m_world->alerts->alerts().at(0).endedAt);
    }

    void changedRuleEndsItsAlerts()
    {
        auto &world = *m_world;
        auto rule = ruleOf(AlertKind::Depth, 2);
        QVERIFY(world.rules.put(rule));
        world.watch();
        world.open(letters(3));
        world.sample(10);
        QCOMPARE(world.alerts->unacknowledged(), 1);
        rule.limit = 50;
        QVERIFY(world.rules.put(rule));
        QCOMPARE(world.alerts->unacknowledged(), 0);
        QVERIFY(world.alerts->alerts().at(0).endedAt);
        QTRY_VERIFY(!world.kept().empty() && world.kept().at(0).endedAt);
    }

    void newErrorInAQueueThatIsNotListed_data()
    {
        QTest::addColumn<bool>("mayList");
        QTest::newRow("read") << true;
        QTest::newRow("may not be read") << false;
    }
    void newErrorInAQueueThatIsNotListed()
    {
        QFETCH(const bool, mayList);
        auto &world = *m_world;
        QVERIFY(world.rules.put(ruleOf(AlertKind::NewSignature, 0)));
        world.watch();
        QSignalSpy raised(world.alerts.get(), &AlertWatch::raised);
        world.open(letters(3));
        world.session->loader().load({.queue = u"mail"_s});
        QTRY_COMPARE(world.session->loader().state(), LetterLoader::State::Complete);
        world.sample(10);
        QTRY_VERIFY(world.errorsRead.contains(u"orders"_s)); // whatever is read first is no news
        QTRY_VERIFY(world.session->index().isIdle());
        QVERIFY(raised.isEmpty());
        if (!mayList) {
            auto info = world.broker->info();
            info.capabilities.set(Ability::ListLetters, Reason::CredentialMayNot);
            world.broker->setInfo(info);
        }
        auto more = letters(4, u"second error"_s);
        for (int i = 1; i < 4; ++i)
            more[size_t(i)].error = u"first error"_s;
        world.broker->setLetters(more);
        world.sample(10);
        if (mayList) {
            QTRY_COMPARE(raised.size(), 1);
            QCOMPARE(world.alerts->alerts().at(0).detail, u"second error"_s);
        } else {
            QTRY_COMPARE((world.sample(10), world.session->counts().of(u"orders"_s)), 4);
            QTRY_VERIFY(world.session->index().isIdle());
            QVERIFY(raised.isEmpty());
        }
    }

    void newErrorInTheList()
    {
        auto &world = *m_world;
        QVERIFY(world.rules.put(ruleOf(AlertKind::NewSignature, 0)));
        world.watch();
        QSignalSpy raised(world.alerts.get(), &AlertWatch::raised);
        world.open(letters(3));
        QTRY_VERIFY(world.errorsRead.contains(u"orders"_s));
        QVERIFY(raised.isEmpty());
        auto more = letters(4, u"second error"_s);
        world.broker->setLetters(more);
        world.session->refresh();
        QTRY_COMPARE(raised.size(), 1);
    }

    void aNewCauseLosesOnlyItsMaskedValues_data()
    {
        QTest::addColumn<QString>("error");
        QTest::addColumn<QString>("shown");
        QTest::newRow("nothing private") << u"second error"_s << u"second error"_s;
        QTest::newRow("placeholder") << u"no user ann@example.org"_s << u"no user <*>"_s;
        QTest::newRow("masked value") << u"no account for QUENBY"_s << u"no account for ***MASKED***"_s;
    }
    void aNewCauseLosesOnlyItsMaskedValues()
    {
        QFETCH(const QString, error);
        auto &world = *m_world;
        QVERIFY(world.rules.put(ruleOf(AlertKind::NewSignature, 0)));
        world.watch();
        world.open(letters(3));
        QTRY_VERIFY(world.errorsRead.contains(u"orders"_s));
        auto &mask = DisplayMask::instance();
        const auto unmask = qScopeGuard([&mask] { mask.setRules({}); });
        mask.setRules({{world.session->profile().id, MaskRules({u"$..email"_s, u"/name"_s}, {})}});
        auto more = letters(4, error);
        more[1].payload = Slice::of("{\"name\":\"Quenby\",\"email\":\"ann@example.org\"}"_ba);
        world.broker->setLetters(more);
        world.session->refresh();
        QTRY_COMPARE(std::ssize(world.alerts->alerts()), 1);
        const AlertRecord alert = world.alerts->alerts().at(0);
        QTEST(mask.maskedCause(alert.connection, alert.queue, alert.detail), "shown");
        mask.setRules({{alert.connection, MaskRules({u"/other"_s}, {})}});
        QCOMPARE(mask.maskedCause(alert.connection, alert.queue, alert.detail), u"***MASKED***"_s);
    }

    void oldest()
    {
        auto &world = *m_world;
        const auto all = letters(3);
        const auto oldestAt = *all.back().failedAt;
        world.now = oldestAt + 3'600'000;
        QVERIFY(world.rules.put(ruleOf(AlertKind::Oldest, 3600)));
        world.watch();
        QSignalSpy raised(world.alerts.get(), &AlertWatch::raised);
        world.open(all);
        world.sample(0);
        QTRY_VERIFY(world.errorsRead.contains(u"orders"_s));
        QVERIFY(raised.isEmpty());
        world.sample(1);
        QTRY_COMPARE(raised.size(), 1);
        QCOMPARE(world.alerts->alerts().at(0).value, 3601);
        world.broker->setLetters({all.front()}); // whichever went: the age is not known until somebody has looked
        world.sample(1);
        QVERIFY(!world.alerts->alerts().at(0).endedAt);
        world.empty();
        world.sample(1);
        QVERIFY(world.alerts->alerts().at(0).endedAt);
    }

    void diedAgain()
    {
        auto &world = *m_world;
        QVERIFY(world.rules.put(ruleOf(AlertKind::DiedAgain, 0)));
        world.watch();
        world.open(letters(1));
        QSignalSpy raised(world.alerts.get(), &AlertWatch::raised);
        const auto letter = letters(1).at(0).key();
        world.alerts->takeDiedAgain(world.session, letter);
        QCOMPARE(raised.size(), 1);
        QCOMPARE(world.alerts->alerts().at(0).detail, letter.transactionId);
        world.alerts->takeDiedAgain(nullptr, letter);
        QCOMPARE(raised.size(), 1);
    }

    void connectionsThatCloseLeaveAlertsAsTheyAre()
    {
        auto &world = *m_world;
        QVERIFY(world.rules.put(ruleOf(AlertKind::Depth, 2)));
        world.watch();
        world.open(letters(3));
        world.sample(10);
        QCOMPARE(world.alerts->unacknowledged(), 1);
        QVERIFY(world.workspace.close(u"p1"_s));
        QCOMPARE(world.alerts->unacknowledged(), 1);
    }

    //! Two programs: the one that opened the broker first tells.
    void oneProcessWatchesABroker()
    {
        auto &world = *m_world;
        QVERIFY(world.rules.put(ruleOf(AlertKind::Depth, 2)));
        world.watch();
        world.open(letters(3));
        world.sample(10);
        QCOMPARE(world.alerts->alerts().size(), size_t(1));
        QTRY_VERIFY(world.alerts->alerts().at(0).id > 0);
        world.alerts->acknowledge(world.alerts->alerts().at(0).id, {});
        world.empty();
        world.sample(10);
        QTRY_VERIFY(world.kept().at(0).endedAt);
        World other(m_dir->path());
        other.now = world.now + 3'600'000; // a count from before the end of an alert cannot raise it again
        other.watch();
        QSignalSpy raised(other.alerts.get(), &AlertWatch::raised);
        other.open(letters(3));
        other.sample(10);
        QVERIFY(raised.isEmpty());
        QVERIFY(other.alerts->isMonitoredElsewhere() && !world.alerts->isMonitoredElsewhere());
        QVERIFY(world.workspace.close(u"p1"_s));
        other.sample(10);
        QVERIFY(!other.alerts->isMonitoredElsewhere());
        QCOMPARE(raised.size(), 1);
    }

    void triesARuleOut()
    {
        auto &world = *m_world;
        world.watch();
        QSignalSpy notified(world.alerts.get(), &AlertWatch::notify);
        QSignalSpy raised(world.alerts.get(), &AlertWatch::raised);
        auto rule = ruleOf(AlertKind::Depth, 7);
        rule.connection = u"p1"_s;
        world.alerts->tryOut(rule);
        QCOMPARE(notified.size(), 1);
        QVERIFY(notified.at(0).at(1).toBool());
        const auto alert = notified.at(0).at(0).value<AlertRecord>();
        QCOMPARE(alert.connectionName, u"Payments"_s);
        QCOMPARE(alert.value, 8);
        QVERIFY(raised.isEmpty() && world.alerts->alerts().empty() && world.kept().empty());
    }

    void journalThatCannotBeUsed()
    {
        m_world.reset();
        QFile file(m_dir->filePath(u"journal.sqlite"_s));
        QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Truncate));
        file.write(QByteArray(4096, 'x'));
        file.close();
        m_world = std::make_unique<World>(m_dir->path());
        auto &world = *m_world;
        QVERIFY(world.rules.put(ruleOf(AlertKind::Depth, 2)));
        world.watch();
        QSignalSpy notKept(world.alerts.get(), &AlertWatch::notKept);
        QSignalSpy notified(world.alerts.get(), &AlertWatch::notify);
        world.open(letters(3));
        world.sample(10);
        QCOMPARE(notified.size(), 1); // told all the same
        QTRY_VERIFY(!notKept.isEmpty());
        QVERIFY(world.alerts->alerts().at(0).id < 0);
        world.alerts->acknowledge(world.alerts->alerts().at(0).id, u"seen"_s);
        QCOMPARE(world.alerts->unacknowledged(), 0);
    }

    void aNewRuleReportsTheFirstNewCause()
    {
        addLater(ruleOf(AlertKind::NewSignature, 0), letters(3));
        m_world->broker->setLetters(letters(4, u"second error"_s));
        sampleAndRead(10);
        QCOMPARE(m_world->alerts->unacknowledged(), 1);
    }

    void aCauseThatBeganWhileClosedIsReportedOnce()
    {
        addLater(ruleOf(AlertKind::NewSignature, 0), letters(3));
        auto more = letters(4);
        more.front().error = u"second error"_s;
        for (int i = 0; i < 2; ++i) {
            restart(more);
            QTRY_COMPARE(std::ssize(m_world->kept()), 1);
            QCOMPARE(std::ssize(m_world->alerts->alerts()), 1);
            QCOMPARE(m_world->alerts->alerts().at(0).detail, u"second error"_s);
        }
    }

    void aCauseFromBeforeARestartIsNotNew()
    {
        addLater(ruleOf(AlertKind::NewSignature, 0), letters(3));
        restart({});
        m_world->empty();
        sampleAndRead(10);
        m_world->broker->setLetters({letters(9).front()});
        m_world->broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = u"orders"_s, .depth = 1}});
        sampleAndRead(10);
        QCOMPARE(m_world->session->index().history({u"orders"_s, {}})->count(), 1);
        QVERIFY(m_world->alerts->alerts().empty());
    }

    void aRedrivenMessageStopsAgeingAtTheSameDepth()
    {
        const DeadLetter old = test::sampleLetter(1);
        m_world->now = *old.failedAt;
        addLater(ruleOf(AlertKind::Oldest, 100), {old});
        QVERIFY(test::await(m_world->session->redriver().execute(RedriveRequest::replay(old, std::nullopt))).removed);
        DeadLetter young = test::sampleLetter(2);
        young.failedAt = *old.failedAt + 50'000;
        m_world->broker->setLetters({young});
        sampleAndRead(110);
        QVERIFY(m_world->alerts->alerts().empty());
        sampleAndRead(50);
        QCOMPARE(m_world->alerts->unacknowledged(), 1);
    }

    void aLateZeroEndsNoEvent()
    {
        addLater(ruleOf(AlertKind::DiedAgain, 0), {}, 90);
        m_world->empty();
        m_world->alerts->takeDiedAgain(m_world->session, test::sampleLetter(1).key());
        sampleAndRead(60);
        QCOMPARE(m_world->alerts->unacknowledged(), 1);
        sampleAndRead(60);
        QCOMPARE(m_world->alerts->unacknowledged(), 0);
    }

    void rulesThatCannotBeEvaluatedAreMarked()
    {
        using enum RuleObstacle::Kind;
        DeadLetter timeless{.address = test::sampleLetter(1).address};
        timeless.rowId = u"1"_s;
        const AlertRule age = ruleOf(AlertKind::Oldest, 1);
        addLater(age, {timeless});
        QCOMPARE(obstacle(age), NoAge);

        AlertRule depth = ruleOf(AlertKind::Depth, 5);
        depth.id = u"r2"_s;
        depth.group = u"biling"_s;
        QCOMPARE(obstacle(depth), NoGroup);
        depth.group = u"billing"_s;
        QCOMPARE(obstacle(depth), std::nullopt);
        QVERIFY(m_world->rules.put(depth));
        m_world->broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = u"orders"_s, .depth = 9}});
        m_world->broker->pages.alwaysAnswer(fail({.kind = ErrorKind::Unavailable}));
        for (int i = 0; i < 4; ++i)
            sampleAndRead(10);
        QCOMPARE(obstacle(depth), NoDepth);
        QCOMPARE(obstacle(age), Unreadable);
        depth.connection = u"removed"_s;
        QCOMPARE(obstacle(depth), NoConnection);
    }

    void whatWeRemoveHidesNoArrivals()
    {
        QVERIFY(m_world->rules.put(ruleOf(AlertKind::Arrivals, 0)));
        m_world->watch();
        m_world->open(letters(1));
        m_world->sample(1);
        QCOMPARE(
            test::await(m_world->session->redriver().execute(RedriveRequest::remove(letters(1).front(), u"test"_s)))
                .outcome,
            Outcome::Done);
        m_world->broker->setLetters({test::sampleLetter(2)});
        m_world->sample(30);
        m_world->sample(30);
        m_world->sample(1);
        QTRY_COMPARE(m_world->alerts->alerts().size(), size_t(1));
    }
};

QTEST_GUILESS_MAIN(TestAlertWatch)
#include "tst_alertwatch.moc"
