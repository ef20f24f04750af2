// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/recoverypass.h"

#include "brokers/dlqscan.h"
#include "base/core/errorcode.h"
#include "brokers/progress/failurefinder.h"

#include <QDateTime>
#include <QDeadlineTimer>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

Error incompleteCensus()
{
    return {.kind = ErrorKind::Unavailable, .code = ErrorCode::NotSeen};
}

//! A DLQ that is too large for one read shows the same part each time.
std::optional<Error> reasonToReadAgain(const DlqScan::Outcome &outcome)
{
    if (outcome.error)
        return outcome.error->kind == ErrorKind::NotFound ? std::nullopt : outcome.error;
    const UnseenReason reason = outcome.report.unseenReason;
    const bool isLasting = reason == UnseenReason::SizeLimit || reason == UnseenReason::TimeLimit;
    return outcome.unseen == 0 || isLasting ? std::nullopt : std::optional(incompleteCensus());
}

void addListed(RecoveryPass::Listed &listed, const DeadLetter &letter, const FailureFinder &finder, qint64 place)
{
    ++listed.count;
    listed.place = place;
    listed.failedAt = letter.failureTime();
    listed.hasId = !letter.messageId.isEmpty();
    listed.isPersistent = finder.isPersistent(letter);
    listed.keepsItsPlace = listed.keepsItsPlace && finder.keepsItsPlace(letter);
}

QCoro::Task<Result<RecoveryPass::Census>> takeCensus(QPointer<Broker> broker, QString queue, QDeadlineTimer limit,
                                                     RecoveryPass::Listing *listing)
{
    RecoveryPass::Census census{.begun = QDateTime::currentMSecsSinceEpoch()};
    listing->begun = census.begun;
    const auto finder = broker ? broker->failureFinder() : nullptr;
    QHash<QString, size_t> indexes;
    qint64 place = 0;
    DlqScan scan(broker, {.query = {.queue = queue}, .ahead = ReadAhead::Allowed, .budget = {.deadline = limit}});
    const auto outcome = co_await scan.forEach([&](const DeadLetter &letter) {
        LetterKey key = letter.key();
        if (const auto twins = broker ? broker->twinsOf(key) : std::nullopt) {
            if (census.counts[twins->content]++ == 0) {
                key.rowId = twins->content;
                indexes.insert(twins->content, listing->contents.size());
                listing->contents.push_back({.content = key});
            }
            addListed(listing->contents[indexes.value(twins->content)], letter, *finder, ++place);
        }
        if (!letter.transactionId.isEmpty())
            census.transactionIds.insert(letter.transactionId);
    });
    listing->error = reasonToReadAgain(outcome);
    if (!broker)
        co_return fail({.kind = ErrorKind::Cancelled, .code = codeName(VerdictCode::NotConnected)});
    if (!outcome.isComplete())
        co_return fail(outcome.error.value_or(incompleteCensus()));
    co_return census;
}

} // namespace

QCoro::Task<> RecoveryPass::count(QPointer<Broker> broker, QString queue, std::chrono::milliseconds limit)
{
    if (m_queues.contains(queue))
        co_return;
    m_lease.reset();
    Listing listing;
    const auto census = co_await takeCensus(broker, queue, QDeadlineTimer(limit), &listing);
    m_listings.emplace(queue, std::move(listing));
    m_queues.insert(queue, census);
}

Result<RecoveryPass::Census> RecoveryPass::census(const QString &queue) const
{
    return m_queues.value(queue, fail(incompleteCensus()));
}

std::shared_ptr<Lease> RecoveryPass::lease(Broker &broker)
{
    if (!m_lease || m_leasedFrom != &broker)
        m_lease = broker.lease();
    m_leasedFrom = &broker;
    return m_lease;
}

void RecoveryPass::noteRemoved(const QString &queue, const QString &content)
{
    if (const auto found = m_queues.find(queue); found != m_queues.end() && found->has_value())
        --(*found)->counts[content];
}

Surplus surplusOf(const JournalEntry &entry, qint64 listed, qint64 present, const std::vector<TwinRemoval> &others)
{
    if (present <= 0)
        return Surplus::None;
    qint64 toRemain = listed - 1;
    qint64 atMost = listed;
    qint64 uncertain = 0;
    for (const TwinRemoval &other : others) {
        // An earlier entry of another run may have removed its message before the count was taken.
        if (other.entry < entry.id && (entry.run == 0 || other.run != entry.run)) {
            ++uncertain;
            continue;
        }
        --toRemain;
        atMost -= other.isDone ? 1 : 0;
    }
    if (present > atMost) // more have arrived, and nobody knows how many
        return Surplus::Doubtful;
    if (present > toRemain)
        return Surplus::Proven;
    return present > toRemain - uncertain ? Surplus::Doubtful : Surplus::None;
}

} // namespace dlo
