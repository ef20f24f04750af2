// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/payloadspelling.h"

#include "payload/chain/decoderchain.h"
#include "payload/fields/decodedmessage.h"

#include <algorithm>

namespace dlo {

namespace {

SpellingDoubt doubtOfStyle(const Base64Style &copy, const Base64Style &known)
{
    const auto isConfirmed
        = [&](std::optional<bool> Base64Style::*trait) { return !(copy.*trait) || copy.*trait == known.*trait; };
    if (isConfirmed(&Base64Style::isUrlSafe) && isConfirmed(&Base64Style::isPadded))
        return SpellingDoubt::None;
    const auto mayBeUsual = [](const Base64Style &style) { return style.isUrlSafe != true && style.isPadded != false; };
    return mayBeUsual(copy) && mayBeUsual(known) ? SpellingDoubt::Usual : SpellingDoubt::Unconfirmed;
}

} // namespace

std::optional<Spelling> spellingOf(const QByteArray &payload, const SchemaContext &context)
{
    DecoderStack stack(payload);
    if (DecodedMessage::isConfigured(payload, context)) {
        const auto decoded = DecodedMessage::configured(payload, context);
        const auto *steps = context.chain ? &context.chain->settings().steps : nullptr;
        if (decoded)
            stack = decoded->outer();
        else if (!steps || steps->empty() || !decoder::isBase64(steps->front())
                 || (!stack.push(DecoderId::Base64) && !stack.push(DecoderId::Base64Url))) // the other alphabet
            return std::nullopt;
    }
    if (DecoderStack detected = stack; !stack.hasBase64() && detection::pushOnto(detected))
        stack = detected;
    return stack.hasBase64() || stack.has(DecoderId::Decrypt) ? std::optional(stack.spelling()) : std::nullopt;
}

SpellingDoubt doubtOfSpelling(const QByteArray &original, const QByteArray &copy, const SchemaContext &context)
{
    const auto before = spellingOf(original, context);
    const auto after = before ? spellingOf(copy, context) : std::nullopt;
    if (!before || !after)
        return SpellingDoubt::None;
    Spelling known = before->orElse(context.spelling);
    if (context.chain && context.chain->settings().has(DecoderId::Base64Url))
        known.payload = known.payload.orElse({.isUrlSafe = true});
    return std::max(doubtOfStyle(after->payload, known.payload), doubtOfStyle(after->cipherText, known.cipherText));
}

} // namespace dlo
