// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthpoint.h"

#include <QSet>
#include <QString>

#include <algorithm>

namespace dlo {

//! Something that happened at one moment, marked in the depth chart.
struct DepthMark
{
    enum class Kind : std::uint8_t
    {
        Run, //!< of a plan
        RunFailedAgain, //!< some of its messages returned to the DLQ
        Alert,
    };

    EpochMs at = 0;
    QString text = {}; //!< for the person; shown as plain text
    Kind kind = Kind::Run;
    QSet<DepthKey> keys = {}; //!< the queues and groups concerned; empty: shown only for the whole connection

    //! A queue includes its groups, but two groups of a queue have nothing in common.
    [[nodiscard]] bool concerns(const DepthKey &shown) const
    {
        return std::ranges::any_of(keys, [&shown](const DepthKey &key) {
            return key.first == shown.first && (key.second.isEmpty() || shown.second.isEmpty() || key == shown);
        });
    }
    bool operator==(const DepthMark &) const = default;
};

//! A depth that is not to be exceeded, drawn as a line.
struct DepthThreshold
{
    qint64 depth = 0;
    QString text = {}; //!< which rule; shown as plain text
    QString queue = {}; //!< drawn only beside a line of this queue; empty: of any
    QString group = {}; //!< likewise

    [[nodiscard]] bool concerns(const DepthKey &shown) const
    {
        return (queue.isEmpty() || queue == shown.first) && (group.isEmpty() || group == shown.second);
    }
    bool operator==(const DepthThreshold &) const = default;
};

} // namespace dlo
