// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/decoderstack.h"

#include "base/core/messagememo.h"

#include <algorithm>

namespace dlo {

namespace {

EncodeResult encodedLayer(const DecoderStack::Layer &layer, const QByteArray &edited, const QByteArray &original)
{
    const DecodeOptions &options = layer.options;
    const auto encode = [&](const QByteArray &bytes) {
        return decoder::encode(layer.id, bytes, original, options.schema, options.transform.get(), options.base64);
    };
    // Each encryption has a nonce of its own, and raw data does not last.
    if (options.transform || original.capacity() == 0)
        return encode(edited);
    return MessageMemo::keep(
        edited, std::tuple(layer.id, original, options.schema, options.base64), encode,
        [](const EncodeResult &result) { return result ? std::optional(QByteArrayView(*result)) : std::nullopt; });
}

} // namespace

DecoderStack::DecoderStack(QByteArray payload)
    : m_payload(std::move(payload))
{ }

const QByteArray &DecoderStack::under(std::size_t layer) const
{
    return layer == 0 ? m_payload : m_layers[layer - 1].decoded.bytes;
}

const QByteArray &DecoderStack::bytes() const
{
    return under(m_layers.size());
}

std::expected<void, DecodeProblem> DecoderStack::push(DecoderId id, const DecodeOptions &options)
{
    if (m_layers.size() == maxLayers) {
        return std::unexpected(DecodeProblem{.code = DecodeProblem::Code::TooManyLayers});
    }
    qsizetype total = 0;
    for (const auto &layer : m_layers) {
        total += layer.decoded.bytes.size();
    }
    auto bounded = options;
    bounded.limit = std::min(options.limit, maxTotal - total);
    if (bounded.limit <= 0) {
        return std::unexpected(DecodeProblem{.code = DecodeProblem::Code::LimitReached});
    }
    auto kept = options;
    if (!decoder::isBase64(id) || hasBase64())
        kept.base64 = {};
    if (const auto isUrlSafe = kept.base64.isUrlSafe) // most texts are valid in both alphabets
        id = Base64Style::of(bytes()).isUrlSafe.value_or(*isUrlSafe) ? DecoderId::Base64Url : DecoderId::Base64;
    auto decoded = decoder::decode(id, bytes(), bounded);
    if (!decoded) {
        return std::unexpected(std::move(decoded.error()));
    }
    m_layers.push_back({.id = id, .decoded = std::move(*decoded), .options = kept});
    return {};
}

void DecoderStack::pop()
{
    if (!m_layers.empty()) {
        m_layers.pop_back();
    }
}

Reversal DecoderStack::reversal() const
{
    auto weakest = Reversal::Exact;
    for (const auto &layer : m_layers) {
        weakest = std::max(weakest, layer.decoded.reversal);
    }
    return weakest;
}

std::expected<DecoderStack::Composed, DecoderStack::LayerProblem> DecoderStack::composed(const QByteArray &edited) const
{
    Composed result{.bytes = edited, .reversal = reversal()};
    for (auto layer = m_layers.size(); layer-- > 0;) {
        const Decoded &decoded = m_layers[layer].decoded;
        if (result.bytes == decoded.bytes) {
            result.bytes = m_payload;
            result.rewriting.clear();
            return result;
        }
        if (decoded.reversal == Reversal::None) {
            return std::unexpected(LayerProblem{layer, {.code = DecodeProblem::Code::OneWay}});
        }
        auto encoded = encodedLayer(m_layers[layer], result.bytes, under(layer));
        if (!encoded) {
            return std::unexpected(LayerProblem{layer, std::move(encoded.error())});
        }
        result.bytes = std::move(*encoded);
        if (decoded.reversal == Reversal::SameContent) {
            result.rewriting.insert(result.rewriting.begin(), layer);
        }
    }
    return result;
}

bool DecoderStack::has(DecoderId id) const
{
    return std::ranges::contains(m_layers, id, &Layer::id);
}

bool DecoderStack::hasBase64() const
{
    return std::ranges::any_of(m_layers, decoder::isBase64, &Layer::id);
}

Spelling DecoderStack::spelling() const
{
    Spelling spelling;
    for (auto layer = m_layers.size(); layer-- > 0;) {
        if (decoder::isBase64(m_layers[layer].id))
            spelling.payload = Base64Style::of(under(layer));
        spelling.cipherText = m_layers[layer].decoded.cipherTextStyle.orElse(spelling.cipherText);
    }
    return spelling;
}

const QByteArray *DecoderStack::plainText() const
{
    const auto last = std::find_if(m_layers.rbegin(), m_layers.rend(),
                                   [](const Layer &layer) { return layer.decoded.isDecrypted; });
    return last == m_layers.rend() ? nullptr : &last->decoded.bytes;
}

} // namespace dlo
