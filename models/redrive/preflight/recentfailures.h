// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/values.h"

#include <QDateTime>
#include <QHash>

namespace dlo {

class EntryList;
class LetterEntry;

/*! Finds the failure causes that were still occurring when a DLQ was read: the time since their last failure was no
    longer than twice the usual gap between their failures. A cause is a queue and a causeOfError(). A value; only
    add() of one letter is cheap enough for the GUI thread. */
class RecentFailures
{
public:
    //! \a readAt, readAt() and latest() are by this computer's clock.
    explicit RecentFailures(EpochMs readAt = QDateTime::currentMSecsSinceEpoch(), BrokerClock clock = {})
        : m_readAt(readAt)
        , m_clock(std::move(clock))
    { }

    [[nodiscard]] EpochMs readAt() const { return m_readAt; }
    void add(const DeadLetter &letter);
    void add(const EntryList &letters);

    // After the last add():
    //! The last failure of any cause that is still occurring.
    [[nodiscard]] std::optional<EpochMs> latest();
    [[nodiscard]] bool isOccurring(const DeadLetter &letter);
    [[nodiscard]] bool isOccurring(const LetterEntry &entry);

private:
    using Cause = std::pair<QString, QString>; //!< the queue, and an error or its cause
    using Seconds = std::vector<qint64>; //!< in which something failed; RabbitMQ's times are no finer

    //! \a failedAt by this computer's clock, if it is recent.
    [[nodiscard]] std::optional<EpochMs> recentTime(std::optional<EpochMs> failedAt) const;
    [[nodiscard]] const QHash<Cause, EpochMs> &occurring();

    EpochMs m_readAt;
    BrokerClock m_clock;
    QHash<Cause, Seconds> m_byError;
    QHash<Cause, Seconds> m_byCause;
    std::optional<QHash<Cause, EpochMs>> m_occurring; //!< with their last failures
};

} // namespace dlo
