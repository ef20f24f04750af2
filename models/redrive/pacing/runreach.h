// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "redrive/plan/savedplan.h"

namespace dlo {

//! The queues that runs take from, send to or can fail into. Runs whose reaches do not overlap can go side by side.
struct RunReach
{
    static constexpr size_t mostRuns = 8; //!< side by side on one connection

    QSet<QString> queues = {};
    bool isKnown = true; //!< otherwise it may be any queue

    //! GUI thread.
    static QCoro::Task<RunReach> of(QPointer<Broker> broker, SavedPlan plan);
    void unite(const RunReach &other);
    [[nodiscard]] bool overlaps(const RunReach &other) const;
};

} // namespace dlo
