// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/jsondecimal.h"
#include "messages/list/cellvalue.h"
#include "messages/search/lettersearch.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace dlo;
using Kind = PayloadValue::Kind;

namespace {

const QByteArray sample
    = QByteArray(R"({"customer":{"id":17,"name":"Mar\u00eda\nX","tags":[]},"items":[{"sku":"A"},{"sku":"B"}],)"
                 R"("big":9007199254740993.10,"ok":true,"none":null,"a":1,"a":2,"quo@te":3})")
          .replace('@', "\\\"");

PayloadValue valueOf(const QString &path, const QByteArray &payload = sample)
{
    const auto read = FieldPath::parse(path);
    const LetterEntry letter = LetterEntry::of({.payload = Slice::of(payload)});
    const MessageDecoder decoder;
    FieldReader message(letter, decoder);
    return read ? cellValue(message, *read) : PayloadValue{.bytes = "not a path"};
}

} // namespace

class TestPayloadPath : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsValues_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("shown");
        const auto row
            = [](const char *path, Kind kind, const QString &shown) { QTest::newRow(path) << int(kind) << shown; };
        row("/customer/id", Kind::Number, u"17"_s);
        row(" /customer/id ", Kind::Number, u"17"_s);
        row("$.customer.id", Kind::Number, u"17"_s);
        row("/customer/name", Kind::Text, u"María"_s); // its first line
        row("/items/1/sku", Kind::Text, u"B"_s);
        row("$.items[0].sku", Kind::Text, u"A"_s);
        row("$.items[*].sku", Kind::Text, u"A"_s); // the first
        row("/big", Kind::Number, u"9007199254740993.10"_s);
        row("/ok", Kind::Other, u"true"_s);
        row("/none", Kind::Other, u"null"_s);
        row("/customer/tags", Kind::Other, u"[]"_s);
        row("/a", Kind::Number, u"1"_s);
        row("/quo\"te", Kind::Number, u"3"_s);
        row("/customer/nothing", Kind::Missing, u""_s);
        row("/items/2/sku", Kind::Missing, u""_s);
    }
    void findsValues()
    {
        const auto value = valueOf(QString::fromUtf8(QTest::currentDataTag()));
        QTEST(int(value.kind), "kind");
        QTEST(value.shown(), "shown");
    }

    void isNoPath_data()
    {
        QTest::addColumn<QString>("text");
        for (const auto &text : {u""_s, u"customer id"_s, u"/a~2"_s, u"$.a["_s, u"a..b"_s, u"header:"_s})
            QTest::newRow(qPrintable(text.left(20))) << text;
    }
    void isNoPath()
    {
        QFETCH(QString, text);
        QVERIFY(!FieldPath::parse(text));
    }

    void longValuesAreCut()
    {
        const auto value = valueOf(u"/a"_s, "{\"a\":\"" + QByteArray("\xc3\xa9").repeated(5000) + "\"}");
        QCOMPARE(value.shown(), QString(300, u'é'));
        QVERIFY(value.bytes.size() <= PayloadValue::longest);
        QCOMPARE(value.text(), QString(value.bytes.size() / 2, u'é')); // no half character
        const QByteArray number(10'000, '7');
        QCOMPARE(valueOf(u"/a"_s, "{\"a\":" + number + "}").bytes, number); // compared exactly
    }

    void anythingMayBeAPayload_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::newRow("none") << QByteArray();
        QTest::newRow("text") << QByteArray("/a a");
        QTest::newRow("cut") << QByteArray(R"({"a": 7, "x": )");
        QTest::newRow("not UTF-8") << QByteArray("{\"a\": 7, \"x\": \"\xff\"}");
        QTest::newRow("deep") << QByteArray(200'000, '[');
        QTest::newRow("number") << QByteArray("7");
    }
    void anythingMayBeAPayload()
    {
        QFETCH(QByteArray, payload);
        for (const auto &path : {u"/a"_s, u"$.a"_s, u"$..a"_s})
            QCOMPARE(valueOf(path, payload).kind, Kind::Missing);
    }

    //! The quick look before a payload is read must not lose one: a name may be written with escapes.
    void namesWrittenWithEscapes()
    {
        QCOMPARE(valueOf(u"/ab/c"_s, R"({"\u0061b":{"c":"x"}})").shown(), u"x"_s);
        QCOMPARE(valueOf(u"$.ab.c"_s, R"({"a\u0062":{"\u0063":"x"}})").shown(), u"x"_s);
        for (const char *line : {"/ab = x", "$.ab = x", "$['ab'] = \"x\""}) {
            DeadLetter letter;
            letter.payload = Slice::of(R"({"a\u0062":"\u0078"})");
            const auto search = LetterSearch::read(QString::fromLatin1(line), QDateTime::currentDateTime());
            QVERIFY2(search && search->matches(letter), line);
            letter.payload = Slice::of(R"({"ab":"x"})");
            QVERIFY2(search && search->matches(letter), line);
            letter.payload = Slice::of(R"({"x":"ab"})");
            QVERIFY2(search && !search->matches(letter), line);
        }
    }

    void sortsNumbersThenTextsMissingLast()
    {
        const QByteArrayList inOrder{R"({"a":-1e400})", R"({"a":-2})",    R"({"a":0.1})",  R"({"a":9})",
                                     R"({"a":10})",     R"({"a":1e400})", R"({"a":"10"})", R"({"a":"9"})",
                                     R"({"a":"B"})",    R"({"a":"b"})",   R"({"a":"c"})",  R"({"a":[1]})",
                                     R"({"a":false})",  R"({"a":null})",  R"({"b":1})"};
        std::vector<PayloadValue> values;
        values.reserve(size_t(inOrder.size()));
        for (const QByteArray &payload : inOrder)
            values.push_back(valueOf(u"/a"_s, payload));
        for (size_t i = 0; i < values.size(); ++i) {
            for (size_t j = 0; j < values.size(); ++j) {
                QVERIFY2((PayloadValue::compare(values[i], values[j]) < 0) == (i < j),
                         QByteArray(inOrder[qsizetype(i)] + " and " + inOrder[qsizetype(j)]).constData());
            }
        }
        QVERIFY(PayloadValue::compare(valueOf(u"/a"_s, R"({"a":1.0})"), valueOf(u"/a"_s, R"({"a":10e-1})")) == 0);
    }

    void everySpellingNamesTheSameField()
    {
        for (const QString &path : {u"/items/1/sku"_s, u"$.items[1].sku"_s, u"items[1].sku"_s, u"items.1.sku"_s})
            QCOMPARE(valueOf(path).bytes, "B");
    }
};

QTEST_GUILESS_MAIN(TestPayloadPath)
#include "tst_payloadpath.moc"
