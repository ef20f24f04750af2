// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"

#include <limits>

//! The journal's runs. See the functions of Journal.
namespace dlo::runtable {

[[nodiscard]] Result<qint64> begin(JournalFile &file, const RunRecord &run);
[[nodiscard]] Result<void> note(JournalFile &file, qint64 id, RunRecord::State state, const RedriveCounts &counts);
[[nodiscard]] Result<void> leave(JournalFile &file, qint64 id);
//! Inside a transaction.
[[nodiscard]] Result<RunRecord> takeOver(JournalFile &file, qint64 id);
[[nodiscard]] Result<std::optional<RunRecord>> find(JournalFile &file, qint64 id);
[[nodiscard]] Result<std::vector<RunRecord>> newest(JournalFile &file, int limit);
[[nodiscard]] Result<std::vector<RunRecord>> interrupted(JournalFile &file);
[[nodiscard]] Result<QHash<QString, Step>> steps(JournalFile &file, qint64 id);
//! The state of a message whose entry is at \a step in an interrupted run. NotStarted: resuming tries it.
[[nodiscard]] RowState stateOf(RedriveAction action, Step step);

//! Exclusive bounds of entry IDs.
struct Stretch
{
    qint64 after = 0;
    qint64 before = std::numeric_limits<qint64>::max();
};
/*! The nearest confirmed sends on both sides of \a entry, with its source partition and destination. The unknown
    outcomes between them come from one interruption. Nothing if the run did not keep the order. */
QCoro::Task<Result<std::optional<Stretch>>> stretchAround(Journal *journal, const JournalEntry &entry);

} // namespace dlo::runtable
