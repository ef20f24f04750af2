// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QSet>

#include <optional>

namespace dlo {

/*! Chooses the queues of a depth poll where each costs a request: the favoured ones every time, and as many of the
    others, longest waiting first, that each has its turn within a round. Plain C++. */
class PollRotation
{
public:
    static constexpr qsizetype intervalsPerRound = 10;
    static constexpr qsizetype leastPerTurn = 10; //!< so that a small account is polled in full

    //! A queue that was not known before counts as just polled.
    void setQueues(const QStringList &queues);
    //! The rotation follows the clock, so an extra poll between two regular ones has only the favoured queues.
    [[nodiscard]] QStringList next(const QSet<QString> &favoured, EpochMs now, EpochMs interval);
    [[nodiscard]] qsizetype requestsPerInterval(const QSet<QString> &favoured) const;
    [[nodiscard]] bool contains(const QString &queue) const { return m_waiting.contains(queue); }
    [[nodiscard]] const QStringList &queues() const { return m_waiting; }
    [[nodiscard]] qsizetype size() const { return m_waiting.size(); }

private:
    QStringList m_waiting; //!< longest waiting first
    std::optional<EpochMs> m_turnedAt;
};

} // namespace dlo
