// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/validation/violation.h"
#include "json/jsonindex.h"

namespace dlo {

/*! The JSON Pointers in \a document that \a violation means, from its path, position, value or rule. For a missing
    member, where it should be. Empty if that is unclear. Any thread. */
[[nodiscard]] QStringList placesOf(const Violation &violation, const JsonIndex &document);

} // namespace dlo
