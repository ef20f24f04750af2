// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/messagedecoder.h"

/* The names that releases up to 0.3.0 gave to failure causes. Stored notes, fixes, links and "signature:" filters
   depend on their exact text, so nothing in this folder may change its results. */
namespace dlo {

//! That of 0.3.0 comes first. Cached in the block of \a letter, and lives as long as that. For a worker.
[[nodiscard]] const QStringList &signaturesOf(const LetterEntry &letter, const MessageDecoder &decoder);

} // namespace dlo
