// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/timeaxis.h"

#include <QDateTime>
#include <QLocale>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

constexpr EpochMs minute = 60'000;
constexpr EpochMs hour = 60 * minute;
constexpr EpochMs day = 24 * hour;

EpochMs utc(const QString &time)
{
    return QDateTime::fromString(time + u'Z', Qt::ISODate).toMSecsSinceEpoch();
}

QStringList labels(const QList<TimeTick> &ticks)
{
    QStringList result;
    for (const TimeTick &tick : ticks)
        result.append(tick.label);
    return result;
}

} // namespace

class TestTimeAxis : public QObject
{
    Q_OBJECT

    QTimeZone m_berlin{"Europe/Berlin"};

private Q_SLOTS:
    void initTestCase()
    {
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedKingdom));
        if (!m_berlin.isValid())
            QSKIP("no time zones here");
    }

    void roundTimes_data()
    {
        QTest::addColumn<EpochMs>("length");
        QTest::addColumn<EpochMs>("step");
        QTest::newRow("a minute") << minute << 10'000LL;
        QTest::newRow("15 min") << 15 * minute << 2 * minute;
        QTest::newRow("an hour") << hour << 10 * minute;
        QTest::newRow("6 h") << 6 * hour << hour;
        QTest::newRow("24 h") << day << 3 * hour;
        QTest::newRow("7 d") << 7 * day << day;
        QTest::newRow("30 d") << 30 * day << 7 * day;
        QTest::newRow("90 d") << 90 * day << 14 * day;
        QTest::newRow("longer than is ever shown") << 1000 * day << 112 * day;
    }

    void roundTimes()
    {
        QFETCH(EpochMs, length);
        QFETCH(EpochMs, step);
        const EpochMs from = utc(u"2026-06-03T08:11:12"_s);
        const auto ticks = timeTicks({from, from + length}, 9, QTimeZone::utc());
        QVERIFY(ticks.size() >= 2 && ticks.size() <= 10);
        for (qsizetype i = 0; i < ticks.size(); ++i) {
            QVERIFY(ticks[i].at >= from && ticks[i].at <= from + length);
            if (i > 0)
                QCOMPARE(ticks[i].at - ticks[i - 1].at, step);
        }
    }

    void labelsAreLocalTimes()
    {
        const EpochMs from = utc(u"2026-06-30T20:00:00"_s); // 22:00 in Berlin
        const auto ticks = timeTicks({from, from + 5 * hour}, 6, m_berlin);
        QCOMPARE(labels(ticks),
                 QStringList({u"22:00"_s, u"23:00"_s, u"2026-07-01"_s, u"01:00"_s, u"02:00"_s, u"03:00"_s}));
        QVERIFY(ticks[2].isDate);
        const auto seconds = timeTicks({from, from + minute}, 7, m_berlin);
        QCOMPARE(seconds[1].label, u"22:00:10"_s);
        // Half an hour off: whole hours there are half past in UTC.
        const auto india = timeTicks({from, from + 3 * hour}, 4, QTimeZone("Asia/Kolkata"));
        QCOMPARE(india.first().label, u"02:00"_s);
        QCOMPARE(india.first().at % hour, hour / 2);
    }

    //! At 3 o'clock of summer it is 2 o'clock once more.
    void anHourThatComesTwice()
    {
        const EpochMs from = utc(u"2026-10-24T22:00:00"_s); // midnight in Berlin
        const auto ticks = timeTicks({from, from + 6 * hour}, 8, m_berlin);
        QCOMPARE(labels(ticks),
                 QStringList({u"2026-10-25"_s, u"01:00"_s, u"02:00 CEST"_s, u"02:00 CET"_s, u"03:00"_s, u"04:00"_s,
                              u"05:00"_s}));
        for (qsizetype i = 1; i < ticks.size(); ++i)
            QCOMPARE(ticks[i].at - ticks[i - 1].at, hour);
    }

    void anHourThatIsMissing()
    {
        const EpochMs from = utc(u"2026-03-28T23:00:00"_s); // midnight in Berlin
        const auto ticks = timeTicks({from, from + 4 * hour}, 6, m_berlin);
        QCOMPARE(labels(ticks), QStringList({u"2026-03-29"_s, u"01:00"_s, u"03:00"_s, u"04:00"_s, u"05:00"_s}));
        QCOMPARE(ticks[2].at - ticks[1].at, hour);
        // In steps of three hours one of them is shorter.
        const auto wide = timeTicks({from, from + 12 * hour}, 5, m_berlin);
        QCOMPARE(wide[0].label, u"2026-03-29"_s);
        QCOMPARE(wide[1].label, u"03:00"_s);
        QCOMPARE(wide[1].at - wide[0].at, 2 * hour);
        QCOMPARE(wide[2].at - wide[1].at, 3 * hour);
    }

    void daysOfDifferentLength()
    {
        const EpochMs from = utc(u"2026-10-22T22:00:00"_s); // midnight in Berlin
        const auto ticks = timeTicks({from, from + 5 * day}, 7, m_berlin);
        QCOMPARE(labels(ticks),
                 QStringList({u"2026-10-23"_s, u"2026-10-24"_s, u"2026-10-25"_s, u"2026-10-26"_s, u"2026-10-27"_s}));
        QCOMPARE(ticks[3].at - ticks[2].at, 25 * hour);
        QCOMPARE(ticks[4].at - ticks[3].at, day);
    }

    void nothingForNothing()
    {
        QVERIFY(timeTicks({5, 5}, 9, QTimeZone::utc()).isEmpty());
        QVERIFY(timeTicks({5, 4}, 9, QTimeZone::utc()).isEmpty());
        QVERIFY(timeTicks({0, day}, 0, QTimeZone::utc()).size() <= 2);
    }
};

QTEST_GUILESS_MAIN(TestTimeAxis)
#include "tst_timeaxis.moc"
