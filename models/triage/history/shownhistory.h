// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/history/actionhistory.h"

namespace dlo {

class JournalArchive;

//! The part of the journal that the History page shows, counts and exports.
struct ShownHistory
{
    TrashQuery query = {};
    std::optional<std::vector<RedriveId>> actions = std::nullopt; //!< instead of all that \c query lists
    actionhistory::Outcomes outcomes = {}; //!< does not apply to a search

    //! It has the messages that match \c query, not those of actions.
    [[nodiscard]] bool isSearch() const { return !query.words.isEmpty() || query.scope == HistoryScope::Trash; }
    bool operator==(const ShownHistory &) const = default;
};

//! Numbers of messages. One that its run has sent several times counts once.
struct HistoryTotals
{
    qint64 redriven = 0;
    qint64 deleted = 0;
    qint64 failedAgain = 0; //!< of \c redriven
    qint64 unknown = 0; //!< it may or may not have been sent or deleted
    qint64 queueActions = 0; //!< purges and server-side redrives, whose messages the journal lacks
};

// These work in short pieces. Errors are those of Journal, and Cancelled after a stop. GUI thread.

QCoro::Task<Result<QList<qint64>>> shownEntries(QPointer<JournalArchive> archive, ShownHistory shown,
                                                std::stop_token stop);
QCoro::Task<Result<HistoryTotals>> historyTotals(QPointer<JournalArchive> archive, ShownHistory shown,
                                                 std::stop_token stop);

} // namespace dlo
