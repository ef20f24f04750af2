// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/exitcode.h"
#include "redrivefixture.h"

#include "messages/search/searchmemory.h"
#include "triage/notes/decisionstore.h"
#include "redrive/plan/savedfix.h"

#include <QFileInfo>
#include <QScopeGuard>
#include <QSettings>

#include <fcntl.h>
#include <sys/ioctl.h>
#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! --filter, causes, saved fixes, plans in a pipe, and progress on a terminal.
class CommandFilterTest : public QObject, CommandRedriveFixture
{
    Q_OBJECT

    static QStringList idsIn(const QByteArrayList &lines)
    {
        QStringList ids;
        for (const QByteArray &line : lines) {
            if (const QJsonValue id = object(line)["transactionId"_L1]; id.isString())
                ids << id.toString();
        }
        ids.sort();
        return ids;
    }

    //! The lines that a terminal shows after \a bytes.
    static QByteArrayList screenOf(const QByteArray &bytes)
    {
        QByteArrayList screen;
        for (const QByteArray &line : bytes.split('\n')) {
            QByteArray shown;
            for (const QByteArray &pass : line.split('\r'))
                shown.replace(0, pass.size(), pass);
            screen << shown.trimmed();
        }
        return screen;
    }

    //! Runs with standard output and standard error on a pseudo-terminal, and returns what that received.
    QByteArray onTerminal(const QStringList &words, unsigned short columns)
    {
        const int terminal = ::posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
        const auto close = qScopeGuard([terminal] { ::close(terminal); });
        const winsize size{.ws_row = 24, .ws_col = columns, .ws_xpixel = 0, .ws_ypixel = 0};
        std::array<char, 256> buffer{};
        if (::grantpt(terminal) != 0 || ::unlockpt(terminal) != 0 || ::ioctl(terminal, TIOCSWINSZ, &size) != 0
            || ::ptsname_r(terminal, buffer.data(), buffer.size()) != 0)
            return "no pseudo-terminal";
        const auto process = m_program->start(words + m_url, [&buffer](QProcess &started) {
            started.setStandardOutputFile(QString::fromLocal8Bit(buffer.data()));
            started.setProcessChannelMode(QProcess::MergedChannels);
        });
        QByteArray received;
        for (ssize_t read = 0; (read = ::read(terminal, buffer.data(), buffer.size())) > 0;)
            received.append(buffer.data(), read);
        process->waitForFinished();
        return received;
    }

private Q_SLOTS:
    void init()
    {
        serve({.profile = practice::Profile::Raft27});
        const auto add = [this](const QString &id, const QByteArray &payload, const QString &error) {
            m_broker->addDeadLetter(u"refunds"_s, u"p"_s, u"g"_s, id, payload, error);
        };
        add(u"a"_s, "{\"v\":7,\"n\":1.10}", u"unknown version 7"_s);
        add(u"b"_s, "{\"v\":7,\"n\":200}", u"unknown version 7"_s);
        add(u"c"_s, "{\"v\":8,\"n\":300}", u"unknown version 8"_s);
        add(u"d"_s, "{\"v\":7,\"n\":400}", u"can't pay, user not found"_s);
    }

    void limitCountsMatches()
    {
        const Ended ended = run({u"list"_s, u"refunds"_s, u"--filter"_s, u"error:version /v = 7"_s, u"--limit=2"_s,
                                 u"--since=1d"_s, u"--json"_s});
        QCOMPARE(ended.code, 0);
        QCOMPARE(idsIn(ended.lines()), (QStringList{u"a"_s, u"b"_s}));
        QCOMPARE(object(ended.error)["filter"_L1]["matched"_L1].toInt(), 2);
    }

    void aTimeRangeWorksWithoutTheBrokersHelp()
    {
        const Ended ended = run({u"list"_s, u"refunds"_s, u"--until=1d"_s});
        QCOMPARE(ended.code, 0);
        QCOMPARE(ended.out + ended.error, QByteArray());
    }

    void aBadOrEmptyFilterReachesNoBroker()
    {
        m_broker.reset(); // a request would end with exit code 3
        const Ended bad = plan(u"replay"_s, {u"--filter"_s, u"error:x retries:many"_s});
        QCOMPARE(bad.code, 2);
        QVERIFY2(bad.error.contains("Invalid filter. Column 17: "), bad.error.constData());
        const Ended empty = plan(u"delete"_s, {u"--reason=all"_s, u"--filter"_s, QString()});
        QCOMPARE(empty.code, 2);
        QVERIFY2(empty.error.contains("The filter is empty"), empty.error.constData());
        QVERIFY(!QFile::exists(m_plan));
    }

    void anAmbiguousCommaIsRefused()
    {
        const auto add = [this](const QString &id, const QByteArray &payload) {
            m_broker->addDeadLetter(u"refunds"_s, u"p"_s, u"g"_s, id, payload, u"denied"_s);
        };
        add(u"e"_s, "{\"roles\":\"read\"}");
        const QStringList typed{u"--reason=old"_s, u"--json"_s, u"--filter=/roles = read,write"_s};
        const Ended refused = plan(u"delete"_s, typed);
        QCOMPARE(refused.code, int(ExitCode::Refused));
        QVERIFY(refused.error.contains("ambiguous-filter") && !QFile::exists(m_plan));
        QCOMPARE(plan(u"replay"_s, typed).code, 0);

        add(u"f"_s, "{\"roles\":\"read,write\"}");
        const Ended replay = plan(u"replay"_s, {typed.last()});
        QCOMPARE(replay.code, int(ExitCode::Refused));
        for (const QString &filter : {u"/roles in (read,write)"_s, u"/roles = \"read,write\""_s}) {
            QVERIFY2(replay.error.contains(u"--filter '%1'"_s.arg(filter).toUtf8()), replay.error.constData());
            const Ended pasted = plan(u"delete"_s, {typed.first(), u"--filter"_s, filter});
            QCOMPARE(pasted.code, 0);
            QVERIFY2(pasted.error.contains("1 of 6 matched"), pasted.error.constData());
        }
    }

    void pastedTextIsOfferedAsAPhrase()
    {
        const Ended ended = run({u"list"_s, u"refunds"_s, u"--filter"_s, u"user not found"_s});
        QCOMPARE(ended.out, QByteArray());
        for (const char *part : {"Read as: ", "--filter '\"user not found\"'", "0 of 4 matched."})
            QVERIFY2(ended.error.contains(part), ended.error.constData());
    }

    void causesHaveTheNotesOfTheWindow()
    {
        m_program->save({{.id = u"id"_s, .name = u"shop"_s, .url = m_broker->url()}});
        const QString folder = QFileInfo(m_program->journalFile()).path();
        test::loadedStore(folder)->setNotes({{u"id"_s}},
                                            {{{u"signature"_s, "tunknown version <n>"},
                                              {.text = u"deploy"_s, .owner = u"Ana"_s, .tag = u"fix-ready"_s}}});
        const QJsonObject cause = object(run({u"causes"_s, u"refunds"_s, u"--json"_s}).lines().value(0));
        QCOMPARE(cause["owner"_L1].toString(), u"Ana"_s);
        QCOMPARE(cause["note"_L1].toString(), u"deploy"_s);
        QVERIFY(run({u"causes"_s, u"refunds"_s}).out.contains("Not tied to a queue · fix-ready · Owner: Ana · deploy"));

        for (const QString &queue : {u"refunds"_s, u"orders"_s})
            test::loadedStore(folder)->setNotes({{u"id"_s}},
                                                {{{u"signature"_s, "tunknown version <n>", queue}, {.text = queue}}});
        const QJsonObject tied = object(run({u"causes"_s, u"refunds"_s, u"--json"_s}).lines().value(0));
        QCOMPARE(tied["note"_L1].toString(), u"refunds"_s);
    }

    void aCausesFilterSelectsItsMessages()
    {
        const auto causes = run({u"causes"_s, u"refunds"_s, u"--filter=/n > 100"_s, u"--json"_s}).lines();
        QCOMPARE(causes.size(), 2);
        const QJsonObject first = object(causes.constFirst());
        QCOMPARE(first["cause"_L1].toString(), u"unknown version <*>"_s);
        QCOMPARE(first["letters"_L1].toInt(), 2);
        QVERIFY(first["owner"_L1].isNull() && first["ticket"_L1].isNull() && first["note"_L1].isNull());
        {
            QSettings settings(m_program->path(u"config/dead-letter-office/dead-letter-office/window.ini"_s),
                               QSettings::IniFormat);
            // In the past for the window, whose zone is 12 hours ahead, but not in UTC.
            const QString since = QDateTime::currentDateTimeUtc().addSecs(20'000).toString(u"yyyy-MM-ddTHH:mm"_s);
            QVERIFY(SearchMemory(settings).save(u"Versions"_s, first["filter"_L1].toString() + u" failed:>"_s + since));
        }
        m_program->set(u"TZ"_s, u"XXX-12"_s);
        const Ended exported = run({u"export"_s, u"refunds"_s, u"-"_s, u"--saved-filter=versions"_s});
        QCOMPARE(idsIn(exported.lines()), (QStringList{u"b"_s, u"c"_s}));
        QVERIFY(object(exported.lines().value(0))["filter"_L1].toString().startsWith("/n > 100 and "_L1));
        QVERIFY2(exported.error.contains("2 of 4 matched."), exported.error.constData());
    }

    void aSavedFixGoesThroughAPipe()
    {
        const auto change = Change::of({.steps = {step::Patch{"[{\"op\":\"test\",\"path\":\"/v\",\"value\":7},"
                                                              "{\"op\":\"replace\",\"path\":\"/v\",\"value\":3}]"}}});
        const QString folder = QFileInfo(m_program->journalFile()).path();
        QVERIFY(change && QDir().mkpath(folder));
        test::loadedStore(folder)->addFix({u"v7"_s, u"refunds"_s, u"unknown version <n>"_s, *change});
        const QByteArray listed = m_program->run({u"fixes"_s}).out;
        QVERIFY2(listed.startsWith("v7\n  Queue: refunds\n") && listed.contains("/v: 7 → 3"), listed.constData());
        QCOMPARE(run({u"plan"_s, u"orders"_s, u"-"_s, u"--fix=v7"_s}).code, 2);

        const Ended planned = run({u"plan"_s, u"refunds"_s, u"-"_s, u"--fix=v7"_s, u"--json"_s});
        QCOMPARE(object(planned.errorLines().value(0))["fix"_L1]["ofCause"_L1].toInt(), 3);
        QCOMPARE(object(planned.errorLines().value(1))["plan"_L1]["letters"_L1].toInt(), 2);
        const auto running = m_program->start(QStringList{u"redrive"_s, u"-"_s, u"--run"_s} + m_url);
        running->write(planned.out);
        running->closeWriteChannel();
        const Ended ended = Program::ended(*running);
        QVERIFY2(ended.code == 0 && !ended.error.contains('\r'), ended.error.constData());
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 2);
        for (const char *fixed : {"{\"v\":3,\"n\":1.10}", "{\"v\":3,\"n\":200}"})
            QVERIFY2(
                std::ranges::contains(messages(), QByteArray(fixed), &practice::PracticeBroker::StoredMessage::payload),
                fixed);
    }

    void progressLeavesNothingOnATerminal()
    {
        const QStringList words{u"list"_s, u"refunds"_s, u"--filter=/v = 7"_s};
        const Ended plain = run(words);
        const QByteArray received = onTerminal(words, 16);
        QVERIFY2(received.startsWith("\rReading: 0 mess\r"), received.constData());
        QCOMPARE(screenOf(received), screenOf(plain.out + plain.error));
        QCOMPARE(onTerminal(words + QStringList{u"--quiet"_s}, 80).replace("\r\n", "\n"), plain.out);
    }
};

QTEST_GUILESS_MAIN(CommandFilterTest)
#include "tst_commandfilter.moc"
#include "support/loadedstore.h"
