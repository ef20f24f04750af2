// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/scanschedule.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;

//! When which queue is looked into, and how far back.
class LookPlanTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void nothingWithoutASending()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteDepth(u"orders"_s, 5, 0s);
        plan.noteDepth(u"orders"_s, 9, 10s);
        QVERIFY(!plan.nextAt());
        QVERIFY(!plan.begin(1h));
    }

    //! It may have died while nothing looked.
    void whatWasSentBeforeIsLookedForAtOnce()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"orders"_s, 1000, false, 5s);
        plan.noteSent(u"orders"_s, 700, false, 5s);
        QCOMPARE(plan.nextAt(), std::optional<ScanSchedule::Time>(5s));
        const auto look = plan.begin(5s);
        QCOMPARE(look->queue, u"orders"_s);
        QCOMPARE(look->since, 700);
        QVERIFY(!plan.begin(1h));
    }

    void aSendingSettles()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"orders"_s, 1000, true, 5s);
        QVERIFY(!plan.begin(19s));
        QVERIFY(plan.begin(20s));
        // Again, and not more often than the pace.
        plan.noteSent(u"orders"_s, 2000, true, 21s);
        QCOMPARE(plan.nextAt(), std::optional<ScanSchedule::Time>(50s));
        plan.noteSent(u"orders"_s, 2500, true, 45s);
        QCOMPARE(plan.nextAt(), std::optional<ScanSchedule::Time>(50s)); // those that came first do not wait
    }

    void aDepthThatRises()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"orders"_s, 1000, false, 0s);
        plan.noteDepth(u"orders"_s, 10, 0s);
        QVERIFY(plan.begin(0s));
        plan.done(u"orders"_s, 1500);
        for (const auto &[depth, at] : {std::pair(10, 40s), {10, 50s}, {4, 60s}})
            plan.noteDepth(u"orders"_s, depth, at);
        QVERIFY(!plan.begin(1h));
        plan.noteDepth(u"orders"_s, std::nullopt, 70s);
        plan.noteDepth(u"orders"_s, 5, 80s);
        const auto look = plan.begin(80s);
        QVERIFY(look);
        QCOMPARE(look->since, 1500); // what was read is not read again
        plan.noteDepth(u"orders"_s, 6, 90s);
        QVERIFY(!plan.begin(109s));
        QVERIFY(plan.begin(110s));
    }

    //! A queue that is empty may be left out, and then there is one again.
    void aDepthAfterNone()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"orders"_s, 1000, false, 0s);
        plan.noteDepth(u"orders"_s, 9, 0s);
        QVERIFY(plan.begin(0s));
        plan.noteDepth(u"orders"_s, 9, 30s);
        plan.noteDepth(u"orders"_s, std::nullopt, 40s);
        QVERIFY(!plan.begin(1h));
        plan.noteDepth(u"orders"_s, 0, 50s);
        QVERIFY(!plan.begin(1h));
        plan.noteDepth(u"orders"_s, std::nullopt, 60s);
        plan.noteDepth(u"orders"_s, 2, 70s);
        QVERIFY(plan.begin(70s));
    }

    void aDepthThatIsToldFirstAfterALook()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"orders"_s, 1000, false, 0s);
        QVERIFY(plan.begin(0s));
        plan.noteDepth(u"orders"_s, 3, 1s);
        QVERIFY(plan.begin(30s));
        plan.noteDepth(u"orders"_s, 3, 31s);
        QVERIFY(!plan.begin(1h));
    }

    void howFarBack()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"orders"_s, 1000, false, 0s);
        QCOMPARE(plan.begin(0s)->since, 1000);
        // What was sent while it is read may have died before the newest that is read.
        plan.noteSent(u"orders"_s, 2000, true, 1s);
        plan.done(u"orders"_s, 9000);
        QCOMPARE(plan.begin(30s)->since, 1000);
        plan.done(u"orders"_s, 9000);
        plan.noteSent(u"orders"_s, 7000, true, 31s);
        QCOMPARE(plan.begin(60s)->since, 7000);
        plan.done(u"orders"_s, std::nullopt); // nothing lay there
        plan.noteSent(u"orders"_s, 8000, true, 61s);
        QCOMPARE(plan.begin(90s)->since, 7000);
    }

    void whatFailed()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"orders"_s, 1000, false, 0s);
        QVERIFY(plan.begin(0s));
        plan.failed(u"orders"_s);
        QVERIFY(!plan.begin(29s));
        QCOMPARE(plan.begin(30s)->since, 1000);
    }

    //! Now and then for an hour after the last sending.
    void whereNoDepthIsTold()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"old"_s, 1000, false, 0s);
        plan.noteSent(u"orders"_s, 1000, true, 0s);
        int looks = 0;
        for (ScanSchedule::Time now = 0s; now < 3h; now += 10s) {
            plan.noteDepth(u"orders"_s, std::nullopt, now);
            plan.noteDepth(u"old"_s, std::nullopt, now);
            while (const auto look = plan.begin(now))
                looks += look->queue == u"orders"_s ? 1 : 100;
        }
        QVERIFY(looks > 100 + 10 && looks < 100 + 14);
    }

    void theOneThatWaitsLongest()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"a"_s, 1, true, 10s);
        plan.noteSent(u"b"_s, 1, true, 5s);
        QCOMPARE(plan.begin(1min)->queue, u"b"_s);
        QCOMPARE(plan.begin(1min)->queue, u"a"_s);
    }

    void forgotten()
    {
        ScanSchedule plan(30s, 15s);
        plan.noteSent(u"orders"_s, 1, true, 0s);
        QVERIFY(plan.begin(15s));
        plan.forget(u"orders"_s);
        plan.done(u"orders"_s, 5);
        plan.failed(u"orders"_s);
        plan.noteDepth(u"orders"_s, 5, 20s);
        QVERIFY(!plan.nextAt());
        QVERIFY(plan.queues().isEmpty());
    }
};

QTEST_GUILESS_MAIN(LookPlanTest)
#include "tst_scanschedule.moc"
