// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/decidedplan.h"

namespace dlo {

//! The open messages of a search or a failure cause in any DLQs of one connection, or those of a DecidedPlan.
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
    bool remembers = false; //!< the check box is selected at first

    // Of a DLQ's decisions.
    std::optional<DecidedPlan> decided = std::nullopt; //!< gives the choices
    QHash<QString, QString> causeTitles = {}; //!< by SortedMessages::cause
};

} // namespace dlo
