// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqswire.h"

#include "brokers/jsonread.h"
#include "base/json/jsonwrite.h"
#include "brokers/sqs/sqserrors.h"
#include "brokers/sqs/sqsmd5.h"

#include <QCryptographicHash>

#include <limits>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

using jsonread::JsonAnswer;
using jsonread::JsonMembers;
using jsonread::JsonValue;
using jsonread::textIn;

//! Of system attributes: decimal digits in a text.
std::optional<qint64> numberIn(const JsonMembers &members, QByteArrayView name)
{
    bool ok = false;
    const auto number = textIn(members, name).toLongLong(&ok);
    return ok && number >= 0 ? std::optional(number) : std::nullopt;
}

//! Empty: it is not of the form {"DataType":…, "StringValue" or "BinaryValue":…}.
std::optional<Header> attributeIn(const QString &name, const JsonValue &value)
{
    const JsonMembers members(value);
    Header header{.name = name, .type = textIn(members, "DataType")};
    const bool binary = isBinaryType(header.type);
    auto bytes = members.value(binary ? "BinaryValue" : "StringValue").toBytes();
    if (header.type.isEmpty() || !bytes)
        return std::nullopt;
    if (!binary) {
        header.value = *std::move(bytes);
        return header;
    }
    auto decoded = QByteArray::fromBase64Encoding(*bytes, QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded)
        return std::nullopt;
    header.value = *std::move(decoded);
    return header;
}

bool matches(const QString &digest, const QByteArray &ours)
{
    return digest.isEmpty() || digest.compare(QLatin1StringView(ours), Qt::CaseInsensitive) == 0;
}

bool readMessageAttributes(const JsonMembers &message, DeadLetter &letter)
{
    const JsonValue attributes = message.value("MessageAttributes");
    if (!attributes.isObject())
        return attributes.raw().isEmpty() || attributes.isNull();
    for (const auto &[name, value] : JsonMembers(attributes).inOrder()) {
        auto header = attributeIn(name, value);
        if (!header)
            return false;
        letter.headers.push_back(*std::move(header));
    }
    return true;
}

bool matchesDigests(const JsonMembers &message, QByteArrayView body, const std::vector<Header> &attributes)
{
    return matches(textIn(message, "MD5OfBody"), md5OfBody(body))
        && matches(textIn(message, "MD5OfMessageAttributes"), md5OfAttributes(attributes));
}

//! What the broker itself says of the message.
void readSystemAttributes(const JsonMembers &message, const QueueFacts &queue, DeadLetter &letter)
{
    const JsonMembers system(message.value("Attributes"));
    letter.enqueuedAt = numberIn(system, "SentTimestamp");
    if (letter.enqueuedAt && queue.retentionSeconds)
        letter.expiresAt = *letter.enqueuedAt + *queue.retentionSeconds * 1000;
    if (const auto count = numberIn(system, "ApproximateReceiveCount");
        count && *count <= std::numeric_limits<int>::max())
        letter.retries = int(*count);
    letter.producer = textIn(system, "SenderId");
    letter.traceId = textIn(system, "AWSTraceHeader");
    letter.transactionId = textIn(system, "MessageDeduplicationId");
    letter.sequence = textIn(system, "SequenceNumber");
    letter.address.partition = textIn(system, "MessageGroupId"); // none is not unknown
    if (const auto source = textIn(system, "DeadLetterQueueSourceArn"); !source.isEmpty())
        letter.sourceQueue = shownName(source, queue.parsedArn());
}

//! The characters of \a body; a stretch of the answer itself where nothing in it is escaped.
std::optional<Slice> payloadOf(const JsonAnswer &answer, const JsonValue &body)
{
    if (!body.isString())
        return std::nullopt;
    const auto inside = body.raw().sliced(1, body.raw().size() - 2);
    if (!inside.contains('\\'))
        return answer.slice(JsonValue(inside));
    auto bytes = body.toBytes();
    // Half a surrogate pair: no characters that a message could have been sent with.
    if (!bytes || !QByteArrayView(*bytes).isValidUtf8())
        return std::nullopt;
    return Slice::of(*std::move(bytes));
}

Received readMessage(const JsonAnswer &answer, const JsonValue &value, const QueueFacts &queue)
{
    const JsonMembers message(value);
    Received received{.handle = textIn(message, "ReceiptHandle")};
    auto &letter = received.letter;
    letter.address.queue = queue.name;
    letter.messageId = textIn(message, "MessageId");
    letter.rowId = letter.messageId;
    letter.protection = queue.encrypted ? Protection::DecryptedByBroker : Protection::Plain;
    const auto payload = payloadOf(answer, message.value("Body"));
    const bool whole = value.isObject() && !letter.rowId.isEmpty() && !received.handle.isEmpty() && payload
        && readMessageAttributes(message, letter) && matchesDigests(message, payload->view(), letter.headers);
    if (whole) {
        letter.payload = *payload;
        readSystemAttributes(message, queue, letter);
        return received;
    }
    const auto raw = value.raw();
    letter = {.rowId = !letter.rowId.isEmpty()
                  ? letter.rowId
                  : QString::fromLatin1(QCryptographicHash::hash(raw, QCryptographicHash::Sha256).toHex()),
              .address = {.queue = queue.name}};
    received.readable = false;
    return received;
}

void appendAttribute(QByteArray &out, const Header &attribute)
{
    jsonwrite::appendName(out, attribute.name.toUtf8());
    out += '{';
    jsonwrite::appendMember(out, "DataType", attribute.type);
    const bool binary = isBinaryType(attribute.type);
    const auto value = attribute.value.value_or(QByteArray());
    out += binary ? R"(,"BinaryValue":)" : R"(,"StringValue":)";
    jsonwrite::appendString(out, QByteArrayView(binary ? value.toBase64() : value));
    out += '}';
}

BatchEntry failedEntry(const JsonMembers &members)
{
    constexpr qsizetype longestCode = 200;
    const QString code = textIn(members, "Code").left(longestCode);
    const bool refused = members.value("SenderFault").toBool().value_or(false) || isThrottling({.type = code});
    return {.status = refused ? BatchEntry::Status::Refused : BatchEntry::Status::Failed, .code = code};
}

} // namespace

QByteArray writeReceive(const Receive &receive)
{
    // Both names of the same list: AWS takes both at once, older servers know the second only (brokers-http.md 2.4).
    QByteArray body = R"({"MaxNumberOfMessages":)" + QByteArray::number(mostPerCall) + R"(,"VisibilityTimeout":)"
        + QByteArray::number(qint64(receive.visibility.count())) + R"(,"WaitTimeSeconds":)"
        + QByteArray::number(qint64(receive.wait.count()))
        + R"(,"MessageSystemAttributeNames":["All"],"AttributeNames":["All"],"MessageAttributeNames":["All"])";
    if (!receive.attemptId.isEmpty())
        jsonwrite::appendMember(body, "ReceiveRequestAttemptId", receive.attemptId);
    jsonwrite::appendMember(body, "QueueUrl", receive.queueUrl);
    return body + '}';
}

Result<std::vector<Received>> readReceived(QByteArray body, const QueueFacts &queue)
{
    std::vector<Received> messages;
    if (body.trimmed().isEmpty())
        return messages;
    const auto answer = JsonAnswer::read(std::move(body));
    if (!answer)
        return fail(answer.error());
    if (!answer->root().isObject())
        return fail(jsonread::wrongMember(u"Messages"_s));
    const JsonMembers members(answer->root());
    const auto *list = members.find("Messages");
    if (!list || list->isNull())
        return messages;
    if (!list->isArray())
        return fail(jsonread::wrongMember(u"Messages"_s));
    for (const auto &element : list->elements())
        messages.push_back(readMessage(*answer, element, queue));
    return messages;
}

std::optional<Printed> readPrinted(QByteArrayView json)
{
    const JsonMembers message{JsonValue(json)};
    auto payload = message.value("Body").toBytes();
    DeadLetter letter;
    if (!payload || !payload->isValidUtf8() || !readMessageAttributes(message, letter))
        return std::nullopt;
    letter.messageId = textIn(message, "MessageId");
    letter.rowId = letter.messageId;
    readSystemAttributes(message, {}, letter);
    const bool isIntact = matchesDigests(message, *payload, letter.headers);
    letter.payload = Slice::of(*std::move(payload));
    return Printed{std::move(letter), isIntact};
}

QByteArray writeVisibility(const QString &queueUrl, std::span<const QString> handles, std::chrono::seconds visibility)
{
    QByteArray body = "{";
    jsonwrite::appendMember(body, "QueueUrl", queueUrl);
    body += R"(,"Entries":[)";
    for (size_t i = 0; i < handles.size(); ++i) {
        body += i == 0 ? "{" : ",{";
        jsonwrite::appendMember(body, "Id", QString::number(i));
        jsonwrite::appendMember(body, "ReceiptHandle", handles[i]);
        body += R"(,"VisibilityTimeout":)" + QByteArray::number(qint64(visibility.count())) + '}';
    }
    return body + "]}";
}

Error BatchEntry::error() const
{
    if (status == Status::Missing)
        return jsonread::wrongMember(u"Successful"_s);
    if (code.startsWith(u"AccessDenied"))
        return {.kind = ErrorKind::Forbidden, .code = code};
    return {.kind = status == Status::Refused ? ErrorKind::Rejected : ErrorKind::Unavailable, .code = code};
}

Result<std::vector<BatchEntry>> readBatch(const QByteArray &body, qsizetype entries)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    if (!answer->root().isObject())
        return fail(jsonread::wrongMember(u"Failed"_s));
    const JsonMembers members(answer->root());
    std::vector<BatchEntry> outcomes(static_cast<size_t>(entries));
    for (const bool failed : {false, true}) {
        const char *name = failed ? "Failed" : "Successful";
        const auto *list = members.find(name);
        if (!list || list->isNull())
            continue;
        if (!list->isArray())
            return fail(jsonread::wrongMember(QString::fromLatin1(name)));
        for (const auto &element : list->elements()) {
            const JsonMembers entry(element);
            bool ok = false;
            const auto place = textIn(entry, "Id").toLongLong(&ok);
            if (!ok || place < 0 || place >= entries || outcomes[size_t(place)].status != BatchEntry::Status::Missing)
                return fail(jsonread::wrongMember(u"Id"_s));
            outcomes[size_t(place)] = failed
                ? failedEntry(entry)
                : BatchEntry{.status = BatchEntry::Status::Done, .json = element.raw().toByteArray()};
        }
    }
    return outcomes;
}

QByteArray writeBatch(const QString &queueUrl, std::span<const QByteArray> bodies)
{
    QByteArray body = "{";
    jsonwrite::appendMember(body, "QueueUrl", queueUrl);
    const auto common = body.size();
    body += R"(,"Entries":[)";
    for (size_t i = 0; i < bodies.size(); ++i) {
        body += i == 0 ? "{" : ",{";
        jsonwrite::appendMember(body, "Id", QString::number(i));
        body += QByteArrayView(bodies[i]).sliced(common);
    }
    return body + "]}";
}

QByteArray writeDelete(const QString &queueUrl, const QString &handle)
{
    QByteArray body = "{";
    jsonwrite::appendMember(body, "QueueUrl", queueUrl);
    jsonwrite::appendMember(body, "ReceiptHandle", handle);
    return body + '}';
}

QByteArray writeSend(const Outgoing &message)
{
    QByteArray body = "{";
    body.reserve(message.body.size() + message.body.size() / 8 + 512);
    jsonwrite::appendMember(body, "QueueUrl", message.queueUrl);
    body += R"(,"MessageBody":)";
    jsonwrite::appendString(body, QByteArrayView(message.body));
    if (!message.attributes.empty()) {
        body += R"(,"MessageAttributes":{)";
        for (const auto &attribute : message.attributes)
            appendAttribute(body, attribute);
        body += '}';
    }
    if (message.traceHeader.contains(u"Root=", Qt::CaseInsensitive)) {
        body += R"(,"MessageSystemAttributes":{)";
        appendAttribute(body, {u"AWSTraceHeader"_s, u"String"_s, message.traceHeader.toUtf8()});
        body += '}';
    }
    if (!message.group.isEmpty())
        jsonwrite::appendMember(body, "MessageGroupId", message.group);
    if (!message.deduplicationId.isEmpty())
        jsonwrite::appendMember(body, "MessageDeduplicationId", message.deduplicationId);
    return body + '}';
}

Result<QString> readSent(const QByteArray &body, const Outgoing &message)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    const JsonMembers members(answer->root());
    QString messageId = textIn(members, "MessageId");
    if (messageId.isEmpty())
        return fail(jsonread::wrongMember(u"MessageId"_s));
    const bool same = matches(textIn(members, "MD5OfMessageBody"), md5OfBody(message.body))
        && (message.attributes.empty()
            || matches(textIn(members, "MD5OfMessageAttributes"), md5OfAttributes(message.attributes)));
    if (!same)
        return fail(jsonread::malformed(u"digest-mismatch"_s, messageId));
    return messageId;
}

} // namespace dlo::sqs
