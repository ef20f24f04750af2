// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/failedcopies.h"

#include "brokers/progress/failurequeues.h"
#include "core/errorcode.h"
#include "journal/journalworker.h"
#include "journal/repeatfailures.h"
#include "redrive/selection.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

namespace dlo {

QCoro::Task<Result<void>> FailedCopies::readMissing(QPointer<Broker> broker, QSet<LetterKey> missing)
{
    QSet<QString> dlqs;
    for (const LetterKey &key : std::as_const(missing))
        dlqs.insert(key.queue);
    const auto visit = [&](const DeadLetter &letter) {
        if (missing.contains(letter.key()))
            noteRead(letter);
    };
    for (const QString &dlq : std::as_const(dlqs)) {
        const auto read = co_await failurequeues::visitQueue(broker, dlq, visit, std::nullopt, StateFilter::Open);
        if (!read && read.error().code != ErrorCode::NotSeen)
            co_return read;
    }
    co_return {};
}

QCoro::Task<Result<FailedCopies::ByRow>> FailedCopies::take(QPointer<Broker> broker,
                                                            std::shared_ptr<const RedrivePlan> plan, qint64 run)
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
    if (const auto read = co_await readMissing(broker, missing); !read)
        co_return fail(read.error());
    auto indexing = QtConcurrent::run([plan] { return std::make_shared<const Selection>(plan->letters); });
    const auto selection = co_await qCoro(indexing).takeResult();
    ByRow copies;
    for (const auto &each : *returned) {
        m_taken.insert(each.failure);
        const auto row = selection->rowOf(each.sent).or_else([&] { return selection->rowOf(each.planned); });
        if (row && m_known.contains(each.failure) && ++m_returns[quint32(*row)] <= mostReturns)
            copies.insert(quint32(*row), m_known.value(each.failure));
    }
    m_known.clear();
    co_return copies;
}

} // namespace dlo
