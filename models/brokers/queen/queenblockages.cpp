// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenblockages.h"

#include "base/core/job.h"
#include "brokers/queen/queencursors.h"
#include "brokers/queen/queendeliveries.h"
#include "brokers/queen/queenlagging.h"
#include "brokers/queen/queenletters.h"
#include "brokers/queen/queenlink.h"
#include "brokers/queen/queenrouting.h"

#include <QDateTime>
#include <QElapsedTimer>
#include <QTimeZone>

#include <algorithm>
#include <cstdlib>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

//! What the readings have shown of one group in one partition. Times outside \c row are by our clock.
struct LaggingCursor
{
    LaggingPartition row = {};
    EpochMs waitingSince = 0;
    std::optional<qint64> consumed = std::nullopt;
    std::optional<EpochMs> readAt = std::nullopt;
    EpochMs unchangedSince = 0;
    std::optional<EpochMs> heldAt = std::nullopt;
    QString lease = {}; //!< the last one that was seen with this message
    PartitionActivity activity = {};
    bool isLeased = false;
    bool hasProgressed = false;
    bool hasFailed = false; //!< a delivery of this message was seen to end without progress

    [[nodiscard]] EpochMs toBrokerTime(EpochMs time) const { return time - waitingSince + row.createdAt; }
    [[nodiscard]] EpochMs toOwnTime(EpochMs time) const { return time + waitingSince - row.createdAt; }
    [[nodiscard]] bool hasMessageOf(const LaggingPartition &other) const
    {
        return std::abs(other.createdAt - row.createdAt) <= row.toleranceMs + other.toleranceMs;
    }
    [[nodiscard]] bool isOverdue(EpochMs now) const
    {
        return now - std::max(waitingSince, hasProgressed ? unchangedSince : waitingSince) >= blockedAfterMs;
    }
    [[nodiscard]] bool mayHaveConsumer(EpochMs now) const
    {
        return isLeased || (!row.lease.isEmpty() && row.lease != lease) || heldAt >= now - longestRestartMs;
    }

    void take(const Cursor &cursor, const PartitionActivity &latest, EpochMs leaseMs, EpochMs now)
    {
        const bool isUnchanged = readAt && consumed == cursor.consumed;
        const bool isNewLease = !row.lease.isEmpty() && row.lease != lease;
        // A rejection ends its lease at once. The partition's delivery time shows it, unless another group explains it.
        const bool isOnlyReceiver = row.isAloneInQueue
            || (row.isAloneInPartition && latest.consumed == activity.consumed && latest.messages == activity.messages);
        const bool wasRejected = isUnchanged && row.lease.isEmpty() && !cursor.isLeased && isOnlyReceiver
            && activity.deliveredAt && latest.deliveredAt > activity.deliveredAt;
        if (isUnchanged) {
            hasFailed = hasFailed || wasRejected || (!lease.isEmpty() && (isNewLease || !cursor.isLeased));
        } else {
            hasProgressed = hasProgressed || readAt.has_value();
            hasFailed = false;
            unchangedSince = now;
            lease.clear();
        }
        if (cursor.isLeased || wasRejected || (isUnchanged && isNewLease))
            heldAt = now;
        else if (const auto leasedAt = row.leasedAt(); leasedAt && !readAt)
            heldAt = std::min(now, toOwnTime(*leasedAt) + leaseMs);
        // After progress, the row's lease may still be that of the previous message.
        if (!row.lease.isEmpty() && (isUnchanged || (!readAt && cursor.lag >= row.place.waiting)))
            lease = row.lease;
        consumed = cursor.consumed;
        isLeased = cursor.isLeased;
        activity = latest;
        readAt = now;
    }
};

//! The lagging cursors of one queue, and what the queue's history says about them.
struct LaggingQueue
{
    using enum DeliveryHistory::Outcome;

    std::map<GroupPartition, LaggingCursor> cursors = {};
    std::optional<EpochMs> visitedAt = std::nullopt;
    std::optional<EpochMs> historyReadAt = std::nullopt;
    std::optional<DeliveryHistory> lastHour = std::nullopt;
    std::optional<DeliveryHistory> earlier = std::nullopt; //!< in wider buckets
    EpochMs leaseMs = 0;

    [[nodiscard]] std::optional<DeliveryHistory::Repeats> repeats(DeliveryHistory::Outcome outcome,
                                                                  const LaggingCursor &cursor, EpochMs now) const
    {
        if (!lastHour || !cursor.isOverdue(now))
            return std::nullopt;
        const EpochMs brokerNow = cursor.toBrokerTime(now);
        auto found = lastHour->repeats(outcome, cursor.row.createdAt, leaseMs, brokerNow);
        if (!found || brokerNow - found->since < blockedAfterMs)
            return std::nullopt;
        if (earlier && fillsHour(*found, cursor, now))
            found->since
                = std::min(found->since,
                           earlier->repeats(outcome, cursor.row.createdAt, leaseMs, brokerNow).value_or(*found).since);
        return found;
    }

    [[nodiscard]] static bool fillsHour(const DeliveryHistory::Repeats &found, const LaggingCursor &cursor, EpochMs now)
    {
        return found.since > cursor.row.createdAt
            && cursor.toBrokerTime(now) - found.since > 3'600'000 - longestRestartMs;
    }

    [[nodiscard]] bool mayBeRejected(const LaggingCursor &cursor, EpochMs now) const
    {
        return repeats(NotCompleted, cursor, now)
            && lastHour->totalAfter(cursor.toBrokerTime(now) - blockedAfterMs).rejected > 0;
    }

    [[nodiscard]] bool isActive(const LaggingCursor &cursor, EpochMs now) const
    {
        constexpr EpochMs ordinaryLagMs = 10'000;
        return now - cursor.waitingSince >= ordinaryLagMs
            && (cursor.mayHaveConsumer(now) || mayBeRejected(cursor, now));
    }

    [[nodiscard]] bool needsHistory(EpochMs now) const
    {
        return std::ranges::any_of(cursors | std::views::values, [&](const LaggingCursor &cursor) {
            return cursor.isOverdue(now)
                && historyReadAt <= now - (lastHour && isActive(cursor, now) ? 30'000 : blockedAfterMs);
        });
    }

    [[nodiscard]] QSet<QString> activeGroups(EpochMs now) const
    {
        QSet<QString> groups;
        for (const LaggingCursor &cursor : cursors | std::views::values) {
            if (!groups.contains(cursor.row.place.group) && isActive(cursor, now))
                groups.insert(cursor.row.place.group);
        }
        return groups;
    }

    //! False if the consumer may acknowledge in transactions, which the history does not count.
    [[nodiscard]] bool countsCompletions(const LaggingCursor &cursor) const
    {
        const auto total = lastHour->totalAfter(0);
        return total.completed > 0 || (earlier && earlier->totalAfter(0).completed > 0)
            || cursor.consumed <= total.delivered / 3;
    }

    //! A worker that hangs keeps one lease. So does one that acknowledges a large batch message by message.
    [[nodiscard]] std::optional<EpochMs> hangsSince(const LaggingCursor &cursor, EpochMs now) const
    {
        const auto leasedAt = cursor.row.leasedAt();
        if (!cursor.isLeased || !leasedAt || now - cursor.toOwnTime(*leasedAt) < blockedAfterMs)
            return std::nullopt;
        const auto total = lastHour ? lastHour->totalAfter(*leasedAt) : DeliveryHistory::Bucket();
        const bool isSilent = lastHour && total.completed + total.rejected <= total.delivered;
        return isSilent || cursor.consumed == 0 ? std::optional(cursor.toOwnTime(*leasedAt)) : std::nullopt;
    }

    //! The history is that of the whole queue, so its repeats must be attributable to this cursor.
    [[nodiscard]] std::optional<EpochMs> failsSince(const LaggingCursor &cursor, EpochMs now) const
    {
        const auto found = repeats(cursor.hasFailed ? NotCompleted : Expired, cursor, now);
        if (!found || cursor.heldAt < now - std::min(2 * found->longestPauseMs + 60'000, longestRestartMs))
            return std::nullopt;
        const auto total = lastHour->totalAfter(cursor.toBrokerTime(now) - blockedAfterMs);
        // A lease from the beginning of the series, running or expired, is no repeat.
        const auto isRepeat = [&](const LaggingCursor &each) {
            return each.row.leasedAt().value_or(each.toBrokerTime(now)) > found->since + 120'000;
        };
        const auto couldExplainIt = [&](const LaggingCursor &other) {
            return &other != &cursor && other.isOverdue(now) && other.mayHaveConsumer(now) && isRepeat(other)
                && (other.row.place.group != cursor.row.place.group || total.completed + total.rejected > 0);
        };
        const EpochMs since = cursor.toOwnTime(found->since);
        if (!isRepeat(cursor) || cursor.heldAt < since + blockedAfterMs
            || (!cursor.hasFailed
                && (!countsCompletions(cursor) || std::ranges::any_of(cursors | std::views::values, couldExplainIt))))
            return std::nullopt;
        return since;
    }

    //! Empty for a cursor without any sign of a consumer.
    [[nodiscard]] std::optional<WaitingPartition> reading(const LaggingCursor &cursor, EpochMs now) const
    {
        using enum WaitingPartition::Doubt;
        // The history is up to a minute old, so the consumer may have recovered since.
        constexpr EpochMs confirmationMs = 4000;
        WaitingPartition result{.place = cursor.row.place, .readySince = cursor.waitingSince};
        if (cursor.isOverdue(now) && !historyReadAt)
            result.doubt = NeedsRecheck;
        else if (!isActive(cursor, now))
            return std::nullopt;
        if (cursor.readAt != now)
            return result;
        // A seek changes only the first message, and progress within one push only the counter.
        result.position = cursor.row.createdAt + cursor.consumed.value_or(0);
        result.isHeld = cursor.heldAt == now;
        if (!cursor.isOverdue(now))
            return result;
        const auto since = failsSince(cursor, now).or_else([&] { return hangsSince(cursor, now); });
        if (now - cursor.unchangedSince >= confirmationMs)
            result.blockedSince = since;
        const bool isRecent
            = cursor.heldAt >= now - 60'000 || cursor.activity.deliveredAt >= cursor.toBrokerTime(now) - 60'000;
        if (since || (isRecent && repeats(NotCompleted, cursor, now)))
            result.doubt = NeedsRecheck;
        else if (!lastHour)
            result.doubt = NeedsWatching;
        return result;
    }
};

class QueenBlockages final : public BlockageProbe
{
public:
    explicit QueenBlockages(QueenLink *link)
        : m_link(link)
        , m_paths(link->paths())
    { }

    QCoro::Task<Result<BlockingMessage>> message(Blockage blockage, qint64 skip) override
    {
        const auto self = shared_from_this();
        const auto queue = m_queues.find(blockage.queue);
        if (queue == m_queues.end() || !queue->second.cursors.contains(groupPartitionOf(blockage)))
            co_return BlockingMessage(std::unexpect, NoBlockingMessage::Passed);
        const LaggingCursor cursor = queue->second.cursors.at(groupPartitionOf(blockage));
        auto found = co_await firstWaiting(cursor, skip);
        for (int retries = 3; retries > 0 && found && !*found && found->error() == NoBlockingMessage::Ambiguous;
             --retries)
            found = co_await firstWaiting(cursor, skip);
        if (!found || !*found || (*found)->payload.isPresent())
            co_return found;
        // The list of 0.15 has no payloads.
        const auto parse = [listed = **found](const QByteArray &body, Generation generation) {
            return readDetails(body, listed, generation);
        };
        const auto whole = co_await get(m_paths.message(**found), parse);
        co_return whole.transform([](const DeadLetter &letter) { return BlockingMessage(letter); });
    }

private:
    QCoro::Task<Result<std::vector<WaitingPartition>>> read(EpochMs now, bool isFirst) override
    {
        constexpr int queuesPerCheck = 24;
        const QUrl url = m_paths.route("/api/v1/consumer-groups/lagging",
                                       {{"minLagSeconds", u"0"_s}, {"limit", QString::number(mostLaggingRows)}});
        auto list = co_await get(url, &readLagging);
        if (!list)
            co_return fail(list.error());
        auto partitions = co_await complete(&*list);
        if (!partitions)
            co_return partitions;
        if (isFirst)
            m_queues.clear();
        merge(list->rows, now);

        std::vector<std::tuple<std::optional<EpochMs>, bool, QString>> due;
        for (const auto &[name, queue] : m_queues) {
            const bool isIdle = queue.activeGroups(now).isEmpty();
            if (!isIdle || queue.needsHistory(now))
                due.emplace_back(queue.visitedAt, isIdle, name);
        }
        std::ranges::sort(due);
        for (const auto &next : due | std::views::take(queuesPerCheck)) {
            if (const auto visited = co_await visit(std::get<QString>(next), now); !visited)
                co_return fail(visited.error());
        }
        for (const LaggingQueue &queue : m_queues | std::views::values) {
            for (const LaggingCursor &cursor : queue.cursors | std::views::values) {
                if (auto reading = queue.reading(cursor, now))
                    partitions->push_back(std::move(*reading));
            }
        }
        co_return partitions;
    }

    //! Adds the overdue groups' partitions that a cut \a list lacks. Returns the groups that are too large for that.
    QCoro::Task<Result<std::vector<WaitingPartition>>> complete(LaggingList *list)
    {
        constexpr qint64 mostCursors = 100'000; // about 15 MB
        std::vector<WaitingPartition> unread;
        if (!list->isCut)
            co_return unread;
        QElapsedTimer sinceList;
        sinceList.start();
        const auto readGroups
            = [cut = *list](const QByteArray &body, Generation) { return readUnlistedGroups(body, cut); };
        const auto groups = co_await get(m_paths.route("/api/v1/consumer-groups"), readGroups);
        if (!groups)
            co_return fail(groups.error());
        QSet<QString> partlyRead;
        for (const UnlistedGroup &group : *groups) {
            const bool isOverdue = covers(group.place.queue) && group.ageMs >= blockedAfterMs;
            if (!isOverdue || group.cursors > mostCursors) {
                partlyRead.insert(group.place.queue);
                if (isOverdue)
                    unread.push_back({.place = group.place, .doubt = WaitingPartition::Doubt::NeedsWatching});
                continue;
            }
            const auto add = [place = group.place, known = *list, sinceList](const QByteArray &body, Generation) {
                return readGroupLag(body, place, known.brokerTime + sinceList.elapsed(), known.rows);
            };
            auto rows = co_await get(m_paths.group(group.place.group), add);
            if (rows)
                list->rows = std::move(*rows);
            else if (rows.error().kind != ErrorKind::NotFound)
                co_return fail(rows.error());
        }
        for (LaggingPartition &row : list->rows) {
            if (partlyRead.contains(row.place.queue))
                row.isAloneInQueue = row.isAloneInPartition = false;
        }
        co_return unread;
    }

    void merge(const std::vector<LaggingPartition> &rows, EpochMs now)
    {
        std::map<GroupPartition, LaggingCursor> previous;
        for (LaggingQueue &queue : m_queues | std::views::values)
            previous.merge(queue.cursors);
        for (const LaggingPartition &row : rows) {
            if (!covers(row.place.queue))
                continue;
            const GroupPartition key = groupPartitionOf(row.place);
            const auto known = previous.find(key);
            LaggingCursor &cursor = m_queues[row.place.queue].cursors[key];
            if (known != previous.end() && known->second.hasMessageOf(row)) {
                cursor = known->second;
                cursor.row = row;
                cursor.row.createdAt = known->second.row.createdAt;
                cursor.row.toleranceMs = known->second.row.toleranceMs;
            } else {
                cursor = {.row = row,
                          .waitingSince = now - row.ageMs,
                          .unchangedSince = now,
                          .hasProgressed = known != previous.end()};
            }
            cursor.row.zoneOffset = zoneOffset();
        }
        std::erase_if(m_queues, [](const auto &entry) { return entry.second.cursors.empty(); });
    }

    //! The history and the status are optional: not every version has them, and not every credential may read them.
    QCoro::Task<Result<void>> visit(QString name, EpochMs now)
    {
        LaggingQueue &queue = m_queues.at(name);
        queue.visitedAt = now;
        if (queue.needsHistory(now)) {
            queue.lastHour = co_await history(name, std::nullopt);
            queue.historyReadAt = now;
        }
        const auto cursors = queue.cursors | std::views::values;
        const bool needsPartitions = std::ranges::any_of(
            cursors, [&](const LaggingCursor &cursor) { return queue.mayBeRejected(cursor, now); });
        const auto needsLeaseTime = [&](const LaggingCursor &cursor) {
            return queue.leaseMs == 0 && cursor.isOverdue(now) && cursor.mayHaveConsumer(now);
        };
        QueueActivity activity;
        if (queue.lastHour && (needsPartitions || std::ranges::any_of(cursors, needsLeaseTime))) {
            auto url = m_paths.queueStatus(name);
            if (url && !needsPartitions)
                url->setQuery(u"includePartitions=false"_s);
            activity = (co_await get(url, &readActivity)).value_or(QueueActivity());
            queue.leaseMs = activity.leaseMs;
        }
        std::optional<EpochMs> oldest;
        for (const QSet<QString> groups = queue.activeGroups(now); const QString &group : groups) {
            const auto current = co_await cursorsOf(name, group);
            if (!current)
                co_return fail(current.error());
            for (LaggingCursor &cursor : cursors) {
                const Blockage &place = cursor.row.place;
                if (place.group != group)
                    continue;
                cursor.take(current->value(place.partition),
                            queue.mayBeRejected(cursor, now) ? activity.partitions.value(place.partition)
                                                             : PartitionActivity(),
                            queue.leaseMs, now);
                const auto repeats = queue.repeats(DeliveryHistory::Outcome::NotCompleted, cursor, now);
                if (repeats && cursor.heldAt && LaggingQueue::fillsHour(*repeats, cursor, now))
                    oldest = std::min(oldest.value_or(cursor.row.createdAt), cursor.row.createdAt);
            }
        }
        if (oldest && !queue.earlier)
            queue.earlier = (co_await history(name, oldest)).value_or(DeliveryHistory());
        co_return {};
    }

    QCoro::Task<std::optional<DeliveryHistory>> history(QString queue, std::optional<EpochMs> from)
    {
        if (m_lacksHistory)
            co_return std::nullopt;
        Query query{{"queue", std::move(queue)}};
        if (from)
            query.emplace_back("from", timeText(*from));
        auto found = co_await get(m_paths.route("/api/v1/analytics/queue-ops", query), &DeliveryHistory::read);
        m_lacksHistory
            = !found && (found.error().kind == ErrorKind::Forbidden || found.error().kind == ErrorKind::RouteMissing);
        co_return found ? std::optional(std::move(*found)) : std::nullopt;
    }

    QCoro::Task<Result<Cursors>> cursorsOf(QString queue, QString group)
    {
        const auto parse
            = [queue](const QByteArray &body, Generation generation) { return readCursors(body, queue, generation); };
        auto cursors = co_await get(m_paths.group(group), parse);
        if (!cursors && cursors.error().kind == ErrorKind::NotFound)
            co_return Cursors();
        co_return cursors;
    }

    //! The list of the partition's messages from the cursor on, newest first. It ends with the minute of \a to.
    [[nodiscard]] QUrl waitingList(const LaggingPartition &row, qint64 offset, qint64 limit,
                                   std::optional<EpochMs> to = std::nullopt) const
    {
        Query query{{"queue", row.isFiltered ? hiddenQueue(row.place.queue, row.place.group) : row.place.queue},
                    {"partition", row.place.partition},
                    {"from", timeText(row.createdAt - row.toleranceMs)},
                    {"offset", QString::number(offset)},
                    {"limit", QString::number(limit)}};
        if (to)
            query.emplace_back("to", timeText(*to));
        return m_paths.route("/api/v1/messages", query);
    }

    /*! The page that begins after the \a newer last messages. Where the broker refuses such an offset, this searches
       for a minute at which the list can end instead. Empty if one minute has too many messages. */
    QCoro::Task<Result<std::optional<QUrl>>> pageAfter(LaggingPartition row, qint64 newer, qint64 limit)
    {
        constexpr EpochMs minuteMs = 60'000;
        if (newer <= mostMessagesOffset || !m_link || !isAtLeast27(m_link->info()))
            co_return std::optional(waitingList(row, newer, limit));
        const auto newest = co_await get(waitingList(row, 0, 1), &readNewestMessage);
        if (!newest)
            co_return fail(newest.error());
        qint64 low = (row.createdAt - row.toleranceMs) / minuteMs;
        qint64 high = newest->createdAt / minuteMs;
        for (qint64 minute = low; low <= high; minute = low + (high - low) / 2) {
            const auto last = co_await get(waitingList(row, 0, 1, minute * minuteMs), &readNewestMessage);
            if (!last)
                co_return fail(last.error());
            const qint64 offset = last->offset - (newest->offset - newer);
            if (offset < 0)
                low = minute + 1;
            else if (offset > mostMessagesOffset)
                high = minute - 1;
            else
                co_return std::optional(waitingList(row, offset, limit, minute * minuteMs));
        }
        co_return std::optional<QUrl>();
    }

    //! A read-only credential cannot get a cursor's offset, so this counts back from the partition's end by the lag.
    QCoro::Task<Result<BlockingMessage>> firstWaiting(LaggingCursor cursor, qint64 skip)
    {
        constexpr qint64 pageRows = 100;
        const Blockage &place = cursor.row.place;
        const auto before = co_await cursorsOf(place.queue, place.group);
        if (!before)
            co_return fail(before.error());
        const qint64 lag = before->value(place.partition).lag;
        const auto url = co_await pageAfter(cursor.row, std::max<qint64>(0, lag - 1 - skip), skip + pageRows);
        if (!url)
            co_return fail(url.error());
        if (!*url)
            co_return BlockingMessage(std::unexpect, NoBlockingMessage::NotListed);
        const auto page = co_await get(*url, [](const QByteArray &body, Generation generation) {
            return Result<std::pair<QByteArray, Generation>>(std::in_place, body, generation);
        });
        if (!page)
            co_return fail(page.error());
        const auto after = co_await cursorsOf(place.queue, place.group);
        if (!after)
            co_return fail(after.error());
        const Cursor current = after->value(place.partition);
        if (current.consumed != cursor.consumed || current.lag < place.waiting)
            co_return BlockingMessage(std::unexpect, NoBlockingMessage::Passed);
        if (skip >= lag)
            co_return BlockingMessage(std::unexpect, NoBlockingMessage::EndOfPartition);
        const qint64 pushed = current.lag - lag;
        if (pushed >= pageRows - 1)
            co_return BlockingMessage(std::unexpect, NoBlockingMessage::Ambiguous);
        const auto pick = [generation = page->second, row = cursor.row, pushed, skip](const QByteArray &body) {
            auto found = readFirstWaiting(body, generation, row.createdAt, pushed, skip, row.toleranceMs);
            if (found && *found)
                (*found)->address.queue = row.place.queue; // not that of a filtered group
            return found;
        };
        co_return co_await onWorker(pick, page->first);
    }

    //! An empty \a url is a name that this version cannot address.
    template <typename Parse>
    QCoro::Task<std::invoke_result_t<Parse, QByteArray, Generation>> get(std::optional<QUrl> url, Parse parse)
    {
        if (!QueenLink::isOpen(m_link))
            co_return fail(closedError());
        if (!url)
            co_return fail({.kind = ErrorKind::NotFound});
        const HttpRequest request{.url = std::move(*url)};
        co_return co_await m_link->get(std::nullopt, request, std::move(parse));
    }

    [[nodiscard]] EpochMs zoneOffset() const { return m_link ? m_link->zoneOffset() : 0; }

    [[nodiscard]] QString timeText(EpochMs time) const
    {
        return QDateTime::fromMSecsSinceEpoch(time - zoneOffset(), QTimeZone::UTC).toString(Qt::ISODateWithMs);
    }

    QPointer<QueenLink> m_link;
    Paths m_paths;
    std::map<QString, LaggingQueue> m_queues;
    bool m_lacksHistory = false;
};

} // namespace

std::shared_ptr<BlockageProbe> makeBlockageProbe(QueenLink *link)
{
    return std::make_shared<QueenBlockages>(link);
}

} // namespace dlo::queen
