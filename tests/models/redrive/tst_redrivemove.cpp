// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrivefixture.h"
#include "support/journalsteps.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

//! The broker's own move of all letters of a queue: what the journal knows of it, and what can be found out.
class RedriveMoveTest : public QObject, protected RedriveFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init() { setUp(); }
    void cleanup() { tearDown(); }

    void isWrittenDownFirst_data()
    {
        QTest::addColumn<QString>("destination");
        QTest::newRow("back") << QString();
        QTest::newRow("elsewhere") << u"repair"_s;
    }

    void isWrittenDownFirst()
    {
        QFETCH(const QString, destination);
        const MoveRequest request{.queue = u"orders-dead"_s,
                                  .destination = destination.isEmpty() ? std::nullopt : std::optional(destination)};
        m_broker->moveStarts.answerWith([&](const MoveRequest &asked) -> Result<MoveTask> {
            if (stepOnDisk(m_file) != "sending"_L1)
                return fail(failure); // the journal was not told first
            return MoveTask{.id = u"m"_s, .queue = asked.queue, .state = MoveState::Running};
        });
        const Verdict verdict = await(m_redriver->moveAll(request));
        QCOMPARE(verdict.outcome, Outcome::Done);
        QVERIFY(verdict.move);
        QCOMPARE(verdict.move->id, u"m"_s);
        QCOMPARE(std::get<0>(m_broker->moveStarts.calls().front()).destination, request.destination);
        const auto kept = await(m_journal->entries()).value();
        QCOMPARE(kept.size(), size_t(1));
        QCOMPARE(kept.front().action, RedriveAction::MoveAll);
        QCOMPARE(kept.front().step, Step::Done);
        QCOMPARE(kept.front().letter.queue, u"orders-dead"_s);
        QCOMPARE(kept.front().to.queue, destination);
        // It may be done again at any time.
        QCOMPARE(await(m_redriver->moveAll(request)).outcome, Outcome::Done);
    }

    void oneThatRunsIsJoined()
    {
        m_broker->moveStarts.answer(
            MoveTask{.id = u"m"_s, .queue = u"orders-dead"_s, .state = MoveState::Running, .joined = true});
        const auto verdict = await(m_redriver->moveAll({.queue = u"orders-dead"_s}));
        QCOMPARE(verdict.outcome, Outcome::Done);
        QCOMPARE(codeName(verdict), u"move-joined"_s);
    }

    void refusedWithoutRequest_data()
    {
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("destination");
        for (const auto &code : {u"read-only"_s, u"not-connected"_s, u"not-permitted"_s, u"no-destination"_s})
            QTest::newRow(qPrintable(code)) << code << QString();
        QTest::newRow("not elsewhere") << u"not-permitted"_s << u"repair"_s;
    }

    void refusedWithoutRequest()
    {
        QFETCH(const QString, code);
        QFETCH(const QString, destination);
        if (code == "read-only"_L1)
            m_redriver->setLocked(true);
        if (code == "not-connected"_L1)
            m_redriver->setBroker(nullptr);
        if (code == "not-permitted"_L1) {
            auto info = m_broker->info();
            info.capabilities.set(destination.isEmpty() ? Ability::MoveAll : Ability::MoveAllElsewhere,
                                  Reason::NotOfThisBroker);
            m_broker->setInfo(info);
        }
        const auto verdict = await(
            m_redriver->moveAll({.queue = code == "no-destination"_L1 ? QString() : u"orders-dead"_s,
                                 .destination = destination.isEmpty() ? std::nullopt : std::optional(destination)}));
        QCOMPARE(verdict.outcome, Outcome::Refused);
        QCOMPARE(codeName(verdict), code);
        QCOMPARE(m_broker->moveStarts.count(), 0);
        QVERIFY(await(m_journal->entries())->empty());
    }

    void notBesideAnActionOfThatQueue()
    {
        const auto letter = sampleLetter(1, u"orders-dead"_s);
        m_broker->setLetters({letter});
        m_broker->replays.hold();
        auto replay = m_redriver->execute(RedriveRequest::replay(letter, std::nullopt));
        QTRY_COMPARE(m_broker->replays.waiting(), 1);
        QCOMPARE(codeName(await(m_redriver->moveAll({.queue = u"orders-dead"_s}))), u"busy"_s);
        QCOMPARE(await(m_redriver->moveAll({.queue = u"emails-dead"_s})).outcome, Outcome::Done);
        m_broker->openAll();
        QCOMPARE(await(std::move(replay)).outcome, Outcome::Done);
    }

    //! A lost answer is unknown, never failed, and nothing else is done to the queue before it is known.
    void aLostAnswerIsUnknown()
    {
        m_broker->moveStarts.failNext(timeout);
        QCOMPARE(await(m_redriver->moveAll({.queue = u"orders-dead"_s})).outcome, Outcome::Unknown);
        QCOMPARE(stepOnDisk(m_file), u"unknown"_s);
        QCOMPARE(codeName(await(m_redriver->moveAll({.queue = u"orders-dead"_s}))), u"unresolved"_s);
        QCOMPARE(codeName(await(m_redriver->purge(u"orders-dead"_s))), u"unresolved"_s);
        QCOMPARE(m_broker->moveStarts.count(), 1);
    }

    void findsOut_data()
    {
        QTest::addColumn<QList<int>>("began"); // minutes after ours that moves of that queue began; 1000: not told
        QTest::addColumn<int>("age"); // minutes
        QTest::addColumn<Outcome>("outcome");
        QTest::addColumn<QString>("code");
        QTest::newRow("that one") << QList<int>{0, -600} << 60 << Outcome::Done << u"move-found"_s;
        QTest::newRow("clocks apart, or the one before") << QList<int>{-4} << 60 << Outcome::Unknown << u"other-move"_s;
        QTest::newRow("one that runs") << QList<int>{1000} << 60 << Outcome::Done << u"move-found"_s;
        QTest::newRow("an older one") << QList<int>{-60} << 60 << Outcome::Failed << u"no-move"_s;
        QTest::newRow("none") << QList<int>{} << 60 << Outcome::Failed << u"no-move"_s;
        QTest::newRow("none, soon after") << QList<int>{} << 1 << Outcome::Unknown << u"too-early"_s;
    }

    void findsOut()
    {
        QFETCH(const QList<int>, began);
        QFETCH(const int, age);
        QFETCH(const QString, code);
        const auto at = QDateTime::currentMSecsSinceEpoch() - qint64(age) * 60'000;
        DeadLetter all;
        all.address.queue = u"orders-dead"_s;
        const auto id = await(
            claimEntry(m_journal.get(),
                       {.at = at, .broker = u"broker"_s, .action = RedriveAction::MoveAll, .letter = all.key()}, all));
        QVERIFY(id.has_value());
        QVERIFY(await(releaseEntry(m_journal.get(), *id, Step::Unknown)).has_value());
        constexpr EpochMs lead = -600'000; // this computer's clock is fast
        m_broker->observeClock({.serverTime = lead});
        std::vector<MoveTask> told;
        for (const int minutes : began) {
            MoveTask task{.id = u"m"_s, .queue = u"orders-dead"_s, .state = MoveState::Done};
            if (minutes == 1000)
                task.state = MoveState::Running;
            else
                task.startedAt = at + lead + qint64(minutes) * 60'000;
            told.push_back(task);
        }
        m_broker->moveLists.alwaysAnswer(told);
        const auto verdict = await(m_redriver->resolve(open()));
        QTEST(verdict.outcome, "outcome");
        QCOMPARE(codeName(verdict), code);
        QCOMPARE(m_broker->moveStarts.count(), 0);
        QCOMPARE(await(m_journal->unfinished())->empty(), verdict.outcome != Outcome::Unknown);
    }

    void itIsNotFoundOutWhenTheBrokerDoesNotTell()
    {
        m_broker->moveStarts.failNext(timeout);
        QCOMPARE(await(m_redriver->moveAll({.queue = u"orders-dead"_s})).outcome, Outcome::Unknown);
        m_broker->moveLists.failNext(timeout);
        QCOMPARE(await(m_redriver->resolve(open())).outcome, Outcome::Unknown);
        QCOMPARE(await(m_journal->unfinished())->size(), size_t(1));
    }
};

QTEST_GUILESS_MAIN(RedriveMoveTest)
#include "tst_redrivemove.moc"
