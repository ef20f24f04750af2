// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "depth/depthworker.h"

#include <QMutexLocker>

namespace dlo {

DepthWorker::DepthWorker(const QString &file, const DepthHistory::Limits &limits)
    : m_history(file, limits)
{ }

DepthWorker::~DepthWorker()
{
    m_thread.post([this] { m_history.close(); });
}

std::vector<DepthReadingOf> DepthWorker::takeWaiting()
{
    const QMutexLocker lock(&m_mutex);
    return std::exchange(m_waiting, {});
}

QFuture<DepthWorker::Told<Result<void>>> DepthWorker::keep(DepthReadingOf reading)
{
    {
        const QMutexLocker lock(&m_mutex);
        m_waiting.push_back(std::move(reading));
    }
    return run([this](DepthHistory &history) { return history.keep(takeWaiting()); });
}

} // namespace dlo
