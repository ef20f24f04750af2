// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"
#include "base/core/nearestname.h"
#include "command/help/helptext.h"
#include "command/help/manpage.h"
#include "command/runcommand.h"
#include "messages/search/lettersearch.h"

#include <QRegularExpression>
#include <QSet>
#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What is understood of the words after a command's name.
class TestCommandPage : public QObject
{
    Q_OBJECT

    static CommandPage page()
    {
        return {.name = u"do"_s,
                .arguments = u"ONE"_s,
                .least = 1,
                .most = 2,
                .summary = u"Does it."_s,
                .options = std::vector<CommandOption>{{u"name"_s, u"NAME"_s, u"A value."_s, false},
                                                      {u"also"_s, u"NAME"_s, u"Several."_s, true},
                                                      {u"flag"_s, {}, u"None."_s, false}}
                    + connectionOptions()};
    }

private Q_SLOTS:
    void noOverrideIsSuggested()
    {
        const QRegularExpression harmful(
            u"mean \"--(yes|accept|unlock|read-anyway|overwrite|decrypted|plain-text|not-encrypted|any-order|all|side-effects)"_s);
        for (const CommandEntry &command : commandList()) {
            for (const CommandOption &option : command.page.options) {
                for (const QString &typed : {option.name.left(3), option.name.chopped(1), option.name.toUpper()}) {
                    const QString error = command.page.read({u"--"_s + typed}).error_or(QString());
                    QVERIFY2(!error.contains(harmful), qPrintable(error));
                }
            }
        }
        for (const QString &typed : {u"--yes"_s, u"--drun"_s})
            QCOMPARE(redrivePage().read({typed}).error(),
                     u"Unknown option \"%1\". See dead-letter-office redrive --help."_s.arg(typed));
        QVERIFY(redrivePage().read({u"--dry"_s}).error().contains(u"Did you mean \"--dry-run\"?"_s));
    }

    void reads()
    {
        const auto read = page().read(
            {u"--name"_s, u"a b"_s, u"one"_s, u"--also=x=y"_s, u"--flag"_s, u"--also"_s, u"-"_s, u"--"_s, u"--two"_s});
        QVERIFY2(read, read ? "" : qPrintable(read.error()));
        QCOMPARE(read->words, (QStringList{u"one"_s, u"--two"_s}));
        QCOMPARE(read->value(u"name"_s), u"a b"_s);
        QCOMPARE(read->values(u"also"_s), (QStringList{u"x=y"_s, u"-"_s}));
        QVERIFY(read->has(u"flag"_s));
        QVERIFY(!read->has(u"json"_s));
    }

    void aValueMayLookLikeAnOptionOrBeEmpty()
    {
        const auto read = page().read({u"-"_s, u"--name"_s, u"--flag"_s, u"--also="_s, u"-h"_s});
        QVERIFY(read && read->has(u"help"_s) && !read->has(u"flag"_s));
        QCOMPARE(read->words, QStringList{u"-"_s});
        QCOMPARE(read->value(u"name"_s), u"--flag"_s);
        QCOMPARE(read->values(u"also"_s), QStringList{QString()});
    }

    void refuses_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::addColumn<QString>("says");
        QTest::newRow("too few") << QStringList{} << u"do ONE"_s;
        QTest::newRow("too many") << QStringList{u"a"_s, u"b"_s, u"c"_s} << u"do ONE"_s;
        QTest::newRow("unknown") << QStringList{u"a"_s, u"--nonsense"_s} << u"--nonsense"_s;
        QTest::newRow("mistyped") << QStringList{u"a"_s, u"--nmae=x"_s} << u"Did you mean \"--name\"? See "_s;
        QTest::newRow("short") << QStringList{u"a"_s, u"-n"_s} << u"\"-n\""_s;
        QTest::newRow("one dash") << QStringList{u"a"_s, u"-name"_s} << u"Unknown option"_s;
        QTest::newRow("no value") << QStringList{u"a"_s, u"--name"_s} << u"Missing value after '--name'"_s;
        QTest::newRow("a value") << QStringList{u"a"_s, u"--flag=1"_s} << u"Unexpected value after '--flag'."_s;
        QTest::newRow("a flag twice") << QStringList{u"a"_s, u"--flag"_s, u"--flag"_s} << u"twice"_s;
        QTest::newRow("twice") << QStringList{u"a"_s, u"--name=1"_s, u"--name=2"_s} << u"twice"_s;
    }
    void refuses()
    {
        QFETCH(QStringList, words);
        QFETCH(QString, says);
        const auto read = page().read(words);
        QVERIFY(!read);
        QVERIFY2(read.error().contains(says), qPrintable(read.error()));
    }

    void secretsAreNoArguments_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::newRow("token") << QStringList{u"--token"_s, u"hush-hush"_s};
        QTest::newRow("attached") << QStringList{u"--password=hush-hush"_s};
        QTest::newRow("key") << QStringList{u"a"_s, u"--api-key=hush-hush"_s};
        QTest::newRow("as curl has it") << QStringList{u"a"_s, u"--user"_s, u"me:hush-hush"_s};
        QTest::newRow("in the address") << QStringList{u"a"_s, u"--url"_s, u"https://me:hush-hush@queen.example"_s};
    }
    void secretsAreNoArguments()
    {
        QFETCH(QStringList, words);
        const auto read = page().read(words);
        QVERIFY(!read);
        QVERIFY2(read.error().contains("DLO_TOKEN"_L1), qPrintable(read.error()));
        QVERIFY2(!read.error().contains("hush-hush"_L1), qPrintable(read.error()));
    }

    void eachExampleCanBeRead()
    {
        for (const CommandEntry &entry : commandList()) {
            QVERIFY2(!entry.page.examples.isEmpty(), qPrintable(entry.page.name));
            for (QString example : entry.page.examples) {
                const auto read
                    = entry.page.read(QProcess::splitCommand(example.section(u" > "_s, 0, 0).replace(u'\'', u'"')));
                QVERIFY2(read, qPrintable(example + u": "_s + read.error_or(QString())));
            }
        }
    }

    void eachOfferedValueIsAccepted()
    {
        for (const CommandEntry &entry : commandList()) {
            for (const CommandOption &option : entry.page.options) {
                for (const QString &choice : option.choices)
                    QVERIFY2(entry.page.read({u"--help"_s, u"--"_s + option.name, choice}), qPrintable(choice));
            }
        }
    }

    void eachFilterInTheHelpIsValid()
    {
        const HelpTopic &topic = helpTopics().front();
        QCOMPARE(topic.name, u"filter"_s);
        for (const auto &[filter, meaning] : topic.rows)
            QVERIFY2(LetterSearch::read(filter, QDateTime::currentDateTimeUtc()), qPrintable(filter));
        QCOMPARE_LE(helptext::ofTopic(topic).count(u'\n'), helptext::mostShortLines);
    }

    void eachCommandHasItsPage()
    {
        using enum helptext::Detail;
        const QString man = manPage(u"1.0"_s, u"2027-01-04"_s).replace(uR"(\-)"_s, u"-"_s);
        QCOMPARE_LE(helptext::ofProgram(Short).count(u'\n'), 60);
        QSet<QString> names;
        for (const CommandEntry &entry : commandList()) {
            QVERIFY(!names.contains(entry.page.name));
            names.insert(entry.page.name);
            QVERIFY(isCommand(entry.page.name));
            QVERIFY(helptext::ofProgram(Short).contains(entry.page.summary));
            const QString brief = helptext::ofCommand(entry.page, Short);
            const QString whole = helptext::ofCommand(entry.page, All);
            QVERIFY2(brief.count(u'\n') <= 60, qPrintable(brief));
            for (const CommandOption &option : entry.page.options) {
                const QString name = u"--"_s + option.name;
                QVERIFY2(std::ranges::count(entry.page.options, option.name, &CommandOption::name) == 1,
                         qPrintable(name));
                QVERIFY2(brief.contains(name) && whole.contains(name) && man.contains(name), qPrintable(name));
                QVERIFY2(whole.simplified().contains(option.help().simplified()), qPrintable(name));
            }
            for (const auto source : {"models/"_L1, "docs/"_L1, "FORMAT.md"_L1})
                QVERIFY2(!whole.contains(source), qPrintable(entry.page.name));
            for (const QString &line : whole.split(u'\n'))
                QVERIFY2(line.size() <= 90, qPrintable(line));
        }
        QVERIFY(!isCommand(u"letter.json"_s));
    }

    void suggestsTheNearestName_data()
    {
        QTest::addColumn<QString>("meant");
        QTest::newRow("lst") << u"list"_s;
        QTest::newRow("lsit") << u"list"_s;
        QTest::newRow("LIST") << u"list"_s;
        QTest::newRow("queue") << u"queues"_s;
        QTest::newRow("redirves") << u"redrive"_s;
        QTest::newRow("resolv") << u"resolve"_s;
        QTest::newRow("conn") << u"connections"_s;
        QTest::newRow("x") << QString();
        QTest::newRow("orders.jsonl") << QString();
    }
    void suggestsTheNearestName()
    {
        QFETCH(QString, meant);
        const QStringList names{u"connections"_s, u"queues"_s, u"list"_s, u"resume"_s, u"redrive"_s, u"resolve"_s};
        QCOMPARE(nearestName(QString::fromUtf8(QTest::currentDataTag()), names), meant);
    }

    void wrapping()
    {
        QCOMPARE(helptext::wrapped(u"one two three"_s, 2, 9), u"one two\n  three"_s);
        QCOMPARE(helptext::wrapped(u"unbreakable-word x"_s, 0, 5), u"unbreakable-word\nx"_s);
        QCOMPARE(helptext::wrapped(QString(), 4), QString());
    }
};

QTEST_GUILESS_MAIN(TestCommandPage)
#include "tst_commandpage.moc"
