// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/pendingcalls.h"

#include <QCoreApplication>

namespace dlo {

bool PendingCalls::isClosed() const
{
    return m_isClosed || s_isExiting;
}

bool PendingCalls::beginWrite(Call &call)
{
    const std::scoped_lock lock(m_mutex);
    if (isClosed())
        return false;
    call.isSent = true;
    return true;
}

void PendingCalls::answer(std::shared_ptr<Call> call)
{
    const std::scoped_lock lock(m_mutex);
    if (isClosed())
        return;
    m_answered.push_back(std::move(call));
    if (m_answered.size() == 1)
        QMetaObject::invokeMethod(
            QCoreApplication::instance(), [self = shared_from_this()] { self->deliver(); }, Qt::QueuedConnection);
}

void PendingCalls::deliver()
{
    std::vector<std::shared_ptr<Call>> answered;
    {
        const std::scoped_lock lock(m_mutex);
        answered.swap(m_answered);
    }
    // First all, because a resumed caller may call close(), which resumes the others.
    for (const auto &call : answered)
        call->isAnswered = true;
    for (const auto &call : answered) {
        if (const auto found = std::ranges::find(m_pending, call); found != m_pending.end()) {
            m_pending.erase(found);
            call->wakeup.open();
        }
    }
}

void PendingCalls::stop()
{
    const std::scoped_lock lock(m_mutex);
    m_isClosed = true;
    m_answered.clear();
}

void PendingCalls::close()
{
    const auto self = shared_from_this();
    stop();
    while (!m_pending.empty()) {
        const auto call = std::move(m_pending.front());
        m_pending.pop_front();
        call->wakeup.open();
    }
}

} // namespace dlo
