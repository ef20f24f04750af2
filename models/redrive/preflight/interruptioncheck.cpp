// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/interruptioncheck.h"

#include "redrive/send/sendwindow.h"

namespace dlo {

QCoro::Task<> InterruptionCheck::finish()
{
    if (m_messages > plan().pace.concurrency) {
        const qsizetype most = SendWindow::mostUnknown(plan().pace, can(), plan().action);
        findings().addCount(finding::unknownAfterCrash, std::min(most, m_messages));
    }
    co_return;
}

} // namespace dlo
