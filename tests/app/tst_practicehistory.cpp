// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "application.h"

#include "monitoring/alerts/alertrulestore.h"
#include "monitoring/depth/depthhistory.h"
#include "monitoring/depth/depthkeeper.h"
#include "practice/practicebroker.h"
#include "journal/journal.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "support/scale.h"

#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestPracticeHistory : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<Application> m_office;

    Session &session() { return *m_office->workspace().session(u"practice"_s); }
    DepthKeeper &keeper() { return m_office->workspace().depths(); }
    bool isBackfilled()
    {
        const auto &readings = session().depth().readings();
        return !readings.empty() && session().index().isIdle()
            && std::ranges::all_of(readings, [this](const DepthReading &reading) {
                   return session().index().history({reading.queue, {}}) != nullptr;
               });
    }
    void start(const practice::Options &options = {})
    {
        m_office = std::make_unique<Application>(Application::Folders{.config = m_dir->path(), .data = m_dir->path()},
                                                 std::make_unique<MemorySecretStore>(), options);
        m_office->openPractice();
        QTRY_VERIFY(isBackfilled());
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { m_dir = std::make_unique<QTemporaryDir>(); }
    void cleanup() { m_office.reset(); }

    void followsTheFailuresToThePresentDepths_data()
    {
        using enum practice::Profile;
        QTest::addColumn<int>("profile");
        QTest::addColumn<int>("letters");
        QTest::newRow("cpp-0.15") << int(Cpp015) << 300;
        QTest::newRow("pg-1.4") << int(Pg14) << 1;
        QTest::newRow("pg-1.6") << int(Pg16) << test::scaled(1200, 3000);
        QTest::newRow("raft-2") << int(Raft2) << 40;
        QTest::newRow("raft-2.7") << int(Raft27) << 300;
    }

    void followsTheFailuresToThePresentDepths()
    {
        QFETCH(const int, profile);
        QFETCH(const int, letters);
        start({.profile = practice::Profile(profile), .letters = letters});
        const EpochMs now = session().depth().now();
        const auto curves = test::await(
            keeper().curves(session().addressKey(), session().depth().keys(), now - 2 * depthDay, now, 1000));
        QVERIFY(curves);
        QCOMPARE(qsizetype(curves->size()), session().depth().keys().size());
        const auto failures = m_office->practiceBroker()->failureTimes();
        qint64 total = 0;
        for (const DepthCurve &curve : *curves) {
            const auto &[queue, group] = curve.key;
            QCOMPARE(curve.runs.size(), 1U);
            const auto &points = curve.runs.front();
            QVERIFY(points.front().at <= now - depthDay + depthHour);
            QCOMPARE(points.back().last, m_office->practiceBroker()->deadLetters(queue, group));
            total += group.isEmpty() ? points.back().last : 0;
            std::vector<qint64> failed;
            for (const auto &[key, times] : failures) {
                if (key.first == queue && (group.isEmpty() || key.second == group))
                    failed.insert(failed.end(), times.begin(), times.end());
            }
            std::ranges::sort(failed);
            for (const DepthPoint &point : points)
                QCOMPARE(point.last, std::ranges::upper_bound(failed, point.until) - failed.begin());
        }
        QCOMPARE(total, letters);
    }

    void showsTheDeployAtOnce()
    {
        start();
        const DepthKey key(u"fulfilment"_s, {});
        const QString broker = session().addressKey();
        const EpochMs now = session().depth().now();
        QCOMPARE(test::await(keeper().forecasts(broker, {key}, now)).value(key).kind, Forecast::Kind::Growing);
        const auto curves = test::await(keeper().curves(broker, {key}, now - 45 * depthMinute, now, 100));
        const auto &points = curves.value().at(0).runs.at(0);
        QVERIFY(points.back().last - points.front().last > 50);
        QCOMPARE(points.front().origin, DepthOrigin::Rebuilt);
    }

    void survivesReconnectingButStaysOutOfTheHistoryFile()
    {
        const EpochMs began = QDateTime::currentMSecsSinceEpoch();
        start({.letters = 40});
        QVERIFY(m_office->workspace().close(u"practice"_s));
        m_office->openPractice();
        QTRY_VERIFY(isBackfilled());

        const QString broker = session().broker();
        m_office.reset();
        DepthHistory file(m_dir->filePath(u"depth.sqlite"_s));
        const auto curves = file.curves(broker, {}, 0, began - 1, 1000);
        QVERIFY(curves);
        QCOMPARE(curves->size(), 0U);
    }

    void firesNoAlerts()
    {
        AlertRuleStore rules(m_dir->filePath(u"alerts.json"_s));
        QVERIFY(rules.load());
        QVERIFY(rules.put({.id = u"a"_s, .name = u"arrivals"_s, .kind = AlertKind::Arrivals, .limit = 0}));
        QVERIFY(rules.put({.id = u"b"_s, .name = u"control"_s, .queue = u"orders"_s, .limit = 1}));
        start();
        QSignalSpy sampled(&session().depth(), &DepthSampler::sampled);
        QTRY_VERIFY(sampled.size() >= 2);
        const auto alerts = test::await(session().journal().alerts());
        QVERIFY(alerts);
        QCOMPARE(alerts->size(), 1U);
        QCOMPARE(alerts->front().ruleName, u"control"_s);
    }
};

QTEST_MAIN(TestPracticeHistory)
#include "tst_practicehistory.moc"
