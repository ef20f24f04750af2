// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>

namespace dlo {

//! The axis of depth: from 0 to a round number, with ticks at whole numbers, as letters are. The logarithmic one is
//! that of depth + 1, so that 0, which is what one hopes for, has its place on it. Pure.
struct DepthAxis
{
    qint64 largest = 4; //!< at the top
    QList<qint64> ticks = {0, 4}; //!< ascending, from 0 to largest
    bool logarithmic = false;

    //! Of depths up to \a largestDepth, with about \a mostTicks at most (at least 2).
    [[nodiscard]] static DepthAxis of(qint64 largestDepth, bool logarithmic, int mostTicks = 5);
    //! From 0 at the bottom to 1 at the top.
    [[nodiscard]] double position(double depth) const;

    bool operator==(const DepthAxis &) const = default;
};

} // namespace dlo
