// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QCoroTask>

namespace dlo {

//! A message that a queue has received and still stores.
struct SourceEvent
{
    //! It has the address and source of the dead letters that were asked about, so that it decodes like them. Its
    //! partition, sequence and enqueuedAt are its own.
    DeadLetter message = {};
    bool hasFailed = false; //!< it is a dead letter, or a discarded one
    bool isCopy = false; //!< a redrive has sent it
};

struct SourceEvents
{
    std::vector<SourceEvent> events = {}; //!< oldest first in each partition
    bool isComplete = false;
    bool isCompacted = false; //!< a copy replaces the latest value of its key
};

//! Reads what a queue has received since some messages failed, without changing a cursor or a commit. GUI thread.
class SourceHistory
{
public:
    using Failed = std::shared_ptr<const std::vector<DeadLetter>>;

    SourceHistory() = default;
    Q_DISABLE_COPY_MOVE(SourceHistory)
    virtual ~SourceHistory() = default;

    //! Takes a few seconds at most. Messages with other keys or partitions than \a failed may be left out.
    virtual QCoro::Task<SourceEvents> read(QString queue, Failed failed) = 0;
};

} // namespace dlo
