// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "triage/decisions/causeshare.h"

#include <QCoroTask>
#include <QPointer>

namespace dlo {

class DecisionStore;
class Session;

//! The messages of some DLQs of a connection, as they are now.
struct QueueReading
{
    static constexpr qint64 mostMessages = 200'000; //!< of each DLQ, like the next
    static constexpr qint64 mostBytes = qint64(512) * 1024 * 1024;

    EpochMs startedAt = 0;
    std::shared_ptr<const EntryList> all = nullptr;
    std::map<QString, std::vector<SortedMessages>> sorted = {}; //!< by queue
    QStringList partlyRead = {};
    std::map<QString, Error> errors = {}; //!< of the queues that could not be read
};

//! Also brings the index up to date. The caller answers for the side effects of reading. GUI thread.
QCoro::Task<QueueReading> readQueues(QPointer<Session> session, QPointer<DecisionStore> notes, QStringList queues);

} // namespace dlo
