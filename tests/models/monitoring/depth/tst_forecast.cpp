// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/scale.h"

#include "monitoring/depth/forecast.h"

#include <QTest>

#include <cmath>
#include <functional>
#include <limits>
#include <numbers>
#include <random>

using namespace dlo;
using Kind = Forecast::Kind;
using Run = std::vector<ForecastPoint>;

namespace {

constexpr int trials = test::scaled(100, 500);
constexpr EpochMs second = 1000;
constexpr EpochMs minute = 60 * second;
constexpr EpochMs hour = 60 * minute;
constexpr EpochMs now = EpochMs(1'764'500'000) * second;

//! Depths at a pace of 10 s, the last one now; \a depthAt takes minutes since the first.
Run series(EpochMs length, const std::function<double(double)> &depthAt, EpochMs pace = 10 * second)
{
    Run run;
    for (EpochMs at = now - length; at <= now; at += pace)
        run.push_back({.at = at, .depth = qint64(std::llround(depthAt(double(at - now + length) / double(minute))))});
    return run;
}

Run withOutliers(Run run)
{
    for (size_t i = 20; i < run.size(); i += 50)
        run[i].depth *= 10;
    return run;
}

//! How often the truth was left out of the interval, and how often nothing was told, in trials.
struct Score
{
    int wrong = 0;
    int silent = 0;
};

} // namespace

//! Forecasts of series that were made so, and how often they err.
class TestForecast : public QObject
{
    Q_OBJECT

    static Score score(double truth, const std::function<Run(std::mt19937 &)> &make)
    {
        std::mt19937 random(7);
        Score result;
        for (int i = 0; i < trials; ++i) {
            const Forecast told = forecast(make(random), now);
            if (told.kind == Kind::Unknown)
                ++result.silent;
            else if (truth < told.leastPerHour || truth > told.mostPerHour)
                ++result.wrong;
        }
        return result;
    }

private Q_SLOTS:
    void kinds_data()
    {
        QTest::addColumn<Run>("run");
        QTest::addColumn<Kind>("kind");
        QTest::addColumn<double>("perHour");
        QTest::addColumn<bool>("exponential");
        const auto row = [](const char *name, const Run &run, Kind kind, double perHour = 0, bool exponential = false) {
            QTest::newRow(name) << run << kind << perHour << exponential;
        };
        row("none", {}, Kind::Unknown);
        row("one", series(0, [](double) { return 5; }), Kind::Unknown);
        row("two minutes are too short", series(2 * minute, [](double t) { return 100 + 10 * t; }), Kind::Unknown);
        row("too few", series(2 * hour, [](double t) { return 10 * t; }, 10 * minute), Kind::Unknown);
        row("linear", series(hour, [](double t) { return 100 + 2 * t; }), Kind::Growing, 120);
        row("linear, three minutes", series(3 * minute, [](double t) { return 100 + 60 * t; }), Kind::Growing, 3600);
        row("linear, by the minute", series(2 * hour, [](double t) { return 40 + t / 2; }, minute), Kind::Growing, 30);
        row("falling", series(hour, [](double t) { return 600 - 5 * t; }), Kind::Shrinking, -300);
        row("outliers", withOutliers(series(hour, [](double t) { return 100 + 2 * t; })), Kind::Growing, 120);
        row("exponential", series(hour, [](double t) { return 20 * std::exp2(t / 15); }), Kind::Growing,
            320 * std::numbers::ln2 * 4, true);
        row("plateau", series(hour, [](double) { return 4711; }), Kind::Steady);
        row("empty", series(hour, [](double) { return 0; }), Kind::Steady);
        row("wavering", series(hour, [](double t) { return 1000 + 10 * std::sin(t); }), Kind::Steady);
        row("a recent step", series(hour, [](double t) { return t < 54 ? 138 : 213; }), Kind::Unknown);
        row("a recent drop", series(hour, [](double t) { return t < 54 ? 213 : 138; }), Kind::Unknown);
        row("a step, then a plateau", series(hour, [](double t) { return t < 40 ? 100 : 300; }), Kind::Steady);
        row("a step just now", series(hour, [](double t) { return t < 59 ? 100 : 300; }), Kind::Unknown);
        row("a step amid growth", series(hour, [](double t) { return t + (t < 20 ? 0 : 500); }), Kind::Growing, 60);
        row("a staircase", series(2 * hour, [](double t) { return 50 * std::floor(t / 5); }), Kind::Growing, 600);
        row("a sawtooth", series(2 * hour, [](double t) { return 20 * std::fmod(t, 7.3); }), Kind::Unknown);
        row("it has begun", series(2 * hour, [](double t) { return t < 112 ? 50 : 50 + 30 * (t - 112); }),
            Kind::Growing, 1800);
        row("it has begun, and little is known of before",
            series(18 * minute, [](double t) { return 20 + std::max(0.0, 12 * (t - 10)); }), Kind::Growing, 720);
        row("it is over", series(2 * hour, [](double t) { return t < 80 ? 50 + 30 * t : 2450; }), Kind::Steady);
        row("fallen to zero", series(hour, [](double t) { return std::max(0.0, 500 - 9 * t); }), Kind::Steady);
        row("fallen to zero just now", series(hour, [](double t) { return std::max(0.0, 295 - 5 * t); }), Kind::Steady);
        row("huge", series(hour, [](double t) { return 4e18 + 1e15 * t; }), Kind::Growing, 6e16);
        row("the largest there is", {Run(400, {.at = now, .depth = std::numeric_limits<qint64>::max()})},
            Kind::Unknown);
    }

    void kinds()
    {
        QFETCH(Run, run);
        QFETCH(Kind, kind);
        QFETCH(double, perHour);
        QFETCH(bool, exponential);
        const Forecast told = forecast(run, now);
        QCOMPARE(told.kind, kind);
        QCOMPARE(told.exponential, exponential);
        QVERIFY2(std::abs(told.perHour - perHour) <= std::max(6.0, std::abs(perHour) * 0.1),
                 qPrintable(QString::number(told.perHour)));
        QVERIFY(told.leastPerHour <= told.perHour && told.perHour <= told.mostPerHour);
        QVERIFY(kind != Kind::Growing || told.leastPerHour > 0);
        QVERIFY(kind != Kind::Shrinking || told.mostPerHour < 0);
        if (kind == Kind::Unknown)
            QCOMPARE(told, Forecast());
        QVERIFY(kind == Kind::Growing || !told.doublesIn);
        QVERIFY(kind == Kind::Shrinking || !told.emptyIn);
    }

    void tellsTimes()
    {
        const Forecast growing = forecast(series(hour, [](double t) { return 100 + 2 * t; }), now);
        QVERIFY(growing.doublesIn.has_value());
        QVERIFY(std::abs(growing.doublesIn->likely - 110 * minute) < 3 * minute); // 220 letters at 2 a minute
        QVERIFY(growing.doublesIn->least < growing.doublesIn->likely);
        QVERIFY(growing.doublesIn->likely < growing.doublesIn->most);
        const Forecast shrinking = forecast(series(hour, [](double t) { return 600 - 5 * t; }), now);
        QVERIFY(shrinking.emptyIn.has_value());
        QVERIFY(std::abs(shrinking.emptyIn->likely - hour) < 2 * minute);
        QVERIFY(shrinking.emptyIn->least < hour && hour < shrinking.emptyIn->most);
        const Forecast exponential = forecast(series(hour, [](double t) { return 20 * std::exp2(t / 11); }), now);
        QVERIFY(exponential.exponential && exponential.doublesIn);
        QVERIFY(std::abs(exponential.doublesIn->likely - 11 * minute) < minute);
    }

    void isSilentOfTimesThatItCannotKnow()
    {
        const Forecast slow = forecast(series(2 * hour, [](double t) { return 90'000 + 2 * t; }), now);
        QCOMPARE(slow.kind, Kind::Growing);
        QVERIFY(!slow.doublesIn); // in a month
        const Forecast few = forecast(series(hour, [](double t) { return t * 9 / 60; }), now);
        QCOMPARE(few.kind, Kind::Growing);
        QVERIFY(!few.doublesIn); // from nine letters to eighteen: who cares
        std::mt19937 random(3);
        std::normal_distribution<> noise(0, 25);
        const Forecast vague = forecast(series(hour, [&](double t) { return 1000 + 2.5 * t + noise(random); }), now);
        QVERIFY(vague.kind != Kind::Shrinking && !vague.doublesIn);
    }

    void leavesAloneWhatWasNoGrowth()
    {
        Run run = series(hour, [](double t) { return t < 50 ? 1000 - 10 * t : 500 + 6 * (t - 50); });
        run[run.size() - 60].ours = true; // ten minutes ago
        const Forecast after = forecast(run, now);
        QCOMPARE(after.kind, Kind::Growing);
        QVERIFY(std::abs(after.perHour - 360) < 40);
        run[run.size() - 3].ours = true;
        QCOMPARE(forecast(run, now), Forecast()); // nothing is known of the time since

        Run back = series(hour, [](double t) { return 100 + 2 * t; });
        for (size_t i = 0; i < back.size() - 5; ++i)
            back[i].at += hour; // the clock was put back 50 s ago
        QCOMPARE(forecast(back, now), Forecast());
        for (size_t i = back.size() - 90; i < back.size() - 5; ++i)
            back[i].at -= hour; // 15 minutes ago
        QCOMPARE(forecast(back, now).kind, Kind::Growing);
    }

    void isSilentAfterAGap()
    {
        const Run run = series(hour, [](double t) { return 100 + 2 * t; });
        QCOMPARE(forecast(run, now + 2 * minute).kind, Kind::Growing);
        QCOMPARE(forecast(run, now + 2 * minute + 1), Forecast());
        QCOMPARE(forecast(run, now + 3 * minute, 5 * minute).kind, Kind::Growing);
        QCOMPARE(forecast(run, now - 3 * minute), Forecast()); // the future
    }

    void errsNoMoreOftenThanItSays_data()
    {
        QTest::addColumn<int>("model");
        QTest::addColumn<double>("perHour");
        QTest::addColumn<int>("mostSilent"); //!< of trials
        QTest::newRow("a line, noise of reading") << 0 << 300.0 << trials / 100;
        QTest::newRow("a plateau, noise of reading") << 0 << 0.0 << trials;
        QTest::newRow("comings by chance, many") << 1 << 600.0 << trials / 100;
        QTest::newRow("comings by chance, a dozen an hour") << 1 << 12.0 << trials / 5;
        QTest::newRow("comings by chance, few") << 1 << 3.0 << trials;
        QTest::newRow("comings and goings by chance, more come") << 2 << 200.0 << trials / 2;
        QTest::newRow("comings and goings by chance, as many") << 2 << 0.0 << trials;
        QTest::newRow("the same, of few") << 5 << 0.0 << trials;
        QTest::newRow("readings when it pleases") << 3 << 600.0 << trials / 100;
        QTest::newRow("a hundred at a time") << 4 << 600.0 << trials;
    }

    void errsNoMoreOftenThanItSays()
    {
        QFETCH(int, model);
        QFETCH(double, perHour);
        QFETCH(int, mostSilent);
        const auto make = [model, perHour](std::mt19937 &random) {
            const auto count = [&random](double mean) {
                return double(mean > 0 ? std::poisson_distribution<int>(mean)(random) : 0);
            };
            std::normal_distribution<> noise(0, 8);
            double depth = model == 5 ? 300 : 5000;
            Run run;
            EpochMs pace = 10 * second;
            for (EpochMs at = now - Forecast::longestWindow; at <= now; at += pace) {
                const double mean = perHour * double(pace) / double(hour);
                if (model == 0)
                    depth += mean;
                else if (model == 2 || model == 5)
                    depth += count(mean + 2) - count(2);
                else if (model == 4)
                    depth += 100 * count(mean / 100);
                else
                    depth += count(mean);
                run.push_back({.at = at, .depth = qint64(depth + (model == 0 ? noise(random) : 0.0))});
                if (model == 3)
                    pace = std::uniform_int_distribution<EpochMs>(second, 40 * second)(random);
            }
            return run;
        };
        const Score result = score(perHour, make);
        qInfo("%d wrong, %d silent", result.wrong, result.silent);
        // Five in a hundred is what is stated; chance may add three standard deviations.
        QVERIFY2(result.wrong <= trials * 0.05 + 3 * std::sqrt(trials * 0.05 * 0.95),
                 qPrintable(QString::number(result.wrong)));
        QVERIFY2(result.silent <= mostSilent, qPrintable(QString::number(result.silent)));
    }

    void isQuick()
    {
        const Run run = series(2 * hour, [](double t) { return 100 + 2 * t; }, second);
        QBENCHMARK
        {
            QCOMPARE(forecast(run, now).kind, Kind::Growing);
        }
    }
};

QTEST_GUILESS_MAIN(TestForecast)
#include "tst_forecast.moc"
