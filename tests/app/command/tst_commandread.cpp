// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "app/command/nastytext.h"
#include "app/command/program.h"
#include "practice/practicebroker.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>
#include <QTcpSocket>
#include <QTest>

#include <array>
#include <csignal>
#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace dlo;
using practice::Fault;
using practice::PracticeBroker;
using test::Ended;
using test::isTame;
using test::nasty;
using test::nastyError;
using test::object;
using test::Program;

namespace {

//! KiB; 0 where that is not told.
qint64 peakMemory(qint64 process)
{
    QFile status(u"/proc/%1/status"_s.arg(process));
    if (!status.open(QIODevice::ReadOnly))
        return 0;
    const auto lines = status.readAll().split('\n');
    for (const QByteArray &line : lines) {
        if (line.startsWith("VmHWM:"))
            return line.mid(6).trimmed().split(' ').constFirst().toLongLong();
    }
    return 0;
}

} // namespace

//! The commands that only read, as processes.
class TestCommandRead : public QObject
{
    Q_OBJECT

    std::unique_ptr<PracticeBroker> m_broker;
    std::unique_ptr<Program> m_program;
    QStringList m_url;

    void serve(practice::Options options)
    {
        options.consumers = false;
        m_broker = std::make_unique<PracticeBroker>(options);
        QVERIFY(m_broker->start());
        m_url = {u"--url"_s, m_broker->url().toString()};
    }
    [[nodiscard]] Ended run(const QStringList &words) const { return m_program->run(words + m_url); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_program = std::make_unique<Program>();
        serve({.letters = 40});
    }
    void cleanup()
    {
        m_program.reset();
        m_broker.reset();
    }

    void help()
    {
        const Ended all = m_program->run({u"--help"_s});
        QCOMPARE(all.code, 0);
        for (const auto &word : {"connections", "queues", "list", "show", "export", "journal", "resolve"})
            QVERIFY2(all.out.contains(word), word);
        QVERIFY(m_program->run({u"help"_s, u"exit-codes"_s}).out.contains("143"));
        QVERIFY(m_program->run({u"--help-all"_s}).out.contains("--tour DIR"));
        QVERIFY(m_program->run({u"plan"_s, u"--help-all"_s}).out.contains("--canary-wait DURATION"));
        const Ended one = m_program->run({u"list"_s, u"--help"_s});
        QCOMPARE(one.code, 0);
        QVERIFY2(one.out.startsWith("Usage: dead-letter-office list QUEUE [OPTION"), one.out.constData());
        QCOMPARE(one.error, QByteArray());
    }

    void connections()
    {
        QCOMPARE(m_program->run({u"connections"_s, u"--quiet"_s}).error, QByteArray());
        ConnectionProfile profile;
        profile.id = u"id-1"_s;
        profile.name = u"pay\u202Ements"_s;
        profile.url = QUrl(u"https://queen.example:6632"_s);
        profile.environment = Environment::Production;
        m_program->save({profile});
        const Ended text = m_program->run({u"connections"_s});
        QCOMPARE(text.code, 0);
        QVERIFY2(text.out.contains("production") && text.out.contains("pay⟨U+202E⟩ments"), text.out.constData());
        const Ended json = m_program->run({u"connections"_s, u"--json"_s});
        QCOMPARE(json.lines().size(), 1);
        const auto found = object(json.lines().constFirst());
        QCOMPARE(found["name"_L1].toString(), profile.name);
        QCOMPARE(found["environment"_L1].toString(), u"production"_s);
        QCOMPARE(found["address"_L1].toString(), u"https://queen.example:6632"_s);
    }

    void queues()
    {
        const Ended json = run({u"queues"_s, u"--json"_s});
        QCOMPARE(json.code, 0);
        int dead = 0;
        for (const QByteArray &line : json.lines()) {
            const auto queue = object(line);
            QCOMPARE(queue["deadLetters"_L1].toInt(-1), m_broker->deadLetters(queue["queue"_L1].toString()));
            dead += queue["deadLetters"_L1].toInt();
        }
        QCOMPARE(dead, m_broker->deadLetters());
        const Ended text = run({u"queues"_s});
        QVERIFY2(text.out.contains("orders") && text.out.contains("group billing"), text.out.constData());
    }

    void queuesSince()
    {
        const auto arrived = [this](const QString &option) {
            return object(run({u"queues"_s, u"orders"_s, u"--json"_s, option}).out).value("arrived"_L1);
        };
        QCOMPARE(arrived(u"--since=2001-01-01"_s).toInt(-1), m_broker->deadLetters(u"orders"_s));
        QCOMPARE(arrived(u"--since=2101-01-01"_s).toInt(-1), 0);
        QVERIFY(arrived(u"--quiet"_s).isUndefined());
        QCOMPARE(run({u"queues"_s, u"--since=2 days"_s}).lines().value(0), "DEAD      ARRIVED   PENDING   QUEUE");
        const Ended invalid = run({u"queues"_s, u"--since=the weekend"_s});
        QCOMPARE(invalid.code, 2);
        QVERIFY2(invalid.error.contains("a duration such as 1h30m"), invalid.error.constData());
    }

    void list()
    {
        const int all = m_broker->deadLetters(u"orders"_s);
        const Ended text = run({u"list"_s, u"orders"_s});
        QCOMPARE(text.code, 0);
        QCOMPARE(text.lines().size(), all + 1);
        QCOMPARE(text.error, QByteArray());
        const Ended json = run({u"list"_s, u"orders"_s, u"--json"_s, u"--group"_s, u"billing"_s});
        QCOMPARE(json.lines().size(), m_broker->deadLetters(u"orders"_s, u"billing"_s));
        for (const QByteArray &line : json.lines())
            QCOMPARE(object(line)["group"_L1].toString(), u"billing"_s);
        QCOMPARE(run({u"list"_s, u"orders"_s, u"--json"_s, u"--limit=3"_s}).lines().size(), 3);
        QCOMPARE(run({u"list"_s, u"orders"_s, u"--limit=0"_s}).out, QByteArray());
    }

    void statesAreRefused()
    {
        const Ended ended = run({u"list"_s, u"orders"_s, u"--state=all"_s});
        QCOMPARE(ended.code, 5);
        QVERIFY(ended.out.isEmpty() && ended.error.contains("keeps no handled messages"));
        QCOMPARE(run({u"list"_s, u"orders"_s, u"--since=1h"_s, u"--until=2h"_s}).code, 2);
        QCOMPARE(run({u"reopen"_s, u"orders"_s, u"--all"_s}).code, 5);
    }

    void listSpelledWrong()
    {
        const Ended ended = run({u"list"_s, u"ordrs"_s});
        QCOMPARE(ended.code, 10);
        QVERIFY2(ended.error.contains("no queue \"ordrs\""), ended.error.constData());
        const Ended json = run({u"list"_s, u"ordrs"_s, u"--json"_s});
        QCOMPARE(json.errorLines().size(), 1);
        const auto error = object(json.errorLines().constFirst())["error"_L1].toObject();
        QCOMPARE(error["exitCode"_L1].toInt(), 10);
        QCOMPARE(error["reason"_L1].toString(), u"not-found"_s);
        QCOMPARE(error["code"_L1].toString(), u"no-queue"_s);
    }

    void usage_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::newRow("no queue") << QStringList{u"list"_s};
        QTest::newRow("no such option") << QStringList{u"list"_s, u"orders"_s, u"--all"_s};
        QTest::newRow("no number") << QStringList{u"list"_s, u"orders"_s, u"--limit=ten"_s};
        QTest::newRow("no connection") << QStringList{u"list"_s, u"orders"_s};
        QTest::newRow("unknown connection") << QStringList{u"list"_s, u"orders"_s, u"--connection=x"_s};
        QTest::newRow("secret") << QStringList{u"queues"_s, u"--token=hush-hush"_s};
        QTest::newRow("format") << QStringList{u"export"_s, u"orders"_s, u"-"_s, u"--format=xml"_s};
        QTest::newRow("entries") << QStringList{u"resolve"_s};
        QTest::newRow("entry") << QStringList{u"resolve"_s, u"one"_s};
    }
    void usage()
    {
        QFETCH(QStringList, words);
        const Ended ended = m_program->run(words);
        QCOMPARE(ended.code, 2);
        QCOMPARE(ended.out, QByteArray());
        QCOMPARE(ended.errorLines().size(), 1);
        QVERIFY(!ended.error.contains("hush-hush"));
        const Ended json = m_program->run(words + QStringList{u"--json"_s});
        QCOMPARE(object(json.error)["error"_L1].toObject()["reason"_L1].toString(), u"usage"_s);
    }

    void notReached()
    {
        QTcpSocket taken; // refuses connections, and no other test can listen on its port
        QVERIFY(taken.bind(QHostAddress(QHostAddress::LocalHost)));
        const Ended ended = m_program->run({u"queues"_s, u"--url=http://127.0.0.1:%1"_s.arg(taken.localPort())});
        QCOMPARE(ended.code, 3);
        QCOMPARE(ended.out, QByteArray());
    }

    void noBroker()
    {
        m_broker->arm(Fault::HtmlPage, 0);
        QCOMPARE(run({u"list"_s, u"orders"_s}).code, 3);
    }

    void credentials()
    {
        serve({.auth = true, .letters = 5});
        QCOMPARE(run({u"list"_s, u"orders"_s}).code, 4); // none
        m_program->set(u"DLO_TOKEN"_s, u"practice-unheard-of"_s);
        for (const QStringList &form : {QStringList{}, QStringList{u"--json"_s}}) {
            const Ended wrong = run(QStringList{u"list"_s, u"orders"_s} + form);
            QCOMPARE(wrong.code, 4);
            QVERIFY(!(wrong.out + wrong.error).contains("practice-unheard-of"));
        }
        m_program->set(u"DLO_TOKEN"_s, u"practice-read-only"_s);
        QCOMPARE(run({u"list"_s, u"orders"_s}).code, 0);
        // A saved connection whose secret is in a keychain that is not there.
        m_program->unset(u"DLO_TOKEN"_s);
        ConnectionProfile profile;
        profile.id = profile.name = u"practice"_s;
        profile.url = m_broker->url();
        profile.credentialKind = CredentialKind::Token;
        m_program->save({profile});
        const Ended none = m_program->run({u"list"_s, u"orders"_s});
        QCOMPARE(none.code, 4);
        QVERIFY2(none.error.contains("DLO_TOKEN"), none.error.constData());
        m_program->set(u"DLO_TOKEN"_s, u"practice-read-only"_s);
        QCOMPARE(m_program->run({u"list"_s, u"orders"_s}).code, 0);
    }

    void login()
    {
        serve({.proxy = true, .letters = 5});
        m_program->set(u"DLO_USER"_s, u"viewer"_s);
        QCOMPARE(run({u"queues"_s}).code, 2);
        m_program->set(u"DLO_PASSWORD"_s, u"practice-not"_s);
        const Ended wrong = run({u"queues"_s});
        QCOMPARE(wrong.code, 4);
        QVERIFY(!wrong.error.contains("practice-not"));
        m_program->set(u"DLO_PASSWORD"_s, u"practice"_s);
        QCOMPARE(run({u"queues"_s}).code, 0);
    }

    //! /proc shows the environment a process began with, for as long as it runs.
    void credentialLeavesTheEnvironment()
    {
        serve({.auth = true, .letters = 5});
        m_program->set(u"DLO_TOKEN"_s, u"practice-read-only"_s);
        m_broker->arm(Fault::Slow, 0, 60'000);
        const int before = m_broker->requests();
        const auto process = m_program->start(QStringList{u"list"_s, u"orders"_s} + m_url);
        QTRY_VERIFY(m_broker->requests() > before);
        QFile environment(u"/proc/%1/environ"_s.arg(process->processId()));
        if (!environment.open(QIODevice::ReadOnly))
            QSKIP("this system has no /proc");
        const QByteArray shown = environment.readAll();
        QVERIFY(shown.contains("XDG_DATA_HOME="));
        QVERIFY(!shown.contains("practice-read-only"));
        process->terminate();
        QCOMPARE(Program::ended(*process).code, 128 + SIGTERM);
    }

    //! Loading it parses every system CA, which costs more than the rest of a short command.
    void plainHttpLoadsNoTlsBackend()
    {
        m_broker->arm(Fault::Slow, 0, 60'000);
        const auto process = m_program->start(QStringList{u"queues"_s} + m_url);
        QTRY_VERIFY(m_broker->requests() > 0);
        QFile maps(u"/proc/%1/maps"_s.arg(process->processId()));
        const QByteArray loaded = maps.open(QIODevice::ReadOnly) ? maps.readAll() : QByteArray();
        process->terminate();
        QCOMPARE(Program::ended(*process).code, 128 + SIGTERM);
        if (loaded.isEmpty())
            QSKIP("this system has no /proc");
        QVERIFY(loaded.contains("libQt6Network"));
        QVERIFY(!loaded.contains("opensslbackend"));
    }

    void interrupted_data()
    {
        QTest::addColumn<int>("signal");
        QTest::newRow("INT") << SIGINT;
        QTest::newRow("TERM") << SIGTERM;
    }
    void interrupted()
    {
        QFETCH(int, signal);
        m_broker->arm(Fault::Slow, 0, 60'000);
        const QString file = m_program->path(u"letters.jsonl"_s);
        const int before = m_broker->requests();
        const auto process = m_program->start(QStringList{u"export"_s, u"orders"_s, file} + m_url);
        QTRY_VERIFY(m_broker->requests() > before);
        QCOMPARE(::kill(pid_t(process->processId()), signal), 0);
        QCOMPARE(Program::ended(*process).code, 128 + signal);
        QVERIFY(!QFile::exists(file));
    }

    void show()
    {
        m_broker->addDeadLetter(u"orders"_s, u"eu-1"_s, u"billing"_s, u"nasty-1"_s, nasty, nastyError);
        const Ended text = run({u"show"_s, u"orders"_s, u"nasty-1"_s});
        QCOMPARE(text.code, 0);
        QVERIFY(isTame(text.out));
        QVERIFY2(text.out.contains("⟨U+009B⟩31m") && text.out.contains("⟨U+001B⟩[31m"), text.out.constData());
        const Ended json = run({u"show"_s, u"orders"_s, u"nasty-1"_s, u"--json"_s});
        const auto letter = object(json.lines().constFirst());
        QCOMPARE(letter["transactionId"_L1].toString(), u"nasty-1"_s);
        QCOMPARE(letter["error"_L1].toString(), nastyError);
        const Ended same = run({u"show"_s, u"orders"_s, letter["rowId"_L1].toString(), u"--json"_s});
        QCOMPARE(same.out, json.out);
        const Ended payload = run({u"show"_s, u"orders"_s, u"nasty-1"_s, u"--payload"_s});
        QCOMPARE(payload.code, 0);
        QCOMPARE(payload.out, letter["payload"_L1].toString().toUtf8());
    }

    void showsNoneWhereNoneOrSeveralFit()
    {
        QCOMPARE(run({u"show"_s, u"orders"_s, u"nobody"_s}).code, 10);
        for (const QString &group : {u"billing"_s, u"audit"_s})
            m_broker->addDeadLetter(u"orders"_s, u"eu-1"_s, group, u"twice"_s, "{}", u"e"_s);
        const Ended several = run({u"show"_s, u"orders"_s, u"twice"_s});
        QCOMPARE(several.code, 10);
        QVERIFY2(several.error.contains("billing") && several.error.contains("audit"), several.error.constData());
        QCOMPARE(several.out, QByteArray());
        QCOMPARE(run({u"show"_s, u"orders"_s, u"twice"_s, u"--group=audit"_s}).code, 0);
    }

    void listIsTame()
    {
        m_broker->addDeadLetter(u"orders"_s, u"eu\x1b[1m"_s, u"bil\u202Eling"_s, u"nasty\x07"_s, nasty, nastyError);
        const Ended text = run({u"list"_s, u"orders"_s});
        QCOMPARE(text.code, 0);
        QVERIFY(isTame(text.out));
        QVERIFY(text.out.contains("red⟨U+001B⟩[0m"));
        QCOMPARE(text.lines().size(), m_broker->deadLetters(u"orders"_s) + 1); // one line a letter
        const Ended wrong = run({u"list"_s, u"x\x1b[31m\u202E"_s});
        QVERIFY(isTame(wrong.error));
    }

    void nobodyReads_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::newRow("list") << QStringList{u"list"_s, u"orders"_s};
        QTest::newRow("export") << QStringList{u"export"_s, u"orders"_s, u"-"_s};
        QTest::newRow("show") << QStringList{u"show"_s, u"orders"_s, u"one"_s};
    }
    void nobodyReads()
    {
        QFETCH(QStringList, words);
        m_broker->addDeadLetter(u"orders"_s, u"eu-1"_s, u"billing"_s, u"one"_s, "{}", u"e"_s);
        const auto process = m_program->start(words + m_url, [](QProcess &each) {
            each.setChildProcessModifier([] {
                std::array<int, 2> ends{};
                if (::pipe(ends.data()) == 0 && ::dup2(ends[1], STDOUT_FILENO) >= 0) {
                    ::close(ends[0]);
                    ::close(ends[1]);
                }
            });
        });
        const Ended ended = Program::ended(*process);
        QCOMPARE(ended.code, 11);
        QCOMPARE(ended.error, QByteArray()); // there is nobody to tell
    }

    //! At full size, ten thousand letters of 10 KiB, which would be 100 MiB at once.
    void longListTakesLittleMemory()
    {
        const QByteArray payload = "\"" + QByteArray(10'240, 'x') + '"';
        constexpr int letters = test::scaled(1'000, 10'000);
        for (int i = 0; i < letters; ++i)
            m_broker->addDeadLetter(u"long"_s, u"p"_s, u"g"_s, QString::number(i), payload, u"e"_s);
        const auto process = m_program->start(QStringList{u"list"_s, u"long"_s} + m_url);
        QByteArray out;
        qint64 peak = 0;
        while (process->waitForReadyRead(60'000)) {
            out += process->readAllStandardOutput();
            if (const qint64 now = peakMemory(process->processId()); now > 0)
                peak = now;
        }
        const Ended ended = Program::ended(*process);
        QCOMPARE(ended.code, 0);
        out += ended.out;
        QCOMPARE(out.count('\n'), letters + 1);
        if (peak == 0)
            QSKIP("this system has no /proc");
        qInfo("peak %lld KiB", static_cast<long long>(peak));
#if defined(DLO_SCALE_TESTS) // only there do the payloads exceed the bound, and is the build optimised
        QVERIFY(peak < 100LL * 1024);
#endif
    }
};

QTEST_GUILESS_MAIN(TestCommandRead)
#include "tst_commandread.moc"
#include "support/scale.h"
