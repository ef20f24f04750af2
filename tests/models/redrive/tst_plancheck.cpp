// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/findingtypes.h"
#include "models/redrive/queenworld.h"
#include "redrive/preflight/plancheck.h"
#include "support/fakebroker.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! The rule for what is left out.
class PlanCheckTest : public QObject
{
    Q_OBJECT

    static DeadLetter inPartition(int offset, const QString &partition, const QString &group = u"billing"_s)
    {
        DeadLetter letter = sampleLetter(offset, u"orders"_s, group);
        letter.address.partition = partition;
        letter.address.partitionId = u"id-"_s + partition;
        letter.sequence = QString::number(offset);
        letter.payload = Slice::of("[" + QByteArray::number(offset) + "]");
        return letter;
    }

    static Finding repeatsFor(const QStringList &groups)
    {
        return Finding(finding::allGroups, 1, {u"orders"_s}).concerning(u"orders"_s, groups);
    }

    std::unique_ptr<PlanCheck> check(const RedrivePlan &plan, const QueueAnswers &answers = {})
    {
        auto made = std::make_unique<PlanCheck>(plan, answers, [this](RedrivePlan pass, QObject *parent) {
            auto *preflight = new Preflight(std::move(pass), m_who.origin, m_who.journal, parent);
            preflight->setBroker(&m_broker);
            return preflight;
        });
        QCoro::waitFor(made->runToEnd());
        return made;
    }

    Operator m_who;
    FakeBroker m_broker;

private Q_SLOTS:
    void onlyAHarmLeavesOutByItself()
    {
        const Finding harm = Finding::about(finding::overtakes, {0});
        const Finding advice = Finding::about(finding::changesNothing, {0});
        QVERIFY(leavesOut(harm, {}, {}));
        QVERIFY(leavesOut(harm, {.allowed = {u"all-groups"_s}}, {}));
        QVERIFY(!leavesOut(harm, {.allowed = {harm.code()}}, {}));
        QVERIFY(!leavesOut(Finding(harm).harmsIf(false), {.skipped = {harm.code()}}, {}));
        QVERIFY(!leavesOut(advice, {}, {}));
        QVERIFY(leavesOut(advice, {.skipped = {advice.code()}}, {}));
    }

    void anAnswerCoversOnlyItsQueueAndGroups()
    {
        const QString odd = u"mail\t50%\nü"_s;
        QueueAnswers answers;
        answers.addFor(repeatsFor({odd, u"search"_s}));
        QVERIFY(!leavesOut(repeatsFor({odd}), {}, answers));
        QVERIFY(leavesOut(repeatsFor({odd, u"audit"_s}), {}, answers));
        QVERIFY(leavesOut(repeatsFor({odd}).concerning(u"refunds"_s, {odd}), {}, answers));
        QVERIFY(leavesOut(repeatsFor({}), {}, answers));
        QVERIFY(leavesOut(Finding::about(finding::overtakes, {0}).concerning(u"orders"_s), {}, answers));
    }

    void whatIsLeftOutIsNotOvertakenInTurn()
    {
        // The group of the first message is gone, and the second is behind it.
        const std::vector letters{inPartition(1, u"a"_s, u"gone"_s), inPartition(2, u"a"_s), inPartition(3, u"b"_s)};
        m_broker.setLetters(letters);
        m_broker.setGroups({{.name = u"billing"_s, .queue = u"orders"_s}});
        RedrivePlan plan{.letters = letters, .overrides = {.allowed = {u"all-groups"_s}}, .pace = {.keepOrder = true}};
        const auto checked = check(plan);
        QCOMPARE(checked->state(), PlanCheck::State::Finished);
        QCOMPARE(checked->letters().size(), 1U);
        QCOMPARE(checked->letters().key(0), letters[2].key());
        QCOMPARE(checked->report().ready(), 1);
        QCOMPARE(checked->leftOut().size(), 2U);
        QCOMPARE(checked->leftOut()[0].code(), u"group-missing"_s);
        QCOMPARE(checked->leftOut()[0].rows(), Finding::Rows{0});
        QCOMPARE(checked->leftOut()[1].code(), u"overtakes"_s);
        QCOMPARE(checked->leftOut()[1].rows(), Finding::Rows{1});

        plan.overrides.allowed += u"group-missing"_s;
        const auto allowed = check(plan);
        QCOMPARE(allowed->leftOutCount(), 0);
        QVERIFY(allowed->report().findings.hasHarm(finding::groupMissing));
    }
};

QTEST_GUILESS_MAIN(PlanCheckTest)
#include "tst_plancheck.moc"
