// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/descriptor.h"
#include "monitoring/depth/forecast.h"
#include "monitoring/monitor.h"
#include "session/blockagewatch.h"
#include "monitoring/depth/depthsurvey.h"

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::monitoring;

namespace {

using enum AlertKind;

const QString usualError = u"Unknown payload version"_s;
constexpr int depthLimit = 8;
constexpr std::chrono::seconds ageLimit = 3h;

struct Stage
{
    const char *name;
    std::function<void(Monitor &)> act;
    qint64 depth = 0; //!< afterwards
    qint64 arrivals = 0;
    QList<AlertKind> fires = {}; //!< in every scope, and nothing else does
    bool isOfAnotherGroup = false; //!< only where dead letters have groups; the group's rules stay silent
};

void failNew(Monitor &m, int count, const QString &error = usualError)
{
    m.service.failNew(count, error, Service::consumerGroup);
}

//! Failure times are real ones, so the threshold has to follow the injected clock.
void outliveAgeLimit(Monitor &m)
{
    m.poll(ageLimit);
    for (AlertRule rule : std::vector(m.rules.rules())) {
        rule.limit += ageLimit.count();
        QVERIFY(rule.kind != Oldest || m.rules.put(rule));
    }
}

void redriveDuringFailures(Monitor &m)
{
    m.redrive(2);
    m.service.processCopies();
    failNew(m, 2);
}

void redriveAndFailAgain(Monitor &m)
{
    m.redrive(1);
    m.service.failCopies(usualError);
}

void blockConsumer(Monitor &m)
{
    BlockageWatch &watch = m.session->blockages();
    const auto watchFor = [&](int minutes) {
        for (; minutes > 0 && watch.isSupported(); --minutes) {
            m.poll(1min);
            const QSignalSpy checked(&watch, &BlockageWatch::checked);
            watch.check();
            QTRY_VERIFY(!checked.isEmpty());
        }
    };
    m.service.block([&] { watchFor(9); });
    watchFor(2);
}

//! One after the other. The consumer processes whatever a stage leaves in its queue.
const std::vector<Stage> stages{
    {"start", [](Monitor &) {}, depthLimit},
    {"redrive by a command", [](Monitor &m) { m.redriveElsewhere(2); }, 6},
    {"redrive", [](Monitor &m) { m.redrive(3); }, 3},
    {"delete", [](Monitor &m) { m.remove(1); }, 2},
    {"server-side redrive", [](Monitor &m) { m.moveAll(2); }, 0},
    {"redriven messages do not age", outliveAgeLimit, 0},
    {"another group fails",
     [](Monitor &m) { m.service.failNew(9, u"Disk full"_s, u"audit"_s); },
     9,
     9,
     {Depth, Arrivals, NewSignature},
     true},
    {"delete in another group", [](Monitor &m) { m.remove(9); }, 0, 0, {}, true},
    {"known cause", [](Monitor &m) { failNew(m, 3); }, 3, 3, {Arrivals}},
    {"failures during a redrive", redriveDuringFailures, 3, 2, {Arrivals}},
    {"copy fails again", redriveAndFailAgain, 3, 1, {Arrivals, DiedAgain}},
    {"new cause", [](Monitor &m) { failNew(m, 6, u"Card declined"_s); }, 9, 6, {Depth, Arrivals, NewSignature}},
    {"messages age", [](Monitor &m) { m.poll(ageLimit); }, 9, 0, {Oldest}},
    {"purge", [](Monitor &m) { m.purge(9); }, 0},
    {"consumer is blocked", blockConsumer, 0, 0, {Blocked}},
};

//! Each condition in each scope.
std::vector<AlertRule> allRules(const Service &service)
{
    std::vector<AlertRule> rules;
    for (const AlertKind kind : alertrules::conditions) {
        const qint64 limit = kind == Depth ? depthLimit : kind == Oldest ? ageLimit.count() : 0;
        for (const QString &queue : {QString(), service.dlq}) {
            for (const QString &group : {QString(), Service::consumerGroup}) {
                const QString name = u"kind %1 in %2/%3"_s.arg(int(kind)).arg(queue, group);
                rules.push_back({.id = QString::number(rules.size()),
                                 .name = name,
                                 .connection = Monitor::connection,
                                 .queue = queue,
                                 .group = kind == Blocked && !group.isEmpty() ? service.blockableGroup : group,
                                 .kind = kind,
                                 .limit = limit,
                                 .quietFor = 0s});
            }
        }
    }
    return rules;
}

} // namespace

//! Every alert condition, in every scope and on every broker.
class TestAlertMatrix : public QObject
{
    Q_OBJECT

    static void checkObstacles(Monitor &m)
    {
        for (const AlertRule &rule : m.rules.rules()) {
            std::optional<RuleObstacle::Kind> expected;
            if (rule.kind == Blocked)
                expected = m.service.blockableGroup.isEmpty() ? std::optional(RuleObstacle::Kind::NoBlockages)
                                                              : std::nullopt;
            else if (!rule.group.isEmpty() && !m.session->policy().lettersHaveGroups())
                expected = RuleObstacle::Kind::NoGroups;
            else if (rule.kind != Depth && rule.kind != Arrivals && !m.session->canReadFreely())
                expected = RuleObstacle::Kind::OnlyWhenLoaded;
            const auto obstacle = obstacleOf(rule, m.alerts);
            QVERIFY2(obstacle.transform([](const auto &each) { return each.kind; }) == expected, qPrintable(rule.name));
        }
    }

    //! The tree and the check command have the value of each depth alert.
    static void compareWithCheck(Monitor &m, const std::vector<AlertRecord> &raised)
    {
        for (const AlertRecord &alert : raised) {
            if (alert.kind != Depth)
                continue;
            QCOMPARE(m.session->counts().of(alert.queue, alert.group), alert.value);
            const auto selection = await(selectQueues(m.session->client(), {alert.queue}));
            const auto depths = await(surveyDepths(m.session->client(), selection.value(), alert.group));
            QCOMPARE(depths.value().at(0).depth, alert.value);
        }
    }

    static void play(Monitor &m, const Stage &stage, qint64 allArrivals)
    {
        const bool isOfGroup = m.session->policy().lettersHaveGroups() && !stage.isOfAnotherGroup;
        QStringList expected;
        for (const AlertRule &rule : m.rules.rules()) {
            if (stage.fires.contains(rule.kind)
                && (rule.kind == Blocked ? !m.service.blockableGroup.isEmpty() : rule.group.isEmpty() || isOfGroup))
                expected += rule.name;
        }
        expected.sort();
        std::vector<AlertRecord> raised;
        QStringList fired;
        const QObject context;
        connect(&m.alerts, &AlertWatch::raised, &context, [&](const AlertRecord &alert) {
            raised.push_back(alert);
            fired += alert.ruleName;
            fired.sort();
        });
        stage.act(m);
        m.service.processCopies();
        m.settle();
        QTRY_COMPARE(fired.join(u';'), expected.join(u';'));
        QCOMPARE(m.session->counts().of(m.service.dlq), stage.depth);
        QCOMPARE(m.chartedArrivals(), allArrivals);
        if (allArrivals == 0)
            QVERIFY(await(m.keeper.forecasts(m.session->addressKey(), {{m.service.dlq, {}}}, m.now))
                        .value({m.service.dlq, {}})
                        .kind
                    != Forecast::Kind::Growing);
        if (stage.depth == 0)
            QCOMPARE(m.alerts.unacknowledged(), 0);
        compareWithCheck(m, std::vector(raised));
        checkObstacles(m);
    }

private Q_SLOTS:
    void everyCombinationHasACase()
    {
        for (const AlertKind kind : alertrules::conditions)
            QVERIFY(std::ranges::any_of(
                stages, [kind](const Stage &each) { return each.fires.contains(kind) && !each.isOfAnotherGroup; }));
        for (const auto &broker : brokerDescriptors())
            QVERIFY2(std::ranges::contains(serviceRows(), broker->id(), &ServiceRow::brokerKind),
                     qPrintable(broker->id()));
    }

    void alerts_data()
    {
        QTest::addColumn<int>("row");
        for (int row = 0; const ServiceRow &each : serviceRows()) {
            if (each.server.isEmpty() || qEnvironmentVariableIsSet(each.server.constData()))
                QTest::newRow(each.name.constData()) << row;
            ++row;
        }
    }
    void alerts()
    {
        QFETCH(const int, row);
        const auto service = serviceRows()[size_t(row)].make();
        Monitor m(*service);
        failNew(m, depthLimit);
        service->awaitCounts();
        QVERIFY(m.rules.load());
        for (const AlertRule &rule : allRules(*service))
            QVERIFY(m.rules.put(rule));
        m.open();
        QVERIFY(!QTest::currentTestFailed());
        qint64 arrivals = 0;
        for (const Stage &stage : stages) {
            if (stage.isOfAnotherGroup && !m.session->policy().lettersHaveGroups())
                continue;
            arrivals += stage.arrivals;
            play(m, stage, arrivals);
            QVERIFY2(!QTest::currentTestFailed(), stage.name);
        }
    }
};

QTEST_GUILESS_MAIN(TestAlertMatrix)
#include "tst_alertmatrix.moc"
