// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterstore.h"

#include <vector>

namespace dlo {

//! What a newer list changes in a store. Rows are named by their serial number, so that it still fits when rows of the
//! store went meanwhile; serials ascend.
struct LetterDifference
{
    struct Changed
    {
        LetterStore::Entry before = {};
        LetterStore::Entry after = {};
    };
    std::vector<quint64> gone = {};
    std::vector<quint64> changed = {};
    std::vector<Changed> letters = {}; //!< of \c changed, one for each
    std::vector<LetterStore::Entry> added = {};
    std::vector<quint64> moved = {}; //!< have another list position
    std::vector<quint32> positions = {}; //!< of \c moved, one for each
};

/*! Compares \a letters with a store that has \a entries and \a serials. What was found out of a letter since it was
   listed and the newer list does not tell is kept: a decrypted payload above all. Pure, any thread: every payload is
   looked at. The list positions of \a letters, where they have any, replace those in the store. */
[[nodiscard]] LetterDifference compareLetters(const EntryList &entries, const std::vector<quint64> &serials,
                                              const std::vector<LetterStore::Entry> &letters);

} // namespace dlo
