// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/letterlist.h"
#include "views/review/rememberform.h"

namespace dlo {

//! The open messages of a search or a failure cause on one connection, in any of its DLQs.
struct FoundLetters
{
    QString connection = {}; //!< profile ID; the connection may have been closed or removed since
    QString connectionName = {};
    QString broker = {}; //!< Session::broker() at the time of the search
    LetterList letters = {}; //!< in any order, each with its position in its DLQ
    EpochMs readAt = 0; //!< when the search began; 0: unknown

    // Of a failure cause.
    QString title = {};
    QString subtitle = {};
    QString notice = {};
    std::shared_ptr<const EntryList> all = nullptr; //!< PlannedLetters::foundIn()
    PlanChoices choices = {};
    QString filter = {}; //!< that they were chosen with
    std::vector<RememberForm::Continued> continued = {};
    bool remembers = false; //!< the check box is selected at first
};

} // namespace dlo
