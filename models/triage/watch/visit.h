// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QHash>
#include <QSet>

namespace dlo {

struct DepthSnapshot
{
    EpochMs at = 0;
    QHash<QString, qint64> depths = {}; //!< by queue, without those of unknown depth

    //! The other queues of the broker. Empty: the queues were not all listed.
    std::optional<QSet<QString>> otherQueues = std::nullopt;

    //! A queue that did not exist had no messages.
    [[nodiscard]] std::optional<qint64> depthOf(const QString &queue) const
    {
        return depths.contains(queue) || (otherQueues && !otherQueues->contains(queue))
            ? std::optional(depths.value(queue))
            : std::nullopt;
    }
    bool operator==(const DepthSnapshot &) const = default;
};

//! What the user has seen of one connection.
struct Visit
{
    static constexpr EpochMs longAbsence = EpochMs(2) * 60 * 60 * 1000;

    QString broker = {}; //!< Session::addressKey()
    std::optional<DepthSnapshot> seen = std::nullopt; //!< the latest sample while the user was looking
    std::optional<DepthSnapshot> baseline = std::nullopt; //!< the end of the previous visit
    bool followsLongAbsence = false;

    /*! Begins a new visit after a long absence. A restart begins one too, unless that would discard growth which the
        user may still be working on. \a isRestart: \a sample is the first in this run of the program. */
    void advance(const DepthSnapshot &sample, bool isRestart);

    bool operator==(const Visit &) const = default;
};

} // namespace dlo
