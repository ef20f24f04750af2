// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/pointerpath.h"
#include "payload/fields/refusal.h"

//! JSON Pointers in which "*" stands for every element of an array. In an object it is a name like any other.
namespace dlo::pointerpattern {

//! The values at \a pattern, in the order of the text. Ambiguous if a name on the way occurs twice.
[[nodiscard]] std::expected<std::vector<JsonIndex::Token>, Refusal::Code> select(const JsonIndex &document,
                                                                                 std::span<const QByteArray> pattern,
                                                                                 JsonIndex::Token from = 0);
//! The same for a written pattern; empty after an error.
[[nodiscard]] std::vector<JsonIndex::Token> values(const JsonIndex &document, const QString &pattern);
//! \a pointer with "*" for each index into an array of \a document. It need not lead to a value.
[[nodiscard]] QString of(const JsonIndex &document, const QString &pointer);
[[nodiscard]] QString parentOf(const QString &pattern);
//! The last segment that is not "*", without its escapes.
[[nodiscard]] QString nameOf(const QString &pattern);

} // namespace dlo::pointerpattern
