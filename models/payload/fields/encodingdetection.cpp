// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/encodingdetection.h"

#include "base/core/byteblock.h"
#include "base/core/messagememo.h"
#include "payload/chain/encryptedvalue.h"
#include "base/core/needle.h"
#include "payload/decode/recordenvelope.h"

#include <QRegularExpression>

#include <array>

namespace dlo {

namespace {

//! Spares most JSON the search for a decoder: JSON in a string has escapes, and in Base64 it begins with "eyJ".
//! An envelope, which may hold any encoding, is known by its members.
bool mayWrapJson(QByteArrayView json)
{
    using enum Needle::Case;
    static const std::array signs{Needle("\"eyJ", Exact), Needle("TopicArn", Exact), Needle("body\"", Ascii),
                                  Needle("base64\"", Exact)};
    const auto hasSign = [](const QByteArray &text) {
        return std::ranges::any_of(signs, [&text](const Needle &sign) { return sign.isIn(QByteArrayView(text)); });
    };
    return json.contains('\\') || MessageMemo::get(QByteArray::fromRawData(json.data(), json.size()), 0, hasSign);
}

//! The extended clients of SQS and SNS keep the payload in S3.
bool isS3Pointer(QByteArrayView json)
{
    return ((json.startsWith('[') && json.contains("S3Pointer\"")) || json.startsWith(R"({"s3BucketName")"))
        && json.contains("\"s3Key\"") && std::ranges::count(json, ',') <= 2;
}

//! For text that no decoder accepts: Base64 of unknown data, or a damaged encoding or envelope.
bool isStillEncoded(QByteArrayView text)
{
    static const QRegularExpression base64(
        QStringLiteral(R"re(\A"?((?=.*[a-z])(?=.+[A-Z])[\w+/\r\n-]{8,}+=*|[[:xdigit:]]{40,})"?\s*\z)re"));
    return startsLikeJson(text) ? text.contains("TopicArn") && !text.trimmed().endsWith('}')
                                : text.startsWith("vault:v") || text.startsWith("-----BEGIN ")
            || QString::fromLatin1(text.left(4096)).contains(base64);
}

bool pushDetectedLayers(DecoderStack &stack, detection::Depth depth, qsizetype limit)
{
    using detection::Depth;
    using enum DecoderId;
    constexpr int mostLayers = 6;
    const MessageMemo memo; // a suggestion has decoded its layer already
    if (const auto record = depth == Depth::Message ? RecordEnvelope::of(stack.bytes()) : std::nullopt;
        record && record->value && stack.push(WrappedBody) && !stack.bytes().isEmpty() && !stack.push(Base64))
        return false;
    for (int layer = 0; layer < mostLayers; ++layer) {
        const QByteArrayView payload = stack.bytes();
        if (isS3Pointer(payload) || EncryptedValue::ofJwe(payload) || (layer > 0 && EncryptedValue::mayBeIn(payload)))
            return false;
        if (depth == Depth::FirstJson ? startsLikeJson(payload) && isTextPayload(payload)
                                      : payload.startsWith("{\"") && !mayWrapJson(payload))
            return true;
        const auto suggested = decoder::suggest(payload);
        // Without their schemas, these give no field names.
        if (suggested.empty() || std::ranges::contains(std::array{Xml, Protobuf, AvroSingleObject}, suggested.front()))
            return isTextPayload(payload) && !isStillEncoded(payload);
        if (!stack.push(suggested.front(), {.limit = limit}))
            return false;
        if (stack.layers().back().decoded.cutAtLimit
            || (suggested.front() == Confluent && !startsLikeJson(stack.bytes()))) {
            stack.pop();
            return false;
        }
    }
    return false;
}

} // namespace

bool isTextPayload(QByteArrayView payload)
{
    const auto marksControls = [payload](qsizetype at) { return byteblock::at(payload.data() + at) < ' '; };
    const auto isBinary = [payload](qsizetype at) {
        const char c = payload[at];
        return quint8(c) < ' ' && c != '\n' && c != '\r' && c != '\t';
    };
    return payload.isValidUtf8() && !byteblock::anyPlace(payload.size(), marksControls, isBinary);
}

bool startsLikeJson(QByteArrayView payload)
{
    const QByteArrayView text = (payload.startsWith("\xef\xbb\xbf") ? payload.sliced(3) : payload).trimmed();
    return text.startsWith('{') || text.startsWith('[');
}

bool detection::isBareJson(QByteArrayView payload)
{
    return payload.startsWith("{\"") && !mayWrapJson(payload) && !RecordEnvelope::of(payload);
}

bool detection::pushOnto(DecoderStack &stack, Depth depth, qsizetype limit)
{
    if (!stack.layers().empty() || !MessageMemo::isOpen())
        return pushDetectedLayers(stack, depth, limit);
    const auto detect = [depth, limit](const QByteArray &payload) {
        DecoderStack found(payload);
        const bool isReadable = pushDetectedLayers(found, depth, limit);
        return std::pair(isReadable, std::move(found));
    };
    bool isReadable = false;
    std::tie(isReadable, stack)
        = MessageMemo::keep(stack.payload(), std::pair(depth, limit), detect, MessageMemo::holdsLittle);
    return isReadable;
}

std::optional<DecoderId> detection::outermostOf(QByteArrayView bytes)
{
    const auto suggested = decoder::suggest(bytes);
    return suggested.empty() ? std::nullopt : std::optional(suggested.front());
}

detection::Suggestions detection::suggestionsFor(const QByteArray &bytes, bool isXml, qsizetype limit)
{
    Suggestions result{.others = decoder::suggest(bytes)};
    DecoderStack stack(bytes);
    pushOnto(stack, Depth::Message, limit);
    std::ranges::transform(stack.layers(), std::back_inserter(result.chain), &DecoderStack::Layer::id);
    const auto next = result.chain.empty() ? result.others : decoder::suggest(stack.bytes());
    if (!next.empty() && (!isXml || next.front() != DecoderId::Xml))
        result.chain.push_back(next.front());
    return result;
}

} // namespace dlo
