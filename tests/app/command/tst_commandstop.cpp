// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "app/command/redrivefixture.h"
#include "app/practice/rawclient.h"

#include <QStandardPaths>

#include <array>
#include <csignal>
#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace dlo;
using practice::Fault;
using test::Ended;
using test::Program;

//! A redrive that is stopped in the middle, gently or not, and gone on with.
class TestCommandStop : public QObject, protected test::CommandRedriveFixture
{
    Q_OBJECT

    static constexpr int letters = 24;

    //! Half of the letters go out, then the run waits for an hour: it cannot end before the test stops it.
    [[nodiscard]] QStringList endlessRun(const QString &file) const
    {
        return QStringList{u"redrive"_s, file, u"--run"_s, u"--json"_s, u"--canary=12"_s, u"--canary-wait=1h"_s}
        + m_url;
    }
    //! Started, and so far that some letters have ended and others have not.
    [[nodiscard]] std::unique_ptr<QProcess> underWay()
    {
        bury(letters);
        [&] { QCOMPARE(plan(u"republish"_s, {u"--failure-limit=0"_s}).code, 0); }();
        m_broker->arm(Fault::Slow, 0, 20); // so that requests are usually in flight when it is stopped
        auto process = m_program->start(endlessRun(m_plan));
        [&] { QVERIFY(process->waitForReadyRead(test::tryTimeout())); }();
        return process;
    }
    //! After \a answered pushes, the broker stores each one but sends no response.
    void stopAnsweringPushes(int answered) const
    {
        const auto delay = [this](int times, int milliseconds) {
            const QJsonDocument body(QJsonObject{{u"fault"_s, u"slow"_s},
                                                 {u"path"_s, u"/api/v1/push"_s},
                                                 {u"times"_s, times},
                                                 {u"delayMs"_s, milliseconds}});
            QCOMPARE(test::ask(quint16(m_broker->url().port()), "POST", "/_practice/fault", body.toJson()).status(),
                     200);
        };
        if (answered > 0)
            delay(answered, 1);
        delay(0, 600'000);
    }
    [[nodiscard]] qint64 interruptedRun() const
    {
        const Ended runs = m_program->run({u"runs"_s, u"--unfinished"_s, u"--json"_s});
        if (runs.code != 6 || runs.lines().size() != 1)
            return -1;
        return object(runs.out)["run"_L1].toInteger(-1);
    }
    [[nodiscard]] Ended resume(qint64 id) const
    {
        return run({u"resume"_s, QString::number(id), u"--canary=0"_s, u"--json"_s});
    }
    void expectOnceEach() const
    {
        QCOMPARE(int(messages().size()), letters);
        QCOMPARE(different(), letters);
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 0);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { serve(); }
    void cleanup()
    {
        m_program.reset();
        m_broker.reset();
    }

    void terminated()
    {
        const auto process = underWay();
        process->terminate();
        const Ended ended = Program::ended(*process);
        QCOMPARE(ended.code, 128 + SIGTERM);
        const auto sum = sumOf(ended);
        QVERIFY(sum["done"_L1].toInt() > 0);
        QVERIFY(sum["not-started"_L1].toInt() > 0);
        // What was pushed was removed, and nothing is in doubt.
        QCOMPARE(int(messages().size()), sum["done"_L1].toInt());
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), letters - sum["done"_L1].toInt());
        QCOMPARE(m_program->run({u"journal"_s, u"--unfinished"_s}).code, 0);

        const qint64 id = interruptedRun();
        QVERIFY(id > 0);
        const Ended resumed = resume(id);
        QVERIFY2(resumed.code == 0, resumed.error.constData());
        QCOMPARE(sumOf(resumed)["done"_L1].toInt(), letters); // of the whole
        expectOnceEach();
        QCOMPARE(m_program->run({u"runs"_s, u"--unfinished"_s}).code, 0);
        QCOMPARE(resume(id).code, 10); // there is nothing left of it
    }

    void whatWasOnlyJournalledAheadHasNotFailed()
    {
        bury(letters);
        QCOMPARE(plan(u"replay"_s, {u"--unpaced"_s}).code, 0);
        m_broker->arm(Fault::Slow, 0, 100);
        const auto process = m_program->start(endlessRun(m_plan));
        QVERIFY(process->waitForReadyRead(test::tryTimeout()));
        process->terminate();
        const int done = sumOf(Program::ended(*process))["done"_L1].toInt();
        const QByteArray listed = m_program->run({u"journal"_s}).out;
        QCOMPARE(listed.count(" done "), done);
        QVERIFY2(!listed.contains(" failed "), listed.constData());
    }

    void anotherPlanUnderTheSameName()
    {
        const auto process = underWay();
        process->terminate();
        QCOMPARE(Program::ended(*process).code, 128 + SIGTERM);
        m_broker->addDeadLetter(u"refunds"_s, u"0"_s, u"g"_s, u"later"_s, R"({"n":"later"})", u"e"_s);
        QCOMPARE(plan(u"republish"_s, {u"--failure-limit=0"_s}).code, 0); // the next night's
        QCOMPARE(resume(interruptedRun()).code, 0);
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 1); // what died later is not of that run
        QCOMPARE(int(messages().size()), letters);
    }

    void givenUp()
    {
        const auto process = underWay();
        process->terminate();
        QCOMPARE(Program::ended(*process).code, 128 + SIGTERM);
        const qint64 id = interruptedRun();
        const auto before = messages().size();
        QCOMPARE(m_program->run({u"resume"_s, QString::number(id), u"--stop"_s}).code, 0);
        QCOMPARE(messages().size(), before);
        QCOMPARE(m_program->run({u"runs"_s, u"--unfinished"_s}).code, 0);
        const auto run = object(m_program->run({u"runs"_s, u"--json"_s}).out);
        QCOMPARE(run["state"_L1].toString(), u"stopped"_s);
        QCOMPARE(run["counts"_L1]["done"_L1].toInt(), int(before));
        QCOMPARE(run["counts"_L1]["not-started"_L1].toInt(), letters - int(before));
        QCOMPARE(m_program->run({u"resume"_s, QString::number(id), u"--stop"_s}).code, 10);
        QVERIFY(QDir(QFileInfo(m_program->journalFile()).path() + u"/plans"_s).isEmpty());
    }

    //! What it was last noted to be is old: what each letter's entry says counts.
    void givenUpAfterADeath()
    {
        const auto process = underWay();
        process->kill();
        QCOMPARE(Program::ended(*process).code, -1);
        const qint64 id = interruptedRun();
        QCOMPARE(m_program->run({u"resume"_s, QString::number(id), u"--stop"_s}).code, 0);
        const QJsonValue counts = object(m_program->run({u"runs"_s, u"--json"_s}).out).value("counts"_L1);
        QVERIFY(counts["done"_L1].toInt() >= 1);
        QCOMPARE(counts["matched"_L1].toInt(), letters);
        const auto open = counts["unknown"_L1].toInt() + counts["sent-not-removed"_L1].toInt();
        QCOMPARE(m_program->run({u"journal"_s, u"--unfinished"_s, u"--json"_s}).lines().size(), open);
    }

    //! It is another process's, which is alive.
    void inUse()
    {
        const auto process = underWay();
        const auto runs = m_program->run({u"runs"_s, u"--json"_s});
        const QString id = QString::number(object(runs.out)["run"_L1].toInteger(-1));
        for (const QStringList &words : {QStringList{u"resume"_s, id, u"--stop"_s}, QStringList{u"resume"_s, id}}) {
            const Ended refused = run(words + QStringList{u"--json"_s});
            QCOMPARE(refused.code, 5);
            const QJsonValue error = object(refused.error).value("error"_L1);
            QCOMPARE(error["code"_L1].toString(), u"claimed"_s);
            QVERIFY(error["message"_L1].toString().contains("another window or process"_L1));
        }
        process->terminate();
        QCOMPARE(Program::ended(*process).code, 128 + SIGTERM);
        QVERIFY(interruptedRun() > 0);
    }

    //! As by power loss; then what is in doubt is found out, and the rest is done.
    void killed()
    {
        bury(letters);
        QCOMPARE(plan(u"republish"_s, {u"--failure-limit=0"_s}).code, 0);
        stopAnsweringPushes(5);
        // In batches, five pushes could carry all the messages.
        const auto process = m_program->start(redriveWords({u"--at-once=1"_s}) + m_url);
        QTRY_VERIFY(messages().size() > 5);
        process->kill();
        QCOMPARE(Program::ended(*process).code, -1);
        m_broker->clearFaults();
        const Ended doubt = m_program->run({u"journal"_s, u"--unfinished"_s, u"--json"_s});
        QCOMPARE(doubt.code, 7);
        const qint64 id = interruptedRun();
        QVERIFY(id > 0);
        QCOMPARE(resume(id).code, 0); // it resolves those in doubt first
        QCOMPARE(m_program->run({u"journal"_s, u"--unfinished"_s}).code, 0);
        expectOnceEach();
    }

    //! The pipe is gone by then, so the run needs its own copy of the plan.
    void aPipedPlanIsResumedAfterAKill()
    {
        bury(letters);
        const Ended planned = run({u"plan"_s, u"refunds"_s, u"-"_s, u"--action=republish"_s, u"--failure-limit=0"_s});
        QCOMPARE(planned.code, 0);
        const auto process = m_program->start(endlessRun(u"-"_s));
        process->write(planned.out);
        process->closeWriteChannel();
        QTRY_COMPARE(process->peek(1 << 20).count('\n'), 12);
        process->kill();
        QCOMPARE(Program::ended(*process).code, -1);
        QCOMPARE(int(messages().size()), 12);

        const Ended resumed = resume(1);
        QVERIFY2(resumed.code == 0, resumed.error.constData());
        QCOMPARE(sumOf(resumed)["done"_L1].toInt(), letters);
        expectOnceEach();
    }

    void secondSignalEndsAtOnce()
    {
        bury(4);
        QCOMPARE(plan(u"republish"_s, {u"--failure-limit=0"_s}).code, 0);
        stopAnsweringPushes(0);
        const auto process = m_program->start(redriveWords({u"--at-once=1"_s}) + m_url);
        QTRY_COMPARE(messages().size(), size_t(1));
        // Signals that are pending together count as one. After only one, the push would time out: exit code 7.
        do
            process->terminate();
        while (!process->waitForFinished(100) && process->state() != QProcess::NotRunning);
        QCOMPARE(Program::ended(*process).code, 128 + SIGTERM);
        QCOMPARE(m_program->run({u"journal"_s, u"--unfinished"_s}).code, 7);
    }

    //! Nobody reads what becomes of the letters: it stops as at a signal.
    void nobodyReads()
    {
        bury(letters);
        QCOMPARE(plan(u"republish"_s, {u"--failure-limit=0"_s}).code, 0);
        const auto process = m_program->start(endlessRun(m_plan), [](QProcess &each) {
            each.setChildProcessModifier([] {
                std::array<int, 2> ends{};
                if (::pipe(ends.data()) == 0 && ::dup2(ends[1], STDOUT_FILENO) >= 0) {
                    ::close(ends[0]);
                    ::close(ends[1]);
                }
            });
        });
        QCOMPARE(Program::ended(*process).code, 11);
        QVERIFY(int(messages().size()) < letters);
        QCOMPARE(int(messages().size()) + m_broker->deadLetters(u"refunds"_s), letters);
        QCOMPARE(m_program->run({u"journal"_s, u"--unfinished"_s}).code, 0);
        QVERIFY(interruptedRun() > 0);
    }
};

QTEST_GUILESS_MAIN(TestCommandStop)
#include "tst_commandstop.moc"
