// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "redrive/preflight/presencecheck.h"
#include "redrive/redriverequest.h"

namespace dlo {

//! What may be done about one letter whose removal reaches others.
struct RemovalDecision
{
    enum class Kind : std::uint8_t
    {
        Proceed,
        Defer, //!< send it and keep it: the last selected message with this transaction id removes them all
        AlreadySent, //!< for a letter of another consumer group, whose removal was deferred
        Refuse,
    };
    Kind kind = Kind::Proceed;
    VerdictCode code = VerdictCode::None; //!< of all but Proceed
    std::vector<TakenAlong> takenAlong = {}; //!< of Proceed
    //! Of Proceed and of the refusal SideEffects: those with an unselected dead letter of the same message.
    QStringList unselectedGroups = {};
    bool mayBeMore = false; //!< of Proceed: the queue has unreadable rows

    //! \a verdict with what this says: the outcome of AlreadySent and Refuse, otherwise who else is affected.
    [[nodiscard]] Verdict applyTo(Verdict verdict) const;
};

//! Every consumer group that has failed the message gets its copy.
[[nodiscard]] bool reachesAllGroups(const RedriveRequest &request);

/*! Queen deletes by queue, partition and transaction id, and so removes every dead letter that has them: those of other
    consumer groups, and different messages that reused the id. This decides whether that may happen. */
[[nodiscard]] RemovalDecision guardRemoval(const RedriveRequest &request, const LetterLookup &lookup,
                                           const DueRemovals &due);

} // namespace dlo
