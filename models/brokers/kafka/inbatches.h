// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoroTask>
#include <QStringList>

#include <vector>

namespace dlo::kafka {

inline constexpr qsizetype requestsAtOnce = 500; //!< the transport combines or queues them

//! The results of \a start for each of \a topics, in order, with a bounded number of calls at a time.
template <typename T, typename Topics, typename Start>
QCoro::Task<std::vector<T>> inBatches(Topics topics, Start start, qsizetype atOnce = requestsAtOnce)
{
    std::vector<T> results;
    for (auto next = topics.cbegin(); next != topics.cend();) {
        std::vector<QCoro::Task<T>> batch;
        for (; next != topics.cend() && std::ssize(batch) < atOnce; ++next)
            batch.push_back(start(*next));
        for (auto &task : batch)
            results.push_back(co_await task);
    }
    co_return results;
}

} // namespace dlo::kafka
