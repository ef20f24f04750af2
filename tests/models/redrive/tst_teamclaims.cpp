// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/findingtypes.h"
#include "redrive/team/teamguard.h"
#include "runnerfixture.h"

#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;
using namespace Qt::StringLiterals;

namespace {

class ScriptedTeam final : public TeamGuard
{
public:
    using TeamGuard::TeamGuard;

    QCoro::Task<Result<void>> refresh() override { co_return {}; }

    QCoro::Task<Result<std::vector<ColleagueClaim>>> claim(Request request) override
    {
        if (isDown)
            co_return fail({.component = Component::TeamDatabase});
        ColleagueClaim found = theirs;
        found.keys &= QSet(request.keys.cbegin(), request.keys.cend());
        if (!found.keys.isEmpty() && !(found.isUnfinished && request.takesOver))
            co_return std::vector{found};
        if (!request.holder.isEmpty()) {
            held[request.holder] += request.keys;
            ++claims;
        }
        co_return std::vector<ColleagueClaim>();
    }

    void release(const QString &holder) override { held.remove(holder); }

    int suspensions() override { return suspended; }

    int suspended = 0;
    ColleagueClaim theirs{u"night-shift"_s, u"laptop"_s};
    QHash<QString, QList<ClaimKey>> held;
    int claims = 0;
    bool isDown = false;

private:
    bool guards(const QString & /*broker*/) override { return true; }
};

} // namespace

class TeamClaimsTest : public QObject, protected RunnerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        setUp(40);
        m_team = new ScriptedTeam(m_journal.get());
    }

    void cleanup() { tearDown(); }

    void aRunClaimsOnceAndReleasesAtItsEnd()
    {
        make();
        qsizetype mostHeld = 0;
        connect(m_runner.get(), &RedriveRunner::progressed, this, [&] {
            for (const auto &keys : std::as_const(m_team->held))
                mostHeld = std::max(mostHeld, keys.size());
        });
        QVERIFY(runs());
        QCOMPARE(count(RowState::Done), 40);
        QCOMPARE(m_team->claims, 1);
        QCOMPARE(mostHeld, 40);
        QTRY_VERIFY(m_team->held.isEmpty());
    }

    void aClaimStopsTheRunBeforeItsFirstMessage()
    {
        m_team->theirs.keys = {ClaimKey::of(m_plan.letters.key(39))};
        make().start();
        QVERIFY(reaches(RedriveRunner::State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::ClaimedByColleague);
        QCOMPARE(count(RowState::NotStarted), 40);
        QCOMPARE(m_broker->replays.count(), 0);

        m_team->theirs.keys.clear();
        m_runner->resume();
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(m_broker->replays.count(), 40);
    }

    void aPausedRunReleasesAllAndClaimsOnlyItsRestAgain()
    {
        m_plan.pace.perSecond = 1;
        makeManual().start();
        QTRY_COMPARE(count(RowState::Done), 1);
        m_runner->pause();
        QVERIFY(reaches(RedriveRunner::State::Paused));
        QTRY_VERIFY(m_team->held.isEmpty());

        for (size_t row = 0; row < m_plan.letters.size(); ++row) {
            if (m_runner->row(qsizetype(row)).state == RowState::Done)
                m_team->theirs.keys += ClaimKey::of(m_plan.letters.key(row));
        }
        m_runner->resume();
        m_clock->advance(std::chrono::seconds(2));
        QTRY_COMPARE(m_team->claims, 2);
        QCOMPARE(m_team->held.cbegin()->size(), 39);
    }

    void aSuspendedRunSendsNothingThatWasTakenOver()
    {
        m_plan.pace.perSecond = 1;
        makeManual().start();
        QTRY_COMPARE(count(RowState::Done), 1);
        ++m_team->suspended;
        m_team->theirs.keys = {ClaimKey::of(m_plan.letters.key(39))};
        QTRY_VERIFY((m_clock->advance(std::chrono::seconds(1)), m_runner->state() == RedriveRunner::State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::ClaimedByColleague);
        QCOMPARE(m_broker->replays.count(), 1);
    }

    void onlyItsOwnOverrideLetsARunPass_data()
    {
        QTest::addColumn<QString>("harm");
        QTest::addColumn<QString>("allowed");
        QTest::addColumn<int>("sent");
        const QStringList harms{u"team-unreachable"_s, u"colleague-unfinished"_s, u"colleague-sending"_s};
        for (const QString &harm : harms) {
            for (const QString &allowed : harms)
                QTest::addRow("%s, %s", qPrintable(harm), qPrintable(allowed))
                    << harm << allowed << (harm == allowed && harm != harms.last() ? 40 : 0);
        }
    }

    void onlyItsOwnOverrideLetsARunPass()
    {
        QFETCH(QString, harm);
        QFETCH(QString, allowed);
        QFETCH(int, sent);
        m_team->isDown = harm == "team-unreachable"_L1;
        m_team->theirs.isUnfinished = harm == "colleague-unfinished"_L1;
        m_team->theirs.keys = {ClaimKey::of(m_plan.letters.key(3))};

        Preflight check(m_plan, origin, *m_journal);
        check.setBroker(m_broker.get());
        check.start();
        QTRY_COMPARE(check.state(), Preflight::State::Finished);
        const auto found = std::ranges::find(check.report().findings, harm, &Finding::code);
        QVERIFY(found != check.report().findings.end() && found->isHarm());
        QCOMPARE(found->rows(), m_team->isDown ? Finding::Rows() : Finding::Rows{3});
        QVERIFY(m_team->held.isEmpty());

        m_plan.overrides.allowed = {allowed};
        make().start();
        QVERIFY(reaches(sent > 0 ? RedriveRunner::State::Finished : RedriveRunner::State::Paused));
        QCOMPARE(m_broker->replays.count(), sent);
    }

    void aSingleActionIsClaimedToo()
    {
        Redriver redriver(origin, *m_journal);
        redriver.setBroker(m_broker.get());
        const auto request = RedriveRequest::replay(m_plan.letters[0], std::nullopt);
        m_team->theirs.keys = {ClaimKey::of(m_plan.letters.key(0))};
        QCOMPARE(await(redriver.execute(request)).code, VerdictCode::ClaimedByColleague);
        QCOMPARE(m_broker->replays.count(), 0);

        m_team->theirs.keys.clear();
        QCOMPARE(await(redriver.execute(request)).outcome, Outcome::Done);
        QCOMPARE(m_team->claims, 1);
        QTRY_VERIFY(m_team->held.isEmpty());
    }

    void theGroupsOfAMessageShareAClaim()
    {
        const LetterKey billing{.rowId = u"1"_s,
                                .queue = u"orders"_s,
                                .partitionId = u"p"_s,
                                .transactionId = u"t"_s,
                                .group = u"billing"_s};
        LetterKey audit = billing;
        audit.rowId = u"2"_s;
        audit.group = u"audit"_s;
        QCOMPARE(ClaimKey::of(audit), ClaimKey::of(billing));
        audit.transactionId = u"u"_s;
        QVERIFY(ClaimKey::of(audit) != ClaimKey::of(billing));
        QVERIFY(ClaimKey::of({.queue = u"orders"_s}).message.isEmpty());
    }

private:
    ScriptedTeam *m_team = nullptr;
};

QTEST_GUILESS_MAIN(TeamClaimsTest)
#include "tst_teamclaims.moc"
