// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/clusternames.h"

#include <algorithm>

namespace dlo::rabbitmq {

QString configuredName(const QString &clusterName)
{
    return clusterName.contains(u'@') ? QString() : clusterName;
}

void ClusterNames::expect(const BrokerIdentity &identity, const QString &reportedName)
{
    const std::scoped_lock lock(m_mutex);
    m_identity = identity;
    m_reportedName = reportedName;
}

Result<void> ClusterNames::check(const QString &clusterName) const
{
    const std::scoped_lock lock(m_mutex);
    if (m_reportedName.isEmpty() || clusterName == m_reportedName)
        return {};
    if (configuredName(clusterName).isEmpty() && configuredName(m_reportedName).isEmpty()) {
        // Nodes that are named by IP address, for example, cannot be told from their host names.
        if (m_identity.hasNode(clusterName) || (m_identity.members.size() != 1 && !m_identity.hasNode(m_reportedName)))
            return {};
    }
    return fail(otherClusterError({.name = m_reportedName}, {.name = clusterName}));
}

} // namespace dlo::rabbitmq
