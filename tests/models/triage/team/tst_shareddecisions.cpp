// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/groupby.h"
#include "redrive/plan/savedplan.h"
#include "triage/notes/decision.h"
#include "triage/team/shareddecisions.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

using Log = std::vector<teamjournal::Record>;
const QString queue = u"orders"_s;

//! One data folder, with its own names for the broker.
struct Member
{
    QString role;
    DecisionRows rows = {};
    MaskRules masks = {};

    [[nodiscard]] QString key() const { return "queen "_L1 + role; }

    [[nodiscard]] SharedDecisions view(const Log &log) const
    {
        return {{role, role, u"epoch"_s},
                {.profile = {.id = role},
                 .broker = {key(), {.id = u"cluster"_s}},
                 .key = key(),
                 .owner = role,
                 .connections = {role}},
                log,
                masks};
    }

    //! False if it had nothing to tell.
    bool sync(Log &log)
    {
        view(log).merge(rows);
        const auto proposals = view(log).proposals(rows);
        for (const auto &[topic, body] : proposals)
            log.push_back({TeamBroker{key(), {.id = u"cluster"_s}}.toString(), topic, std::ssize(log) + 1, role, body});
        view(log).merge(rows);
        return !proposals.empty();
    }

    void put(const DecisionRow &row)
    {
        std::erase_if(rows, [&row](const DecisionRow &other) { return other.isAboutTheSameAs(row); });
        rows.push_back(row);
    }

    void decide(const Decision &decision) { put(DecisionRow::of(key(), queue, decision)); }
    void write(const QString &text)
    {
        put(DecisionRow::of(role, NoteId{GroupBy().id(), "timeout", queue}, {.text = text}));
    }

    [[nodiscard]] Decision deletion(const QString &reason = u"test data"_s) const
    {
        Decision made{.cause = u"timeout"_s, .eventTypes = {u"ping"_s}};
        made.setPlan({.broker = key(), .action = RedriveAction::Remove, .reason = reason});
        made.setConditions(Conditions::only(u"/tenant"_s, {u"payload-value"_s}));
        return made;
    }

    [[nodiscard]] Decisions decisions() const
    {
        DecisionRows sorted = rows;
        std::ranges::stable_sort(sorted, {}, &DecisionRow::position);
        Decisions found;
        for (const DecisionRow &row : sorted) {
            if (row.kind == DecisionRow::decisionKind)
                found.push_back(row.decision());
        }
        return found;
    }

    [[nodiscard]] QString note() const
    {
        const auto found = std::ranges::find(rows, DecisionRow::noteKind, &DecisionRow::kind);
        return found == rows.end() ? QString() : found->note().text;
    }
};

QByteArray textOf(const Log &log)
{
    QByteArray text;
    for (const auto &record : log)
        text += record.topic.toUtf8() + QJsonDocument(record.body).toJson();
    return text;
}

} // namespace

class SharedDecisionsTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_log.clear();
        m_day = {u"day"_s};
        m_night = {u"night"_s};
    }

    void aColleaguesDeleteNeedsOneReview()
    {
        m_night.decide(m_night.deletion());
        settle();
        QVERIFY(!textOf(m_log).contains("payload-value"));
        QVERIFY(!m_night.decisions().at(0).needsReview());
        Decisions ours = m_day.decisions();
        QVERIFY(ours.at(0).needsReview());
        QCOMPARE(ours.at(0).by, u"night"_s);

        Decision reviewed = m_day.deletion();
        reviewed.dailyCounts = {7};
        addDecision(ours, reviewed);
        QCOMPARE(ours.size(), 1U);
        m_day.decide(ours.front());
        QVERIFY(!m_day.sync(m_log));
        QVERIFY(!m_day.decisions().at(0).needsReview());

        Decision wider = m_night.deletion();
        wider.eventTypes += u"order"_s;
        m_night.decide(wider);
        settle();
        QVERIFY(m_day.decisions().at(0).needsReview());
    }

    void whatMayHaveDecryptedValuesStaysHere()
    {
        Decision filtered = m_night.deletion();
        filtered.filter = u"/card=4111"_s;
        m_night.decide(filtered);
        m_night.put(DecisionRow::of(m_night.role, NoteId{u"field:/card"_s, "4111", queue}, {.text = u"stolen"_s}));
        QVERIFY(!m_night.sync(m_log));

        m_day.decide({.cause = u"timeout"_s, .label = u"release"_s});
        settle();
        QCOMPARE(m_night.decisions().size(), 2U);
        QCOMPARE(m_night.decisions().at(0).kind, Decision::Kind::Wait); // or the delete would still run
        QVERIFY(m_night.decisions().at(1) == filtered);
        QVERIFY(!textOf(m_log).contains("4111"));
    }

    void aSecretStaysHere_data()
    {
        QTest::addColumn<QString>("cause");
        QTest::addColumn<QByteArray>("patch");
        QTest::addColumn<bool>("isShared");
        const auto replacing = [](const QByteArray &path, const QByteArray &value) {
            return QByteArray("[{\"op\":\"replace\",\"path\":\"" + path + "\",\"value\":\"" + value + "\"}]");
        };
        QTest::newRow("none") << u"timeout"_s << replacing("/currency", "EUR") << true;
        QTest::newRow("cause") << u"Rejected: Bearer sk_live_abcdefghijklmnopqrstuvwx"_s
                               << replacing("/currency", "EUR") << false;
        QTest::newRow("field") << u"timeout"_s << replacing("/login/password", "hunter") << false;
        QTest::newRow("value") << u"timeout"_s << replacing("/to", "anna@example.com") << false;
    }

    void aSecretStaysHere()
    {
        QFETCH(QString, cause);
        QFETCH(QByteArray, patch);
        QFETCH(bool, isShared);
        Decision fix{.cause = cause, .eventTypes = {u"ping"_s}};
        fix.setPlan({.broker = m_night.key(),
                     .action = RedriveAction::Republish,
                     .change = Change::of({.steps = {step::Patch{patch}}}).value()});
        m_night.decide(fix);
        settle();
        QCOMPARE(m_log.size(), isShared ? 1U : 0U);
        QCOMPARE(m_night.decisions(), Decisions{fix});
        QVERIFY(!isShared || (m_day.decisions().at(0).needsReview() && m_day.decisions().at(0).fixTest == fix.fixTest));
    }

    void ourMaskingRulesKeepOnlyOurDecisionsHere()
    {
        m_night.masks = MaskRules({u"/order/remark"_s}, {});
        Decision fix{.cause = u"timeout"_s, .eventTypes = {u"ping"_s}};
        const QByteArray merge = R"({"order":{"remark":"unpaid"}})";
        fix.setPlan({.broker = m_night.key(),
                     .action = RedriveAction::Republish,
                     .change = Change::of({.steps = {step::Merge{merge}}}).value()});
        m_night.decide(fix);
        QVERIFY(!m_night.sync(m_log));

        m_night.rows.clear();
        m_day.decide(fix);
        settle();
        QCOMPARE(m_log.size(), 1U);
        QCOMPARE(m_night.decisions().size(), 1U);
    }

    void aWaitIsSharedWithoutItsPrivateFilter()
    {
        m_night.masks = MaskRules({u"/order/remark"_s}, {});
        const Decision wait{
            .cause = u"timeout"_s, .filter = u"/order/remark=unpaid"_s, .isFilterPlain = true, .label = u"release"_s};
        m_night.decide(wait);
        settle();
        QVERIFY(!textOf(m_log).contains("unpaid"));
        QCOMPARE(m_night.decisions(), Decisions{wait});
        QCOMPARE(m_day.decisions().size(), 1U);
        QVERIFY(m_day.decisions().at(0).kind == Decision::Kind::Wait && m_day.decisions().at(0).filter.isEmpty());

        m_day.rows.push_back(DecisionRow::of(m_day.key(), queue, m_day.deletion()));
        m_day.rows.back().position = 1;
        settle();
        QCOMPARE(m_day.decisions().size(), 2U);
        QVERIFY(std::ranges::contains(m_night.decisions(), wait));
    }

    void aWaitStopsAColleaguesDelete()
    {
        m_night.decide(m_night.deletion());
        settle();
        Decisions ours = m_day.decisions();
        addDecision(ours, {.cause = u"timeout"_s, .label = u"release"_s});
        std::erase_if(m_day.rows, [](const DecisionRow &row) { return row.kind == DecisionRow::decisionKind; });
        for (qint64 position = 0; const Decision &each : ours)
            m_day.rows.emplace_back(DecisionRow::of(m_day.key(), queue, each)).position = position++;
        settle();
        QCOMPARE(m_night.decisions().at(0).kind, Decision::Kind::Wait);
        QVERIFY(!m_night.decisions().at(1).needsReview());
    }

    void aRemovalReachesTheColleague()
    {
        m_night.write(u"Do NOT delete"_s);
        settle();
        QCOMPARE(m_day.note(), u"Do NOT delete"_s);
        QCOMPARE(m_day.view({}).authorOf(m_day.rows, {GroupBy().id(), "timeout", queue}), u"night"_s);
        std::erase_if(m_day.rows, [](const DecisionRow &row) { return row.kind == DecisionRow::noteKind; });
        settle();
        QCOMPARE(m_night.note(), QString());
    }

    void aConflictKeepsBothAndOurWait_data()
    {
        QTest::addColumn<bool>("keepsOurs");
        QTest::newRow("ours") << true;
        QTest::newRow("theirs") << false;
    }

    void aConflictKeepsBothAndOurWait()
    {
        QFETCH(bool, keepsOurs);
        m_night.decide(m_night.deletion());
        m_night.sync(m_log);
        m_day.decide({.cause = u"timeout"_s, .label = u"release"_s});
        settle();
        for (const Member *each : {&m_day, &m_night}) {
            QCOMPARE(each->decisions().size(), 2U);
            QCOMPARE(each->decisions().front().kind, Decision::Kind::Wait);
        }
        const auto conflicts = m_day.view({}).conflicts(m_day.rows);
        QCOMPARE(conflicts.size(), 1U);
        QCOMPARE(conflicts.front().who, u"night"_s);

        m_day.view({}).resolve(m_day.rows, conflicts.front().topic, keepsOurs);
        settle();
        for (const Member *each : {&m_day, &m_night}) {
            QCOMPARE(each->decisions().size(), 1U);
            QCOMPARE(each->decisions().front().kind, keepsOurs ? Decision::Kind::Wait : Decision::Kind::Delete);
            QVERIFY(each->view({}).conflicts(each->rows).empty());
        }
    }

    //! Each text that somebody had when they exchanged reaches the team, or is kept in a conflict.
    void noEditIsLost()
    {
        QRandomGenerator random(97);
        for (int step = 0; step < 300; ++step) {
            Member &member = random.bounded(2) == 0 ? m_day : m_night;
            if (random.bounded(2) == 0) {
                member.write(u"note %1."_s.arg(step));
                continue;
            }
            const QString text = member.note();
            member.sync(m_log);
            const auto conflicts = member.view({}).conflicts(member.rows);
            QVERIFY(textOf(m_log).contains(text.toUtf8()) || conflicts.at(0).ours.at(0).note().text == text);
            for (const TeamConflict &conflict : conflicts)
                member.view({}).resolve(member.rows, conflict.topic, random.bounded(2) == 0);
        }
        settle();
        QCOMPARE(m_day.note(), m_night.note());
    }

    void aSecondConflictShowsOurLatestEdit()
    {
        for (const QString &round : {u"1"_s, u"2"_s}) {
            m_night.write("night "_L1 + round);
            m_night.sync(m_log);
            m_day.write("day "_L1 + round);
            m_day.sync(m_log);
        }
        QCOMPARE(m_day.note(), u"night 2"_s);
        QCOMPARE(m_day.view({}).conflicts(m_day.rows).at(0).ours.at(0).note().text, u"day 2"_s);
    }

private:
    void settle()
    {
        for (int round = 0; round < 3; ++round) {
            m_night.sync(m_log);
            m_day.sync(m_log);
        }
        QVERIFY(!m_night.sync(m_log) && !m_day.sync(m_log));
    }

    Log m_log;
    Member m_day;
    Member m_night;
};

QTEST_GUILESS_MAIN(SharedDecisionsTest)
#include "tst_shareddecisions.moc"
