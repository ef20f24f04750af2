// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/readcheck.h"

#include "journal/repeatfailures.h"
#include "repeats/scanintervals.h"
#include "repeats/redrivesummary.h"

#include <QDateTime>

#include <algorithm>

#include <QRegularExpression>

namespace dlo {

namespace {

//! The consumer of \a destination may have delayed or parked them in \a queue, by a route that the broker does not
//! show.
bool mayHoldCopies(const Queue &queue, const QString &destination)
{
    static const QRegularExpression shared(QStringLiteral("(?i)^(dl[qx]|dead|error|fail|park|poison|retr|delay|wait)[a-"
                                                          "z]*([-._](letters?|queue|lot|messages|\\d\\w*))*$"));
    static const QRegularExpression waiting(QStringLiteral("(?i)retr[yi]|delay|wait|backoff"));
    if (queue.name == destination)
        return queue.notPending > 0;
    if (queue.retryDelayMs && queue.retriesTo.isEmpty()) // each message returns by its own routing key
        return queue.pending > 0;
    return queue.pending > 0 && !queue.retriesTo.contains(destination)
        && (queue.isRoleUncertain || queue.name.contains(waiting))
        && (queue.name.contains(destination) || queue.name.contains(shared));
}

QCoro::Task<bool> isKnownToBeDrained(QPointer<Broker> broker, Queue retryQueue)
{
    if (!retryQueue.isRetryStage) {
        const auto now = co_await broker->queuesNamed(QStringList(retryQueue.name));
        co_return now &&std::ranges::all_of(*now, [](const Queue &queue) { return queue.pending == 0; });
    }
    auto groups = (co_await broker->groups()).value_or(std::vector<ConsumerGroup>());
    std::erase_if(groups, [&](const ConsumerGroup &group) { return group.queue != retryQueue.name || !group.lag; });
    if (!broker || !groups.empty())
        co_return broker &&std::ranges::all_of(groups, [](const ConsumerGroup &group) { return group.lag == 0; });
    const LetterQuery query{.queue = retryQueue.name};
    for (const auto reader = broker->read(query, ReadAhead::Allowed); !reader->atEnd();) {
        const auto page = co_await reader->next();
        if (!page || !page->tellsAll() || !page->letters.empty())
            co_return false;
    }
    co_return true;
}

} // namespace

QCoro::Task<QSet<QString>> ReadCheck::unverifiable(QPointer<Broker> broker, std::vector<Queue> queues,
                                                   QSet<QString> destinations)
{
    QSet<QString> retrying;
    for (const QString &destination : std::as_const(destinations)) {
        if (!broker)
            break;
        if ((co_await broker->mayDropFailures(destination)).value_or(true))
            retrying.insert(destination);
    }
    for (const Queue &queue : queues) {
        for (const QString &destination : std::as_const(destinations)) {
            if (mayHoldCopies(queue, destination))
                retrying.insert(destination);
        }
        QSet<QString> served(queue.retriesTo.cbegin(), queue.retriesTo.cend());
        served.remove(queue.name);
        if (!served.intersects(destinations))
            continue;
        bool isDrained = false;
        if (broker)
            isDrained = co_await isKnownToBeDrained(broker, queue);
        if (!isDrained)
            retrying += served;
    }
    co_return retrying;
}

QCoro::Task<Result<std::vector<DeadLetter>>> ReadCheck::handledSince(QPointer<Broker> broker, QString dlq,
                                                                     EpochMs sentAt)
{
    std::vector<DeadLetter> letters;
    if (!broker || !broker->info().capabilities.readsRanges || dlq.isEmpty())
        co_return letters;
    const LetterQuery query{.queue = dlq, .range = {.states = StateFilter::Handled, .since = sentAt}};
    for (const auto reader = broker->read(query, ReadAhead::Allowed); !reader->atEnd();) {
        auto page = co_await reader->next();
        if (!page)
            co_return fail(page.error());
        std::ranges::move(page->letters, std::back_inserter(letters));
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
        m_firstSentAt = std::min(m_firstSentAt, sent.at);
        m_checks.add({.run = entry.run, .entry = entry.run == 0 ? entry.id : 0}, sent.queue, sent.at,
                     !sent.transactionId.isEmpty() || !sent.messageId.isEmpty(), sent.from.queue);
        m_queues << sent.queue << sent.from.queue;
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

QCoro::Task<> ReadCheck::finish(QString dlq, qint64 hidden)
{
    if (m_queues.isEmpty())
        co_return;
    const auto handled = co_await handledSince(&m_broker, dlq, m_firstSentAt);
    if (handled)
        co_await take(&*handled);
    if (!handled || !m_isRecorded)
        co_return;
    const Capabilities can = m_broker.info().capabilities;
    Result<std::vector<Queue>> queues;
    if (m_broker.poller()) { // a list would cost a request for every queue of the account
        QStringList names = (m_queues << dlq).values();
        names.removeIf([this](const QString &name) { return !m_broker.canonicalName(name); });
        queues = co_await m_broker.queuesNamed(names);
    } else if (can.deadLetterQueues) {
        queues = co_await m_broker.queues();
    }
    if (!queues)
        co_return;
    const QSet<QString> retrying = co_await unverifiable(&m_broker, *queues, m_queues);
    const auto covers = [&](const QString &origin, const QString &destination) {
        return !retrying.contains(destination)
            && showsRepeatFailures(dlq, *queues, repeatFailureQueuesOf(can, *queues, origin, destination));
    };
    const QStringList dlqs = m_checks.otherPlaces(dlq, can, *queues) << dlq;
    const auto checks
        = hidden > 0 ? m_checks.withdraw(dlq, can, *queues) : m_checks.finishList(m_beganAt, covers, m_unattributedAt);
    m_isRecorded = (co_await redrivesummary::storeChecks(m_journal, checks, dlqs, *queues)).has_value();
}

} // namespace dlo
