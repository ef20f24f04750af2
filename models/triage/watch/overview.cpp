// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/overview.h"

#include <tuple>

namespace dlo {

namespace {
enum class OverviewRank : std::uint8_t
{
    Blocked,
    Offline,
    Alert,
    NewCause,
    Changed,
    Expiring,
    NotConnected,
    Unchanged,
    Empty
};

OverviewRank overviewRank(const OverviewRow &row)
{
    using enum OverviewRank;
    if (row.queue.isEmpty())
        return row.state >= OverviewRow::State::Offline ? Offline : NotConnected;
    if (row.isEmpty())
        return Empty;
    if (!row.blockages.empty())
        return Blocked;
    if (!row.alerts.isEmpty())
        return Alert;
    if (row.change.count(CauseChange::Kind::New) > 0 || (row.isPartlyRead && row.change.arrived > 0))
        return NewCause;
    if (row.change.arrived > 0 || row.change.count(CauseChange::Kind::CameBack) > 0)
        return Changed;
    return row.expiring > 0 ? Expiring : Unchanged;
}
} // namespace

bool OverviewRow::hasNews() const
{
    return overviewRank(*this) <= OverviewRank::Changed;
}

bool OverviewRow::ranksBefore(const OverviewRow &one, const OverviewRow &other)
{
    const auto key = [](const OverviewRow &row) {
        // An unknown depth ranks just above a single message.
        return std::make_tuple(overviewRank(row), -row.change.arrived.value_or(0), -row.depth.value_or(1),
                               row.depth.has_value(), std::cref(row.queue), std::cref(row.connectionName));
    };
    return key(one) < key(other);
}

} // namespace dlo
