// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/letterline.h"

#include "messages/exchange/jsonmemberwrite.h"
#include "brokers/sha256.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace dlo {

using namespace jsonmember;

void letterline::appendHeaders(QByteArray &out, QByteArrayView name, const std::vector<Header> &headers)
{
    appendName(out, name);
    out += '[';
    for (const Header &header : headers) {
        if (&header != &headers.front())
            out += ',';
        out += '{';
        appendText(out, "name", header.name);
        appendText(out, "type", header.type);
        appendBytesOrNull(out, "value", header.value);
        out += '}';
    }
    out += ']';
}

QByteArray letterline::write(const DeadLetter &letter, PayloadUse use)
{
    QByteArray out;
    append(out, letter, use);
    return out;
}

void letterline::append(QByteArray &out, const DeadLetter &letter, PayloadUse use)
{
    out += '{';
    appendText(out, "rowId", letter.rowId);
    appendText(out, "messageId", letter.messageId);
    appendText(out, "transactionId", letter.transactionId);
    appendText(out, "queue", letter.address.queue);
    appendText(out, "partition", letter.address.partition);
    appendText(out, "partitionId", letter.address.partitionId);
    appendText(out, "group", letter.address.group);
    appendNumber(out, "failedAtMs", letter.failedAt);
    if (letter.statedFailedAt)
        appendNumber(out, "statedFailedAtMs", letter.statedFailedAt);
    appendNumber(out, "enqueuedAtMs", letter.enqueuedAt);
    if (letter.expiresAt)
        appendNumber(out, "expiresAtMs", letter.expiresAt);
    appendNumber(out, "retries", letter.retries ? std::optional<qint64>(*letter.retries) : std::nullopt);
    if (letter.deliveriesLeft)
        appendNumber(out, "deliveriesLeft", *letter.deliveriesLeft);
    if (letter.copyCount > 1) {
        appendNumber(out, "copyNumber", letter.copyNumber);
        appendNumber(out, "copyCount", letter.copyCount);
    }
    if (letter.redrives > 0)
        appendNumber(out, "redrives", letter.redrives);
    if (const Handling &handling = letter.handling; !handling.isOpen()) {
        appendText(out, "handled", stateName(handling.state));
        appendText(out, "handledBy", handling.who);
        appendNumber(out, "handledAtMs", handling.at);
        appendText(out, "handledReason", handling.reason);
    }
    appendText(out, "error", letter.error);
    if (!letter.exceptionType.isEmpty())
        appendText(out, "exceptionType", letter.exceptionType);
    if (!letter.statedGroup.isEmpty())
        appendText(out, "statedGroup", letter.statedGroup);
    if (!letter.sourceQueue.isEmpty())
        appendText(out, "sourceQueue", letter.sourceQueue);
    if (!letter.sequence.isEmpty())
        appendText(out, "sequence", letter.sequence);
    appendText(out, "producer", letter.producer);
    appendText(out, "traceId", letter.traceId);
    appendHeaders(out, "headers", letter.headers);
    appendBytes(out, "protection", protectionWords[size_t(letter.protection)]);
    if (letter.protectionAssumed)
        out += R"(,"protectionAssumed":true)";
    if (letter.bodyNotKept)
        out += R"(,"bodyNotKept":true)";
    if (!letter.keyName.isEmpty())
        appendText(out, "keyName", letter.keyName);
    if (letter.payload.isPresent() && use == PayloadUse::Written) {
        appendBytes(out, "payloadSha256", Sha256::hexOf(letter.payload.view()));
        appendBytes(out, "payload", letter.payload.view());
    } else {
        appendNull(out, "payload");
        if (letter.payload.isPresent())
            out += R"(,"payloadLeftOut":"decrypted")";
    }
    out += '}';
}

void letterline::addDecoded(QByteArray &line, QByteArrayView text)
{
    line.chop(1);
    appendBytes(line, "decodedPayload", text);
    line += '}';
}

void letterline::appendSource(QByteArray &out, const LettersSource &source)
{
    appendName(out, "broker");
    out += '{';
    appendText(out, "connection", source.connection);
    appendText(out, "address", source.address);
    appendText(out, "product", source.product);
    appendText(out, "generation", source.generation);
    appendText(out, "version", source.version);
    out += '}';
}

QByteArray letterline::writeHead(const LettersHead &head)
{
    QByteArray out("{");
    appendBytes(out, "format", lettersfile::format);
    appendNumber(out, "version", head.version);
    appendText(out, "program", head.program);
    appendNumber(out, "exportedAtMs", head.exportedAt);
    appendSource(out, head.source);
    appendText(out, "queue", head.query.queue);
    appendText(out, "group", head.query.group);
    appendText(out, "filter", head.filter);
    out += '}';
    return out;
}

QByteArray letterline::writeEnd(const LettersEnd &end)
{
    QByteArray out(R"({"end":{)");
    appendNumber(out, "letters", end.letters);
    appendBytes(out, "sha256", end.sha256);
    out += "}}";
    return out;
}

QString addressWithoutSecrets(const QUrl &url)
{
    return url.adjusted(QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment).toString(QUrl::FullyEncoded);
}

} // namespace dlo
