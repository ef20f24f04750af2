// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/indexdepthreader.h"

#include "monitoring/dlq/historystore.h"
#include "monitoring/dlq/indexrefresher.h"

#include <utility>

namespace dlo {

IndexDepthReader::IndexDepthReader(HistoryStore &store, IndexRefresher &refresher)
    : m_store(&store)
    , m_refresher(&refresher)
{
    // Queued, because a resumed poll goes on in the caller's stack.
    connect(&refresher, &IndexRefresher::stateChanged, this, &IndexDepthReader::wakeAll, Qt::QueuedConnection);
}

QCoro::Task<QByteArray> IndexDepthReader::positionOf(QString queue)
{
    const auto self = shared_from_this();
    const bool isLoaded = co_await waitUntil([this] { return !m_store->isLoading(); }, QDeadlineTimer::Forever);
    co_return isLoaded ? m_store->entry(queue).bookmark.position : QByteArray();
}

void IndexDepthReader::requestRead(const QString &queue, qint64 count, bool isRewritten)
{
    if (m_refresher)
        m_refresher->noteRecords(queue, count, isRewritten);
}

QCoro::Task<bool> IndexDepthReader::awaitRead(QString queue, QDeadlineTimer deadline)
{
    return waitUntil([this, queue] { return !m_refresher->isPending(queue); }, deadline);
}

void IndexDepthReader::close()
{
    m_refresher = nullptr;
    wakeAll();
}

QCoro::Task<bool> IndexDepthReader::waitUntil(std::function<bool()> isDone, QDeadlineTimer deadline)
{
    const auto self = shared_from_this();
    if (m_refresher && !isDone() && !deadline.isForever() && !deadline.hasExpired())
        QTimer::singleShot(int(deadline.remainingTime()) + 1, Qt::PreciseTimer, this, &IndexDepthReader::wakeAll);
    while (m_refresher && !isDone() && !deadline.hasExpired()) {
        const auto wakeup = m_waiting.emplace_back(std::make_shared<Wakeup>());
        co_await *wakeup;
    }
    co_return m_refresher &&isDone();
}

void IndexDepthReader::wakeAll()
{
    const auto self = shared_from_this();
    for (const auto &wakeup : std::exchange(m_waiting, {}))
        wakeup->open();
}

} // namespace dlo
