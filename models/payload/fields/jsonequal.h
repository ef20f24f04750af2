// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"
#include "payload/fields/refusal.h"
#include "payload/fields/work.h"

#include <expected>

namespace dlo::jsonequal {

//! Whether they are equal. Ambiguous: an object in one of them has a name twice. Or TooExpensive.
using Answer = std::expected<bool, Refusal::Code>;

/*! Equality as RFC 6902 section 4.6 and RFC 9535 section 2.3.5.2.2 mean it: numbers as decimals (jsondecimal), strings
   after their escapes, arrays in order, objects without order. Not by recursion. */
[[nodiscard]] Answer compare(const JsonIndex &a, JsonIndex::Token aValue, const JsonIndex &b, JsonIndex::Token bValue,
                             Work &work);

//! Of two tokens that are strings, numbers or literals.
[[nodiscard]] bool scalarsAreEqual(QByteArrayView a, QByteArrayView b);

//! Both are written with the same tokens, whatever white space is between them.
[[nodiscard]] bool tokensAreSame(const JsonIndex &a, JsonIndex::Token aValue, const JsonIndex &b,
                                 JsonIndex::Token bValue);

//! The same bytes, or JSON texts that are equal.
[[nodiscard]] bool haveSameContent(QByteArrayView a, QByteArrayView b);

} // namespace dlo::jsonequal
