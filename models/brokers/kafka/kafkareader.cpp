// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkareader.h"

#include "base/core/job.h"
#include "brokers/kafka/inbatches.h"
#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/partitioncursor.h"
#include "brokers/kafka/sourcecomparison.h"
#include "brokers/kafka/topicposition.h"

#include <algorithm>
#include <deque>
#include <limits>
#include <queue>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

constexpr qint64 readerMiB = qint64(1024) * 1024;
constexpr qint64 firstWindowOffsets = 400; //!< of all partitions together, like the next
constexpr qint64 expectedWindowOffsets = 24'000;
constexpr qint64 allWindowsBytes = 96 * readerMiB; //!< large, because each window ends with wasted prefetch
// Many searches run at once, so each holds one small window. None needs an early first page.
constexpr qint64 firstSearchOffsets = 2000;
constexpr qint64 searchWindowsBytes = 8 * readerMiB;
constexpr size_t lettersInPage = 2000;
constexpr qint64 payloadBytesInPage = 16 * readerMiB;

//! \a log, narrowed to the offsets that can have timestamps in \a wanted.
QCoro::Task<Result<std::vector<OffsetRange>>> offsetsInTime(std::shared_ptr<Transport> transport, TopicLog log,
                                                            ReadRange wanted)
{
    std::vector<OffsetRange> ranges = log.partitions;
    // A producer's timestamps are in no order, so an old one may follow any offset.
    const bool isOrdered = usesAppendTime(log.config);
    for (const bool isBegin : {true, false}) {
        const auto time = isBegin ? wanted.since : wanted.until;
        if (!time || *time <= 0 || (!isBegin && !isOrdered))
            continue;
        const auto offsets = co_await transport->offsetsAt(log.topic.name, *time);
        if (!offsets)
            co_return fail(offsets.error());
        for (size_t at = 0; at < std::min(ranges.size(), offsets->size()); ++at) {
            OffsetRange &range = ranges[at];
            const qint64 found = (*offsets)[at];
            (isBegin ? range.begin : range.end)
                = found < 0 ? range.end : std::min(std::max(found, range.begin), range.end);
        }
    }
    co_return ranges;
}

//! Without the topic's ID, the text could be another kind of ID.
void narrowToRow(std::vector<OffsetRange> &ranges, const QString &rowId, const TopicRef &topic)
{
    const auto row = RowId::parse(rowId);
    if (!row || topic.id.isEmpty() || row->topicId != topic.id)
        return;
    std::erase_if(ranges, [&row](const OffsetRange &range) { return range.partition != row->partition; });
    for (OffsetRange &range : ranges)
        range = {range.partition, std::max(range.begin, row->offset), std::min(range.end, row->offset + 1)};
}

std::vector<OffsetRanges> wantedOffsets(const std::vector<OffsetRange> &ranges, StateFilter states,
                                        const TopicMarks &marks, const TopicCensus &census)
{
    std::vector<OffsetRanges> wanted;
    for (const OffsetRange &range : ranges) {
        if (range.begin >= range.end)
            continue;
        OffsetRanges offsets = states == StateFilter::Open ? census.candidates(range, marks)
            : states == StateFilter::Handled               ? handledRanges(range, marks)
                                                           : OffsetRanges{range};
        if (!offsets.isEmpty())
            wanted.push_back(std::move(offsets));
    }
    return wanted;
}

//! Merges the partitions of all its topics by timestamp. Within a partition, the order is by offset.
class KafkaReader final : public LetterReader
{
public:
    KafkaReader(std::shared_ptr<KafkaConnection> connection, LetterQuery query, ReadAhead ahead, TopicLister lister)
        : m_connection(std::move(connection))
        , m_query(std::move(query))
        , m_ahead(m_query.prefilter ? ReadAhead::None : ahead)
        , m_lister(std::move(lister))
    { }

private:
    struct Topic
    {
        TopicLog log = {};
        std::map<int, PartitionCursor> cursors = {};
        bool isProbed = false; //!< the first window guesses the record size, so it gives up sooner
    };
    struct Pending
    {
        size_t topic;
        std::vector<OffsetRange> ranges;
        QCoro::Task<Result<LetterWindow>> window;
    };

    QCoro::Task<Result<LetterPage>> fetch() override
    {
        auto page = co_await nextPage();
        while (page && page->next && page->packed->empty() && m_query.group) // all were of other groups
            page = co_await nextPage();
        co_return page;
    }

    QCoro::Task<Result<LetterPage>> nextPage()
    {
        if (m_connection->isClosed())
            co_return fail(closedError());
        if (!m_isOpen) {
            if (const auto opened = co_await open(); !opened)
                co_return fail(opened.error());
        }
        while (anyTopic(&PartitionCursor::isStarved) || (!m_pending.empty() && m_pending.front().window.isReady())) {
            if (const auto taken = co_await takeWindow(); !taken)
                co_return fail(taken.error());
        }
        if (m_connection->isClosed())
            co_return fail(closedError());
        LetterPage page{.packed = std::make_shared<std::vector<LetterEntry>>(merge())};
        if (m_query.group && !m_query.group->isEmpty())
            std::erase_if(*page.packed,
                          [this](const LetterEntry &entry) { return entry.failedGroup() != m_query.group; });
        m_delivered += std::ssize(*page.packed);
        if (anyTopic(&PartitionCursor::hasLetter) || anyTopic(&PartitionCursor::isStarved)) {
            page.next = LetterCursor();
            page.report.position = m_query.expected > 0 ? position() : nullptr;
            prefetch();
            co_return page;
        }
        page.total = m_delivered;
        page.report.position = position();
        page.report.expired = m_expired;
        page.report.hasProducerTimes
            = std::ranges::any_of(m_topics, [](const Topic &topic) { return !usesAppendTime(topic.log.config); });
        if (m_unstable > 0) {
            page.unseen = m_unstable;
            page.report.unseenReason = UnseenReason::OpenTransaction;
        }
        co_return page;
    }

    QCoro::Task<Result<QStringList>> topicNames()
    {
        if (m_query.queue)
            co_return QStringList{*m_query.queue};
        co_return co_await m_lister();
    }

    //! Fixes the offsets to read. Changes nothing if it fails.
    QCoro::Task<Result<void>> open()
    {
        const auto names = co_await topicNames();
        if (!names)
            co_return fail(names.error());
        std::vector<Topic> topics;
        std::vector<std::pair<size_t, OffsetRanges>> partitions;
        qint64 unstable = 0;
        auto logs = co_await openLogs(m_connection, *names, Freshness::Cached);
        if (m_query.range.states != StateFilter::Handled) {
            const auto limit = m_query.onlyRow.isEmpty() && m_query.expected == 0 ? m_connection->transactions.listLimit
                                                                                  : std::chrono::milliseconds(0);
            logs = co_await inBatches<Result<TopicLog>>(std::move(logs),
                                                        std::bind_front(&awaitTransactions, m_connection, limit));
        }
        for (auto &log : logs) {
            if (!log && !m_query.queue && log.error().kind == ErrorKind::NotFound)
                continue; // deleted since it was listed
            if (!log)
                co_return fail(log.error());
            auto ranges = co_await offsetsInTime(m_connection->transport, *log, m_query.range);
            if (!ranges)
                co_return fail(ranges.error());
            narrowToRow(*ranges, m_query.onlyRow, log->topic);
            const auto covered = co_await TopicPosition::endsOf(m_connection, m_query.after, *log);
            m_continuesEarlier = covered.has_value();
            for (OffsetRange &range : *ranges)
                range.begin = std::max(range.begin, covered ? covered->value(range.partition) : 0);
            unstable += log->unstable;
            const TopicCensus census = m_connection->census.value(log->topic.name);
            auto wanted = co_await onWorker(wantedOffsets, *ranges, m_query.range.states, log->marks, census);
            for (OffsetRanges &offsets : wanted)
                partitions.emplace_back(topics.size(), std::move(offsets));
            topics.push_back({.log = *std::move(log)});
        }
        m_windowBytes = std::max((m_query.prefilter ? searchWindowsBytes : allWindowsBytes)
                                     / std::max<qint64>(std::ssize(partitions), 1),
                                 readerMiB);
        const qint64 firstWindow = firstWindowOf(partitions);
        for (auto &[topic, offsets] : partitions) {
            const int partition = offsets.constFirst().partition;
            topics[topic].cursors.try_emplace(partition, std::move(offsets), firstWindow, m_windowBytes);
        }

        m_topics = std::move(topics);
        m_unstable = unstable;
        m_isOpen = true;
        co_return {};
    }

    //! In offsets of one partition. Each further window downloads the beginning of the one before it again.
    [[nodiscard]] qint64 firstWindowOf(const std::vector<std::pair<size_t, OffsetRanges>> &partitions) const
    {
        qint64 span = 0;
        for (const auto &[topic, offsets] : partitions)
            span += offsets.last().end - offsets.first().begin;
        if (m_query.expected > 0 && span <= expectedWindowOffsets)
            return expectedWindowOffsets;
        const qint64 offsets = m_query.expected > 0
            ? std::clamp(m_query.expected, firstWindowOffsets, expectedWindowOffsets)
            : m_query.prefilter ? firstSearchOffsets
                                : firstWindowOffsets;
        return std::max<qint64>(offsets / std::max<qint64>(std::ssize(partitions), 1), 8);
    }

    [[nodiscard]] std::shared_ptr<const LogPosition> position() const
    {
        if (!m_query.queue || m_topics.empty())
            return nullptr;
        const TopicLog &log = m_topics.front().log;
        return std::make_shared<TopicPosition>(log, m_connection->witness->lastSeen(log.topic),
                                               m_connection->census.value(log.topic.name), m_continuesEarlier);
    }

    //! The first topic with such a partition.
    [[nodiscard]] std::optional<size_t> anyTopic(bool (PartitionCursor::*is)() const) const
    {
        for (size_t topic = 0; topic < m_topics.size(); ++topic) {
            if (std::ranges::any_of(m_topics[topic].cursors, [is](const auto &entry) { return (entry.second.*is)(); }))
                return topic;
        }
        return std::nullopt;
    }

    //! With two windows pending, one is being fetched while the other starts or ends.
    void prefetch()
    {
        while (m_ahead == ReadAhead::Allowed && m_pending.size() < 2
               && requestWindow(anyTopic(&PartitionCursor::wantsWindow))) { }
    }

    void dropPending()
    {
        m_pending.clear();
        m_pendingOwner = std::make_shared<int>();
        for (Topic &topic : m_topics) {
            for (auto &[partition, cursor] : topic.cursors)
                cursor.forgetRequests();
        }
    }

    bool requestWindow(std::optional<size_t> topic)
    {
        if (!topic)
            return false;
        WindowRequest request{.log = m_topics[*topic].log, .wanted = m_query.range};
        bool canShrink = false;
        for (auto &[partition, cursor] : m_topics[*topic].cursors) {
            if (cursor.wantsWindow()) {
                const OffsetRange &range = request.ranges.emplace_back(cursor.requestWindow());
                canShrink = canShrink || range.end - range.begin > 1;
            }
        }
        const qint64 limit = std::exchange(m_topics[*topic].isProbed, true) ? 2 * m_windowBytes : m_windowBytes / 2;
        request.mostBytes = canShrink ? limit * std::ssize(request.ranges) : std::numeric_limits<qint64>::max();
        auto ranges = request.ranges;
        m_pending.emplace_back(*topic, std::move(ranges), readWindow(m_connection, std::move(request), m_pendingOwner));
        return true;
    }

    QCoro::Task<Result<void>> takeWindow()
    {
        if (m_pending.empty() && !requestWindow(anyTopic(&PartitionCursor::isStarved)))
            co_return {};
        if (m_delivered > 0) // the first page has the network to itself
            prefetch();
        Pending pending = std::move(m_pending.front());
        m_pending.pop_front();
        auto window = co_await std::move(pending.window);
        Topic &topic = m_topics[pending.topic];
        if (!window) {
            dropPending();
            Error error = window.error();
            if (!m_query.queue && !error.serverText.contains(topic.log.topic.name))
                error.serverText = u"%1: %2"_s.arg(topic.log.topic.name, error.serverText).left(Error::maxServerText);
            co_return fail(std::move(error));
        }
        for (const OffsetRange &range : pending.ranges) {
            PartitionCursor &cursor = topic.cursors.at(range.partition);
            if (auto &part = window->partitions[range.partition]; window->isTooLarge)
                cursor.shrinkWindow(range, part);
            else
                cursor.takeWindow(range, std::move(part));
        }
        if (window->isTooLarge)
            dropPending();
        m_expired += window->expired;
        m_unstable += window->unstable;
        co_return {};
    }

    //! Until the page is full or a partition is starved.
    std::vector<LetterEntry> merge()
    {
        std::vector<PartitionCursor *> cursors;
        std::priority_queue<std::pair<EpochMs, size_t>> newest;
        for (Topic &topic : m_topics) {
            for (auto &[partition, cursor] : topic.cursors) {
                if (cursor.hasLetter()) {
                    newest.emplace(cursor.nextTime(), cursors.size());
                    cursors.push_back(&cursor);
                }
            }
        }
        std::vector<LetterEntry> letters;
        letters.reserve(newest.empty() ? 0 : lettersInPage);
        for (qint64 bytes = 0; !newest.empty() && letters.size() < lettersInPage && bytes < payloadBytesInPage;) {
            const size_t index = newest.top().second;
            newest.pop();
            PartitionCursor &cursor = *cursors[index];
            bytes += letters.emplace_back(cursor.take()).payload().value_or(QByteArrayView()).size();
            if (cursor.isStarved())
                break;
            if (cursor.hasLetter())
                newest.emplace(cursor.nextTime(), index);
        }
        return letters;
    }

    std::shared_ptr<KafkaConnection> m_connection;
    LetterQuery m_query;
    ReadAhead m_ahead;
    TopicLister m_lister;
    bool m_isOpen = false;
    bool m_continuesEarlier = false;
    std::vector<Topic> m_topics;
    qint64 m_windowBytes = 0; //!< of one partition
    std::deque<Pending> m_pending;
    std::shared_ptr<int> m_pendingOwner = std::make_shared<int>(); //!< their fetches stop without it
    qint64 m_delivered = 0;
    qint64 m_expired = 0;
    qint64 m_unstable = 0;
};

//! Empty: the topic, the partition or the record no longer exists.
QCoro::Task<Result<std::optional<Record>>> recordAt(std::shared_ptr<Transport> transport, QString topic, int partition,
                                                    qint64 offset)
{
    const auto log = co_await transport->offsets(topic);
    if (!log && log.error().kind != ErrorKind::NotFound)
        co_return fail(log.error());
    if (!log || partition >= std::ssize(*log) || offset < (*log)[size_t(partition)].begin
        || offset >= (*log)[size_t(partition)].end)
        co_return std::nullopt;
    const auto fetch = transport->fetch(topic, {{partition, offset, offset + 1}});
    for (;;) {
        auto step = co_await fetch->next(1, readerMiB);
        if (!step)
            co_return fail(step.error());
        if (!step->records.empty())
            co_return std::move(step->records.front());
        if (step->atEnd)
            co_return std::nullopt;
    }
}

} // namespace

std::shared_ptr<LetterReader> makeReader(std::shared_ptr<KafkaConnection> connection, LetterQuery query,
                                         ReadAhead ahead, TopicLister deadLetterTopics)
{
    return std::make_shared<KafkaReader>(std::move(connection), std::move(query), ahead, std::move(deadLetterTopics));
}

QCoro::Task<Result<DeadLetter>> letterDetails(std::shared_ptr<KafkaConnection> connection, DeadLetter letter)
{
    if (connection->isClosed())
        co_return fail(closedError());
    if (letter.payload.isPresent())
        co_return letter;
    const auto id = RowId::parse(letter.rowId);
    if (!letter.bodyNotKept) { // left out of a plan or the journal
        if (!id)
            co_return fail({.kind = ErrorKind::NotFound});
        auto record = co_await recordAt(connection->transport, letter.address.queue, id->partition, id->offset);
        if (!record)
            co_return fail(record.error());
        const auto info = co_await connection->topic(letter.address.queue, Freshness::Fresh);
        if (!info)
            co_return fail(info.error());
        if (!*record || info->topic.id != id->topicId || (*record)->timestamp != letter.failedAt)
            co_return fail({.kind = ErrorKind::NotFound});
        LetterContext context{.topic = info->topic, .rules = connection->failureRules()};
        if (needsSourceComparison(**record)) {
            auto rows = co_await compareWithSources(connection->transport, std::vector(1, **record), context);
            if (!rows)
                co_return fail(rows.error());
            context.sourceRows = *std::move(rows);
        }
        DeadLetter listed = toLetter(**std::move(record), context);
        letter.payload = listed.payload;
        letter.headers = std::move(listed.headers);
        letter.bodyNotKept = listed.bodyNotKept;
        if (!letter.bodyNotKept)
            co_return letter;
    }
    // The rows may already include the original's, with the failure headers of another framework.
    DeadLetter own{.headers = letter.headers};
    std::erase_if(own.headers, [](const Header &row) { return !row.name.startsWith("__dlq.errors."_L1); });
    const auto position = FailureRules().summary(own).position;
    if (!position || !position->partition || !position->offset)
        co_return letter;
    auto original = co_await recordAt(connection->transport, position->topic, *position->partition, *position->offset);
    if (!original)
        co_return fail(original.error());
    // The headers have no topic ID. A record that is younger than its dead letter belongs to a recreated topic.
    constexpr EpochMs clockSkew = 60'000;
    if (!*original || (letter.failedAt && (*original)->timestamp.value_or(0) - clockSkew > *letter.failedAt))
        co_return letter;
    co_return withOriginal(std::move(letter), **std::move(original));
}

} // namespace dlo::kafka
