// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>

namespace dlo {

//! What the runs that one review confirmed have done together.
struct SequenceTotals
{
    qint64 redriven = 0;
    qint64 deleted = 0;
    qint64 discarded = 0; //!< where the broker cannot delete
    qint64 notDone = 0;
    QList<qint64> runs = {}; //!< RunRecord::id of those that began
};

} // namespace dlo
