// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"

#include <map>

namespace dlo {

using Splices = std::map<JsonIndex::Token, QByteArray>;

//! The text of \a document with other JSON in place of some values, none of which contains another.
[[nodiscard]] QByteArray spliced(const JsonIndex &document, const Splices &values);

} // namespace dlo
