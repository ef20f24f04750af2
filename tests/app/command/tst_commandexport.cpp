// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "app/command/nastytext.h"
#include "app/command/program.h"
#include "command/lettertext.h"
#include "messages/exchange/letterexport.h"
#include "messages/exchange/lettersreader.h"
#include "practice/practicebroker.h"

#include <QBuffer>
#include <QDir>
#include <QFile>
#include <QStandardPaths>
#include <QTest>

#include <cerrno>
#include <csignal>
#include <sys/resource.h>

using namespace Qt::StringLiterals;
using namespace dlo;
using practice::PracticeBroker;
using test::Ended;
using test::isTame;
using test::nasty;
using test::nastyError;
using test::object;
using test::Program;

namespace {

std::vector<DeadLetter> lettersOf(const QByteArray &file, LettersHead *head = nullptr, bool *whole = nullptr)
{
    QBuffer buffer;
    buffer.setData(file);
    std::vector<DeadLetter> letters;
    if (!buffer.open(QIODevice::ReadOnly))
        return letters;
    LettersReader reader(buffer);
    while (const auto item = reader.next()) {
        if (const auto *letter = std::get_if<ReadLetter>(&*item))
            letters.push_back(letter->letter);
    }
    if (head && reader.head())
        *head = *reader.head();
    if (whole)
        *whole = reader.head() && reader.ending().isWhole();
    return letters;
}

} // namespace

//! `export`, and output that cannot be written.
class TestCommandExport : public QObject
{
    Q_OBJECT

    std::unique_ptr<PracticeBroker> m_broker;
    std::unique_ptr<Program> m_program;
    QStringList m_url;

    [[nodiscard]] Ended run(const QStringList &words) const { return m_program->run(words + m_url); }
    [[nodiscard]] Ended runIntoFull(const QStringList &words) const
    {
        const auto process
            = m_program->start(words, [](QProcess &each) { each.setStandardOutputFile(u"/dev/full"_s); });
        return Program::ended(*process);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_program = std::make_unique<Program>();
        m_broker = std::make_unique<PracticeBroker>(practice::Options{.letters = 40, .consumers = false});
        QVERIFY(m_broker->start());
        m_url = {u"--url"_s, m_broker->url().toString()};
    }
    void cleanup()
    {
        m_program.reset();
        m_broker.reset();
    }

    void exports()
    {
        m_broker->addDeadLetter(u"orders"_s, u"eu-1"_s, u"billing"_s, u"nasty-1"_s, nasty, nastyError);
        const QString file = m_program->path(u"letters.jsonl"_s);
        const Ended ended = run({u"export"_s, u"orders"_s, file});
        QCOMPARE(ended.code, 0);
        QCOMPARE(ended.out, QByteArray());
        QFile written(file);
        QVERIFY(written.open(QIODevice::ReadOnly));
        QCOMPARE(written.permissions() & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
        LettersHead head;
        bool whole = false;
        const auto letters = lettersOf(written.readAll(), &head, &whole);
        QVERIFY(whole);
        QCOMPARE(int(letters.size()), m_broker->deadLetters(u"orders"_s));
        QCOMPARE(head.query.queue, std::optional(u"orders"_s));
        QCOMPARE(head.source.address, m_broker->url().toString());
        QVERIFY(std::ranges::any_of(letters, [](const DeadLetter &each) { return each.error == nastyError; }));

        QCOMPARE(run({u"export"_s, u"orders"_s, file}).code, 11); // it is there
        QCOMPARE(run({u"export"_s, u"orders"_s, file, u"--overwrite"_s, u"--group=audit"_s}).code, 0);
        QFile again(file);
        QVERIFY(again.open(QIODevice::ReadOnly));
        QCOMPARE(int(lettersOf(again.readAll()).size()), m_broker->deadLetters(u"orders"_s, u"audit"_s));
        QCOMPARE(run({u"export"_s, u"ordrs"_s, file, u"--overwrite"_s}).code, 10);
        QVERIFY(QFile::exists(file)); // as it was
        QCOMPARE(run({u"export"_s, u"orders"_s, m_program->path(u"no/folder"_s)}).code, 11);
        QCOMPARE(run({u"export"_s, u"orders"_s, m_program->path({})}).code, 11);
    }

    void exportsToStandardOutput()
    {
        const Ended ended = run({u"export"_s, u"orders"_s, u"-"_s, u"--json"_s});
        QCOMPARE(ended.code, 0);
        bool whole = false;
        const auto letters = lettersOf(ended.out, nullptr, &whole);
        QVERIFY(whole);
        const auto sum = object(ended.error)["exported"_L1].toObject();
        QCOMPARE(sum["letters"_L1].toInt(), int(letters.size()));
        const Ended table = run({u"export"_s, u"orders"_s, u"-"_s, u"--format=csv"_s, u"--quiet"_s});
        QVERIFY(table.out.startsWith("\xEF\xBB\xBFid,queue"));
        QCOMPARE(table.error, QByteArray());
    }

    //! In a file a table has its bytes; in a terminal nothing steers it.
    void aTableForATerminal()
    {
        DeadLetter letter;
        letter.rowId = u"id-1"_s;
        letter.error = nastyError;
        const auto written = [&letter](bool terminal) {
            QBuffer buffer;
            if (!buffer.open(QIODevice::WriteOnly))
                return QByteArray();
            LetterSink sink(buffer, {.format = ExportFormat::Csv});
            if (terminal)
                sink.setRowFilter(lettertext::csvRowForTerminal);
            const bool whole = sink.begin() && sink.add(letter) && sink.end();
            return whole ? buffer.data().mid(3) : QByteArray(); // the mark of UTF-8
        };
        QVERIFY(written(false).contains("\x1b[31mred"));
        QVERIFY(!isTame(written(false)));
        const QByteArray shown = written(true);
        QVERIFY(shown.contains("⟨U+001B⟩[31mred"));
        QVERIFY(isTame(QByteArray(shown).replace("\r\n", "\n")));
        QCOMPARE(shown.count('\n'), written(false).count('\n'));
    }

    void fullDisk()
    {
        if (!QFile::exists(u"/dev/full"_s))
            QSKIP("there is no /dev/full here");
        for (const QStringList &words : {QStringList{u"list"_s, u"orders"_s}, {u"export"_s, u"orders"_s, u"-"_s}}) {
            const auto process
                = m_program->start(words + m_url, [](QProcess &each) { each.setStandardOutputFile(u"/dev/full"_s); });
            const Ended ended = Program::ended(*process);
            QCOMPARE(ended.code, 11);
            QCOMPARE(ended.errorLines().size(), 1);
        }
    }

    //! Where the disk is full is told by the system's own words, also when it shows only at the end.
    void fullDiskOfAFile()
    {
        const QString file = m_program->path(u"letters.jsonl"_s);
        const auto process = m_program->start(QStringList{u"export"_s, u"orders"_s, file} + m_url, [](QProcess &each) {
            each.setChildProcessModifier([] {
                const rlimit small{.rlim_cur = 64, .rlim_max = 64};
                ::signal(SIGXFSZ, SIG_IGN);
                ::setrlimit(RLIMIT_FSIZE, &small);
            });
        });
        const Ended ended = Program::ended(*process);
        QCOMPARE(ended.code, 11);
        QVERIFY2(!ended.error.contains("Unknown error"), ended.error.constData());
        QVERIFY2(ended.error.contains(qt_error_string(EFBIG).toUtf8()), ended.error.constData());
        QVERIFY(!QFile::exists(file));
    }

    void helpIntoAFullDisk()
    {
        if (!QFile::exists(u"/dev/full"_s))
            QSKIP("there is no /dev/full here");
        for (const QStringList &words :
             {QStringList{u"--help"_s}, {u"--version"_s}, {u"list"_s, u"--help"_s}, {u"plan"_s, u"--help"_s}}) {
            const Ended ended = runIntoFull(words);
            QCOMPARE(ended.code, 11);
            QCOMPARE(ended.errorLines().size(), 1);
            QVERIFY2(ended.error.contains(qt_error_string(ENOSPC).toUtf8()), ended.error.constData());
        }
    }
};

QTEST_GUILESS_MAIN(TestCommandExport)
#include "tst_commandexport.moc"
