// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonmend.h"
#include "base/json/jsontext.h"
#include "models/payload/document/jsongenerator.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class JsonMendTest : public QObject
{
    Q_OBJECT
    using Verdict = jsonmend::Inspection::Verdict;

    //! With its defects mended in a random order.
    static QByteArray mended(QByteArray text, quint32 seed = 0)
    {
        auto defects = jsonmend::inspect(text).defects;
        std::ranges::shuffle(defects, QRandomGenerator(seed));
        for (const JsonDefect defect : defects)
            text = jsonmend::mend(text, defect).value_or(QByteArray());
        return text;
    }

    static QByteArray withDefects(const QByteArray &json, test::JsonGenerator &random)
    {
        QByteArray text = json;
        const auto tokens = jsontext::tokenize(json).value();
        for (size_t i = tokens.size(); i-- > 1;) {
            const auto [kind, offset, size] = tokens[i];
            QByteArray token = json.mid(offset, size);
            if (random.below(2) == 0)
                token.prepend("/* \" */");
            else if (kind == JsonTokenKind::String)
                token = '\'' + token.mid(1, size - 2).replace('\'', "\\'") + '\'';
            else if (token == "null")
                token = "NaN";
            else if (closesContainer(kind) && !opensContainer(tokens[i - 1].kind))
                token.prepend(',');
            text.replace(offset, size, token);
        }
        return "\xef\xbb\xbf" + text;
    }

private Q_SLOTS:
    void mends_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("expected");
        QTest::addColumn<int>("offset");
        QTest::newRow("byte order mark") << "\357\273\277{\"a\": 1.10}"_ba << "{\"a\": 1.10}"_ba << 0;
        QTest::newRow("not finite") << "[1, NaN, -Infinity, inf, undefined, \"NaN\"]"_ba
                                    << "[1, null, null, null, null, \"NaN\"]"_ba << 4;
        QTest::newRow("Python") << "{u'a': [True, None], 'b': 'None'}"_ba << "{\"a\": [true, null], \"b\": \"None\"}"_ba
                                << 1;
        QTest::newRow("Python quotes") << "['a\\'b \"c\"', \"d'e\\xa0\"]"_ba << "[\"a'b \\\"c\\\"\", \"d'e\\u00a0\"]"_ba
                                       << 1;
        QTest::newRow("Python escapes") << "['\\x00\\n\\\\x41\\U000e0001']"_ba
                                        << "[\"\\u0000\\n\\\\x41\\udb40\\udc01\"]"_ba << 1;
        QTest::newRow("line break") << "{\"a\":\n\"b\r\n\000\"}"_ba << "{\"a\":\n\"b\\r\\n\\u0000\"}"_ba << 8;
        QTest::newRow("commas") << "{\"a\":[\",]\", ] ,}"_ba << "{\"a\":[\",]\" ] }"_ba << 10;
        QTest::newRow("comments") << "[\"//\",/* a */1] // b\r\n"_ba << "[\"//\",1] \r\n"_ba << 6;
        QTest::newRow("names") << "{a_1: {$b: 2}}"_ba << "{\"a_1\": {\"$b\": 2}}"_ba << 1;
        QTest::newRow("escapes") << "[\"C:\\users\\Data\",\"a\\'b\\n\"]"_ba << "[\"C:\\\\users\\\\Data\",\"a'b\\n\"]"_ba
                                 << 4;
        QTest::newRow("padding") << "{}\n\000\000"_ba << "{}\n"_ba << 3;
    }
    void mends()
    {
        QFETCH(const QByteArray, text);
        const auto found = jsonmend::inspect(text);
        QCOMPARE(found.verdict, Verdict::Mendable);
        QCOMPARE(found.defects.size(), 1U);
        QTEST(int(found.offset), "offset");
        QTEST(mended(text), "expected");
        QVERIFY(!jsonmend::mend(mended(text), found.defects.front()));
    }

    void neverGuesses()
    {
        for (const QByteArray &text :
             {"[\"C:\\data\\temp\"]"_ba, "[\"C:\\x64\"]"_ba, "['caf\\xc3\\xa9']"_ba, "['O'Brien']"_ba,
              "[Decimal('1.5')]"_ba, "[b'x']"_ba, "{None: 1}"_ba, "[1,,2]"_ba, "[,]"_ba, "[007]"_ba, "[paid]"_ba,
              "{} {}"_ba, "{\"a\": \"b,\n\"c\": 1}"_ba, "{\"a\": \"b\n}"_ba, "[\"\344 b\"]"_ba})
            QVERIFY2(jsonmend::inspect(text).verdict == Verdict::Broken, text.constData());
        for (const char *text : {"", "None", "<a/>", "'text'", "\x1f\x8b"})
            QCOMPARE(jsonmend::inspect(text).verdict, Verdict::OtherFormat);
        QCOMPARE(jsonmend::inspect(QByteArray(jsontext::maxDepth + 1, '[')).verdict, Verdict::Broken);
    }

    void anyOrderRestoresTheDocumentButNeverAPartOfIt()
    {
        for (quint32 seed = 0; seed < quint32(test::JsonGenerator::documents); ++seed) {
            test::JsonGenerator random(seed);
            const QByteArray json = '[' + random.document() + ']';
            const QByteArray text = withDefects(json, random);
            QCOMPARE(mended(text + '\0', seed), json);

            const QByteArray part = text.first(4 + random.below(int(text.size()) - 4));
            QVERIFY2(jsonmend::inspect(part).verdict == Verdict::Truncated, part.constData());
            QCOMPARE(jsonmend::inspect(part).offset, part.size());
            QVERIFY(!jsonmend::mend(part, JsonDefect::ByteOrderMark));
        }
    }
};

QTEST_GUILESS_MAIN(JsonMendTest)
#include "tst_jsonmend.moc"
