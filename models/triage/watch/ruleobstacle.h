// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <cstdint>
#include <optional>

namespace dlo {

class AlertWatch;
struct AlertRule;

//! What keeps an alert rule from being evaluated.
struct RuleObstacle
{
    //! From the least to the most specific.
    enum class Kind : std::uint8_t
    {
        NoConnection,
        NoBlockages, //!< this broker does not show blocked consumers
        NoQueue,
        NotDeadLetter,
        NoGroups, //!< this broker's dead letters belong to no consumer group
        NoGroup,
        OnlyWhenLoaded, //!< messages are not read in the background
        GroupsDenied,
        NoDepth,
        Unreadable,
        NoAge, //!< a message has neither a failure time nor a send time
    };
    Kind kind = Kind::NoQueue;
    QString queue = {}; //!< empty: all of the connection
    bool isPartial = false; //!< the rule can still fire, elsewhere or at other times
};

//! Judged by the rule's open connections. Empty: none is known.
[[nodiscard]] std::optional<RuleObstacle> obstacleOf(const AlertRule &rule, AlertWatch &watch);

} // namespace dlo
