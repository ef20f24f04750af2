// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthkeeper.h"
#include "monitoring/depth/forecastcache.h"
#include "monitoring/depth/keptpoint.h"
#include "support/await.h"

#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class CurveForecastTest : public QObject
{
    Q_OBJECT

    using Kind = Forecast::Kind;
    const QString m_broker = u"broker"_s;
    const DepthKey m_orders{u"orders"_s, {}};
    const DepthKey m_mail{u"mail"_s, {}};
    std::unique_ptr<DepthKeeper> m_keeper;
    EpochMs m_now = 0;

    void sample(const std::vector<DepthSample> &samples, int count = 1)
    {
        for (int i = 0; i < count; ++i)
            m_keeper->keep(m_broker, m_now += 10'000, samples);
    }
    Forecast forecastOf(const DepthKey &key)
    {
        return test::await(m_keeper->forecasts(m_broker, {key}, m_now)).value(key);
    }

    //! 44 old dead letters, and \a count new ones at even intervals up to \a until.
    void setFailures(int count, EpochMs interval, EpochMs until)
    {
        CauseHistory cause{.arrivals = std::vector<EpochMs>(44, m_now - 20 * depthDay)};
        for (int i = count - 1; i >= 0; --i)
            cause.arrivals.push_back(until - i * interval);
        const FailureHistory history{.causes = {cause}, .readAt = m_now, .isComplete = true};
        m_keeper->setFailures(m_broker, m_orders.first, {{QString(), std::make_shared<FailureHistory>(history)}});
    }

private Q_SLOTS:
    void init()
    {
        m_now = 1'790'000'000'000;
        m_keeper = std::make_unique<DepthKeeper>(QString());
    }
    void cleanup() { m_keeper.reset(); }

    void oneSampleIsNotSteady()
    {
        setFailures(0, 0, 0);
        sample({{m_orders, 44}});
        QCOMPARE(forecastOf(m_orders), Forecast());
        sample({{m_orders, 44}}, 20);
        QCOMPARE(forecastOf(m_orders).kind, Kind::Steady);
    }

    void growthShowsWithTheFirstSample_data()
    {
        QTest::addColumn<int>("perHour");
        for (const int perHour : {1, 2, 6, 120})
            QTest::addRow("%d an hour", perHour) << perHour;
    }
    void growthShowsWithTheFirstSample()
    {
        QFETCH(const int, perHour);
        setFailures(408, depthHour / perHour, m_now);
        sample({{m_orders, 452}});
        const Forecast result = forecastOf(m_orders);
        QCOMPARE(result.kind, Kind::Growing);
        QCOMPARE_LT(qAbs(result.perHour / perHour - 1), 0.25);
    }

    void aWeekendOfGrowthIsNotSteady_data()
    {
        QTest::addColumn<bool>("isRebuilt");
        QTest::newRow("rebuilt") << true;
        QTest::newRow("gap") << false;
    }
    void aWeekendOfGrowthIsNotSteady()
    {
        QFETCH(const bool, isRebuilt);
        sample({{m_orders, 44}}, 20);
        m_now += 63 * depthHour;
        if (isRebuilt)
            setFailures(408, depthMinute, m_now - depthDay);
        sample({{m_orders, 452}}, 60);
        QCOMPARE(forecastOf(m_orders), Forecast());
        QCOMPARE(forecastOf({}), Forecast());
        sample({{m_orders, 452}}, 660);
        QCOMPARE(forecastOf(m_orders).kind, Kind::Steady);
    }

    void aFailedPollMattersOnlyIfItIsTheLast()
    {
        for (int i = 0; i < 50; ++i)
            sample({{m_orders, i % 10 == 7 ? std::nullopt : std::optional<qint64>(100 + i)}});
        QCOMPARE(forecastOf(m_orders).kind, Kind::Growing);
        sample({{m_orders}});
        QCOMPARE(forecastOf(m_orders), Forecast());
    }

    void queuesThatComeAndGoAreNoTrend()
    {
        sample({{m_orders, 5}}, 30);
        sample({{m_orders, 5}, {m_mail, 700}}, 30);
        QCOMPARE(forecastOf({}).kind, Kind::Steady);
        for (const int count : {3, 30}) {
            sample({{m_orders, 5}, {m_mail}}, count);
            QCOMPARE(forecastOf({}).kind, Kind::Steady);
        }
    }

    void anOverflowingSumIsUnknown()
    {
        sample({{m_orders, std::numeric_limits<qint64>::max()}, {m_mail, 7}}, 30);
        QCOMPARE(forecastOf({}), Forecast());
    }

    void theCacheFollowsTheKeeper()
    {
        ForecastCache cache(*m_keeper);
        const QSignalSpy changed(&cache, &ForecastCache::changed);
        const DepthKey billing(u"orders"_s, u"billing"_s);
        QCOMPARE(cache.of(m_broker, m_orders, m_now), Forecast());
        for (int i = 0; i < 40; ++i)
            sample({{m_orders, 100 + 2 * i}, {billing, 50 - i}, {m_mail, 10 + i}});
        QTRY_VERIFY(qAbs(cache.of(m_broker, m_orders, m_now).perHour - 720) < 20);
        QVERIFY(!changed.isEmpty());
        QTRY_COMPARE(cache.of(m_broker, billing, m_now).kind, Kind::Shrinking);
        QTRY_VERIFY(qAbs(cache.of(m_broker, {}, m_now).perHour - 1080) < 30);
        QCOMPARE(forecastOf({u"other"_s, {}}), Forecast());
        QTRY_COMPARE(cache.of(m_broker, m_orders, m_now + 121'000), Forecast());
    }

    void changesOfThePastAreCombined()
    {
        const QSignalSpy changed(m_keeper.get(), &DepthKeeper::pastChanged);
        for (int count = 0; count < 10; ++count)
            setFailures(count, depthMinute, m_now);
        QTRY_COMPARE(changed.size(), 1);
        m_keeper->setArchiveNote(m_broker, u"denied"_s);
        QTRY_COMPARE(changed.size(), 2);
    }
};

QTEST_GUILESS_MAIN(CurveForecastTest)
#include "tst_curveforecast.moc"
