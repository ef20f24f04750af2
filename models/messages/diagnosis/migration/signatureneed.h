// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <memory>

namespace dlo {

//! Whoever has stored names that may be signatures holds one. While none exists, otherNamesOf() computes no signatures.
using SignatureNeed = std::shared_ptr<const void>;

// Both for any thread.
[[nodiscard]] SignatureNeed needSignatures();
[[nodiscard]] bool areSignaturesNeeded();

} // namespace dlo
