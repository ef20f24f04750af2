// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/groupfilter.h"

#include <QSet>

namespace dlo::practice {

//! A second sub-cluster of Queen 3. The node that answers requests is in the first, and has all other queues.
struct SubCluster
{
    static constexpr int number = 1;

    QSet<QByteArray> queues; //!< empty: there is no second sub-cluster
    bool isDown = false;

    //! A filtered group's hidden queue is where its source is.
    [[nodiscard]] bool has(const QByteArray &queue) const
    {
        const qsizetype separator = queue.indexOf(hiddenQueueSeparator);
        return queues.contains(separator < 0 ? queue : queue.first(separator));
    }
    [[nodiscard]] bool hides(const QByteArray &queue) const { return isDown && has(queue); }
};

} // namespace dlo::practice
