// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaconnection.h"

#include "brokers/kafka/kafkaledger.h"
#include "brokers/schemaregistry.h"
#include "base/core/wakeup.h"

#include <QDeadlineTimer>

namespace dlo::kafka {

namespace {

constexpr std::chrono::seconds lookupLifetime{5};

QCoro::Task<Result<TopicInfo>> describeOneTopic(std::shared_ptr<Transport> transport, QString name)
{
    const QStringList names{name};
    const auto described = co_await transport->describe(names);
    if (!described)
        co_return fail(described.error());
    if (const auto &error = described->front().error)
        co_return fail(*error);
    co_return described->front();
}

} // namespace

template <typename T>
struct KafkaConnection::Cached
{
    std::optional<Result<T>> result; //!< empty while the request is under way
    QDeadlineTimer valid;
    QDeadlineTimer validForMonitoring;
    std::vector<std::shared_ptr<Wakeup>> waiting;
};

KafkaConnection::KafkaConnection(std::shared_ptr<Transport> cluster, Broker *client)
    : transport(std::move(cluster))
    , info(client)
    , m_client(client)
{ }

std::shared_ptr<DepthReader> KafkaConnection::depthReader() const
{
    return m_client ? m_client->depthReader() : nullptr;
}

FailureRules KafkaConnection::failureRules() const
{
    return m_client ? m_client->failureRules() : FailureRules();
}

namespace {

template <typename Entry, typename T>
QCoro::Task<> fillEntry(std::shared_ptr<Entry> entry, QCoro::Task<Result<T>> request)
{
    const auto result = co_await request;
    entry->result = result;
    if (result || (std::is_same_v<T, TopicConfig> && result.error().kind == ErrorKind::Forbidden))
        entry->valid = QDeadlineTimer(lookupLifetime);
    if (result || result.error().kind == ErrorKind::Forbidden || result.error().kind == ErrorKind::RouteMissing)
        entry->validForMonitoring = QDeadlineTimer(std::chrono::minutes(10));
    for (const auto &waiter : std::exchange(entry->waiting, {}))
        waiter->open();
}

} // namespace

template <typename T, typename Request>
QCoro::Task<Result<T>> KafkaConnection::lookUp(Cache<T> *cache, QString name, Freshness freshness, Request request)
{
    const auto self = shared_from_this();
    if (m_closed)
        co_return fail(closedError());
    auto entry = cache->value(name);
    if (!entry || freshness == Freshness::Fresh
        || (entry->result
            && (freshness == Freshness::Cached ? entry->valid : entry->validForMonitoring).hasExpired())) {
        entry = std::make_shared<Cached<T>>();
        cache->insert(name, entry);
        fillEntry(entry, request(name));
    }
    // The first caller waits like the others, so that records are produced in the order in which they were pushed.
    if (!entry->result) {
        const auto done = entry->waiting.emplace_back(std::make_shared<Wakeup>());
        co_await *done;
    }
    co_return Result<T>(*entry->result);
}

QCoro::Task<Result<TopicInfo>> KafkaConnection::topic(QString name, Freshness freshness)
{
    return lookUp(&m_topics, std::move(name), freshness,
                  [this](const QString &topic) { return describeOneTopic(transport, topic); });
}

QCoro::Task<Result<TopicConfig>> KafkaConnection::config(QString name, Freshness freshness)
{
    return lookUp(&m_configs, std::move(name), freshness,
                  [this](const QString &topic) { return transport->config(topic); });
}

QCoro::Task<Result<KeyPlacement::Fit>> KafkaConnection::keyPlacement(TopicInfo topic, Freshness freshness)
{
    if (topic.partitions <= 1)
        co_return KeyPlacement::Fit{partitioner, true};
    const auto read = [this](const QString &name) { return KeyPlacement::read(transport, name, partitioner); };
    co_return co_await lookUp(&m_placements, topic.topic.name, freshness, read);
}

QCoro::Task<Result<std::vector<GroupInfo>>> KafkaConnection::groups()
{
    const auto self = shared_from_this();
    auto listed = co_await transport->groups();
    if (listed) {
        m_groups = *listed;
        m_groupsValid = QDeadlineTimer(std::chrono::minutes(1));
    }
    co_return listed;
}

std::optional<std::vector<GroupInfo>> KafkaConnection::recentGroups() const
{
    return m_groupsValid.hasExpired() ? std::nullopt : std::optional(m_groups);
}

void KafkaConnection::forget(const QString &name)
{
    m_topics.remove(name);
    m_configs.remove(name);
}

void KafkaConnection::close()
{
    if (std::exchange(m_closed, true))
        return;
    transport->close();
    if (ledger)
        ledger->close();
    if (registry)
        registry->close();
}

bool usesAppendTime(const TopicConfig &config)
{
    return config.value(QStringLiteral("message.timestamp.type")) == u"LogAppendTime";
}

std::optional<qint64> retentionMs(const TopicConfig &config)
{
    bool isNumber = false;
    const qint64 retention = config.value(QStringLiteral("retention.ms")).toLongLong(&isNumber);
    const QString policy = config.value(QStringLiteral("cleanup.policy"), QStringLiteral("delete"));
    return isNumber && retention >= 0 && policy.contains(u"delete") ? std::optional(retention) : std::nullopt;
}

} // namespace dlo::kafka
