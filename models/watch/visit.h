// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QHash>

namespace dlo {

struct DepthSnapshot
{
    EpochMs at = 0;
    QHash<QString, qint64> depths = {}; //!< by queue, without those of unknown depth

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
