// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findresults.h"

#include <QHash>
#include <QSet>

namespace dlo {

//! Everything that a search has found so far. Cheap to copy; any thread.
struct MergeInput
{
    FindQuery query = {};
    bool isPending = false;
    QString field = {}; //!< the user's choice, if any
    //! Pages of hits from the brokers. Of two hits for one message, the later one counts.
    std::vector<std::shared_ptr<const FindHits>> listed = {};
    QHash<qint64, std::shared_ptr<const FindHit>> history = {}; //!< by journal entry
    //! When each read without gaps began, by broker and DLQ. An empty name stands for all DLQs.
    QHash<std::pair<QString, QString>, EpochMs> completeReads = {};
    QSet<QString> headerFields = {}; //!< see MatchOutcome::headerField
    QHash<QString, QString> writers = {}; //!< see openMessagesOf()
};

//! One element for each message: its present state, followed by the redrives after which it failed again. For a worker.
[[nodiscard]] std::vector<FindHits> mergeHits(const MergeInput &input);

} // namespace dlo
