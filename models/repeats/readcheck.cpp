// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/readcheck.h"

#include "journal/repeatfailures.h"
#include "repeats/scanintervals.h"
#include "repeats/redrivesummary.h"
#include "brokers/queueroles.h"
#include "core/errorcode.h"
#include "journal/entries/journalrow.h"
#include "journal/journalsql.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalworker.h"

#include <QDateTime>

#include <algorithm>
#include <QCoreApplication>

namespace dlo {

namespace {

//! Without its payload.
Result<std::optional<DeadLetter>> readOriginal(JournalFile &file, qint64 entry)
{
    auto row = file.query(QStringLiteral("SELECT letter FROM entries WHERE id=?"), {entry});
    return row.result(row.next() ? readLetterRecord(row.value(0).toByteArray()) : std::nullopt);
}

QCoro::Task<bool> isKnownToBeDrained(QPointer<Broker> broker, Queue retryQueue)
{
    if (!broker || !broker->info().capabilities.readsRanges)
        co_return retryQueue.pending == 0;
    auto groups = (co_await broker->groups()).value_or(std::vector<ConsumerGroup>());
    std::erase_if(groups, [&](const ConsumerGroup &group) { return group.queue != retryQueue.name || !group.lag; });
    if (!broker || !groups.empty())
        co_return broker &&std::ranges::all_of(
            groups, [](const ConsumerGroup &group) { return group.lag == 0 && group.unreadPartitions == 0; });
    const LetterQuery query{.queue = retryQueue.name};
    for (const auto reader = broker->read(query, ReadAhead::Allowed); !reader->atEnd();) {
        const auto page = co_await reader->next();
        if (!page || !page->tellsAll() || !page->letters.empty())
            co_return false;
    }
    co_return true;
}

//! The writer of a record chooses its timestamp.
bool isNewerOrCopy(const DeadLetter &letter, const ReadCheck::Copies &copies)
{
    return std::max(letter.failedAt, letter.failureTime()) >= copies.firstSentAt
        || copies.ids.contains(letter.transactionId) || copies.ids.contains(SentLetters::sourceIdOf(letter));
}

//! \a queue is not a known DLQ of \a destination.
QCoro::Task<bool> mayHoldCopies(QPointer<Broker> broker, Queue queue, QString destination, ReadCheck::Copies copies,
                                Secret idKey)
{
    if (queue.name == destination) // a consumer may hold them, or requeue them again and again
        co_return queue.notPending > 0 || (queue.consumers > 0 && queue.inFlight > 0);
    if (queue.retriesTo.contains(destination))
        co_return !co_await isKnownToBeDrained(broker, queue);
    if (!broker || !broker->info().capabilities.readsRanges)
        co_return failurequeues::messagesIn(queue) > 0 || (!queue.pending && !queue.deadLetters);
    bool isFound = false;
    const auto look = [&](const DeadLetter &letter) {
        if (isFound || (!letter.sourceQueue.isEmpty() && letter.sourceQueue != destination))
            return;
        isFound = isNewerOrCopy(letter, copies)
            || copies.payloads.contains(journalrow::hashOf(letter.payload.view(), idKey));
    };
    if (!co_await failurequeues::visitQueue(broker, queue.name, look))
        co_return true;
    if (isFound && failurequeues::isForRetries(queue))
        co_return !co_await isKnownToBeDrained(broker, queue);
    co_return isFound;
}

} // namespace

QString CheckObstacle::text() const
{
    return (kind == Kind::HoldsCopies
                ? QCoreApplication::translate("CheckObstacle", "Redriven messages may still be in “%1”.")
                : QCoreApplication::translate(
                      "CheckObstacle", "A message that fails in “%1” may not reach a DLQ, or may not stay there."))
        .arg(queue);
}

void ReadCheck::add(Routes &routes, const SentLetters::Sent &sent)
{
    Copies &copies = routes[{sent.from.queue, sent.queue}];
    copies.firstSentAt = std::min(copies.firstSentAt, sent.at);
    copies.oldestOriginalAt = std::min(copies.oldestOriginalAt, sent.from.failedAt);
    for (const QString &id : {sent.transactionId, sent.messageId}) {
        if (!id.isEmpty())
            copies.ids.insert(id);
    }
    copies.payloads.insert(sent.content);
    copies.lastEntry = std::max(copies.lastEntry, sent.id);
}

QCoro::Task<Result<ReadCheck::Survey>> ReadCheck::survey(QPointer<Broker> broker, Routes routes,
                                                         QPointer<Journal> journal)
{
    const QSet<failurequeues::Route> all(routes.keyBegin(), routes.keyEnd());
    const Secret idKey = journal ? journal->idKey() : Secret();
    const auto listing = co_await failurequeues::list(broker, all, failurequeues::Scope::OfDestinations);
    if (!listing)
        co_return fail(listing.error());
    Survey found{.queues = listing->queues};
    for (const auto &route : all) {
        const auto original = co_await callJournal(journal, readOriginal, routes.value(route).lastEntry);
        if (!original || !broker)
            co_return fail(original.error_or(closedError()));
        const auto &[origin, destination] = route;
        const QStringList dlqs = repeatFailureQueuesOf(broker->info().capabilities, found.queues, origin, destination)
            << origin;
        const bool lacksPolicy = *original && listing->lacksPolicyFor(**original, destination);
        const auto hasNoRoute = [&](const Queue &queue) {
            return queue.name == destination && queue.pending
                && (lacksPolicy || queue.deadLetterFault != DeadLetterFault::None);
        };
        const bool mayDrop = (co_await broker->mayDropFailures(destination)).value_or(true);
        if (std::ranges::any_of(found.queues, hasNoRoute))
            found.obstacles.insert(destination, {CheckObstacle::Kind::LosesFailures, destination});
        else if (mayDrop || lacksPolicy || !*original)
            found.obstacles.insert(destination, {CheckObstacle::Kind::MayDropFailures, destination});
        for (const Queue &queue : found.queues) {
            const bool isOnTheWay = queue.retriesTo.contains(destination)
                || (!dlqs.contains(queue.name) && (queue.name == destination || listing->mayServe(queue, destination)));
            if (!isOnTheWay || found.obstacles.contains(destination))
                continue;
            if (co_await mayHoldCopies(broker, queue, destination, routes.value(route), idKey))
                found.obstacles.insert(destination, {CheckObstacle::Kind::HoldsCopies, queue.name});
        }
    }
    co_return found;
}

QCoro::Task<Result<std::vector<DeadLetter>>> ReadCheck::handledSince(QPointer<Broker> broker, QString dlq,
                                                                     Routes routes)
{
    std::vector<DeadLetter> letters;
    if (!broker || !broker->info().capabilities.readsRanges || dlq.isEmpty() || routes.isEmpty())
        co_return letters;
    EpochMs since = std::numeric_limits<EpochMs>::max();
    for (const Copies &copies : std::as_const(routes)) // a repeat failure may have the original's timestamp
        since = std::min({since, copies.firstSentAt, copies.oldestOriginalAt});
    const auto isRelevant = [&routes](const DeadLetter &letter) {
        return std::ranges::any_of(std::as_const(routes),
                                   [&](const Copies &copies) { return isNewerOrCopy(letter, copies); });
    };
    const LetterQuery query{.queue = dlq, .range = {.states = StateFilter::Handled, .since = since}};
    for (const auto reader = broker->read(query, ReadAhead::Allowed); !reader->atEnd();) {
        auto page = co_await reader->next();
        if (!page)
            co_return fail(page.error());
        if (constexpr size_t most = 200'000; letters.size() > most)
            co_return fail({.kind = ErrorKind::TooLarge, .code = ErrorCode::ListTooLong});
        std::ranges::copy_if(page->letters, std::back_inserter(letters), isRelevant);
    }
    co_return letters;
}

ReadCheck::ReadCheck(Broker &broker, Journal &journal, QString brokerKey)
    : m_broker(broker)
    , m_journal(journal)
    , m_brokerKey(std::move(brokerKey))
{ }

QCoro::Task<> ReadCheck::begin()
{
    m_beganAt = QDateTime::currentMSecsSinceEpoch();
    const auto entries
        = co_await repeatfailures::allFollowed(&m_journal, m_brokerKey, m_beganAt - ScanIntervals().followFor.count());
    if (!entries)
        co_return;
    m_matcher.setRules(CopyMatcher::Rules::of(&m_broker, m_journal.idKey()));
    for (const JournalEntry &entry : *entries) {
        const auto sent = SentLetters::Sent::of(entry);
        m_matcher.add(sent);
        m_checks.add({.run = entry.run, .entry = entry.run == 0 ? entry.id : 0}, sent.queue, sent.at,
                     !sent.transactionId.isEmpty() || !sent.messageId.isEmpty(), sent.from.queue);
        add(m_routes, sent);
    }
}

QCoro::Task<> ReadCheck::take(const std::vector<DeadLetter> *page)
{
    std::vector<repeatfailures::Found> found;
    for (const DeadLetter &letter : *page) {
        const auto [isCopy, copy] = m_matcher.match(letter);
        switch (isCopy.value()) {
        case Observed::Yes:
            found.push_back({copy.id, letter.key(), copy.by});
            m_matcher.remove(copy.id);
            break;
        case Observed::Unknown:
            m_unattributedAt
                = std::max(m_unattributedAt.value_or(0), m_matcher.latestSendTime(letter).value_or(m_beganAt));
            break;
        case Observed::No:
            break;
        }
    }
    if (!found.empty() && !co_await repeatfailures::noteUnannounced(&m_journal, found))
        m_isRecorded = false;
}

QCoro::Task<QStringList> ReadCheck::finish(QString dlq, qint64 hidden)
{
    if (m_routes.isEmpty())
        co_return {};
    const auto handled = co_await handledSince(&m_broker, dlq, m_routes);
    if (handled)
        co_await take(&*handled);
    if (!handled || !m_isRecorded)
        co_return {};
    const Capabilities can = m_broker.info().capabilities;
    const auto found = co_await survey(&m_broker, m_routes, &m_journal);
    if (!found)
        co_return {};
    const std::vector<Queue> &queues = found->queues;
    const auto covers = [&](const QString &origin, const QString &destination) {
        return !found->obstacles.contains(destination)
            && showsRepeatFailures(dlq, queues, repeatFailureQueuesOf(can, queues, origin, destination));
    };
    const QStringList dlqs = m_checks.otherPlaces(dlq, can, queues) << dlq;
    auto checks
        = hidden > 0 ? m_checks.withdraw(dlq, can, queues) : m_checks.finishList(m_beganAt, covers, m_unattributedAt);
    std::ranges::copy(m_checks.withdraw(found->obstacles), std::back_inserter(checks));
    m_isRecorded = (co_await redrivesummary::storeChecks(m_journal, checks, dlqs, queues)).has_value();
    QStringList reasons;
    for (const auto &[route, copies] : m_routes.asKeyValueRange()) {
        const auto &[origin, destination] = route;
        if (origin != dlq)
            continue;
        if (found->obstacles.contains(destination))
            reasons += found->obstacles[destination].text();
        for (const QString &place : repeatFailureQueuesOf(can, queues, origin, destination)) {
            if (can.deadLetterQueues && !showsRepeatFailures(dlq, queues, {dlq, place}))
                reasons += CheckObstacle{CheckObstacle::Kind::HoldsCopies, place}.text();
        }
        if (m_unattributedAt && kinship::failedAfter(*m_unattributedAt, copies.firstSentAt))
            reasons += QCoreApplication::translate(
                "CheckObstacle",
                "Some dead letters cannot be told from redriven messages. Have the consumer keep the headers of a "
                "message that it dead-letters, and add its source and offset.");
    }
    reasons.removeDuplicates();
    co_return reasons;
}

} // namespace dlo
