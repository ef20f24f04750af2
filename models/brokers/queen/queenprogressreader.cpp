// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenprogressreader.h"

#include "brokers/queen/queencounts.h"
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

template <typename Parse>
QCoro::Task<std::invoke_result_t<Parse, QByteArray, Generation>> getIfOpen(QPointer<QueenLink> link,
                                                                           std::optional<QUrl> url,
                                                                           std::chrono::seconds timeout, Parse parse)
{
    if (!QueenLink::isOpen(link))
        co_return fail(closedError());
    if (!url)
        co_return fail({.kind = ErrorKind::RouteMissing});
    const HttpRequest request{.url = *url, .timeout = timeout};
    co_return co_await link->get(std::nullopt, request, std::move(parse));
}

//! Asking again would not help.
bool isUnreadable(const Error &error)
{
    using enum ErrorKind;
    return std::ranges::contains(std::array{Forbidden, NotFound, RouteMissing, TooLarge}, error.kind);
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
            if (isReader ? group.name != failed : !group.filter.isEmpty())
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
    constexpr EpochMs longestIdleMs = 60'000;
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

QueenProgressReader::QueenProgressReader(QueenLink *link)
    : m_link(link)
    , m_paths(link->paths())
    , m_generation(link->generation())
{ }

QCoro::Task<Result<Cursors>> QueenProgressReader::fetchCursors(QString queue, QString group,
                                                               std::chrono::seconds timeout)
{
    const auto parse
        = [queue](const QByteArray &body, Generation generation) { return readCursors(body, queue, generation); };
    auto cursors = co_await getIfOpen(m_link, m_paths.group(group), timeout, parse);
    if (!cursors && cursors.error().kind == ErrorKind::NotFound)
        cursors = Cursors();
    co_return cursors;
}

QCoro::Task<QJsonObject> QueenProgressReader::baseline(DestinationCopies planned, EpochMs /*now*/)
{
    std::map<QString, QCoro::Task<Result<Cursors>>> reads;
    const auto start = [&](const QString &group) {
        if (!group.isEmpty() && !reads.contains(group))
            reads.emplace(group, fetchCursors(planned.queue, group, baselineTimeout));
    };
    std::ranges::for_each(planned.groups, start);
    // The run may remove other groups' dead letters too.
    const auto listed
        = co_await getIfOpen(m_link, m_paths.route("/api/v1/consumer-groups"), baselineTimeout, &readGroups);
    for (const ConsumerGroup &group : listed.value_or(std::vector<ConsumerGroup>())) {
        if (group.queue == planned.queue && reads.size() < mostBaselineGroups)
            start(group.name);
    }
    QHash<QString, Cursors> cursorsOfGroups;
    for (auto &[group, pending] : reads) {
        if (const auto cursors = co_await pending)
            cursorsOfGroups.insert(group, *cursors);
    }
    if (cursorsOfGroups.isEmpty())
        co_return {};
    Result<QueueStorage> storage;
    if (m_generation != Generation::Cpp015)
        storage = co_await getIfOpen(m_link, m_paths.queue(planned.queue), baselineTimeout, &readStorage);
    auto writing = QtConcurrent::run([planned, cursorsOfGroups, stored = storage.value_or(QueueStorage()).messages] {
        QJsonObject groups;
        for (const auto &[group, cursors] : cursorsOfGroups.asKeyValueRange())
            groups.insert(group, GroupProgress::baselineOf(planned.partitions, {cursors, stored}));
        return groups;
    });
    co_return co_await qCoro(writing).takeResult();
}

QCoro::Task<Result<void>> QueenProgressReader::read(QSet<failurequeues::Route> /*routes*/)
{
    if (!QueenLink::isOpen(m_link))
        co_return fail(closedError());
    const auto groups = co_await fetchGroups(m_link);
    if (!groups)
        co_return fail(groups.error());
    m_queues.clear();
    for (const ConsumerGroup &group : *groups)
        m_queues[group.queue].groups.insert(group.name, group);
    co_return {};
}

QCoro::Task<Result<void>> QueenProgressReader::readQueue(QString name, QStringList groups)
{
    QueueReading &queue = m_queues[name];
    if (!queue.storage) {
        const auto storage = co_await getIfOpen(m_link, m_paths.queue(name), sampleTimeout, &readStorage);
        if (!storage && !isUnreadable(storage.error()))
            co_return fail(storage.error());
        queue.storage = storage.value_or(QueueStorage());
    }
    for (const QString &group : std::as_const(groups)) {
        if (queue.cursors.contains(group))
            continue;
        const auto cursors = co_await fetchCursors(name, group, sampleTimeout);
        if (cursors)
            queue.cursors.insert(group, *cursors);
        else if (cursors.error().kind != ErrorKind::RouteMissing)
            co_return fail(cursors.error());
    }
    co_return {};
}

QCoro::Task<Result<ConsumerProgress>> QueenProgressReader::progressOf(const DestinationCopies *copies,
                                                                      ProgressHistory *history, EpochMs now)
{
    using enum ConsumerProgress::Status;
    const QueueReading &queue = m_queues[copies->queue];
    const auto required = copiesOfGroups(*copies, queue.groups);
    if (!required)
        co_return required.error();
    if (const auto sampled = co_await readQueue(copies->queue, required->keys()); !sampled)
        co_return fail(sampled.error());
    ConsumerProgress slowest;
    for (const auto &[group, counts] : required->asKeyValueRange()) {
        Result<ConsumerProgress> progress = ConsumerProgress{.status = NoCounts};
        if (queue.cursors.contains(group))
            progress = co_await progressOfGroup(copies, queue.groups.value(group), counts, history, now);
        if (!progress)
            co_return progress;
        progress->queue = copies->queue;
        progress->group = group;
        slowest.combine(*progress);
    }
    const EpochMs dueAt = copies->lastSentAt + queue.storage->delayMs + copies->retryTimeMs.value_or(0);
    if ((slowest.status == Backlog || slowest.status == InFlight) && dueAt > std::max(now, copies->lastSentAt))
        slowest.until = std::max(dueAt, slowest.until.value_or(0));
    co_return slowest;
}

QCoro::Task<Result<ConsumerProgress>> QueenProgressReader::progressOfGroup(const DestinationCopies *copies,
                                                                           ConsumerGroup group,
                                                                           QHash<QString, qsizetype> counts,
                                                                           ProgressHistory *history, EpochMs now)
{
    const QueueReading &queue = m_queues[copies->queue];
    const GroupCopies own{counts, copies->firstSentAt, copies->lastSentAt, group.conflates};
    GroupSample sample{.cursors = queue.cursors.value(group.name)};
    if (group.filter.isEmpty()) // a filtered group reads a hidden queue
        sample.stored = queue.storage->messages;
    auto updating = QtConcurrent::run([own, sample, now, name = group.name, earlier = *history] {
        GroupProgress updated(own, earlier.baseline[name].toArray(), earlier.samples[name].toArray());
        updated.update(sample, now);
        return updated;
    });
    GroupProgress progress = co_await qCoro(updating).takeResult();
    if (progress.needsExpiry()) {
        const auto expiry = co_await expiryOf(copies);
        if (!expiry)
            co_return fail(expiry.error());
        progress.applyExpiry(*expiry);
    }
    auto writing = QtConcurrent::run([progress] { return progress.toJson(); });
    const QJsonArray state = co_await qCoro(writing).takeResult();
    history->samples.insert(group.name, state);
    co_return progress.result();
}

QCoro::Task<Result<CopyExpiry>> QueenProgressReader::expiryOf(const DestinationCopies *copies)
{
    const QueueStorage &storage = *m_queues[copies->queue].storage;
    if (storage.expires == false)
        co_return CopyExpiry::RuledOut;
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
    const auto required = copiesOfGroups(*planned, queue.groups);
    if (!required)
        co_return ProgressForecast{.outcome = required.error()};
    if (const auto sampled = co_await readQueue(planned->queue, required->keys()); !sampled)
        co_return fail(sampled.error());
    ProgressForecast expected{.durationMs = queue.storage->delayMs};
    if (expected.durationMs > 0)
        expected.reason = tr("“%1” delays its messages").arg(planned->queue);
    for (const auto &[group, counts] : required->asKeyValueRange()) {
        if (!queue.cursors.contains(group))
            co_return ProgressForecast{.outcome = {.status = NoCounts, .queue = planned->queue, .group = group}};
        if (queue.groups.value(group).conflates
            && std::ranges::any_of(counts, [](qsizetype count) { return count > 1; })) {
            expected.outcome = {.status = NotConsumed, .queue = planned->queue, .group = group};
            expected.reason = tr("“%1” receives only the newest message of a partition").arg(groupDisplayName(group));
            expected.advice = tr("Redrive one message per partition at a time.");
        }
    }
    co_return expected;
}

QCoro::Task<Result<ConsumerBacklog>> QueenProgressReader::backlog(const DestinationCopies *copies)
{
    if (m_queues[copies->queue].groups.isEmpty()) {
        if (const auto listed = co_await read({}); !listed)
            co_return fail(listed.error());
    }
    const auto required = copiesOfGroups(*copies, m_queues[copies->queue].groups);
    if (!required)
        co_return ConsumerBacklog{.status = required.error().status};
    std::optional<ConsumerBacklog> chosen;
    for (const auto &[group, counts] : required->asKeyValueRange()) {
        const auto cursors = co_await fetchCursors(copies->queue, group, sampleTimeout);
        if (!cursors)
            co_return fail(cursors.error());
        const ConsumerBacklog own = backlogIn(*cursors, counts, copies->lastSentAt > 0);
        // Of another queue's groups, an idle one must not hold up the run.
        if (!chosen || (own.messages > chosen->messages) == copies->failedHere)
            chosen = own;
    }
    co_return chosen.value_or(ConsumerBacklog());
}

} // namespace dlo::queen
