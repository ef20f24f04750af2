// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/logposition.h"
#include "base/core/wakeup.h"

#include <QObject>
#include <QPointer>

#include <functional>
#include <memory>
#include <vector>

namespace dlo {

class HistoryStore;
class IndexRefresher;

//! Lets a broker's depth poll wait for the index's reads. Made by std::make_shared. GUI thread.
class IndexDepthReader final : public QObject, public DepthReader, public std::enable_shared_from_this<IndexDepthReader>
{
public:
    IndexDepthReader(HistoryStore &store, IndexRefresher &refresher);

    QCoro::Task<QByteArray> positionOf(QString queue) override;
    void requestRead(const QString &queue, qint64 count, bool isRewritten) override;
    QCoro::Task<bool> awaitRead(QString queue, QDeadlineTimer deadline) override;

    void close(); //!< ends every wait

private:
    QCoro::Task<bool> waitUntil(std::function<bool()> isDone, QDeadlineTimer deadline);
    void wakeAll();

    QPointer<HistoryStore> m_store;
    QPointer<IndexRefresher> m_refresher;
    std::vector<std::shared_ptr<Wakeup>> m_waiting;
};

} // namespace dlo
