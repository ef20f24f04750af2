// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queenlink.h"

#include <deque>
#include <limits>

namespace dlo::queen {

/*! One pass over partitions of a queue, by offset (queen-http.md 7.5). It takes no lease and moves no cursor, and ends
    where each partition ended when the pass reached it. GUI thread; one call at a time. It may outlive its link. */
class QueenLog
{
public:
    //! By the broker's clock.
    struct Period
    {
        EpochMs from = 0;
        EpochMs until = std::numeric_limits<EpochMs>::max(); //!< exclusive
    };

    QueenLog(QueenLink *link, QString queue, const QHash<QString, Period> &partitions);

    //! When the message of \a letter was pushed, with a margin. If it tells no such time, this is a guess.
    [[nodiscard]] static Period pushOf(const DeadLetter &letter);

    [[nodiscard]] bool atEnd() const { return m_unplaced.empty() && m_open.empty(); }
    //! The next messages, which may be none. DeadLetter::sequence is the offset, and rises within a partition.
    QCoro::Task<Result<std::vector<DeadLetter>>> next();
    //! The partitions that have not been read to their end.
    [[nodiscard]] QSet<QString> unfinished() const;

private:
    struct Cursor
    {
        QString partition = {};
        Period period = {};
        qint64 next = 0;
        qint64 end = 0;
    };

    [[nodiscard]] QByteArray bodyFor(const std::deque<Cursor> &cursors, bool findsOffsets) const;
    QCoro::Task<Result<void>> findOffsets();

    QPointer<QueenLink> m_link;
    QString m_queue;
    std::deque<Cursor> m_unplaced; //!< their offsets are not known yet
    std::deque<Cursor> m_open;
};

//! See Broker::storedWithId().
QCoro::Task<Result<std::vector<DeadLetter>>> readStoredWithId(QueenLink *link, DeadLetter letter);

} // namespace dlo::queen
