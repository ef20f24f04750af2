// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/rderrors.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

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
    case RD_KAFKA_RESP_ERR_TOPIC_ALREADY_EXISTS:
        return as(ErrorKind::Conflict, errors::topicExists);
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

BrokerHealth::BrokerHealth(const KafkaSettings &settings)
    : m_bootstrap(settings.bootstrap)
    , m_isEncrypted(settings.encrypted)
{ }

void BrokerHealth::noteLog(int level, QByteArrayView facility, const char *line)
{
    if (facility == "APIVERSION" && QByteArrayView(line).contains("ApiKey ListGroups"))
        m_canListGroups = true;
    // A failure is also logged at a higher level, but not if it repeats.
    constexpr int debugLevel = 7;
    if (level != debugLevel
        || (facility != "FAIL" && facility != "STATE" && facility != "BROKER" && facility != "UPDATE"))
        return;
    const QRegularExpression ofBroker(uR"(^(?:\w+://)?(\S+:\d+)/(bootstrap|\d+): (.*))"_s);
    const auto parts = ofBroker.match(QString::fromUtf8(line));
    if (!parts.hasMatch())
        return;
    const QString address = parts.captured(1);
    const QString text = parts.captured(3);
    const std::scoped_lock lock(m_mutex);
    Node &node = m_nodes[address];
    if (parts.capturedView(2) != u"bootstrap") {
        m_bootstrappedAt = m_bootstrappedAt.value_or(Clock::now());
        node.isAdvertised = true;
        node.id = parts.capturedView(2).toInt();
    }
    if (facility == "STATE" && text.endsWith(u"-> UP")) {
        node.wasUp = true;
        node.failures = 0;
        node.reasons.clear();
    } else if (facility == "FAIL") {
        if (auto failure = classify(address, node, text))
            node.record(std::move(*failure));
    }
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

void BrokerHealth::noteCertificate(const QString &address, Error refusal)
{
    const std::scoped_lock lock(m_mutex);
    m_nodes[address].certificate = std::move(refusal);
}

std::optional<Error> BrokerHealth::classify(const QString &address, Node &node, const QString &text) const
{
    if (node.certificate)
        return std::exchange(node.certificate, std::nullopt);
    if (text.contains(u"Decommissioning this broker")) // newer clients drop a bootstrap connection this way
        return std::nullopt;
    const QString reason = text.section(u" (after "_s, 0, 0);
    const auto as = [&](ErrorKind kind, QLatin1StringView code) {
        return transportError(kind, code, address + u": "_s + reason);
    };
    if (text.contains(u"in state UP")) {
        // A listener with SASL answers ApiVersions, and hangs up on the first other request.
        if (!hasMetadata() && text.contains(u"require SASL"))
            return as(ErrorKind::Auth, errors::saslRequired);
        return std::nullopt; // brokers close idle connections
    }
    if (text.contains(u"mechanism handshake failed") && text.contains(u"Broker: "))
        return as(ErrorKind::Auth, errors::mechanism);
    if (text.contains(u"(_AUTHENTICATION)") && !text.contains(u"Local: "))
        return as(ErrorKind::Auth, errors::loginRefused);
    if (!node.wasUp && (text.contains(u"in state SSL_HANDSHAKE") || text.contains(u"in state APIVERSION_QUERY"))
        && !text.contains(u"timed out", Qt::CaseInsensitive) && !node.isAdvertised)
        return m_isEncrypted ? as(ErrorKind::Tls, errors::tlsHandshake) : as(ErrorKind::Network, errors::wrongProtocol);
    if (node.isAdvertised && !node.wasUp && !m_bootstrap.contains(address, Qt::CaseInsensitive))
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
    // A bootstrap server turns into an advertised broker on its own thread, perhaps after another one has failed.
    const bool isSettled = hasMetadata() && Clock::now() - *m_bootstrappedAt > std::chrono::milliseconds(500);
    bool isRecent = false;
    for (const auto &[address, node] : m_nodes) {
        if (isSettled && !node.isAdvertised)
            continue;
        // Each attempt tries one address of a host name, and often only IPv4 or IPv6 works. All have been tried
        // once a failure repeats.
        const bool mayHaveOtherAddress = node.failure.kind == ErrorKind::Network
            && std::ranges::any_of(address, [](QChar character) { return character.isLetter(); });
        if (node.failures <= (mayHaveOtherAddress ? node.reasons.size() : 0))
            return std::nullopt;
        isRecent = isRecent || node.failedAt >= since;
    }
    return isRecent ? mainFailure() : std::nullopt;
}

Error BrokerHealth::explainTimeout() const
{
    const std::scoped_lock lock(m_mutex);
    return mainFailure().value_or(transportError(ErrorKind::Timeout, errors::timeout));
}

//! The latest failure, but a broker that refuses the client says more than one that is down.
std::optional<Error> BrokerHealth::mainFailure() const
{
    const auto rank = [](const Node &node) {
        return std::tuple(node.failure.kind != ErrorKind::Network, node.failure.code == errors::wrongProtocol,
                          node.failedAt);
    };
    const Node *worst = nullptr;
    for (const auto &[address, node] : m_nodes) {
        if (node.failures > 0 && node.isAdvertised == hasMetadata() && (worst == nullptr || rank(node) > rank(*worst)))
            worst = &node;
    }
    return worst != nullptr ? std::optional(worst->failure) : std::nullopt;
}

} // namespace dlo::kafka
