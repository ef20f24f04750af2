// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redrivesteps.h"

#include "journal/earliertaking.h"
#include "redrive/letterlook.h"
#include "journal/redriveresult.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

Step stepOf(Outcome outcome)
{
    switch (outcome) {
    case Outcome::Done:
        return Step::Done;
    case Outcome::Refused:
        return Step::Refused;
    case Outcome::Failed:
        return Step::Failed;
    case Outcome::Gone:
        return Step::Gone;
    case Outcome::Duplicate:
        return Step::Duplicate;
    case Outcome::SentNotRemoved:
        return Step::Sent;
    case Outcome::Unknown:
        break;
    }
    return Step::Unknown;
}

Step firstStepOf(const RedriveRequest &request)
{
    return request.action == RedriveAction::Remove ? Step::Removing : Step::Sending;
}

QString noteOf(const Verdict &verdict)
{
    if (verdict.code != VerdictCode::None)
        return codeName(verdict);
    if (verdict.action == RedriveAction::Purge && verdict.rowsRemoved)
        return QString::number(*verdict.rowsRemoved);
    if (!verdict.error)
        return {};
    return verdict.error->serverText.isEmpty() ? verdict.error->code : verdict.error->serverText;
}

Verdict with(Verdict verdict, Outcome outcome, VerdictCode code = {}, const std::optional<Error> &error = std::nullopt)
{
    verdict.outcome = outcome;
    if (code != VerdictCode::None)
        verdict.code = code;
    if (error)
        verdict.error = error;
    return verdict;
}

} // namespace

VerdictCode codeOf(const Error &error)
{
    return isJournalTrouble(error.code) ? VerdictCode::Journal : verdictCodeOf(error.code);
}

Verdict notBegun(Verdict verdict, const Error &error)
{
    if (error.mayHaveHappened) // nothing was sent, but the journal has it as begun and cannot be told otherwise
        return with(std::move(verdict), Outcome::Unknown, VerdictCode::JournalBehind, error);
    const VerdictCode code = codeOf(error);
    return with(std::move(verdict), Outcome::Refused, code == VerdictCode::Claimed ? VerdictCode::Busy : code, error);
}

Outcome outcomeOf(const Error &error)
{
    if (error.mayHaveHappened)
        return Outcome::Unknown;
    switch (error.kind) {
    case ErrorKind::Auth:
    case ErrorKind::Forbidden:
    case ErrorKind::NotFound:
    case ErrorKind::RouteMissing:
    case ErrorKind::Conflict:
    case ErrorKind::Rejected:
    case ErrorKind::TooLarge:
        return Outcome::Refused;
    case ErrorKind::Network:
    case ErrorKind::Timeout:
    case ErrorKind::Tls:
    case ErrorKind::RateLimited:
    case ErrorKind::Unavailable:
    case ErrorKind::Malformed:
    case ErrorKind::Cancelled:
        break;
    }
    return Outcome::Failed;
}

QCoro::Task<Result<qint64>> Redriver::Steps::claim(Steps steps, JournalEntry entry, DeadLetter letter)
{
    if (!steps.m_journal)
        co_return fail({.kind = ErrorKind::Unavailable, .code = u"journal"_s});
    co_return co_await steps.m_journal->claim(std::move(entry), std::move(letter));
}

QCoro::Task<Result<void>> Redriver::Steps::start(Steps steps, qint64 id, Step first)
{
    const auto gate = steps.m_course.gate;
    bool begun = false;
    VerdictCode code = steps.notNow();
    if (code == VerdictCode::None && gate) {
        code = co_await gate->mayWrite();
        if (code == VerdictCode::None)
            code = steps.notNow();
    }
    if (code == VerdictCode::None && steps.m_journal) {
        const auto written = co_await steps.m_journal->advance(id, first);
        if (!written)
            co_return fail(written.error());
        begun = true;
        code = co_await maySend(steps);
        if (code == VerdictCode::None)
            co_return Result<void>();
    }
    co_return fail(co_await giveUp(steps, id, code == VerdictCode::None ? VerdictCode::Journal : code, begun));
}

//! Closed or locked while the intent was written: nothing was sent. That it was \a begun is on disk, and what the
//! journal says holds when it cannot be told otherwise: after a crash it would be all that is known.
QCoro::Task<Error> Redriver::Steps::giveUp(Steps steps, qint64 id, VerdictCode code, bool begun)
{
    if (steps.m_journal) {
        const auto released = co_await steps.m_journal->release(id, Step::Failed, codeName(code));
        if (!released && begun) {
            Error error = released.error();
            error.mayHaveHappened = true;
            co_return error;
        }
    }
    co_return Error{.kind = ErrorKind::Cancelled, .code = codeName(code)};
}

Verdict Redriver::Steps::notStarted(Verdict verdict, const Error &error)
{
    if (error.mayHaveHappened)
        return with(std::move(verdict), Outcome::Unknown, VerdictCode::JournalBehind, error);
    return with(std::move(verdict), Outcome::Refused, codeOf(error), error);
}

QCoro::Task<Verdict> Redriver::Steps::concludeGone(Steps steps, qint64 id, Verdict verdict, VerdictCode code)
{
    verdict.letterGone = true;
    if (code == VerdictCode::None && steps.m_redriver && steps.m_journal) {
        // Whose doing it was is told where it can be; without that it is gone all the same.
        const auto earlier = co_await earlierTaking(steps.m_journal, steps.m_redriver->m_origin.broker, verdict.letter);
        if (earlier && *earlier) {
            verdict.earlier = *earlier;
            code = VerdictCode::GoneByUs;
        }
    }
    co_return co_await conclude(steps, id, with(verdict, Outcome::Gone, code));
}

QCoro::Task<Result<qint64>> Redriver::Steps::begin(Steps steps, JournalEntry entry, DeadLetter letter, Step first)
{
    const auto gate = steps.m_course.gate;
    VerdictCode code = steps.notNow();
    if (code == VerdictCode::None && gate) {
        code = co_await gate->mayWrite();
        if (code == VerdictCode::None)
            code = steps.notNow();
    }
    if (code != VerdictCode::None)
        co_return fail({.kind = ErrorKind::Cancelled, .code = codeName(code)});
    entry.step = first;
    const auto id = co_await claim(steps, std::move(entry), std::move(letter));
    if (!id)
        co_return id;
    code = co_await maySend(steps);
    if (code != VerdictCode::None)
        co_return fail(co_await giveUp(steps, *id, code, true));
    co_return *id;
}

//! Why the request may not go out now, although the journal has been told; empty: it may.
QCoro::Task<VerdictCode> Redriver::Steps::maySend(Steps steps)
{
    const auto gate = steps.m_course.gate;
    VerdictCode code = steps.notNow();
    if (code == VerdictCode::None && gate) {
        code = co_await gate->maySend();
        if (code == VerdictCode::None)
            code = steps.notNow();
    }
    co_return code;
}

VerdictCode Redriver::Steps::notNow() const
{
    // The connection may be closed for this redriver while its broker lives on and answers what is under way.
    if (!broker() || m_redriver->m_broker != m_broker)
        return VerdictCode::NotConnected;
    if (m_redriver->isLocked())
        return VerdictCode::ReadOnly;
    return m_course.gate ? m_course.gate->refusal() : VerdictCode::None;
}

bool Redriver::Steps::isTakenAlong(const LetterKey &letter) const
{
    return m_redriver && m_course.lookAge.count() > 0 && m_redriver->m_look->wasTakenAlong(letter);
}

void Redriver::Steps::noteRemoved(const Verdict &verdict) const
{
    if (verdict.removed && verdict.takesOthers && m_redriver)
        m_redriver->m_look->noteRemoved(verdict.letter);
}

bool Redriver::Steps::isChecked(const RedriveRequest &request, bool reachesOthers) const
{
    const LetterLook &look = *m_redriver->m_look;
    if (!reachesOthers)
        return request.action != RedriveAction::Republish || look.hasSeen(m_broker, request.letter, m_course.lookAge);
    const auto found = look.lookedUp(m_broker, request.letter, m_course.lookAge);
    return found && found->isListed && found->isComplete && found->others.empty() && !found->current;
}

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Verdict> Redriver::Steps::execute(Steps steps, JournalEntry entry, RedriveRequest request, Message message,
                                              Verdict verdict)
{
    const bool reachesOthers = entry.removesSiblings;
    if (reachesOthers && steps.isTakenAlong(entry.letter)) { // the journal has it since that removal
        verdict.letterGone = true;
        co_return with(verdict, Outcome::Gone, VerdictCode::TakenAlong);
    }
    const bool reserves = request.action == RedriveAction::Republish && request.removeOriginal
        && steps.m_broker->info().capabilities.removesByReceipt;
    // What needs no further look is claimed and begun in one write.
    const bool checked = !reserves && steps.isChecked(request, reachesOthers);
    const auto unwritten = steps.m_redriver->m_unwritten;
    const auto id = co_await (checked ? begin(steps, std::move(entry), request.letter, firstStepOf(request))
                                      : claim(steps, std::move(entry), request.letter));
    if (!id)
        co_return notBegun(verdict, id.error());
    if (request.pushes())
        unwritten->insert(*id, message);
    verdict.takesOthers = checked && reachesOthers;
    if (checked)
        verdict = co_await perform(steps, *id, std::move(request), std::move(message), verdict);
    else if (reserves)
        verdict = co_await pushReserved(steps, *id, std::move(request.letter), std::move(message), verdict);
    else
        verdict = co_await checkAndPerform(steps, *id, std::move(request), std::move(message), reachesOthers, verdict);
    if (verdict.outcome != Outcome::Unknown)
        unwritten->remove(*id);
    co_return verdict;
}

QCoro::Task<Result<std::optional<RemovalDecision>>> Redriver::Steps::decideRemoval(Steps steps, RedriveRequest request)
{
    if (!steps.broker())
        co_return fail({.kind = ErrorKind::Cancelled, .code = codeName(VerdictCode::NotConnected)});
    const Redriver &redriver = *steps.m_redriver;
    const auto guard = redriver.m_guard;
    const auto found = co_await redriver.m_look->lookUp(steps.m_broker, request.letter, steps.m_course.lookAge,
                                                        redriver.m_lookLimit);
    if (!found)
        co_return fail(found.error());
    co_return found->isListed ? std::optional(guard->decide(request, *found)) : std::nullopt;
}

QCoro::Task<Result<void>> Redriver::Steps::prepareRemoval(Steps steps, qint64 id, RemovalDecision decision)
{
    if (decision.kind == RemovalDecision::Kind::Proceed && decision.takenAlong.empty())
        co_return Result<void>();
    if (!steps.m_journal)
        co_return fail({.kind = ErrorKind::Unavailable, .code = codeName(VerdictCode::Journal)});
    co_return co_await steps.m_journal->prepareRemoval(id, std::move(decision));
}

QCoro::Task<Verdict> Redriver::Steps::checkAndPerform(Steps steps, qint64 id, RedriveRequest request, Message message,
                                                      bool reachesOthers, Verdict verdict)
{
    using Kind = RemovalDecision::Kind;
    if (const auto code = steps.notNow(); code != VerdictCode::None)
        co_return notStarted(verdict, co_await giveUp(steps, id, code, false));
    Result<std::optional<RemovalDecision>> decision;
    if (reachesOthers)
        decision = co_await decideRemoval(steps, request);
    else
        decision = (co_await isListed(steps, request.letter)).transform([](bool listed) {
            return listed ? std::optional(RemovalDecision()) : std::nullopt;
        });
    if (!decision) {
        Error error = decision.error();
        error.mayHaveHappened = false; // of a read: nothing was sent
        co_return co_await conclude(steps, id, with(verdict, outcomeOf(error), {}, error));
    }
    if (!*decision)
        co_return co_await concludeGone(steps, id, verdict);
    const Kind kind = (*decision)->kind;
    if (kind == Kind::Refuse || kind == Kind::AlreadySent)
        co_return co_await conclude(steps, id, (*decision)->applyTo(verdict));
    if (const auto prepared = co_await prepareRemoval(steps, id, **decision); !prepared) {
        co_await giveUp(steps, id, VerdictCode::Journal, false);
        co_return notStarted(verdict, prepared.error());
    }
    if (const auto started = co_await start(steps, id, firstStepOf(request)); !started)
        co_return notStarted(verdict, started.error());
    if (kind == Kind::Proceed) {
        verdict = reachesOthers ? (*decision)->applyTo(verdict) : verdict;
        co_return co_await perform(steps, id, std::move(request), std::move(message), verdict);
    }
    const auto guard = steps.m_redriver->m_guard;
    verdict = co_await push(steps, id, request.letter, std::move(message), false, false, verdict);
    if (verdict.outcome == Outcome::Done) {
        guard->noteDeferred(request.letter);
        verdict = verdict.code == VerdictCode::None ? (*decision)->applyTo(verdict) : verdict;
    }
    co_return verdict;
}

QCoro::Task<Verdict> Redriver::Steps::perform(Steps steps, qint64 id, RedriveRequest request, Message message,
                                              Verdict verdict)
{
    if (request.action == RedriveAction::Replay)
        return replay(std::move(steps), id, std::move(request.letter), std::move(request.to), std::move(verdict));
    if (request.action == RedriveAction::Remove)
        return removeOnly(std::move(steps), id, std::move(request.letter), std::move(verdict));
    const bool removes = request.removes();
    return push(std::move(steps), id, std::move(request.letter), std::move(message), removes, false,
                std::move(verdict));
}
// NOLINTEND(performance-unnecessary-value-param)

QCoro::Task<Verdict> Redriver::Steps::conclude(Steps steps, qint64 id, Verdict verdict)
{
    if (!steps.m_journal)
        co_return verdict;
    // A run puts back what met a credential that had run out, and so must whoever goes on with it from the journal.
    const bool waits = steps.m_course.run != 0 && ruleOn(verdict).state == RowState::NotStarted;
    const auto written
        = co_await steps.m_journal->release(id, waits ? Step::Failed : stepOf(verdict.outcome), noteOf(verdict),
                                            {verdict.newTransactionId, verdict.newMessageId});
    if (!written && verdict.code == VerdictCode::None)
        verdict.code = VerdictCode::Journal;
    co_return verdict;
}

QCoro::Task<Verdict> Redriver::Steps::push(Steps steps, qint64 id, DeadLetter letter, Message message,
                                           bool removeOriginal, bool expected, Verdict verdict)
{
    PushItem item{verdict.to, verdict.newTransactionId, std::move(message.payload), std::move(message.headers)};
    const bool tellsDuplicates = steps.m_broker->info().capabilities.tellsDuplicates;
    const auto pushed = co_await steps.m_broker->push(std::move(item));
    steps.answered();
    if (!pushed) {
        // That this push did not happen says nothing of the one before, whose outcome it was to find out.
        const auto outcome = expected ? Outcome::Unknown : outcomeOf(pushed.error());
        co_return co_await conclude(steps, id, with(verdict, outcome, {}, pushed.error()));
    }
    if (!pushed->transactionId.isEmpty() && pushed->transactionId != verdict.newTransactionId)
        co_return co_await conclude(steps, id, with(verdict, Outcome::Unknown, VerdictCode::OtherTransaction));
    verdict.newMessageId = pushed->messageId;
    if (pushed->status == PushStatus::Buffered)
        co_return co_await conclude(steps, id, with(verdict, Outcome::Unknown, VerdictCode::Buffered));
    if (pushed->status == PushStatus::Duplicate) {
        bool ours = expected;
        if (!ours && steps.m_journal) {
            const auto before = co_await steps.m_journal->sentBefore(id);
            ours = before.value_or(false);
        }
        if (!ours)
            co_return co_await conclude(steps, id, with(verdict, Outcome::Duplicate));
        verdict.code = VerdictCode::AlreadyThere;
    } else if (!tellsDuplicates && !pushed->transactionId.isEmpty()) {
        if (expected || (steps.m_journal && (co_await steps.m_journal->sentBefore(id)).value_or(false)))
            verdict.code = VerdictCode::SameId;
    } else if (expected) {
        verdict.code = VerdictCode::SentNow;
    }
    if (!removeOriginal)
        co_return co_await conclude(steps, id, with(verdict, Outcome::Done));
    co_return co_await removeSent(steps, id, std::move(letter), expected, std::move(verdict));
}

QCoro::Task<Verdict> Redriver::Steps::removeSent(Steps steps, qint64 id, DeadLetter letter, bool resolving,
                                                 Verdict verdict)
{
    if (!steps.m_journal)
        co_return with(verdict, Outcome::SentNotRemoved, VerdictCode::Journal);
    if (!steps.broker())
        co_return co_await conclude(steps, id, with(verdict, Outcome::SentNotRemoved, VerdictCode::NotConnected));
    // That it was sent is in this step too: before the next request the disk is waited for once.
    const auto removing = co_await steps.m_journal->advance(id, Step::Removing);
    if (!removing)
        co_return with(verdict, Outcome::SentNotRemoved, VerdictCode::Journal, removing.error());
    if (const auto gate = steps.m_course.gate)
        co_await gate->mayFinish();
    if (!steps.broker())
        co_return co_await conclude(steps, id, with(verdict, Outcome::SentNotRemoved, VerdictCode::NotConnected));

    const auto removed = co_await steps.m_broker->remove(std::move(letter));
    steps.answered();
    if (!removed)
        co_return co_await conclude(steps, id, with(verdict, Outcome::SentNotRemoved, {}, removed.error()));
    const bool gone = removed->status == RemoveStatus::Gone;
    verdict.letterGone = true;
    verdict.removed = !gone;
    verdict.rowsRemoved = removed->rows;
    // Of many letters, those of the same message must not be pushed a second time by a list that was read before.
    steps.noteRemoved(verdict);
    // It was there right before the push: whoever took it may have replayed it.
    const auto code = resolving ? VerdictCode::WasGone : VerdictCode::GoneMeanwhile;
    co_return co_await conclude(steps, id, with(verdict, Outcome::Done, gone ? code : VerdictCode::None));
}

QCoro::Task<Verdict> Redriver::Steps::replay(Steps steps, qint64 id, DeadLetter letter, std::optional<Destination> to,
                                             Verdict verdict)
{

    const auto moved = co_await steps.m_broker->replay(std::move(letter), std::move(to));
    steps.answered();
    if (!moved)
        co_return co_await conclude(steps, id, with(verdict, outcomeOf(moved.error()), {}, moved.error()));
    verdict.newTransactionId = moved->newTransactionId;
    verdict.newMessageId = moved->newMessageId;
    if (!moved->to.queue.isEmpty())
        verdict.to = moved->to;
    verdict.removed = moved->rowRemoved;
    verdict.letterGone = moved->rowRemoved; // also of a copy that is only buffered
    steps.noteRemoved(verdict);
    switch (moved->status) {
    case ReplayStatus::Moved:
        verdict.letterGone = true;
        co_return co_await conclude(steps, id, with(verdict, Outcome::Done));
    case ReplayStatus::CopiedNotRemoved:
        co_return co_await conclude(steps, id, with(verdict, Outcome::SentNotRemoved));
    case ReplayStatus::Duplicate:
        co_return co_await conclude(steps, id, with(verdict, Outcome::Duplicate));
    case ReplayStatus::Gone:
        co_return co_await concludeGone(steps, id, verdict);
    case ReplayStatus::Buffered:
        break;
    }
    co_return co_await conclude(steps, id, with(verdict, Outcome::Unknown, VerdictCode::Buffered));
}

QCoro::Task<Verdict> Redriver::Steps::removeOnly(Steps steps, qint64 id, DeadLetter letter, Verdict verdict)
{

    const auto removed = co_await steps.m_broker->remove(std::move(letter));
    steps.answered();
    if (!removed)
        co_return co_await conclude(steps, id, with(verdict, outcomeOf(removed.error()), {}, removed.error()));
    if (removed->status == RemoveStatus::Gone)
        co_return co_await concludeGone(steps, id, verdict);
    verdict.letterGone = true;
    verdict.removed = true;
    verdict.rowsRemoved = removed->rows;
    steps.noteRemoved(verdict);
    co_return co_await conclude(steps, id, with(verdict, Outcome::Done));
}

} // namespace dlo
