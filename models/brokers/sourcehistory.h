// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QCoroTask>
#include <QSet>

#include <functional>
#include <stop_token>

namespace dlo {

//! A message that a queue has received and still stores.
struct SourceEvent
{
    //! It has the address and source of the dead letters that were asked about, so that it decodes like them. Its
    //! partition, sequence and enqueuedAt are its own.
    DeadLetter message = {};
    qint64 rank = 0; //!< higher for a later message of its partition
    bool hasFailed = false; //!< it is a dead letter, or a discarded one
    bool isCopy = false; //!< a redrive has sent it
};

//! Reads what a queue has received since some messages failed, without changing a cursor or a commit. GUI thread.
class SourceHistory
{
public:
    struct Request
    {
        QString queue = {};
        std::size_t failedCount = 0; //!< at least 1
        std::function<DeadLetter(std::size_t)> failed = {}; //!< called on a worker
        //! Is given each page, on a worker and one at a time. A message may come twice, then with a lower rank.
        std::function<void(const std::vector<SourceEvent> &)> take = {};
        std::function<void(qint64)> progressed = {}; //!< by so many messages
        std::stop_token stop = {};
    };
    struct Outcome
    {
        bool isComplete = false;
        bool isCompacted = false; //!< a copy replaces the latest value of its key
        bool hasFailed = false; //!< with a transient error
        bool hasGivenUp = false; //!< the broker has later messages that were not read
        QSet<QString> unreadPartitions = {}; //!< with \c hasGivenUp: where they are. Empty: in any partition.
    };

    SourceHistory() = default;
    Q_DISABLE_COPY_MOVE(SourceHistory)
    virtual ~SourceHistory() = default;

    //! Has no limit of time or size. Messages with other keys or partitions than the failed ones may be left out.
    virtual QCoro::Task<Outcome> read(Request request) = 0;
};

} // namespace dlo
