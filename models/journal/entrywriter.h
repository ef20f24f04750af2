// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"

//! The life of an entry, from its claim to its last step. See the functions of Journal.
namespace dlo::entrywriter {

struct Update
{
    Step step = Step::Unknown;
    QString note = {};
    bool releases = false;
    SentAs sent = {};
};

// Inside a transaction:
[[nodiscard]] Result<qint64> claim(JournalFile &file, const JournalEntry &entry, const DeadLetter &letter);
[[nodiscard]] Result<void> update(JournalFile &file, qint64 id, const Update &change);
//! Releases the entries whose owner is gone: Planned becomes Failed, and Sending becomes Unknown.
[[nodiscard]] Result<void> settleAbandoned(JournalFile &file);

// With a transaction of their own:
[[nodiscard]] Result<JournalEntry> takeOver(JournalFile &file, qint64 id);
[[nodiscard]] Result<std::vector<JournalEntry>> unfinished(JournalFile &file);

} // namespace dlo::entrywriter
