// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/failurerules.h"
#include "messages/exchange/jsonobject.h"
#include "messages/exchange/letterline.h"
#include "brokers/sha256.h"
#include "base/json/formatversion.h"

#include <limits>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using LineCode = LineProblem::Code;

constexpr size_t mostHeaders = 1'000'000;

Protection readProtection(JsonObject &members)
{
    members.require("protection");
    const auto name = members.text("protection");
    for (size_t at = 0; at < letterline::protectionWords.size(); ++at) {
        if (name == QLatin1StringView(letterline::protectionWords[at]))
            return Protection(at);
    }
    members.note(LineCode::WrongMember, "protection");
    return Protection::Envelope;
}

std::vector<Header> readHeaders(JsonObject &members)
{
    const auto elements = jsonvalue::elements(members.given("headers").value_or("[]"), mostHeaders);
    if (!elements) {
        members.note(LineCode::WrongMember, "headers");
        return {};
    }
    std::vector<Header> headers;
    headers.reserve(elements->size());
    for (const QByteArrayView element : *elements) {
        auto header = JsonObject::read(element);
        if (header)
            headers.push_back(
                {.name = header->text("name"), .type = header->text("type"), .value = header->bytes("value")});
        if (!header || header->problem()) {
            members.note(LineCode::WrongMember, "headers");
            break;
        }
    }
    return headers;
}

void readPayload(JsonObject &members, ReadLetter &into, letterline::Checksum checksum)
{
    members.require("payload", "payloadBase64");
    auto payload = members.bytes("payload");
    const auto sum = members.given("payloadSha256");
    const auto leftOut = members.given("payloadLeftOut");
    if (members.problem())
        return;
    if (!payload) {
        into.payloadLeftOut = leftOut.has_value();
        if (sum) // there was one
            members.note(LineCode::MissingMember, "payload");
        return;
    }
    if (leftOut)
        return members.note(LineCode::WrongMember, "payloadLeftOut");
    const auto told = sum ? jsonvalue::bytes(*sum) : std::nullopt;
    const auto actual = Sha256::hexOf(*payload);
    into.payloadChanged = !told || told->toLower() != actual;
    if (into.payloadChanged && checksum == letterline::Checksum::Required)
        return members.note(sum ? LineCode::ChecksumDiffers : LineCode::ChecksumMissing, "payloadSha256");
    into.payloadSha256 = QByteArray::fromHex(actual);
    into.letter.payload = Slice::of(std::move(*payload));
}

} // namespace

std::expected<ReadLetter, LineProblem> letterline::read(QByteArrayView line, Checksum checksum)
{
    auto object = JsonObject::read(line);
    if (!object)
        return std::unexpected(object.error());
    JsonObject &members = *object;
    if (members.find("format") || members.find("end"))
        members.note(LineCode::NotALetter, {});
    members.require("queue", "queueUtf16Base64");
    ReadLetter result;
    DeadLetter &letter = result.letter;
    letter.rowId = members.text("rowId");
    letter.messageId = members.text("messageId");
    letter.transactionId = members.text("transactionId");
    letter.address.queue = members.text("queue");
    letter.address.partition = members.optionalText("partition");
    letter.address.partitionId = members.text("partitionId");
    letter.address.group = members.text("group");
    letter.failedAt = members.integer("failedAtMs");
    letter.statedFailedAt = members.integer("statedFailedAtMs");
    letter.enqueuedAt = members.integer("enqueuedAtMs");
    letter.expiresAt = members.integer("expiresAtMs");
    const auto retries = members.integer("retries", std::numeric_limits<int>::min(), std::numeric_limits<int>::max());
    letter.retries = retries ? std::optional(int(*retries)) : std::nullopt;
    constexpr int mostCounted = std::numeric_limits<int>::max();
    if (const auto left = members.integer("deliveriesLeft", 0, mostCounted))
        letter.deliveriesLeft = int(*left);
    letter.copyNumber = int(members.integer("copyNumber", 1, mostCounted).value_or(1));
    letter.copyCount = int(members.integer("copyCount", 1, mostCounted).value_or(1));
    letter.redrives = int(members.integer("redrives", 0, mostCounted).value_or(0));
    letter.error = members.text("error");
    letter.exceptionType = members.text("exceptionType");
    letter.statedGroup = members.text("statedGroup");
    letter.sourceQueue = members.text("sourceQueue");
    letter.sequence = members.text("sequence");
    letter.producer = members.text("producer");
    letter.traceId = members.text("traceId");
    letter.headers = readHeaders(members);
    result.hasHeaders = members.given("headers").has_value();
    letter.protection = readProtection(members);
    letter.protectionAssumed = members.flag("protectionAssumed").value_or(false);
    letter.bodyNotKept = members.flag("bodyNotKept").value_or(false);
    letter.keyName = members.text("keyName");
    readPayload(members, result, checksum);
    if (members.problem())
        return std::unexpected(*members.problem());
    result.decodedPayload = members.bytes("decodedPayload"); // no import fails on it
    if (letter.error.isEmpty()) // files of release 0.1.0 have only the broker's own error
        FailureRules().annotate(letter);
    return result;
}

std::expected<LettersHead, letterline::HeadFault> letterline::readHead(QByteArrayView line)
{
    auto object = JsonObject::read(line);
    if (!object)
        return std::unexpected(HeadFault::NoHead);
    JsonObject &members = *object;
    const auto format = members.bytes("format");
    const auto version = formatVersionOf(members.given("version").value_or(QByteArrayView()));
    if (!format || *format != lettersfile::format || !version)
        return std::unexpected(HeadFault::NoHead);
    if (*version > lettersfile::version)
        return std::unexpected(HeadFault::Newer);
    LettersHead head;
    head.version = *version;
    head.program = members.text("program");
    head.exportedAt = members.integer("exportedAtMs").value_or(0);
    head.query = {.queue = members.optionalText("queue"), .group = members.optionalText("group")};
    head.filter = members.text("filter");
    if (const auto value = members.given("broker")) {
        auto broker = JsonObject::read(*value);
        if (!broker)
            return std::unexpected(HeadFault::NoHead);
        head.source = readSource(*broker);
    }
    return head;
}

LettersSource letterline::readSource(JsonObject &of)
{
    return {.connection = of.text("connection"),
            .address = of.text("address"),
            .product = of.text("product"),
            .generation = of.text("generation"),
            .version = of.text("version")};
}

bool letterline::beginsHead(QByteArrayView line)
{
    return line.startsWith(QByteArray("{\"format\":\"").append(lettersfile::format));
}

std::optional<LettersEnd> letterline::readEnd(QByteArrayView line)
{
    constexpr qsizetype longest = 4096;
    if (line.size() > longest || !line.contains("\"end\"")) // a letter: it need not be checked twice
        return std::nullopt;
    const auto object = JsonObject::read(line);
    const auto value = object ? object->find("end") : std::nullopt;
    auto end = value ? JsonObject::read(*value) : std::unexpected(LineProblem());
    if (!end)
        return std::nullopt;
    const auto letters = end->integer("letters", 0);
    const auto sum = end->bytes("sha256");
    return letters && sum ? std::optional(LettersEnd{*letters, sum->toLower()}) : std::nullopt;
}

} // namespace dlo
