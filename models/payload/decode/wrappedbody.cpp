// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/wrappedbody.h"

#include "base/core/needle.h"
#include "base/json/jsonindex.h"
#include "payload/decode/codec.h"
#include "payload/decode/jsoninstring.h"
#include "payload/decode/recordenvelope.h"

#include <array>
#include <ranges>

namespace dlo::codec {

namespace {

//! Names are JSON tokens, with their quotes.
struct BodyEnvelope
{
    QByteArrayView body;
    QByteArrayView beside;
};
constexpr std::array bodyEnvelopes{BodyEnvelope{"\"Message\"", "\"TopicArn\""}, BodyEnvelope{"\"Body\"", "\"Headers\""},
                                   BodyEnvelope{"\"body\"", "\"headers\""},
                                   BodyEnvelope{"\"data_base64\"", "\"specversion\""}};

//! The string token, as a part of \a envelope. Nothing if its name occurs twice.
std::optional<QByteArrayView> wrappedString(QByteArrayView envelope)
{
    if (const auto record = RecordEnvelope::of(envelope); record && record->value)
        return record->valueToken;
    static const auto signs = bodyEnvelopes
        | std::views::transform([](const BodyEnvelope &form) { return Needle(form.beside, Needle::Case::Exact); })
        | std::ranges::to<std::vector>();
    const auto isThere = [envelope](const Needle &sign) { return sign.isIn(envelope); };
    if (!envelope.trimmed().startsWith('{') || std::ranges::none_of(signs, isThere))
        return std::nullopt;
    const auto index = JsonIndex::of(QByteArray::fromRawData(envelope.data(), envelope.size()), 1);
    if (!index)
        return std::nullopt;
    for (const BodyEnvelope &form : bodyEnvelopes) {
        std::vector<JsonIndex::Token> bodies;
        bool isEnvelope = false;
        index->forEach(0, [&](JsonIndex::Token name, JsonIndex::Token value) {
            isEnvelope = isEnvelope || index->token(name) == form.beside;
            if (index->token(name) == form.body)
                bodies.push_back(value);
            return true;
        });
        if (isEnvelope && bodies.size() == 1 && index->isString(bodies.front()))
            return envelope.sliced(index->begin(bodies.front()), index->token(bodies.front()).size());
    }
    return std::nullopt;
}

} // namespace

DecodeResult decodeWrappedBody(QByteArrayView envelope, qsizetype limit)
{
    const auto string = wrappedString(envelope);
    if (!string)
        return problem(Code::NotThis, 0);
    auto decoded = decodeJsonString(*string, limit);
    if (!decoded)
        decoded.error().offset += string->begin() - envelope.begin();
    return decoded;
}

EncodeResult encodeWrappedBody(QByteArrayView text, QByteArrayView envelope)
{
    const auto string = wrappedString(envelope);
    if (!string)
        return problem(Code::NotThis, 0);
    return encodeJsonString(text, *string).transform([&](const QByteArray &encoded) {
        return envelope.toByteArray().replace(string->begin() - envelope.begin(), string->size(), encoded);
    });
}

} // namespace dlo::codec
