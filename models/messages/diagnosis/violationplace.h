// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/violation.h"
#include "base/json/jsonindex.h"

namespace dlo {

enum class Indexes : std::uint8_t
{
    Stated,
    Any //!< an index in the path stands for every element
};

/*! The JSON Pointers in \a document that \a violation means, from its path, position, value or rule. For a missing
    member, where it should be. Empty if that is unclear. Any thread. */
[[nodiscard]] QStringList placesOf(const Violation &violation, const JsonIndex &document,
                                   Indexes indexes = Indexes::Stated);

struct NamedValues
{
    QStringList pointers = {};
    bool isCertain = false; //!< they are all there, and no part of the path but that of a batch was dropped
};
//! The values at the path of \a violation, with any indexes, whether they break its rule or not. Any thread.
[[nodiscard]] NamedValues valuesNamedBy(const Violation &violation, const JsonIndex &document);

} // namespace dlo
