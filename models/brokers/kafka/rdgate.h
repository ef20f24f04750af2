// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/rderrors.h"

namespace dlo::kafka {

class RdContext;
enum class RdRole : std::uint8_t;

/*! Decides whether and where one client may connect. librdkafka asks before every attempt, in place of a DNS lookup.

    It repeats its requests as soon as a connection is up, whichever cluster is behind it. So once a client has lost a
    connection, a separate client reads the cluster ID at each address first. The producer needs that for its first
    connections too, unless another client has just seen the ID there. Any thread. */
class RdGate
{
public:
    RdGate(std::weak_ptr<RdContext> context, RdRole role, BrokerHealth &health)
        : m_context(std::move(context))
        , m_role(role)
        , m_health(health)
    { }

    //! The IP address and port for one connection to \a broker. A refusal is noted in the client's health. Blocks.
    [[nodiscard]] std::optional<HostPort> admit(const HostPort &broker);
    //! Refuses pending and later attempts.
    void close() { m_isClosed = true; }

private:
    [[nodiscard]] Result<HostPort> route(const HostPort &broker);
    //! The IP address at which \a broker reported the expected cluster ID.
    [[nodiscard]] Result<QString> checkCluster(RdContext &context, const HostPort &broker) const;
    //! Each call takes the next address of \a target.
    [[nodiscard]] Result<QString> nextIp(const HostPort &target);

    const std::weak_ptr<RdContext> m_context;
    const RdRole m_role;
    BrokerHealth &m_health;
    std::atomic<bool> m_isClosed = false;
    std::mutex m_mutex;
    QHash<QString, QStringList> m_untriedIps; //!< by host:port
    QString m_lastIp;
    std::vector<std::shared_ptr<ProxyTunnel>> m_tunnels;
};

} // namespace dlo::kafka
