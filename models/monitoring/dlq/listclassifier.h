// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "payload/masking/displaymask.h"
#include "monitoring/dlq/failurerecords.h"

#include <QTimer>

namespace dlo {

class IndexContext;

//! Turns the list that the user has loaded into a DlqRead for each of its queues, on a worker. GUI thread.
class ListClassifier final : public QObject
{
    Q_OBJECT
public:
    ListClassifier(IndexContext &context, std::function<void(DlqRead)> receiver);

    void update(); //!< after the names of causes have changed
    [[nodiscard]] bool isIdle() const { return !m_soon.isActive() && !m_job.isRunning(); }
    //! The list includes all of \a queue, and is being loaded or classified.
    [[nodiscard]] bool willDeliver(const QString &queue) const;

Q_SIGNALS:
    void finished();

private:
    struct Classified
    {
        std::map<QString, FailureRecords> queues;
        QHash<QString, MaskedCauses> masked;
    };

    [[nodiscard]] bool hasUsableList() const;
    void onListChanged();
    void cacheCauses();
    void classify();

    IndexContext &m_context;
    std::function<void(DlqRead)> m_receiver;
    LatestJob<Classified> m_job;
    LatestJob<size_t> m_caching;
    size_t m_cachedRows = 0; //!< of the list that is being loaded
    QTimer m_soon;
    EpochMs m_readAt = 0; //!< DlqRead::readAt
    bool m_isDue = false;
};

} // namespace dlo
