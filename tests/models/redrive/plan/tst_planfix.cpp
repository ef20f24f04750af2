// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/planreader.h"
#include "redrive/plan/planwriter.h"
#include "redrive/plan/runkeeper.h"

#include "models/redrive/runnerfixture.h"
#include "support/thawed.h"

#include <QDirIterator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

//! A fix in plan files, runs and resumed runs.
class PlanFixTest : public QObject, protected RunnerFixture
{
    Q_OBJECT

    static QByteArray orderFor(int number, const char *customer)
    {
        return "{\"n\":" + QByteArray::number(number) + ", \"customer\":\"" + customer + "\"}";
    }
    //! Four messages, of which the last has another customer.
    SavedPlan planWith(const std::vector<DecoderId> &decoders, Protection protection)
    {
        const auto encoded = [&](const QByteArray &json) { return decoders.empty() ? json : json.toBase64(); };
        refreeze(m_plan.letters, [&](auto &letters) {
            int number = 0;
            for (DeadLetter &letter : letters) {
                ++number;
                letter.payload = Slice::of(encoded(orderFor(number, number < 4 ? "old-secret" : "other")));
                letter.protection = protection;
            }
            m_broker->setLetters(letters);
        });
        const ChangeSpecification fix{.steps
                                      = {step::Set{QStringLiteral("/customer"), "\"new-secret\"", "\"old-secret\""}},
                                      .decoders = decoders,
                                      .decrypted = protection != Protection::Plain};
        return {.head = {.action = RedriveAction::Republish, .change = Change::of(fix).value()},
                .letters = m_plan.letters};
    }
    Result<void> begin(const SavedPlan &plan)
    {
        m_plan = plan.redrivePlan();
        auto *keeper = new RunKeeper(&make(), *m_journal, {.broker = origin.broker});
        return await(keeper->begin(plan));
    }
    //! Closes the run before it has started, and takes it over.
    Result<RunKeeper::Rest> interrupt()
    {
        const qint64 id = m_runner->run();
        m_runner.reset();
        return await(RunKeeper::take(m_journal.get(), id));
    }
    [[nodiscard]] bool isOnDisk(const QByteArray &text) const
    {
        for (QDirIterator files(m_dir->path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            if (file.open(QIODevice::ReadOnly) && file.readAll().contains(text))
                return true;
        }
        return false;
    }

private Q_SLOTS:
    void init() { setUp(4); }
    void cleanup() { tearDown(); }

    void aResumedRunAppliesItThroughDecoders()
    {
        QVERIFY(begin(planWith({DecoderId::Base64}, Protection::Plain)));
        QVERIFY(isOnDisk("old-secret"));
        m_plan = interrupt().value().plan.redrivePlan();
        make();
        QVERIFY(runs());
        QCOMPARE(count(RowState::Done), 3);
        QCOMPARE(count(RowState::Refused), 1);
        QByteArrayList sent;
        for (const auto &[item] : m_broker->pushes.calls())
            sent << QByteArray::fromBase64(item.payload);
        std::ranges::sort(sent);
        QCOMPARE(sent,
                 (QByteArrayList{orderFor(1, "new-secret"), orderFor(2, "new-secret"), orderFor(3, "new-secret")}));
        QCOMPARE(m_broker->lettersThere().size(), size_t(1));
    }

    void theRefusalNamesTheValue()
    {
        const RedrivePlan plan = planWith({}, Protection::Plain).redrivePlan();
        const auto refused = plan.payloadOf(plan.letters[3]);
        QVERIFY(!refused);
        const Refusal why = changeRefusalOf(refused.error()).value_or(Refusal());
        QCOMPARE(why.code, Refusal::Code::TestFailed);
        QCOMPARE(why.pointer, u"/customer"_s);
    }

    void decryptedValuesAreSavedOnlyOnRequest()
    {
        PlanWriting writing{.file = m_dir->filePath(u"fix.plan.jsonl"_s),
                            .plan = planWith({}, Protection::DecryptedByBroker)};
        QCOMPARE(writePlan(writing).error.value_or(Error()).code, u"change-decrypted"_s);
        QVERIFY(!isOnDisk("-secret"));
        writing.decrypted = true;
        QVERIFY(!writePlan(writing).error);
        QVERIFY(openPlan({.file = writing.file}).value().head.change.specification().decrypted);
    }

    void aRunKeepsNoDecryptedValues()
    {
        QVERIFY(begin(planWith({}, Protection::DecryptedByBroker)));
        QVERIFY(!isOnDisk("-secret"));
        QVERIFY(runs());
        QCOMPARE(count(RowState::Done), 3);
        QTRY_COMPARE(await(m_journal->runs())->front().state, RunRecord::State::Ended);
        QVERIFY(!isOnDisk("-secret"));
    }

    void aRunWithDecryptedValuesCanOnlyBeAbandoned()
    {
        QVERIFY(begin(planWith({}, Protection::DecryptedByBroker)));
        const qint64 id = m_runner->run();
        const auto rest = interrupt();
        QCOMPARE(rest ? QString() : rest.error().code.text(), u"run-not-kept"_s);
        QVERIFY(await(RunKeeper::giveUp(m_journal.get(), id)));
    }
};

QTEST_GUILESS_MAIN(PlanFixTest)
#include "tst_planfix.moc"
