// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queenlink.h"
#include "brokers/queen/queenpush.h"
#include "base/core/wakeup.h"

#include <QSet>

#include <list>

namespace dlo::queen {

/*! Combines overlapping pushes to one queue into requests with many items, and keeps the order of each partition.

    Requests have no order, so a partition is in one at a time. If that fails temporarily or with an unknown outcome,
    the items that wait behind it fail unsent instead of overtaking it. GUI thread; made by std::make_shared. */
class QueenPusher : public std::enable_shared_from_this<QueenPusher>
{
public:
    explicit QueenPusher(QueenLink *link)
        : m_link(link)
    { }

    QCoro::Task<Result<PushReceipt>> push(PushItem item);

private:
    using Partition = std::pair<QString, QString>;
    struct Pending
    {
        PushItem item = {};
        Partition partition = {};
        bool goesAlone = false;
        Result<PushReceipt> result = {};
        Wakeup done = {};
    };
    using Batch = std::vector<std::shared_ptr<Pending>>;

    QCoro::Task<> sendSoon();
    void sendWaiting();
    [[nodiscard]] Batch takeBatch();
    QCoro::Task<> send(Batch batch);
    QCoro::Task<Result<PushResults>> request(std::vector<PushItem> items);
    void failFollowers(const Partition &partition, Error error, Batch &finished);

    QPointer<QueenLink> m_link;
    std::list<std::shared_ptr<Pending>> m_waiting;
    QSet<Partition> m_inFlight;
    bool m_isScheduled = false;
};

} // namespace dlo::queen
