// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

//! The messages that a run has acted on.
namespace dlo::runentries {

struct Message
{
    JournalEntry entry = {};
    DeadLetter letter = {}; //!< see Journal::kept()
};

//! The latest entry of each message, in the order in which the run began them.
QCoro::Task<Result<QList<qint64>>> ids(Journal *journal, qint64 run);
QCoro::Task<Result<std::vector<Message>>> read(Journal *journal, const QList<qint64> &ids);

} // namespace dlo::runentries
