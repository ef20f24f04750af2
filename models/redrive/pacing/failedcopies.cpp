// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/failedcopies.h"

#include "brokers/progress/failurequeues.h"
#include "core/errorcode.h"
#include "journal/journalworker.h"
#include "journal/repeatfailures.h"
#include "redrive/selection.h"
#include "verification/verifier.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

namespace dlo {

//! An error is left to the run, which pauses if it cannot read the DLQ.
QCoro::Task<> FailedCopies::search(QPointer<Broker> broker, QPointer<Journal> journal, RunRecord run)
{
    if (!journal)
        co_return;
    Verifier verifier(*journal, run.broker);
    const Verifier::Scope scope{.since = run.at,
                                .includes = [id = run.id](const JournalEntry &entry) { return entry.run == id; },
                                .isWhileSending = true};
    if (co_await verifier.load(broker, scope) && co_await verifier.readProgress(broker))
        co_await verifier.conclude(broker, Verifier::Reading::All);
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

QCoro::Task<Result<FailedCopies::ByRow>> FailedCopies::take(QPointer<Broker> broker,
                                                            std::shared_ptr<const RedrivePlan> plan, qint64 run,
                                                            Occasion occasion)
{
    constexpr int mostReturns = 2;
    if (run == 0 || !removesLetter(plan->action, plan->removeOriginal))
        co_return {};
    auto returned = co_await callJournal(m_journal, repeatfailures::toResend, run, plan->pace.keepOrder);
    if (!returned)
        co_return fail(returned.error());
    std::erase_if(*returned, [this](const auto &each) { return m_taken.contains(each.failure); });
    if (returned->empty())
        co_return {};
    QSet<LetterKey> missing;
    for (const auto &each : *returned) {
        if (!m_known.contains(each.failure))
            missing.insert(each.failure);
    }
    // A run that only slows down need not wait for copies that another reader holds.
    if (const auto read = co_await readMissing(broker, missing);
        !read && (occasion == Occasion::Resume || read.error().code != ErrorCode::NotSeen))
        co_return fail(read.error());
    auto indexing = QtConcurrent::run([plan] { return std::make_shared<const Selection>(plan->letters); });
    const auto selection = co_await qCoro(indexing).takeResult();
    ByRow copies;
    for (const auto &each : *returned) {
        const auto found = selection->rowOf(each.sent).or_else([&] { return selection->rowOf(each.planned); });
        const auto row = quint32(found.value_or(0));
        const bool isThere = found && m_known.contains(each.failure);
        const bool isSlower = occasion == Occasion::SlowDown;
        if (isSlower && (!isThere || m_sentSlower.contains(row)))
            continue;
        m_taken.insert(each.failure);
        if (isSlower)
            m_sentSlower.insert(row);
        if (isThere && (isSlower || ++m_returns[row] <= mostReturns))
            copies.insert(row, m_known.value(each.failure));
    }
    m_known.clear();
    co_return copies;
}

} // namespace dlo
