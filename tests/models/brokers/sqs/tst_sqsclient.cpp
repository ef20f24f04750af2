// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"

#include "brokers/brokerregistry.h"

#include <QJsonArray>
#include <QSignalSpy>

using namespace dlo;
using namespace dlo::sqs;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

const Queue *named(const std::vector<Queue> &queues, const QString &name)
{
    const auto found = std::ranges::find(queues, name, &Queue::name);
    return found == queues.end() ? nullptr : &*found;
}

QStringList ids(const LetterPage &page)
{
    QStringList ids;
    for (const auto &letter : page.letters)
        ids += letter.messageId;
    ids.sort();
    return ids;
}

} // namespace

//! What the client asks, and what it makes of the answers.
class TestSqsClient : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void registered();
    void probes();
    void requestsAreSigned();
    void mapsWhoFeedsWhom();
    void queueOfAnotherAccountInAPolicy();
    void depths();
    void readsAllAndGivesBack();
    void pagesHoldTogether();
    void givesBackWhenNobodyGoesOn();
    void lettersOfAllQueues();
    void tellsWhatItCouldNotSee();
    void refusesToReadWhatWouldMoveOn();
    void fifoGroupBlocks();
    void damagedOnesAreGivenBackToo();
    void pushes();
    void pushRefusals_data();
    void pushRefusals();
    void queuesOwnLimit();
    void fifoDeduplication();
    void fifoAlwaysHasAnId();
    void removes();
    void removesManyWithOneSearch();
    void removeOfWhatIsNotThere();
    void removeOfWhatAnotherHolds();
    void staleHandlesAreRenewed();
    void purges();
    void moves();
    void moveJoinsTheRunningOne();
    void moveRaces();
    void policies_data();
    void policies();
    void otherRegion();
    void curlLines();
    void detailsAskNothing();
};

void TestSqsClient::registered()
{
    QVERIFY(makeBroker({.kind = u"sqs"_s, .url = QUrl(u"http://127.0.0.1:1"_s)}).has_value());
    QCOMPARE(makeBroker({.kind = u"sqs"_s, .url = QUrl(u"ftp://x"_s)}).error().code, u"bad-url"_s);
}

void TestSqsClient::probes()
{
    StubbedSqs sqs;
    const auto info = await(sqs.client->probe());
    QVERIFY(info.has_value());
    QCOMPARE(info->product, u"Amazon SQS"_s);
    QCOMPARE(sqs.client->info().product, u"Amazon SQS"_s);
    const auto &can = sqs.client->info().capabilities;
    QCOMPARE(can.reading, ReadEffect::Received);
    QVERIFY(can.deadLetterQueues && !can.marksDecrypted && can.headers.carried);
    for (const auto ability : {Ability::Push, Ability::Remove, Ability::MoveAll, Ability::SetPolicy, Ability::Purge})
        QVERIFY(can.can(ability));
    for (const auto ability : {Ability::ListGroups, Ability::Replay, Ability::ReplayElsewhere, Ability::GroupDepth})
        QCOMPARE(can.can(ability).reason, Reason::NotOfThisBroker);
    QVERIFY(await(sqs.client->groups())->empty());
    sqs.stub.fault(u"ListQueues"_s, SqsStub::error("AccessDeniedException", "403 Forbidden"));
    const auto less = await(sqs.client->probe());
    QCOMPARE(less->capabilities.can(Ability::ListQueues).reason, Reason::CredentialMayNot);
    QVERIFY(less->capabilities.can(Ability::Push));
}

void TestSqsClient::requestsAreSigned()
{
    StubbedSqs sqs;
    QVERIFY(await(sqs.client->probe()).has_value());
    const auto &headers = sqs.stub.requests().front().headers;
    QCOMPARE(headers.value("content-type"), "application/x-amz-json-1.0");
    QCOMPARE(headers.value("x-amz-target"), "AmazonSQS.ListQueues");
    const auto authorization = headers.value("authorization");
    QVERIFY(authorization.startsWith("AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/"));
    QVERIFY(authorization.contains("/us-east-1/sqs/aws4_request"));
    QVERIFY(authorization.contains("SignedHeaders=content-type;host;x-amz-date;x-amz-target,"));
    // What was signed is what arrived.
    SigV4 signer("us-east-1", "sqs");
    SignedParts parts{.body = R"({"MaxResults":1})"};
    for (const char *name : {"content-type", "host", "x-amz-date", "x-amz-target"})
        parts.headers.emplace_back(name, headers.value(name));
    const AwsKeys keys{.accessKeyId = "AKIDEXAMPLE", .secretKey = Secret("hush-hush-hush")};
    QCOMPARE(signer.authorization(parts, keys, headers.value("x-amz-date")), authorization);
}

void TestSqsClient::mapsWhoFeedsWhom()
{
    StubbedSqs sqs(2);
    sqs.stub.add(u"returns"_s, u"orders-dlq"_s, 7);
    sqs.stub.add(u"A-Z_a-z_0-9"_s);
    sqs.stub.add(u"mail.fifo"_s, u"mail-dlq.fifo"_s);
    sqs.stub.add(u"mail-dlq.fifo"_s);
    sqs.stub.queue(u"orders"_s).messages.push_back({.id = u"x"_s, .body = u"x"_s});
    const auto queues = await(sqs.client->queues());
    QVERIFY(queues.has_value());
    QCOMPARE(queues->size(), 6U);
    const auto *dlq = named(*queues, u"orders-dlq"_s);
    QCOMPARE(dlq->sources, (QStringList{u"orders"_s, u"returns"_s}));
    QCOMPARE(dlq->deadLetters, 2);
    QVERIFY(!dlq->policy && !dlq->pending);
    QCOMPARE(dlq->fifo, false);
    QCOMPARE(dlq->retentionSeconds, 345'600);
    QVERIFY(dlq->id.endsWith(u"/111122223333/orders-dlq"_s));
    const auto *source = named(*queues, u"returns"_s);
    QCOMPARE(source->policy, (RedrivePolicy{u"orders-dlq"_s, 7}));
    QVERIFY(source->sources.isEmpty() && !source->deadLetters);
    QCOMPARE(named(*queues, u"orders"_s)->pending, 1);
    QCOMPARE(named(*queues, u"mail-dlq.fifo"_s)->fifo, true);
    QVERIFY(named(*queues, u"A-Z_a-z_0-9"_s));
}

void TestSqsClient::queueOfAnotherAccountInAPolicy()
{
    StubbedSqs sqs;
    const auto foreign = u"arn:aws:sqs:eu-west-1:999:attic"_s;
    sqs.stub.queue(u"orders"_s).attributes["RedrivePolicy"_L1]
        = u"{\"deadLetterTargetArn\":\"%1\",\"maxReceiveCount\":\"4\"}"_s.arg(foreign);
    const auto queues = await(sqs.client->queues());
    QCOMPARE(named(*queues, u"orders"_s)->policy, (RedrivePolicy{foreign, 4}));
    QVERIFY(named(*queues, u"orders-dlq"_s)->sources.isEmpty());
    QVERIFY(!named(*queues, foreign));
}

void TestSqsClient::depths()
{
    StubbedSqs sqs(3);
    const auto first = await(sqs.client->depth());
    QCOMPARE(first->size(), 1U);
    QCOMPARE(first->at(0).queue, u"orders-dlq"_s);
    QCOMPARE(first->at(0).depth, 3);
    sqs.stub.forget();
    // One in somebody's hands still lies there.
    sqs.stub.queue(u"orders-dlq"_s).messages[0].elsewhere = true;
    sqs.stub.put(u"orders-dlq"_s, u"more"_s, u"x"_s);
    QCOMPARE(await(sqs.client->depth())->at(0).depth, 4);
    QCOMPARE(sqs.stub.operations(), QStringList{u"GetQueueAttributes"_s});
    sqs.stub.removeQueue(u"orders-dlq"_s);
    QVERIFY(await(sqs.client->depth())->empty());
}

void TestSqsClient::readsAllAndGivesBack()
{
    StubbedSqs sqs(25);
    sqs.client->setPatience({.poll = std::chrono::seconds(0), .linger = std::chrono::hours(1)});
    const auto page = sqs.all();
    QVERIFY(page.has_value());
    QCOMPARE(page->letters.size(), 25U);
    QCOMPARE(page->unseen, 0);
    QCOMPARE(page->letters.at(3).payload.bytes(), R"({"n":3})");
    QCOMPARE(page->letters.at(3).sourceQueue, u"orders"_s);
    QCOMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
    // Each was received once: the count that cannot be put back was raised by one.
    for (const auto &message : sqs.stub.queue(u"orders-dlq"_s).messages)
        QCOMPARE(message.received, 1);
    QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 7); // 10, 10, 5, none, and three final polls
    QCOMPARE(sqs.stub.count(u"ChangeMessageVisibilityBatch"_s), 3);
    const auto again = sqs.all();
    QCOMPARE(ids(*again), ids(*page));
}

void TestSqsClient::pagesHoldTogether()
{
    StubbedSqs sqs(25);
    sqs.client->setPatience({.retries = 0, .poll = std::chrono::seconds(0), .linger = std::chrono::hours(1)});
    sqs.client->setPageRows(10);
    QSet<QString> seen;
    const auto reader = sqs.reader();
    for (const qsizetype expected : {10, 10, 5}) {
        const auto page = await(reader->next());
        QCOMPARE(qsizetype(page->letters.size()), expected);
        for (const auto &letter : page->letters)
            seen.insert(letter.messageId);
        QVERIFY(page->next || expected < 10);
    }
    while (!reader->atEnd()) // a slow page ends before the final polls
        QVERIFY(await(reader->next())->letters.empty());
    QCOMPARE(seen.size(), 25);
    for (const auto &message : sqs.stub.queue(u"orders-dlq"_s).messages)
        QCOMPARE(message.received, 1);
    QCOMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
}

//! And who goes on later is not told twice of what was told.
void TestSqsClient::givesBackWhenNobodyGoesOn()
{
    StubbedSqs sqs(25);
    sqs.client->setPageRows(10);
    const auto reader = sqs.reader();
    const auto first = await(reader->next());
    QCOMPARE(first->letters.size(), 10U);
    QTRY_COMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
    const auto second = await(reader->next());
    QCOMPARE(second->letters.size(), 10U);
    const auto before = ids(*first);
    for (const auto &id : ids(*second))
        QVERIFY(!before.contains(id));
}

void TestSqsClient::lettersOfAllQueues()
{
    StubbedSqs sqs(3);
    sqs.stub.add(u"mail"_s, u"mail-dlq"_s);
    sqs.stub.add(u"mail-dlq"_s);
    sqs.stub.put(u"mail-dlq"_s, u"mail-1"_s, u"x"_s);
    sqs.stub.put(u"mail"_s, u"alive"_s, u"x"_s);
    // One that hands on what is read is left alone, and said to be.
    sqs.stub.add(u"first"_s, u"second"_s);
    sqs.stub.add(u"second"_s, u"orders-dlq"_s);
    sqs.stub.put(u"second"_s, u"moved-1"_s, u"x"_s);
    const auto page = sqs.all({});
    QCOMPARE(ids(*page), (QStringList{u"m-0"_s, u"m-1"_s, u"m-2"_s, u"mail-1"_s}));
    QCOMPARE(page->unseen, 1);
    QCOMPARE(sqs.stub.queue(u"second"_s).messages.front().received, 0);
    QCOMPARE(sqs.stub.queue(u"mail"_s).messages.front().received, 0);
    // Of a group there is nothing here, and nobody's message is touched to say so.
    sqs.stub.forget();
    const auto none = await(sqs.client->read({.queue = u"orders-dlq"_s, .group = u"g"_s}, ReadAhead::None)->next());
    QVERIFY(none->letters.empty() && !none->next);
    QVERIFY(sqs.stub.requests().empty());
}

void TestSqsClient::tellsWhatItCouldNotSee()
{
    StubbedSqs sqs(5);
    sqs.stub.queue(u"orders-dlq"_s).messages[1].elsewhere = true;
    sqs.stub.queue(u"orders-dlq"_s).messages[2].elsewhere = true;
    const auto page = sqs.all();
    QCOMPARE(page->letters.size(), 3U);
    QCOMPARE(page->unseen, 2);
}

void TestSqsClient::refusesToReadWhatWouldMoveOn()
{
    StubbedSqs sqs(2);
    sqs.stub.add(u"attic"_s);
    sqs.stub.add(u"orders-dlq"_s, u"attic"_s, 5);
    sqs.stub.put(u"orders-dlq"_s, u"m-0"_s, u"x"_s);
    const auto page = sqs.all();
    QCOMPARE(page.error().kind, ErrorKind::Rejected);
    QCOMPARE(page.error().code, u"reading-moves-letters"_s);
    QVERIFY(page.error().serverText.contains(u"attic"_s));
    QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 0);
    // Once the queues are known, without any request.
    QVERIFY(await(sqs.client->queues()).has_value());
    sqs.stub.forget();
    QCOMPARE(sqs.all().error().code, u"reading-moves-letters"_s);
    QVERIFY(sqs.stub.requests().empty());
    const auto told = sqs.all({.queue = u"orders-dlq"_s, .whateverItDoes = true});
    QCOMPARE(told->letters.size(), 1U);
}

//! Ten of one group at most: the others are behind them, and counted.
void TestSqsClient::fifoGroupBlocks()
{
    StubbedSqs sqs;
    sqs.stub.add(u"mail-dlq.fifo"_s);
    for (int i = 0; i < 13; ++i)
        sqs.stub.put(u"mail-dlq.fifo"_s, u"f-%1"_s.arg(i, 2, 10, QChar(u'0')), u"x"_s, u"group-a"_s);
    const auto page = sqs.all({.queue = u"mail-dlq.fifo"_s});
    QCOMPARE(page->letters.size(), 10U);
    QCOMPARE(page->unseen, 3);
    QCOMPARE(page->letters.front().address.partition, u"group-a"_s);
    QCOMPARE(sqs.stub.hidden(u"mail-dlq.fifo"_s), 0);
    auto behind = page->letters.back();
    behind.rowId = u"f-12"_s;
    const auto removed = await(sqs.client->lease()->settle(behind));
    QCOMPARE(removed.error().kind, ErrorKind::Conflict);
    QCOMPARE(removed.error().code, u"behind-its-group"_s);
}

void TestSqsClient::damagedOnesAreGivenBackToo()
{
    StubbedSqs sqs(3);
    sqs.stub.queue(u"orders-dlq"_s).messages[1].attributes
        = {{u"a"_s, QJsonObject{{"DataType"_L1, u"Binary"_s}, {"BinaryValue"_L1, u"not base64!"_s}}}};
    const auto page = sqs.all();
    QCOMPARE(page->letters.size(), 2U);
    QCOMPARE(page->unreadable.size(), 1U);
    QCOMPARE(page->unreadable.front().rowId, u"m-1"_s);
    QCOMPARE(page->unseen, 0);
    QCOMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
}

void TestSqsClient::pushes()
{
    StubbedSqs sqs;
    const std::vector<Header> attributes{{u"City"_s, u"String.town"_s, "Oslo"},
                                         {u"Raw"_s, u"Binary"_s, QByteArray("\0\xFF", 2)}};
    const QByteArray payload = "{ \"a\" : 1.10 }\n\xC3\xA9";
    const auto receipt = await(sqs.client->push(
        {.to = {u"orders"_s, {}}, .transactionId = u"fix-1"_s, .payload = payload, .headers = attributes}));
    QVERIFY2(receipt.has_value(), qPrintable(receipt ? QString() : receipt.error().code.text()));
    QCOMPARE(receipt->status, PushStatus::Queued);
    QVERIFY(receipt->transactionId.isEmpty()); // a standard queue takes none
    const auto &message = sqs.stub.queue(u"orders"_s).messages.back();
    QCOMPARE(receipt->messageId, message.id);
    QCOMPARE(message.body.toUtf8(), payload);
    QCOMPARE(message.attributes["City"_L1].toObject()["DataType"_L1].toString(), u"String.town"_s);
    QCOMPARE(message.attributes["Raw"_L1].toObject()["BinaryValue"_L1].toString(), u"AP8="_s);
    QVERIFY(message.dedup.isEmpty() && message.group.isEmpty());
    // It stored something else, by its own account: what became of it is not known.
    sqs.stub.fault(
        u"SendMessage"_s,
        {.status = "200 OK", .body = R"({"MessageId":"x","MD5OfMessageBody":"00000000000000000000000000000000"})"});
    const auto error = await(sqs.client->push({.to = {u"orders"_s, {}}, .payload = "x"})).error();
    QCOMPARE(error.code, u"digest-mismatch"_s);
    QVERIFY(error.mayHaveHappened);
}

void TestSqsClient::pushRefusals_data()
{
    QTest::addColumn<PushItem>("item");
    QTest::addColumn<QString>("code");
    QTest::addColumn<QString>("words");
    const auto row = [](const char *name, const PushItem &item, const char *code, const char *words = "") {
        QTest::newRow(name) << item << QString::fromLatin1(code) << QString::fromLatin1(words);
    };
    const Destination to{u"orders"_s, {}};
    const Destination fifo{u"mail.fifo"_s, u"g"_s};
    row("empty", {.to = to}, "empty-payload", "byte 0");
    row("control character", {.to = to, .payload = "abc\x02"}, "character-not-allowed", "byte 3");
    row("no UTF-8", {.to = to, .payload = "a\xFF"}, "invalid-utf8", "byte 1");
    row("too large", {.to = to, .payload = QByteArray(1'048'577, 'x')}, "too-large", "byte 1048576");
    row("too large with an attribute",
        {.to = to, .payload = QByteArray(1'048'570, 'x'), .headers = {{u"a"_s, u"String"_s, "v"}}}, "too-large",
        "byte 1048568");
    row("attribute", {.to = to, .payload = "x", .headers = {{u"a"_s, u"String"_s, ""}}}, "header-value-empty", "row 0");
    row("control character in an attribute",
        {.to = to, .payload = "x", .headers = {{u"note"_s, u"String"_s, "ab\x02"}}}, "header-value-not-text",
        "note, byte 2");
    row("eleven attributes",
        {.to = to,
         .payload = "x",
         .headers =
             [] {
                 std::vector<Header> headers;
                 for (int i = 0; i < 11; ++i)
                     headers.push_back({u"a%1"_s.arg(i), u"String"_s, "v"});
                 return headers;
             }()},
        "headers-too-many", "row -1");
    row("FIFO without a group", {.to = {u"mail.fifo"_s, {}}, .payload = "x"}, "fifo-needs-group");
    row("group with a blank", {.to = {u"mail.fifo"_s, u"a b"_s}, .payload = "x"}, "partition-invalid");
    row("id with a blank", {.to = fifo, .transactionId = u"a b"_s, .payload = "x"}, "transaction-id-invalid");
    row("long id", {.to = fifo, .transactionId = QString(129, u'x'), .payload = "x"}, "transaction-id-invalid");
    row("illegal name", {.to = {u"a/b"_s, {}}, .payload = "x"}, "cannot-be-addressed");
}

void TestSqsClient::pushRefusals()
{
    QFETCH(const PushItem, item);
    QFETCH(const QString, code);
    QFETCH(const QString, words);
    StubbedSqs sqs;
    sqs.stub.add(u"mail.fifo"_s);
    const auto receipt = await(sqs.client->push(item));
    QVERIFY(!receipt.has_value());
    QCOMPARE(receipt.error().kind, ErrorKind::Rejected);
    QCOMPARE(receipt.error().code, code);
    QCOMPARE(receipt.error().serverText, words);
    QVERIFY(!receipt.error().mayHaveHappened);
    QCOMPARE(sqs.stub.count(u"SendMessage"_s), 0);
}

void TestSqsClient::queuesOwnLimit()
{
    StubbedSqs sqs;
    sqs.stub.queue(u"orders"_s).attributes["MaximumMessageSize"_L1] = u"1024"_s;
    QVERIFY(await(sqs.client->push({.to = {u"orders"_s, {}}, .payload = QByteArray(1024, 'x')})).has_value());
    const auto error = await(sqs.client->push({.to = {u"orders"_s, {}}, .payload = QByteArray(1025, 'x')})).error();
    QCOMPARE(error.code, u"too-large"_s);
    QCOMPARE(error.serverText, u"byte 1024"_s);
}

//! Accepted and dropped is told as what it is.
void TestSqsClient::fifoDeduplication()
{
    StubbedSqs sqs;
    sqs.stub.add(u"mail.fifo"_s);
    const PushItem item{.to = {u"mail.fifo"_s, u"g"_s}, .transactionId = u"fix-7"_s, .payload = "x"};
    const auto first = await(sqs.client->push(item));
    QCOMPARE(first->status, PushStatus::Queued);
    QCOMPARE(first->transactionId, u"fix-7"_s);
    const auto second = await(sqs.client->push(item));
    QCOMPARE(second->status, PushStatus::Duplicate);
    QCOMPARE(second->messageId, first->messageId);
    QCOMPARE(sqs.stub.queue(u"mail.fifo"_s).messages.size(), 1U);
    // The original itself, which was read here: it kept its id when it died.
    sqs.stub.add(u"mail-dlq.fifo"_s);
    sqs.stub.put(u"mail-dlq.fifo"_s, u"original"_s, u"x"_s, u"g"_s);
    sqs.stub.queue(u"mail-dlq.fifo"_s).messages.back().source = SqsStub::arn(u"mail.fifo"_s);
    sqs.stub.queue(u"mail.fifo"_s).dedup.insert(u"d-original"_s, {.id = u"original"_s, .body = u"x"_s});
    QCOMPARE(sqs.all({.queue = u"mail-dlq.fifo"_s})->letters.size(), 1U);
    const auto third
        = await(sqs.client->push({.to = {u"mail.fifo"_s, u"g"_s}, .transactionId = u"d-original"_s, .payload = "x"}));
    QCOMPARE(third->status, PushStatus::Duplicate);
    QCOMPARE(await(sqs.client->dedupWindow(u"mail.fifo"_s)), std::chrono::seconds(300));
    QCOMPARE(await(sqs.client->dedupWindow(u"orders"_s)), std::chrono::seconds(0));
}

void TestSqsClient::fifoAlwaysHasAnId()
{
    StubbedSqs sqs;
    sqs.stub.add(u"mail.fifo"_s);
    const PushItem item{.to = {u"mail.fifo"_s, u"g"_s}, .payload = "x"};
    const auto first = await(sqs.client->push(item));
    const auto second = await(sqs.client->push(item));
    QVERIFY(!first->transactionId.isEmpty());
    QVERIFY(first->transactionId != second->transactionId);
    QCOMPARE(sqs.stub.queue(u"mail.fifo"_s).messages.size(), 2U);
    QCOMPARE(sqs.stub.queue(u"mail.fifo"_s).messages.back().group, u"g"_s);
}

void TestSqsClient::removes()
{
    StubbedSqs sqs(25);
    const auto receipt = await(sqs.client->lease()->settle(StubbedSqs::letter(u"m-17"_s)));
    QCOMPARE(receipt->status, RemoveStatus::Removed);
    const auto &left = sqs.stub.queue(u"orders-dlq"_s).messages;
    QCOMPARE(left.size(), 24U);
    QVERIFY(std::ranges::none_of(left, [](const auto &message) { return message.id == u"m-17"; }));
    // The others are everybody's again.
    QTRY_COMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
    auto nowhere = StubbedSqs::letter({});
    QCOMPARE(await(sqs.client->lease()->settle(nowhere)).error().code, u"cannot-be-addressed"_s);
    QCOMPARE(sqs.client->addressable(nowhere).reason, Reason::CannotBeAddressed);
    QVERIFY(sqs.client->addressable(left.empty() ? nowhere : StubbedSqs::letter(left.front().id)));
}

void TestSqsClient::removesManyWithOneSearch()
{
    StubbedSqs sqs(40);
    int removed = 0;
    for (int i = 0; i < 40; ++i)
        sqs.client->lease()
            ->settle(StubbedSqs::letter(u"m-%1"_s.arg(i)))
            .then([&removed](const Result<RemoveReceipt> &receipt) {
                removed += receipt && receipt->status == RemoveStatus::Removed ? 1 : 0;
            });
    QTRY_COMPARE(removed, 40);
    QVERIFY(sqs.stub.queue(u"orders-dlq"_s).messages.empty());
    QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 4);
    QVERIFY(sqs.stub.count(u"DeleteMessageBatch"_s) + sqs.stub.count(u"DeleteMessage"_s) <= 4);
}

void TestSqsClient::removeOfWhatIsNotThere()
{
    StubbedSqs sqs(5);
    QCOMPARE(await(sqs.client->lease()->settle(StubbedSqs::letter(u"other"_s)))->status, RemoveStatus::Gone);
    QCOMPARE(sqs.stub.queue(u"orders-dlq"_s).messages.size(), 5U);
    QTRY_COMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
    sqs.stub.removeQueue(u"orders-dlq"_s);
    const auto error = await(sqs.client->lease()->settle(StubbedSqs::letter(u"m-1"_s))).error();
    QCOMPARE(error.kind, ErrorKind::NotFound);
    QCOMPARE(error.code, u"QueueDoesNotExist"_s);
}

//! That is not "gone": it may come back.
void TestSqsClient::removeOfWhatAnotherHolds()
{
    StubbedSqs sqs(5);
    sqs.stub.queue(u"orders-dlq"_s).messages[2].elsewhere = true;
    const auto error = await(sqs.client->lease()->settle(StubbedSqs::letter(u"m-2"_s))).error();
    QCOMPARE(error.kind, ErrorKind::Conflict);
    QCOMPARE(error.code, u"held-by-another"_s);
    QVERIFY(!error.mayHaveHappened);
    QCOMPARE(sqs.stub.count(u"DeleteMessage"_s), 0);
    sqs.stub.queue(u"orders-dlq"_s).messages[2].elsewhere = false;
    sqs.stub.queue(u"orders-dlq"_s).attributes["ApproximateNumberOfMessagesDelayed"_L1] = u"3"_s;
    QCOMPARE(await(sqs.client->lease()->settle(StubbedSqs::letter(u"other"_s))).error().code, u"delayed"_s);
}

void TestSqsClient::staleHandlesAreRenewed()
{
    StubbedSqs sqs(3);
    sqs.stub.fault(u"DeleteMessage"_s, SqsStub::error("ReceiptHandleIsInvalid", "404 Not Found"), 2);
    // The message is visible again, as it is when a handle has gone stale.
    sqs.stub.before = [&sqs](const SqsStub::Request &request) {
        if (request.operation == u"DeleteMessage" && sqs.stub.count(u"DeleteMessage"_s) < 3)
            sqs.stub.queue(u"orders-dlq"_s).messages[1].hiddenUntil = QDeadlineTimer(0);
    };
    QCOMPARE(await(sqs.client->lease()->settle(StubbedSqs::letter(u"m-1"_s)))->status, RemoveStatus::Removed);
    QCOMPARE(sqs.stub.queue(u"orders-dlq"_s).messages.size(), 2U);
    QStringList handles;
    for (const auto &request : sqs.stub.requests()) {
        if (request.operation == u"DeleteMessage")
            handles += request.body["ReceiptHandle"_L1].toString();
    }
    QCOMPARE(QSet<QString>(handles.begin(), handles.end()).size(), 3);
}

void TestSqsClient::purges()
{
    StubbedSqs sqs(3);
    QCOMPARE(await(sqs.client->purge({}, {})).error().code, u"empty-name"_s);
    QCOMPARE(await(sqs.client->purge(u"orders-dlq"_s, u""_s)).error().code, u"empty-name"_s);
    QCOMPARE(await(sqs.client->purge(u"a/b"_s, {})).error().code, u"cannot-be-addressed"_s);
    QCOMPARE(await(sqs.client->purge(u"orders-dlq"_s, u"g"_s)).error().kind, ErrorKind::RouteMissing);
    QVERIFY(sqs.stub.requests().empty());
    QVERIFY(await(sqs.client->purge(u"orders-dlq"_s, {})).has_value());
    QVERIFY(sqs.stub.queue(u"orders-dlq"_s).messages.empty());
    sqs.stub.fault(u"PurgeQueue"_s, SqsStub::error("PurgeQueueInProgress", "403 Forbidden"));
    const auto error = await(sqs.client->purge(u"orders-dlq"_s, {})).error();
    QCOMPARE(error.kind, ErrorKind::RateLimited);
    QCOMPARE(error.retryAfter, std::chrono::seconds(60));
    QVERIFY(!error.mayHaveHappened);
    QCOMPARE(sqs.stub.count(u"PurgeQueue"_s), 2); // not repeated
    QCOMPARE(await(sqs.client->purge(u"missing"_s, {})).error().kind, ErrorKind::NotFound);
}

void TestSqsClient::moves()
{
    StubbedSqs sqs(3);
    sqs.stub.before = [&sqs](const SqsStub::Request &request) {
        if (request.operation == u"StartMessageMoveTask")
            sqs.stub.moves = {{"Results"_L1,
                               QJsonArray{QJsonObject{{"TaskHandle"_L1, u"task-1"_s},
                                                      {"Status"_L1, u"RUNNING"_s},
                                                      {"StartedTimestamp"_L1, qint64(1'717'000'200'000)}}}}};
    };
    const auto task = await(
        sqs.client->mover()->startMove({.queue = u"orders-dlq"_s, .destination = u"orders"_s, .mostPerSecond = 9}));
    QVERIFY(task.has_value());
    QCOMPARE(task->id, u"task-1"_s);
    QCOMPARE(task->state, MoveState::Running);
    QCOMPARE(task->startedAt, 1'717'000'200'000);
    QVERIFY(!task->joined);
    const auto start = std::ranges::find(sqs.stub.requests(), u"StartMessageMoveTask"_s, &SqsStub::Request::operation);
    QCOMPARE(start->body["SourceArn"_L1].toString(), SqsStub::arn(u"orders-dlq"_s));
    QCOMPARE(start->body["DestinationArn"_L1].toString(), SqsStub::arn(u"orders"_s));
    QCOMPARE(start->body["MaxNumberOfMessagesPerSecond"_L1].toInt(), 9);
    // Ended: without a handle, found by when it began.
    sqs.stub.moves = {{"Results"_L1,
                       QJsonArray{QJsonObject{{"Status"_L1, u"COMPLETED"_s},
                                              {"StartedTimestamp"_L1, qint64(1'717'000'200'000)},
                                              {"ApproximateNumberOfMessagesMoved"_L1, 3}}}}};
    const auto now = await(sqs.client->mover()->move(*task));
    QCOMPARE(now->state, MoveState::Done);
    QCOMPARE(now->moved, 3);
    QCOMPARE(now->id, u"task-1"_s);
    QCOMPARE(await(sqs.client->mover()->moves(u"orders-dlq"_s))->size(), 1U);
    const auto cancelled = await(sqs.client->mover()->cancelMove(*task));
    QCOMPARE(cancelled->state, MoveState::Cancelling);
    QCOMPARE(cancelled->moved, 17);
    sqs.stub.moves = {};
    QCOMPARE(await(sqs.client->mover()->move(*task)).error().kind, ErrorKind::NotFound);
    sqs.stub.add(u"x.fifo"_s);
    QCOMPARE(await(sqs.client->mover()->startMove({.queue = u"orders-dlq"_s, .destination = u"x.fifo"_s})).error().code,
             u"queue-type-mismatch"_s);
}

void TestSqsClient::moveJoinsTheRunningOne()
{
    StubbedSqs sqs(3);
    sqs.stub.moves
        = {{"Results"_L1, QJsonArray{QJsonObject{{"TaskHandle"_L1, u"theirs"_s}, {"Status"_L1, u"RUNNING"_s}}}}};
    const auto task = await(sqs.client->mover()->startMove({.queue = u"orders-dlq"_s}));
    QVERIFY(task->joined);
    QCOMPARE(task->id, u"theirs"_s);
    QCOMPARE(sqs.stub.count(u"StartMessageMoveTask"_s), 0);
}

//! Somebody else started one between our two questions.
void TestSqsClient::moveRaces()
{
    StubbedSqs sqs(3);
    sqs.stub.fault(u"StartMessageMoveTask"_s, SqsStub::error("InvalidParameterValueException"), 2);
    const auto refused = await(sqs.client->mover()->startMove({.queue = u"orders-dlq"_s}));
    QCOMPARE(refused.error().code, u"InvalidParameterValueException"_s);
    sqs.stub.before = [&sqs](const SqsStub::Request &request) {
        if (request.operation == u"StartMessageMoveTask")
            sqs.stub.moves = {
                {"Results"_L1, QJsonArray{QJsonObject{{"TaskHandle"_L1, u"theirs"_s}, {"Status"_L1, u"RUNNING"_s}}}}};
    };
    const auto task = await(sqs.client->mover()->startMove({.queue = u"orders-dlq"_s}));
    QVERIFY(task->joined);
    // A server that has no such call: the ability goes, with its reason.
    sqs.stub.before = {};
    QVERIFY(await(sqs.client->probe()).has_value());
    QSignalSpy changed(sqs.client.get(), &Broker::infoChanged);
    sqs.stub.fault(u"ListMessageMoveTasks"_s, SqsStub::error("UnknownOperationException"));
    QCOMPARE(await(sqs.client->mover()->startMove({.queue = u"orders-dlq"_s})).error().kind, ErrorKind::RouteMissing);
    QCOMPARE(sqs.client->info().capabilities.can(Ability::MoveAll).reason, Reason::NotInThisVersion);
    QVERIFY(changed.count() > 0);
}

void TestSqsClient::policies_data()
{
    QTest::addColumn<QString>("queue");
    QTest::addColumn<RedrivePolicy>("policy");
    QTest::addColumn<QString>("code");
    QTest::newRow("set") << u"returns"_s << RedrivePolicy{u"orders-dlq"_s, 5} << QString();
    QTest::newRow("1") << u"returns"_s << RedrivePolicy{u"orders-dlq"_s, 1} << QString();
    QTest::newRow("1000") << u"returns"_s << RedrivePolicy{u"orders-dlq"_s, 1000} << QString();
    QTest::newRow("0") << u"returns"_s << RedrivePolicy{u"orders-dlq"_s, 0} << u"receive-count"_s;
    QTest::newRow("1001") << u"returns"_s << RedrivePolicy{u"orders-dlq"_s, 1001} << u"receive-count"_s;
    QTest::newRow("itself") << u"returns"_s << RedrivePolicy{u"returns"_s, 5} << u"own-dead-letter-queue"_s;
    QTest::newRow("FIFO") << u"returns"_s << RedrivePolicy{u"x.fifo"_s, 5} << u"queue-type-mismatch"_s;
    QTest::newRow("unknown") << u"returns"_s << RedrivePolicy{u"nobody"_s, 5} << u"unknown-queue"_s;
    QTest::newRow("of an unknown one") << u"nobody"_s << RedrivePolicy{u"orders-dlq"_s, 5} << u"unknown-queue"_s;
}

void TestSqsClient::policies()
{
    QFETCH(const QString, queue);
    QFETCH(const RedrivePolicy, policy);
    QFETCH(const QString, code);
    StubbedSqs sqs;
    sqs.stub.add(u"returns"_s);
    sqs.stub.add(u"x.fifo"_s);
    const auto set = await(sqs.client->setPolicy(queue, policy));
    QCOMPARE(set ? QString() : set.error().code.text(), code);
    QCOMPARE(sqs.stub.count(u"SetQueueAttributes"_s), code.isEmpty() ? 1 : 0);
    if (!code.isEmpty())
        return;
    const auto queues = await(sqs.client->queues());
    QCOMPARE(named(*queues, queue)->policy, policy);
    QVERIFY(await(sqs.client->setPolicy(queue, std::nullopt)).has_value());
    const auto without = await(sqs.client->queues());
    QVERIFY(!named(*without, queue)->policy);
}

//! A queue that this endpoint cannot serve is told before anything is sent; one of another account is asked for.
void TestSqsClient::otherRegion()
{
    StubbedSqs sqs;
    const auto error
        = await(
              sqs.client->read({.queue = u"arn:aws:sqs:eu-west-1:111122223333:orders-dlq"_s}, ReadAhead::None)->next())
              .error();
    QCOMPARE(error.code, u"other-region"_s);
    QCOMPARE(error.serverText, u"eu-west-1"_s);
    QVERIFY(sqs.stub.requests().empty());
    sqs.stub.put(u"orders-dlq"_s, u"m"_s, u"x"_s);
    const auto page
        = await(sqs.client->read({.queue = u"arn:aws:sqs:us-east-1:999:orders-dlq"_s}, ReadAhead::None)->next());
    QCOMPARE(page->letters.size(), 1U);
    QCOMPARE(sqs.stub.requests().front().body["QueueOwnerAWSAccountId"_L1].toString(), u"999"_s);
}

void TestSqsClient::curlLines()
{
    StubbedSqs sqs;
    const auto letter = StubbedSqs::letter(u"m-1"_s);
    QVERIFY(sqs.client->curl(CurlOf::Read, letter).isEmpty()); // the queue's address is not known yet
    QVERIFY(await(sqs.client->queues()).has_value());
    const auto read = sqs.client->curl(CurlOf::Read, letter);
    QVERIFY(read.contains(u"--aws-sigv4 'aws:amz:us-east-1:sqs'"_s));
    QVERIFY(read.contains(u"--user \"$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY\""_s));
    QVERIFY(read.contains(u"X-Amz-Target: AmazonSQS.ReceiveMessage"_s));
    const auto remove = sqs.client->curl(CurlOf::Remove, letter);
    QVERIFY(remove.contains(u"\"ReceiptHandle\":\"'\"$RECEIPT_HANDLE\"'\"}'"_s));
    const auto push = sqs.client->curl(CurlOf::Push, letter);
    QVERIFY(push.contains(u"/orders\""_s) && push.contains(uR"({\"it'\''s\":\"$(id)\"})"_s));
    QVERIFY(sqs.client->curl(CurlOf::Replay, letter).isEmpty());
    for (const auto &line : {read, remove, push})
        QVERIFY(!line.contains(u"hush"_s) && !line.contains(u"AKID"_s));
}

void TestSqsClient::detailsAskNothing()
{
    StubbedSqs sqs;
    const auto letter = StubbedSqs::letter(u"m-1"_s);
    QCOMPARE(await(sqs.client->details(letter))->key(), letter.key());
    QVERIFY(!sqs.client->replayer());
    QVERIFY(sqs.stub.requests().empty());
}

QTEST_GUILESS_MAIN(TestSqsClient)
#include "tst_sqsclient.moc"
