// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrivefixture.h"

#include "command/filterargument.h"
#include "command/shelldamage.h"
#include "messages/search/lettersearch.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;
using platform::Shell;

//! Arguments as Git Bash and Windows PowerShell deliver them.
class WindowsShellsTest : public QObject, CommandRedriveFixture
{
    Q_OBJECT

    Ended list(const QString &filter) { return run({u"list"_s, u"refunds"_s, u"--json"_s, u"--filter"_s, filter}); }

    void serveOneLetter()
    {
        serve();
        m_broker->addDeadLetter(u"refunds"_s, u"p"_s, u"g"_s, u"a"_s, "{\"version\":7}", u"no file D:/orders"_s);
    }

private Q_SLOTS:
    void aRewrittenSlashIsRefusedInEachOption()
    {
        serveOneLetter();
        const QString pointer = u"C:/Program Files/Git/version"_s;
        for (const QStringList &words : {QStringList{u"list"_s, u"refunds"_s, u"--filter="_s + pointer + u" = 7"_s},
                                         QStringList{u"plan"_s, u"refunds"_s, u"-"_s, u"--match"_s, pointer},
                                         QStringList{u"template"_s, u"refunds"_s, u"-"_s, u"--set"_s, pointer},
                                         QStringList{u"trash"_s, u"--search"_s, pointer}}) {
            const Ended ended = run(words);
            QCOMPARE(ended.code, 2);
            QVERIFY2(ended.error.contains("MSYS_NO_PATHCONV=1"), ended.error.constData());
        }
    }

    void anyDriveIsSuspectOnlyWhileGitBashRewrites()
    {
        serveOneLetter();
        const QString meant = u"'D:/orders'"_s;
        QCOMPARE(list(meant).lines().size(), 1);
        m_program->set(u"MSYSTEM"_s, u"MINGW64"_s);
        for (const QString &filter : {meant, u"V:/ = 7"_s, u"(E:/tools/version = 7)"_s, u"error;E:\\tools\\api"_s})
            QVERIFY2(list(filter).error.contains("Git Bash"), qPrintable(filter));
        QCOMPARE(list(filterForShell(u"/version = 7 "_s + meant, Shell::GitBash)).lines().size(), 1);
        m_program->set(u"MSYS_NO_PATHCONV"_s, u"1"_s);
        QCOMPARE(list(meant).lines().size(), 1);
    }

    void lostQuotes_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<bool>("areLost");
        QTest::newRow("split") << u"--filter \"cause:\"a b\" and /v = 7\""_s << true;
        QTest::newRow("string becomes number") << u"--filter \"/ref = \"8812\"\""_s << true;
        QTest::newRow("not wrapped") << u"--filter error:\"a b\" --json"_s << true;
        QTest::newRow("leading phrase") << u"--filter \"\"a b\" c\""_s << true;
        QTest::newRow("attached") << u"\"--filter=/ref = \"8812\"\""_s << true;
        QTest::newRow("escaped") << u"--filter \"/ref = \\\"8812\\\"\" --json"_s << false;
        QTest::newRow("doubled") << u"--filter \"/ref = \"\"8812\"\"\""_s << false;
        QTest::newRow("single quotes") << u"--filter \"error:'a b'\""_s << false;
        QTest::newRow("attached value") << u"--filter=\"/v = 7\""_s << false;
        QTest::newRow("final backslash") << u"--filter \"a b\\\\\" --group \"c d\""_s << false;
        QTest::newRow("other option") << u"--set total=\"Total amount\" --filter a"_s << false;
    }

    void lostQuotes()
    {
        QFETCH(QString, arguments);
        QFETCH(bool, areLost);
        QCOMPARE(shelldamage::losesFilterQuotes(u"\"C:\\a b\\dlo.exe\" list orders "_s + arguments), areLost);
    }

    void aFilterForPowerShellHasNoDoubleQuotes()
    {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        for (const QString &line :
             {u"cause:\"can't pay, user not found\""_s, u"/ref = \"8812\" and not (error:\"a b\" or queue:orders)"_s,
              u"cause:\"Unrecognized field \\\"x\\\"\""_s, u"cause:~\"(?-i)\\Aa\\.b \\\"c\\\"\\z\""_s,
              u"error:\"C:\\temp\\\\\" payload:\"\\x{22} ’ $1\""_s, u"can't $['a b'] = \"c\""_s}) {
            const QString printed = filterForShell(line, Shell::PowerShell);
            QVERIFY2(!printed.contains(u'"'), qPrintable(printed));
            QCOMPARE(LetterSearch::read(printed, now).value().spelledOut(),
                     LetterSearch::read(line, now).value().spelledOut());
        }
    }

    void eachShellGetsItsQuotes()
    {
        const QString line = u"/ref = \"8812\""_s;
        QCOMPARE(filterArgument(line, Shell::Posix), u"--filter '/ref = \"8812\"'"_s);
        QCOMPARE(filterArgument(line, Shell::GitBash), u"--filter ' /ref = \"8812\"'"_s);
        QCOMPARE(filterArgument(line, Shell::PowerShell), u"--filter \"/ref = '8812'\""_s);
        QCOMPARE(platform::shellWord(u"C:\\ca.pem"_s, Shell::PowerShell), u"C:\\ca.pem"_s);
        QCOMPARE(platform::shellWord(u"a,b & c"_s, Shell::PowerShell), u"\"a,b & c\""_s);
        QCOMPARE(platform::shellWord(u"$a'b’"_s, Shell::PowerShell), u"'$a''b’’'"_s);
    }
};

QTEST_GUILESS_MAIN(WindowsShellsTest)
#include "tst_windowsshells.moc"
