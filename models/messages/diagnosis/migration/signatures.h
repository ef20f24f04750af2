// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "messages/diagnosis/migration/signatureneed.h"

/* The names that releases up to 0.3.0 gave to failure causes. Stored notes, fixes and links depend on their exact
   text, so nothing in this folder may change its results. */
namespace dlo {

//! That of 0.3.0 comes first. Cached in the block of \a letter, and lives as long as that. For a worker.
[[nodiscard]] const QStringList &signaturesOf(const LetterEntry &letter, const MessageDecoder &decoder);

//! Marks the cause of a link without a versioned key, in the filter that the link becomes: cause:="v1|HTTP <n>".
inline constexpr QLatin1StringView linkedSignaturePrefix{"v1|"};
//! Whether \a linked, which has that prefix and may be masked, is the key or a signature of \a letter. For a worker.
[[nodiscard]] bool hasLinkedSignature(const LetterEntry &letter, const QString &linked, const MessageDecoder &decoder);

} // namespace dlo
