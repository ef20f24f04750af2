// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "journal/journal.h"

namespace dlo {

//! The ID by which a consumer's log knows the copy that \a entry sent for \a original.
[[nodiscard]] QString loggedId(const JournalEntry &entry, const DeadLetter &original, const Capabilities &can);

//! What "arrived up to this one" says about the messages that were sent in one order with it.
struct ArrivalSplit
{
    std::vector<JournalEntry> arrived = {};
    std::vector<JournalEntry> missing = {};

    //! \a entry is a publish of a run, to a destination that keeps the order.
    [[nodiscard]] static bool isPossible(const JournalEntry &entry, const Capabilities &can);
    /*! Splits those of \a unfinished that have the run, the source partition and the destination of \a last, and were
        left by the same interruption. Nothing if they were not sent in one order. */
    static QCoro::Task<Result<std::optional<ArrivalSplit>>> at(Journal *journal, JournalEntry last,
                                                               std::vector<JournalEntry> unfinished, Capabilities can);
};

} // namespace dlo
