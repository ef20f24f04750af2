// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertengine.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace std::chrono_literals;

namespace {

constexpr EpochMs start = 1'800'000'000'000;
const AlertEngine::Place place{.broker = u"queen"_s, .connection = u"p1"_s, .connectionName = u"Payments"_s};

AlertRule eventRule(AlertKind kind)
{
    AlertRule rule;
    rule.id = u"r1"_s;
    rule.name = u"New error"_s;
    rule.kind = kind;
    rule.quietFor = 0s;
    return rule;
}

AlertEngine::Reading errors(const std::vector<SeenError> &seen)
{
    return {.key = {u"orders"_s, {}}, .errors = seen};
}

AlertEngine::Reading died(qint64 count, const QString &letter)
{
    return {.key = {u"orders"_s, {}}, .diedAgain = count, .diedAgainLetter = letter};
}

AlertEngine::Reading depth(std::optional<qint64> depth)
{
    return {.key = {u"orders"_s, {}}, .depth = depth};
}

QByteArray said(const AlertEngine::Outcome &outcome)
{
    return QByteArray(qsizetype(outcome.ended.size()), '-') + QByteArray(qsizetype(outcome.raised.size()), '+')
        + QByteArray(qsizetype(outcome.tell.size()), '!');
}

EpochMs berlin(int day, int month, int hour, int minute)
{
    return QDateTime(QDate(2027, month, day), QTime(hour, minute), QTimeZone("Europe/Berlin")).toMSecsSinceEpoch();
}

} // namespace

//! New errors, what died again, and the hours in which nobody is told.
class TestAlertEvents : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aCauseIsReportedOnce()
    {
        AlertEngine engine;
        engine.setRules({eventRule(AlertKind::NewSignature)}, start);
        const auto outcome = engine.take(place, start, {errors({{u"d"_s}})});
        QCOMPARE(said(outcome), "+!");
        QCOMPARE(outcome.raised.at(0).detail, u"d"_s);
        QCOMPARE(outcome.raised.at(0).value, 1);
        QCOMPARE(outcome.raised.at(0).limit, 0);
        QCOMPARE(said(engine.take(place, start, {errors({{u"d"_s}})})), "");
    }

    //! One at a time, and none is swallowed.
    void aSecondOneReplacesTheFirst()
    {
        AlertEngine engine;
        engine.setRules({eventRule(AlertKind::NewSignature)}, start);
        engine.take(place, start, {errors({})});
        QCOMPARE(said(engine.take(place, start, {errors({{u"a"_s}})})), "+!");
        QCOMPARE(said(engine.take(place, start + 5, {errors({{u"b"_s}})})), "-+!");
        QCOMPARE(engine.open().size(), size_t(1));
        QCOMPARE(engine.open().at(0).detail, u"b"_s);
    }

    void thoseOfTheQuietTimeAreToldTogether()
    {
        auto rule = eventRule(AlertKind::DiedAgain);
        rule.quietFor = 600s;
        AlertEngine engine;
        engine.setRules({rule}, start);
        QCOMPARE(said(engine.take(place, start, {died(1, u"l1"_s)})), "+!");
        QCOMPARE(said(engine.take(place, start + 1000, {died(2, u"l3"_s)})), "");
        QCOMPARE(said(engine.take(place, start + 2000, {died(1, u"l4"_s)})), "");
        const auto outcome = engine.take(place, start + 600'000, {depth(5)});
        QCOMPARE(said(outcome), "-+!");
        QCOMPARE(outcome.raised.at(0).value, 3);
        QCOMPARE(outcome.raised.at(0).detail, u"l4"_s);
        QCOMPARE(said(engine.take(place, start + 1'300'000, {depth(5)})), "");
    }

    void endsWhenTheQueueIsEmptyOrItIsAcknowledged()
    {
        AlertEngine engine;
        engine.setRules({eventRule(AlertKind::DiedAgain)}, start);
        QCOMPARE(said(engine.take(place, start, {died(1, u"l1"_s)})), "+!");
        QCOMPARE(said(engine.take(place, start, {depth({})})), "");
        QCOMPARE(said(engine.take(place, start, {depth(0)})), "-");
        const auto raised = engine.take(place, start, {died(1, u"l2"_s)}).raised;
        const auto outcome = engine.acknowledge(raised.at(0).id, start + 3);
        QCOMPARE(said(outcome), "-");
        QCOMPARE(outcome.ended.at(0).acknowledgedAt, start + 3);
        QCOMPARE(outcome.ended.at(0).endedAt, start + 3);
    }

    //! What was told before the program was started again is not told again, acknowledged or not.
    void afterARestart()
    {
        AlertRecord kept{.id = 3, .at = start, .broker = u"queen"_s, .connection = u"p1"_s, .queue = u"orders"_s};
        kept.rule = u"r1"_s;
        kept.kind = AlertKind::NewSignature;
        kept.detail = u"told"_s;
        auto ended = kept;
        ended.detail = u"told and over"_s;
        ended.endedAt = start;
        AlertEngine engine;
        engine.setRules({eventRule(AlertKind::NewSignature)}, start);
        QCOMPARE(said(engine.restore({kept, ended}, start)), "");
        engine.take(place, start, {errors({})});
        QCOMPARE(said(engine.take(place, start, {errors({{u"told"_s}, {u"told and over"_s}})})), "");
        QCOMPARE(said(engine.take(place, start, {errors({{u"other"_s}})})), "-+!");
    }

    void errorsThatDoNotFold()
    {
        AlertEngine engine;
        engine.setRules({eventRule(AlertKind::NewSignature)}, start);
        engine.take(place, start, {errors({})});
        std::vector<SeenError> many;
        for (int i = 0; i < 5000; ++i)
            many.push_back({QString::number(i)});
        const auto outcome = engine.take(place, start, {errors(many)});
        QCOMPARE(outcome.raised.at(0).value, KnownErrors::most);
        QCOMPARE(said(engine.take(place, start, {errors({{u"x"_s}})})), "");
    }

    void quietHours_data()
    {
        QTest::addColumn<QTime>("from");
        QTest::addColumn<QTime>("to");
        QTest::addColumn<EpochMs>("at");
        QTest::addColumn<bool>("quiet");
        const QTime ten(22, 0);
        const QTime six(6, 0);
        QTest::newRow("evening") << ten << six << berlin(10, 1, 22, 0) << true;
        QTest::newRow("before") << ten << six << berlin(10, 1, 21, 59) << false;
        QTest::newRow("after midnight") << ten << six << berlin(11, 1, 5, 59) << true;
        QTest::newRow("morning") << ten << six << berlin(11, 1, 6, 0) << false;
        QTest::newRow("within a day") << QTime(12, 0) << QTime(13, 0) << berlin(11, 1, 12, 30) << true;
        QTest::newRow("of a day, after") << QTime(12, 0) << QTime(13, 0) << berlin(11, 1, 13, 0) << false;
        QTest::newRow("no length") << ten << ten << berlin(11, 1, 22, 0) << false;
        QTest::newRow("not valid") << QTime() << six << berlin(11, 1, 3, 0) << false;
        // 28 March 2027: 02:00 becomes 03:00, at 01:00 UTC.
        const auto spring = berlin(28, 3, 1, 30);
        QTest::newRow("an hour that is left out, before") << ten << QTime(2, 30) << spring << true;
        QTest::newRow("an hour that is left out, after") << ten << QTime(2, 30) << spring + 1'800'000 << false;
        QTest::newRow("spring morning") << ten << six << spring + 3 * 3'600'000 << true;
        QTest::newRow("spring, six by the clock") << ten << six << spring + 12'600'000 << false;
        // 31 October 2027: 03:00 becomes 02:00 again, at 01:00 UTC.
        const auto autumn = berlin(31, 10, 1, 30);
        QTest::newRow("an hour that comes twice, first") << QTime(2, 0) << QTime(3, 0) << autumn + 3'600'000 << true;
        QTest::newRow("an hour that comes twice, second") << QTime(2, 0) << QTime(3, 0) << autumn + 7'200'000 << true;
        QTest::newRow("after it came twice") << QTime(2, 0) << QTime(3, 0) << autumn + 9'000'000 << false;
    }
    void quietHours()
    {
        QFETCH(const QTime, from);
        QFETCH(const QTime, to);
        QFETCH(const EpochMs, at);
        QFETCH(const bool, quiet);
        const QuietHours hours{.from = from, .to = to};
        QCOMPARE(hours.contain(at, QTimeZone("Europe/Berlin")), quiet);
        AlertRule rule = eventRule(AlertKind::Depth);
        rule.quietHours = hours;
        AlertEngine engine{QTimeZone("Europe/Berlin")};
        engine.setRules({rule}, at);
        QCOMPARE(said(engine.take(place, at, {depth(1000)})), quiet ? "+" : "+!");
    }

    void toldAfterTheQuietHours_data()
    {
        QTest::addColumn<QByteArray>("meanwhile");
        QTest::addColumn<QByteArray>("wanted");
        QTest::newRow("lasts") << "lasts"_ba << "!"_ba;
        QTest::newRow("unknown") << "unknown"_ba << "!"_ba;
        QTest::newRow("is over") << "over"_ba << ""_ba;
        QTest::newRow("acknowledged") << "acknowledged"_ba << ""_ba;
    }
    void toldAfterTheQuietHours()
    {
        QFETCH(const QByteArray, meanwhile);
        QFETCH(const QByteArray, wanted);
        AlertRule rule = eventRule(AlertKind::Depth);
        rule.quietHours = {.from = QTime(22, 0), .to = QTime(6, 0)};
        AlertEngine engine{QTimeZone("Europe/Berlin")};
        engine.setRules({rule}, start);
        const auto outcome = engine.take(place, berlin(10, 1, 23, 0), {depth(101)});
        QCOMPARE(said(outcome), "+");
        const auto night = berlin(11, 1, 3, 0);
        if (meanwhile == "acknowledged")
            engine.acknowledge(outcome.raised.at(0).id, night);
        const auto then = engine.take(place, night, {depth(meanwhile == "over" ? 0 : 101)});
        QVERIFY(then.tell.empty());
        const auto morning
            = meanwhile == "unknown" ? std::nullopt : std::optional<qint64>(meanwhile == "over" ? 90 : 101);
        QCOMPARE(said(engine.take(place, berlin(11, 1, 6, 0), {depth(morning)})), wanted);
        QCOMPARE(said(engine.take(place, berlin(11, 1, 6, 1), {depth(morning)})), "");
    }
};

QTEST_GUILESS_MAIN(TestAlertEvents)
#include "tst_alertevents.moc"
