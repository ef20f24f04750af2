// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/headerrules.h"
#include "payload/fields/namefields.h"
#include "messages/names/namecache.h"
#include "messages/names/nameguess.h"
#include "messages/names/namesurvey.h"
#include "payload/masking/displaymask.h"
#include "support/fakebroker.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestMessageNames : public QObject
{
    Q_OBJECT

    //! Each "####" becomes the message's number, from 8812.
    static std::vector<DeadLetter> messages(const QString &payload, int count, const QString &queue = u"dlq"_s)
    {
        std::vector<DeadLetter> letters;
        for (int at = 0; at < count; ++at) {
            letters.push_back(test::sampleLetter(at, queue));
            letters.back().payload
                = Slice::of(QString(payload).replace(u"####"_s, QString::number(8812 + at)).toUtf8());
        }
        return letters;
    }
    static DeadLetter order() { return messages(uR"({"orderId":"ORD-####","ref":"R-####"})"_s, 1).front(); }
    static QString guessOf(const std::vector<DeadLetter> &letters)
    {
        return NameGuess::of(LetterEntry::ofAll(letters), {}).best().text();
    }
    static FieldPath path(const QString &text) { return FieldPath::parse(text).value(); }
    static MessageDecoder decoderIn(const QTemporaryDir &folder)
    {
        return offlineDecoder(folder.filePath(u"journal.sqlite"_s), u"shop"_s);
    }
    static NameSurvey survey(const std::vector<DeadLetter> &letters, const MessageDecoder &decoder)
    {
        LetterStore store;
        store.append(letters);
        return NameSurvey::of(store.entries(), store.counts(), decoder, false).value();
    }

private Q_SLOTS:
    void commonShapesAreRecognised_data()
    {
        QTest::addColumn<QJsonObject>("shape");
        QFile file(QStringLiteral(DLO_TEST_DATA "/name-shapes.jsonl"));
        QVERIFY(file.open(QFile::ReadOnly));
        while (!file.atEnd()) {
            const QJsonObject shape = QJsonDocument::fromJson(file.readLine()).object();
            QTest::newRow(qPrintable(shape[u"case"].toString())) << shape;
        }
    }
    void commonShapesAreRecognised()
    {
        QFETCH(const QJsonObject, shape);
        for (const int count : {1, 2, 12}) {
            const auto letters = messages(shape[u"payload"].toString(), count, shape[u"queue"].toString());
            QCOMPARE(guessOf(letters), shape[u"field"].toString());
            QCOMPARE(MessageNamer().nameOf(letters.front()).text.contains(u"8812"), !guessOf(letters).isEmpty());
        }
    }

    void anOrderMayRepeatButACategoryMayNot()
    {
        QCOMPARE(guessOf(messages(uR"({"id":####,"orderId":"ORD-1000"})"_s, 12)), u"/orderId"_s);
        QCOMPARE(guessOf(messages(uR"({"shelfId":"A-1000"})"_s, 12)), QString());
    }

    void aKeyOrHeaderNamesAnOpaquePayload()
    {
        auto letters = messages(u"plain text"_s, 1);
        letters[0].headers = {{recordKeyRow, u"record"_s, "8812"}, {u"x-request-id"_s, u"string"_s, "R-1234"}};
        QCOMPARE(guessOf(letters), u"header:record.key"_s);
        letters[0].payload = Slice::of(R"({"customerId":8812})"_ba);
        QCOMPARE(guessOf(letters), QString());
        letters[0].headers[0].value = "tenant-42";
        QCOMPARE(guessOf(letters), QString());
        letters[0].headers.push_back({u"x-order-id"_s, u"string"_s, "007"});
        QCOMPARE(MessageNamer().nameOf(letters[0]).label(), u"x-order-id 007"_s);
    }

    void titlesAreShort()
    {
        QCOMPARE(MessageNamer::titleOf(u"/data/orderId"_s), u"orderId"_s);
        QCOMPARE(MessageNamer::titleOf(u"/data/order/id"_s), u"order.id"_s);
        QCOMPARE(MessageNamer::titleOf(u"/payload/after/id"_s), u"id"_s);
        QCOMPARE(MessageNamer::titleOf(u"header:record.key"_s), u"Key"_s);
    }

    void aMissingOrMaskedFieldLeavesTheId()
    {
        const MessageNamer namer;
        QCOMPARE(namer.nameOf(order()), (MessageName{u"ORD-8812"_s, u"/orderId"_s}));
        for (const QString &payload : {uR"({"invoiceId":7})"_s, uR"({"orderId":null})"_s, uR"({"orderId":" "})"_s})
            QCOMPARE(namer.nameOf(messages(payload, 1).front()), MessageName{u"tx-0"_s});
        QCOMPARE(MessageNamer({}, MaskRules({u"/orderId"_s}, {})).nameOf(order()), MessageName{u"tx-0"_s});
        const MessageNamer masking({}, MaskRules({u"/ref"_s}, {}));
        QCOMPARE(masking.nameOf(order()).text, u"ORD-8812"_s);
        QCOMPARE(masking.nameOf(messages(uR"({"orderId":"ORD-8812","ref":"8812"})"_s, 1).front()).text, u"tx-0"_s);
    }

    void brokenJsonIsNamedByACompleteLeadingMember()
    {
        const MessageNamer namer;
        const MessageNamer masking({}, MaskRules({u"/orderId"_s}, {}));
        QVERIFY(namer.fieldOf(LetterEntry::of(order())) && masking.fieldOf(LetterEntry::of(order())));
        for (const QString &payload : {u"{\"t\":NaN,\"orderId\":\"ORD-8812\",\"to"_s, u"{'orderId': 'ORD-8812'}"_s}) {
            QCOMPARE(namer.nameOf(messages(payload, 1).front()).text, u"ORD-8812"_s);
            QCOMPARE(masking.nameOf(messages(payload, 1).front()).text, u"tx-0"_s);
        }
        for (const QString &payload : {u"{\"orderId\":88"_s, u"{\"parent\":{\"orderId\":7,"_s})
            QCOMPARE(namer.nameOf(messages(payload, 1).front()).text, u"tx-0"_s);
    }

    void aDecryptedValueIsOnlyForTheScreen()
    {
        DeadLetter letter = order();
        letter.protection = Protection::DecryptedByBroker;
        QCOMPARE(MessageNamer().nameOf(letter), (MessageName{u"ORD-8812"_s, u"/orderId"_s, true}));
        const MessageNamer forFile({}, {}, MessageNamer::Decrypted::Omitted);
        QCOMPARE(forFile.nameOf(order()).text, u"ORD-8812"_s);
        QCOMPARE(forFile.nameOf(letter), MessageName{u"tx-0"_s});
    }

    void aGuessSurvivesARestartUntilManyMessagesContradictIt()
    {
        const QTemporaryDir folder;
        const MessageDecoder before = decoderIn(folder);
        QCOMPARE(survey(messages(uR"({"invoiceId":####})"_s, 2), before).title(), u"invoiceId"_s);
        QVERIFY(NameFields::of(before)->save());
        const MessageDecoder after = decoderIn(folder);
        QCOMPARE(survey(messages(uR"({"orderId":####})"_s, 2), after).title(), u"invoiceId"_s);
        QCOMPARE(survey(messages(uR"({"invoiceId":####,"orderId":####})"_s, 9), after).title(), u"invoiceId"_s);
        QCOMPARE(survey(messages(uR"({"orderId":####})"_s, 9), after).title(), u"orderId"_s);
    }

    void drainingAQueueDoesNotMakeAConstantItsName()
    {
        const QTemporaryDir folder;
        const MessageDecoder decoder = decoderIn(folder);
        for (const int count : {12, 1})
            QCOMPARE(survey(messages(uR"({"id":1000})"_s, count), decoder).fields, QStringList());
        QCOMPARE(survey({order()}, decoder).title(), u"orderId"_s);
    }

    void aSmallQueueInALongListGetsItsField()
    {
        const QTemporaryDir folder;
        auto letters = messages(uR"({"orderId":####})"_s, 9000);
        letters[1] = messages(uR"({"refundId":####})"_s, 1, u"refunds"_s).front();
        QCOMPARE(survey(letters, decoderIn(folder)).fields, (QStringList{u"/orderId"_s, u"/refundId"_s}));
    }

    void choicesOfTwoProcessesAreMergedIntoADamagedFile()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"names.json"_s));
        QVERIFY(file.open(QFile::WriteOnly) && file.write("damaged") > 0);
        file.close();
        NameFields one(file.fileName());
        NameFields other(file.fileName());
        one.setChoice(u"orders"_s, path(u"/ref"_s));
        other.setChoice(u"refunds"_s, FieldPath());
        QVERIFY(one.save() && other.save());
        QCOMPARE(NameFields(file.fileName()).choice(u"orders"_s), path(u"/ref"_s));
        QCOMPARE(NameFields(file.fileName()).choice(u"refunds"_s), FieldPath());
        QCOMPARE(QDir(folder.path()).entryList({u"*.unreadable-*"_s}).size(), 1);
        one.setChoice(u"orders"_s, std::nullopt);
        QVERIFY(one.save());
        QVERIFY(!NameFields(file.fileName()).choice(u"orders"_s));
    }

    void theCacheGuessesOnAWorkerAndFollowsChoicesAndMasks()
    {
        const QTemporaryDir folder;
        const MessageDecoder decoder = decoderIn(folder);
        NameCache names(u"shop"_s, decoder);
        QCOMPARE(names.nameOf(order()).text, u"tx-0"_s);
        QTRY_COMPARE(names.recentLabel(order().key()), u"ORD-8812"_s);
        NameFields::of(decoder)->setChoice(u"dlq"_s, path(u"/ref"_s));
        QCOMPARE(names.nameOf(order()).text, u"R-8812"_s);
        DisplayMask::instance().setRules({{u"shop"_s, MaskRules({u"/ref"_s}, {})}});
        const auto unmask = qScopeGuard([] { DisplayMask::instance().setRules({}); });
        QCOMPARE(names.recentLabel(order().key()), QString());
        QCOMPARE(names.nameOf(order()).text, u"tx-0"_s);
    }
};

QTEST_GUILESS_MAIN(TestMessageNames)
#include "tst_messagenames.moc"
