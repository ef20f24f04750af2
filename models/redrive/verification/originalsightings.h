// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "redrive/verification/verification.h"

#include <map>

namespace dlo {

class BrokerClock;

//! Notices originals that are listed again although their deletes were done. One thread at a time.
class OriginalSightings
{
public:
    //! Ignores an entry that has not deleted its original.
    void watch(RedriveId redrive, const JournalEntry &entry, const BrokerClock &clock);
    void visit(const DeadLetter &letter);
    //! The visits came from a list that was begun at \a time, so later deletes explain what it has.
    void noteListedAt(EpochMs time);
    void restart() { m_seen.clear(); }

    //! The DLQ that has an original of \a redrive. Empty: none.
    [[nodiscard]] QString queueOf(RedriveId redrive) const;

private:
    struct Deleted
    {
        RedriveId redrive = {};
        EpochMs at = 0;
        EpochMs atByBroker = 0;
    };
    struct Seen
    {
        QString queue = {};
        EpochMs deletedAt = 0;
    };

    QHash<LetterKey, Deleted> m_deleted;
    std::map<RedriveId, Seen> m_seen; //!< the one that was deleted first
};

} // namespace dlo
