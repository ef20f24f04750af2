// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handling.h"

#include <QByteArray>
#include <QCoroTask>
#include <QDeadlineTimer>

#include <optional>

namespace dlo {

//! The state of a partitioned log when a read began. Immutable; any thread.
class LogPosition
{
public:
    virtual ~LogPosition() = default;

    //! For LetterQuery::after, also in another process. It has nothing of the records.
    [[nodiscard]] virtual QByteArray token() const = 0;
    //! LetterQuery::after was a position in this log, so the read has left out the records before it.
    [[nodiscard]] virtual bool continuesEarlier() const = 0;
    //! Empty: the log no longer has that record.
    [[nodiscard]] virtual std::optional<Handling> stateOf(int partition, qint64 offset) const = 0;
    //! Since the read began, as far as later reads and polls have shown. The log then uses their offsets again.
    [[nodiscard]] virtual bool mayHaveLostRecords() const = 0;
};

/*! Reads the new records of a log for a broker that can count them only by reading, so that they are downloaded once.
    GUI thread. */
class DepthReader
{
public:
    virtual ~DepthReader() = default;

    //! The LogPosition::token() of the last read of \a queue. Empty: there was none.
    virtual QCoro::Task<QByteArray> positionOf(QString queue) = 0;
    //! About \a count records of \a queue are new. With \a isRewritten, old ones may have gone too.
    virtual void requestRead(const QString &queue, qint64 count, bool isRewritten) = 0;
    //! False if a read of \a queue is still waiting or under way at \a deadline.
    virtual QCoro::Task<bool> awaitRead(QString queue, QDeadlineTimer deadline) = 0;
};

} // namespace dlo
