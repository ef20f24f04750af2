// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokeridentity.h"

#include <mutex>

namespace dlo::rabbitmq {

//! Empty unless an operator has chosen \a clusterName. Otherwise each node reports its own name, "rabbit@host".
[[nodiscard]] QString configuredName(const QString &clusterName);

//! The cluster names that an AMQP login may report, which is all that the protocol says about a cluster. Any thread.
class ClusterNames
{
public:
    //! \a reportedName came from the same response as \a identity.
    void expect(const BrokerIdentity &identity, const QString &reportedName);
    [[nodiscard]] Result<void> check(const QString &clusterName) const;

private:
    mutable std::mutex m_mutex;
    BrokerIdentity m_identity;
    QString m_reportedName;
};

} // namespace dlo::rabbitmq
