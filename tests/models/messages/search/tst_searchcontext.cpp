// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/lettersearch.h"
#include "messages/search/searchcontext.h"
#include "support/seed.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using Kind = SearchContext::Kind;

class TestSearchContext : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    //! The bar stands for the cursor.
    void knowsWhatIsTyped_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<int>("field");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<int>("from");
        QTest::addColumn<int>("size");
        QTest::addColumn<int>("termFrom");
        const auto row = [](const char *line, Kind kind, const QString &typed, int from, int size) {
            QTest::newRow(line) << int(kind) << int(SearchField::Anywhere) << typed << from << size << from;
        };
        const auto value
            = [](const char *line, SearchField field, const QString &typed, int from, int size, int termFrom) {
                  QTest::newRow(line) << int(Kind::Value) << int(field) << typed << from << size << termFrom;
              };
        row("|", Kind::Term, u""_s, 0, 0);
        row("qu|", Kind::Term, u"qu"_s, 0, 2);
        row("q|ueue", Kind::Term, u"q"_s, 0, 5);
        row("|queue", Kind::Term, u""_s, 0, 5);
        row("queue|:orders", Kind::Term, u"queue"_s, 0, 5);
        row("a or |", Kind::Term, u""_s, 5, 0);
        row("a | b", Kind::Term, u""_s, 2, 0);
        row("not gr|", Kind::Term, u"gr"_s, 4, 2);
        row("(gr|", Kind::Term, u"gr"_s, 1, 2);
        row("(a) gr|", Kind::Term, u"gr"_s, 4, 2);
        row("a(|", Kind::Term, u""_s, 2, 0);
        row("http://|", Kind::Nothing, u"http://"_s, 0, 7);
        row("8812|", Kind::Nothing, u"8812"_s, 0, 4);
        row("\"two wo|rds\"", Kind::Nothing, u"two wo"_s, 0, 11);
        row("\"open quo|", Kind::Nothing, u"open quo"_s, 0, 9);
        row("~reg|", Kind::Nothing, u"reg"_s, 1, 3);
        value("queue:|", SearchField::Queue, u""_s, 6, 0, 0);
        value("queue:or|", SearchField::Queue, u"or"_s, 6, 2, 0);
        value("a queue:or|ders b", SearchField::Queue, u"or"_s, 8, 6, 2);
        value("GROUP:\"b g|", SearchField::Group, u"b g"_s, 6, 4, 0);
        value("group:\"b \\\"g|x\"", SearchField::Group, u"b \"g"_s, 6, 8, 0);
        value("(partition:|)", SearchField::Partition, u""_s, 11, 0, 1);
        value("failed:to|", SearchField::Failed, u"to"_s, 7, 2, 0);
        value("expires:|", SearchField::Expires, u""_s, 8, 0, 0);
        value("queue: |", SearchField::Queue, u""_s, 7, 0, 0);
        value("queue: gr|", SearchField::Queue, u"gr"_s, 7, 2, 0);
        value("queue=or|", SearchField::Queue, u"or"_s, 6, 2, 0);
        value("-queue:a,or|", SearchField::Queue, u"or"_s, 9, 2, 1);
        value("queue:'o r|", SearchField::Queue, u"o r"_s, 6, 4, 0);
        row("a && -qu|", Kind::Term, u"qu"_s, 6, 2);
        row("error:~ab|", Kind::Nothing, u"ab"_s, 7, 2);
        row("queue:a gr|", Kind::Term, u"gr"_s, 8, 2);
        row("unknown:gr|", Kind::Nothing, u"unknown:gr"_s, 0, 10);
        row("/|", Kind::Pointer, u"/"_s, 0, 1);
        row("a /cust|omer/id = 17", Kind::Pointer, u"/cust"_s, 2, 12);
        row("/a =|", Kind::Nothing, u""_s, 4, 0);
        row("/a = I|T", Kind::Nothing, u"I"_s, 5, 2);
        row("/a = IT gr|", Kind::Term, u"gr"_s, 8, 2);
        row("/a gr|", Kind::Term, u"gr"_s, 3, 2);
        row("/a!=|=", Kind::Nothing, u""_s, 4, 0);
        row("$.cust|", Kind::Path, u"$.cust"_s, 0, 6);
        row("$.items[?@.a == 'x y'].s|", Kind::Path, u"$.items[?@.a == 'x y'].s"_s, 0, 24);
        row("$.a[|", Kind::Path, u"$.a["_s, 0, 4);
    }
    void knowsWhatIsTyped()
    {
        QString line = QString::fromUtf8(QTest::currentDataTag());
        const auto cursor = line.indexOf(u'|');
        line.remove(cursor, 1);
        const auto context = SearchContext::at(line, cursor);
        QTEST(int(context.kind), "kind");
        QTEST(int(context.field), "field");
        QTEST(context.typed, "typed");
        QTEST(int(context.from), "from");
        QTEST(int(context.size), "size");
        QTEST(int(context.termFrom), "termFrom");
    }

    //! Whatever is typed, and wherever: it ends, and the piece lies in the line and around the cursor.
    void anythingCanBeTyped()
    {
        const auto seed = dlo::test::seed();
        qInfo("seed %u", seed);
        QRandomGenerator random(seed);
        const QStringList pieces{u"queue:"_s, u"\""_s,     u"\\"_s,   u"("_s,       u")"_s,  u" "_s,   u"/a"_s,
                                 u"$.b["_s,   u"]"_s,      u"~"_s,    u"="_s,       u"!="_s, u"or "_s, u"error:"_s,
                                 u"x"_s,      u"'"_s,      u":"_s,    u"é"_s,       u"-"_s,  u","_s,   u"&&"_s,
                                 u"“"_s,      u"\u200b"_s, u"size"_s, u"failed:"_s, u"1"_s};
        for (int round = 0; round < 20'000; ++round) {
            QString line;
            for (int count = int(random.bounded(9)); count > 0; --count)
                line += pieces[random.bounded(int(pieces.size()))];
            const auto cursor = random.bounded(int(line.size()) + 1);
            const auto context = SearchContext::at(line, cursor);
            QVERIFY2(context.from >= 0 && context.from + context.size <= line.size(), qPrintable(line));
            QVERIFY2(context.kind == Kind::Nothing || (context.from <= cursor && cursor <= context.from + context.size),
                     qPrintable(line));
            QVERIFY2(context.termFrom <= context.from, qPrintable(line));
            if (round % 10 != 0)
                continue;
            const auto search = LetterSearch::read(line, QDateTime::currentDateTime());
            QVERIFY2(search || search.error().offset + search.error().size <= line.size(), qPrintable(line));
        }
        QCOMPARE(SearchContext::at(u"ab"_s, 99).typed, u"ab"_s);
        QCOMPARE(SearchContext::at(u"ab"_s, -1).typed, QString());
    }

    void writesValuesSoThatTheyAreRead_data()
    {
        QTest::addColumn<QString>("value");
        for (const auto &value : {u"orders"_s, u"two words"_s, u"a(b)"_s, u"\"quoted\""_s, u"~tilde"_s,
                                  u"back\\slash"_s, u"back\\ and \" both"_s, u"a:b"_s, u"not"_s, u"é\u3000x"_s,
                                  u"in\"side"_s, u"a,b"_s, u"'a'"_s, u"a&&b"_s, u"!a"_s, u">a"_s})
            QTest::newRow(qPrintable(value)) << value;
    }
    void writesValuesSoThatTheyAreRead()
    {
        QFETCH(QString, value);
        DeadLetter letter;
        letter.address.queue = value;
        const auto line = u"queue:"_s + SearchContext::written(value);
        const auto search = LetterSearch::read(line, QDateTime::currentDateTime());
        QVERIFY2(search, qPrintable(line));
        QVERIFY2(search->matches(letter), qPrintable(line));
        letter.address.queue += u'x';
        QVERIFY2(!search->matches(letter), qPrintable(line));
        // And what is being typed there is the value again.
        QCOMPARE(SearchContext::at(line, line.size()).typed, value);
    }
};

QTEST_GUILESS_MAIN(TestSearchContext)
#include "tst_searchcontext.moc"
