// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/scale.h"

#include "groupfixture.h"
#include "messages/groups/groupreader.h"
#include "messages/groups/searchline.h"

#include <QDateTime>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestSearchLine : public QObject
{
    Q_OBJECT

    QThreadPool m_pool;

    static LetterSearch read(const QString &line)
    {
        const auto search = LetterSearch::read(line, QDateTime::currentDateTime());
        [&] { QVERIFY2(search, qPrintable(line)); }();
        return search.value_or(LetterSearch());
    }

private Q_SLOTS:
    //! The line of a group finds its letters and no others.
    void findsJustTheGroup()
    {
        const LetterSnapshot snapshot{.letters = test::mixedLetters(test::scaled(250, 800), 11)};
        for (const GroupBy &by : test::allGroupings()) {
            const LetterGroups groups = test::grouped(snapshot, by, m_pool);
            int lines = 0;
            for (const LetterGroup &group : groups.groups) {
                const auto clause = searchline::ofGroup(groups, group.value);
                const bool isContainer
                    = group.value.kind == GroupValue::Kind::Object || group.value.kind == GroupValue::Kind::Array;
                QCOMPARE(clause.has_value(), !isContainer);
                if (!clause)
                    continue;
                ++lines;
                QVERIFY(clause->isExact);
                const LetterSearch search = read(clause->line);
                for (const auto &letter : *snapshot.letters) {
                    const bool isOf = GroupReader::valueOf(by, letter) == group.value;
                    QVERIFY2(search.matches(letter) == isOf,
                             qPrintable(clause->line + u" | "_s + letter.queue() + u" | "_s + letter.error() + u" | "_s
                                        + QString::fromUtf8(letter.letter().payload.bytes())));
                }
            }
            QVERIFY(lines > 2);
        }
    }

    void aClauseSelectsOnlyItsCause()
    {
        LetterSnapshot snapshot;
        for (const char *error : {"HTTP 7", "HTTP 503", "HTTP 404", "late: 5 times", "x late: HTTP 500 times", "root",
                                  "no user root@example.org", "7 Bad Gateway!", "a 502 Bad Gateway!"}) {
            DeadLetter letter;
            letter.error = QString::fromUtf8(error);
            test::add(snapshot, test::entryOf(letter));
        }
        const LetterGroups groups = test::grouped(snapshot, {}, m_pool);
        QCOMPARE(groups.groups.size(), 9U);
        for (const LetterGroup &group : groups.groups) {
            const QString line = searchline::ofGroup(groups, group.value)->line;
            const LetterSearch search = read(line);
            for (const auto &letter : *snapshot.letters)
                QVERIFY2(search.matches(letter) == (GroupReader::valueOf({}, letter) == group.value), qPrintable(line));
            QCOMPARE(searchline::groupIn(u"size:>1 "_s + line, groups), &group);
        }
    }

    void lookalikesDoNotWidenAClause()
    {
        LetterSnapshot snapshot;
        for (const char *text :
             {"17", "\"17\"", "true", "\"true\"", "\"caf\u00e9\"", "\"cafe\u0301\"", "\"it's\"", "\"it\u2019s\""}) {
            DeadLetter letter = test::letterWith("{\"a\":"_ba + text + '}');
            letter.error = letter.address.queue = QString::fromUtf8(text);
            test::add(snapshot, test::entryOf(letter));
        }
        for (const GroupBy &by : {GroupBy{}, GroupBy{.kind = GroupBy::Kind::Queue}, test::byField(u"/a"_s)}) {
            const LetterGroups groups = test::grouped(snapshot, by, m_pool);
            for (const LetterGroup &group : groups.groups) {
                const QString line = searchline::ofGroup(groups, group.value)->line;
                const LetterSearch search = read(line);
                for (const auto &letter : *snapshot.letters)
                    QVERIFY2(search.matches(letter) == (GroupReader::valueOf(by, letter) == group.value),
                             qPrintable(line));
            }
        }
    }

    void removesOnlyWholeTerms()
    {
        const auto rest = [](const char *line) {
            return searchline::without(QString::fromUtf8(line), u"queue:b"_s).value_or(u"(not a term)"_s);
        };
        QCOMPARE(rest(" queue:b "), QString());
        QCOMPARE(rest("x and queue:b"), u"x"_s);
        QCOMPARE(rest("queue:b AND x"), u"x"_s);
        QCOMPARE(rest("x && queue:b && y"), u"x and y"_s);
        QCOMPARE(rest("x queue:b y"), u"x and y"_s);
        QCOMPARE(rest("(x or y) and queue:b"), u"x or y"_s);
        QCOMPARE(rest("(x) (y or z) queue:b"), u"(x) (y or z)"_s);
        QCOMPARE(rest("queue:bb queue:b"), u"queue:bb"_s);
        for (const char *line : {"", "queue:bb", "not queue:b", "x or queue:b", "x queue:b y or z", "( x queue:b y )",
                                 "\"x queue:b y\"", "/a = queue:b", "queue:b retries:many"})
            QCOMPARE(rest(line), u"(not a term)"_s);
    }

    void saysWhenItFindsMore()
    {
        LetterSnapshot snapshot;
        for (const char *payload : {R"({"i":["A"]})", R"({"i":["A","B"]})"})
            test::add(snapshot, test::entryOf(test::letterWith(payload)));
        const LetterGroups groups = test::grouped(snapshot, test::byField(u"$.i[*]"_s), m_pool);
        QCOMPARE(groups.groups.size(), 2U);
        const auto one = searchline::ofGroup(groups, GroupValue::ofBytes("A"));
        QVERIFY(one && !one->isExact);
        QVERIFY(!searchline::ofGroup(groups, GroupValue::ofKind(GroupValue::Kind::Several)));
    }

    void readsWell()
    {
        LetterSnapshot snapshot;
        DeadLetter letter = test::letterWith(R"({"a":"IT"})");
        letter.error = u"unknown version 7"_s;
        letter.address = {.queue = u"orders"_s, .partition = u"8812"_s, .group = u"bill ing"_s};
        test::add(snapshot, test::entryOf(letter));
        const auto line = [&](const GroupBy &by) {
            const LetterGroups groups = test::grouped(snapshot, by, m_pool);
            return searchline::ofGroup(groups, groups.groups.front().value)->line;
        };
        QCOMPARE(line({}), u"cause:=\"unknown version <*>\""_s);
        QCOMPARE(line({.kind = GroupBy::Kind::Queue}), u"queue:orders"_s);
        QCOMPARE(line({.kind = GroupBy::Kind::Group}), u"group:\"bill ing\""_s);
        QCOMPARE(line({.kind = GroupBy::Kind::Partition}), u"partition:8812"_s);
        QCOMPARE(line(test::byField(u"/a"_s)), u"/a = \"IT\""_s);
        QCOMPARE(line(test::byField(u"$.a"_s)), u"$.a = \"IT\""_s);
        QCOMPARE(line(test::byField(u"/b"_s)), u"$.. and not /b"_s);
    }

    void writesAnyPlace_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("written");
        QTest::newRow("plain") << "a"_ba << "\"a\""_ba;
        QTest::newRow("blank") << "a b"_ba << "\"a b\""_ba;
        QTest::newRow("operator") << "a=b<c"_ba << "\"a=b<c\""_ba;
        QTest::newRow("bracket") << "a)"_ba << "\"a)\""_ba;
        QTest::newRow("tilde and slash") << "a~/b"_ba << "\"a~/b\""_ba;
        QTest::newRow("quotes") << "a\"'\\"_ba << "\"a\\\"'\\\\\""_ba;
        QTest::newRow("line break") << "a\nb"_ba << "\"a\\nb\""_ba;
        QTest::newRow("hidden") << "a\u202eb"_ba << "\"a\u202eb\""_ba;
        QTest::newRow("number and blank") << "12"_ba << "\"12\""_ba;
        QTest::newRow("empty") << ""_ba << "\"\""_ba;
    }
    void writesAnyPlace()
    {
        QFETCH(QByteArray, name);
        QFETCH(QByteArray, written);
        const pointerpath::Segments way{"o u t"_ba, name};
        for (const auto &segments : {pointerpath::Segments{name}, way}) {
            const QString line = searchline::placeOf(segments) + u" = 1"_s;
            const LetterSearch search = read(line);
            const QByteArray inner = "{" + written + ":1}";
            const QByteArray outer = segments.size() == 1 ? inner : "{\"o u t\":" + inner + "}";
            QVERIFY2(search.matches(test::letterWith(outer)), qPrintable(line));
            QVERIFY2(!search.matches(test::letterWith(R"({"else":1})")), qPrintable(line));
        }
    }

    void quotesAnything()
    {
        for (const auto &text : {u"a"_s, u"\\"_s, u"\\\\"_s, u"\""_s, u"\\\""_s, u"a\\b"_s, u"x\\\\\"y\\"_s}) {
            DeadLetter letter;
            letter.error = text;
            DeadLetter other;
            other.error = text + u"!"_s;
            const QString line = u"error:~"_s + searchline::exactly(text);
            QVERIFY2(read(line).matches(letter), qPrintable(line));
            QVERIFY2(!read(line).matches(other), qPrintable(line));
            QVERIFY2(read(u"error:"_s + searchline::quoted(text)).matches(letter), qPrintable(text));
        }
    }

    void narrows_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("previous");
        QTest::addColumn<QString>("narrowed");
        const auto row = [](const QString &line, const QString &previous, const QString &narrowed) {
            QTest::newRow(qPrintable(line + u'|' + previous)) << line << previous << narrowed;
        };
        row(u""_s, u""_s, u"queue:b"_s);
        row(u"  "_s, u"queue:a"_s, u"queue:b"_s);
        row(u"x y"_s, u""_s, u"x y and queue:b"_s);
        row(u"x or y"_s, u""_s, u"(x or y) and queue:b"_s);
        row(u"(x or y) z"_s, u""_s, u"(x or y) z and queue:b"_s);
        row(u"\"x or y\""_s, u""_s, u"\"x or y\" and queue:b"_s);
        row(u"queue:a"_s, u"queue:a"_s, u"queue:b"_s);
        row(u"x and queue:a"_s, u"queue:a"_s, u"x and queue:b"_s);
        row(u"(x or y) and queue:a"_s, u"queue:a"_s, u"(x or y) and queue:b"_s);
        row(u"x and queue:a z"_s, u"queue:a"_s, u"x and queue:a z and queue:b"_s);
        row(u"(x"_s, u""_s, u"queue:b"_s);
    }
    void narrows()
    {
        QFETCH(QString, line);
        QFETCH(QString, previous);
        QTEST(searchline::narrowed(line, previous, u"queue:b"_s), "narrowed");
    }
};

QTEST_GUILESS_MAIN(TestSearchLine)
#include "tst_searchline.moc"
