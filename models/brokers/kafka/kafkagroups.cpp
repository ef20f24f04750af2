// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkagroups.h"

#include "brokers/kafka/inbatches.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

using LogRanges = Result<std::vector<OffsetRange>>;

GroupState groupStateOf(const QString &name)
{
    if (name == "Stable"_L1)
        return GroupState::Stable;
    return name == "Empty"_L1 || name == "Dead"_L1 ? GroupState::Dead : GroupState::Unknown;
}

//! Over the partitions with a committed offset, as Kafka's own tools count it, but without what retention removed.
std::optional<qint64> lagOnTopic(const GroupInfo &group, const QString &topic, const LogRanges &log)
{
    std::optional<qint64> lag;
    for (const GroupOffset &offset : group.offsets) {
        if (!log || offset.topic != topic || !offset.committed)
            continue;
        const auto range = std::ranges::find(*log, offset.partition, &OffsetRange::partition);
        if (range != log->end())
            lag = lag.value_or(0) + std::max<qint64>(0, range->end - std::max(*offset.committed, range->begin));
    }
    return lag;
}

QStringList topicsOfGroup(const GroupInfo &group)
{
    QStringList topics;
    for (const GroupOffset &offset : group.offsets)
        topics += offset.topic;
    topics.removeDuplicates();
    return topics;
}

} // namespace

QMap<int, qint64> committedOffsets(const GroupInfo &group, const QString &topic)
{
    QMap<int, qint64> committed;
    for (const GroupOffset &offset : group.offsets) {
        if (offset.topic == topic && offset.committed)
            committed.insert(offset.partition, *offset.committed);
    }
    return committed;
}

bool isStopped(const GroupInfo &group)
{
    return group.members ? group.members == 0 : groupStateOf(group.state) == GroupState::Dead;
}

bool readsTopic(const GroupInfo &group, const QString &topic)
{
    return std::ranges::contains(group.offsets, topic, &GroupOffset::topic);
}

QCoro::Task<Result<std::vector<GroupInfo>>> visibleGroups(std::shared_ptr<KafkaConnection> kafka)
{
    auto groups = co_await kafka->groups();
    if (groups)
        co_return groups;
    const ErrorKind kind = groups.error().kind;
    if (kind != ErrorKind::RouteMissing && kind != ErrorKind::Forbidden)
        co_return groups;
    kafka->info.correct(Ability::ListGroups,
                        kind == ErrorKind::Forbidden ? Reason::CredentialMayNot : Reason::NotInThisVersion);
    co_return {};
}

QCoro::Task<Result<std::vector<ConsumerGroup>>> listGroups(std::shared_ptr<KafkaConnection> kafka)
{
    std::vector<ConsumerGroup> rows;
    const auto groups = co_await visibleGroups(kafka);
    if (!groups)
        co_return fail(groups.error());
    QStringList topics;
    for (const GroupInfo &group : *groups)
        topics += topicsOfGroup(group);
    topics.sort();
    topics.removeDuplicates();
    const auto offsets = [&kafka](const QString &topic) { return kafka->transport->offsets(topic); };
    const auto logs = co_await inBatches<LogRanges>(topics, offsets);
    if (kafka->isClosed())
        co_return fail(closedError());
    for (const GroupInfo &group : *groups) {
        for (const QString &topic : topicsOfGroup(group)) {
            const auto &log = logs[size_t(std::ranges::lower_bound(topics, topic) - topics.begin())];
            const auto committed = committedOffsets(group, topic);
            const auto isUnread = [&committed](const OffsetRange &range) {
                return range.begin < range.end && !committed.contains(range.partition);
            };
            rows.push_back({.name = group.name,
                            .queue = topic,
                            .members = group.members,
                            .lag = lagOnTopic(group, topic, log),
                            .state = groupStateOf(group.state),
                            .stateName = group.state,
                            .committed = committed,
                            .unreadPartitions = log ? std::ranges::count_if(*log, isUnread) : 0});
        }
    }
    co_return rows;
}

} // namespace dlo::kafka
