// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "verification/consumerprogress.h"
#include "verification/failurequeues.h"

namespace dlo {

/*! One reading of the consumers' progress, in the way that the broker allows. It asks the broker once for all
 * destinations. GUI thread; keep it alive during a call. */
class ProgressReader
{
public:
    ProgressReader(QPointer<Broker> broker, QSet<failurequeues::Route> routes);

    QCoro::Task<Result<void>> read();
    //! After read(). Reason::None: the consumers have passed \a copies.
    QCoro::Task<Verification> progressOf(const DestinationCopies *copies, consumerprogress::History *history);
    //! After read(), and before anything is sent: why progress would not be seen, or Reason::None.
    [[nodiscard]] Verification obstacleFor(const DestinationCopies &copies) const;

    [[nodiscard]] const std::vector<ConsumerGroup> &groups() const { return m_groups; }
    //! Only where progress is read from message counts.
    [[nodiscard]] const std::optional<failurequeues::Listing> &listing() const { return m_listing; }

private:
    QCoro::Task<Verification> progressOfGroup(const DestinationCopies *copies, ConsumerGroup group,
                                              consumerprogress::History *history);

    QPointer<Broker> m_broker;
    QSet<failurequeues::Route> m_routes;
    Capabilities m_can;
    EpochMs m_readAt = 0;
    std::vector<ConsumerGroup> m_groups;
    std::optional<failurequeues::Listing> m_listing;
    QHash<std::pair<QString, QString>, Result<std::vector<PartitionLag>>> m_lags; //!< by queue and group
};

} // namespace dlo
