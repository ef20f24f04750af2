// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/registeredschema.h"
#include "payload/decode/decoder.h"

#include <optional>

namespace dlo {

//! UTF-8 without control characters other than white space.
[[nodiscard]] bool isTextPayload(QByteArrayView payload);
//! It begins like a JSON object or array.
[[nodiscard]] bool startsLikeJson(QByteArrayView payload);

struct GuessedEncoding
{
    QByteArray text = {};
    std::vector<DecoderId> decoders = {}; //!< outermost first
};
//! Applies the suggested decoders. Nothing: they do not lead to text.
[[nodiscard]] std::optional<GuessedEncoding> guessEncoding(QByteArray payload);

/*! The text of \a payload as the editor shows it: decoded by its registry schema and by the suggested decoders.
 * Nothing: it is binary and cannot be decoded. May wait for the registry, so call it on a worker. */
[[nodiscard]] std::optional<QByteArray> readablePayload(QByteArray payload, const SchemaContext &schemas = {});

} // namespace dlo
