// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Dead letters of one message for several consumer groups, carried out against the practice broker of each generation.

#include "brokers/brokerregistry.h"
#include "practice/practicebroker.h"
#include "redrive/preflight/preflight.h"
#include "journal/journal.h"
#include "redrive/redriverunner.h"
#include "redrive/runscheduler.h"
#include "support/await.h"

#include <QTemporaryDir>
#include <QTest>

#include <map>

using namespace Qt::StringLiterals;
using namespace dlo;
using practice::Profile;
using test::await;

namespace {

struct Told
{
    RowState state = RowState::NotStarted;
    QString code = {};

    bool operator==(const Told &) const = default;
};

enum class Way : std::uint8_t
{
    Replay,
    Republish,
    Copy,
    Remove,
};

} // namespace

class RedriveSiblingsTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void oneAfterTheOther();
    void withoutAnIdEachIsAlone();
    void runSaysWhatTheDryRunSays_data();
    void runSaysWhatTheDryRunSays();

private:
    static constexpr int messages = 6; //!< the even ones are dead for three groups
    [[nodiscard]] RedrivePlan planFor(Way way);
    void onceMore(RedrivePlan plan, const RedriveRunner &first);

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<practice::PracticeBroker> m_practice;
    std::unique_ptr<Broker> m_broker;
};

void RedriveSiblingsTest::oneAfterTheOther()
{
    const LetterKey one{
        .rowId = u"1"_s, .queue = u"q"_s, .partitionId = u"p"_s, .transactionId = u"t"_s, .group = u"g"_s};
    LetterKey two = one;
    two.group = u"h"_s;
    two.rowId = u"2"_s;
    LetterKey other = one;
    other.transactionId = u"u"_s;
    RunScheduler line{RedriveLanes()};
    QVERIFY(line.lockMessage(one, 1));
    QVERIFY(!line.lockMessage(two, 2));
    QVERIFY(!line.lockMessage(two, 3));
    QVERIFY(line.lockMessage(other, 4));
    line.unlockMessage(one);
    QCOMPARE(line.next({}), 2U);
    QCOMPARE(line.next({}), 3U);
    QVERIFY(line.lockMessage(two, 2));
    line.unlockMessage(two);
    QVERIFY(!line.next({}));
}

void RedriveSiblingsTest::withoutAnIdEachIsAlone()
{
    const LetterKey letter{.rowId = u"1"_s, .queue = u"q"_s, .partitionId = u"p"_s};
    RunScheduler line{RedriveLanes()};
    QVERIFY(line.lockMessage(letter, 1));
    QVERIFY(line.lockMessage(letter, 2));
    line.unlockMessage(letter);
    QVERIFY(!line.next({}));
}

RedrivePlan RedriveSiblingsTest::planFor(Way way)
{
    RedrivePlan plan;
    plan.action = way == Way::Replay ? RedriveAction::Replay
        : way == Way::Remove         ? RedriveAction::Remove
                                     : RedriveAction::Republish;
    plan.removeOriginal = way != Way::Copy;
    plan.reason = u"test"_s;
    plan.pace.concurrency = 16; // so that siblings would be under way together
    auto page = await(m_broker->read({.queue = u"refunds"_s}, ReadAhead::None)->next());
    if (page)
        plan.letters = std::move(page->letters);
    return plan;
}

void RedriveSiblingsTest::runSaysWhatTheDryRunSays_data()
{
    QTest::addColumn<Profile>("profile");
    QTest::addColumn<Way>("way");
    QTest::addColumn<int>("along"); //!< how many go with another one
    const std::map<Profile, const char *> profiles{
        {Profile::Cpp015, "0.15"}, {Profile::Pg14, "1.4"}, {Profile::Pg16, "1.6"}, {Profile::Raft2, "2.x"}};
    const std::map<Way, const char *> ways{
        {Way::Replay, "replay"}, {Way::Republish, "republish"}, {Way::Copy, "copy"}, {Way::Remove, "remove"}};
    constexpr int siblings = messages;
    for (const auto &[profile, generation] : profiles) {
        for (const auto &[way, name] : ways) {
            if (way == Way::Replay && profile == Profile::Cpp015)
                continue; // has none
            const bool own = way == Way::Copy || (way == Way::Replay && profile != Profile::Pg14);
            QTest::addRow("%s %s", generation, name) << profile << way << (own ? 0 : siblings);
        }
    }
}

void RedriveSiblingsTest::runSaysWhatTheDryRunSays()
{
    QFETCH(const Profile, profile);
    QFETCH(const Way, way);
    QFETCH(const int, along);
    m_journal.reset();
    m_dir = std::make_unique<QTemporaryDir>();
    m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
    m_practice = std::make_unique<practice::PracticeBroker>(
        practice::Options{.profile = profile, .letters = 0, .consumers = false});
    QVERIFY(m_practice->start());
    for (int i = 0; i < messages; ++i) {
        for (const QString &group : {u"billing"_s, u"audit"_s, u"search"_s}) {
            if (i % 2 == 0 || group == "billing"_L1)
                m_practice->addDeadLetter(u"refunds"_s, QString::number(i % 2), group, u"letter-%1"_s.arg(i),
                                          "{\"n\":" + QByteArray::number(i) + '}', u"broken"_s);
        }
    }
    m_broker = std::move(*makeBroker({.kind = u"queen"_s, .url = m_practice->url()}));
    QVERIFY(await(m_broker->probe()));
    const RedrivePlan plan = planFor(way);
    QCOMPARE(qsizetype(plan.letters.size()), messages * 2);

    Preflight dry(plan, {.broker = u"practice"_s}, *m_journal);
    dry.setBroker(m_broker.get());
    dry.start();
    QTRY_COMPARE(dry.state(), Preflight::State::Finished);
    RedriveRunner run(plan, {.broker = u"practice"_s}, *m_journal);
    run.redriver().setBroker(m_broker.get());
    run.setRun(41);
    run.start();
    QTRY_COMPARE(run.state(), RedriveRunner::State::Finished);
    for (qsizetype row = 0; row < messages * 2; ++row) {
        const Told said{run.row(row).state, codeName(run.row(row))};
        const Told foretold{dry.row(row).state, codeName(dry.row(row))};
        QVERIFY2(said == foretold,
                 qPrintable(u"row %1: %2 \"%3\", foretold %4 \"%5\""_s.arg(
                     QString::number(row), QString::number(int(said.state)), said.code,
                     QString::number(int(foretold.state)), foretold.code)));
        if (said.state == RowState::Gone)
            QCOMPARE(said.code, u"taken-along"_s);
    }
    // There a row is numbered as its message, so that what is pushed for several groups is the same.
    const int twice = profile == Profile::Cpp015 && way == Way::Copy ? messages : 0;
    QCOMPARE(run.counts().of(RowState::Gone), along);
    QCOMPARE(run.counts().of(RowState::Duplicate), twice);
    QCOMPARE(run.counts().of(RowState::Done), messages * 2 - along - twice);
    QCOMPARE(dry.counts().of(RowState::Gone), along);
    // Each is in the journal, with all of it.
    const auto entries = await(m_journal->entries());
    QVERIFY(entries);
    QCOMPARE(qsizetype(entries->size()), messages * 2);
    for (const JournalEntry &entry : *entries)
        QVERIFY(entry.step == Step::Done || entry.step == Step::Duplicate
                || (entry.step == Step::Gone && entry.note == "taken-along"_L1)
                || (entry.step == Step::Gone && entry.action == RedriveAction::Remove));
    if (way != Way::Copy)
        onceMore(plan, run);
}

//! Then they are gone, and that it was us is said.
void RedriveSiblingsTest::onceMore(RedrivePlan plan, const RedriveRunner &first)
{
    plan.overrides = Overrides::sendingAgain(); // otherwise that is what is said
    Preflight dry(plan, {.broker = u"practice"_s}, *m_journal);
    dry.setBroker(m_broker.get());
    dry.start();
    QTRY_COMPARE(dry.state(), Preflight::State::Finished);
    RedriveRunner run(plan, {.broker = u"practice"_s}, *m_journal);
    run.redriver().setBroker(m_broker.get());
    run.start();
    QTRY_COMPARE(run.state(), RedriveRunner::State::Finished);
    for (qsizetype row = 0; row < messages * 2; ++row) {
        QCOMPARE(run.row(row).state, RowState::Gone);
        QCOMPARE(dry.row(row).state, RowState::Gone);
        QCOMPARE(codeName(run.row(row)), codeName(dry.row(row)));
        const auto &earlier = run.row(row).verdict->earlier;
        const bool along = first.row(row).state == RowState::Gone;
        if (along && plan.action == RedriveAction::Remove)
            continue; // its entry keeps the person's reason
        QVERIFY(earlier);
        QCOMPARE(codeName(run.row(row)), u"gone-by-us"_s);
        QCOMPARE(earlier->action, plan.action);
        QCOMPARE(earlier->run, 41);
        QCOMPARE(earlier->alongWithAnother, along);
        QVERIFY(earlier->at > 0);
    }
}

QTEST_GUILESS_MAIN(RedriveSiblingsTest)
#include "tst_redrivesiblings.moc"
