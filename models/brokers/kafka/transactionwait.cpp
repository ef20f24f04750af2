// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/transactionwait.h"

#include <QCoroTimer>

#include <algorithm>

namespace dlo::kafka {

qint64 offsetsBehind(const std::vector<OffsetRange> &stable, const std::vector<qint64> &written)
{
    qint64 count = 0;
    for (size_t at = 0; at < std::min(stable.size(), written.size()); ++at)
        count += std::max<qint64>(written[at] - stable[at].end, 0);
    return count;
}

TransactionWait::TransactionWait(std::shared_ptr<Transport> transport)
    : m_transport(std::move(transport))
{ }

TransactionWait::Clock::time_point TransactionWait::firstSeen(const QString &topic, const OffsetRange &stable)
{
    Open &open = m_open[{topic, stable.partition}];
    if (open.offset != stable.end)
        open = {stable.end, Clock::now()};
    return open.seenAt;
}

QCoro::Task<Result<std::vector<OffsetRange>>> TransactionWait::until(QString topic, std::vector<qint64> written,
                                                                     std::chrono::milliseconds limit)
{
    using namespace std::chrono_literals;
    Clock::time_point since = Clock::now();
    for (auto pause = 50ms;; pause = std::min(2 * pause, 400ms)) {
        auto stable = co_await m_transport->offsets(topic);
        if (!stable || offsetsBehind(*stable, written) == 0)
            co_return stable;
        for (size_t at = 0; at < std::min(stable->size(), written.size()); ++at) {
            if ((*stable)[at].end < written[at])
                since = std::min(since, firstSeen(topic, (*stable)[at]));
        }
        if (Clock::now() - since >= limit)
            co_return stable;
        co_await QCoro::sleepFor(pause);
    }
}

} // namespace dlo::kafka
