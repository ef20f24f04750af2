// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkablockages.h"

#include "base/core/job.h"
#include "brokers/kafka/groupslog.h"
#include "brokers/kafka/inbatches.h"
#include "brokers/kafka/kafkagroups.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/topicroles.h"

#include <algorithm>
#include <ranges>

namespace dlo::kafka {

namespace {

//! What the readings have shown of one group in one partition, since its offset last changed.
struct WatchedOffset
{
    GroupOffset offset = {};
    OffsetRange waiting = {};
    std::optional<EpochMs> movedAt = std::nullopt;
    std::optional<EpochMs> lagSeenAt = std::nullopt;
    std::optional<bool> wasOld = std::nullopt; //!< its record had waited a minute at the first reading
    qint64 searchedTo = -1; //!< for the first waiting record
    std::optional<qint64> recordOffset = std::nullopt;
    std::optional<EpochMs> dueAt = std::nullopt; //!< of that record
    std::optional<EpochMs> readySince = std::nullopt;
    std::optional<EpochMs> examinedAt = std::nullopt;

    [[nodiscard]] bool isOverdue(EpochMs now) const
    {
        const bool hasOnlyMarkers = !recordOffset && searchedTo == waiting.end;
        return lagSeenAt && !hasOnlyMarkers && (wasOld == true || now - *lagSeenAt >= blockedAfterMs);
    }
};

struct WatchedGroup
{
    QString name = {};
    std::map<std::pair<QString, int>, WatchedOffset> offsets = {};
    QString state = {};
    EpochMs readAt = 0; //!< when its offsets were last read
    std::optional<GroupsLog::Departure> seenRunning = std::nullopt; //!< the readings that last found members
    bool isRunning = false;
    bool hasState = false; //!< not a Streams group, of which only the log tells whether it has members
    bool hasAssignments = false; //!< not during a rebalance, and never for the new consumer protocol
    bool hasOneTopic = false;
    std::optional<EpochMs> aliveAt = std::nullopt;
    std::optional<EpochMs> examinedAt = std::nullopt;
    GroupsLog log = {}; //!< as of examinedAt

    void setRunning(bool runs, EpochMs now)
    {
        if (!std::exchange(isRunning, runs) && runs) {
            seenRunning = {.joinedAt = now};
            aliveAt = now;
        }
    }
    [[nodiscard]] bool mayBeAlive(EpochMs now) const { return aliveAt >= now - longestRestartMs; }
    //! A group keeps the offsets of a topic that it no longer subscribes to.
    [[nodiscard]] bool reads(const GroupOffset &offset) const
    {
        return hasAssignments ? offset.member.has_value() : hasOneTopic || log.subscribes(name, offset.topic);
    }
    [[nodiscard]] std::optional<EpochMs> movedAt(const WatchedOffset &watched, EpochMs now) const
    {
        return watched.movedAt ? watched.movedAt : log.committedAt(name, watched.offset, now);
    }
    [[nodiscard]] bool needsExamining(EpochMs now) const
    {
        constexpr EpochMs stoppedIntervalMs = 1'800'000;
        return readAt == now && std::ranges::any_of(offsets | std::views::values, [&](const WatchedOffset &watched) {
                   return watched.isOverdue(now)
                       && watched.examinedAt <= now - (mayBeAlive(now) ? 20'000 : stoppedIntervalMs);
               });
    }

    [[nodiscard]] std::optional<GroupsLog::Departure> departure() const
    {
        return isRunning ? std::nullopt : log.begin() ? log.departure(name) : seenRunning;
    }

    /*! A consumer that hangs leaves its group exactly one poll interval after it has received the record. Returns that
        time of receipt. One that was stopped leaves at any other time. */
    [[nodiscard]] std::optional<EpochMs> hungSince(const WatchedOffset &watched, EpochMs now) const
    {
        constexpr EpochMs defaultPollIntervalMs = 300'000;
        const auto left = departure();
        if (!left)
            return std::nullopt;
        const EpochMs tolerance = log.begin() ? 15'000 : 45'000; // readings are 30 seconds apart
        const EpochMs received = std::max({*watched.readySince, left->joinedAt, movedAt(watched, now).value_or(0)});
        const EpochMs interval = left->pollInterval.value_or(defaultPollIntervalMs);
        return std::abs(left->leftAt - received - interval) <= std::min(tolerance, interval / 4)
            ? std::optional(received)
            : std::nullopt;
    }

    [[nodiscard]] WaitingPartition reading(const WatchedOffset &watched, EpochMs now) const
    {
        using enum WaitingPartition::Doubt;
        const qint64 first = watched.recordOffset.value_or(watched.waiting.begin);
        WaitingPartition result{.place = {.queue = watched.offset.topic,
                                          .group = name,
                                          .partition = QString::number(watched.offset.partition),
                                          .offset = first,
                                          .waiting = watched.waiting.end - first},
                                .position = watched.offset.committed.value_or(-1),
                                .isHeld = isRunning && reads(watched.offset),
                                .readySince = watched.readySince};
        if (readAt != now)
            result.position.reset();
        if (!watched.wasOld || (watched.isOverdue(now) && !watched.examinedAt))
            result.doubt = NeedsRecheck;
        if (!watched.readySince || !reads(watched.offset))
            return result;
        if (watched.examinedAt != now && mayBeAlive(now))
            result.position.reset();
        const EpochMs logBegin = log.begin().value_or(now);
        const EpochMs from = std::max(*watched.readySince, movedAt(watched, now).value_or(logBegin));
        result.blockedSince = log.attempts(name, isRunning, from, now).blockedSince(now).or_else([&] {
            return hungSince(watched, now);
        });
        if (now - logBegin < blockedAfterMs && (!log.begin() || now - *watched.readySince >= blockedAfterMs))
            result.doubt = NeedsWatching;
        return result;
    }
};

//! When a consumer may process \a record. Empty: it waits in a retry topic for an unknown time.
std::optional<EpochMs> dueTimeOf(const Record &record, bool isRetryTopic, EpochMs seenAt)
{
    const EpochMs written = std::min(record.timestamp.value_or(seenAt), seenAt);
    for (const RecordHeader &header : record.headers | std::views::reverse) {
        if (header.name == "retry_topic-backoff-timestamp" && header.value) // Spring Kafka; a big-endian number
            return std::max<EpochMs>(written, header.value->toHex().toLongLong(nullptr, 16));
    }
    return isRetryTopic ? std::nullopt : std::optional(written);
}

class KafkaBlockages final : public BlockageProbe
{
public:
    KafkaBlockages(std::shared_ptr<KafkaConnection> connection, TopicRoles roles)
        : m_kafka(std::move(connection))
        , m_roles(std::move(roles))
    { }

    QCoro::Task<Result<BlockingMessage>> message(Blockage blockage, qint64 skip) override
    {
        const auto self = shared_from_this();
        const int partition = blockage.partition.toInt();
        const qint64 offset = blockage.offset.value_or(0);
        const auto groups = co_await m_kafka->groups();
        if (!groups)
            co_return fail(groups.error());
        const auto group = std::ranges::find(*groups, blockage.group, &GroupInfo::name);
        if (group == groups->end() || committedOffsets(*group, blockage.queue).value(partition) > offset)
            co_return BlockingMessage(std::unexpect, NoBlockingMessage::Passed);
        const qint64 end = offset + (skip == 0 ? 1 : std::max(skip, blockage.waiting.value_or(0)));
        auto record = co_await firstRecord(blockage.queue, {partition, offset + skip, end});
        if (!record)
            co_return fail(record.error());
        if (!*record)
            co_return BlockingMessage(std::unexpect,
                                      skip == 0 ? NoBlockingMessage::NotListed : NoBlockingMessage::EndOfPartition);
        const auto timestamp = (*record)->timestamp;
        DeadLetter letter
            = co_await onWorker(&toLetter, std::move(**record), LetterContext{.topic = {.name = blockage.queue}});
        letter.enqueuedAt = timestamp;
        co_return BlockingMessage(std::move(letter));
    }

private:
    using Ranges = Result<std::vector<OffsetRange>>;
    //! The latest commit of one member, and the time of the record that it passed.
    struct LastWork
    {
        EpochMs committedAt = 0;
        EpochMs writtenAt = 0;
    };
    struct LogTail
    {
        GroupsLog log = {};
        qint64 end = 0;
    };
    static constexpr EpochMs oldLagMs = 60'000;
    static constexpr qint64 logTailRecords = 20'000; //!< of a group's partition of the offsets topic

    QCoro::Task<Result<std::vector<WaitingPartition>>> read(EpochMs now, bool isFirst) override
    {
        if (isFirst)
            m_groups.clear();
        if (const auto updated = co_await updateOffsets(now, isFirst); !updated)
            co_return fail(updated.error());
        co_await findOldLag(now);

        std::vector<WatchedGroup *> due;
        for (WatchedGroup &group : m_groups | std::views::values) {
            if (group.needsExamining(now))
                due.push_back(&group);
        }
        std::ranges::stable_sort(
            due, {}, [](const WatchedGroup *group) { return std::pair(group->examinedAt, !group->isRunning); });
        m_fetchesLeft = 48;
        m_logRecordsLeft = 2 * logTailRecords;
        Ranges logRanges;
        if (!due.empty() && !m_isLogDenied)
            logRanges = co_await m_kafka->transport->offsets(groupsLogTopic);
        if (!logRanges)
            m_isLogDenied = logRanges.error().kind == ErrorKind::Forbidden;
        for (WatchedGroup *group : due) {
            if (m_fetchesLeft <= 0 || m_logRecordsLeft <= 0)
                break;
            group->log = {};
            if (logRanges && !logRanges->empty())
                group->log = co_await readLog(
                    logRanges->at(std::size_t(GroupsLog::partitionOf(group->name, int(logRanges->size())))));
            if (const auto examined = co_await examine(group, now); !examined)
                co_return fail(examined.error());
        }
        if (m_kafka->isClosed())
            co_return fail(closedError());

        std::vector<WaitingPartition> partitions;
        for (const WatchedGroup &group : m_groups | std::views::values) {
            for (const WatchedOffset &watched : group.offsets | std::views::values) {
                if (watched.lagSeenAt)
                    partitions.push_back(group.reading(watched, now));
            }
        }
        co_return partitions;
    }

    using TopicOffsets = QHash<QString, std::vector<OffsetRange>>;

    //! Leaves out the topics that cannot be read.
    QCoro::Task<Result<TopicOffsets>> offsetsOf(QStringList topics)
    {
        topics.removeDuplicates();
        topics.removeIf([this](const QString &topic) { return !covers(topic); });
        const auto request = [this](const QString &topic) { return m_kafka->transport->offsets(topic); };
        const auto results = co_await inBatches<Ranges>(topics, request);
        TopicOffsets ranges;
        for (qsizetype at = 0; at < topics.size(); ++at) {
            if (const Ranges &result = results[std::size_t(at)])
                ranges[topics[at]] = *result;
            else if (result.error().kind == ErrorKind::Cancelled || result.error().kind == ErrorKind::Network)
                co_return fail(result.error());
        }
        co_return ranges;
    }

    /*! Each group costs four requests. So a check reads those that stand still, some of the running ones that have
        records to process, and a few others, each in rotation. Returns the states of the rest. */
    QCoro::Task<Result<QHash<QString, QString>>> groupsToSkip(EpochMs now)
    {
        int busyLeft = 25;
        int idleLeft = 5;
        QHash<QString, QString> skipped;
        if (std::ssize(m_groups) <= idleLeft)
            co_return skipped;
        std::vector<const WatchedGroup *> groups;
        QStringList topics;
        for (const WatchedGroup &group : m_groups | std::views::values) {
            groups.push_back(&group);
            for (const auto &[topic, partition] : group.offsets | std::views::keys) {
                if (group.mayBeAlive(now))
                    topics += topic;
            }
        }
        const auto ranges = co_await offsetsOf(topics);
        if (!ranges)
            co_return fail(ranges.error());
        const auto hasWork = [&ranges](const WatchedOffset &watched) {
            const auto log = ranges->value(watched.offset.topic);
            const auto partition = std::size_t(watched.offset.partition);
            return watched.lagSeenAt
                || (partition < log.size()
                    && log[partition].end > std::max(log[partition].begin, watched.offset.committed.value_or(0)));
        };
        std::ranges::stable_sort(groups, {}, &WatchedGroup::readAt);
        for (const WatchedGroup *group : groups) {
            const auto offsets = group->offsets | std::views::values;
            const auto standsStill = [group](const WatchedOffset &watched) {
                return watched.lagSeenAt && (watched.lagSeenAt < group->readAt || watched.wasOld != false);
            };
            const bool isUnexamined = std::ranges::any_of(
                offsets, [now](const WatchedOffset &watched) { return watched.isOverdue(now) && !watched.examinedAt; });
            if (isUnexamined || (group->mayBeAlive(now) && std::ranges::any_of(offsets, standsStill)))
                continue;
            const bool isBusy = group->mayBeAlive(now) && std::ranges::any_of(offsets, hasWork);
            if ((isBusy ? busyLeft : idleLeft)-- <= 0)
                skipped.insert(group->name, group->state);
        }
        co_return skipped;
    }

    QCoro::Task<Result<void>> updateOffsets(EpochMs now, bool isFirst)
    {
        const auto skipped = co_await groupsToSkip(now);
        if (!skipped)
            co_return fail(skipped.error());
        auto listing = skipped->isEmpty() ? m_kafka->groups() : m_kafka->transport->changedGroups(*skipped);
        const auto groups = co_await listing;
        if (!groups)
            co_return fail(groups.error());
        QStringList topics;
        for (const GroupInfo &group : *groups) {
            for (const GroupOffset &offset : group.offsets) {
                m_consumedTopics.insert(offset.topic);
                if (offset.committed)
                    topics += offset.topic;
            }
        }
        const auto ranges = co_await offsetsOf(topics);
        if (!ranges)
            co_return fail(ranges.error());
        auto previous = std::exchange(m_groups, {});
        for (const GroupInfo &info : *groups) {
            if (isConsoleConsumer(info.name))
                continue;
            WatchedGroup &group = m_groups[info.name] = std::move(previous[info.name]);
            if (!info.isSkipped)
                update(group, info, *ranges, now, isFirst);
            if (group.isRunning)
                group.aliveAt = group.seenRunning->leftAt = now;
        }
        co_return {};
    }

    static void update(WatchedGroup &group, const GroupInfo &info,
                       const QHash<QString, std::vector<OffsetRange>> &ranges, EpochMs now, bool isFirst)
    {
        QSet<QString> topics; // A group that has never committed in a topic keeps its position elsewhere.
        for (const GroupOffset &offset : info.offsets) {
            if (offset.committed)
                topics.insert(offset.topic);
        }
        group.name = info.name;
        group.state = info.state;
        group.readAt = now;
        group.hasState = info.members || !info.state.isEmpty();
        group.setRunning(group.hasState ? !isStopped(info) : group.log.hasMembers(group.name), now);
        group.hasOneTopic = topics.size() == 1;
        group.hasAssignments
            = std::ranges::any_of(info.offsets, [](const GroupOffset &offset) { return offset.member.has_value(); });
        const auto previous = std::exchange(group.offsets, {});
        for (const GroupOffset &offset : info.offsets) {
            if (!topics.contains(offset.topic) || (group.hasAssignments && !offset.member))
                continue;
            const std::pair key(offset.topic, offset.partition);
            WatchedOffset &watched = group.offsets[key];
            if (const auto known = previous.find(key); known != previous.end())
                watched = known->second.offset.committed == offset.committed ? known->second
                                                                             : WatchedOffset{.movedAt = now};
            watched.offset = offset;
            const auto log = ranges.constFind(offset.topic);
            watched.waiting = log != ranges.cend() && std::size_t(offset.partition) < log->size()
                ? log->at(std::size_t(offset.partition))
                : OffsetRange();
            watched.waiting.begin = std::max(watched.waiting.begin, offset.committed.value_or(0));
            if (watched.waiting.begin >= watched.waiting.end) {
                watched = {.offset = offset, .movedAt = watched.movedAt};
            } else if (!watched.lagSeenAt) {
                watched.lagSeenAt = now;
                watched.wasOld = isFirst ? std::nullopt : std::optional(false);
            }
        }
    }

    //! Any busy group has some lag. One request for each topic tells whose lag is old.
    QCoro::Task<void> findOldLag(EpochMs now)
    {
        constexpr qsizetype topicsPerCheck = 64;
        QMap<QString, std::vector<WatchedOffset *>> unknown;
        for (const bool isRunning : {true, false}) {
            for (WatchedGroup &group : m_groups | std::views::values) {
                for (WatchedOffset &watched : group.offsets | std::views::values) {
                    if (group.isRunning == isRunning && watched.lagSeenAt && !watched.wasOld
                        && (unknown.size() < topicsPerCheck || unknown.contains(watched.offset.topic)))
                        unknown[watched.offset.topic].push_back(&watched);
                }
            }
        }
        const QStringList topics = unknown.keys();
        const auto request
            = [this, now](const QString &topic) { return m_kafka->transport->offsetsAt(topic, now - oldLagMs); };
        const auto results = co_await inBatches<Result<std::vector<qint64>>>(topics, request, 4);
        for (qsizetype at = 0; at < topics.size(); ++at) {
            const auto recent = results[std::size_t(at)].value_or(std::vector<qint64>());
            for (WatchedOffset *watched : unknown[topics[at]]) {
                const auto partition = std::size_t(watched->offset.partition);
                watched->wasOld
                    = partition >= recent.size() || recent[partition] < 0 || recent[partition] > watched->waiting.begin;
            }
        }
    }

    //! Continues where the last call ended. Empty if it cannot be read.
    QCoro::Task<GroupsLog> readLog(OffsetRange range)
    {
        LogTail &tail = m_logs[range.partition];
        const qint64 earliest = std::max(range.begin, range.end - logTailRecords);
        if (tail.end < earliest || tail.end > range.end)
            tail = {.end = earliest};
        if (m_isLogDenied)
            co_return {};
        if (tail.end == range.end)
            co_return GroupsLog(tail.log); // QCoro would move from the member.
        range.begin = tail.end;
        --m_fetchesLeft;
        m_logRecordsLeft -= range.end - range.begin;
        const auto fetch = m_kafka->transport->fetch(groupsLogTopic, {range});
        for (bool atEnd = false; !atEnd;) {
            auto step = co_await fetch->next(logTailRecords, qsizetype(4) << 20);
            if (!step) {
                m_isLogDenied = step.error().kind == ErrorKind::Forbidden;
                tail = {};
                co_return {};
            }
            atEnd = step->atEnd;
            tail.log = co_await onWorker([log = tail.log, records = std::move(step->records)] mutable {
                for (const Record &record : records)
                    log.add(record);
                return log;
            });
        }
        tail.end = range.end;
        co_return GroupsLog(tail.log);
    }

    //! Finds out since when the first record of each overdue partition has been ready for its consumer.
    QCoro::Task<Result<void>> examine(WatchedGroup *group, EpochMs now)
    {
        group->examinedAt = now;
        if (!group->hasState)
            group->setRunning(group->log.hasMembers(group->name), now);
        if (group->log.attempts(group->name, group->isRunning, 0, now).areOngoing(now))
            group->aliveAt = now;
        std::vector<WatchedOffset *> overdue;
        for (WatchedOffset &watched : group->offsets | std::views::values) {
            if (watched.isOverdue(now))
                overdue.push_back(&watched);
        }
        std::ranges::stable_sort(overdue, {}, &WatchedOffset::examinedAt);
        std::map<std::optional<int>, std::optional<LastWork>> work; // by member
        for (WatchedOffset *watched : overdue) {
            if (m_fetchesLeft < 0)
                break;
            const GroupOffset &offset = watched->offset;
            watched->examinedAt = now;
            watched->readySince.reset();
            if ((!group->mayBeAlive(now) && !group->departure()) || !group->reads(offset))
                continue;
            if (const auto found = co_await findRecord(watched, now); !found)
                co_return found;
            if (!watched->dueAt)
                continue;
            if (!work.contains(offset.member)) {
                const auto last = co_await lastWork(group, offset.member, now);
                work[offset.member] = last;
            }
            watched->readySince = readySince(*group, *watched, work[offset.member], now);
        }
        co_return {};
    }

    [[nodiscard]] static std::optional<EpochMs> readySince(const WatchedGroup &group, const WatchedOffset &watched,
                                                           const std::optional<LastWork> &work, EpochMs now)
    {
        const EpochMs due = *watched.dueAt;
        if (!watched.offset.committed) {
            // The consumer may have started after this record, or may be stuck in a partition that it has begun.
            const auto runsSince = group.log.attempts(group.name, group.isRunning, 0, now).blockedSince(now);
            const bool isInReach = (runsSince && due >= *runsSince)
                || (work && work->writtenAt > 0 && due >= work->writtenAt - oldLagMs);
            const auto isStuck = [&](const WatchedOffset &other) {
                return other.offset.committed && other.offset.member == watched.offset.member && other.isOverdue(now);
            };
            if (!isInReach || std::ranges::any_of(group.offsets | std::views::values, isStuck))
                return std::nullopt;
        }
        // A member that works through the backlog of another partition has not come to this one yet.
        constexpr EpochMs backlogMs = 120'000;
        return work && work->committedAt - work->writtenAt > backlogMs ? std::max(due, work->committedAt) : due;
    }

    QCoro::Task<Result<void>> findRecord(WatchedOffset *watched, EpochMs now)
    {
        if (watched->recordOffset >= watched->waiting.begin)
            co_return {};
        --m_fetchesLeft;
        const auto record = co_await firstRecord(watched->offset.topic, watched->waiting);
        if (!record && (isLinkError(record.error()) || record.error().kind == ErrorKind::Cancelled))
            co_return fail(record.error());
        const bool isRetryTopic = m_roles.hasRetryName(watched->offset.topic)
            && std::ranges::any_of(m_roles.possibleSources(watched->offset.topic),
                                   [this](const QString &source) { return m_consumedTopics.contains(source); });
        const EpochMs seenAt = watched->searchedTo < 0 ? *watched->lagSeenAt : now;
        watched->recordOffset = watched->dueAt = std::nullopt;
        if (record && *record) {
            watched->recordOffset = (*record)->offset;
            watched->dueAt = dueTimeOf(**record, isRetryTopic, seenAt);
        } else if (!record && record.error().kind != ErrorKind::Forbidden) {
            co_return {};
        } else if (!record && watched->waiting.end - watched->waiting.begin > 2) {
            // Without the permission to read, only the size of the lag tells records from transaction markers.
            watched->recordOffset = watched->waiting.begin;
            watched->dueAt = dueTimeOf({}, isRetryTopic, seenAt);
        }
        watched->searchedTo = watched->waiting.end;
        co_return {};
    }

    QCoro::Task<std::optional<LastWork>> lastWork(const WatchedGroup *group, std::optional<int> member, EpochMs now)
    {
        const WatchedOffset *latest = nullptr;
        std::optional<EpochMs> latestAt;
        for (const WatchedOffset &watched : group->offsets | std::views::values) {
            const auto at = group->movedAt(watched, now);
            if (watched.offset.member == member && watched.offset.committed > 0 && at > latestAt) {
                latest = &watched;
                latestAt = at;
            }
        }
        if (!latest)
            co_return std::nullopt;
        const qint64 end = *latest->offset.committed;
        const std::vector<OffsetRange> passed{{latest->offset.partition, std::max<qint64>(0, end - 2), end}};
        --m_fetchesLeft;
        const auto records = co_await m_kafka->transport->fetchFew(latest->offset.topic, passed);
        if (records && !records->empty() && records->back().timestamp)
            co_return LastWork{.committedAt = *latestAt, .writtenAt = *records->back().timestamp};
        // Without the record's time, any lag counts as a backlog.
        co_return LastWork{.committedAt = *latestAt, .writtenAt = latest->lagSeenAt ? 0 : *latestAt};
    }

    //! Empty if \a range has only transaction markers and aborted or removed records.
    QCoro::Task<Result<std::optional<Record>>> firstRecord(QString topic, OffsetRange range)
    {
        // A short range first, because a fetch reads ahead.
        const qint64 middle = std::min(range.begin + 2, range.end);
        const std::array<OffsetRange, 2> parts{
            {{range.partition, range.begin, middle}, {range.partition, middle, range.end}}};
        for (const OffsetRange &part : parts) {
            const auto fetch = m_kafka->transport->fetch(topic, {part});
            for (bool atEnd = part.begin == part.end; !atEnd;) {
                auto step = co_await fetch->next(2, qsizetype(1) << 20);
                if (!step)
                    co_return fail(step.error());
                if (!step->records.empty())
                    co_return std::optional(std::move(step->records.front()));
                atEnd = step->atEnd;
            }
        }
        co_return std::optional<Record>();
    }

    std::shared_ptr<KafkaConnection> m_kafka;
    TopicRoles m_roles;
    std::map<QString, WatchedGroup> m_groups;
    QSet<QString> m_consumedTopics;
    std::map<int, LogTail> m_logs; //!< by partition
    bool m_isLogDenied = false;
    int m_fetchesLeft = 0; //!< in this check
    qint64 m_logRecordsLeft = 0;
};

} // namespace

std::shared_ptr<BlockageProbe> makeBlockageProbe(std::shared_ptr<KafkaConnection> connection, const TopicRoles &roles)
{
    return std::make_shared<KafkaBlockages>(std::move(connection), roles);
}

} // namespace dlo::kafka
