// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/canarywatch.h"

#include "base/core/errorcode.h"

#include <QDateTime>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

CanaryWatch::CanaryWatch(Journal &journal, QString brokerKey)
    : m_verifier(journal, std::move(brokerKey))
    , m_beganAt(QDateTime::currentMSecsSinceEpoch())
{ }

QCoro::Task<> CanaryWatch::takeBaseline(QPointer<Broker> broker, QSet<Route> routes)
{
    return m_verifier.takeBaseline(std::move(broker), std::move(routes));
}

void CanaryWatch::setRun(qint64 run, EpochMs plannedAt)
{
    m_run = run;
    m_plannedAt = plannedAt;
}

QCoro::Task<Result<void>> CanaryWatch::load(QPointer<Broker> broker, std::vector<Sent> sent)
{
    QSet<LetterKey> keys;
    for (const Sent &each : sent)
        keys.insert(each.verdict.letter);
    QSet<LetterKey> missing = keys;
    const auto isCanary = [&](const JournalEntry &entry) {
        return entry.at >= m_beganAt - repeatmatch::clockTolerance && (m_run == 0 || entry.run == m_run)
            && keys.contains(entry.letter);
    };
    const auto includes = [&](const JournalEntry &entry) {
        if (isCanary(entry))
            missing.remove(entry.letter);
        return isCanary(entry) || (m_run != 0 && entry.run == m_run);
    };
    const EpochMs since
        = (m_plannedAt > 0 ? std::min(m_plannedAt, m_beganAt) : m_beganAt) - repeatmatch::clockTolerance;
    const Verifier::Scope scope{.since = since, .includes = includes, .rechecksHeld = true};
    if (const auto loaded = co_await m_verifier.load(broker, scope, isCanary); !loaded)
        co_return loaded;
    m_failedBeforeLoading = missing.size();
    for (const auto &[verdict, original] : sent) {
        if (verdict.letterGone && verdict.settlement != Settlement::MarkHandled)
            m_verifier.removeFromBaseline(original);
    }
    for (const auto &[destination, groups] : std::as_const(m_failedGroups).asKeyValueRange())
        m_verifier.requireGroups(destination, groups);
    co_return {};
}

QCoro::Task<Result<Verification>> CanaryWatch::progress(QPointer<Broker> broker, std::vector<Sent> sent)
{
    Result<void> read;
    if (!m_failedBeforeLoading)
        read = co_await load(broker, std::move(sent));
    if (read)
        read = co_await m_verifier.readProgress(broker);
    if (!read)
        co_return fail(read.error());
    Verification slowest{.reason = Verification::Reason::None};
    for (const Verifier::Redrive &redrive : m_verifier.redrives() | std::views::values)
        slowest.combine(redrive.progress);
    co_return slowest;
}

QCoro::Task<Result<Verification>> CanaryWatch::check(QPointer<Broker> broker, std::vector<Sent> sent)
{
    const auto consumed = co_await progress(broker, std::move(sent));
    if (!m_failedBeforeLoading)
        co_return consumed;
    const auto concluded = co_await m_verifier.conclude(broker, Verifier::Reading::All);
    Verification result{.reason = Verification::Reason::None};
    for (const Verifier::Redrive &redrive : m_verifier.redrives() | std::views::values)
        result.combine(redrive.latest);
    result.failedAgain = *m_failedBeforeLoading + std::ssize(m_verifier.failures());
    if (result.failedAgain == 0 && (!consumed || !concluded))
        co_return fail(consumed ? concluded.error() : consumed.error());
    co_return result;
}

Error CanaryWatch::errorOf(const Verification &verification)
{
    using enum Verification::Reason;
    Error error{.kind = ErrorKind::Conflict,
                .code = ErrorCode::NotConsumed,
                .serverText = verification.queue,
                .component = Component::Program};
    switch (verification.reason) {
    case InRetryQueue:
    case Republished:
        error.code = ErrorCode::InRetryQueue;
        break;
    case PossibleErrorQueue:
    case NotAttributed:
        error.code = ErrorCode::NotAttributed;
        break;
    case DlqHidden:
    case Restarted:
    case DlqEmptied:
        error.code = ErrorCode::NotSeen;
        break;
    case MayBeLost:
        error = notFiledError(verification.queue);
        break;
    case NoIds:
        error.kind = ErrorKind::Malformed;
        error.code = u"no-transaction-id"_s;
        break;
    case NoDlq:
        error.kind = ErrorKind::NotFound;
        error.code = ErrorCode::NoDeadLetterQueue;
        break;
    default:
        break;
    }
    return verification.error.value_or(error);
}

} // namespace dlo
