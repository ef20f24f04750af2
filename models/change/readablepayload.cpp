// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "change/readablepayload.h"

#include "change/pointerpath.h"
#include "change/schemapayload.h"
#include "json/jsonindex.h"
#include "payload/decode/recordenvelope.h"
#include "payload/decode/registrycodec.h"
#include "change/chain/encryptedvalue.h"
#include "core/needle.h"

#include <QRegularExpression>

#include <algorithm>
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
    return json.contains('\\') || std::ranges::any_of(signs, [json](const Needle &sign) { return sign.isIn(json); });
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

void addBinaryValues(ReadablePayload &payload)
{
    constexpr QByteArrayView marker(R"("$base64")");
    const auto json = payload.text.contains(marker) ? JsonIndex::of(payload.text) : std::unexpected(JsonError());
    for (JsonIndex::Token token = 1; json && token + 2 < json->count(); ++token) {
        if (!json->isName(token) || json->token(token) != marker)
            continue;
        payload.binaryValues += QByteArray::fromBase64(json->token(token + 2).toByteArray());
        const QString pointer = json->pointerOf(token - 1);
        const QByteArray typeUrl = pointer.section(u'/', 0, -2).toUtf8() + "/type_url";
        if (const auto path = pointerpath::parse(typeUrl);
            path && pointer.endsWith(u"/value") && pointerpath::find(*json, *path))
            payload.unreadFields += pointer;
    }
}

} // namespace

bool isTextPayload(QByteArrayView payload)
{
    return payload.isValidUtf8()
        && std::ranges::all_of(payload, [](char c) { return quint8(c) >= ' ' || c == '\n' || c == '\r' || c == '\t'; });
}

bool startsLikeJson(QByteArrayView payload)
{
    const QByteArrayView text = (payload.startsWith("\xef\xbb\xbf") ? payload.sliced(3) : payload).trimmed();
    return text.startsWith('{') || text.startsWith('[');
}

std::optional<GuessedEncoding> guessEncoding(QByteArray payload)
{
    constexpr int mostLayers = 6;
    std::vector<DecoderId> decoders;
    for (int layer = 0; layer < mostLayers; ++layer) {
        if (isS3Pointer(payload) || EncryptedValue::ofJwe(payload) || (layer > 0 && EncryptedValue::mayBeIn(payload)))
            return std::nullopt;
        if (payload.startsWith("{\"") && !mayWrapJson(payload))
            return GuessedEncoding{payload, decoders};
        const auto suggested = decoder::suggest(payload);
        // Without their schemas, these give no field names.
        if (suggested.empty()
            || std::ranges::contains(std::array{DecoderId::Xml, DecoderId::Protobuf, DecoderId::AvroSingleObject},
                                     suggested.front()))
            return isTextPayload(payload) && !isStillEncoded(payload)
                ? std::optional(GuessedEncoding{payload, decoders})
                : std::nullopt;
        auto decoded = decoder::decode(suggested.front(), payload, {.limit = JsonIndex::maxText});
        if (!decoded || decoded->cutAtLimit
            || (suggested.front() == DecoderId::Confluent && !startsLikeJson(decoded->bytes)))
            return std::nullopt;
        payload = std::move(decoded->bytes);
        decoders.push_back(suggested.front());
    }
    return std::nullopt;
}

std::optional<ReadablePayload> readPayload(QByteArray payload, const SchemaContext &schemas)
{
    ReadablePayload result;
    if (schemas.chain || (!payload.isEmpty() && registry::idOf(payload, schemas))) {
        const auto decoded = SchemaPayload::of(payload, schemas);
        if (!decoded)
            return std::nullopt;
        result = {decoded->json(), decoded->isDecrypted(), decoded->encryptedFields(), decoded->envelopes()};
        if (!decoded->fact(DecodedFact::Name::SchemaType).isEmpty()) {
            addBinaryValues(result);
            return result;
        }
        payload = result.text;
    }
    if (const auto record = RecordEnvelope::of(payload))
        payload = record->value.value_or(QByteArray());
    auto guessed = guessEncoding(std::move(payload));
    if (!guessed)
        return std::nullopt;
    result.text = std::move(guessed->text);
    if (schemas.chain || !guessed->decoders.empty())
        addBinaryValues(result);
    return result;
}

std::optional<QByteArray> readablePayload(QByteArray payload, const SchemaContext &schemas)
{
    return readPayload(std::move(payload), schemas).transform([](const ReadablePayload &read) { return read.text; });
}

} // namespace dlo
