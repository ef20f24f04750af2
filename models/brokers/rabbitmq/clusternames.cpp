// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/clusternames.h"

#include <algorithm>

namespace dlo::rabbitmq {

namespace {

//! A node and its default cluster name differ in how much of the host's domain they include.
bool isNameOfANode(const QString &clusterName, const QStringList &nodes)
{
    return std::ranges::any_of(nodes, [name = QString(clusterName + u'.')](const QString &node) {
        const QString whole = node + u'.';
        return name.startsWith(whole, Qt::CaseInsensitive) || whole.startsWith(name, Qt::CaseInsensitive);
    });
}

} // namespace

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
        const QStringList &nodes = m_identity.members;
        if (isNameOfANode(clusterName, nodes) || (nodes.size() != 1 && !isNameOfANode(m_reportedName, nodes)))
            return {};
    }
    return fail(otherClusterError({.name = m_reportedName}, {.name = clusterName}));
}

} // namespace dlo::rabbitmq
