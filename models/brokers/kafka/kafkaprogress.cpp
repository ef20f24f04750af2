// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaprogress.h"

#include "brokers/kafka/failedgroups.h"
#include "brokers/kafka/kafkagroups.h"
#include "brokers/progress/requiredgroups.h"

#include <algorithm>

namespace dlo::kafka {

KafkaProgress::KafkaProgress(Broker &client, std::shared_ptr<KafkaConnection> kafka)
    : m_client(&client)
    , m_kafka(std::move(kafka))
{ }

QCoro::Task<QJsonObject> KafkaProgress::baseline(DestinationCopies planned, EpochMs now)
{
    const auto groups = m_kafka->recentGroups();
    co_return groups ? CommitHistory::beforeSending(*groups, planned.queue, now).toJson() : QJsonObject();
}

QCoro::Task<Result<void>> KafkaProgress::read(QSet<failurequeues::Route> /*routes*/)
{
    auto groups = co_await visibleGroups(m_kafka);
    co_return std::move(groups).transform([this](auto all) { m_groups = std::move(all); });
}

CommitHistory KafkaProgress::restore(const ProgressHistory &stored, const DestinationCopies &copies, EpochMs now) const
{
    if (CommitHistory sampled = CommitHistory::fromJson(stored.samples); sampled.beganAt > 0)
        return sampled;
    // After a long run or a pause, the baseline says little about the groups that the last copies met.
    constexpr EpochMs baselineLifetime = 300'000;
    if (CommitHistory before = CommitHistory::fromJson(stored.baseline);
        before.beganAt > 0 && copies.lastSentAt - before.beganAt < baselineLifetime)
        return before;
    return CommitHistory::afterSending(m_groups, copies.queue, now);
}

std::expected<KafkaProgress::Groups, ConsumerProgress> KafkaProgress::groupsFor(const DestinationCopies &copies,
                                                                                const CommitHistory &history) const
{
    std::vector<ConsumerGroup> all;
    std::vector<ConsumerGroup> established;
    for (const GroupInfo &group : m_groups) {
        const CommitHistory::Group known = history.groups.value(group.name);
        if (!readsTopic(group, copies.queue) && (!group.error || known.partitions.isEmpty()))
            continue;
        all.push_back({.name = group.name, .queue = copies.queue});
        if (!known.isNew || copies.groups.contains(group.name))
            established.push_back(all.back());
    }
    // A group that appeared after the redrive has not failed the originals, but it may replace the one that has.
    const auto required
        = requiredGroups(copies, established).or_else([&](const auto &) { return requiredGroups(copies, all); });
    if (!required)
        return std::unexpected(required.error());
    Groups groups;
    for (const GroupInfo &group : m_groups) {
        if (std::ranges::contains(*required, group.name, &ConsumerGroup::name))
            groups.push_back(&group);
    }
    return groups;
}

QCoro::Task<Result<void>> KafkaProgress::addOtherFailedGroups(Check *check)
{
    const QString topic = check->copies->queue;
    const auto isOtherReader = [&](const GroupInfo &group) {
        return readsTopic(group, topic) && !isConsoleConsumer(group.name)
            && !std::ranges::contains(check->groups, &group);
    };
    if (!check->history.otherFailedGroups && std::ranges::any_of(m_groups, isOtherReader)) {
        const auto found = co_await otherFailedGroups(m_client, check->copies);
        if (!found)
            co_return fail(found.error());
        check->history.otherFailedGroups = *found;
    }
    for (const QString &name : check->history.otherFailedGroups.value_or(QStringList())) {
        const auto groups = groupsFor({.queue = topic, .groups = {name}, .failedHere = true}, check->history);
        for (const GroupInfo *group : groups.value_or(Groups())) {
            if (!std::ranges::contains(check->groups, group))
                check->groups.push_back(group);
        }
    }
    co_return {};
}

QCoro::Task<Result<void>> KafkaProgress::locateCopies(Check *check)
{
    const QString topic = check->copies->queue;
    if (!m_logs.contains(topic)) {
        DestinationLog log(m_kafka, topic);
        if (const auto opened = co_await log.open(); !opened)
            co_return opened;
        m_logs.emplace(topic, std::move(log));
    }
    check->log = &m_logs.at(topic);
    if (check->copies->hasOffsets)
        co_return co_await locateByOffsets(check);
    co_return co_await locateByLastRecords(check);
}

QCoro::Task<Result<void>> KafkaProgress::locateByOffsets(Check *check)
{
    const DestinationCopies &copies = *check->copies;
    DestinationLog::Offsets unread = copies.offsets;
    for (const auto &[partition, offsets] : unread.asKeyValueRange()) {
        qint64 slowest = std::numeric_limits<qint64>::max();
        for (const GroupInfo *group : check->groups)
            slowest = std::min(slowest, check->history.groups[group->name].in(partition).position());
        offsets.removeIf([slowest](qint64 offset) { return offset < slowest; });
    }
    const auto removed = co_await check->log->lastRemoved(std::move(unread));
    if (!removed)
        co_return fail(removed.error());
    for (const auto &[partition, offsets] : copies.offsets.asKeyValueRange())
        check->partitions[partition] = {std::ranges::max(offsets), removed->value(partition, -1), copies.lastSentAt,
                                        copies.retryTimeMs, copies.shownRetryTime.milliseconds()};
    co_return {};
}

//! Any record that the topic had at the first check may be a copy.
QCoro::Task<Result<void>> KafkaProgress::locateByLastRecords(Check *check)
{
    const DestinationCopies &copies = *check->copies;
    if (check->history.lastRecords.isEmpty()) {
        const auto last = co_await check->log->lastRecords();
        if (!last)
            co_return fail(last.error());
        check->history.lastRecords = *last;
    }
    const bool mayBeAnywhere
        = copies.hasChangedPartition || copies.partitions.isEmpty() || copies.partitions.contains(unnamedPartition);
    for (const auto &[partition, last] : check->history.lastRecords.asKeyValueRange()) {
        if (mayBeAnywhere || copies.partitions.contains(QString::number(partition)))
            check->partitions[partition]
                = {last, std::min(last, check->log->firstOffset(partition) - 1), copies.lastSentAt, copies.retryTimeMs,
                   copies.shownRetryTime.milliseconds()};
    }
    co_return {};
}

QCoro::Task<Result<ConsumerProgress>> KafkaProgress::progressOfGroup(Check *check, const GroupInfo *group)
{
    if (group->error)
        co_return fail(*group->error);
    ConsumerProgress slowest{.isEstimated = !check->copies->hasOffsets};
    if (check->partitions.isEmpty())
        slowest.status = ConsumerProgress::Status::NotConsumed;
    qint64 ahead = 0;
    for (const auto &[partition, copies] : check->partitions.asKeyValueRange()) {
        CommitProgress &rule = check->history.groups[group->name].in(partition);
        CommitSample sample = commitSampleOf(*group, check->copies->queue, partition);
        if (rule.mayBeBusy(sample, copies, check->now)) {
            const auto hasRecords = co_await check->log->hasRecordsFrom(partition, *sample.committed);
            if (!hasRecords)
                co_return fail(hasRecords.error());
            sample.hasWaitingRecords = *hasRecords;
        }
        const ConsumerProgress progress = rule.update(sample, copies, check->now);
        if (progress.ahead > 0)
            ahead += std::min(*progress.ahead, copies.last + 1 - check->log->firstOffset(partition));
        slowest.combine(progress);
    }
    if (slowest.ahead)
        slowest.ahead = ahead;
    slowest.queue = check->copies->queue;
    slowest.group = group->name;
    co_return slowest;
}

QCoro::Task<Result<ConsumerProgress>> KafkaProgress::progressOf(const DestinationCopies *copies,
                                                                ProgressHistory *history, EpochMs now)
{
    Check check{.copies = copies, .now = now, .history = restore(*history, *copies, now)};
    const auto groups = groupsFor(*copies, check.history);
    if (!groups) // not recorded, because another user may be allowed to see the group
        co_return groups.error();
    check.groups = *groups;
    if (const auto added = co_await addOtherFailedGroups(&check); !added)
        co_return fail(added.error());
    if (const auto located = co_await locateCopies(&check); !located)
        co_return fail(located.error());
    ConsumerProgress slowest;
    for (const GroupInfo *group : check.groups) {
        const auto progress = co_await progressOfGroup(&check, group);
        if (!progress)
            co_return progress;
        slowest.combine(*progress);
    }
    history->samples = check.history.toJson();
    co_return slowest;
}

QCoro::Task<Result<ProgressForecast>> KafkaProgress::forecast(const DestinationCopies *planned)
{
    const auto groups = groupsFor(*planned, CommitHistory::afterSending(m_groups, planned->queue, 0));
    if (!groups)
        co_return ProgressForecast{.outcome = groups.error()};
    for (const GroupInfo *group : *groups) {
        if (isStopped(*group))
            co_return ProgressForecast{.outcome = {ConsumerProgress::Status::NoConsumer, planned->queue, group->name}};
    }
    const EpochMs grace = planned->retryTimeOr(CommitProgress::defaultGraceMs);
    co_return ProgressForecast{
        .durationMs = CommitProgress::commitIntervalMs + grace,
        .reason = tr("a consumer can commit a record while it is still processing it"),
        .advice = planned->retryTimeMs ? QString() : tr("To change that, set the topic's retry time."),
        .assumption
        = tr("A record that fails is assumed to reach the DLQ within %1 s of its commit.").arg(grace / 1000)};
}

//! After the first call, only the groups that read the topic are asked for their offsets.
QCoro::Task<Result<void>> KafkaProgress::refreshReadersOf(QString topic)
{
    if (m_groups.empty())
        co_return co_await read({});
    QHash<QString, QString> unrelated;
    for (const GroupInfo &group : m_groups) {
        if (!readsTopic(group, topic) && !group.error)
            unrelated.insert(group.name, group.state);
    }
    auto groups = co_await m_kafka->transport->changedGroups(unrelated);
    if (!groups)
        co_return fail(groups.error());
    for (GroupInfo &group : *groups) {
        const auto known = std::ranges::find(m_groups, group.name, &GroupInfo::name);
        if (group.isSkipped && known != m_groups.end())
            group = *known;
    }
    m_groups = *std::move(groups);
    co_return {};
}

QCoro::Task<Result<ConsumerBacklog>> KafkaProgress::backlog(const DestinationCopies *copies)
{
    if (const auto refreshed = co_await refreshReadersOf(copies->queue); !refreshed)
        co_return fail(refreshed.error());
    auto groups = groupsFor(*copies, {});
    if (!groups)
        co_return ConsumerBacklog{.status = groups.error().status};
    // Where the dead letters name no group, an abandoned one must not hold up the run.
    const auto isIdle = [](const GroupInfo *group) { return isStopped(*group); };
    const bool areAllStopped = std::ranges::all_of(*groups, isIdle);
    if (!areAllStopped)
        std::erase_if(*groups, isIdle);

    std::vector<OffsetRange> ranges;
    if (copies->hasOffsets && !copies->offsets.isEmpty()) {
        for (const auto &[partition, offsets] : copies->offsets.asKeyValueRange())
            ranges.push_back({partition, std::ranges::min(offsets), std::ranges::max(offsets) + 1});
    } else {
        const auto stored = co_await m_kafka->transport->offsets(copies->queue);
        if (!stored)
            co_return fail(stored.error());
        for (const OffsetRange &range : *stored)
            ranges.push_back({range.partition, range.end, range.end});
    }
    ConsumerBacklog slowest{.status
                            = areAllStopped ? ConsumerProgress::Status::NoConsumer : ConsumerProgress::Status::Passed};
    for (const GroupInfo *group : *groups) {
        const auto committed = committedOffsets(*group, copies->queue);
        qint64 messages = 0;
        qint64 consumed = 0;
        for (const OffsetRange &range : ranges) {
            const qint64 reached = std::min(committed.value(range.partition, range.begin), range.end);
            messages += range.end - reached;
            consumed += reached;
        }
        if (messages >= slowest.messages)
            slowest = {slowest.status, messages, consumed};
    }
    co_return slowest;
}

} // namespace dlo::kafka
