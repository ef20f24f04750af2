// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/failedcopies.h"

#include "base/core/job.h"
#include "brokers/progress/failurequeues.h"
#include "base/core/errorcode.h"
#include "journal/journalworker.h"
#include "journal/repeatfailures.h"
#include "redrive/selection.h"
#include "redrive/verification/verifier.h"
#include "redrive/send/idempotencykeys.h"

namespace dlo {

//! An error is left to the run, which pauses if it cannot read the DLQ.
QCoro::Task<> FailedCopies::search(QPointer<Broker> broker, QPointer<Journal> journal, RunRecord run)
{
    if (!journal)
        co_return;
    Verifier verifier(*journal, run.broker);
    const Verifier::Scope scope{.since = run.at, .redrives = {{.run = run.id}}, .isWhileSending = true};
    if (!co_await verifier.load(broker, scope))
        co_return;
    if (co_await verifier.readProgress(broker))
        std::ignore = co_await verifier.conclude(broker, Verifier::Reading::All);
}

QCoro::Task<Result<void>> FailedCopies::readMissing(QPointer<Broker> broker, QSet<LetterKey> missing)
{
    QSet<QString> dlqs;
    for (const LetterKey &key : std::as_const(missing))
        dlqs.insert(key.queue);
    const auto visit = [&](const DeadLetter &letter) {
        if (missing.remove(letter.key()))
            noteRead(letter);
    };
    for (const QString &dlq : std::as_const(dlqs)) {
        const auto read = co_await failurequeues::visitQueue(broker, dlq, visit, std::nullopt, StateFilter::Open);
        const bool lacksSome = std::ranges::contains(missing, dlq, &LetterKey::queue);
        if (!read && (lacksSome || read.error().code != ErrorCode::NotSeen))
            co_return read;
    }
    co_return {};
}

QCoro::Task<Result<std::vector<FailedCopies::Candidate>>> FailedCopies::candidates(
    std::shared_ptr<const RedrivePlan> plan, qint64 run, Occasion occasion)
{
    const auto inOrder = co_await callJournal(m_journal, repeatfailures::toResend, run, plan->pace.keepOrder);
    auto returned = inOrder;
    if (inOrder && occasion == Occasion::End && plan->pace.keepOrder && !plan->pace.stopPartition)
        returned = co_await callJournal(m_journal, repeatfailures::toResend, run, false);
    if (!returned)
        co_return fail(returned.error());
    std::erase_if(*returned, [this](const auto &each) { return m_taken.contains(each.failure); });
    if (returned->empty())
        co_return {};
    co_return co_await onWorker([&] {
        const Selection selection(plan->letters);
        std::vector<Candidate> found;
        for (const auto &each : *returned) {
            const bool isOvertaken
                = !std::ranges::binary_search(*inOrder, each.entry, {}, &repeatfailures::Returned::entry);
            if (const auto row = selection.rowOf(each.sent).or_else([&] { return selection.rowOf(each.planned); }))
                found.push_back({quint32(*row), each.failure, isOvertaken});
        }
        return found;
    });
}

//! One that is refused without a pause may still be taken after one.
bool FailedCopies::admit(const Candidate &copy, Occasion occasion)
{
    constexpr int mostReturns = 2;
    const bool isThere = m_known.contains(copy.failure);
    const bool hasPaused = occasion == Occasion::Resume;
    if (!hasPaused && (!isThere || m_sentWithoutPause.contains(copy.row)))
        return false;
    m_taken.insert(copy.failure);
    if (!hasPaused)
        m_sentWithoutPause.insert(copy.row);
    if (copy.isOvertaken)
        m_overtaken.insert(copy.row);
    return isThere && ++m_sends[copy.row] < mostSends && (!hasPaused || ++m_returns[copy.row] <= mostReturns);
}

QCoro::Task<Result<FailedCopies::ByRow>> FailedCopies::take(QPointer<Broker> broker,
                                                            std::shared_ptr<const RedrivePlan> plan, qint64 run,
                                                            Occasion occasion)
{
    if (run == 0 || !removesLetter(plan->action, plan->removeOriginal))
        co_return {};
    const auto returned = co_await candidates(plan, run, occasion);
    if (!returned)
        co_return fail(returned.error());
    if (returned->empty())
        co_return {};
    QSet<LetterKey> missing;
    for (const Candidate &each : *returned) {
        if (!m_known.contains(each.failure))
            missing.insert(each.failure);
    }
    // A run that has not paused need not wait for copies that another reader holds.
    if (const auto read = co_await readMissing(broker, missing);
        !read && (occasion == Occasion::Resume || read.error().code != ErrorCode::NotSeen))
        co_return fail(read.error());
    const auto keys = IdempotencyKeys::of(broker);
    ByRow copies;
    for (const Candidate &each : *returned) {
        // Such a copy is within the deduplication window.
        const bool mustKeepId = keys.hasChosenId(plan->letters.key(each.row).transactionId)
            && leavesOutcomeOpen(m_known.value(each.failure).error);
        if (admit(each, occasion) && !mustKeepId)
            copies.insert(each.row, m_known.value(each.failure));
    }
    m_known.clear();
    co_return copies;
}

} // namespace dlo
