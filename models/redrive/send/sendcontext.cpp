// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/sendcontext.h"

#include "base/core/job.h"
#include "brokers/findingtypes.h"
#include "payload/masking/omittedpayload.h"
#include "journal/entries/priorremoval.h"
#include "redrive/preflight/presencecheck.h"
#include "redrive/send/sendwindow.h"
#include "redrive/team/teamclaims.h"

namespace dlo {

namespace {

std::unexpected<Error> disconnected()
{
    return fail({.kind = ErrorKind::Cancelled, .code = codeName(VerdictCode::NotConnected)});
}

} // namespace

Error noJournalError()
{
    return {.kind = ErrorKind::Unavailable, .code = codeName(VerdictCode::Journal), .component = Component::Journal};
}

VerdictCode SendContext::stopReason() const
{
    if (!broker() || redriver->broker() != connection)
        return VerdictCode::NotConnected;
    if (redriver->isLocked())
        return VerdictCode::ReadOnly;
    if (options.teamClaims && options.teamClaims->isLapsed()) // a run claims them again
        return VerdictCode::Cancelled;
    return options.window && options.window->flow() == SendWindow::Flow::Closed ? VerdictCode::Cancelled
                                                                                : VerdictCode::None;
}

QCoro::Task<Result<bool>> SendContext::isListed(const Action *action) const
{
    if (!broker())
        co_return disconnected();
    co_return co_await presence->isListed(connection, action->request.letter, options.listAge, listTimeout);
}

QCoro::Task<Result<bool>> SendContext::reserve(Action *action) const
{
    // Searching for a message that is gone receives all others, so a harmless list is consulted first.
    if (!action->isReserved && can.removesByReceipt && can.reading != ReadEffect::Received) {
        if (auto listed = co_await isListed(action); !listed.value_or(false))
            co_return listed;
    }
    if (!broker())
        co_return disconnected();
    action->isReserved = true;
    const auto reservation = co_await lease->reserve(action->request.letter);
    if (reservation == Reservation::LeaseLost)
        co_return fail(leaseLostError());
    co_return reservation.transform([](Reservation made) { return made == Reservation::Held; });
}

QCoro::Task<Result<std::optional<RemovalDecision>>> SendContext::decideRemoval(const Action *action) const
{
    auto request = action->isRecovery ? RedriveRequest::remove(action->request.letter, {}) : action->request;
    if (action->isRecovery) // the action has passed this guard before it began
        request.overrides.allowed += QLatin1StringView(finding::sideEffects.code);
    if (!broker())
        co_return disconnected();
    const auto found = co_await presence->lookUp(connection, request.letter, options.listAge, listTimeout);
    if (!found)
        co_return fail(found.error());
    if (!found->isListed)
        co_return std::nullopt;
    if (!journal)
        co_return fail(noJournalError());
    QStringList keys;
    for (const auto &other : found->others)
        keys += other.letter.key().toString();
    Result<DueRemovals> due;
    if (!keys.isEmpty())
        due = co_await journal->dueRemovals(action->entry.broker, action->entry.id, keys);
    co_return due.transform(
        [&](const DueRemovals &rows) { return std::optional(guardRemoval(request, *found, rows)); });
}

QCoro::Task<Result<void>> SendContext::prepareRemoval(const Action *action, RemovalDecision decision) const
{
    if (decision.takenAlong.empty())
        co_return Result<void>();
    const MessageDecoder decoder = MessageDecoder::of(broker());
    const auto hasChain = [&decoder](const TakenAlong &row) { return decoder.chainOf(row.letter) != nullptr; };
    const auto maskFailures = [&] {
        for (TakenAlong &row : decision.takenAlong)
            row.letter = OmittedPayload::ofEncrypted(row.letter, decoder).removedFrom(row.letter);
    };
    if (std::ranges::any_of(decision.takenAlong, hasChain))
        co_await onWorker(maskFailures);
    if (!journal)
        co_return fail(noJournalError());
    co_return co_await journal->prepareRemoval(action->entry.id, decision.takenAlong);
}

QCoro::Task<> SendContext::concludeGone(Action *action) const
{
    Verdict &verdict = action->verdict;
    verdict.letterGone = true;
    if (journal)
        verdict.earlier = (co_await priorRemoval(journal, action->entry.broker, verdict.letter)).value_or(std::nullopt);
    action->conclude(Outcome::Gone, verdict.earlier ? VerdictCode::GoneByUs : VerdictCode::None);
}

} // namespace dlo
