// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/blockageprobe.h"

namespace dlo {

QCoro::Task<Result<BlockageReport>> BlockageProbe::check(EpochMs now)
{
    const auto self = shared_from_this();
    const bool isFirst = !m_checkedAt || now < *m_checkedAt || now - *m_checkedAt > longestGapMs;
    if (isFirst)
        m_tracker = {};
    const auto partitions = co_await read(now, isFirst);
    if (!partitions)
        co_return fail(partitions.error());
    m_checkedAt = now;
    co_return m_tracker.take(*partitions, now);
}

} // namespace dlo
