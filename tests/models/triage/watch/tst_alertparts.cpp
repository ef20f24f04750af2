// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/arrivalrate.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

constexpr EpochMs gap = 120'000;

} // namespace

//! What alerts are decided from, and what starts the program at login.
class TestAlertParts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void arrivalsOfAMinute()
    {
        ArrivalRate rate;
        for (int second = 0; second < 60; second += 10)
            QCOMPARE(rate.add(second * 1000, {10}, gap), std::nullopt); // not watched for a minute yet
        QCOMPARE(rate.add(60'000, {10}, gap), 60);
        QCOMPARE(rate.add(70'000, {}, gap), 50);
        QCOMPARE(rate.add(80'000, {}, gap), 40);
        for (int second = 90; second < 150; second += 10)
            rate.add(second * 1000, {}, gap);
        QCOMPARE(rate.add(150'000, {}, gap), 0);
    }

    void arrivalsAcrossGaps_data()
    {
        QTest::addColumn<EpochMs>("at");
        QTest::addColumn<bool>("known");
        QTest::newRow("unknown") << EpochMs(70'000) << false;
        QTest::newRow("slept") << EpochMs(60'000 + gap + 1) << true;
        QTest::newRow("clock set back") << EpochMs(1000) << true;
    }
    void arrivalsAcrossGaps()
    {
        QFETCH(const EpochMs, at);
        QFETCH(const bool, known);
        ArrivalRate rate;
        rate.add(0, {}, gap);
        QCOMPARE(rate.add(60'000, {6}, gap), 6);
        if (known)
            QCOMPARE(rate.add(at, {5000}, gap), std::nullopt);
        else
            rate.interrupt();
        QCOMPARE(rate.add(at + 10'000, {1}, gap), std::nullopt);
        QCOMPARE(rate.add(at + 69'000, {}, gap), known ? std::optional<qint64>(1) : std::nullopt);
    }

    void arrivalsWhereReadingsAreFarApart()
    {
        ArrivalRate rate;
        rate.add(0, {}, gap);
        QCOMPARE(rate.add(100'000, {50}, gap), 30);
        QCOMPARE(rate.add(200'000, {1}, gap), 1); // rounded up: one came
    }

    void lateArrivalsAreNoBurst()
    {
        ArrivalRate rate;
        for (EpochMs at = 0; at < 120'000; at += 10'000)
            rate.add(at, {}, gap);
        QCOMPARE(rate.add(120'000, {.count = 120, .late = 120, .lateSince = 0}, gap), 60);
    }
};

QTEST_GUILESS_MAIN(TestAlertParts)
#include "tst_alertparts.moc"
