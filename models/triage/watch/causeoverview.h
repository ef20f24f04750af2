// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/savedfix.h"
#include "triage/watch/overview.h"
#include "redrive/team/runprogress.h"

#include <algorithm>

namespace dlo {

//! The messages of an OverviewCause in one DLQ.
struct CausePart
{
    QString profileId = {};
    QString connectionName = {};
    QString queue = {};
    CauseChange cause = {}; //!< without its shares
    CauseShare share = {};
    std::optional<RunProgress> run
        = std::nullopt; //!< that covers them, without its messages; they then count as waiting
};

//! One failure cause, in all the queues where the same is to be done about it.
struct OverviewCause
{
    QString id = {};
    std::vector<CausePart> parts = {}; //!< largest first; empty only for a saved fix without messages
    qint64 count = 0; //!< 0: only its decision or saved fix is left
    std::optional<EpochMs> last = std::nullopt;
    CauseChange::Kind change = CauseChange::Kind::Known;
    std::optional<SavedFix> knownFix = std::nullopt; //!< saved or held, for a cause without a decision

    [[nodiscard]] CauseShare::State state() const
    {
        return parts.empty() ? CauseShare::State::Decided : parts.front().share.state;
    }
    [[nodiscard]] const RunProgress *run() const
    {
        return parts.empty() || !parts.front().run ? nullptr : &*parts.front().run;
    }
    [[nodiscard]] bool has(CauseShare::State state) const
    {
        return std::ranges::contains(parts, state, [](const CausePart &part) { return part.share.state; });
    }
};

//! The fixes that may be proposed on a connection, by profile ID. The later ones are preferred.
using KnownFixes = std::function<std::vector<SavedFix>(const QString &profileId)>;

/*! The causes of the \a rows of an Overview: the undecided ones with their news first, then those that \a runs cover,
   each by size. A queue that two connections reach counts once. Pure; its cost depends on the number of causes. */
[[nodiscard]] std::vector<OverviewCause> causesOf(const std::vector<OverviewRow> &rows, const KnownFixes &fixes = {},
                                                  const std::vector<RunProgress> &runs = {});

} // namespace dlo
