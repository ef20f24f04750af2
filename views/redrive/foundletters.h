// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/letterlist.h"

namespace dlo {

//! The open messages that a search has found on one connection, in any of its DLQs.
struct FoundLetters
{
    QString connection = {}; //!< profile ID; the connection may have been closed or removed since
    QString connectionName = {};
    QString broker = {}; //!< Session::broker() at the time of the search
    LetterList letters = {}; //!< in any order, each with its position in its DLQ
    EpochMs readAt = 0; //!< when the search began; 0: unknown
};

} // namespace dlo
