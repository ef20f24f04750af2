// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/causecolours.h"
#include "monitoring/depth/stackedcurve.h"
#include "monitoring/depth/depthspan.h"
#include "monitoring/depth/keptpoint.h"
#include "madecurves.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include <numeric>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestCauseStack : public QObject
{
    Q_OBJECT

    static constexpr EpochMs now = 1'790'000'000'000;

    //! Its messages have failed evenly since \a age ago.
    static CauseHistory cause(const QByteArray &key, int count, EpochMs age)
    {
        CauseHistory result{.key = key, .count = count};
        for (int i = 0; i < count; ++i)
            result.arrivals.push_back(now - age + age * i / count);
        return result;
    }
    static SharedFailureHistory history(const std::vector<CauseHistory> &causes)
    {
        return std::make_shared<FailureHistory>(FailureHistory{.causes = causes, .readAt = now});
    }
    static CauseStack stack(const std::vector<CauseHistory> &causes, const QSet<QByteArray> &decided = {})
    {
        return {{{DepthKey(u"orders"_s, QString()), history(causes)}}, {.since = now - depthDay, .decided = decided}};
    }
    static EpochMs range(const std::vector<CauseHistory> &causes)
    {
        return DepthSpan::reaching(stack(causes).onsetAge(now), now).length();
    }

private Q_SLOTS:
    void newCausesAreNotLostAmongLargeOnes()
    {
        std::vector causes{cause("x", 3, depthMinute), cause("y", 40, depthDay), cause({}, 5000, depthDay),
                           CauseHistory{.key = "untimed", .count = 9000}};
        for (int i = 0; i < 10; ++i)
            causes.push_back(cause(QByteArray::number(i), 1000 - i, (20 + i) * depthDay));
        QCOMPARE(stack(causes).rankedKeys().join(), "untimed01234xy56"_ba);
    }

    void causesThatNeedADecisionComeFirst()
    {
        std::vector causes{cause("small", 1, 30 * depthDay)};
        QSet<QByteArray> routine;
        for (int i = 0; i < 12; ++i)
            routine += causes.emplace_back(cause(QByteArray::number(i), 1000 - i, depthDay)).key;
        QVERIFY(!stack(causes).rankedKeys().contains("small"));
        causes.push_back(cause("newest", 1, depthHour));
        QCOMPARE(stack(causes).rankedKeys().last(), "newest"_ba);
        causes.pop_back();
        QCOMPARE(stack(causes, routine).rankedKeys().first(2), (QByteArrayList{"small", "0"}));
    }

    void aCauseKeepsItsColourInEveryChartAndAfterARestart()
    {
        const QTemporaryDir dir;
        const auto looks = [&dir](const QByteArrayList &causes) {
            QSettings settings(dir.filePath(u"settings.ini"_s), QSettings::IniFormat);
            return causecolours::looksOf(causes, settings);
        };
        QCOMPARE(looks({"outage", "secret"}), (QList{0, 1}));
        QCOMPARE(looks({"other queue"}), QList{2});
        QCOMPARE(looks({"new", "secret", "other queue", "outage"}), (QList{3, 1, 2, 0}));
        QCOMPARE(looks({"a", "b", "c"}), (QList{4, 5, 6}));
        QCOMPARE(looks({"d", "new"}), (QList{0, 3})); // the colour that was shown longest ago
        QCOMPARE(looks({"outage", "d"}), (QList{0, causecolours::count}));
        QCOMPARE(looks({"d"}), QList{causecolours::count});
        const QByteArrayList all{"newest", "outage", "secret", "other queue", "new", "a", "b", "c"};
        QCOMPARE(looks(all).mid(1), (QList{0, 1, 2, 3, 4, 5, 6})); // a newcomer takes nobody's look
        QCOMPARE(looks({"newest"}), QList{causecolours::count + 1});
        QFile file(dir.filePath(u"settings.ini"_s));
        QVERIFY(file.open(QIODevice::ReadOnly) && !file.readAll().contains("secret"));
    }

    void aCauseInSeveralQueuesIsOneBand()
    {
        const CauseStack both({{DepthKey(u"a"_s, QString()), history({cause("x", 5, depthHour)})},
                               {DepthKey(u"b"_s, QString()), history({cause("x", 7, depthDay)})}},
                              {});
        QCOMPARE(both.causes().front().began(), now - depthDay);
        QCOMPARE(both.depthsAt(now, 20, 0), CauseStack::Depths{12});
    }

    void neverContradictsTheTotal()
    {
        const CauseStack three
            = stack({cause("a", 61, depthDay), cause("b", 32, depthHour), cause("c", 7, depthMinute)});
        for (qint64 total = 0; total < 120; ++total) {
            const auto depths = three.depthsAt(now, total, 0);
            QCOMPARE(std::reduce(depths.begin(), depths.end()), std::min<qint64>(total, 100));
            QVERIFY(depths[0] <= 61 && depths[1] <= 32 && depths[2] <= 7);
        }
    }

    void anOldReadDoesNotExplainARefilledQueue()
    {
        const CauseStack old = stack({cause("a", 50, depthDay)});
        const DepthCurve total = test::madeCurve(u"orders"_s, now, depthHour, 4, [](int i) { return i == 2 ? 0 : 50; });
        const StackedCurve curve = StackedCurve::of(old, total, {.now = now + depthDay});
        QCOMPARE(curve.depths[0].front()[0], 50);
        QCOMPARE(curve.depths[0].back()[0], 0);
        QCOMPARE(curve.total.runs[0].back().last, 50);
    }

    void theRangeShowsTheOnsets()
    {
        QCOMPARE(range({cause("a", 9, 2 * depthMinute)}), 5 * depthMinute);
        QCOMPARE(range({cause("a", 9, 21 * depthDay)}), 30 * depthDay);
        QCOMPARE(range({cause("ancient", 9, 400 * depthDay)}), DepthSpan::most);
        QCOMPARE(range({cause("clock ahead", 1, -depthHour)}), 2 * depthMinute);
        QCOMPARE(range({cause("weekend", 200, 2 * depthDay), cause("morning", 90, 2 * depthHour)}), 3 * depthDay);
        QCOMPARE(range({cause("weekend", 58, 2 * depthDay), cause("burst", 9, depthMinute)}), 3 * depthDay);
        QCOMPARE(range({cause("weekend", 400, 2 * depthDay), cause("stray", 1, depthMinute)}), 3 * depthDay);
        QCOMPARE(range({cause("old", 44, 21 * depthDay), cause("incident", 90, 2 * depthMinute)}), 5 * depthMinute);

        CauseHistory cameBack = cause("a", 90, 10 * depthMinute);
        cameBack.arrivals.front() = now - 21 * depthDay;
        QCOMPARE(range({cameBack}), 15 * depthMinute);

        CauseHistory redriven = cause("a", 90, 10 * depthMinute);
        redriven.departures.assign(size_t(std::exchange(redriven.count, 0)), now);
        QCOMPARE(range({cause("old", 44, 21 * depthDay), redriven}), 15 * depthMinute);
    }
};

QTEST_GUILESS_MAIN(TestCauseStack)
#include "tst_causestack.moc"
