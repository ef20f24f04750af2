// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenfiling.h"

#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenletters.h"

#include <QDateTime>
#include <QTimeZone>
#include <QVersionNumber>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::queen {

// GCC 16 crashes on a coroutine that uses these types if they are in the unnamed namespace.
struct AckBucket
{
    EpochMs start = 0;
    EpochMs end = 0;
    qint64 delivered = 0;
    qint64 failed = 0;
};

//! The failed acknowledgements of the queues in which copies can fail, from the first copy on.
struct FailedAcks
{
    qint64 delivered = 0;
    qint64 unexplained = 0; //!< by dead letters
    qint64 usual = 0; //!< so many may be retries, by the minutes before
    bool showsFullBroker = false;
};

namespace {

constexpr EpochMs statisticsMinute = 60'000; //!< METRICS_FLUSH_MS by default
constexpr qint64 minutesCompared = 11;

Result<qint64> readTerm(QByteArray body, Generation /*generation*/)
{
    return JsonAnswer::read(std::move(body)).transform([](const JsonAnswer &answer) {
        return JsonMembers(answer.root()).object("raft").count("term").value_or(0);
    });
}

//! With sub-clusters, every series has a label for its group, and the node may lead another one than the queue's.
Result<UnfiledCounter> readUnfiledCounter(const QByteArray &text, Generation /*generation*/)
{
    std::optional<qint64> unfiled;
    bool isOfLeader = false;
    for (const auto lines = text.split('\n'); const QByteArray &line : lines) {
        const auto value = [&line] { return line.sliced(line.lastIndexOf(' ') + 1).toLongLong(); };
        if (line.startsWith("queen_dlq_not_filed_total{reason="))
            unfiled = unfiled.value_or(0) + value();
        else if (line.startsWith(R"(queen_consume_engine{kind="groups"})")) // only a leader holds any
            isOfLeader = value() > 0;
    }
    if (!unfiled)
        return fail(wrongMember(u"queen_dlq_not_filed_total"_s));
    return UnfiledCounter{.unfiled = *unfiled, .isOfLeader = isOfLeader};
}

Result<std::vector<AckBucket>> readAckBuckets(QByteArray body, Generation /*generation*/)
{
    return JsonList::read(std::move(body), "series").transform([](const JsonList &list) {
        const EpochMs width = boundedCount(list.members, "bucketMinutes").value_or(1) * statisticsMinute;
        std::vector<AckBucket> buckets;
        for (const JsonValue &row : list.rows) {
            JsonMembers members(row);
            const EpochMs start = members.time("bucket").value_or(0);
            const auto count = [&members](QByteArrayView key) { return boundedCount(members, key).value_or(0); };
            buckets.push_back({start, start + width,
                               std::max(count("popMessages"), count("ackSuccess") + count("ackFailed")),
                               count("ackFailed")});
        }
        return buckets;
    });
}

QString statisticsTime(EpochMs time)
{
    return QDateTime::fromMSecsSinceEpoch(time, QTimeZone::UTC).toString(Qt::ISODate);
}

//! Adds those of \a queue between \a from and \a until, by the broker's clock. A bucket has what was acknowledged in
//! the minute before it was written, which is from \a countedFrom on.
QCoro::Task<Result<void>> addFailedAcks(QPointer<QueenLink> link, QString queue, EpochMs from, EpochMs countedFrom,
                                        EpochMs until, FailedAcks *acks)
{
    constexpr qint64 mostRows = 1000;
    constexpr qint64 usualRowLimit = 100'000; // at twice as many, a queue gets no more
    if (!QueenLink::isOpen(link))
        co_return fail(closedError());
    const Query period{{"queue", queue},
                       {"from", statisticsTime(from - minutesCompared * statisticsMinute)},
                       {"to", statisticsTime(until)}};
    const HttpRequest statistics{.url = link->paths().route("/api/v1/analytics/queue-ops", period), .timeout = 30s};
    auto reading = link->get(std::nullopt, statistics, &readAckBuckets,
                             [](const std::vector<AckBucket> &own) { return !own.empty(); });
    const auto buckets = co_await reading;
    if (!buckets)
        co_return fail(buckets.error());

    qint64 failed = 0;
    std::array<qint64, minutesCompared> before{};
    for (const AckBucket &bucket : *buckets) {
        if (bucket.end > from) {
            failed += bucket.failed;
            acks->delivered += bucket.delivered;
        } else if (const auto age = size_t((from - bucket.end) / statisticsMinute); age < before.size()) {
            before.at(age) += bucket.failed;
        }
    }
    if (failed == 0)
        co_return {};
    std::ranges::sort(before);
    acks->usual += 2 * before.at(before.size() / 2) * ((until - from) / statisticsMinute + 1);

    const HttpRequest newest{.url = link->paths().letters({.queue = queue}, std::min(failed + 100, mostRows)),
                             .timeout = listTimeout};
    const auto rows = co_await link->get(std::nullopt, newest, &readLetters);
    if (!rows)
        co_return fail(rows.error());
    acks->showsFullBroker = acks->showsFullBroker || rows->total >= usualRowLimit;
    for (const DeadLetter &row : rows->letters) {
        if (row.failedAt >= countedFrom && row.failedAt <= until) {
            failed -= row.retries.value_or(0) + 1;
            acks->showsFullBroker = acks->showsFullBroker || row.bodyNotKept;
        }
    }
    acks->unexplained += std::max<qint64>(0, failed);
    co_return {};
}

} // namespace

std::optional<UnfiledCounter> UnfiledCounter::fromJson(const QJsonObject &json)
{
    if (json.isEmpty())
        return std::nullopt;
    return UnfiledCounter{json["term"_L1].toInteger(), json["unfiled"_L1].toInteger(), json["leader"_L1].toBool()};
}

QJsonObject UnfiledCounter::toJson() const
{
    return {{u"term"_s, term}, {u"unfiled"_s, unfiled}, {u"leader"_s, isOfLeader}};
}

FilingEvidence::FilingEvidence(QueenLink *link, BrokerClock clock)
    : m_link(link)
    , m_clock(std::move(clock))
    , m_isNeeded(mayLeaveUnfiled(link->info()))
    , m_writesAtHalfMinutes(QVersionNumber::fromString(link->info().version).majorVersion() >= 3)
{ }

QCoro::Task<std::optional<UnfiledCounter>> FilingEvidence::readCounter() const
{
    const QPointer link = m_link;
    if (!m_isNeeded || !QueenLink::isOpen(link) || link->info().throughProxy)
        co_return std::nullopt;
    auto health = link->get(std::nullopt, {.url = link->paths().route("/health"), .timeout = 10s}, &readTerm);
    auto metrics = link->get(std::nullopt, {.url = link->paths().route("/metrics/prometheus"), .timeout = 10s},
                             &readUnfiledCounter);
    const auto term = co_await health;
    auto counter = co_await metrics;
    if (!counter || term.value_or(0) == 0)
        co_return std::nullopt;
    counter->term = *term;
    co_return *counter;
}

std::optional<UnfiledFailures> FilingEvidence::compare(const std::optional<UnfiledCounter> &before,
                                                       const std::optional<UnfiledCounter> &after)
{
    if (!before || !after || !after->isOfLeader || before->term != after->term)
        return std::nullopt;
    if (after->unfiled == 0)
        return UnfiledFailures();
    if (!before->isOfLeader && after->unfiled <= before->unfiled) // that may have been another node
        return std::nullopt;
    const qint64 rise = after->unfiled - before->unfiled;
    return UnfiledFailures{.atMost = rise, .isBrokerFull = rise > 0};
}

EpochMs FilingEvidence::statisticsDueAt(EpochMs time) const
{
    constexpr EpochMs margin = 4000;
    constexpr EpochMs half = statisticsMinute / 2;
    if (!m_writesAtHalfMinutes || !m_clock.isKnown())
        return time + statisticsMinute + margin;
    const EpochMs minutes = (m_clock.fromLocal(time) + margin + half) / statisticsMinute;
    return m_clock.toLocal(minutes * statisticsMinute + half + margin);
}

QCoro::Task<Result<UnfiledFailures>> FilingEvidence::byStatistics(const DestinationCopies *copies, EpochMs consumedAt,
                                                                  qint64 delivered, bool isBrokerFull) const
{
    // The first bucket that can have a copy's acknowledgement, and the earliest time that it covers.
    constexpr EpochMs half = statisticsMinute / 2;
    const EpochMs lead = m_writesAtHalfMinutes && m_clock.isKnown() ? half : 0;
    const EpochMs sentAt = m_clock.fromLocal(copies->firstSentAt) - m_clock.uncertainty() - 1000;
    const EpochMs from = (sentAt + lead) / statisticsMinute * statisticsMinute;
    const EpochMs countedFrom = from - (lead > 0 ? half : statisticsMinute);
    const EpochMs until = m_clock.fromLocal(statisticsDueAt(consumedAt));

    QSet<QString> queues{copies->queue};
    if (copies->failedHere) // perhaps in a queue that reads this one
        queues += copies->origins;
    FailedAcks acks;
    const QPointer link = m_link;
    for (const QString &queue : std::as_const(queues)) {
        const auto added = co_await addFailedAcks(link, queue, from, countedFrom, until, &acks);
        if (!added && (isTransient(added.error()) || isCancelled(added)))
            co_return fail(added.error());
        if (!added)
            co_return UnfiledFailures{.atMost = copies->count, .isBrokerFull = isBrokerFull};
    }
    if (acks.delivered < delivered) // they are late, or were lost with a node
        co_return UnfiledFailures{.atMost = copies->count, .isBrokerFull = isBrokerFull};

    // The dead letters of the originals are gone, but their failures may be in the first bucket.
    const qint64 acksPerFailure = copies->retries + 1;
    const qint64 originals = copies->oldestFailureAt >= countedFrom ? copies->count
        : copies->newestFailureAt >= countedFrom                    ? 1
                                                                    : 0;
    const bool excusesNothing = isBrokerFull || acks.showsFullBroker;
    const qint64 open = acks.unexplained - (copies->failedHere && !excusesNothing ? originals * acksPerFailure : 0);
    const qint64 usual = excusesNothing ? 0 : acks.usual;
    const qint64 failures = (std::max<qint64>(0, open - usual) + acksPerFailure - 1) / acksPerFailure;
    co_return UnfiledFailures{
        .atMost = std::min<qint64>(failures, copies->count), .isBrokerFull = isBrokerFull, .isEstimated = open > 0};
}

} // namespace dlo::queen
