// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonpointer.h"

#include <QStringView>

#include <vector>

namespace dlo {

/*! The keys in \a text that occur more than once in their object, with their quotes, in UTF-16 units and in order. Keys
    are compared after resolving escapes. \a text need not be valid JSON. Stops once it has \a limit. Any thread. */
[[nodiscard]] std::vector<JsonRange> duplicateKeys(QStringView text, size_t limit);

} // namespace dlo
