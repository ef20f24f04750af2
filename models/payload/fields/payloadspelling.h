// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/registeredschema.h"

// These decode payloads, and may wait for a codec, a registry or the keychain: call them on a worker.
namespace dlo {

//! What \a payload shows of its producer's Base64. Nothing: it has none.
[[nodiscard]] std::optional<Spelling> spellingOf(const QByteArray &payload, const SchemaContext &context);

enum class SpellingDoubt : std::uint8_t
{
    None,
    Usual, //!< the copy is in standard Base64 with padding, which nearly every consumer reads
    Unconfirmed,
};

//! Whether \a copy has padding or letters for which neither \a original nor SchemaContext::spelling gives evidence.
[[nodiscard]] SpellingDoubt doubtOfSpelling(const QByteArray &original, const QByteArray &copy,
                                            const SchemaContext &context);

} // namespace dlo
