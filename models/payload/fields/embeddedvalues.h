// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldreader.h"

#include <functional>

namespace dlo {

/*! Visits what \a path selects when the documents in the strings of \a message take the place of those strings. That
    may repeat values of FieldReader::find(), which \a isFound says there are. Returns false if the path leads into a
    document where it cannot be evaluated. For a worker. */
[[nodiscard]] bool visitEmbeddedValues(FieldReader &message, const FieldPath &path, bool isFound,
                                       const std::function<void(const JsonIndex &, JsonIndex::Token)> &visit);

} // namespace dlo
