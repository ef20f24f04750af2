// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenprogressreader.h"

#include "base/core/job.h"
#include "brokers/queen/queencounts.h"
#include "brokers/queen/queenfailurefinder.h"
#include "brokers/queen/queenlists.h"

#include <QDateTime>
#include <QTimeZone>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::queen {

namespace {

constexpr std::chrono::seconds baselineTimeout = 10s;
constexpr std::chrono::seconds sampleTimeout = 30s;
constexpr std::size_t mostBaselineGroups = 16; //!< unless more are planned
constexpr qint64 manyPartitions = 500;
constexpr EpochMs longestIdleMs = 60'000;

template <typename Parse, typename Parsed = std::invoke_result_t<Parse, QByteArray, Generation>>
QCoro::Task<Parsed> getIfOpen(QPointer<QueenLink> link, std::optional<QUrl> url, std::chrono::seconds timeout,
                              Parse parse, std::function<bool(typename Parsed::value_type &)> acceptsPart = {})
{
    if (!QueenLink::isOpen(link))
        co_return fail(closedError());
    if (!url)
        co_return fail({.kind = ErrorKind::RouteMissing});
    const HttpRequest request{.url = *url, .timeout = timeout};
    co_return co_await link->get(std::nullopt, request, std::move(parse), std::move(acceptsPart));
}

//! Asking again would not help.
bool isUnreadable(const Error &error)
{
    using enum ErrorKind;
    return std::ranges::contains(std::array{Forbidden, NotFound, RouteMissing, TooLarge}, error.kind);
}

//! Any other group reads a hidden queue or a reading queue, which has other counts and offsets.
bool readsWhole(const ConsumerGroup &group, const QString &queue)
{
    return group.filter.isEmpty() && group.queue == queue;
}

bool hasComparableOffsets(const ConsumerGroup &group, const QString &queue)
{
    return readsWhole(group, queue) && !group.conflates;
}

using CopiesOfGroups = QMap<QString, QHash<QString, qsizetype>>;

//! Each group must consume the copies of what it failed. Copies that failed elsewhere are for all groups.
std::expected<CopiesOfGroups, ConsumerProgress> copiesOfGroups(const DestinationCopies &copies,
                                                               const QMap<QString, ConsumerGroup> &readers)
{
    ConsumerProgress missing{.status = ConsumerProgress::Status::NoGroup, .queue = copies.queue};
    CopiesOfGroups required;
    for (const auto &[failed, counts] : copies.partitionsOfGroup.asKeyValueRange()) {
        const bool isReader = readers.contains(failed);
        if (!isReader && copies.failedHere && !failed.isEmpty() && failed != u"__timer__") {
            missing.group = failed;
            return std::unexpected(missing);
        }
        for (const ConsumerGroup &group : readers) {
            if (isReader ? group.name != failed : !readsWhole(group, copies.queue))
                continue;
            auto &own = required[group.name];
            for (const auto &[partition, count] : counts.asKeyValueRange())
                own.insert(partition, std::max(own.value(partition), count)); // one copy may be for several groups
        }
    }
    if (required.isEmpty())
        return std::unexpected(missing);
    return required;
}

//! \a copies: by partition. One that the group has never read has no cursor.
ConsumerBacklog backlogIn(const Cursors &cursors, const QHash<QString, qsizetype> &copies, bool areSent)
{
    ConsumerBacklog found;
    qint64 consumed = 0;
    bool isIdle = false;
    for (const auto &[partition, count] : copies.asKeyValueRange()) {
        const Cursor cursor = cursors.value(partition, {.lag = areSent ? count : 0});
        found.messages += cursor.lag;
        consumed += cursor.consumed.value_or(0);
        isIdle = isIdle || (cursor.lag > 0 && cursor.ageMs > longestIdleMs);
    }
    found.consumed = consumed;
    if (isIdle && std::ranges::none_of(cursors, &Cursor::isLeased))
        found.status = ConsumerProgress::Status::NoConsumer;
    return found;
}

} // namespace

QueenProgressReader::QueenProgressReader(QueenLink *link, const BrokerClock &clock)
    : m_link(link)
    , m_paths(link->paths())
    , m_generation(link->generation())
    , m_filing(FilingEvidence(link, clock))
{ }

QCoro::Task<Result<Cursors>> QueenProgressReader::fetchCursors(QString queue, QString group,
                                                               std::chrono::seconds timeout)
{
    const auto parse
        = [queue](const QByteArray &body, Generation generation) { return readCursors(body, queue, generation); };
    auto cursors = co_await getIfOpen(m_link, m_paths.group(group), timeout, parse, &hasCursors);
    if (!cursors && cursors.error().kind == ErrorKind::NotFound)
        cursors = Cursors();
    co_return cursors;
}

QCoro::Task<Result<Offsets>> QueenProgressReader::fetchPositions(ConsumerGroup group, QStringList partitions)
{
    constexpr qsizetype perRequest = 10'000;
    Offsets positions;
    for (qsizetype first = 0; first == 0 || first < partitions.size(); first += perRequest) {
        if (!QueenLink::isOpen(m_link))
            co_return fail(closedError());
        const HttpRequest request
            = m_link->readRequest("/api/v1/consumer-groups/positions",
                                  writePositions(group.queue, group.name, partitions.mid(first, perRequest)));
        const auto read = co_await m_link->get(std::nullopt, request, &readPositions);
        if (!read)
            co_return fail(read.error());
        positions.insert(*read);
    }
    co_return positions;
}

QCoro::Task<bool> QueenProgressReader::followsOffsets(QString queue)
{
    QueueReading &reading = m_queues[queue];
    const auto wide = std::ranges::find_if(std::as_const(reading.groups),
                                           [](const ConsumerGroup &group) { return group.members >= manyPartitions; });
    if (reading.isFollowed || m_generation != Generation::Raft || wide == reading.groups.cend())
        co_return bool(reading.isFollowed);
    // Reading positions takes the permission to write.
    if (!co_await fetchPositions(*wide, {}))
        co_return false;
    if (!co_await readStorageOf(queue, false))
        co_return false;
    reading.isFollowed = m_link && reading.storage->lifetimeSeconds;
    if (reading.isFollowed)
        m_link->receipts().follow(queue);
    co_return bool(reading.isFollowed);
}

QMap<QString, Offsets> QueenProgressReader::receiptsSince(EpochMs time) const
{
    return m_link ? m_link->receipts().endsSince(time) : QMap<QString, Offsets>();
}

QCoro::Task<QJsonObject> QueenProgressReader::baseline(DestinationCopies planned, EpochMs /*now*/)
{
    auto counting = m_filing.baseline();
    QJsonObject all = co_await baselineOfGroups(std::move(planned));
    const QJsonObject filing = co_await counting;
    for (const QString &member : filing.keys())
        all.insert(member, filing[member]);
    co_return all;
}

QCoro::Task<QJsonObject> QueenProgressReader::baselineOfGroups(DestinationCopies planned)
{
    std::map<QString, QCoro::Task<Result<Cursors>>> reads;
    QMap<QString, ConsumerGroup> &readers = m_queues[planned.queue].groups;
    bool hasOffsets = false;
    const auto start = [&](const QString &group) {
        if (!group.isEmpty() && !reads.contains(group)
            && !(hasOffsets && hasComparableOffsets(readers.value(group), planned.queue)))
            reads.emplace(group, fetchCursors(planned.queue, group, baselineTimeout));
    };
    if (m_generation != Generation::Raft) // they need not wait for the list
        std::ranges::for_each(planned.groups, start);
    auto listing = getIfOpen(m_link, m_paths.route("/api/v1/consumer-groups"), baselineTimeout, &readGroups,
                             [](const std::vector<ConsumerGroup> &) { return true; });
    const auto listed = co_await listing;
    for (const ConsumerGroup &group : listed.value_or(std::vector<ConsumerGroup>())) {
        if (group.queue == planned.queue)
            readers.insert(group.name, group);
    }
    hasOffsets = co_await followsOffsets(planned.queue);
    std::ranges::for_each(planned.groups, start);
    for (const ConsumerGroup &group : std::as_const(readers)) { // the run may remove other groups' dead letters too
        if (reads.size() < mostBaselineGroups)
            start(group.name);
    }
    QHash<QString, Cursors> cursorsOfGroups;
    bool needsStorage = false;
    for (auto &[group, pending] : reads) {
        if (const auto cursors = co_await pending) {
            cursorsOfGroups.insert(group, *cursors);
            needsStorage = needsStorage || readers.value(group).filter.isEmpty();
        }
    }
    if (cursorsOfGroups.isEmpty())
        co_return {};
    Result<QueueStorage> storage;
    if (needsStorage && m_generation != Generation::Cpp015)
        storage = co_await getIfOpen(m_link, m_paths.queue(planned.queue), baselineTimeout, &readStorage);
    co_return co_await onWorker([planned, cursorsOfGroups, stored = storage.value_or(QueueStorage()).messages] {
        QJsonObject groups;
        for (const auto &[group, cursors] : cursorsOfGroups.asKeyValueRange())
            groups.insert(group, GroupProgress::baselineOf(planned.partitions, {cursors, stored}));
        return groups;
    });
}

QCoro::Task<Result<void>> QueenProgressReader::read(QSet<failurequeues::Route> routes)
{
    if (!QueenLink::isOpen(m_link))
        co_return fail(closedError());
    const auto groups = co_await fetchGroups(m_link);
    if (!groups)
        co_return fail(groups.error());
    m_queues.clear();
    for (const ConsumerGroup &group : *groups)
        m_queues[group.queue].groups.insert(group.name, group);
    co_return (co_await fetchReadingQueues(m_link, routes)).transform([this](const ReadingQueues &readers) {
        m_readingQueues = readers;
    });
}

QMap<QString, ConsumerGroup> QueenProgressReader::readersOf(const DestinationCopies &copies)
{
    QMap<QString, ConsumerGroup> readers = m_queues[copies.queue].groups;
    // The dead letters of a reading queue return to it through its source.
    for (const QString &origin : copies.origins) {
        if (origin == copies.queue || !upstreamOf(m_readingQueues, origin).contains(copies.queue))
            continue;
        for (const ConsumerGroup &group : std::as_const(m_queues[origin].groups)) {
            if (copies.groups.contains(group.name))
                readers.insert(group.name, group);
        }
    }
    return readers;
}

QCoro::Task<Result<void>> QueenProgressReader::readStorageOf(QString name, bool withPartitions)
{
    QueueReading &queue = m_queues[name];
    if (queue.hasPartitions || (queue.storage && !withPartitions))
        co_return {};
    const auto url = withPartitions ? m_paths.queue(name) : m_paths.queueSummary(name);
    const auto storage = co_await getIfOpen(m_link, url, sampleTimeout, &readStorage);
    if (!storage && !isUnreadable(storage.error()))
        co_return fail(storage.error());
    queue.storage = storage.value_or(QueueStorage());
    queue.hasPartitions = withPartitions;
    co_return {};
}

QCoro::Task<Result<void>> QueenProgressReader::readSample(QString destination, ConsumerGroup group)
{
    const auto stored = co_await readStorageOf(destination, readsWhole(group, destination));
    if (!stored || m_queues[group.queue].cursors.contains(group.name))
        co_return stored;
    const auto cursors = co_await fetchCursors(group.queue, group.name, sampleTimeout);
    if (cursors)
        m_queues[group.queue].cursors.insert(group.name, *cursors);
    else if (cursors.error().kind != ErrorKind::RouteMissing)
        co_return fail(cursors.error());
    co_return {};
}

QCoro::Task<Result<std::optional<ConsumerBacklog>>> QueenProgressReader::backlogByOffsets(
    const DestinationCopies *copies, ConsumerGroup group, QHash<QString, qsizetype> counts, Offsets ends)
{
    const QStringList partitions = counts.keys();
    if (!hasComparableOffsets(group, copies->queue)
        || !std::ranges::all_of(partitions, [&ends](const QString &name) { return ends.contains(name); }))
        co_return std::nullopt;
    const auto positions = co_await fetchPositions(group, partitions);
    if (!positions && isUnreadable(positions.error()))
        co_return std::nullopt;
    if (!positions)
        co_return fail(positions.error());
    ConsumerBacklog found;
    qint64 consumed = 0;
    for (const auto &[partition, count] : counts.asKeyValueRange()) {
        const qint64 end = ends.value(partition);
        const qint64 next = std::min(end, positions->value(partition, end - count));
        found.messages += end - next;
        consumed += next;
    }
    found.consumed = consumed;
    co_return found;
}

QCoro::Task<Result<ConsumerProgress>> QueenProgressReader::progressOf(const DestinationCopies *copies,
                                                                      ProgressHistory *history, EpochMs now)
{
    using enum ConsumerProgress::Status;
    const QueueReading &queue = m_queues[copies->queue];
    const auto readers = readersOf(*copies);
    const auto required = copiesOfGroups(*copies, readers);
    if (!required)
        co_return required.error();
    ConsumerProgress slowest;
    for (const auto &[group, counts] : required->asKeyValueRange()) {
        auto progress = co_await progressOfGroup(copies, readers.value(group), counts, history, now);
        if (!progress)
            co_return progress;
        progress->queue = readers.value(group).queue;
        progress->group = group;
        slowest.combine(*progress);
    }
    const EpochMs dueAt = copies->lastSentAt + queue.storage->delayMs + copies->retryTimeMs.value_or(0);
    if ((slowest.status == Backlog || slowest.status == InFlight) && dueAt > std::max(now, copies->lastSentAt))
        slowest.until = std::max(dueAt, slowest.until.value_or(0));
    co_return co_await m_filing.qualify(slowest, copies, history, now);
}

QCoro::Task<Result<ConsumerProgress>> QueenProgressReader::progressOfGroup(const DestinationCopies *copies,
                                                                           ConsumerGroup group,
                                                                           QHash<QString, qsizetype> counts,
                                                                           ProgressHistory *history, EpochMs now)
{
    const QJsonObject receipts = std::as_const(history->baseline)[ProgressHistory::receiptsMember].toObject();
    if (receipts.isEmpty())
        co_return co_await progressByCounters(copies, group, counts, history, now);
    if (const auto stored = co_await readStorageOf(copies->queue, false); !stored)
        co_return fail(stored.error());
    // A position also moves past messages that have expired.
    const auto lifetime = m_queues[copies->queue].storage->lifetimeSeconds;
    Offsets ends;
    if (lifetime == 0 || lifetime > (now - copies->firstSentAt) / 1000) {
        for (auto each = receipts.begin(); each != receipts.end(); ++each)
            ends.insert(each.key(), each->toInteger());
    }
    const auto left = co_await backlogByOffsets(copies, group, counts, ends);
    if (!left)
        co_return fail(left.error());
    if (!*left)
        co_return co_await progressByCounters(copies, group, counts, history, now);
    if ((*left)->messages == 0)
        co_return ConsumerProgress();
    co_return ConsumerProgress{.status = ConsumerProgress::Status::Backlog, .ahead = (*left)->messages};
}

QCoro::Task<Result<ConsumerProgress>> QueenProgressReader::progressByCounters(const DestinationCopies *copies,
                                                                              ConsumerGroup group,
                                                                              QHash<QString, qsizetype> counts,
                                                                              ProgressHistory *history, EpochMs now)
{
    if (const auto sampled = co_await readSample(copies->queue, group); !sampled)
        co_return fail(sampled.error());
    if (!m_queues[group.queue].cursors.contains(group.name))
        co_return ConsumerProgress{.status = ConsumerProgress::Status::NoCounts};
    const GroupCopies own{counts, copies->firstSentAt, copies->lastSentAt, group.conflates};
    GroupSample sample{.cursors = m_queues[group.queue].cursors.value(group.name)};
    if (readsWhole(group, copies->queue))
        sample.stored = m_queues[copies->queue].storage->messages;
    const QJsonObject baseline = group.queue == copies->queue ? history->baseline : QJsonObject();
    GroupProgress progress
        = co_await onWorker([own, sample, now, baseline, name = group.name, earlier = history->samples] {
              GroupProgress updated(own, baseline[name].toArray(), earlier[name].toArray());
              updated.update(sample, now);
              return updated;
          });
    if (progress.needsExpiry()) {
        const auto expiry = co_await expiryOf(copies);
        if (!expiry)
            co_return fail(expiry.error());
        progress.applyExpiry(*expiry);
    }
    const QJsonArray state = co_await onWorker([progress] { return progress.toJson(); });
    history->samples.insert(group.name, state);
    co_return progress.result();
}

QCoro::Task<Result<CopyExpiry>> QueenProgressReader::expiryOf(const DestinationCopies *copies)
{
    if (m_queues[copies->queue].storage->lifetimeSeconds == 0)
        co_return CopyExpiry::RuledOut;
    if (const auto stored = co_await readStorageOf(copies->queue, true); !stored)
        co_return fail(stored.error());
    const QueueStorage &storage = *m_queues[copies->queue].storage;
    const auto lookUp = [&](const auto &copy) {
        const DeadLetter message{.transactionId = copy.transactionId,
                                 .address = {.partitionId = storage.partitionIds.value(copy.partition)}};
        return getIfOpen(m_link, m_paths.message(message), sampleTimeout,
                         [](const QByteArray &, Generation) { return Result<bool>(true); });
    };
    const auto first = co_await lookUp(copies->firstCopy);
    if (first)
        co_return CopyExpiry::RuledOut;
    if (!isUnreadable(first.error()))
        co_return fail(first.error());

    if (m_generation == Generation::Rust14) { // it does not report a queue's options, but why it deleted messages
        constexpr auto clockDifference = 1h;
        const QDateTime from = QDateTime::fromMSecsSinceEpoch(copies->firstSentAt, QTimeZone::UTC) - clockDifference;
        const QUrl url = m_paths.route("/api/v1/analytics/retention",
                                       {{"queue", copies->queue}, {"from", from.toString(Qt::ISODate)}});
        const auto noneExpired = co_await getIfOpen(m_link, url, sampleTimeout, &readNoneExpired);
        if (noneExpired.value_or(false))
            co_return CopyExpiry::RuledOut;
        if (!noneExpired && !isUnreadable(noneExpired.error()))
            co_return fail(noneExpired.error());
    }

    const auto last = co_await lookUp(copies->lastCopy);
    if (!last && !isUnreadable(last.error()))
        co_return fail(last.error());
    co_return !last && last.error().kind == ErrorKind::NotFound ? CopyExpiry::Possible : CopyExpiry::Unlikely;
}

QCoro::Task<Result<ProgressForecast>> QueenProgressReader::forecast(const DestinationCopies *planned)
{
    using enum ConsumerProgress::Status;
    const QueueReading &queue = m_queues[planned->queue];
    const auto readers = readersOf(*planned);
    const auto required = copiesOfGroups(*planned, readers);
    if (!required)
        co_return ProgressForecast{.outcome = required.error()};
    const bool hasOffsets = co_await followsOffsets(planned->queue);
    for (const QString &name : required->keys()) {
        const ConsumerGroup group = readers.value(name);
        if (hasOffsets && hasComparableOffsets(group, planned->queue))
            continue;
        if (const auto sampled = co_await readSample(planned->queue, group); !sampled)
            co_return fail(sampled.error());
        if (!m_queues[group.queue].cursors.contains(name))
            co_return ProgressForecast{.outcome = {.status = NoCounts, .queue = planned->queue, .group = name}};
    }
    ProgressForecast expected{.durationMs = queue.storage->delayMs};
    if (expected.durationMs > 0)
        expected.reason = tr("“%1” delays its messages").arg(planned->queue);
    for (const auto &[group, counts] : required->asKeyValueRange()) {
        if (readers.value(group).conflates && std::ranges::any_of(counts, [](qsizetype count) { return count > 1; })) {
            expected.outcome = {.status = NotConsumed, .queue = planned->queue, .group = group};
            expected.reason = tr("“%1” receives only the newest message of a partition").arg(groupDisplayName(group));
            expected.advice = tr("Redrive one message per partition at a time.");
        }
    }
    co_return expected;
}

QCoro::Task<Result<ConsumerBacklog>> QueenProgressReader::backlogOfGroup(const DestinationCopies *copies,
                                                                         ConsumerGroup group,
                                                                         QHash<QString, qsizetype> counts)
{
    const bool areSent = copies->lastSentAt > 0;
    if (co_await followsOffsets(copies->queue)) {
        if (!areSent && group.lagMs && *group.lagMs <= longestIdleMs) // it keeps up in every partition
            co_return ConsumerBacklog{.consumed = 0};
        const Offsets ends = receiptsSince(copies->firstSentAt).value(copies->queue);
        const auto left = co_await backlogByOffsets(copies, group, counts, ends);
        if (!left || *left)
            co_return left.transform([](const auto &known) { return *known; });
    }
    co_return (co_await fetchCursors(group.queue, group.name, sampleTimeout)).transform([&](const Cursors &cursors) {
        return backlogIn(cursors, counts, areSent);
    });
}

QCoro::Task<Result<ConsumerBacklog>> QueenProgressReader::backlog(const DestinationCopies *copies)
{
    if (readersOf(*copies).isEmpty()) {
        if (const auto listed = co_await read(copies->routes()); !listed)
            co_return fail(listed.error());
    }
    const auto readers = readersOf(*copies);
    const auto required = copiesOfGroups(*copies, readers);
    if (!required)
        co_return ConsumerBacklog{.status = required.error().status};
    std::optional<ConsumerBacklog> chosen;
    for (const auto &[group, counts] : required->asKeyValueRange()) {
        const auto own = co_await backlogOfGroup(copies, readers.value(group), counts);
        if (!own)
            co_return own;
        // Of another queue's groups, an idle one must not hold up the run.
        if (!chosen || (own->messages > chosen->messages) == copies->failedHere)
            chosen = *own;
    }
    co_return chosen.value_or(ConsumerBacklog());
}

} // namespace dlo::queen
