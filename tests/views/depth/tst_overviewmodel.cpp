// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "depth/depthkeeper.h"
#include "overviewfixture.h"
#include "views/depth/forecasttexts.h"
#include "views/depth/overviewmodel.h"
#include "views/overview/overviewpast.h"
#include "views/depth/overviewtexts.h"

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace dlo;
using State = OverviewConnection::State;
using Kind = Forecast::Kind;

namespace {

OverviewEntry entry(const QString &queue, std::optional<qint64> depth, double perHour = 0, bool isAlerting = false)
{
    OverviewEntry result{.key = {queue, {}}, .depth = depth, .isAlerting = isAlerting};
    result.forecast.perHour = perHour;
    result.forecast.kind = perHour > 0 ? Kind::Growing : perHour < 0 ? Kind::Shrinking : Kind::Steady;
    return result;
}

Forecast growing(double perHour, double least, double most, EpochMs doublesIn = 0)
{
    Forecast result{.kind = perHour > 0 ? Kind::Growing : Kind::Shrinking,
                    .perHour = perHour,
                    .leastPerHour = least,
                    .mostPerHour = most};
    const Forecast::Span span{.likely = doublesIn, .least = doublesIn * 9 / 10, .most = doublesIn * 11 / 10};
    if (doublesIn > 0)
        (perHour > 0 ? result.doublesIn : result.emptyIn) = span;
    return result;
}

constexpr EpochMs minute = 60'000;

} // namespace

//! What the overview shows, and in which order.
class TestOverviewModel : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::OverviewFixture> m_fixture;
    std::unique_ptr<OverviewModel> m_model;

    QStringList order()
    {
        QStringList names;
        for (const OverviewConnection &connection : m_model->connections())
            names.append(connection.profile.name);
        return names;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    void init()
    {
        m_fixture = std::make_unique<test::OverviewFixture>();
        m_model = std::make_unique<OverviewModel>(m_fixture->workspace);
        m_model->setClock([this] { return m_fixture->now; });
        m_model->setActive(true);
    }

    void cleanup()
    {
        m_model.reset();
        m_fixture.reset();
    }

    void urgency_data()
    {
        QTest::addColumn<OverviewEntry>("first");
        QTest::addColumn<OverviewEntry>("second");
        QTest::newRow("an alert before growth") << entry(u"b"_s, 3, 0, true) << entry(u"a"_s, 1000, 500);
        QTest::newRow("growth before size") << entry(u"b"_s, 3, 12) << entry(u"a"_s, 1000);
        QTest::newRow("the faster growth") << entry(u"b"_s, 3, 120) << entry(u"a"_s, 1000, 12);
        QTest::newRow("the larger one") << entry(u"b"_s, 30) << entry(u"a"_s, 20);
        QTest::newRow("size, where the other shrinks") << entry(u"b"_s, 30) << entry(u"a"_s, 20, -500);
        QTest::newRow("size, where it shrinks itself") << entry(u"b"_s, 30, -500) << entry(u"a"_s, 20);
        QTest::newRow("many before unknown") << entry(u"b"_s, 30) << entry(u"a"_s, std::nullopt);
        QTest::newRow("unknown before one") << entry(u"b"_s, std::nullopt) << entry(u"a"_s, 1);
        QTest::newRow("unknown before none") << entry(u"b"_s, std::nullopt) << entry(u"a"_s, 0);
        QTest::newRow("by name") << entry(u"a"_s, 5) << entry(u"b"_s, 5);
    }

    void urgency()
    {
        QFETCH(OverviewEntry, first);
        QFETCH(OverviewEntry, second);
        QVERIFY(OverviewModel::isMoreUrgent(first, second));
        QVERIFY(!OverviewModel::isMoreUrgent(second, first));
        QVERIFY(!OverviewModel::isMoreUrgent(first, first));
    }

    void showsQueuesByUrgency()
    {
        const QString id = m_fixture->addProfile(u"payments"_s, Environment::Production);
        const auto told = [](int i) {
            return std::vector<DepthReading>{{u"large"_s, {}, 5000},           {u"slow"_s, {}, 100 + i},
                                             {u"fast"_s, {}, 10 + 5 * i},      {u"alerting"_s, {}, 2},
                                             {u"alerting"_s, u"billing"_s, 1}, {u"empty"_s, {}, 0},
                                             {u"unknown"_s, {}, std::nullopt}};
        };
        Session *session = m_fixture->open(id, told(0));
        for (int i = 1; i < 60; ++i)
            m_fixture->sample(session, told(i));
        m_model->setAlerting(id, {{u"alerting"_s, u"billing"_s}});
        QTRY_VERIFY(m_model->find(id) && m_model->find(id)->entries.size() == 5
                    && m_model->find(id)->entries.front().isAlerting);
        const OverviewConnection &connection = *m_model->find(id);
        QStringList names;
        for (const OverviewEntry &each : connection.entries)
            names.append(each.key.first);
        QCOMPARE(names, (QStringList{u"alerting"_s, u"fast"_s, u"slow"_s, u"large"_s, u"unknown"_s}));
        QCOMPARE(connection.entries[0].key.second, u"billing"_s);
        QCOMPARE(connection.entries[0].depth, 1);
        QCOMPARE(connection.entries[1].forecast.kind, Kind::Growing);
        QVERIFY(!connection.entries[4].depth); // never a zero
        QCOMPARE(overviewtexts::figure(connection.entries[4].depth), QStringList{u"?"_s});
        QCOMPARE(connection.emptyQueues, 1);
        QCOMPARE(connection.total, 5000 + 159 + 305 + 2);
        QCOMPARE(connection.state, State::Fresh);
        QVERIFY(!connection.isCalm());
        QVERIFY(!m_model->runs(id, {u"fast"_s, {}}, 100).isEmpty());
        m_model->setAlerting(id, {{u"alerting"_s, {}}, {u"alerting"_s, u"billing"_s}});
        QTRY_COMPARE(m_model->find(id)->entries.front().depth, 2); // about the queue as a whole
        QVERIFY(m_model->find(id)->entries.front().key.second.isEmpty());
        m_model->setAlerting(id, {{u"slow"_s, u"untold"_s}});
        QTRY_COMPARE(m_model->find(id)->entries.front().key, DepthKey(u"slow"_s, QString()));
        QVERIFY(m_model->find(id)->entries.front().depth > 100);
        m_model->setAlerting(id, {});
        QTRY_COMPARE(m_model->find(id)->entries.front().key.first, u"fast"_s);
    }

    void saysWhatIsNotReached()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        Session *session = m_fixture->open(id, {{u"orders"_s, {}, 42}, {u"mail"_s, {}, 0}});
        QTRY_COMPARE(m_model->connections().size(), 1U);
        QTRY_COMPARE(m_model->find(id)->state, State::Fresh);
        const EpochMs known = m_fixture->now;
        m_fixture->now += test::OverviewFixture::pace;
        m_fixture->brokers[session]->queueLists.failNext({.kind = ErrorKind::Network});
        m_fixture->brokers[session]->groupLists.failNext({.kind = ErrorKind::Network});
        m_fixture->brokers[session]->depths.alwaysAnswer(fail({.kind = ErrorKind::Network}));
        session->refresh();
        QTRY_VERIFY(session->isUnreachable());
        m_fixture->sample(session, {});
        m_fixture->now += 12 * minute;
        QTRY_COMPARE(m_model->find(id)->state, State::Unreachable);
        const OverviewConnection &connection = *m_model->find(id);
        QCOMPARE(connection.knownAt, known);
        QCOMPARE(connection.entries.size(), 1U);
        QCOMPARE(connection.entries.front().depth, 42); // as it was
        QCOMPARE(connection.entries.front().forecast, Forecast());
        QVERIFY(!connection.isCalm());
        const QString notice = overviewtexts::notice(connection, m_fixture->now).first();
        QVERIFY2(notice.startsWith(u"Offline since "_s) && notice.contains(u"12 min ago"_s), qPrintable(notice));
        QVERIFY(overviewtexts::spoken(connection.entries.front(), true).contains(u"out of date"_s));
    }

    void alertOfAnUnlistedQueueIsNoAllClear()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        m_fixture->open(id, {{u"orders"_s, {}, 0}});
        QTRY_VERIFY(m_model->find(id) && m_model->find(id)->isCalm());
        m_model->setAlerting(id, {{u"orphan-dlq"_s, {}}});
        QTRY_VERIFY(!m_model->find(id)->isCalm());
        QVERIFY(!m_model->find(id)->total);
        QVERIFY(overviewtexts::headline(m_model->connections()).words.first().contains(u"0 + ?"));
    }

    void saysWhatIsStale()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        m_fixture->open(id, {{u"orders"_s, {}, 0}});
        QTRY_VERIFY(m_model->find(id) && m_model->find(id)->isCalm());
        m_fixture->now += 3 * minute; // asleep
        m_model->setActive(true);
        QCOMPARE(m_model->find(id)->state, State::Stale);
        QVERIFY(!m_model->find(id)->isCalm());
        QVERIFY(overviewtexts::notice(*m_model->find(id), m_fixture->now).first().startsWith(u"No updates since "_s));
        QVERIFY(overviewtexts::emptiness(*m_model->find(id)).isEmpty()); // not "nothing is wrong"
    }

    void sortsConnections()
    {
        m_fixture->addProfile(u"closed"_s, Environment::Production);
        const QString calm = m_fixture->addProfile(u"calm"_s);
        const QString few = m_fixture->addProfile(u"few"_s);
        const QString many = m_fixture->addProfile(u"many"_s);
        const QString alert = m_fixture->addProfile(u"alert"_s);
        m_fixture->open(calm, {{u"orders"_s, {}, 0}});
        m_fixture->open(few, {{u"orders"_s, {}, 3}});
        m_fixture->open(many, {{u"orders"_s, {}, 300}});
        m_fixture->open(alert, {{u"orders"_s, {}, 1}});
        m_model->setAlerting(alert, {{u"orders"_s, {}}});
        QTRY_COMPARE(order(), (QStringList{u"alert"_s, u"many"_s, u"few"_s, u"calm"_s, u"closed"_s}));
        QCOMPARE(m_model->connections().back().state, State::Closed);
        QVERIFY(!m_model->connections().back().total);
        const auto headline = overviewtexts::headline(m_model->connections());
        QCOMPARE(headline.words.first(), u"Alerts: 1 · Dead letters: 304"_s);
        QVERIFY(headline.isTrouble);
        QVERIFY(m_fixture->workspace.close(alert));
        QTRY_COMPARE(order(), (QStringList{u"many"_s, u"few"_s, u"calm"_s, u"closed"_s, u"alert"_s}));
        QVERIFY(!overviewtexts::headline(m_model->connections()).isTrouble);
    }

    void isCalmWhenAllIsWell()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        QTRY_COMPARE(m_model->connections().size(), 1U);
        QCOMPARE(overviewtexts::headline(m_model->connections()).words.first(), u"No open connections"_s);
        m_fixture->open(id, {{u"orders"_s, {}, 0}, {u"mail"_s, {}, 0}});
        QTRY_VERIFY(m_model->find(id)->isCalm());
        QCOMPARE(overviewtexts::emptiness(*m_model->find(id)), (QStringList{u"No dead letters"_s, u"Queues: 2"_s}));
        QVERIFY(overviewtexts::headline(m_model->connections()).isCalm);
    }

    void doesNothingWhileNobodyLooks()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        Session *session = m_fixture->open(id, {{u"orders"_s, {}, 5}});
        QTRY_VERIFY(m_model->find(id) && m_model->find(id)->total == 5);
        QSignalSpy changed(m_model.get(), &OverviewModel::changed);
        m_model->setActive(false);
        m_fixture->sample(session, {{u"orders"_s, {}, 6}});
        QTest::qWait(0);
        QVERIFY(!changed.wait(120)); // more than twice as long as it waits for more to come
        QCOMPARE(m_model->find(id)->total, 5);
        m_model->setActive(true);
        QCOMPARE(changed.size(), 1);
        QCOMPARE(m_model->find(id)->total, 6);
    }

    void drawsThePastToo()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        const EpochMs begin = m_fixture->now;
        Session *session = m_fixture->open(id, {{u"orders"_s, {}, 5}});
        m_fixture->sample(session, {{u"orders"_s, {}, 6}});
        const auto point = [](EpochMs at, qint64 depth) {
            return DepthPoint{.at = at, .until = at, .least = depth, .most = depth, .last = depth};
        };
        m_model->setPast(id,
                         {{.key = {u"orders"_s, {}},
                           .runs = {{point(begin - 2000, 1), point(begin - 1000, 2)}, {point(begin + 5000, 9)}}}});
        const auto runs = m_model->runs(id, {u"orders"_s, {}}, 100);
        QCOMPARE(runs.size(), 2);
        QCOMPARE(runs[0], (QList<QPointF>{{double(begin - 2000), 1}, {double(begin - 1000), 2}}));
        QCOMPARE(runs[1].size(), 2); // what was seen in this run of the program counts where there is both
        QCOMPARE(runs[1].first().y(), 5);
    }

    void readsThePastOnce()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        Session *session = m_fixture->open(id, {{u"orders"_s, {}, 5}});
        DepthKeeper keeper(m_fixture->dir.filePath(u"depth.sqlite"_s));
        QSignalSpy kept(&keeper, &DepthKeeper::kept);
        const EpochMs before = m_fixture->now - 40 * minute;
        for (int i = 0; i < 3; ++i)
            keeper.keep(session->broker(), before + i * test::OverviewFixture::pace,
                        {{.key = {u"orders"_s, {}}, .depth = 10 + i}});
        QTRY_COMPARE(kept.size(), 3);
        const OverviewPast past(m_fixture->workspace, keeper, *m_model);
        QTRY_COMPARE(m_model->runs(id, {u"orders"_s, {}}, 100).size(), 2);
        const auto runs = m_model->runs(id, {u"orders"_s, {}}, 100);
        QCOMPARE(runs[0].first(), QPointF(double(before), 10));
        QCOMPARE(runs[1].first().y(), 5);
        QVERIFY(m_fixture->workspace.close(id));
        QTRY_VERIFY(m_model->runs(id, {u"orders"_s, {}}, 100).isEmpty());
    }

    void aSmallDropIsNotSteady()
    {
        OverviewEntry dropped{.depth = 7, .growth = -5};
        dropped.forecast.kind = Kind::Steady;
        QCOMPARE(overviewtexts::movement(dropped).last(), u"5 fewer"_s);
    }

    void words_data()
    {
        QTest::addColumn<Forecast>("forecast");
        QTest::addColumn<QString>("words");
        QTest::newRow("unknown") << Forecast() << QString();
        QTest::newRow("steady") << Forecast{.kind = Kind::Steady} << u"steady"_s;
        QTest::newRow("growing") << growing(12.3, 10, 14) << u"growing by about 12/h"_s;
        QTest::newRow("wide") << growing(123, 60, 190) << u"growing by about 100/h"_s;
        QTest::newRow("by the minute") << growing(7380, 7000, 7900) << u"growing by about 120/min"_s;
        QTest::newRow("thousands") << growing(74'040, 70'000, 79'000) << u"growing by about 1,200/min"_s;
        QTest::newRow("doubles") << growing(12, 11, 13, 11 * minute + 20'000)
                                 << u"growing by about 12/h, doubles in about 11 min"_s;
        QTest::newRow("soon") << growing(12, 11, 13, 9000) << u"growing by about 12/h, doubles in about 1 min"_s;
        QTest::newRow("empty") << growing(-130, -140, -120, 41 * minute)
                               << u"shrinking by about 130/h, empty in about 40 min"_s;
        QTest::newRow("hours") << growing(-130, -140, -120, 185 * minute)
                               << u"shrinking by about 130/h, empty in about 3 h"_s;
        QTest::newRow("days") << growing(-130, -140, -120, EpochMs(50) * 60 * minute)
                              << u"shrinking by about 130/h, empty in about 2 days"_s;
        QTest::newRow("beyond counting") << growing(6e20, 5e20, 7e20) << u"growing by about 2,147,483,647/min"_s;
    }

    void words()
    {
        QFETCH(Forecast, forecast);
        QTEST(forecasttexts::sentence(forecast), "words");
    }

    void figures()
    {
        QCOMPARE(overviewtexts::figure(0), QStringList{u"0"_s});
        QCOMPARE(overviewtexts::figure(99'999), QStringList{u"99,999"_s});
        QCOMPARE(overviewtexts::figure(1'234'567), (QStringList{u"1,234,567"_s, u"1.2 M"_s}));
        QCOMPARE(overviewtexts::figure(123'456), (QStringList{u"123,456"_s, u"123 k"_s}));
        QCOMPARE(overviewtexts::figure(std::numeric_limits<qint64>::max()).last(), u"9.2 E"_s);
    }

    void tellsWhenTheFirstLetterExpires()
    {
        const QString id = m_fixture->addProfile(u"cloud"_s);
        Session *session = m_fixture->open(id, {{.queue = u"orders"_s, .depth = 2}, {.queue = u"mail"_s, .depth = 1}});
        auto letter = test::sampleLetter(1);
        letter.expiresAt = m_fixture->now + 40 * minute;
        m_fixture->brokers[session]->setLetters({letter, test::sampleLetter(2)});
        session->loader().load({.queue = u"orders"_s});
        QTRY_VERIFY(m_model->find(id) && m_model->find(id)->entries.size() == 2);
        QTRY_COMPARE(overviewtexts::movement(m_model->find(id)->entries.front()).value(0),
                     u"first message expires in about 40 min"_s);
        QVERIFY(!m_model->find(id)->entries.back().expiresIn);
    }
};

QTEST_MAIN(TestOverviewModel)
#include "tst_overviewmodel.moc"
