// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

namespace dlo {

class LetterSearch;
struct SearchError;

//! Plain text on one line, made from the typed filter alone. See also ofSearchError() in sentences.h.
namespace sentences {

//! `Read as: "user" and not "found"`; empty if the search is obvious.
[[nodiscard]] QString ofSearchReading(const LetterSearch &search);
//! "Column 7: Missing value." SearchError::corrected and phraseSearch() are the lines to offer with it.
[[nodiscard]] QString ofSearchErrorAt(const SearchError &error);
//! "ORD-8812, ORD-8813, ORD-8820 and 197 more". \a count is needed if \a values are only the first of the list.
[[nodiscard]] QString ofValues(const QStringList &values, qsizetype count = 0);

} // namespace sentences

} // namespace dlo
