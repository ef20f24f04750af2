// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"

#include <QString>

#include <vector>

namespace dlo {

struct FieldValue
{
    QString field = {}; //!< a JSON Pointer with "*" for array indexes
    QString name = {}; //!< null for an element and for the root
    JsonIndex::Token value = 0;
    size_t parent = 0; //!< its position in the list
};

/*! The values of \a document, level by level, beginning with the root. Of a very large or deep document only the first
    are listed, but always all members of an object or none. Pure; any thread. */
[[nodiscard]] std::vector<FieldValue> fieldValues(const JsonIndex &document);

} // namespace dlo
