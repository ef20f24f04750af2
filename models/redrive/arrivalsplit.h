// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "journal/journal.h"

#include <span>

namespace dlo {

//! The ID by which a consumer's log knows the copy that \a entry sent for \a original.
[[nodiscard]] QString loggedId(const JournalEntry &entry, const DeadLetter &original, const Capabilities &can);

//! What "arrived up to this one" says about the messages that were sent in one order with it.
struct ArrivalSplit
{
    std::vector<JournalEntry> arrived = {};
    std::vector<JournalEntry> missing = {};

    /*! Splits those of \a unfinished that have the run, the source partition and the destination of \a last. Nothing
        if the broker keeps no order, or \a last is not a publish of a run. Pure. */
    [[nodiscard]] static std::optional<ArrivalSplit> at(const JournalEntry &last,
                                                        std::span<const JournalEntry> unfinished,
                                                        const Capabilities &can);
};

} // namespace dlo
