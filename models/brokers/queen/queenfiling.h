// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/progress/consumerprogress.h"
#include "brokers/progress/destinationcopies.h"
#include "brokers/queen/queenlink.h"

#include <QJsonObject>

namespace dlo::queen {

//! queen_dlq_not_filed_total of the node that has answered. Only a leader counts, and only since its start.
struct UnfiledCounter
{
    qint64 term = 0; //!< the same term means the same leader
    qint64 unfiled = 0;
    bool isOfLeader = false;

    [[nodiscard]] static std::optional<UnfiledCounter> fromJson(const QJsonObject &json);
    [[nodiscard]] QJsonObject toJson() const;
};

/*! Looks for evidence that Queen has filed every failure of some copies (queen-http.md 8.1).

    The leader's counter answers at once. It is out of reach behind the proxy, at a follower and with sub-clusters, and
    it does not name the queue. Then the queue's failed acknowledgements are compared with its new dead letters, which
    takes until the nodes have written their statistics. GUI thread. It may outlive its link. */
class FilingEvidence
{
public:
    FilingEvidence(QueenLink *link, BrokerClock clock);

    //! False if this version files every failure.
    [[nodiscard]] bool isNeeded() const { return m_isNeeded; }
    //! Empty if it cannot be read.
    QCoro::Task<std::optional<UnfiledCounter>> readCounter() const;
    //! By the counters alone. Empty if they prove nothing.
    [[nodiscard]] static std::optional<UnfiledFailures> compare(const std::optional<UnfiledCounter> &before,
                                                                const std::optional<UnfiledCounter> &after);
    //! When the statistics will have what was acknowledged by \a time. Both are by this computer's clock.
    [[nodiscard]] EpochMs statisticsDueAt(EpochMs time) const;
    /*! By the statistics, for \a copies that were consumed by \a consumedAt. With \a isBrokerFull, no failure is taken
        for a usual retry. \a delivered: so many deliveries show that the statistics have the copies. */
    QCoro::Task<Result<UnfiledFailures>> byStatistics(const DestinationCopies *copies, EpochMs consumedAt,
                                                      qint64 delivered, bool isBrokerFull) const;

private:
    QPointer<QueenLink> m_link;
    BrokerClock m_clock;
    bool m_isNeeded;
    bool m_writesAtHalfMinutes;
};

} // namespace dlo::queen
