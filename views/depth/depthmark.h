// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QString>

#include <cstdint>

namespace dlo {

//! Something that happened at one moment, marked in the depth chart.
struct DepthMark
{
    enum class Kind : std::uint8_t
    {
        Run, //!< of a plan
        Alert,
    };

    EpochMs at = 0;
    QString text = {}; //!< for the person; shown as plain text
    Kind kind = Kind::Run;

    bool operator==(const DepthMark &) const = default;
};

//! A depth that is not to be exceeded, drawn as a line.
struct DepthThreshold
{
    qint64 depth = 0;
    QString text = {}; //!< which rule; shown as plain text
    QString queue = {}; //!< drawn only beside a line of this queue; empty: of any

    bool operator==(const DepthThreshold &) const = default;
};

} // namespace dlo
