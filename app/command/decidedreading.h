// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "triage/decisions/causeshare.h"
#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! The messages of a DLQ, by what was decided about them.
struct DecidedReading
{
    std::vector<SortedMessages> sorted = {};
    LoadedList list = {};
    bool isComplete = false;

    [[nodiscard]] qint64 undecided() const;
};

enum class Returned : std::uint8_t
{
    AreUndecided,
    AreTriedAgain, //!< the preflight finds out what has become of their harm
};

//! Reading does not count as a delivery, or the user has allowed that.
[[nodiscard]] bool mayReadUnattended(const CommandConnection &connection);

//! Errors have been reported when they are returned.
QCoro::Task<std::expected<DecidedReading, ExitCode>> readDecided(CommandContext *context, CommandConnection *connection,
                                                                 LetterQuery query, Returned returned);

} // namespace dlo
