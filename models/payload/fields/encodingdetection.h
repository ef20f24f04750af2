// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"
#include "payload/decode/decoderstack.h"

// Recognises encodings by their content. Pure functions; any thread.
namespace dlo {

//! UTF-8 without control characters other than white space.
[[nodiscard]] bool isTextPayload(QByteArrayView payload);
//! It begins like a JSON object or array.
[[nodiscard]] bool startsLikeJson(QByteArrayView payload);

namespace detection {

enum class Depth : std::uint8_t
{
    Message, //!< also through envelopes, such as an SNS notification
    FirstJson
};

//! Quick. True only for a JSON object that is no envelope, so pushOnto() would find no layer.
[[nodiscard]] bool isBareJson(QByteArrayView payload);

//! Decodes the top of \a stack as far as possible. False if that does not end in readable text.
bool pushOnto(DecoderStack &stack, Depth depth = Depth::Message, qsizetype limit = JsonIndex::maxText);

//! The decoder that fits \a bytes best, if any does.
[[nodiscard]] std::optional<DecoderId> outermostOf(QByteArrayView bytes);

//! What the editor offers.
struct Suggestions
{
    std::vector<DecoderId> chain = {}; //!< those of pushOnto(), then one that needs a reader's judgement
    std::vector<DecoderId> others = {}; //!< all that fit the bytes themselves
};
//! \a isXml: \a bytes are the output of the XML decoder.
[[nodiscard]] Suggestions suggestionsFor(const QByteArray &bytes, bool isXml, qsizetype limit);

} // namespace detection
} // namespace dlo
