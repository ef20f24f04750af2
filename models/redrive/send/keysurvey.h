// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plannedletters.h"
#include "redrive/send/idempotencykeys.h"

namespace dlo {

class Journal;

//! Where the earlier redrives of a broker are recorded.
struct RedriveHistory
{
    QPointer<Journal> journal = nullptr; //!< null: there are none
    QString broker = {}; //!< JournalEntry::broker
};

/*! The IdempotencyKeys for \a letters, with what their earlier redrives, the failures of other consumer groups and the
    deduplication windows add. Makes no request if no producer chose their IDs. GUI thread. */
QCoro::Task<IdempotencyKeys> surveyKeys(QPointer<Broker> broker, RedriveHistory history, PlannedLetters letters);

} // namespace dlo
