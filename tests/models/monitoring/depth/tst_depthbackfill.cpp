// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthhistory.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace dlo;

// Times are in hours. Samples are written as "hour=depth", and "|" is a gap.
class DepthBackfillTest : public QObject
{
    Q_OBJECT

    const QString m_broker = u"broker"_s;
    const DepthKey m_key{u"orders"_s, {}};
    std::unique_ptr<DepthHistory> m_history;

    static EpochMs at(double hours) { return 20'000 * depthDay + EpochMs(hours * double(depthHour)); }

    void observe(const QString &samples)
    {
        for (const QString &run : samples.split(u'|', Qt::SkipEmptyParts)) {
            std::vector<DepthReadingOf> readings;
            for (const QString &sample : run.split(u' '))
                readings.push_back({m_broker,
                                    at(sample.section(u'=', 0, 0).toDouble()),
                                    {{m_key, sample.section(u'=', 1).toInt()}},
                                    false,
                                    depthDay});
            readings.push_back({m_broker, readings.back().at + 1, {{m_key}}, false, depthDay});
            QVERIFY(m_history->keep(readings));
        }
    }

    void setArchive(const QString &hours)
    {
        std::vector<PastDepth> samples;
        for (const QString &hour : hours.split(u' '))
            samples.push_back({at(hour.toInt()), hour.toInt(), 10 * depthHour});
        m_history->backfill(m_broker).addArchive({{m_key.first, samples}, {u"other"_s, {{at(10), 1}}}});
    }

    void setFailures(const FailureHistory &history)
    {
        m_history->backfill(m_broker).setFailures(m_key.first,
                                                  {{QString(), std::make_shared<FailureHistory>(history)}});
    }

    //! A negative hour is a departure.
    static FailureHistory failures(const QString &hours, double readAt)
    {
        CauseHistory cause;
        for (const QString &hour : hours.split(u' ', Qt::SkipEmptyParts))
            (hour.startsWith(u'-') ? cause.departures : cause.arrivals).push_back(at(qAbs(hour.toDouble())));
        return {.causes = {cause}, .readAt = at(readAt), .isComplete = true};
    }

    std::vector<std::vector<DepthPoint>> runs(double from, double to, int points)
    {
        const auto curves = m_history->curves(m_broker, {m_key}, at(from), at(to), points).value();
        return curves.empty() ? DepthCurve().runs : curves.front().runs;
    }

    //! The depths without repeats. "*" marks those from the archive, and "+" rebuilt ones.
    QString drawn(double from = 0, double to = 100)
    {
        const QStringList marks{QString(), u"*"_s, u"+"_s};
        QStringList texts;
        for (const auto &run : runs(from, to, 1000)) {
            QStringList depths;
            for (const DepthPoint &point : run)
                depths += QString::number(point.last) + marks[int(point.origin)];
            depths.erase(std::unique(depths.begin(), depths.end()), depths.end());
            texts += depths.join(u' ');
        }
        return texts.join(u'|');
    }

private Q_SLOTS:
    void init() { m_history = std::make_unique<DepthHistory>(QString()); }
    void cleanup() { m_history.reset(); }

    void archiveFillsOnlyGaps_data()
    {
        QTest::addColumn<QString>("observed");
        QTest::addColumn<QString>("archive");
        QTest::addColumn<QString>("expected");
        QTest::newRow("nothing recorded") << "" << "10 20 60" << "10* 20*|60*";
        QTest::newRow("before") << "25=1 35=2" << "10 20 30" << "10* 20* 1 2";
        QTest::newRow("same time") << "20=1" << "10 20" << "10* 1";
        QTest::newRow("outage") << "5=1 12=2|44=3 50=4" << "10 20 30 40" << "1 2 20* 30* 40* 3 4";
        QTest::newRow("short run between samples") << "14=1 16=2" << "10 20" << "10* 1 2 20*";
        QTest::newRow("other gaps stay") << "15=1 20=2|22=3 30=4" << "10" << "10* 1 2|3 4";
        QTest::newRow("far apart") << "80=1" << "10" << "10*|1";
        QTest::newRow("out of range") << "" << "200 210" << "";
    }

    void archiveFillsOnlyGaps()
    {
        QFETCH(const QString, observed);
        QFETCH(const QString, archive);
        observe(observed);
        setArchive(archive);
        setArchive(archive);
        QTEST(drawn(), "expected");
    }

    void rebuilds_data()
    {
        QTest::addColumn<QString>("observed");
        QTest::addColumn<QString>("failed");
        QTest::addColumn<int>("readAt");
        QTest::addColumn<bool>("coversAll");
        QTest::addColumn<QString>("expected");
        QTest::newRow("first start") << "90=2" << "10 20" << 90 << true << "0+ 1+ 2+ 2";
        QTest::newRow("never sampled") << "" << "10 20" << 90 << true << "0+ 1+ 2+";
        QTest::newRow("weekend") << "0=1|90=3" << "0 20 30" << 90 << true << "1 1+ 2+ 3+ 3";
        QTest::newRow("samples win") << "0=7 20=9" << "5 10" << 20 << true << "7 9";
        QTest::newRow("own removal") << "0=1|90=1" << "0 20 -30" << 90 << true << "1 1+ 2+ 1+ 1";
        QTest::newRow("partial read") << "0=500|90=502" << "20 30" << 90 << false << "500 500+ 501+ 502+ 502";
        QTest::newRow("partial first read") << "90=500" << "20 30" << 90 << false << "1+ 2+ 500";
        QTest::newRow("no failure times") << "10=44|90=452" << "" << 90 << false << "44|452";
        QTest::newRow("purged later") << "10=50|30=50 40=0" << "" << 40 << true << "50 50+ 50 0";
        QTest::newRow("purged in the gap") << "10=50|30=0" << "" << 30 << true << "50|0";
        QTest::newRow("read before the gap") << "0=1|90=400" << "0" << 0 << true << "1|400";
        QTest::newRow("read within the gap") << "0=1|90=400" << "0 10" << 20 << true << "1 1+ 2+|400";
        QTest::newRow("late count") << "0=1|90=2" << "0 20 89" << 90 << true << "1 1+ 2+ 2";
        QTest::newRow("times before arrival") << "0=0|90=3" << "0 0 20" << 90 << true << "0 0+ 1+ 3";
    }

    void rebuilds()
    {
        QFETCH(const QString, observed);
        QFETCH(const QString, failed);
        QFETCH(const int, readAt);
        QFETCH(const bool, coversAll);
        observe(observed);
        const QString samples = drawn();
        FailureHistory history = failures(failed, readAt);
        history.isComplete = coversAll;
        setFailures(history);
        QTEST(drawn(), "expected");
        QCOMPARE(m_history->keys(m_broker).value(), std::vector{m_key});
        history.isComplete = true;
        history.untimed = coversAll ? 0 : 1;
        setFailures(history);
        QTEST(drawn(), "expected");
        m_history->backfill(m_broker).setFailures(m_key.first, {});
        QCOMPARE(drawn(), samples);
    }

    void prefersTheArchive()
    {
        observe(u"0=68|90=90"_s);
        setArchive(u"70 80"_s);
        setFailures(failures(u"10 20 75"_s, 90));
        QCOMPARE(drawn(), u"68 68+ 69+ 70+ 70* 80* 90"_s);
    }

    void zoomingIntoAGapKeepsItsDepths()
    {
        observe(u"0=500|400=502"_s);
        setFailures(failures(u"50 200"_s, 400));
        QCOMPARE(drawn(49, 51), u"500+ 501+"_s);
        QCOMPARE(drawn(199, 201), u"501+ 502+"_s);
        QCOMPARE(drawn(500, 501), QString());
    }

    void keepsAPeakWithinOneStep()
    {
        setFailures(failures(u"11 12 13 -14 -14 -15"_s, 90));
        const DepthPoint peak = std::ranges::max(runs(0, 100, 10).at(0), {}, &DepthPoint::most);
        QCOMPARE(peak.most, 3);
        QCOMPARE(peak.last, 0);
        QCOMPARE(peak.departed, 3);
    }

    void reducesAWeekOfFailures()
    {
        FailureHistory history{.causes = std::vector<CauseHistory>(2000), .readAt = at(168), .isComplete = true};
        for (qint64 i = 0; i < 100'000; ++i)
            history.causes[size_t(i % 2000)].arrivals.push_back(at(1) + i * 6000);
        observe(u"168=100000"_s);
        setFailures(history);
        const auto all = runs(0, 168, 200);
        QCOMPARE(all.size(), 1U);
        QCOMPARE_LE(all.front().size(), 203U);
        qint64 arrived = 0;
        for (const DepthPoint &point : all.front()) {
            arrived += point.arrived;
            QCOMPARE(point.last, arrived);
            QCOMPARE(point.last, history.depthAt(point.until));
        }
        QCOMPARE(arrived, 100'000);
    }

    void anUnstableConnectionAddsFewPoints()
    {
        for (int i = 0; i < 100; ++i)
            observe(u"%1=1"_s.arg(i / 100.0));
        setFailures(failures(u"0"_s, 1));
        const auto all = runs(0, 1, 5);
        QCOMPARE(all.size(), 1U);
        QCOMPARE_LE(all.front().size(), 15U);
    }

    void exportsTheSourceOfEachRow()
    {
        observe(u"90=81"_s);
        setArchive(u"80"_s);
        setFailures(failures(u"10 20"_s, 90));
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"depth.csv"_s));
        QCOMPARE(m_history->exportCsv(m_broker, 0, at(100), file.fileName()).value(), 6);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QStringList rows;
        for (const QString &row : QString::fromUtf8(file.readAll()).remove(u'"').split(u"\r\n"_s).filter(u"orders"))
            rows += row.section(u',', 6);
        QCOMPARE(rows,
                 QStringList({u"1,1,0,0,0,,1,rebuilt"_s, u"2,1,0,0,0,,0,rebuilt"_s, u"2,0,0,0,0,,0,rebuilt"_s,
                              u"80,0,0,0,0,,0,broker"_s, u"81,0,0,0,1,,0,observed"_s}));
    }
};

QTEST_GUILESS_MAIN(DepthBackfillTest)
#include "tst_depthbackfill.moc"
