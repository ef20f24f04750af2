// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/clusterwatch.h"

namespace dlo::kafka {

void ClusterWatch::expect(const QString &clusterId)
{
    const std::scoped_lock lock(m_mutex);
    m_expected = clusterId;
}

QString ClusterWatch::report(const QString &clusterId)
{
    const std::scoped_lock lock(m_mutex);
    m_expected = m_expected.value_or(clusterId);
    m_wasReached = m_wasReached || *m_expected == clusterId;
    return *m_expected;
}

bool ClusterWatch::wasReached() const
{
    const std::scoped_lock lock(m_mutex);
    return m_wasReached;
}

void ClusterWatch::confirm(const QString &address)
{
    const std::scoped_lock lock(m_mutex);
    m_confirmed.insert(address, QDeadlineTimer(std::chrono::seconds(5)));
}

void ClusterWatch::forgetConfirmed()
{
    const std::scoped_lock lock(m_mutex);
    m_confirmed.clear();
}

bool ClusterWatch::isConfirmed(const QString &address) const
{
    const std::scoped_lock lock(m_mutex);
    return !m_confirmed.value(address).hasExpired();
}

} // namespace dlo::kafka
