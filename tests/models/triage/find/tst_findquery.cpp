// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/findquery.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestFindQuery : public QObject
{
    Q_OBJECT

    static LetterEntry letter(const QByteArray &payload)
    {
        DeadLetter made;
        made.messageId = u"m-77"_s;
        made.error = u"no mailbox ana@example.org"_s;
        made.headers = {{.name = u"record.key"_s, .value = "K-5"}};
        made.payload = Slice::of(payload);
        return LetterEntry::of(made);
    }
    static QByteArray order()
    {
        return R"({"event":"6a03c2aa-4711-4abc-8812-0123456789ab","type":"order","orderId":"ORD-8812","amount":555,)"
               R"("customerId":555,"email":"ana@example.org","items":[{"sku":"007"},{"sku":"007"},{"sku":188123}]})";
    }
    static FindQuery query(const QString &text)
    {
        return FindQuery::parse(text, QDateTime::currentDateTimeUtc()).value();
    }
    static QString found(const QString &text, const QByteArray &payload = order(), const MaskRules &masks = {})
    {
        QStringList lines;
        for (const FieldMatch &match : query(text).match(letter(payload), {}, masks).matches)
            lines << u"%1 %2 %3"_s.arg(match.field, match.excerpt,
                                       match.isExact                       ? u"exact"_s
                                           : match.rank == MatchRank::Word ? u"word"_s
                                                                           : u"part"_s);
        return lines.join(u"; ");
    }

private Q_SLOTS:
    void namesTheField_data()
    {
        QTest::addColumn<QString>("expected");
        const auto rows = [](const char *expected, std::initializer_list<const char *> texts) {
            for (const char *text : texts)
                QTest::newRow(text) << QString::fromUtf8(expected);
        };
        rows("/orderId ORD-8812 word",
             {"8812", "#8812", "order #8812", "orderId=8812", "orderId:8812", "order_id = 8812", "Order ID: 8812"});
        rows("/orderId ORD-8812 exact",
             {"ord-8812", "ORD-8812.", "/orderId = ORD-8812", "\"orderId\": \"ORD-8812\",",
              "/orderId in (ORD-8812, 555)", "Bestellnummer: ORD-8812", "mailbox /orderId = ORD-8812,x"});
        rows("/email ana@example.org exact", {"Ana@example.org", "<ana@example.org>"});
        rows("/event 6a03c2aa-4711-4abc-8812-0123456789ab part", {"4711"});
        rows("/customerId 555 exact", {"555"});
        rows("/amount 555 part", {"/amount > 5"});
        rows("$.items[*].sku 188123 part", {"8123"});
        rows("error: no mailbox ana@example.org word", {"error:mailbox"});
        rows("header:record.key K-5 exact; id: m-77 exact", {"K-5, m-77"});
        rows("$.items[*].sku 007 exact; $.items[*].sku 188123 exact; $.items[*].sku 007 word; /orderId ORD-8812 word",
             {"007\n7\n188123\n8812"});
        rows("", {"orderId=555", "orderId=881", "9999"});
    }
    void namesTheField()
    {
        const QString text = QString::fromUtf8(QTest::currentDataTag());
        QTEST(found(text), "expected");
        QTEST(found(text, order().toBase64()), "expected");
    }

    void reportsTheHeadersField()
    {
        const FindQuery list = query(u"Order ID\n555\n556"_s);
        QVERIFY(list.isList());
        QCOMPARE(list.values(), (QStringList{u"555"_s, u"556"_s}));
        QCOMPARE(list.match(letter(order()), {}).headerField, u"/orderId"_s);
        QCOMPARE(query(u"/orderId = a,b"_s).field()->text(), u"/orderId"_s);
    }

    void masksExcerpts()
    {
        const MaskRules masks({u"$.email"_s}, {});
        const QByteArray xml = "<order><email>ana@example.com</email></order>";
        const QByteArray inXml = R"({"data":"@"})"_ba.replace('@', xml.toBase64());
        QVERIFY(found(u"ana@"_s, inXml).contains(u"example.com"));
        QVERIFY(!found(u"ana@"_s, inXml, MaskRules({u"email"_s}, {})).contains(u"example.com"));
        QCOMPARE(found(u"ana@"_s, order(), masks), u"/email ***MASKED*** part"_s);
        QCOMPARE(found(u"mailbox"_s, order(), masks), u"error: no mailbox ***MASKED*** word"_s);
        QCOMPARE(found(u"ana@example.org\nORD-8812"_s, order(), masks),
                 u"/email ***MASKED*** exact; /orderId ORD-8812 exact"_s);
    }

    void readsBrokenPayloads()
    {
        QCOMPARE(found(u"8812\n88"_s, "{\"orderId\":8812,\"next\":88"),
                 u"payload:orderId 8812 exact; payload: {\"orderId\":8812,\"next\":88 part"_s);
        for (const QString &text : {u"8812"_s, u"8812,8813"_s, u"/orderId in (1)"_s, u"orderId=8812"_s}) {
            QVERIFY(query(text).match(LetterEntry::of({}), {}).isUntested);
            QVERIFY(!query(text).match(letter("{}"), {}).isUntested);
        }
    }

    void refusesWhatCannotMatch()
    {
        for (const QString &text : {u" "_s, u"1.23457E+17"_s, u"amount > 5"_s})
            QVERIFY(!FindQuery::parse(text, QDateTime::currentDateTimeUtc()));
        QVERIFY(FindQuery().match(letter(order()), {}).matches.empty());
    }
};

QTEST_GUILESS_MAIN(TestFindQuery)
#include "tst_findquery.moc"
