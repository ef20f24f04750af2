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

struct ReadablePayload
{
    QByteArray text = {};
    bool isDecrypted = false;
    QStringList unreadFields = {}; //!< that no key opens, and each Any of an unknown type
    QByteArrayList envelopes = {}; //!< SchemaPayload::envelopes()
    QByteArrayList binaryValues = {}; //!< the bytes behind each {"$base64": …} that a decoder wrote
};
//! \a payload as the editor shows it: a SchemaPayload, then guessEncoding(). Nothing: it cannot be decoded. May wait,
//! so call it on a worker.
[[nodiscard]] std::optional<ReadablePayload> readPayload(QByteArray payload, const SchemaContext &schemas = {});
//! Only its text.
[[nodiscard]] std::optional<QByteArray> readablePayload(QByteArray payload, const SchemaContext &schemas = {});

} // namespace dlo
