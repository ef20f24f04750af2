// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/resultrows.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Whatever a search for one value finds, a list with that value finds or shows as a near match.
class TestListShapes : public QObject
{
    Q_OBJECT

    static constexpr auto placeholder = "@ID@";

    static DeadLetter message(QByteArray payload)
    {
        return {.rowId = u"row"_s, .address = {.queue = u"dlq"_s}, .payload = Slice::of(payload.replace('\'', '"'))};
    }
    static FindResults search(const FindQuery &query, const DeadLetter &letter)
    {
        const LetterEntry entry = LetterEntry::of(letter);
        const FindHit hit{.key = entry.key(), .letter = entry, .matches = query.match(entry, {}).matches};
        MergeInput input{.query = query};
        if (!hit.matches.empty())
            input.listed.push_back(std::make_shared<const FindHits>(1, std::make_shared<const FindHit>(hit)));
        return buildResults(input);
    }
    static FindResults searchList(const QString &value, const DeadLetter &letter)
    {
        return search(FindQuery::ofList({.values = {value, u"ORD-7001"_s, u"7002"_s}}, std::nullopt), letter);
    }
    static QString answer(const FindResults &results)
    {
        const FindRow &row = results.rows.front();
        if (results.openMessageCount() != std::ssize(row.hits))
            return u"wrong redrive"_s;
        return row.hit() ? u"match"_s : row.hasOnlyNearMatches() ? u"near"_s : u"none"_s;
    }

private Q_SLOTS:
    void listFindsWhatOneValueFinds_data()
    {
        QTest::addColumn<QString>("value");
        QTest::addColumn<DeadLetter>("letter");
        QTest::addColumn<QString>("expected");
        for (const QByteArray id : {"ORD-8811", "4006381333931", "6a03c2aa-4711-4abc-8812-0123456789ab", "KÖLN-77"}) {
            const auto row = [&id](const char *shape, const char *expected, const DeadLetter &letter) {
                QTest::addRow("%s: %s", id.constData(), shape)
                    << QString::fromUtf8(id) << letter << QString::fromLatin1(expected);
            };
            const auto with = [&id](QByteArray payload) { return message(payload.replace(placeholder, id)); };
            const auto beside = [](const std::function<void(DeadLetter &)> &change) {
                DeadLetter letter = message("{'status':'packed'}");
                change(letter);
                return letter;
            };
            const auto header = [&](const QString &name, const QByteArray &value) {
                return beside([&](DeadLetter &letter) { letter.headers = {{.name = name, .value = value}}; });
            };
            const QString text = QString::fromUtf8(id);
            const QByteArray order = QByteArray("{'orderId':'" + id + "'}").replace('\'', '"');
            row("field", "match", with("{'orderId':'@ID@'}"));
            row("another name", "match", with("{'aggregateId':'@ID@','type':'OrderPaid'}"));
            row("nested", "match", with("{'data':{'order':{'id':'@ID@'}}}"));
            row("array", "match", with("{'orders':['A-1','@ID@']}"));
            row("batch", "match", with("[{'ref':'A-1'},{'ref':'@ID@'}]"));
            row("Debezium", "match", with("{'before':null,'after':{'order_number':'@ID@'}}"));
            row("DynamoDB", "match", with("{'NewImage':{'pk':{'S':'@ID@'}}}"));
            row("EventBridge", "match", with("{'detail-type':'x','source':'shop','detail':{'id':'@ID@'}}"));
            row("SNS", "match", with("{'Type':'Notification','TopicArn':'t','Message':'{\\'orderId\\':\\'@ID@\\'}'}"));
            row("JSON in a string", "match", with("{'n':1,'extra':'{\\'orderId\\':\\'@ID@\\'}'}"));
            row("Base64", "match", message(order.toBase64()));
            row("compressed", "match", message(qCompress(order).mid(4).toBase64()));
            row("escaped", "match", message("{'orderId':'\\u00" + id.left(1).toHex() + id.mid(1) + "'}"));
            row("broken JSON", "match", with("{'orderId':'@ID@','total':"));
            row("XML element", "match", with("<order><id>@ID@</id></order>"));
            row("XML attribute", "match", with("<order id='@ID@'/>"));
            row("form", "match", with("order=@ID@&total=5"));
            row("CSV", "match", with("@ID@;5;EUR"));
            row("text", "match", with("Order @ID@ has shipped."));
            row("key", "match", header(u"record.key"_s, id));
            row("header", "match", header(u"x-correlation-id"_s, id));
            row("message ID", "match", beside([&](DeadLetter &letter) { letter.messageId = text; }));
            row("trace", "match", beside([&](DeadLetter &letter) { letter.traceId = text; }));
            row("partition", "match", beside([&](DeadLetter &letter) { letter.address.partition = text; }));
            row("URL", "near", with("{'url':'https://shop.example/orders/@ID@/ship'}"));
            row("encoded URL", "near", with("{'next':'%2Forders%2F@ID@%3Fa'}"));
            row("prefix", "near", with("{'pk':'ORDER#@ID@'}"));
            row("suffix", "near", with("{'file':'@ID@_v2.pdf'}"));
            row("joined", "near", with("{'line':'0042@ID@0005'}"));
            row("padded", "near", with("{'orderId':'@ID@   '}"));
            row("sentence", "near", with("{'subject':'Your order @ID@ is late'}"));
            row("invisible character", "near", with("{'orderId':'@ID@\\u200b'}"));
            row("member name", "near", with("{'orders':{'@ID@':{'total':5}}}"));
            row("composite key", "near", header(u"record.key"_s, "tenant:" + id));
            row("JSON in a header", "near", header(u"context"_s, order));
            row("header name", "near", header(text, "1"));
            row("error", "near", beside([&](DeadLetter &letter) { letter.error = u"No order %1 here"_s.arg(text); }));
            row("queue", "near", beside([&](DeadLetter &letter) { letter.address.queue = text; }));
            row("binary", "near", with("\x01\xff\x02z@ID@z\xfe"));
        }
    }
    void listFindsWhatOneValueFinds()
    {
        QFETCH(QString, value);
        QFETCH(DeadLetter, letter);
        const FindResults single = search(FindQuery::parse(value, QDateTime::currentDateTimeUtc()).value(), letter);
        const FindResults list = searchList(value, letter);
        QCOMPARE(single.rows.size(), 1U);
        QTEST(answer(list), "expected");
        if (const FindRow row = list.rows.front().shown(); row.isNear) {
            // It is better only where the list has skipped an invisible character.
            QCOMPARE_LE(row.match.rank, single.rows.front().match.rank);
            QCOMPARE(row.match.field, single.rows.front().match.field);
        }
    }

    void otherSpellingsAreNear_data()
    {
        QTest::addColumn<QString>("value");
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *value, const char *stored, const char *expected) {
            QTest::addRow("%s in %s", value, stored)
                << QString::fromUtf8(value) << QByteArray(stored) << QString::fromLatin1(expected);
        };
        row("8811", "8811", "match");
        row("8811", "8811.0", "match");
        row("#8811", "'8811'", "match");
        row("Ana@example.org", "'ana@example.org'", "match");
        row("ord-8811", "'ORD-8811'", "near");
        row("köln-77", "'KO\\u0308LN-77'", "near");
        row("8811", "'ORD-8811'", "near");
        row("8811", "'order8811'", "near");
        row("8811", "'%208811'", "near");
        row("4711", "'0004711'", "near");
        row("0004711", "4711", "near");
        row("7", "'A-007'", "near");
        row("ORD-881", "'ORD-8811'", "near");
        row("8811", "'inv0008811'", "near");
        row("8811", "8811.05", "none");
        row("8811", "108811", "none");
        row("8811", "188112", "none");
        row("8811", "0.8811", "none");
        row("8811", "'6a03c2aa-8811-4abc-9812-0123456789ab'", "none");
        row("8811", "'3fa8811c'", "none");
        row("ORD-8811", "'ORD-8812'", "none");
    }
    void otherSpellingsAreNear()
    {
        QFETCH(QString, value);
        QFETCH(QByteArray, stored);
        QTEST(answer(searchList(value, message("{'orderId':" + stored + '}'))), "expected");
    }

    void anotherOrderThatRefersToOneIsNear_data()
    {
        QTest::addColumn<QString>("header");
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("expected");
        for (const QString &header : {u"Order ID"_s, QString()}) {
            const auto row = [&header](const char *payload, const char *name, const char *expected) {
                QTest::addRow("%s %s", qPrintable(header), payload)
                    << header << QByteArray(payload) << QString::fromLatin1(name) << QString::fromLatin1(expected);
            };
            row("{'orderId':'A-9007','replaces':'A-5007'}", "/orderId", "near");
            row("{'orderId':'A-9007','parentOrderId':'A-5007'}", "/orderId", "near");
            row("{'orderId':'A-9007','original':{'orderId':'A-5007'}}", "/orderId", "near");
            row("{'orderId':'A-5007','correlationId':'A-5007'}", "/orderId", "match");
            row("{'orderId':'77','orderNumber':'A-5007'}", "/orderId", "match");
            row("{'paymentId':'P-1','orderId':'A-5007'}", "/paymentId", "match");
            row("{'eventId':'E-1','aggregateId':'A-5007'}", "/eventId", "match");
        }
        QTest::newRow("not named by the order")
            << u"Order ID"_s << "{'eventId':'E-1','orderId':'A-9007','replaces':'A-5007'}"_ba << u"/eventId"_s
            << u"near"_s;
    }
    void anotherOrderThatRefersToOneIsNear()
    {
        QFETCH(const QString, header);
        QFETCH(const QByteArray, payload);
        QFETCH(const QString, name);
        const auto query = FindQuery::ofList({.values = {u"A-5007"_s, u"A-5008"_s}, .header = header}, std::nullopt);
        FindHits hits;
        for (const auto &[text, field] : {std::pair(payload, name), {"{'orderId':'A-5008'}"_ba, u"/orderId"_s}}) {
            DeadLetter letter = message(text);
            letter.rowId = QString::number(hits.size());
            const LetterEntry entry = LetterEntry::of(letter);
            hits.push_back(std::make_shared<const FindHit>(FindHit{.key = entry.key(),
                                                                   .letter = entry,
                                                                   .matches = query.match(entry, {}).matches,
                                                                   .name = {.field = field}}));
        }
        MergeInput input{.query = query};
        input.listed.push_back(std::make_shared<const FindHits>(hits));
        const FindResults results = buildResults(input);
        const FindRow &row = results.rows.front();
        QTEST(row.hit() ? u"match"_s : row.hasOnlyNearMatches() ? u"near"_s : u"none"_s, "expected");
        QCOMPARE(results.openMessageCount(), row.hit() ? 2 : 1);
    }

    void explicitFieldStaysExact()
    {
        const DeadLetter letter = message("{'orderId':'ORD-1','replaces':'ORD-2'}");
        const auto answerTo = [&letter](const QString &text) {
            return answer(search(FindQuery::parse(text, QDateTime::currentDateTimeUtc()).value(), letter));
        };
        QCOMPARE(answerTo(u"ORD-2\nORD-1"_s), u"match"_s);
        QCOMPARE(answerTo(u"orderId in (ORD-2, ORD-3)"_s), u"near"_s);
        QCOMPARE(answerTo(u"/orderId in (ORD-2, ORD-3)"_s), u"none"_s);
        QCOMPARE(answerTo(u"/orderId in (ord-1, ORD-3)"_s), u"none"_s);
    }
};

QTEST_GUILESS_MAIN(TestListShapes)
#include "tst_listshapes.moc"
