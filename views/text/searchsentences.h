// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

class LetterSearch;
struct SearchError;

//! Plain text on one line, made from the typed filter alone. See also ofSearchError() in sentences.h.
namespace sentences {

//! `Read as: "user" and not "found"`; empty if the search is obvious.
[[nodiscard]] QString ofSearchReading(const LetterSearch &search);
//! "Column 7: Missing value." SearchError::corrected and phraseSearch() are the lines to offer with it.
[[nodiscard]] QString ofSearchErrorAt(const SearchError &error);

} // namespace sentences

} // namespace dlo
