// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

// Batches of one entry. The journal is used only before the first suspension.
namespace dlo::test {

inline QCoro::Task<Result<qint64>> claimEntry(Journal *journal, JournalEntry entry, DeadLetter letter)
{
    auto claiming = journal->claimAll({EntryClaim{&entry, &letter}});
    const auto ids = co_await claiming;
    co_return ids.and_then([](const auto &all) { return all.front(); });
}

inline QCoro::Task<Result<void>> updateEntry(Journal *journal, EntryUpdate update)
{
    auto writing = journal->updateAll({std::move(update)});
    const auto ids = co_await writing;
    co_return ids.and_then([](const auto &all) { return all.front().transform([](qint64) { }); });
}

inline QCoro::Task<Result<void>> advanceEntry(Journal *journal, qint64 id, Step step, const QString &note = {})
{
    return updateEntry(journal, {.id = id, .step = step, .note = note});
}

inline QCoro::Task<Result<void>> releaseEntry(Journal *journal, qint64 id, Step step, const QString &note = {},
                                              const SentAs &sent = {})
{
    return updateEntry(journal, {.id = id, .step = step, .note = note, .releases = true, .sent = sent});
}

} // namespace dlo::test
