// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/arrivalcounter.h"

#include <QRandomGenerator>
#include <QTest>

#include <map>

using namespace dlo;

class TestArrivalCounter : public QObject
{
    Q_OBJECT

    static constexpr EpochMs gapLimit = 120'000;

private Q_SLOTS:
    void simulatedBroker_data()
    {
        QTest::addColumn<int>("lag");
        QTest::addColumn<bool>("hasArrivals");
        QTest::addColumn<bool>("hasColleague");
        for (const int lag : {0, 15, 90}) {
            QTest::addRow("%d s, redrives", lag) << lag << false << false;
            QTest::addRow("%d s, colleague", lag) << lag << false << true;
            QTest::addRow("%d s, arrivals", lag) << lag << true << false;
            QTest::addRow("%d s, everything", lag) << lag << true << true;
        }
    }
    //! Each count has a random age, and each removal is reported up to 25 s after it happened.
    void simulatedBroker()
    {
        QFETCH(const int, lag);
        QFETCH(const bool, hasArrivals);
        QFETCH(const bool, hasColleague);
        for (quint32 seed = 0; seed < 50; ++seed) {
            QRandomGenerator random(seed);
            ArrivalCounter counter;
            QList<qint64> depths;
            std::map<int, qint64> unreported;
            qint64 depth = 100'000;
            qint64 arrived = 0;
            qint64 counted = 0;
            for (int second = 0; second < 800; ++second) {
                const auto sometimes = [&](bool applies) {
                    return applies && second > 0 && second < 600 && random.bounded(20) == 0 ? random.bounded(1, 300)
                                                                                            : 0;
                };
                const int came = sometimes(hasArrivals);
                const int ours = sometimes(true);
                arrived += came;
                depth += came - ours - sometimes(hasColleague);
                depths += depth;
                if (ours > 0)
                    unreported[second + random.bounded(25)] += ours;
                const EpochMs now = EpochMs(1000) * second;
                if (const auto report = unreported.extract(second))
                    counter.noteRemoved(now, report.mapped());
                if (second % 10 != 0)
                    continue;
                const qint64 shown = depths[std::max(0, second - random.bounded(lag + 1))];
                counted += counter.add({shown, now - EpochMs(1000) * lag, now, !unreported.empty()}, gapLimit).count;
                QCOMPARE_LE(counted, arrived);
            }
            if (!hasColleague)
                QCOMPARE(counted, arrived);
        }
    }

    void aRiseAfterAColleaguesPurgeCountsOnceItLasts()
    {
        ArrivalCounter counter;
        const auto poll = [&](EpochMs at, qint64 depth) { return counter.add({depth, at - 15'000, at}, gapLimit); };
        poll(0, 100);
        QVERIFY(!poll(10'000, 0).mayBeMore);
        const auto doubtful = poll(20'000, 20);
        QVERIFY(doubtful.count == 0 && doubtful.mayBeMore);
        const auto certain = poll(30'000, 25);
        QCOMPARE(certain.count, 25);
        QCOMPARE(certain.late, 20);
        QCOMPARE(certain.lateSince, 10'000);
        QVERIFY(!certain.mayBeMore);
    }
};

QTEST_GUILESS_MAIN(TestArrivalCounter)
#include "tst_arrivalcounter.moc"
