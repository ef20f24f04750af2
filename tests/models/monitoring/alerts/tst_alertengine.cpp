// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertengine.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace std::chrono_literals;

namespace {

constexpr EpochMs start = 1'800'000'000'000;

//! What was read so many seconds after the start, and what the engine is to say of it: '+' raised, '-' ended, '!' told.
struct Step
{
    EpochMs at; //!< s
    std::optional<qint64> value;
    QByteArray wanted;
};
using Steps = QList<Step>;

const AlertEngine::Place place{.broker = u"queen"_s, .connection = u"p1"_s, .connectionName = u"Payments"_s};

AlertRule depthRule()
{
    AlertRule rule;
    rule.id = u"r1"_s;
    rule.name = u"Too many"_s;
    rule.queue = u"orders"_s;
    rule.limit = 100;
    rule.quietFor = 0s;
    return rule;
}

AlertEngine::Reading reading(AlertKind kind, std::optional<qint64> value, EpochMs now,
                             const DepthKey &key = {u"orders"_s, {}})
{
    AlertEngine::Reading result{.key = key};
    if (kind == AlertKind::Depth)
        result.depth = value;
    else if (kind == AlertKind::Arrivals)
        result.arrivalsPerMinute = value;
    else if (value)
        result.oldest = now - *value * 1000;
    return result;
}

QByteArray said(const AlertEngine::Outcome &outcome)
{
    return QByteArray(qsizetype(outcome.ended.size()), '-') + QByteArray(qsizetype(outcome.raised.size()), '+')
        + QByteArray(qsizetype(outcome.tell.size()), '!');
}

} // namespace

//! Rules with a limit: each kind, with hysteresis, time to hold, quiet time, gaps, and clocks that are not to be
//! trusted.
class TestAlertEngine : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void limits_data()
    {
        QTest::addColumn<AlertRule>("rule");
        QTest::addColumn<Steps>("steps");
        auto rule = depthRule();
        QTest::newRow("above, not at, the limit") << rule << Steps{{0, 100, ""}, {10, 101, "+!"}, {20, 500, ""}};
        QTest::newRow("ends at the limit") << rule << Steps{{0, 101, "+!"}, {10, 100, "-"}, {20, 101, "+!"}};
        rule.clearBelow = 80;
        QTest::newRow("ends at a lower level")
            << rule << Steps{{0, 101, "+!"}, {10, 81, ""}, {20, 80, "-"}, {30, 81, ""}};
        QTest::newRow("between the levels nothing begins")
            << rule << Steps{{0, 101, "+!"}, {10, 80, "-"}, {20, 100, ""}, {30, 101, "+!"}};
        QTest::newRow("a gap is no end") << rule << Steps{{0, 101, "+!"}, {10, {}, ""}, {20, {}, ""}, {30, 101, ""}};
        QTest::newRow("a gap is no beginning") << rule << Steps{{0, {}, ""}, {10, 0, ""}, {20, {}, ""}};
        QTest::newRow("an end after a gap") << rule << Steps{{0, 101, "+!"}, {10, {}, ""}, {9000, 0, "-"}};
        rule = depthRule();
        rule.limit = 0;
        QTest::newRow("limit 0") << rule << Steps{{0, 0, ""}, {10, 1, "+!"}, {20, 1, ""}, {30, 0, "-"}};
        rule.limit = 1;
        QTest::newRow("limit 1 ends at 1") << rule << Steps{{0, 2, "+!"}, {10, 1, "-"}, {20, 0, ""}};
        rule = depthRule();
        rule.clearBelow = 10;
        QTest::newRow("own level to end at") << rule << Steps{{0, 101, "+!"}, {10, 11, ""}, {20, 10, "-"}};
        rule.clearBelow = 100;
        QTest::newRow("no hysteresis") << rule << Steps{{0, 101, "+!"}, {10, 100, "-"}, {20, 101, "+!"}};
        rule = depthRule();
        rule.holdFor = 60s;
        QTest::newRow("must hold") << rule << Steps{{0, 101, ""}, {30, 102, ""}, {59, 103, ""}, {60, 104, "+!"}};
        QTest::newRow("holds again from the start")
            << rule << Steps{{0, 101, ""}, {50, 100, ""}, {60, 101, ""}, {110, 101, ""}, {120, 101, "+!"}};
        QTest::newRow("unknown in between counts where it is short")
            << rule << Steps{{0, 101, ""}, {20, {}, ""}, {40, {}, ""}, {61, 101, "+!"}};
        QTest::newRow("a sleeping laptop saw nothing")
            << rule << Steps{{0, 101, ""}, {7200, 101, ""}, {7230, 101, ""}, {7260, 101, "+!"}};
        QTest::newRow("a clock set back holds on")
            << rule << Steps{{0, 101, ""}, {40, 101, ""}, {-3600, 101, ""}, {-3581, 101, ""}, {-3580, 101, "+!"}};
        QTest::newRow("a clock set forward saw nothing")
            << rule << Steps{{0, 101, ""}, {3600, 101, ""}, {3659, 101, ""}, {3660, 101, "+!"}};
        rule = depthRule();
        rule.quietFor = 300s;
        QTest::newRow("quiet after an end")
            << rule << Steps{{0, 101, "+!"}, {100, 0, "-"}, {110, 101, ""}, {399, 101, ""}, {400, 101, "+!"}};
        QTest::newRow("what is over before the quiet time is, is not told")
            << rule << Steps{{0, 101, "+!"}, {100, 0, "-"}, {110, 101, ""}, {120, 0, ""}, {500, 0, ""}};
        QTest::newRow("a clock set back is not quiet for longer")
            << rule << Steps{{7200, 101, "+!"}, {7210, 0, "-"}, {0, 101, ""}, {299, 101, ""}, {300, 101, "+!"}};
        QTest::newRow("a clock set forward") << rule << Steps{{0, 101, "+!"}, {10, 0, "-"}, {86'400, 101, "+!"}};
        rule = depthRule();
        rule.kind = AlertKind::Arrivals;
        rule.limit = 10;
        QTest::newRow("arrivals") << rule
                                  << Steps{{0, 10, ""}, {10, 11, "+!"}, {20, {}, ""}, {30, 11, ""}, {40, 10, "-"}};
        rule.kind = AlertKind::Oldest;
        rule.limit = 3600;
        QTest::newRow("oldest") << rule << Steps{{0, 3600, ""}, {10, 3601, "+!"}, {20, {}, ""}, {30, 2880, "-"}};
        QTest::newRow("a broker whose clock is ahead") << rule << Steps{{0, -500, ""}, {10, 3601, "+!"}};
    }
    void limits()
    {
        QFETCH(const AlertRule, rule);
        QFETCH(const Steps, steps);
        AlertEngine engine;
        engine.setRules({rule}, start);
        for (const auto &step : steps) {
            const auto now = start + step.at * 1000;
            const auto outcome = engine.take(place, now, {reading(rule.kind, step.value, now)});
            QVERIFY2(said(outcome) == step.wanted,
                     qPrintable(u"at %1: %2"_s.arg(step.at).arg(QString::fromLatin1(said(outcome)))));
        }
    }

    void decidedMessagesCountUnlessTheRuleLeavesThemOut()
    {
        for (const bool ignoresDecided : {false, true}) {
            AlertRule rule = depthRule();
            rule.ignoresDecided = ignoresDecided;
            AlertEngine engine;
            engine.setRules({rule}, start);
            AlertEngine::Reading polled = reading(AlertKind::Depth, 500, start);
            polled.decided = 400;
            QCOMPARE(engine.take(place, start, {polled}).raised.size(), ignoresDecided ? 0U : 1U);
            polled.depth = 501;
            QCOMPARE(engine.take(place, start + 1000, {polled}).raised.size(), ignoresDecided ? 1U : 0U);
        }
    }

    void tellsWhatAndWhere()
    {
        AlertEngine engine;
        engine.setRules({depthRule()}, start);
        const auto outcome = engine.take(place, start, {reading(AlertKind::Depth, 117, start)});
        const auto &alert = outcome.raised.at(0);
        QVERIFY(alert.id < 0);
        QCOMPARE(alert.at, start);
        QCOMPARE(alert.broker, u"queen"_s);
        QCOMPARE(alert.connection, u"p1"_s);
        QCOMPARE(alert.connectionName, u"Payments"_s);
        QCOMPARE(alert.queue, u"orders"_s);
        QCOMPARE(alert.rule, u"r1"_s);
        QCOMPARE(alert.ruleName, u"Too many"_s);
        QCOMPARE(alert.value, 117);
        QCOMPARE(alert.limit, 100);
        engine.keptAs(alert.id, 7);
        QCOMPARE(engine.open().at(0).id, 7);
        const auto over = engine.take(place, start + 1000, {reading(AlertKind::Depth, 0, start)});
        QCOMPARE(over.ended.at(0).id, 7);
        QCOMPARE(over.ended.at(0).endedAt, start + 1000);
        QVERIFY(engine.open().empty());
    }

    //! An emptied queue has no oldest letter, whatever was read of it before.
    void oldestOfNone()
    {
        auto rule = depthRule();
        rule.kind = AlertKind::Oldest;
        AlertEngine engine;
        engine.setRules({rule}, start);
        QCOMPARE(said(engine.take(place, start, {reading(AlertKind::Oldest, 101, start)})), "+!");
        QCOMPARE(said(engine.take(place, start, {reading(AlertKind::Depth, 3, start)})), "");
        QCOMPARE(said(engine.take(place, start, {reading(AlertKind::Depth, 0, start)})), "-");
    }

    void eachQueueByItself()
    {
        auto rule = depthRule();
        rule.queue.clear();
        AlertEngine engine;
        engine.setRules({rule}, start);
        const auto both = engine.take(place, start,
                                      {reading(AlertKind::Depth, 101, start, {u"a"_s, {}}),
                                       reading(AlertKind::Depth, 101, start, {u"b"_s, {}}),
                                       reading(AlertKind::Depth, 101, start, {u"b"_s, u"g"_s})});
        QCOMPARE(said(both), "++!!"); // the group is another question
        QCOMPARE(said(engine.take(place, start, {reading(AlertKind::Depth, 0, start, {u"a"_s, {}})})), "-");
        QCOMPARE(engine.open().at(0).queue, u"b"_s);
    }

    void onlyWhereItIsAsked()
    {
        auto rule = depthRule();
        rule.connection = u"p2"_s;
        auto group = depthRule();
        group.id = u"r2"_s;
        group.group = u"billing"_s;
        auto off = depthRule();
        off.id = u"r3"_s;
        off.enabled = false;
        AlertEngine engine;
        engine.setRules({rule, group, off}, start);
        QCOMPARE(said(engine.take(place, start, {reading(AlertKind::Depth, 101, start)})), "");
        QCOMPARE(said(engine.take(place, start, {reading(AlertKind::Depth, 101, start, {u"orders"_s, u"billing"_s})})),
                 "+!");
        QCOMPARE(engine.open().at(0).rule, u"r2"_s);
    }

    //! Two connections to one broker are one queue.
    void onceForABroker()
    {
        AlertEngine engine;
        engine.setRules({depthRule()}, start);
        auto other = place;
        other.connection = u"p2"_s;
        QCOMPARE(said(engine.take(place, start, {reading(AlertKind::Depth, 101, start)})), "+!");
        QCOMPARE(said(engine.take(other, start, {reading(AlertKind::Depth, 101, start)})), "");
        other.broker = u"another"_s;
        QCOMPARE(said(engine.take(other, start, {reading(AlertKind::Depth, 101, start)})), "+!");
    }

    void rulesThatChange()
    {
        const auto with = [](auto change) {
            auto rule = depthRule();
            change(rule);
            return std::vector{rule};
        };
        AlertEngine engine;
        const auto raise = [&] {
            engine.setRules({}, start);
            engine.setRules({depthRule()}, start);
            QCOMPARE(said(engine.take(place, start, {reading(AlertKind::Depth, 101, start)})), "+!");
        };
        raise();
        QCOMPARE(said(engine.setRules(with([](AlertRule &rule) { rule.name = u"Other"_s; }), start)), "");
        QCOMPARE(said(engine.setRules(with([](AlertRule &rule) { rule.notify = false; }), start)), "");
        QCOMPARE(engine.open().size(), size_t(1));
        raise();
        QCOMPARE(said(engine.setRules(with([](AlertRule &rule) { rule.limit = 50; }), start)), "-");
        QCOMPARE(said(engine.take(place, start, {reading(AlertKind::Depth, 101, start)})), "+!");
        raise();
        QCOMPARE(said(engine.setRules(with([](AlertRule &rule) { rule.enabled = false; }), start)), "-");
        raise();
        QCOMPARE(said(engine.setRules({}, start)), "-");
        QVERIFY(engine.open().empty());
    }

    void acknowledgedIsNotRepeatedWhileItLasts()
    {
        AlertEngine engine;
        engine.setRules({depthRule()}, start);
        auto outcome = engine.take(place, start, {reading(AlertKind::Depth, 101, start)});
        QCOMPARE(said(engine.acknowledge(outcome.raised.at(0).id, start + 1)), "");
        QCOMPARE(engine.open().at(0).acknowledgedAt, start + 1);
        QCOMPARE(said(engine.take(place, start + 1000, {reading(AlertKind::Depth, 900, start)})), "");
        QCOMPARE(said(engine.take(place, start + 2000, {reading(AlertKind::Depth, 0, start)})), "-");
        QCOMPARE(said(engine.take(place, start + 3000, {reading(AlertKind::Depth, 101, start)})), "+!");
        QCOMPARE(said(engine.acknowledge(4711, start)), "");
    }

    void afterARestart_data()
    {
        QTest::addColumn<bool>("acknowledged");
        QTest::newRow("open") << false;
        QTest::newRow("acknowledged") << true;
    }
    void afterARestart()
    {
        QFETCH(const bool, acknowledged);
        AlertEngine first;
        first.setRules({depthRule()}, start);
        auto kept = first.take(place, start, {reading(AlertKind::Depth, 101, start)}).raised;
        kept[0].id = 12;
        if (acknowledged)
            kept[0].acknowledgedAt = start + 5;
        AlertEngine engine;
        engine.setRules({depthRule()}, start + 60'000);
        QCOMPARE(said(engine.restore(kept, start + 60'000)), "");
        QCOMPARE(said(engine.take(place, start + 70'000, {reading(AlertKind::Depth, 101, start)})), "");
        const auto over = engine.take(place, start + 80'000, {reading(AlertKind::Depth, 0, start)});
        QCOMPARE(said(over), "-");
        QCOMPARE(over.ended.at(0).id, 12);
    }

    void restoresQuietTime()
    {
        auto rule = depthRule();
        rule.quietFor = 600s;
        AlertRecord kept{.id = 3, .at = start, .broker = u"queen"_s, .connection = u"p1"_s, .queue = u"orders"_s};
        kept.rule = rule.id;
        kept.limit = 100;
        kept.endedAt = start + 10'000;
        AlertEngine engine;
        engine.setRules({rule}, start);
        QCOMPARE(said(engine.restore({kept}, start + 20'000)), "");
        QCOMPARE(said(engine.take(place, start + 30'000, {reading(AlertKind::Depth, 101, start)})), "");
        QCOMPARE(said(engine.take(place, start + 610'000, {reading(AlertKind::Depth, 101, start)})), "+!");
    }

    void restoresNothingThatIsNotAskedAnyMore_data()
    {
        QTest::addColumn<AlertRecord>("kept");
        AlertRecord fits{.id = 3, .at = start, .broker = u"queen"_s, .connection = u"p1"_s, .queue = u"orders"_s};
        fits.rule = u"r1"_s;
        fits.limit = 100;
        const auto row = [&](const char *name, auto change) {
            auto kept = fits;
            change(kept);
            QTest::newRow(name) << kept;
        };
        row("rule gone", [](AlertRecord &kept) { kept.rule = u"r9"_s; });
        row("other limit", [](AlertRecord &kept) { kept.limit = 50; });
        row("other kind", [](AlertRecord &kept) { kept.kind = AlertKind::Oldest; });
        row("other queue", [](AlertRecord &kept) { kept.queue = u"mail"_s; });
        row("other group", [](AlertRecord &kept) { kept.group = u"billing"_s; });
    }
    void restoresNothingThatIsNotAskedAnyMore()
    {
        QFETCH(const AlertRecord, kept);
        AlertEngine engine;
        engine.setRules({depthRule()}, start);
        const auto outcome = engine.restore({kept}, start + 5);
        QCOMPARE(said(outcome), "-");
        QCOMPARE(outcome.ended.at(0).endedAt, start + 5);
        QVERIFY(engine.open().empty());
    }

    //! Two programs that ran at the same time have both written.
    void restoresTheNewerOfTwo()
    {
        AlertRecord one{.id = 3, .at = start, .broker = u"queen"_s, .connection = u"p1"_s, .queue = u"orders"_s};
        one.rule = u"r1"_s;
        one.limit = 100;
        auto two = one;
        two.id = 4;
        two.at = start + 1;
        for (const auto &records : {std::vector{one, two}, std::vector{two, one}}) {
            AlertEngine engine;
            engine.setRules({depthRule()}, start);
            const auto outcome = engine.restore(records, start + 5);
            QCOMPARE(outcome.ended.size(), size_t(1));
            QCOMPARE(outcome.ended.at(0).id, 3);
            QCOMPARE(engine.open().at(0).id, 4);
        }
    }

    void manyQueues()
    {
        auto rule = depthRule();
        rule.queue.clear();
        AlertEngine engine;
        engine.setRules({rule}, start);
        std::vector<AlertEngine::Reading> readings;
        for (int i = 0; i < 500; ++i)
            readings.push_back(reading(AlertKind::Depth, i % 2 ? 101 : 3, start, {QString::number(i), {}}));
        QCOMPARE(engine.take(place, start, readings).raised.size(), size_t(250));
        QVERIFY(engine.take(place, start + 1, readings).raised.empty());
    }

    void aPartOfAListRaisesAnAlertOfAgeAndEndsNone()
    {
        AlertEngine engine;
        engine.setRules({{.id = u"r"_s, .kind = AlertKind::Oldest, .limit = 60}}, 0);
        const auto take = [&](EpochMs oldest, bool part) {
            return engine.take({}, 100'000,
                               {{.key = {u"orders"_s, {}}, .depth = 5, .oldest = oldest, .mayBeOlder = part}});
        };
        QCOMPARE(take(0, true).raised.size(), size_t(1));
        QVERIFY(take(99'000, true).ended.empty());
        QCOMPARE(take(99'000, false).ended.size(), size_t(1));
    }

    void whatQuietHoursHeldIsToldAfterARestart()
    {
        constexpr EpochMs oneOClock = 3'600'000;
        const AlertRule quiet{
            .id = u"r"_s, .kind = AlertKind::Depth, .limit = 1, .quietHours = QuietHours{QTime(0, 0), QTime(6, 0)}};
        AlertEngine before(QTimeZone::utc());
        before.setRules({quiet}, 0);
        const auto night = before.take({}, oneOClock, {{.key = {u"orders"_s, {}}, .depth = 5}});
        QVERIFY(night.tell.empty());
        AlertEngine after(QTimeZone::utc());
        after.setRules({quiet}, 0);
        after.restore(night.raised, 7 * oneOClock);
        QCOMPARE(after.take({}, 7 * oneOClock, {}).tell.size(), size_t(1));
    }
};

QTEST_GUILESS_MAIN(TestAlertEngine)
#include "tst_alertengine.moc"
