// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/stepwatch.h"

#include "journal/journalworker.h"
#include "redrive/planneddestinations.h"
#include "redrive/verification/verifier.h"

namespace dlo {

StepWatch::StepWatch(Journal &journal, QString brokerKey)
    : m_journal(&journal)
    , m_brokerKey(std::move(brokerKey))
    , m_failedCopies(journal)
{ }

QCoro::Task<bool> StepWatch::begin(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run)
{
    m_run = run;
    std::vector<DestinationCopies> watched;
    const auto destinations = co_await plannedDestinations(broker, plan);
    for (const DestinationCopies &copies : destinations) {
        if (!broker || copies.queue.isEmpty())
            continue;
        const bool mayBeDlq = broker->info().capabilities.deadLetterQueues
            && (!copies.failedHere || copies.origins.contains(copies.queue));
        const std::chrono::milliseconds retryTime(
            retryTimeMsOf(broker->retryTimes(), copies.queue).value_or(copies.shownRetryTime.milliseconds()));
        if (mayBeDlq) {
            if ((co_await broker->role(copies.queue)).value_or(QueueRole::Unknown) == QueueRole::DeadLetter)
                continue;
        }
        m_retryTime = std::max<Time>(m_retryTime, retryTime);
        watched.push_back(copies);
    }
    auto counting = m_arrivals.begin(broker, watched);
    for (const DestinationCopies &copies : watched) {
        const ConsumerBacklog usual = co_await backlogOf(broker, &copies);
        m_usualBacklogs.insert(copies.queue, usual.messages);
        if (const auto reader = m_reader)
            std::ignore = co_await reader->unfiledFailures(&copies);
    }
    co_await counting;
    co_return !watched.empty() || !broker;
}

void StepWatch::noteSent(const JournalEntry &entry, const Verdict &verdict, const DeadLetter &original)
{
    const QString &queue = repeatmatch::destinationOf(entry);
    for (DestinationCopies *copies : {&m_step[queue], &m_sent[queue]}) {
        copies->queue = queue;
        copies->add({verdict.letter, entry.at, QDateTime::currentMSecsSinceEpoch(), verdict.newTransactionId,
                     verdict.newMessageId});
        copies->addOriginal(original, entry.to.partition);
    }
    if (verdict.removed && verdict.settlement != Settlement::MarkHandled)
        m_arrivals.noteRemoved(verdict.letter.queue);
}

//! Consumers that cannot be asked count as invisible. If the broker is unreachable, the DLQ's count says so.
QCoro::Task<ConsumerBacklog> StepWatch::backlogOf(QPointer<Broker> broker, const DestinationCopies *copies)
{
    const ConsumerBacklog invisible{.status = ConsumerProgress::Status::NoCounts};
    if (!m_broker || m_broker != broker)
        m_reader = broker ? broker->progressReader() : nullptr;
    m_broker = broker;
    if (const auto reader = m_reader)
        co_return (co_await reader->backlog(copies)).value_or(invisible);
    co_return invisible;
}

QCoro::Task<Result<StepWait::State>> StepWatch::look(QPointer<Broker> broker, StepWait *wait, PaceRule *rule, Time now)
{
    for (const auto step = m_step; const auto &[queue, copies] : step) { // the user may end the pacing meanwhile
        const ConsumerBacklog backlog = co_await backlogOf(broker, &copies);
        wait->noteBacklog(queue, backlog, m_usualBacklogs.value(queue), now);
    }
    const StepWait::State state = wait->state(now);
    if (state == StepWait::State::Waiting)
        co_return state;
    const auto growth = co_await m_arrivals.growth(broker);
    if (!growth)
        co_return fail(growth.error());
    const qint64 unread = growth->messages.value_or(0);
    if (unread > std::exchange(m_unread, unread) && wait->noteDoubt())
        co_return StepWait::State::Waiting;
    Result<std::vector<DeadLetter>> arrived;
    if (!growth->messages || *growth->messages > (m_findsAll ? 0 : rule->allowance())) {
        if (now < wait->sentAt() + std::chrono::milliseconds(growth->lagMs))
            co_return StepWait::State::Waiting;
        arrived = co_await m_arrivals.read();
        m_unread = 0;
    }
    if (!arrived)
        co_return fail(arrived.error());
    const qsizetype returned = rule->returned();
    auto counted = co_await search(broker, rule->oldestWatched(), &*arrived);
    if (counted)
        counted = co_await countReturned(rule, &*arrived);
    if (!counted)
        co_return fail(counted.error());
    if (rule->returned() > returned && wait->noteDoubt())
        co_return StepWait::State::Waiting;
    if (state == StepWait::State::Passed && !rule->isAboveLimit()) {
        const auto areFiled = co_await areFailuresFiled(rule->allowance());
        if (!areFiled || !*areFiled)
            co_return areFiled.transform([](bool) { return StepWait::State::Waiting; });
    }
    // The last copies of a step that fails are probably failing too, and must be known to keep their place.
    co_return state == StepWait::State::Passed && (m_findsAll || rule->isAboveLimit()) && wait->awaitLast(now)
        ? StepWait::State::Waiting
        : state;
}

QCoro::Task<Result<bool>> StepWatch::areFailuresFiled(qint64 allowance)
{
    const auto reader = m_reader;
    bool isKnown = true;
    for (const auto sent = reader ? m_sent : decltype(m_sent)(); const auto &[queue, copies] : sent) {
        const auto unfiled = co_await reader->unfiledFailures(&copies);
        if (!unfiled)
            co_return fail(unfiled.error());
        isKnown = isKnown && !unfiled->knownAt;
        if (!unfiled->isBrokerFull && unfiled->atMost <= std::min<qint64>(allowance, copies.count - 1))
            continue;
        m_sent.erase(queue); // a resumed run tries another step
        const DestinationCopies none{.queue = queue};
        std::ignore = co_await reader->unfiledFailures(&none);
        co_return fail(notFiledError(queue));
    }
    co_return isKnown;
}

//! Records the run's copies among \a arrived in the journal.
QCoro::Task<Result<void>> StepWatch::search(QPointer<Broker> broker, PaceRule::Step since,
                                            const std::vector<DeadLetter> *arrived)
{
    if (arrived->empty() || !m_journal)
        co_return {};
    const auto isWatched
        = [this, since](const JournalEntry &entry) { return entry.run == m_run && entry.id >= since.firstEntry; };
    Verifier verifier(*m_journal, m_brokerKey);
    const Verifier::Scope scope{.since = since.sentSince, .includes = isWatched, .isWhileSending = true};
    const auto loaded = co_await verifier.load(broker, scope);
    if (loaded)
        co_await verifier.search(arrived);
    co_return loaded;
}

//! By the journal, because a window or a command may have found them first.
QCoro::Task<Result<void>> StepWatch::countReturned(PaceRule *rule, const std::vector<DeadLetter> *arrived)
{
    const auto returned
        = co_await callJournal(m_journal, repeatfailures::returnedOf, m_run, rule->oldestWatched().firstEntry);
    if (!returned)
        co_return fail(returned.error());
    std::vector<qint64> entries;
    QSet<LetterKey> failures;
    for (const repeatfailures::Returned &each : *returned) {
        entries.push_back(each.entry);
        failures.insert(each.failure);
    }
    rule->setReturned(entries);
    for (const DeadLetter &letter : *arrived) {
        if (!failures.isEmpty() && failures.contains(letter.key()))
            m_failedCopies.noteRead(letter);
    }
    co_return {};
}

} // namespace dlo
