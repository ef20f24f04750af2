// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/canarytrial.h"

#include "journal/sentletters.h"
#include "brokers/queueroles.h"
#include "redrive/runtally.h"

#include <QDeadlineTimer>
#include <QPointer>
#include <QSet>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::chrono::minutes longestLook{5}; //!< a list that never ends

struct CanaryLists
{
    QSet<QString> lists = {};
    QSet<QString> unwatched = {}; //!< destinations that are not known to fail into one of the lists
};

//! Where what dies in \a queues shows. \a origins are the logs that the letters came from; empty on other brokers.
// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<CanaryLists>> deadLetterListsOf(QPointer<Broker> broker, QSet<QString> queues, QSet<QString> origins)
{
    if (!broker || !broker->info().capabilities.deadLetterQueues)
        co_return CanaryLists{.lists = queues};
    const Capabilities can = broker->info().capabilities;
    auto listing = origins.isEmpty() ? broker->queuesNamed(queues.values()) : broker->queues();
    const auto known = co_await listing;
    if (!known)
        co_return fail(known.error());
    CanaryLists found{.lists = origins};
    for (const QString &queue : std::as_const(queues)) {
        if (const auto list = deadLetterQueueOf(can, *known, queue))
            found.lists.insert(*list);
        else if (origins.isEmpty())
            co_return fail(
                {.kind = ErrorKind::NotFound, .code = u"no-dead-letter-queue"_s, .component = Component::Program});
        else
            found.unwatched.insert(queue);
    }
    for (const Queue &queue : *known) {
        if (origins.contains(queue.name))
            found.unwatched.remove(queue.defaultDestination);
        // A record in a retry stage has failed again, although it may take hours to reach the DLQ.
        const auto isDestination = [&queues](const QString &name) { return queues.contains(name); };
        if (queue.isRetryStage && !isDestination(queue.name) && std::ranges::any_of(queue.retriesTo, isDestination))
            found.lists.insert(queue.name);
    }
    co_return found;
}

//! A record of a log as SentLetters can match it: by its redrive id, or by the position of the record that failed.
DeadLetter withOriginAsId(const DeadLetter &letter, const FailureRules &rules)
{
    DeadLetter ids = letter;
    ids.payload = {}; // so that nothing is parsed on this thread
    const auto origin = rules.summary(ids).position;
    ids.messageId = origin && origin->partition && origin->offset
        ? u"%1@%2:%3"_s.arg(origin->topic, QString::number(*origin->partition), QString::number(*origin->offset))
        : QString();
    ids.sourceQueue.clear(); // it may name a retry stage instead of the destination
    return ids;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<int>> countDiedAgain(QPointer<Broker> broker, std::vector<Verdict> sent)
{
    SentLetters sendings;
    QSet<QString> queues;
    for (const Verdict &verdict : sent) {
        if (verdict.newTransactionId.isEmpty() && verdict.newMessageId.isEmpty())
            co_return fail(
                {.kind = ErrorKind::Malformed, .code = u"no-transaction-id"_s, .component = Component::Program});
        const QString queue = verdict.to.queue.isEmpty() ? verdict.letter.queue : verdict.to.queue;
        sendings.add({.id = sendings.size(),
                      .queue = queue,
                      .transactionId = verdict.newTransactionId,
                      .messageId = verdict.newMessageId,
                      .from = verdict.letter});
        queues.insert(queue);
    }
    // No broker setting routes failures to a log: a record that goes home fails into the log that it came from.
    QSet<QString> origins;
    if (broker && broker->info().capabilities.settlement == Settlement::MarkHandled) {
        for (const Verdict &verdict : sent)
            origins.insert(verdict.letter.queue);
    }
    const bool positionsKnown
        = std::ranges::none_of(sent, [](const Verdict &verdict) { return verdict.newMessageId.isEmpty(); });
    const FailureRules rules = broker ? broker->failureRules() : FailureRules();
    auto lists = co_await deadLetterListsOf(broker, queues, origins);
    if (!lists)
        co_return fail(lists.error());
    const QDeadlineTimer limit(longestLook);
    QSet<qint64> died;
    bool sawAll = true;
    for (const QString &queue : std::as_const(lists->lists)) {
        if (!broker)
            co_return fail({.kind = ErrorKind::Cancelled, .code = u"not-connected"_s});
        for (const auto reader = broker->read({.queue = queue}, ReadAhead::Allowed); !reader->atEnd();) {
            const auto page = co_await reader->next();
            if (!page)
                co_return fail(page.error());
            for (const DeadLetter &letter : page->letters) {
                const DeadLetter ids = origins.isEmpty() ? letter : withOriginAsId(letter, rules);
                if (const auto found = sendings.find(ids))
                    died.insert(found->id);
                // Without its body, a record has no redrive id either.
                if (!origins.isEmpty() && letter.bodyNotKept && queues.contains(letter.sourceQueue))
                    sawAll = sawAll && positionsKnown && !ids.messageId.isEmpty();
                if (origins.contains(queue))
                    lists->unwatched.remove(letter.sourceQueue);
            }
            if (limit.hasExpired())
                co_return fail(
                    {.kind = ErrorKind::Timeout, .code = u"list-too-long"_s, .component = Component::Program});
            sawAll = sawAll && page->tellsAll();
        }
    }
    if (died.isEmpty() && !lists->unwatched.isEmpty())
        co_return fail(
            {.kind = ErrorKind::NotFound, .code = u"no-dead-letter-queue"_s, .component = Component::Program});
    if (died.isEmpty() && !sawAll)
        co_return fail({.kind = ErrorKind::Conflict, .code = u"not-seen"_s});
    co_return int(died.size());
}

} // namespace

CanaryTrial::CanaryTrial(const std::optional<Canary> &canary)
    : m_canary(canary.value_or(Canary()))
    , m_phase(canary ? Phase::Sending : Phase::Over)
{ }

bool CanaryTrial::allowsAnother(qsizetype underWay) const
{
    return m_phase != Phase::Sending || std::max(int(m_sent.size()), m_failed) + underWay < m_canary.letters;
}

void CanaryTrial::noteEnded(const RedriveRow &row)
{
    if (m_phase != Phase::Sending)
        return;
    if ((row.state == RowState::Done || row.state == RowState::SentNotRemoved) && row.verdict)
        m_sent.push_back(*row.verdict);
    else if (isFailure(row.state))
        ++m_failed;
}

bool CanaryTrial::review(Time now)
{
    if (m_failed >= m_canary.letters) {
        m_failed = 0;
        return false;
    }
    if (int(m_sent.size()) >= m_canary.letters) {
        m_phase = Phase::Waiting;
        m_due = now + m_canary.wait;
    }
    return true;
}

QCoro::Task<Result<int>> CanaryTrial::check(Broker *broker)
{
    m_phase = Phase::Checking;
    return m_canary.look ? m_canary.look(m_sent) : countDiedAgain(broker, m_sent);
}

void CanaryTrial::finish(int died)
{
    m_phase = Phase::Over;
    m_died = died;
}

} // namespace dlo
