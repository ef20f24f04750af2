// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/readablepayload.h"

#include "messages/diagnosis/queueexpectations.h"

namespace dlo {

namespace {

//! Detection takes JSON with a stray control byte for binary data.
DecodedMessage::Outcome decodeDamagedJson(const DeadLetter &letter, const MessageDecoder &decoder)
{
    const DeadLetter original = decoder.unwrapped(letter);
    const auto outer = DecodedMessage::configured(original.payload.bytes(), decoder.contextOf(original));
    if (outer) {
        DecoderStack stack(outer->text());
        detection::pushOnto(stack);
        std::vector<DecoderId> decoders;
        std::ranges::transform(stack.layers(), std::back_inserter(decoders), &DecoderStack::Layer::id);
        if (startsLikeJson(stack.bytes()) && !jsontext::validate(stack.bytes()))
            return outer->withInner(decoders);
    }
    return std::unexpected(Refusal{.code = Refusal::Code::NotDecodable});
}

} // namespace

std::optional<ReadablePayload> readPayload(const DeadLetter &letter, const MessageDecoder &decoder)
{
    auto decoded = decoder.decode(letter);
    if (!decoded && decoded.error().code == Refusal::Code::NotDecodable && letter.payload.isPresent())
        decoded = decodeDamagedJson(letter, decoder);
    if (!decoded)
        return std::nullopt;
    DecoderStack inner = decoded->inner();
    while (!inner.layers().empty() && inner.layers().back().id == DecoderId::JsonInString)
        inner.pop();
    ReadablePayload payload{.text = inner.bytes(),
                            .isDecrypted = decoded->isDecrypted() || letter.protection != Protection::Plain};
    std::ranges::transform(inner.layers(), std::back_inserter(payload.decoders), &DecoderStack::Layer::id);
    return payload;
}

bool isStoredAsJson(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const QByteArrayView start = letter.payload().value_or(QByteArrayView()).trimmed();
    return (start.startsWith('{') || start.startsWith('[')) && letter.protection() != Protection::Envelope
        && !decoder.hasChain(letter);
}

Expectations expectationsFor(const DeadLetter &letter, const MessageDecoder &decoder)
{
    const auto &queues = decoder.settings().expectations;
    return queues ? queues->of(letter.address.queue).forSource(letter.sourceQueue) : Expectations();
}

Expectations expectationsFor(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const auto &queues = decoder.settings().expectations;
    return queues ? queues->of(letter.queue()).forSource(letter.sourceQueue()) : Expectations();
}

} // namespace dlo
