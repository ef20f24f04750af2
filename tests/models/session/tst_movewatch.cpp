// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/movewatch.h"

#include "support/await.h"
#include "support/fakebroker.h"

#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

namespace {

MoveTask running(const QString &queue, const QString &id = u"m"_s)
{
    return {.id = id, .queue = queue, .state = MoveState::Running, .moved = 0, .toMove = 30};
}

} // namespace

class MoveWatchTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_broker = std::make_unique<FakeBroker>();
        m_watch = std::make_unique<MoveWatch>();
        m_watch->setPace(1ms);
        m_watch->setBroker(m_broker.get());
    }
    void cleanup()
    {
        m_watch.reset();
        m_broker.reset();
    }

    void asksUntilItHasEnded()
    {
        m_broker->moveReads.always([](MoveTask task) {
            task.moved = *task.moved + 10;
            if (*task.moved == 30)
                task.state = MoveState::Done;
            return task;
        });
        QSignalSpy ended(m_watch.get(), &MoveWatch::ended);
        m_watch->watch(running(u"dead"_s));
        QVERIFY(m_watch->isRunning(u"dead"_s));
        QVERIFY(!m_watch->isRunning(u"other"_s));
        QTRY_COMPARE(ended.size(), 1);
        QVERIFY(!m_watch->isRunning(u"dead"_s));
        QCOMPARE(m_watch->task(u"dead"_s)->moved, std::optional<qint64>(30));
        QCOMPARE(m_broker->moveReads.count(), 3);
    }

    void severalQueues()
    {
        m_broker->moveReads.always([](MoveTask task) {
            if (task.queue == u"one")
                task.state = MoveState::Failed;
            return task;
        });
        m_watch->watch(running(u"one"_s));
        m_watch->watch(running(u"two"_s));
        QTRY_VERIFY(!m_watch->isRunning(u"one"_s));
        QVERIFY(m_watch->isRunning(u"two"_s));
        const int before = m_broker->moveReads.count();
        QTRY_VERIFY(m_broker->moveReads.count() > before + 2); // the other one goes on being asked about
        QCOMPARE(m_watch->task(u"one"_s)->state, MoveState::Failed);
    }

    void troubleIsToldAndPasses()
    {
        m_broker->moveReads.failNext({.kind = ErrorKind::Unavailable});
        bool told = false;
        connect(m_watch.get(), &MoveWatch::changed, this,
                [&] { told = told || (m_watch->error() && m_watch->error()->kind == ErrorKind::Unavailable); });
        m_watch->watch(running(u"dead"_s));
        QTRY_VERIFY(told);
        QVERIFY(m_watch->isRunning(u"dead"_s));
        QTRY_VERIFY(!m_watch->error());
    }

    void aNewConnectionGoesOnAsking()
    {
        m_watch->watch(running(u"dead"_s));
        m_watch->setBroker(nullptr);
        FakeBroker other;
        other.moveReads.always([](MoveTask task) {
            task.state = MoveState::Done;
            return task;
        });
        m_watch->setBroker(&other);
        QTRY_VERIFY(!m_watch->isRunning(u"dead"_s));
        m_watch->setBroker(nullptr);
    }

    //! An answer for a connection that is no more changes nothing.
    void aLateAnswerIsDropped()
    {
        m_broker->moveReads.hold();
        m_broker->moveReads.always([](MoveTask task) {
            task.moved = 7;
            return task;
        });
        m_watch->watch(running(u"dead"_s));
        QTRY_COMPARE(m_broker->moveReads.waiting(), 1);
        m_watch->setBroker(nullptr);
        m_broker->openAll();
        QCoreApplication::processEvents();
        QCOMPARE(m_watch->task(u"dead"_s)->moved, std::optional<qint64>(0));
    }

    void findsOneThatSomebodyBegan()
    {
        auto old = running(u"dead"_s, u"old"_s);
        old.state = MoveState::Done;
        m_broker->moveLists.answer(std::vector{running(u"dead"_s, u"theirs"_s), old});
        m_watch->look(u"dead"_s);
        QTRY_VERIFY(m_watch->isRunning(u"dead"_s));
        QCOMPARE(m_watch->task(u"dead"_s)->id, u"theirs"_s);
    }

    void stopsIt()
    {
        QSignalSpy ended(m_watch.get(), &MoveWatch::ended);
        m_watch->watch(running(u"dead"_s));
        QVERIFY(await(m_watch->cancel(u"dead"_s)).has_value());
        QCOMPARE(m_watch->task(u"dead"_s)->state, MoveState::Cancelled);
        QCOMPARE(ended.size(), 1);
        QCOMPARE(await(m_watch->cancel(u"dead"_s)).error().code, u"no-move"_s);
    }

    void aStopThatFailsIsTold()
    {
        m_broker->moveStops.failNext({.kind = ErrorKind::Forbidden});
        m_watch->watch(running(u"dead"_s));
        QCOMPARE(await(m_watch->cancel(u"dead"_s)).error().kind, ErrorKind::Forbidden);
        QVERIFY(m_watch->isRunning(u"dead"_s));
    }

    void oneThatTheBrokerHasForgottenEndsAsUnknown()
    {
        m_broker->moveReads.always(
            [](const MoveTask &) -> Result<MoveTask> { return fail({.kind = ErrorKind::NotFound}); });
        const QSignalSpy ended(m_watch.get(), &MoveWatch::ended);
        m_watch->watch(running(u"dead"_s));
        QTRY_COMPARE(ended.size(), 1);
        QCOMPARE(m_watch->task(u"dead"_s)->state, MoveState::Lost);
        QVERIFY(m_broker->moveReads.count() > 1);
    }

    void oneThatIsOverAtOnceHasEnded()
    {
        const QSignalSpy ended(m_watch.get(), &MoveWatch::ended);
        m_watch->watch({.queue = u"dead"_s, .state = MoveState::Done});
        QCOMPARE(ended.size(), 1);
    }

private:
    std::unique_ptr<FakeBroker> m_broker;
    std::unique_ptr<MoveWatch> m_watch;
};

QTEST_GUILESS_MAIN(MoveWatchTest)
#include "tst_movewatch.moc"
