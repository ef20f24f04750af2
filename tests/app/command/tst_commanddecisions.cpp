// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "app/command/redrivefixture.h"

#include <QJsonArray>
#include <QStandardPaths>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::Ended;

//! redrive --remember, redrive --decided and check --ignore-decided.
class TestCommandDecisions : public QObject, test::CommandRedriveFixture
{
    Q_OBJECT

    int m_number = 0;

    //! Each in a partition of its own, unless one is named.
    void fail(int count, const QByteArray &members, const QString &error, const QString &partition = {})
    {
        for (int i = 0; i < count; ++i) {
            const QString id = u"letter-%1"_s.arg(++m_number);
            m_broker->addDeadLetter(u"refunds"_s, partition.isEmpty() ? id : partition, u"g"_s, {},
                                    "{\"n\":" + QByteArray::number(m_number) + ',' + members + '}', error);
        }
    }
    void night()
    {
        fail(3, R"("type":"ping")", u"not supported"_s);
        fail(2, R"("type":"order.paid")", u"gateway timed out"_s);
    }
    [[nodiscard]] Ended remember(const QStringList &options) const
    {
        return run(QStringList{u"redrive"_s, u"--queue=refunds"_s, u"--remember"_s, u"--run"_s, u"--json"_s} + options);
    }
    void decide()
    {
        night();
        const Ended deleted
            = remember({u"--filter=error:supported"_s, u"--action=delete"_s, u"--reason=health checks"_s});
        QVERIFY2(deleted.code == 0, deleted.error.constData());
        QCOMPARE(remember({}).code, 0);
        QCOMPARE(left(), 0);
    }
    //! For two deletes, two fixes and a replay. Their alphabetical order is not the order of the messages.
    void failMixed(const QString &partition)
    {
        for (const QString &error :
             {u"not supported"_s, u"zone is missing"_s, u"gateway timed out"_s, u"only a test"_s, u"bad version"_s})
            fail(1, R"("type":"order")", error, partition);
    }
    void decideMixed()
    {
        failMixed({});
        failMixed({}); // so that "n" is no condition
        QCOMPARE(remember({u"--filter=error:supported"_s, u"--action=delete"_s, u"--reason=health checks"_s}).code, 0);
        QCOMPARE(remember({u"--filter=error:test"_s, u"--action=delete"_s, u"--reason=test data"_s}).code, 0);
        for (const QString &member : {u"zone"_s, u"version"_s}) {
            QFile patch(m_program->path(member));
            QVERIFY(patch.open(QIODevice::WriteOnly) && patch.write("{\"" + member.toUtf8() + "\":1}") > 0
                    && patch.flush());
            QCOMPARE(remember({u"--filter=error:"_s + member, u"--merge-patch"_s, patch.fileName()}).code, 0);
        }
        QCOMPARE(remember({}).code, 0);
    }
    [[nodiscard]] static QByteArrayList mixedResults()
    {
        return {R"({"n":12,"type":"order","zone":1})", R"({"n":13,"type":"order"})",
                R"({"n":15,"type":"order","version":1})"};
    }
    [[nodiscard]] QByteArrayList sentAfter(qsizetype count) const
    {
        QByteArrayList payloads;
        for (const auto &message : messages())
            payloads += message.payload;
        return payloads.mid(count);
    }
    [[nodiscard]] QByteArrayList runs() const
    {
        return m_program->run({u"runs"_s, u"--json"_s}).lines();
    } //!< newest first
    [[nodiscard]] Ended decided(const QString &mode = u"--run"_s) const
    {
        return run({u"redrive"_s, u"--decided"_s, u"--json"_s, mode});
    }
    [[nodiscard]] static QJsonObject totals(const Ended &ended)
    {
        return object(ended.lines().constLast())["decisions"_L1].toObject();
    }
    [[nodiscard]] int checked() const
    {
        return run({u"check"_s, u"refunds"_s, u"--critical=0"_s, u"--ignore-decided"_s}).code;
    }
    [[nodiscard]] QString dataFolder() const { return QFileInfo(m_program->journalFile()).path(); }
    //! The one that has all decisions.
    [[nodiscard]] DecisionScope scope() const
    {
        return {.broker = DecisionTable(dataFolder()).read().value().rows.at(0).scope};
    }
    [[nodiscard]] int left() const { return m_broker->deadLetters(u"refunds"_s); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_number = 0;
        serve();
    }
    void cleanup()
    {
        m_program.reset();
        m_broker.reset();
    }

    void tomorrowIsOneCommand()
    {
        decide();
        night();
        fail(1, R"("type":"order.refunded")", u"not supported"_s);
        fail(1, R"("type":"order.paid")", u"out of stock"_s);
        QCOMPARE(decided(u"--dry-run"_s).code, 6);
        QCOMPARE(left(), 7);

        const Ended ended = decided();
        QVERIFY2(ended.code == 6, ended.error.constData());
        QCOMPARE(totals(ended),
                 (QJsonObject{{"decided"_L1, 5}, {"leftOut"_L1, 0}, {"waiting"_L1, 0}, {"undecided"_L1, 2}}));
        QVERIFY(ended.error.contains("needs-decision"));
        QCOMPARE(left(), 2);
        QVERIFY(std::ranges::any_of(m_broker->deadPayloads(u"refunds"_s),
                                    [](const QByteArray &each) { return each.contains("refunded"); }));
        QCOMPARE(messages().size(), 4U);
        QCOMPARE(different(), 4);
        QCOMPARE(decided().code, 6);
        QCOMPARE(messages().size(), 4U);
    }

    void conditionsAreListedAndCanBeRemoved()
    {
        fail(2, R"("tenant":"test","version":1)", u"not supported"_s);
        const QStringList deleting{u"--action=delete"_s, u"--reason=tests"_s};
        QCOMPARE(remember(deleting + QStringList{u"--without-condition=/tenat"_s}).code, 2);
        QCOMPARE(left(), 2);
        const Ended ended = remember(deleting + QStringList{u"--without-condition=/tenant"_s});
        QVERIFY2(ended.error.contains(R"("conditions":[[{"name":"/version","text":"/version = 1"},{"name":"fields")"),
                 ended.error.constData());
        fail(2, R"("tenant":"demo","version":1)", u"not supported"_s);
        fail(1, R"("tenant":"test","version":3)", u"not supported"_s);
        QCOMPARE(totals(decided())["decided"_L1].toInt(), 2);
        QCOMPARE(left(), 1);
    }

    void oneRunKeepsTheOrderAcrossCauses()
    {
        decideMixed();
        failMixed(u"customer-7"_s);
        const Ended tried = decided(u"--dry-run"_s);
        QVERIFY2(tried.code == 0, tried.out.constData());
        const qsizetype runsBefore = runs().size();
        const Ended ended = decided();
        QVERIFY2(ended.code == 0, ended.error.constData());
        QCOMPARE(ended.out.count(R"({"decided":{)"), 5);
        QCOMPARE(left(), 0);
        QCOMPARE(sentAfter(6), mixedResults());
        QCOMPARE(runs().size(), runsBefore + 2);

        const QByteArray journal = m_program->run({u"journal"_s, u"--json"_s}).out;
        QCOMPARE(journal.count(R"("health checks")"), 3);
        QCOMPARE(journal.count(R"("test data")"), 3);
    }

    void aReplayStaysOneWhereTheOrderAllowsIt()
    {
        decideMixed();
        failMixed({});
        QCOMPARE(decided().code, 0);
        QStringList actions;
        for (const QByteArray &line : runs().first(3))
            actions += object(line)["action"_L1].toString();
        actions.sort();
        QCOMPARE(actions, (QStringList{u"remove"_s, u"replay"_s, u"republish"_s}));
    }

    void aResumedRunStillFollowsEachDecision()
    {
        decideMixed();
        failMixed(u"customer-7"_s);
        // Nobody consumes the canary, so the run pauses.
        const Ended paused = run(
            {u"redrive"_s, u"--decided"_s, u"--run"_s, u"--canary=1"_s, u"--canary-wait=0"_s, u"--retry-time=0"_s});
        QVERIFY2(sentAfter(6).size() == 1, paused.error.constData());
        QVERIFY(
            filesWith(R"("followsDecisions":true)").contains(object(runs().constFirst())["planFile"_L1].toString()));
        const int last = object(runs().constFirst())["run"_L1].toInt();
        for (const int id : {last - 1, last}) { // the deletes have paused too
            const Ended resumed = run({u"resume"_s, QString::number(id), u"--canary=0"_s});
            QVERIFY2(resumed.code == 0, resumed.error.constData());
        }
        QCOMPARE(sentAfter(6), mixedResults());
    }

    void eachDecisionHasItsDestination()
    {
        fail(1, R"("v":1)", u"zone is closed"_s);
        fail(1, R"("v":1)", u"gateway timed out"_s);
        QCOMPARE(remember({u"--filter=error:zone"_s, u"--action=republish"_s, u"--to-queue=refunds"_s,
                           u"--to-partition=parked"_s})
                     .code,
                 0);
        QCOMPARE(remember({u"--action=republish"_s}).code, 0);
        fail(1, R"("v":1)", u"zone is closed"_s, u"own"_s);
        fail(1, R"("v":1)", u"gateway timed out"_s, u"own"_s);
        QCOMPARE(decided().code, 0);
        QMap<int, QString> partitions;
        for (const auto &message : messages())
            partitions[object(message.payload)["n"_L1].toInt()] = message.partition;
        QCOMPARE(partitions.value(3), u"parked"_s);
        QCOMPARE(partitions.value(4), u"own"_s);
    }

    void independentQueuesRunSideBySideAndAreReportedInTurn()
    {
        const auto failIn = [this](const QString &queue) {
            const QString id = u"letter-%1"_s.arg(++m_number);
            m_broker->addDeadLetter(queue, id, u"g"_s, id, "{\"n\":" + QByteArray::number(m_number) + '}', u"down"_s);
        };
        for (const QString &queue : {u"a"_s, u"b"_s, u"c"_s}) {
            failIn(queue);
            QStringList words{u"redrive"_s, u"--queue"_s, queue, u"--remember"_s, u"--run"_s};
            if (queue == u"c")
                words += {u"--action=republish"_s, u"--to-queue=a"_s};
            const Ended remembered = run(words);
            QVERIFY2(remembered.code == 0, remembered.error.constData());
            failIn(queue);
        }
        failIn(u"a"_s); // nobody consumes its canary, so this one waits
        const auto process = m_program->start(
            QStringList{u"redrive"_s, u"--decided"_s, u"--run"_s, u"--json"_s, u"--canary=1"_s, u"--canary-wait=600"_s}
            + m_url);
        QTRY_COMPARE(m_broker->deadLetters(u"b"_s), 0);
        QTRY_COMPARE(m_broker->deadLetters(u"a"_s), 1);
        process->terminate();
        const Ended ended = test::Program::ended(*process);
        QCOMPARE(m_broker->deadLetters(u"c"_s), 1);

        QStringList printed;
        for (const QByteArray &line : ended.lines()) {
            if (const QJsonObject record = object(line); record.contains("decided"_L1))
                printed += record["decided"_L1]["queue"_L1].toString();
            else if (record.contains("sum"_L1))
                printed += QString::number(record["sum"_L1]["matched"_L1].toInt());
        }
        QCOMPARE(printed, (QStringList{u"a"_s, u"2"_s, u"b"_s, u"1"_s}));
    }
    void aDryRunRemembersNothing()
    {
        night();
        QCOMPARE(run({u"redrive"_s, u"--queue=refunds"_s, u"--remember"_s, u"--dry-run"_s}).code, 0);
        QCOMPARE(totals(decided())["decided"_L1].toInt(-1), 0);
        QCOMPARE(left(), 5);
    }

    void messagesWithAWarningAboutOrderAreLeftOut()
    {
        decide();
        fail(1, R"("type":"order.created")", u"out of stock"_s, u"customer-7"_s);
        fail(1, R"("type":"order.paid")", u"gateway timed out"_s, u"customer-7"_s);
        fail(1, R"("type":"order.paid")", u"gateway timed out"_s);
        const Ended ended = decided();
        QCOMPARE(ended.code, 6);
        QCOMPARE(totals(ended)["leftOut"_L1].toInt(), 1);
        QVERIFY2(ended.out.contains(R"("leftOut":{"code":"overtakes")"), ended.out.constData());
        QCOMPARE(left(), 2);
    }

    void whatANightLeavesBehindNeedsADecision()
    {
        decide();
        fail(1, R"("type":"order.paid")", u"gateway timed out"_s);
        QCOMPARE(checked(), 0);
        QCOMPARE(decided().code, 0);
        fail(1, R"("type":"order.created")", u"out of stock"_s, u"customer-7"_s);
        fail(1, R"("type":"order.paid")", u"gateway timed out"_s, u"customer-7"_s);
        QCOMPARE(decided().code, 6); // the payment would overtake its order
        QCOMPARE(run({u"redrive"_s, u"--queue=refunds"_s, u"--filter=error:stock"_s, u"--run"_s}).code, 0);
        QCOMPARE(left(), 1);
        QCOMPARE(checked(), 2);
        QCOMPARE(decided().code, 0); // the next night tries again
        night();
        QCOMPARE(checked(), 0);
    }

    void anUnreadableDecisionBlocksItsCause()
    {
        decide();
        QVERIFY(DecisionTable(dataFolder()).update({[](DecisionRows &rows) {
            for (DecisionRow &row : rows)
                row.body.replace(R"("kind":"delete")", R"("kind":"delete","onlyOnSundays":true)");
        }}));
        night();
        const Ended ended = decided();
        QCOMPARE(ended.code, 6);
        QVERIFY2(ended.error.contains("damaged or from a newer version"), ended.error.constData());
        QCOMPARE(left(), 3);
        QCOMPARE(checked(), 2);
    }

    void aDecisionWithASignatureTermHandsNothingToTheNextOne()
    {
        decide();
        test::loadedStore(dataFolder())->changeDecisions(scope(), u"refunds"_s, [](DecisionsByCause &all) {
            for (Decisions &decisions : all) {
                if (decisions.front().kind != Decision::Kind::Delete)
                    continue;
                Decision filtered = decisions.front();
                filtered.filter = u"signature:other"_s;
                decisions.insert(decisions.begin(), filtered);
            }
        });
        night();
        const Ended ended = decided();
        QCOMPARE(ended.code, 6);
        QVERIFY2(ended.error.contains("decide again with"), ended.error.constData());
        QCOMPARE(left(), 3);
    }

    void theSignatureTermIsRefusedByEverySearch()
    {
        for (const QStringList &words : {QStringList{u"list"_s, u"refunds"_s, u"--filter"_s},
                                         QStringList{u"trash"_s, u"--search"_s}, QStringList{u"find"_s}}) {
            const Ended ended = run(words + QStringList{u"signature:stock"_s});
            QCOMPARE(ended.code, 2);
            QVERIFY2(ended.error.contains("Use \"cause:\""), ended.error.constData());
        }
    }

    void actingAgainstAWaitIsAHarm()
    {
        decide();
        const DecisionScope stored = scope();
        const Decision wait{.cause = u"out of stock"_s, .broker = stored.broker, .label = u"release 4.2"_s};
        const auto store = test::loadedStore(dataFolder());
        store->changeDecisions(stored, u"refunds"_s, [wait](DecisionsByCause &all) { all[wait.cause] = {wait}; });
        store->setNotes(stored, {{{u"signature"_s, "tv2|out of stock", u"refunds"_s}, {.text = u"Do NOT delete"_s}}});
        QVERIFY(test::await(store->sync()));
        fail(2, R"("type":"order.placed")", wait.cause);
        fail(1, R"("type":"ping")", u"not supported"_s);

        const QStringList deleteAll{u"--action=delete"_s, u"--reason=junk"_s};
        const Ended ended = remember(deleteAll);
        QCOMPARE(ended.code, 6);
        const QByteArray said = ended.out + ended.error;
        QVERIFY2(said.contains("wait until release 4.2") && said.contains("Do NOT delete"), said.constData());
        QCOMPARE(left(), 2);
        QCOMPARE(totals(decided())["waiting"_L1].toInt(), 2); // the delete has not replaced the wait
        QCOMPARE(left(), 2);
        QCOMPARE(remember(deleteAll + QStringList{u"--allow=waiting"_s}).code, 0);
        QCOMPARE(left(), 0);
    }

    void anotherBrokerHasNoDecisions()
    {
        decide();
        const auto first = std::move(m_broker);
        auto program = std::move(m_program);
        serve();
        m_program = std::move(program);
        night();
        QCOMPARE(totals(decided())["decided"_L1].toInt(-1), 0);
        QCOMPARE(left(), 5);
    }

    void aRememberedFixIsListedAndPlanned()
    {
        fail(2, R"("v":7)", u"bad version"_s);
        QFile patch(m_program->path(u"patch"_s));
        QVERIFY(patch.open(QIODevice::WriteOnly) && patch.write(R"({"w":2.50})") > 0 && patch.flush());
        QCOMPARE(remember({u"--merge-patch"_s, patch.fileName(), u"--name=Add w"_s}).code, 0);
        QCOMPARE(object(m_program->run({u"fixes"_s, u"--json"_s}).out)["name"_L1].toString(), u"Add w"_s);
        fail(1, R"("v":7)", u"bad version"_s);
        QCOMPARE(run({u"plan"_s, u"refunds"_s, m_plan, u"--fix=Add w"_s}).code, 0);
        QCOMPARE(object(run({u"causes"_s, u"refunds"_s, u"--json"_s}).out)["decisions"_L1][0]["kind"_L1].toString(),
                 u"fix"_s);
        QCOMPARE(decided().code, 0);
        QCOMPARE(messages().size(), 3U);
        QVERIFY2(messages().back().payload.endsWith(R"("w":2.50})"), messages().back().payload.constData());
    }

    void whatCannotBeRememberedIsNotSent()
    {
        fail(2, R"("v":1)", {});
        const Ended ended = remember({u"--action=delete"_s, u"--reason=junk"_s});
        QCOMPARE(ended.code, 5);
        QVERIFY(ended.error.contains("cannot-remember"));
        QCOMPARE(remember({u"--limit=1"_s}).code, 2);
        QCOMPARE(run({u"redrive"_s, u"--decided"_s}).code, 2);
        QCOMPARE(decided(u"--filter=x"_s).code, 2);
        QCOMPARE(left(), 2);
    }

    void checkLeavesOutDecidedCausesOnRequest()
    {
        decide();
        night();
        const QStringList check{u"check"_s, u"refunds"_s, u"--critical=0"_s};
        QCOMPARE(run(check).code, 2);
        QCOMPARE(run(check + QStringList{u"--ignore-decided"_s}).code, 0);
        fail(1, R"("type":"order.refunded")", u"not supported"_s);
        QCOMPARE(run(check + QStringList{u"--ignore-decided"_s}).code, 2);
        const QByteArray metrics = run({u"check"_s, u"refunds"_s, u"--format=prometheus"_s}).out;
        QVERIFY2(metrics.contains("queue=\"refunds\"} 6\n# HELP dlo_undecided"), metrics.constData());
        QVERIFY2(metrics.contains("queue=\"refunds\"} 1\n# HELP dlo_oldest"), metrics.constData());
    }
};

QTEST_GUILESS_MAIN(TestCommandDecisions)
#include "tst_commanddecisions.moc"
#include "support/loadedstore.h"
