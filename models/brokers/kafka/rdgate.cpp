// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/rdgate.h"

#include "brokers/kafka/rdclient.h"
#include "base/core/proxytunnel.h"
#include "base/platform/sockets.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

std::optional<HostPort> RdGate::admit(const HostPort &broker)
{
    const auto address = route(broker);
    if (address && !m_isClosed)
        return *address;
    m_health.noteRefusal(broker.toString(), address ? closedError() : address.error());
    return std::nullopt;
}

Result<HostPort> RdGate::route(const HostPort &broker)
{
    const auto context = m_context.lock();
    const auto isCancelled = [&] { return m_isClosed || context->calls->isClosed(); };
    const bool isCheck = m_role == RdRole::ClusterCheck;
    if (!context || isCancelled() || m_health.otherCluster() || (isCheck && m_health.hasClusterId()))
        return fail(closedError());

    // The producer gets no record until it has read the ID itself, which covers a single bootstrap server.
    const bool checksItself = context->settings.bootstrap.size() == 1 && !m_health.hasClusterId();
    const bool needsCheck = (m_health.hasLostConnection() && !isCheck)
        || (m_role == RdRole::Producer && !checksItself && !context->cluster->isConfirmed(broker.toString()));
    RejectedLogins &logins = context->cluster->logins;
    std::unique_lock turn(logins.firstAttempt, std::defer_lock);
    if (needsCheck && context->settings.sasl != SaslMode::None && !context->cluster->isConfirmed(broker.toString()))
        std::ignore = turn.try_lock_for(std::chrono::seconds(2)); // the holder's broker may be down
    if (turn && context->cluster->isConfirmed(broker.toString()))
        turn.unlock();
    if (const auto rejection = logins.find(m_health.secret))
        return fail(*rejection);
    const auto checkedIp = needsCheck ? checkCluster(*context, broker) : Result<QString>();
    if (turn)
        turn.unlock();
    if (!checkedIp)
        return fail(checkedIp.error());
    const auto way = context->dialer.route(broker, connectTimeout(context->settings), isCancelled);
    if (!way)
        return fail(way.error());
    if (way->tunnel) {
        const std::scoped_lock lock(m_mutex);
        std::erase_if(m_tunnels, [](const auto &tunnel) { return tunnel->isFinished(); });
        m_tunnels.push_back(way->tunnel);
        return way->address;
    }
    const auto ip = needsCheck ? checkedIp : nextIp(way->address);
    if (!ip)
        return fail(ip.error());
    return HostPort{*ip, way->address.port};
}

Result<QString> RdGate::checkCluster(RdContext &context, const HostPort &broker) const
{
    const RdWait wait(context);
    const auto created = RdClient::create(context, RdRole::ClusterCheck, {broker.toString()});
    if (!created)
        return fail(created.error());
    RdClient &client = **created;
    if (const auto authorized = context.authorize(client); !authorized)
        return fail(authorized.error());
    while (!client.health().hasClusterId()) {
        if (m_isClosed)
            return fail(closedError());
        if (const auto interruption = wait.interruption(client))
            return fail(*interruption);
        QThread::msleep(rdConnectPollMs);
    }
    const std::scoped_lock lock(client.gate().m_mutex);
    return client.gate().m_lastIp;
}

Result<QString> RdGate::nextIp(const HostPort &target)
{
    const QString key = target.toString();
    std::unique_lock lock(m_mutex);
    if (m_untriedIps.value(key).isEmpty()) {
        lock.unlock();
        auto found = platform::lookUpHost(target.host);
        if (!found)
            return fail(transportError(ErrorKind::Network, errors::hostNotFound, key + u": "_s + found.error()));
        found->removeDuplicates();
        // IPv4 first: many listeners have no other, and an attempt without an IPv6 route costs a second.
        std::ranges::partition(*found, [](const QString &ip) { return !ip.contains(u':'); });
        lock.lock();
        m_untriedIps.insert(key, *found);
    }
    m_lastIp = m_untriedIps[key].takeFirst();
    return m_lastIp;
}

} // namespace dlo::kafka
