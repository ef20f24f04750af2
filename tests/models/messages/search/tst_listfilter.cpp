// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/searchline.h"
#include "messages/search/lettersearch.h"
#include "messages/search/searchmemory.h"
#include "messages/search/valuelist.h"

#include <QRandomGenerator>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestListFilter : public QObject
{
    Q_OBJECT

    static auto read(const QString &line) { return LetterSearch::read(line, QDateTime::currentDateTimeUtc()); }

    //! The positions of the payloads that \a line matches.
    static QString matches(const QString &line)
    {
        const QByteArrayList payloads{R"({"orderId":8812,"name":"a","items":[{"sku":"A-1"},{"sku":"A\u002d2"}]})",
                                      R"({"orderId":"8813","name":"a,b"})",
                                      R"({"orderId":188123,"name":"New York","customerId":8812})",
                                      R"({"orderId":"007","tags":["x","y"]})",
                                      R"({"orderNo":5,"orderId":7})",
                                      R"({"data":{"order_id":8813}})",
                                      R"({"orderId":"ORD-6",})",
                                      R"(<o><orderId>ORD-7</orderId></o>)"};
        const auto search = read(line);
        if (!search)
            return u"error"_s;
        QString found;
        for (qsizetype at = 0; at < payloads.size(); ++at) {
            const QString number = QString::number(at);
            DeadLetter letter;
            letter.messageId = u"m-"_s + number;
            letter.address.queue = u'q' + number;
            letter.error = at == 0 ? u"timeout in (handler) where id in (?, ?)"_s : u"refused"_s;
            letter.headers = {{.name = u"tenant"_s, .value = 't' + number.toUtf8()}};
            letter.payload = Slice::of(payloads[at]);
            if (search->matches(letter))
                found += number;
        }
        return found;
    }

private Q_SLOTS:
    void matchesWholeValues_data()
    {
        QTest::addColumn<QString>("found");
        const auto rows = [](const char *found, std::initializer_list<const char *> lines) {
            for (const char *line : lines)
                QTest::newRow(line) << QString::fromUtf8(found);
        };
        rows("01",
             {"/orderId in (8812, 8813)", "/orderId IN('8812','8813')", "/orderId in (8812\n8813\n)",
              "/orderId in (8812 8813)", "/orderId = 8812,8813", "/orderId=8812, #8813", "/orderId = 8812\n8813",
              "/orderId in [8812, 8813]", "$.orderId = \"8812\",\"8813\"", "/name = a,b", "a,b",
              "header:tenant in (t0, t1)", "id in (m-0, m-1)", "id: in (m-0, m-1, t2)", "queue in (q0, q1)",
              "t0\nm-1"});
        rows("0125",
             {"8812\n8813", "8812,8813", "8812, 8813", "payload:8812,8813,t3", "any in (8812, 8813)", "in (8812, 8813)",
              "[8812, 8813]"});
        rows("015", {"Order ID\n8812\n8813", "orderId in (8812, 8813)"});
        rows("0",
             {"$.items[*].sku in (A-2)", "8812, 8813 and error:timeout", "timeout /orderId = 8812,8813",
              "timeout in (handler)", "where id in (?, ?)"});
        rows("1", {"\"a,b\"", "/name = \"a,b\"", "/name === a,b", "payload:\"a,b\"", "/name in (\"a,b\")"});
        rows("2", {"/name in (New York, Paris)", "/name != a,b"});
        rows("3", {"/orderId in (007)", "/tags in (y)"});
        rows("", {"orderId in (5)"});
        rows("234", {"/orderId not in (8812, 8813)"});
        rows("67", {"/orderId in (ORD-6, ORD-7)", "Bestellnummer\nORD-6\nORD-7", "payload:orderId in (ORD-6, ORD-7)"});
        rows("error", {"/orderId in ()", "/orderId in (1, 2", "/orderId in (1.23457E+17)", "/amount = 100,50"});
    }
    void matchesWholeValues() { QTEST(matches(QString::fromUtf8(QTest::currentDataTag())), "found"); }

    void longListsKeepOtherConditions()
    {
        const QString values = u"900001,"_s.repeated(2000) + u"8812,8813"_s;
        for (const QString &line :
             {values, QString(values).replace(u',', u'\n'), u"/orderId in (%1)"_s.arg(values),
              u"/orderId = %1"_s.arg(values), u"payload:%1"_s.arg(values), u"[%1]"_s.arg(values)}) {
            QVERIFY2(matches(line).startsWith(u"01"), qPrintable(line.left(20)));
            QCOMPARE(matches(searchline::narrowed(line, {}, u"error:timeout"_s)), u"0"_s);
            QVERIFY(read(line)->spelledOut().size() < 100);
        }
        QCOMPARE(matches(values + u" timeout"_s), u"0"_s);
        QCOMPARE(matches(u"id:%1,m-3"_s.arg(values)), u"3"_s);
        QVERIFY(!read(values)->isQuickFor(LetterEntry::of({.payload = Slice::of("{}"_ba)})));
        const auto tooMany = read(u"/a in (%1)"_s.arg(u"1,"_s.repeated(ValueList::maxValues + 1)));
        QVERIFY(!tooMany && tooMany.error().code == SearchError::Code::TooManyValues);
    }

    void earlierSavedFiltersKeepTheirCommas()
    {
        const QTemporaryDir folder;
        QSettings settings(folder.filePath(u"window.ini"_s), QSettings::IniFormat);
        settings.setValue("search/named/size", 1);
        settings.setValue("search/named/1/name", u"old"_s);
        settings.setValue("search/named/1/line", u"/name = a,b or payload:a,b or a,b"_s);
        settings.setValue("search/named/1/syntax", 2);
        QVERIFY(SearchMemory(settings).save(u"new"_s, u"/name = a,b"_s));
        SearchMemory memory(settings);
        QCOMPARE(matches(memory.find(u"old"_s)->line), u"1"_s);
        QCOMPARE(matches(memory.find(u"new"_s)->line), u"01"_s);
        QVERIFY(!memory.save(u"huge"_s, u"1,"_s.repeated(SearchMemory::maxSavedLine)));
    }

    void errorsPointIntoTheLine()
    {
        const QStringList pieces
            = u"/a~ in ~(~)~,~,~\n~\t~;~ | ~\"~'~ ~=~[~]~id~8812~A-1~payload:~not ~\\~\u200b"_s.split(u'~');
        QRandomGenerator random(1);
        for (int round = 0; round < 3000; ++round) {
            QString line;
            for (int count = random.bounded(10); count > 0; --count)
                line += pieces[random.bounded(pieces.size())];
            const auto search = read(line);
            QVERIFY2(search || search.error().offset + search.error().size <= line.size(), qPrintable(line));
            QVERIFY2(!ValueList::parse(line).value_or(ValueList()).values.contains(QString()), qPrintable(line));
        }
    }
};

QTEST_GUILESS_MAIN(TestListFilter)
#include "tst_listfilter.moc"
