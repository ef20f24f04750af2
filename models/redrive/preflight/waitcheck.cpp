// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/waitcheck.h"

#include "base/core/job.h"

namespace dlo {

void WaitCheck::add(const CheckedMessage &message)
{
    if (context().waits && !(message.isSent() && context().isRestore(message)))
        m_rows.push_back(message.row);
}

QCoro::Task<> WaitCheck::finish()
{
    if (m_rows.empty())
        co_return;
    auto finding
        = onWorker([waits = context().waits, plan = context().plan, rows = m_rows] { return waits(*plan, rows); });
    for (Finding &harm : co_await finding)
        findings().add(std::move(harm));
}

} // namespace dlo
