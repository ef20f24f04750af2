// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Messages that would do harm are left out by every command, until the user allows it.

#include "app/command/redrivefixture.h"

#include <QJsonArray>
#include <QStandardPaths>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::Ended;

class CommandHarmsTest : public QObject, public test::CommandRedriveFixture
{
    Q_OBJECT

    [[nodiscard]] Ended command(const QString &line) const
    {
        return m_program->run(line.split(u' ').replaceInStrings(u"PLAN"_s, m_plan) << u"--json"_s);
    }

    void add(const QString &id, const QString &order, const QString &error, const QString &group = u"g"_s)
    {
        m_broker->addDeadLetter(u"refunds"_s, order, group, id,
                                uR"({"orderId":"%1","step":"%2"})"_s.arg(order, id).toUtf8(), error);
    }

    //! It reads the queue, and has failed only a message of its own.
    void addGroup(const QString &name) { add(name, u"ORD-"_s + name, u"no template"_s, name); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void init()
    {
        serve({.profile = practice::Profile::Raft27});
        m_program->save({{.id = u"id"_s, .name = u"shop"_s, .kind = u"queen"_s, .url = m_broker->url()}});
        add(u"first"_s, u"ORD-1"_s, u"unavailable"_s);
        add(u"second"_s, u"ORD-2"_s, u"unavailable"_s);
    }

    void theHarmlessMessagesGo_data()
    {
        QTest::addColumn<QString>("redrive");
        QTest::newRow("queue") << u"redrive --queue refunds --filter error:unavailable"_s;
        QTest::newRow("plan") << u"redrive PLAN"_s;
    }
    void theHarmlessMessagesGo()
    {
        QFETCH(const QString, redrive);
        add(u"created"_s, u"ORD-3"_s, u"unknown product"_s);
        add(u"paid"_s, u"ORD-3"_s, u"unavailable"_s);
        QCOMPARE(command(u"plan refunds PLAN --filter error:unavailable"_s).code, 0);
        for (const QString &mode : {u" --dry-run"_s, u" --run"_s}) {
            const Ended ended = command(redrive + mode);
            QCOMPARE(ended.code, 6);
            QCOMPARE(sumOf(ended)["done"_L1].toInt(), 2);
            QCOMPARE(sumOf(ended)["skipped"_L1].toInt(), 1);
            QVERIFY2(ended.out.contains(R"("outcome":"skipped","code":"overtakes")"), ended.out.constData());
            QVERIFY2(ended.error.contains("--allow overtakes"), ended.error.constData());
        }
        QCOMPARE(messages().size(), 2U);
        QCOMPARE(command(redrive + u" --run"_s).code, 5);
        QCOMPARE(command(redrive + u" --run --allow overtake"_s).code, 2);
        QCOMPARE(command(redrive + u" --run --allow all-groups"_s).code, 5);
        QCOMPARE(m_broker->deadLetters(), 2);
        QCOMPARE(sumOf(command(redrive + u" --run --allow overtakes"_s))["done"_L1].toInt(), 1);
        QCOMPARE(m_broker->deadLetters(), 1);
    }

    void aDeleteKeepsTheValidMessagesOfABatch()
    {
        const QString error
            = u"1 validation error for Order\nqty\n  Input should be a valid integer [type=int_type, input_value='6', input_type=str]"_s;
        for (const QByteArray qty : {"1", R"("6")", "3"})
            m_broker->addDeadLetter(u"refunds"_s, u"p"_s, u"g"_s, QString::fromLatin1(qty.toHex()),
                                    R"({"qty":)" + qty + '}', error);
        const QString remove = u"redrive --queue refunds --filter error:validation --action delete --reason x --run"_s;
        const Ended ended = command(remove);
        QCOMPARE(ended.code, 6);
        QCOMPARE(ended.out.count(R"("outcome":"skipped","code":"looks-valid")"), 2);
        QCOMPARE(m_broker->deadLetters(), 4);
        QCOMPARE(command(remove + u" --allow looks-valid"_s).code, 0);
        QCOMPARE(m_broker->deadLetters(), 2);
    }

    void aReplayOvertakesNoMessageThatIsRefused()
    {
        m_broker->setBodyBudget(1);
        add(u"created"_s, u"ORD-3"_s, u"unavailable"_s);
        m_broker->setBodyBudget(0);
        add(u"shipped"_s, u"ORD-3"_s, u"unavailable"_s);
        const Ended ended = command(u"redrive --queue refunds --action replay --run"_s);
        QVERIFY2(ended.out.contains(R"("outcome":"skipped","code":"overtakes")"), ended.out.constData());
        QCOMPARE(messages().size(), 2U);
    }

    void anAnswerIsAskedOnceForEachGroup()
    {
        addGroup(u"mail"_s);
        const QString redrive = u"redrive --queue refunds --group g --limit 1 --run"_s;
        const Ended asked = command(redrive);
        QCOMPARE(asked.code, 5);
        QVERIFY2(asked.error.contains("mark refunds --tolerates-repeats mail"), asked.error.constData());
        QVERIFY(messages().empty());
        QCOMPARE(command(u"mark refudns --tolerates-repeats mail"_s).code, 10);
        QCOMPARE(command(u"mark refunds --tolerates-repeats mail"_s).code, 0);
        QCOMPARE(command(redrive).code, 0);

        addGroup(u"search"_s);
        QCOMPARE(command(redrive).code, 5);
        QCOMPARE(messages().size(), 1U);
        const auto answers = [this](const QString &option) {
            return object(command(u"mark refunds "_s + option).out)["answers"_L1].toArray().size();
        };
        QCOMPARE(answers(u"--tolerates-repeats search"_s), 2);
        QCOMPARE(answers(u"--show-answers"_s), 2);
        QCOMPARE(answers(u"--forget-answers"_s), 0);
        QCOMPARE(command(redrive).code, 5);
    }

    void onlyARememberedDecisionKeepsItsAnswer()
    {
        addGroup(u"mail"_s);
        QCOMPARE(command(u"redrive --queue refunds --id first --allow all-groups --run"_s).code, 0);
        QCOMPARE(command(u"redrive --queue refunds --group g --run"_s).code, 5);
        QCOMPARE(command(u"redrive --queue refunds --group g --allow all-groups --remember --run"_s).code, 0);
        add(u"third"_s, u"ORD-3"_s, u"unavailable"_s);
        QCOMPARE(command(u"redrive --decided --run"_s).code, 0);
        QCOMPARE(messages().size(), 3U);
    }

    void aResumedRunLeavesOutNewHarms()
    {
        add(u"third"_s, u"ORD-3"_s, u"unavailable"_s);
        // Nobody consumes the canary, so the run pauses.
        const Ended paused = command(u"redrive --queue refunds --canary 1 --canary-wait 0 --retry-time 0 --run"_s);
        const int waiting = sumOf(paused)["not-started"_L1].toInt();
        QVERIFY2(waiting > 0, paused.out.constData());
        addGroup(u"mail"_s);
        QCOMPARE(command(u"resume 1 --canary 0"_s).code, 5);
        QCOMPARE(std::ssize(messages()), 3 - waiting);
        QCOMPARE(sumOf(command(u"resume 1 --canary 0 --allow all-groups"_s))["not-started"_L1].toInt(-1), 0);
        QCOMPARE(messages().size(), 3U);
    }
};

QTEST_GUILESS_MAIN(CommandHarmsTest)
#include "tst_commandharms.moc"
