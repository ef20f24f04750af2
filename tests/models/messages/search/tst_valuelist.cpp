// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/fieldproposal.h"
#include "messages/search/valuelist.h"

#include <QStringEncoder>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestValueList : public QObject
{
    Q_OBJECT

    static QString valuesOf(const QString &text, const QString &field = {})
    {
        return ValueList::parse(text, field).value_or(ValueList()).values.join(u'|');
    }
    static bool failsWith(const QString &text, SearchError::Code code, const QString &field = {})
    {
        const auto list = ValueList::parse(text, field);
        return !list && list.error().code == code;
    }

private Q_SLOTS:
    void ignoresCommentsAndFences()
    {
        for (const char *text : {"// The orders\r\n[\"A-1\", \"a://2\"]", "```json\n[\"A-1\", \"a://2\"]\n```\n",
                                 "```\nA-1\na://2\n```", "/* all */ [\n  \"A-1\", // paid\n  \"a://2\",\n]"})
            QCOMPARE(valuesOf(QString::fromUtf8(text)), QStringLiteral("A-1|a://2"));
    }

    void readsPastedText_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("header");
        QTest::addColumn<QString>("values");
        const auto row = [](const char *text, const char *header = "", const char *values = "007|8812") {
            QTest::newRow(QByteArray(text).toPercentEncoding(" ,;'\"()[]|:=").constData())
                << QString::fromUtf8(text) << QString::fromUtf8(header) << QString::fromUtf8(values);
        };
        for (const char *text : {"007\n8812",
                                 "007\r\n\r\n8812\r\n",
                                 "007\r8812",
                                 "007,\n8812,\n",
                                 "007,\n8812",
                                 "007,8812",
                                 "007, 8812,",
                                 "007; 8812",
                                 "007\t8812\n",
                                 "\t007\n\t8812",
                                 "\"007\"\n\"8812\"",
                                 "\"007\",\"8812\"",
                                 "=\"007\"\n=\"8812\"",
                                 "\"=\"\"007\"\"\"\n8812",
                                 "'007\n'8812",
                                 " \ufeff007\u00a0\n88\u200b12",
                                 "[\"007\", 8812]",
                                 "[\n  \"007\",\n  8812\n]",
                                 "['007', '8812']",
                                 "('007','8812')",
                                 "IN ('007',\n'8812');",
                                 "- 007\n- 8812",
                                 "•\t007\n•\t8812",
                                 "1. 007\n2. 8812",
                                 "- [ ] `007`\n- [x] `8812`",
                                 "007\n8812\n007",
                                 "1\tAna Ruiz\t007\n2\tBo Li\t8812",
                                 "2026-07-01,007,12.50\n2026-07-02,8812,3.00",
                                 "007,17\n8812,18"})
            row(text);
        for (const char *header :
             {"Order ID", "orderId", "ORDER_ID", "Bestellnummer", "Bestell-Nr.", "Order #", "id", "Order", "/orderId"})
            row(QByteArray(header + "\n007\n8812"_ba).constData(), header);
        row("Order ID\t007\t8812", "Order ID");
        row("Order IDs: 007, 8812", "Order IDs");
        row("Name;Betrag;Bestellnummer\n\"Ruiz; Ana\";12,50;007\nLi;3,00;8812", "Bestellnummer");
        row("Stuck orders,,\n,,\nName,Order ID,Note\nAna,007,\"a,\nb\"\nBo,8812,", "Order ID");
        row(" order_id | total\n----------+------\n 007 | 12\n 8812 | 30\n(2 rows)", "order_id");
        row("| Order | Name |\n|---|---|\n| 007 | Ana |\n| 8812 | Bo |", "Order");
        row("orderId\n007", "orderId", "007");
        row("007\n7\n12345678901234567890", "", "007|7|12345678901234567890");
        row("ABCDEF\nA1B2C3\nD4E5F6", "", "ABCDEF|A1B2C3|D4E5F6");
        row("david\nana2\nbo3", "", "david|ana2|bo3");
        row("ID\nDE\nNO", "", "ID|DE|NO");
        row("A-1, A-2,\nA-3, A-4", "", "A-1|A-2|A-3|A-4");
        row("ORD-1 ORD-2 ORD-3 ORD-4 ORD-5", "", "ORD-1|ORD-2|ORD-3|ORD-4|ORD-5");
        row("E-Mail\nana@example.org\nAna@example.org", "E-Mail", "ana@example.org");
        row("A-1, A-2 and A-3.", "", "A-1|A-2|A-3");
        row("---\t007\nAna\t8812");
        row("Name,orderId\nAna\tRuiz,007\nBo | Li,8812", "orderId");
        row("007\tno number\n8812\tTR-1");
        row("a,b", "", "a|b");
        row("- 007 (urgent)\n- 8812 - paid twice");
        row("Order #007\nOrder #8812");
        row("Ticket ID,Order ID\n901,007\n902,8812", "Order ID");
        row("Sold-To Party;Sales Order\n04352;04301\n04353;04302", "Sales Order", "04301|04302");
        row("40020 40021 40022", "", "40020|40021|40022");
        row("Kundennr.;Bestellnummer;Betrag\n40530;007;12,50\n40531;8812;1,00", "Bestellnummer");
    }
    void readsPastedText()
    {
        QFETCH(QString, text);
        QTEST(valuesOf(text), "values");
        QTEST(ValueList::parse(text)->header, "header");
        QVERIFY(ValueList::isList(text));
    }

    void otherTextIsNoList()
    {
        for (const char *text : {"",
                                 "8812",
                                 "8812\n",
                                 "8812,",
                                 "8812 8813",
                                 "4111 1111 1111 1111",
                                 "\"a,b\"",
                                 "4,99",
                                 "1,000",
                                 "Smith, John",
                                 "timeout, retrying in 5s",
                                 "order 8812, order 8813",
                                 "queue:a1,b2",
                                 "/id = 1,2",
                                 "/id in (1, 2)",
                                 "any in (\n1,\n2,\n3,\n4\n)",
                                 "error:a1\nqueue:b2",
                                 "timeout\n504",
                                 "8812\nor\n8813",
                                 "A-1, A-2 and error:x",
                                 "A-1\nA-2\nA-3 error:x",
                                 "{\"a\":1,\"b\":2}",
                                 "{\n\"a\": [\n1,\n2,\n3\n]}",
                                 "[{\"a\":1},{\"a\":2}]",
                                 "java.io.IOException: closed\n\tat a.B.c(B.java:1)\n\tat a.B.d(B.java:2)",
                                 "Traceback (most recent call last):\n  File \"a.py\", line 1, in f\nKeyError: 7",
                                 "2026-07-01 10:00:00,123 ERROR one\n2026-07-01 10:00:01,456 ERROR two",
                                 "Hello,\norder 8812 is late.\nThanks"})
            QVERIFY2(!ValueList::isList(QString::fromUtf8(text)), text);
    }

    void fieldChoosesTheColumn()
    {
        const QString table = u"Customer ID,Order number\n17,8812\n18,8813"_s;
        QCOMPARE(valuesOf(table, u"/data/order_id"_s), u"8812|8813"_s);
        QCOMPARE(valuesOf(table, u"customer.id"_s), u"17|18"_s);
        QVERIFY(failsWith(table, SearchError::Code::UnknownColumn, u"/sku"_s));
        QCOMPARE(valuesOf(u"tenant\nacme\nglobex"_s, u"header:tenant"_s), u"acme|globex"_s);
        QCOMPARE(valuesOf(u"8812\n"_s), u"8812"_s);
        QVERIFY(failsWith(u"Name,Order ID,Total\n"_s, SearchError::Code::NoValues));
        QVERIFY(failsWith(u"orderId\n"_s, SearchError::Code::NoValues));
    }

    void refusesRoundedNumbers()
    {
        for (const QString &text :
             {u"8812\n1.23457E+17"_s, u"1,23457E+17\n1,23458E+17"_s, u"id;name\n1,2E+17;Ana\n1,3E+17;Bo"_s}) {
            QVERIFY2(failsWith(text, SearchError::Code::RoundedValue), qPrintable(text));
            QVERIFY(ValueList::isList(text));
        }
    }

    void hasALimit()
    {
        QString text = u"orderId\n"_s;
        for (int number = 0; number < ValueList::maxValues; ++number)
            text += QString::number(number) + u'\n';
        QVERIFY(ValueList::isList(text));
        const ValueList list = ValueList::parse(text + u'7').value_or(ValueList());
        QCOMPARE(list.values.size(), ValueList::maxValues);
        QCOMPARE(list.repeats, 1);
        QVERIFY(failsWith(text + u"007"_s, SearchError::Code::TooManyValues));
    }

    void readsUtf16Files()
    {
        QTemporaryFile file;
        QVERIFY(file.open());
        file.write(QStringEncoder(QStringConverter::Utf16LE, QStringConverter::Flag::WriteBom)(u"id\r\nÄ-007\r\n"));
        file.close();
        QCOMPARE(valuesOf(ValueList::readText(file.fileName()).value_or(QString())), u"Ä-007"_s);
        QVERIFY(!ValueList::readText(file.fileName() + u'x'));
    }

    void proposesTheField()
    {
        for (const QString &name :
             {u"Order IDs"_s, u"/data/order_id"_s, u"/order/id"_s, u"header:X-Order-Id"_s, u"$.a[*].orderId"_s})
            QCOMPARE(fieldKey(name), u"orderid"_s);
        const FieldTally customers{u"/customerId"_s, 9};
        QCOMPARE(proposeField({}, {{u"/orderId"_s, 2}, customers}), customers.field);
        QCOMPARE(proposeField(u"Kundennummer"_s, {{u"/orderId"_s, 2}, customers}), customers.field);
        QCOMPARE(proposeField(u"Order ID"_s, {customers, {u"/orderId"_s, 0}}), u"/orderId"_s);
        QCOMPARE(proposeField(u"Order ID"_s, {customers, {u"/orderId"_s, 0}, {u"/orderNo"_s, 3}}), u"/orderNo"_s);
        QCOMPARE(proposeField({}, {{u"header:record.key"_s, 9}, customers, {u"header:offset"_s, 20}}), customers.field);
        QCOMPARE(proposeField({}, {{u"/amount"_s, 2}}), QString());
        QCOMPARE(proposeField(u"Amount"_s, {{u"/amount"_s, 2}}), u"/amount"_s);
    }
};

QTEST_GUILESS_MAIN(TestValueList)
#include "tst_valuelist.moc"
