// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"

//! The guard against sending twice: what earlier entries say about a new one. Writes nothing.
namespace dlo::claimcheck {

struct Findings
{
    //! Claimed or Unresolved: an open entry sends the same message, or its dead letter would be removed too.
    VerdictCode openEntry = VerdictCode::None;
    bool wasSent = false; //!< or may have been
    bool hasAbandonedEntry = false; //!< the letter has an open entry whose owner is gone

    //! The code with which Journal::claimAll() refuses, or None.
    [[nodiscard]] VerdictCode refusal() const
    {
        return openEntry == VerdictCode::None && wasSent ? VerdictCode::SentBefore : openEntry;
    }
};
//! \a key: LetterKey::toString() of the letter.
[[nodiscard]] Result<Findings> check(JournalFile &file, const JournalEntry &entry, const QString &key);

//! One query for a batch: the indexes of the \a claims that need check(). No earlier entry concerns the others.
[[nodiscard]] Result<QSet<qsizetype>> withHistory(JournalFile &file, const std::vector<EntryClaim> &claims,
                                                  const QStringList &keys);

// See the functions of Journal.
[[nodiscard]] Result<QStringList> refusals(JournalFile &file, const std::vector<JournalEntry> &entries);

} // namespace dlo::claimcheck
