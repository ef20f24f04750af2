// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What plan, the dry run and the run say of their effects, and the options that change them.

#include "app/command/redrivefixture.h"
#include "support/sqsstub.h"

#include <QJsonArray>
#include <QProcess>
#include <QStandardPaths>

#include <sys/stat.h>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::Ended;

class CommandPreflightTest : public QObject, public test::CommandRedriveFixture
{
    Q_OBJECT

    [[nodiscard]] QString patch() const
    {
        QFile file(m_program->path(u"fix.json"_s));
        return file.open(QIODevice::WriteOnly) && file.write(R"({"v":3})") > 0 ? file.fileName() : QString();
    }
    [[nodiscard]] Ended dryRun(const QStringList &options = {}) const
    {
        return run(QStringList{u"redrive"_s, m_plan, u"--dry-run"_s} + options);
    }
    [[nodiscard]] static QStringList warnings(const Ended &ended)
    {
        QStringList codes;
        for (const QByteArray &line : ended.errorLines()) {
            if (const auto warning = object(line)["warning"_L1].toObject(); !warning.isEmpty())
                codes.append(warning["code"_L1].toString());
        }
        return codes;
    }
    [[nodiscard]] static QJsonObject last(const Ended &ended, QLatin1StringView name)
    {
        return object(ended.lines().value(ended.lines().size() - 1))[name].toObject();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void dryRunShowsDestinationAndDiff()
    {
        serve({.profile = practice::Profile::Raft27});
        bury(2);
        QCOMPARE(plan(u"republish"_s, {u"--merge-patch"_s, patch()}).code, 0);
        const Ended text = dryRun();
        QCOMPARE(text.code, 0);
        QVERIFY2(text.out.contains("Destination: refunds (2)"), text.out.constData());
        QVERIFY2(text.out.contains(R"(-   "v": 1.10)") && text.out.contains(R"(+   "v": 3)"), text.out.constData());
        QCOMPARE(text.error, QByteArray());

        const Ended json = dryRun({u"--json"_s});
        QCOMPARE(object(json.lines().front())["to"_L1].toObject()["queue"_L1].toString(), u"refunds"_s);
        const auto preflight = last(json, "preflight"_L1);
        QCOMPARE(preflight["changed"_L1].toInt(), 2);
        QCOMPARE(preflight["samples"_L1][0]["diff"_L1].toArray().size(), 2);
        QVERIFY(messages().empty());
    }

    void planIsReadFromPipe()
    {
        serve();
        bury(2);
        QCOMPARE(plan(u"republish"_s).code, 0);
        const QString pipe = m_program->path(u"pipe"_s);
        QCOMPARE(::mkfifo(qPrintable(pipe), S_IRUSR | S_IWUSR), 0);
        QProcess writer;
        writer.start(u"cp"_s, {m_plan, pipe});
        QCOMPARE(run({u"redrive"_s, pipe, u"--run"_s}).code, 0);
        QVERIFY(writer.waitForFinished());
        QCOMPARE(messages().size(), 2U);
    }

    void newDestinationIsNamedAndImpossibleOneRefused()
    {
        serve();
        bury(1);
        const Ended planned = plan(u"republish"_s, {u"--to-queue"_s, u"refunds "_s, u"--json"_s});
        QCOMPARE(planned.code, 0);
        QCOMPARE(warnings(planned), {u"invalid-destination"_s});
        const Ended refused = redrive();
        QCOMPARE(refused.code, 6);
        QCOMPARE(object(refused.lines().front())["code"_L1].toString(), u"invalid-destination"_s);
        QCOMPARE(m_broker->deadLetters(), 1);

        QCOMPARE(warnings(plan(u"republish"_s, {u"--to-queue"_s, u"refudns"_s, u"--json"_s})),
                 QStringList{u"new-queue"_s});
        QVERIFY(dryRun().error.contains("refudns"));
        QCOMPARE(redrive().code, 5);
        QVERIFY(m_broker->messages(u"refudns"_s).empty());
        const Ended sent = redrive({u"--allow=new-queue"_s});
        QCOMPARE(warnings(sent), QStringList{u"new-queue"_s});
        QCOMPARE(sent.code, 0);
        QCOMPARE(m_broker->messages(u"refudns"_s).size(), 1U);
    }

    void sideEffectsAreLeftOutUnlessAllowed()
    {
        serve();
        bury(3);
        m_broker->addDeadLetter(u"refunds"_s, u"1"_s, u"audit"_s, u"letter-1"_s, R"({"n":1,"v":1.10})", u"broken"_s);
        QCOMPARE(plan(u"remove"_s, {u"--reason"_s, u"test"_s, u"--group"_s, u"g"_s}).code, 0);
        const Ended tried = dryRun({u"--json"_s});
        QCOMPARE(warnings(tried), QStringList{u"side-effects"_s});
        QCOMPARE(tried.code, 6);
        const Ended allowed = dryRun({u"--json"_s, u"--allow=side-effects"_s});
        QCOMPARE(last(allowed, "sideEffects"_L1)["groups"_L1][0]["group"_L1].toString(), u"audit"_s);

        QCOMPARE(redrive({u"--side-effects"_s, u"no"_s}).code, 2);
        QCOMPARE(sumOf(redrive())["skipped"_L1].toInt(), 1);
        QCOMPARE(m_broker->deadLetters(), 2);
        QCOMPARE(redrive({u"--side-effects"_s, u"skip"_s}).code, 5);
        QCOMPARE(last(redrive({u"--side-effects"_s, u"allow"_s}), "sideEffects"_L1)["alsoRemoved"_L1].toInt(), 1);
        QCOMPARE(m_broker->deadLetters(), 0);
        QCOMPARE(object(m_program->run({u"runs"_s, u"--json"_s}).lines().front())["alsoRemoved"_L1].toInt(), 1);
    }

    void orderIsKeptUnlessGivenUp()
    {
        serve();
        bury(8);
        QCOMPARE(plan(u"republish"_s).code, 0);
        QCOMPARE(warnings(dryRun({u"--json"_s})), QStringList());
        QCOMPARE(warnings(dryRun({u"--json"_s, u"--any-order"_s})), QStringList{u"unordered"_s});
        QCOMPARE(dryRun({u"--any-order"_s, u"--keep-order"_s}).code, 2);
    }

    void decryptedPayloadsStayOffTheDisk()
    {
        serve({.profile = practice::Profile::Raft2});
        m_broker = std::make_unique<practice::PracticeBroker>(
            practice::Options{.profile = practice::Profile::Raft2, .consumers = false});
        QVERIFY(m_broker->start());
        m_url = {u"--url"_s, m_broker->url().toString()};
        for (const QString &id : {u"a"_s, u"b"_s}) // the queue "customers" is encrypted
            m_broker->addDeadLetter(u"customers"_s, u"p"_s, u"own"_s, id, R"({"pin":"secret-4711","v":7})",
                                    u"broken"_s);
        const QStringList planning{u"plan"_s, u"customers"_s,   m_plan,       u"--group"_s,
                                   u"own"_s,  u"--overwrite"_s, u"--action"_s};
        QCOMPARE(run(planning + QStringList{u"remove"_s, u"--reason"_s, u"test"_s}).code, 0);
        const Ended deleting = dryRun({u"--json"_s, u"--allow=irreversible"_s});
        QCOMPARE(warnings(deleting), QStringList{u"irreversible"_s});
        QCOMPARE(last(deleting, "preflight"_L1)["irreversible"_L1].toInt(), 2);

        // The plan that was asked for has them; the copy that an interrupted run keeps does not.
        QCOMPARE(
            run(planning
                + QStringList{u"republish"_s, u"--merge-patch"_s, patch(), u"--decrypted"_s, u"--allow=all-groups"_s})
                .code,
            0);
        QVERIFY(!dryRun().out.contains("secret-4711"));
        m_broker->arm(practice::Fault::Gone);
        const Ended paused = redrive();
        QCOMPARE(sumOf(paused)["halt"_L1].toString(), u"second-operator"_s);
        QCOMPARE(last(paused, "sideEffects"_L1)["possibleDuplicates"_L1].toInt(), 1);
        QCOMPARE(filesWith("secret-4711"), QStringList{m_plan});
        QVERIFY(QFile::remove(m_plan));
        const Ended resumed = run({u"resume"_s, u"1"_s, u"--json"_s});
        QCOMPARE(sumOf(resumed)["done"_L1].toInt(), 2);
        QCOMPARE(resumed.code, 6); // one may have arrived twice
        QCOMPARE(m_broker->messages(u"customers"_s).back().payload, R"({"pin":"secret-4711","v":3})");
        QCOMPARE(filesWith("secret-4711"), QStringList());
    }

    //! Also when the connection itself has been bound to the other account since.
    void planIsBoundToItsAccount()
    {
        test::SqsStub stub;
        stub.add(u"orders"_s, u"orders-dlq"_s);
        stub.add(u"orders-dlq"_s);
        stub.put(u"orders-dlq"_s, u"m"_s, u"{}"_s);
        stub.accounts.insert("OTHER", u"444455556666"_s);
        test::Program program;
        const QString file = program.path(u"p.jsonl"_s);
        const auto as = [&](const QString &key, const QStringList &words) {
            program.save({{.id = u"aws"_s,
                           .name = u"aws"_s,
                           .kind = u"sqs"_s,
                           .url = stub.url(),
                           .credentialKind = CredentialKind::AccessKey,
                           .user = key}});
            program.set(u"DLO_USER"_s, key);
            program.set(u"DLO_PASSWORD"_s, u"secret"_s);
            const auto process = program.start(words + QStringList{u"--connection"_s, u"aws"_s});
            const bool ended = QTest::qWaitFor([&] { return process->state() == QProcess::NotRunning; }, 60'000);
            return ended ? test::Program::ended(*process) : Ended();
        };
        QCOMPARE(
            as(u"OWN"_s, {u"plan"_s, u"orders-dlq"_s, file, u"--action"_s, u"push"_s, u"--to-queue"_s, u"orders"_s})
                .code,
            0);
        const Ended refused = as(u"OTHER"_s, {u"redrive"_s, file, u"--run"_s});
        QCOMPARE(refused.code, 5);
        QVERIFY2(refused.error.contains("111122223333") && refused.error.contains("444455556666"),
                 refused.error.constData());
        QCOMPARE(stub.count(u"SendMessage"_s), 0);
        QCOMPARE(as(u"OWN"_s, {u"redrive"_s, file, u"--run"_s}).code, 0);
        QCOMPARE(stub.queue(u"orders"_s).messages.size(), 1U);
    }
};

QTEST_GUILESS_MAIN(CommandPreflightTest)
#include "tst_commandpreflight.moc"
