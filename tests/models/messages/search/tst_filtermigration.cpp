// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/migration/filtermigration.h"
#include "messages/search/lettersearch.h"
#include "messages/search/searchmemory.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestFilterMigration : public QObject
{
    Q_OBJECT

    //! The indexes of the sample messages that \a line selects.
    static QString selected(const QString &line)
    {
        const auto search = LetterSearch::read(line, QDateTime::currentDateTime());
        const QStringList queues{u"a"_s, u"a,b"_s, u"'a'"_s};
        const QStringList errors{u"q"_s, u"'q' -x && queue=a"_s, u"x"_s};
        const QByteArrayList payloads{"{\"n\":17}"_ba, "{\"n\":\"17\"}"_ba, "{\"n\":true}"_ba.leftJustified(1010)};
        QString indexes;
        for (int i = 0; search && i < 3; ++i) {
            DeadLetter letter;
            letter.address.queue = queues[i];
            letter.error = errors[i];
            letter.payload = Slice::of(payloads[i]);
            indexes += search->matches(letter) ? QString::number(i) : QString();
        }
        return search ? indexes : u"error"_s;
    }

private Q_SLOTS:
    void rewritesWhatChanged_data()
    {
        QTest::addColumn<QString>("rewritten");
        const auto row = [](const char *line, const char *now) { QTest::newRow(line) << QString::fromUtf8(now); };
        for (const char *line :
             {"group:a /n >= 0", "~a  AND not(~b or ~c)", "queue:ord* group:\"a b\"", "/a = IT",
              "$.items[?@.sku == 'A]'].sku = \"A\"", "$ and not /a~1b", "error:~\"^a\\d \\\"b\"", "/a ~ ^M", "~x",
              "failed:2026-07-01..2026-07-02T10:00 retries:1..3 size:>100", "\"open"})
            row(line, line);
        row("error:version can't", "error:~\"version\" ~\"can't\"");
        row("a=b a,b 1.5", "~\"a=b\" ~\"a,b\" ~\"1\\.5\"");
        row("header:a=b", "~\"header:a=b\"");
        row("header:~a header:\"b c\"", "~\"header:~a\" ~\"header:\\\"b\" ~\"c\\\"\"");
        row("queue: a", "queue: a");
        row("'a b'", "~\"'a\" ~\"b'\"");
        row("-x (a && b)", "~\"-x\" (~\"a\" ~\"&&\" ~\"b\")");
        row("not a=b", "not ~\"a=b\"");
        row("retries >= 3", "~\"retries\" ~\">=\" ~\"3\"");
        row("queue:a,b or id:'c'", "queue:\"a,b\" or id:~\"'c'\"");
        row("failed:2026-07-01 10:15", "failed:2026-07-01 ~\"10:15\"");
        row("size:<1 MB", "size:<1 ~\"MB\"");
        row("size:1.5kB..2MiB", "size:1500..2097152");
        row("size:\"< 1 KB\"", "size:<1000");
        row("/a=17 /b == True /c != x", "/a === 17 /b == \"True\" /c !== \"x\"");
        row("/a > .5 /b <> 3 /c = 1,000", "/a > \".5\" /b < \">\" ~\"3\" /c = \"1,000\"");
        row("/a é", "/a and ~\"é\"");
        row("/a&&b", "$[\"a&&b\"]");
        row("id:7\u200b", "id:~\"7\\x{200b}\"");
        row("queue:é* /a = é", "queue:~\"(?s)\\Aé.*\\z\" /a === \"é\"");
    }
    void rewritesWhatChanged() { QTEST(fromLegacySearch(QString::fromUtf8(QTest::currentDataTag())), "rewritten"); }

    void wordsMatchAsTheyDid_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("matches");
        QTest::newRow("name of a newer field") << u"header:x"_s << u"bad Header:X"_s << true;
        QTest::newRow("its value alone") << u"header:x"_s << u"x"_s << false;
        QTest::newRow("zero-width character") << u"timeout"_s << u"time\u200bout"_s << false;
        QTest::newRow("negated") << u"not error:timeout"_s << u"time\u200bout"_s << true;
        QTest::newRow("special characters") << u"\"a.b (c)\""_s << u"A.B (C)"_s << true;
        QTest::newRow("a dot is a dot") << u"a.b"_s << u"axb"_s << false;
        QTest::newRow("after a path") << u"not /n timeout"_s << u"timeout"_s << true;
    }
    void wordsMatchAsTheyDid()
    {
        QFETCH(const QString, line);
        QFETCH(const QString, text);
        DeadLetter letter;
        letter.error = text;
        letter.payload = Slice::of(text.toUtf8());
        letter.headers = {{.name = u"x"_s}};
        QTEST(LetterSearch::read(fromLegacySearch(line), QDateTime::currentDateTime()).value().matches(letter),
              "matches");
    }

    //! Each filter of the fixture is named after the messages that release 0.1.0 selects with it.
    void storedFiltersSelectTheSameMessages()
    {
        const QTemporaryDir dir;
        const QString path = dir.filePath(u"window.ini"_s);
        QVERIFY(QFile::copy(QStringLiteral(DLO_TEST_DATA "/search/window-0.1.0.ini"), path));
        QStringList history;
        for (int start = 0; start < 3; ++start) {
            QSettings settings(path, QSettings::IniFormat);
            SearchMemory memory(settings);
            QVERIFY(!settings.contains("search/lines"));
            QCOMPARE(memory.named().size(), size_t(start == 0 ? 9 : 10));
            for (const auto &[name, line] : memory.named())
                QCOMPARE(selected(line), name.section(u' ', 0, 0));
            if (start == 0)
                history = memory.lines();
            QCOMPARE(memory.lines(), history);
            QVERIFY(memory.save(u"12 new syntax"_s, u"-queue:a"_s));
        }
        QCOMPARE(history, (QStringList{u"~\"-x\""_s, u"queue:a"_s}));
    }
};

QTEST_GUILESS_MAIN(TestFilterMigration)
#include "tst_filtermigration.moc"
