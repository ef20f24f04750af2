// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/destinationcopies.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class TestShownRetryTime : public QObject
{
    Q_OBJECT

    using Times = QList<std::pair<int, int>>; //!< produced and failed, in seconds

    static DeadLetter failed(int producedAt, int failedAt)
    {
        constexpr EpochMs start = 1'795'942'800'000;
        return {.statedFailedAt = start + failedAt * EpochMs(1000), .enqueuedAt = start + producedAt * EpochMs(1000)};
    }

private Q_SLOTS:
    void estimate_data()
    {
        QTest::addColumn<Times>("times");
        QTest::addColumn<int>("seconds");
        QTest::newRow("retries") << Times{{0, 75}, {1, 76}} << 87;
        QTest::newRow("jitter") << Times{{0, 60}, {1, 91}} << 104;
        QTest::newRow("beside instant failures") << Times{{0, 0}, {1, 2}, {2, 102}} << 115;
        QTest::newRow("a steady half hour") << Times{{0, 1800}, {600, 2400}} << 1985;
        QTest::newRow("quick consumer") << Times{{0, 1}, {5, 5}} << 0;
        QTest::newRow("backlog") << Times{{0, 7200}, {3600, 7201}, {7190, 7202}} << 31;
        QTest::newRow("stopped consumer") << Times{{0, 3000}, {600, 3001}} << 0;
        QTest::newRow("a lag of hours") << Times{{0, 7200}, {600, 7800}} << 0;
        QTest::newRow("wrong clock") << Times{{600, 0}} << 0;
    }

    void estimate()
    {
        QFETCH(const Times, times);
        ShownRetryTime shown;
        for (const auto &[producedAt, failedAt] : times)
            shown.add(failed(producedAt, failedAt));
        QTEST(int(shown.milliseconds() / 1000), "seconds");
    }

    void aFailedCopyShowsNone()
    {
        DeadLetter copy = failed(0, 300);
        copy.headers = {{.name = u"x-dlo-redrives"_s, .value = "1"}};
        ShownRetryTime shown;
        shown.add(copy);
        QCOMPARE(shown.milliseconds(), 0);
    }

    void itOnlyLengthensTheAssumedTime()
    {
        DestinationCopies copies;
        copies.addPlanned(failed(0, 100), {});
        QCOMPARE(copies.retryTimeOr(50'000), 115'000);
        QCOMPARE(copies.retryTimeOr(120'000), 120'000);
        copies.retryTimeMs = 0;
        QCOMPARE(copies.retryTimeOr(50'000), 0);
    }
};

QTEST_GUILESS_MAIN(TestShownRetryTime)
#include "tst_shownretrytime.moc"
