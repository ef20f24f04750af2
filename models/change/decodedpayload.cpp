// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "change/decodedpayload.h"

#include "change/jsonequal.h"

#include <algorithm>

namespace dlo {

namespace {

bool keepsUneditedData(const DecoderStack::Layer &layer)
{
    switch (layer.id) {
    case DecoderId::Gzip:
    case DecoderId::Zlib:
    case DecoderId::Deflate:
    case DecoderId::Zstd:
    case DecoderId::Lz4:
    case DecoderId::Snappy:
        return layer.decoded.reversal != Reversal::None;
    default:
        return layer.decoded.reversal == Reversal::Exact;
    }
}

//! Binary formats do not keep the spelling of a value (1.10, "\u0041"), but they must keep its meaning.
bool haveEqualTokens(const QByteArray &left, const QByteArray &right)
{
    if (left == right) {
        return true;
    }
    const auto a = JsonIndex::of(left);
    const auto b = JsonIndex::of(right);
    if (!a || !b || a->count() != b->count()) {
        return false;
    }
    for (JsonIndex::Token token = 0; token < a->count(); ++token) {
        if (!jsonequal::scalarsAreEqual(a->token(token), b->token(token))) {
            return false;
        }
    }
    return true;
}

std::vector<DecodedFact> schemaFactsOf(const DecoderStack &stack)
{
    std::vector<DecodedFact> facts;
    for (const auto &layer : stack.layers()) {
        std::ranges::copy_if(layer.decoded.facts, std::back_inserter(facts), [](const DecodedFact &fact) {
            return fact.name == DecodedFact::Name::SchemaId || fact.name == DecodedFact::Name::Fingerprint;
        });
    }
    return facts;
}

} // namespace

std::expected<DecodedPayload, Refusal::Code> DecodedPayload::of(const QByteArray &payload,
                                                                std::span<const DecoderId> decoders, ValueForm values,
                                                                const Base64Style &base64)
{
    if (payload.size() > JsonIndex::maxText) {
        return std::unexpected(Refusal::Code::PayloadTooLarge);
    }
    DecodedPayload result;
    result.m_stack = DecoderStack(payload);
    result.m_values = values;
    for (const DecoderId id : decoders) {
        if (const auto pushed
            = result.m_stack.push(id, {.limit = JsonIndex::maxText, .values = values, .base64 = base64});
            !pushed) {
            const bool tooLarge = pushed.error().code == DecodeProblem::Code::LimitReached;
            return std::unexpected(tooLarge ? Refusal::Code::PayloadTooLarge : Refusal::Code::NotDecodable);
        }
        if (result.m_stack.layers().back().decoded.cutAtLimit || result.text().size() > JsonIndex::maxText) {
            return std::unexpected(Refusal::Code::PayloadTooLarge);
        }
    }
    return result;
}

bool DecodedPayload::hasSchemasOf(const DecodedPayload &other) const
{
    return schemaFactsOf(m_stack) == schemaFactsOf(other.m_stack);
}

std::expected<QByteArray, Refusal::Code> DecodedPayload::encode(const QByteArray &json) const
{
    if (m_stack.layers().empty()) {
        return json;
    }
    if (json == text()) {
        return m_stack.payload();
    }
    if (!std::ranges::all_of(m_stack.layers(), keepsUneditedData)) {
        return std::unexpected(Refusal::Code::NotEncodable);
    }
    auto composed = m_stack.composed(json);
    if (!composed) {
        return std::unexpected(Refusal::Code::NotEncodable);
    }
    std::vector<DecoderId> decoders;
    std::ranges::transform(m_stack.layers(), std::back_inserter(decoders), &DecoderStack::Layer::id);
    const auto again = of(composed->bytes, decoders, m_values);
    if (!again && again.error() == Refusal::Code::PayloadTooLarge) {
        return std::unexpected(Refusal::Code::ResultTooLarge);
    }
    if (!again || !haveEqualTokens(again->text(), json)) {
        return std::unexpected(Refusal::Code::NotEncodable);
    }
    return std::move(composed->bytes);
}

} // namespace dlo
