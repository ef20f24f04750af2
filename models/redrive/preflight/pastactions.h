// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurerules.h"
#include "journal/journal.h"

#include <QPointer>

namespace dlo {

//! The journal's newest completed actions on one broker, for the comparison of events.
struct PastActions
{
    struct Action
    {
        DeadLetter letter = {}; //!< with its payload if it was redriven, and the journal has kept that
        QString destination = {};
        SentAs copy = {};
        bool isProcessed = false; //!< it was redriven, and is not known to have failed again
        qint64 entry = 0; //!< JournalEntry::id
    };
    std::vector<Action> actions = {}; //!< oldest first
    bool isComplete = false; //!< for the last week

    //! GUI thread.
    static QCoro::Task<PastActions> read(QPointer<Journal> journal, QString broker, FailureRules rules);
};

} // namespace dlo
