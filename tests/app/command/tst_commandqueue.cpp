// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrivefixture.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;
using namespace dlo;

//! `redrive --queue` in a script, and names in place of IDs. tst_terminal.py has the question.
class TestCommandQueue : public QObject, test::CommandRedriveFixture
{
    Q_OBJECT

    static inline const QString notNumber = u"1 validation error for Order\nqty\n  Input should be a valid integer "
                                            "[type=int_type, input_value='2', input_type=str]"_s;
    static inline const QString notBoolean = u"1 validation error for Order\ngift\n  Input should be a valid boolean "
                                             "[type=bool_type, input_value='true', input_type=str]"_s;

    [[nodiscard]] test::Ended direct(const QStringList &options) const
    {
        return run(QStringList{u"redrive"_s, u"--queue"_s, u"refunds"_s, u"--json"_s} + options);
    }
    [[nodiscard]] qsizetype depth() const { return run({u"list"_s, u"refunds"_s, u"--json"_s}).lines().size(); }
    [[nodiscard]] QByteArrayList payloads() const
    {
        QByteArrayList all;
        for (const auto &message : messages())
            all += QJsonDocument::fromJson(message.payload).toJson(QJsonDocument::Compact);
        return all;
    }
    void add(const QString &id, const QByteArray &payload, const QString &error, const QString &group = u"g"_s)
    {
        m_broker->addDeadLetter(u"refunds"_s, u"p"_s, group, id, payload, error);
    }
    //! Two causes with a fix each, in turn, and a timeout.
    void addRepairable()
    {
        add(u"t1"_s, R"({"orderId":"ORD-1","qty":"2","gift":false})", notNumber);
        add(u"t2"_s, R"({"orderId":"ORD-2","qty":1,"gift":"true"})", notBoolean);
        add(u"t3"_s, R"({"orderId":"ORD-3","qty":"5","gift":false})", notNumber);
        add(u"t4"_s, R"({"orderId":"ORD-4","qty":1,"gift":false})", u"Read timed out"_s);
    }

private Q_SLOTS:
    void init() { serve(); }

    void replaysWhatTheFilterSelects()
    {
        bury(5);
        const QStringList filter{u"--filter"_s, u"/n < 3"_s};
        QCOMPARE(direct(filter).code, 2);
        const auto tried = direct(filter + QStringList{u"--dry-run"_s});
        QCOMPARE(tried.code, 0);
        QCOMPARE(sumOf(tried)["done"_L1].toInt(), 3);
        QCOMPARE(depth(), 5);

        const auto sent = direct(filter + QStringList{u"--run"_s});
        QCOMPARE(sent.code, 0);
        QCOMPARE(object(sent.lines().constFirst())["action"_L1].toString(), u"replay"_s);
        QCOMPARE(different(), 3);
        QCOMPARE(depth(), 2);
        QCOMPARE(m_program->run({u"runs"_s, u"--json"_s}).lines().size(), 1);

        const auto again = direct(filter + QStringList{u"--run"_s});
        QCOMPARE(again.code, 0);
        QCOMPARE(sumOf(again)["matched"_L1].toInt(-1), 0);
        QCOMPARE(m_program->run({u"runs"_s, u"--json"_s}).lines().size(), 1);
    }

    void warnsAsTheDryRunOfAPlanDoes_data()
    {
        QTest::addColumn<practice::Profile>("profile");
        QTest::newRow("1.3") << practice::Profile::Pg13;
        QTest::newRow("1.6") << practice::Profile::Pg16;
    }
    void warnsAsTheDryRunOfAPlanDoes()
    {
        QFETCH(const practice::Profile, profile);
        serve({.profile = profile});
        add(u"a"_s, R"({"n":1})", u"broken"_s);
        add(u"b"_s, R"({"n":2})", u"late"_s);
        add(u"b"_s, R"({"n":2})", u"broken"_s, u"audit"_s);
        const auto warnings = [](const test::Ended &ended) {
            QStringList texts;
            for (const auto &finding : object(ended.lines().constLast())["preflight"_L1]["findings"_L1].toArray()) {
                if (finding["level"_L1] != "info"_L1)
                    texts += finding["text"_L1].toString();
            }
            return texts;
        };
        const QStringList late{u"--filter"_s, u"error:late"_s};
        QCOMPARE(plan(u"republish"_s, late).code, 0);
        const QStringList planned = warnings(run({u"redrive"_s, m_plan, u"--dry-run"_s, u"--json"_s}));
        QVERIFY(!planned.isEmpty());
        QCOMPARE(warnings(direct(late + QStringList{u"--action=republish"_s, u"--dry-run"_s})), planned);
    }

    void suggestedFixesOfSeveralCausesKeepTheOrder()
    {
        addRepairable();
        const auto sent = direct({u"--suggested-fix"_s, u"--run"_s});
        QVERIFY2(sent.code == 0, sent.error.constData());
        QVERIFY(sent.error.contains(R"({"suggestedFix":{"withFix":3,"withoutFix":1}})"));
        QCOMPARE(
            payloads(),
            (QByteArrayList{R"({"gift":false,"orderId":"ORD-1","qty":2})", R"({"gift":true,"orderId":"ORD-2","qty":1})",
                            R"({"gift":false,"orderId":"ORD-3","qty":5})"}));
        QCOMPARE(depth(), 1);
        QCOMPARE(sumOf(direct({u"--suggested-fix"_s, u"--run"_s}))["matched"_L1].toInt(-1), 0);
        QCOMPARE(depth(), 1);
    }

    void aMessageGetsTheFixesOfAllItsGroups_data() { warnsAsTheDryRunOfAPlanDoes_data(); }
    void aMessageGetsTheFixesOfAllItsGroups()
    {
        QFETCH(const practice::Profile, profile);
        serve({.profile = profile});
        const QByteArray payload = R"({"qty":"2","gift":"true"})";
        add(u"t"_s, payload, u"The mailbox is full"_s, u"mail"_s);
        add(u"t"_s, payload, notNumber);
        add(u"t"_s, payload, notBoolean, u"audit"_s);
        const auto sent = direct({u"--suggested-fix"_s, u"--run"_s});
        QVERIFY2(sent.error.contains(R"({"suggestedFix":{"withFix":3,"withoutFix":0}})"), sent.error.constData());
        QCOMPARE(payloads(), QByteArrayList{R"({"gift":true,"qty":2})"});
    }

    void aMessageThatItsFixDoesNotRepairIsLeftOut()
    {
        addRepairable();
        const QString notStatus = u"Cannot deserialize value of type `com.shop.Status` from String \"%1\": not one of "
                                  "the values accepted for Enum class: [PAID, SHIPPED]"_s;
        for (int number = 0; number < 10; ++number) {
            const QString status = number == 5 ? u"pending"_s : u"paid"_s;
            add(u"s%1"_s.arg(number), uR"({"orderId":"S-%1","status":"%2"})"_s.arg(number).arg(status).toUtf8(),
                notStatus.arg(status));
        }
        const auto sent = direct({u"--suggested-fix"_s, u"--run"_s});
        QVERIFY2(sent.code == 0, sent.out.constData());
        QVERIFY2(sent.error.contains(R"("matched":12,"ofCause":13)"), sent.error.constData());
        QCOMPARE(messages().size(), 12U);
        QCOMPARE(depth(), 2);
    }

    void theLimitCountsMessagesThatHaveAFix()
    {
        add(u"t0"_s, R"({"orderId":"ORD-0","qty":1,"gift":false})", u"Read timed out"_s);
        addRepairable();
        QCOMPARE(direct({u"--suggested-fix"_s, u"--filter=not error:gift"_s, u"--limit=1"_s, u"--run"_s}).code, 0);
        QCOMPARE(payloads(), QByteArrayList{R"({"gift":false,"orderId":"ORD-1","qty":2})"});
    }

    void onQueen015OriginalsAreKeptByDefault()
    {
        serve({.profile = practice::Profile::Cpp015});
        bury(4);
        const auto oldest = [](const QString &filter) { return QStringList{u"--filter"_s, filter}; };
        QCOMPARE(direct(oldest(u"/n < 2"_s) + QStringList{u"--action=republish"_s, u"--run"_s}).code, 0);
        QCOMPARE(depth(), 4);
        QCOMPARE(direct(oldest(u"/n = 2"_s) + QStringList{u"--delete-original"_s, u"--run"_s}).code, 0);
        QCOMPARE(depth(), 3);
        QCOMPARE(plan(u"republish"_s, oldest(u"/n = 3"_s)).code, 0);
        QCOMPARE(redrive().code, 0);
        QCOMPARE(depth(), 3);
        QCOMPARE(direct({u"--action=delete"_s, u"--reason=test"_s, u"--run"_s}).code, 5);
        QCOMPARE(depth(), 3);
    }

    void productionStaysLocked()
    {
        bury(2);
        ConnectionProfile profile;
        profile.id = profile.name = u"shop"_s;
        profile.url = m_broker->url();
        profile.environment = Environment::Production;
        m_program->save({profile});
        m_url.clear();
        QCOMPARE(direct({u"--run"_s}).code, 5);
        QCOMPARE(direct({u"--dry-run"_s}).code, 0);
        QCOMPARE(depth(), 2);
        QCOMPARE(direct({u"--run"_s, u"--unlock=shop"_s}).code, 0);
        QCOMPARE(depth(), 0);
    }

    void aStoppedRunIsResumed()
    {
        bury(6);
        const auto process
            = m_program->start(QStringList{u"redrive"_s, u"--queue=refunds"_s, u"--run"_s, u"--rate=0.1"_s} + m_url);
        QTRY_COMPARE_WITH_TIMEOUT(messages().size(), 1U, 30'000);
        process->terminate();
        QCOMPARE(test::Program::ended(*process).code, 143);
        QCOMPARE(run({u"resume"_s, u"1"_s, u"--rate=0"_s}).code, 0);
        QCOMPARE(messages().size(), 6U);
        QCOMPARE(different(), 6);
    }

    void mistakes_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::addColumn<int>("code");
        QTest::addColumn<QByteArray>("says");
        const auto row = [](const char *words, int code, const QByteArray &says) {
            QTest::newRow(words) << QString::fromLatin1(words).split(u' ') << code << says;
        };
        row("refunds", 2, "redrive --queue refunds");
        row("refunds --run", 8, "redrive --queue refunds");
        row("refunds --run --filter x", 2, "redrive --queue refunds");
        row("a.jsonl --run --limit 1", 2, "--limit requires --queue");
        row("a.jsonl --queue refunds --run", 2, "Usage");
        row("--queue= --run", 2, "--queue must be");
        row("--queue refunds --run --id=", 2, "--id is empty");
        row("--queue refunds --run --group=", 2, "--group is empty");
        row("--queue refunds --run --to-queue=", 2, "--to-queue is empty");
        row("--queue refunds --json", 2, "With --json");
        row("--queue refunds --run --dry-run", 2, "either");
        row("--queue refunds --run --suggested-fix --action replay", 2, "requires --action republish");
        row("--queue refunds --run --suggested-fix --fix x", 2, "cannot be combined");
        row("--queue refnuds --run", 10, "refnuds");
    }
    void mistakes()
    {
        QFETCH(const QStringList, words);
        QFETCH(const int, code);
        QFETCH(const QByteArray, says);
        bury(2);
        const auto ended = run(QStringList{u"redrive"_s} + words);
        QCOMPARE(ended.code, code);
        QVERIFY2(ended.error.contains(says), ended.error.constData());
        QVERIFY(messages().empty());
    }

    void manyMessagesArePacedByDefault()
    {
        const auto isPaced = [this](const QStringList &options) {
            return run(QStringList{u"plan"_s, u"refunds"_s, u"-"_s} + options).out.contains(R"("paced":true)");
        };
        bury(21);
        QVERIFY(isPaced({}));
        QVERIFY(isPaced({u"--action=republish"_s}));
        QVERIFY(!isPaced({u"--filter=/n < 20"_s}));
        QVERIFY(!isPaced({u"--failure-limit=0"_s}));
        QCOMPARE(direct({u"--run"_s, u"--unpaced"_s, u"--retry-for=1h"_s}).code, 2);
        QCOMPARE(direct({u"--run"_s, u"--retry-for=8d"_s}).code, 2);
        QVERIFY(messages().empty());
        QCOMPARE(direct({u"--run"_s, u"--unpaced"_s}).code, 0);
        QCOMPARE(different(), 21);
    }

    void aUniqueNameStandsForAnId()
    {
        addRepairable();
        for (int number = 5; number < 30; ++number)
            add(u"t%1"_s.arg(number), R"({"orderId":"ORD-)" + QByteArray::number(number) + R"("})", u"late"_s);
        add(u"again"_s, R"({"orderId":"ORD-3","qty":9})", u"late"_s);
        add(u"ORD-2"_s, R"({"orderId":"ORD-99"})", u"late"_s);
        const auto shown = [this](const QString &name) { return run({u"show"_s, u"refunds"_s, name, u"--json"_s}); };
        QCOMPARE(object(shown(u"ORD-1"_s).out)["transactionId"_L1].toString(), u"t1"_s);
        QCOMPARE(object(shown(u"ORD-2"_s).out)["transactionId"_L1].toString(), u"ORD-2"_s); // an ID wins
        for (const auto &ended : {shown(u"ORD-3"_s), direct({u"--id=ORD-3"_s, u"--run"_s})}) {
            QCOMPARE(ended.code, 10);
            QVERIFY2(ended.error.contains(R"("code":"ambiguous")"), ended.error.constData());
        }
        QCOMPARE(direct({u"--id=ORD-4"_s, u"--id=ORD-77"_s, u"--run"_s}).code, 10);
        QVERIFY(messages().empty());
        QCOMPARE(direct({u"--id=ORD-5"_s, u"--id=t6"_s, u"--id=ORD-6"_s, u"--run"_s}).code, 0);
        QCOMPARE(payloads(), (QByteArrayList{R"({"orderId":"ORD-5"})", R"({"orderId":"ORD-6"})"}));
    }
};

QTEST_GUILESS_MAIN(TestCommandQueue)
#include "tst_commandqueue.moc"
