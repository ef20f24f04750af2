// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/rderrors.h"

#include "base/core/accessmanager.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

//! librdkafka writes an IPv6 address with or without brackets.
HostPort rdAddress(const QString &text)
{
    return HostPort::of(text.section(u':', 0, -2), text.section(u':', -1).toUShort());
}

} // namespace

Error transportError(ErrorKind kind, QLatin1StringView code, const QString &serverText)
{
    return {.kind = kind, .code = code, .serverText = serverText.left(Error::maxServerText)};
}

Error rdError(rd_kafka_resp_err_t code, const char *text)
{
    const auto as = [&](ErrorKind kind, QLatin1StringView ours) {
        const bool hasText = text != nullptr && *text != '\0';
        return transportError(kind, ours, QString::fromUtf8(hasText ? text : rd_kafka_err2str(code)));
    };
    switch (code) {
    case RD_KAFKA_RESP_ERR__TIMED_OUT:
    case RD_KAFKA_RESP_ERR__TIMED_OUT_QUEUE:
    case RD_KAFKA_RESP_ERR__MSG_TIMED_OUT:
    case RD_KAFKA_RESP_ERR_REQUEST_TIMED_OUT:
        return as(ErrorKind::Timeout, errors::timeout);
    case RD_KAFKA_RESP_ERR__TRANSPORT:
    case RD_KAFKA_RESP_ERR__RESOLVE: // also every attempt that RdGate refuses
    case RD_KAFKA_RESP_ERR__SSL:
    case RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN:
    case RD_KAFKA_RESP_ERR_NETWORK_EXCEPTION:
        return as(ErrorKind::Network, errors::unreachable);
    case RD_KAFKA_RESP_ERR__AUTHENTICATION:
    case RD_KAFKA_RESP_ERR_SASL_AUTHENTICATION_FAILED:
        return as(ErrorKind::Auth, errors::loginRefused);
    case RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED:
        return as(ErrorKind::Forbidden, errors::topicDenied);
    case RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED:
        return as(ErrorKind::Forbidden, errors::groupDenied);
    case RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED:
        return as(ErrorKind::Forbidden, errors::clusterDenied);
    case RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC:
    case RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART:
    case RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_ID:
    case RD_KAFKA_RESP_ERR_TOPIC_EXCEPTION: // not a valid name
        return as(ErrorKind::NotFound, errors::noTopic);
    case RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION:
        return as(ErrorKind::NotFound, errors::noPartition);
    case RD_KAFKA_RESP_ERR__UNSUPPORTED_FEATURE:
    case RD_KAFKA_RESP_ERR_UNSUPPORTED_VERSION:
        return as(ErrorKind::RouteMissing, errors::unsupported);
    case RD_KAFKA_RESP_ERR__QUEUE_FULL:
    case RD_KAFKA_RESP_ERR__PURGE_QUEUE:
    case RD_KAFKA_RESP_ERR__PURGE_INFLIGHT:
    case RD_KAFKA_RESP_ERR__FATAL:
    case RD_KAFKA_RESP_ERR_UNKNOWN:
    case RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE:
    case RD_KAFKA_RESP_ERR_NOT_LEADER_FOR_PARTITION:
    case RD_KAFKA_RESP_ERR_BROKER_NOT_AVAILABLE:
    case RD_KAFKA_RESP_ERR_REPLICA_NOT_AVAILABLE:
    case RD_KAFKA_RESP_ERR_OFFSET_NOT_AVAILABLE:
    case RD_KAFKA_RESP_ERR_FENCED_LEADER_EPOCH:
    case RD_KAFKA_RESP_ERR_UNKNOWN_LEADER_EPOCH:
    case RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS:
    case RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS_AFTER_APPEND:
    case RD_KAFKA_RESP_ERR_KAFKA_STORAGE_ERROR:
    case RD_KAFKA_RESP_ERR_NOT_CONTROLLER:
    case RD_KAFKA_RESP_ERR_NOT_COORDINATOR:
    case RD_KAFKA_RESP_ERR_COORDINATOR_NOT_AVAILABLE:
    case RD_KAFKA_RESP_ERR_COORDINATOR_LOAD_IN_PROGRESS:
    case RD_KAFKA_RESP_ERR_OUT_OF_ORDER_SEQUENCE_NUMBER:
    case RD_KAFKA_RESP_ERR_UNKNOWN_PRODUCER_ID:
        return as(ErrorKind::Unavailable, errors::unavailable);
    case RD_KAFKA_RESP_ERR__BAD_MSG:
    case RD_KAFKA_RESP_ERR__BAD_COMPRESSION:
    case RD_KAFKA_RESP_ERR__NOT_IMPLEMENTED:
        return as(ErrorKind::Malformed, errors::corrupt);
    case RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE:
    case RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE:
        return as(ErrorKind::Rejected, errors::recordTooLarge);
    case RD_KAFKA_RESP_ERR_INVALID_MSG:
    case RD_KAFKA_RESP_ERR_INVALID_RECORD:
    case RD_KAFKA_RESP_ERR_INVALID_TIMESTAMP:
    case RD_KAFKA_RESP_ERR__INVALID_DIFFERENT_RECORD:
        return as(ErrorKind::Rejected, errors::invalidRecord);
    default:
        return as(ErrorKind::Rejected, errors::refused);
    }
}

Error rdError(const rd_kafka_error_t *error)
{
    return rdError(rd_kafka_error_code(error), rd_kafka_error_string(error));
}

BrokerHealth::BrokerHealth(const KafkaSettings &settings, std::shared_ptr<ClusterWatch> cluster)
    : m_bootstrap(settings.bootstrap)
    , m_isEncrypted(settings.encrypted)
    , m_dialer(settings.tls.proxy)
    , m_cluster(std::move(cluster))
{ }

void BrokerHealth::noteLog(int level, QByteArrayView facility, const char *line)
{
    if (facility == "APIVERSION" && QByteArrayView(line).contains("ApiKey ListGroups"))
        m_canListGroups = true;
    if (facility == "APIVERSION" && QByteArrayView(line).contains(" (88) Versions")) // StreamsGroupHeartbeat
        m_mayHaveStreamsGroups = true;
    // A failure is also logged at a higher level, but not if it repeats.
    constexpr int debugLevel = 7;
    const bool isClusterId = facility == "METADATA" && QByteArrayView(line).contains(": ClusterId: ");
    if (level != debugLevel
        || (!isClusterId && facility != "FAIL" && facility != "STATE" && facility != "BROKER" && facility != "UPDATE"))
        return;
    const QRegularExpression ofBroker(uR"(^(?:\w+://)?(\S+:\d+)/(bootstrap|\d+): (.*))"_s);
    const auto parts = ofBroker.match(QString::fromUtf8(line));
    if (!parts.hasMatch())
        return;
    const QString address = rdAddress(parts.captured(1)).toString();
    const QString text = parts.captured(3);
    const std::scoped_lock lock(m_mutex);
    Node &node = m_nodes[address];
    if (parts.capturedView(2) != u"bootstrap") {
        m_bootstrappedAt = m_bootstrappedAt.value_or(Clock::now());
        node.isAdvertised = true;
        node.id = parts.capturedView(2).toInt();
    }
    if (facility == "STATE")
        noteState(node, text);
    else if (facility == "FAIL")
        noteFailure(address, node, text);
    else if (isClusterId)
        noteClusterId(address, node, text.section(u"ClusterId: "_s, 1).section(u", ControllerId: "_s, 0, 0));
}

void BrokerHealth::noteState(Node &node, const QString &text)
{
    // Both also match UPDATE, in which the connection stays open.
    m_connections += int(text.contains(u"-> UP")) - int(text.contains(u"state UP"));
    if (text.endsWith(u"-> UP")) {
        node.wasUp = true;
        node.failures = 0;
        node.reasons.clear();
    }
}

void BrokerHealth::noteFailure(const QString &address, Node &node, const QString &text)
{
    // The client is being destroyed or, in newer versions, drops a bootstrap connection.
    if (text.contains(u"(_DESTROY") || text.contains(u"Decommissioning this broker"))
        return;
    if (node.wasUp) {
        m_hasLostConnection = true;
        ++m_cluster->interruptions;
        m_cluster->forgetConfirmed();
    }
    const QString host = m_dialer.addressMap().target(rdAddress(address)).host;
    node.mayHaveOtherIp
        = !node.refusal && std::ranges::any_of(host, [](QChar character) { return character.isLetter(); });
    const bool hasReachedBroker = !node.refusal;
    auto failure = classify(address, node, text);
    if (failure && hasReachedBroker && failure->code == errors::loginRefused)
        m_cluster->logins.add(secret, *failure);
    if (failure)
        node.record(std::move(*failure));
}

//! librdkafka logs the ID before it uses the rest of the response.
void BrokerHealth::noteClusterId(const QString &address, Node &node, const QString &clusterId)
{
    const QString expected = m_cluster->report(clusterId);
    node.isOfCluster = expected == clusterId;
    if (m_otherCluster)
        return;
    if (node.isOfCluster) {
        if (!m_hasLostConnection) // or the response may be older than the loss
            m_cluster->confirm(address);
        m_hasClusterId = true;
        return;
    }
    m_cluster->forgetConfirmed();
    Error error = transportError(ErrorKind::Rejected, errors::otherCluster, expected + u'\n' + clusterId);
    if (!isBootstrap(address)) {
        error.serverText += u'\n' + address;
        error = withMapping(std::move(error));
    }
    m_otherCluster = std::move(error);
    m_hasOtherCluster = true;
}

bool BrokerHealth::isBootstrap(const QString &address) const
{
    return std::ranges::contains(m_bootstrap, rdAddress(address), rdAddress);
}

//! Suggests an entry for each advertised address that has none and has not led to the cluster.
Error BrokerHealth::withMapping(Error error) const
{
    const AddressMap &map = m_dialer.addressMap();
    // A cluster's only broker is its bootstrap server. Any other needs a forwarded port of its own.
    std::optional<HostPort> onlyBroker;
    if (std::ranges::count_if(m_nodes, [](const auto &entry) { return entry.second.isAdvertised; }) == 1) {
        for (const auto &[address, node] : m_nodes) {
            const HostPort server = rdAddress(address);
            if (node.isOfCluster && !(m_dialer.usesProxy(server) && isLoopback(server.host)))
                onlyBroker = map.target(server);
        }
    }
    const auto isTaken = [&](const HostPort &local) {
        return map.hasTarget(local) || std::ranges::any_of(m_nodes, [&](const auto &entry) {
                   return rdAddress(entry.first).port == local.port;
               });
    };
    QStringList entries;
    HostPort forwarded{u"localhost"_s, 19092};
    for (const auto &[address, node] : m_nodes) {
        if (!node.isAdvertised || node.isOfCluster || map.contains(rdAddress(address)))
            continue;
        while (isTaken(forwarded))
            ++forwarded.port;
        entries << address + u'=' + onlyBroker.value_or(forwarded).toString();
        ++forwarded.port;
    }
    suggestMapping(error, entries);
    return error;
}

void BrokerHealth::Node::record(Error error)
{
    // What one address of a host answered counts for more than another that is closed, until none answers.
    if (error.code != errors::unreachable) {
        closedAddresses.clear();
    } else if (failures > 0 && failure.code != errors::unreachable && !closedAddresses.contains(error.serverText)) {
        closedAddresses.insert(error.serverText);
        return;
    }
    failure = std::move(error);
    failedAt = Clock::now();
    ++failures;
    reasons.insert(failure.serverText);
}

bool BrokerHealth::Node::isDown() const
{
    // Each attempt tries one address of a host name, and often only IPv4 or IPv6 works. All have been tried once a
    // failure repeats.
    return failures > (failure.kind == ErrorKind::Network && mayHaveOtherIp ? reasons.size() : 0);
}

void BrokerHealth::noteRefusal(const QString &address, Error refusal)
{
    const std::scoped_lock lock(m_mutex);
    if (refusal.code == errors::otherCluster) {
        m_otherCluster = refusal;
        m_hasOtherCluster = true;
    }
    m_nodes[rdAddress(address).toString()].refusal = std::move(refusal);
}

std::optional<Error> BrokerHealth::otherCluster() const
{
    if (!m_hasOtherCluster)
        return std::nullopt;
    const std::scoped_lock lock(m_mutex);
    return m_otherCluster;
}

std::optional<Error> BrokerHealth::classify(const QString &address, Node &node, const QString &text) const
{
    const bool isOnlyAdvertised = node.isAdvertised && !node.wasUp && !isBootstrap(address);
    if (auto refusal = std::exchange(node.refusal, std::nullopt)) {
        if (refusal->kind == ErrorKind::Cancelled)
            return std::nullopt;
        const bool isOfProxy = isProxyError(*refusal) && refusal->code != ErrorCode::ProxyTunnel;
        if (isOnlyAdvertised && isLinkError(*refusal) && !isOfProxy)
            return transportError(ErrorKind::Network, errors::advertisedListener,
                                  address + u'\n' + refusal->serverText);
        return refusal;
    }
    // A forwarded port with nothing behind it hangs up just like a listener with another protocol.
    const bool mayBeMisconfigured = !m_cluster->wasReached() || text.contains(u" alert ");
    const QString reason = text.section(u" (after "_s, 0, 0);
    const auto as = [&](ErrorKind kind, QLatin1StringView code) {
        return transportError(kind, code, m_dialer.addressMap().describe(rdAddress(address)) + u": "_s + reason);
    };
    if (text.contains(u"in state UP")) {
        // A listener with SASL answers ApiVersions, and hangs up on the first other request.
        if (mayBeMisconfigured && text.contains(u"require SASL"))
            return as(ErrorKind::Auth, errors::saslRequired);
        return std::nullopt; // brokers close idle connections
    }
    if (text.contains(u"mechanism handshake failed") && text.contains(u"Broker: "))
        return as(ErrorKind::Auth, errors::mechanism);
    if (text.contains(u"(_AUTHENTICATION)") && !text.contains(u"Local: "))
        return as(ErrorKind::Auth, errors::loginRefused);
    if (!node.wasUp && (text.contains(u"in state SSL_HANDSHAKE") || text.contains(u"in state APIVERSION_QUERY"))
        && !text.contains(u"timed out", Qt::CaseInsensitive) && !node.isAdvertised && mayBeMisconfigured)
        return m_isEncrypted ? as(ErrorKind::Tls, errors::tlsHandshake) : as(ErrorKind::Network, errors::wrongProtocol);
    if (isOnlyAdvertised)
        return transportError(ErrorKind::Network, errors::advertisedListener, address + u'\n' + reason);
    return as(ErrorKind::Network, text.contains(u"(_RESOLVE)") ? errors::hostNotFound : errors::unreachable);
}

bool BrokerHealth::wasConnected() const
{
    const std::scoped_lock lock(m_mutex);
    return std::ranges::any_of(m_nodes,
                               [](const auto &entry) { return entry.second.isAdvertised && entry.second.wasUp; });
}

std::optional<int> BrokerHealth::bestBroker() const
{
    const std::scoped_lock lock(m_mutex);
    const auto best = std::ranges::min_element(m_nodes, {}, [](const auto &entry) {
        return std::tuple(!entry.second.isAdvertised, entry.second.failures, !entry.second.wasUp);
    });
    if (best == m_nodes.end() || !best->second.isAdvertised)
        return std::nullopt;
    return best->second.id;
}

std::optional<Error> BrokerHealth::outage(Clock::time_point since) const
{
    const std::scoped_lock lock(m_mutex);
    if (m_otherCluster)
        return m_otherCluster;
    // A bootstrap server turns into an advertised broker on its own thread, perhaps after another one has failed.
    const bool isSettled = hasMetadata() && Clock::now() - *m_bootstrappedAt > std::chrono::milliseconds(500);
    bool isRecent = false;
    for (const auto &[address, node] : m_nodes) {
        if (isSettled && !node.isAdvertised)
            continue;
        if (!node.isDown())
            return std::nullopt;
        isRecent = isRecent || node.failedAt >= since;
    }
    return isRecent ? mainFailure() : std::nullopt;
}

std::optional<Error> BrokerHealth::failureOf(const HostPort &broker) const
{
    const std::scoped_lock lock(m_mutex);
    const auto found = m_nodes.find(broker.toString());
    return found != m_nodes.end() && found->second.isDown() ? std::optional(explained(found->second)) : std::nullopt;
}

Error BrokerHealth::explained(const Node &node) const
{
    return node.failure.code == errors::advertisedListener ? withMapping(node.failure) : node.failure;
}

Error BrokerHealth::explainTimeout() const
{
    const std::scoped_lock lock(m_mutex);
    if (m_otherCluster)
        return *m_otherCluster;
    return mainFailure().value_or(transportError(ErrorKind::Timeout, errors::timeout));
}

//! The latest failure, but a broker that refuses the client says more than one that is down.
std::optional<Error> BrokerHealth::mainFailure() const
{
    const auto rank = [](const Node &node) {
        return std::tuple(node.failure.kind != ErrorKind::Network, node.failure.code == errors::wrongProtocol,
                          node.wasUp, node.failedAt);
    };
    const Node *worst = nullptr;
    for (const auto &[address, node] : m_nodes) {
        if (node.failures > 0 && node.isAdvertised == hasMetadata() && (worst == nullptr || rank(node) > rank(*worst)))
            worst = &node;
    }
    return worst != nullptr ? std::optional(explained(*worst)) : std::nullopt;
}

} // namespace dlo::kafka
