// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"
#include "journal/journal.h"
#include "redrive/plannedletters.h"
#include "redrive/republishrules.h"
#include "redrive/verification/verification.h"

#include <QPointer>

#include <set>

namespace dlo {

/*! What the last hour's redrives say about sending messages to the same destinations unchanged. A failure stops
    counting when a later, unchanged redrive of the same cause has held. */
struct RecentRedrives
{
    static constexpr EpochMs periodMs = 3'600'000;

    struct Query
    {
        QString broker = {}; //!< JournalEntry::broker
        RepublishRules rules = {};
        PlannedLetters letters = {};
        QHash<QString, Finding::Rows> unchanged = {}; //!< by destination
        //! Those of them with knownRedrives(), which anyone may have made.
        QSet<quint32> redriven = {};
        EpochMs now = 0;
    };

    Finding::Rows failedAgain = {};
    Finding::Rows ofFailedCause = {}; //!< other messages, whose cause has failed again
    std::set<RedriveId> undecided = {}; //!< redrives of the causes of the rest that have not held or failed yet

    //! Without a readable \a journal, only what the messages say about themselves counts. GUI thread.
    static QCoro::Task<RecentRedrives> read(QPointer<Journal> journal, Query query);
    void describe(Findings &findings) const;
};

} // namespace dlo
