// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/sendsteps.h"

#include "journal/earliertaking.h"
#include "redrive/copysearch.h"
#include "redrive/letterlook.h"
#include "redrive/outcomes.h"
#include "redrive/sendwindow.h"

#include <QDateTime>

namespace dlo {

namespace {

Step firstStepOf(const RedriveRequest &request)
{
    return request.action == RedriveAction::Remove ? Step::Removing : Step::Sending;
}

} // namespace

QCoro::Task<> SendSteps::execute(JournalEntry entry, const RedriveRequest &request, const PushItem &message)
{
    const bool reachesOthers = entry.removesSiblings;
    // The journal has it since that removal, and by its address a broker may find what came later.
    if (reachesOthers && m_action.course().lookAge.count() > 0
        && m_action.resources().redriver->look()->wasTakenAlong(entry.letter)) {
        m_verdict.letterGone = true;
        co_return m_action.setOutcome(Outcome::Gone, VerdictCode::TakenAlong);
    }
    const Capabilities &can = m_action.capabilities();
    if (request.removes() && !request.knowsSentBefore && can.identity == Identity::Weak) {
        if (co_await wasRemovedSincePlanned())
            co_return;
    }
    // A list would cost another pass through the queue, so a letter that stays is reserved too.
    const bool reserves = request.action == RedriveAction::Republish && can.removesByReceipt
        && (request.removeOriginal || can.settlement == Settlement::Acknowledge);
    // A lookup of the handled mark costs less than a list, and sees what a colleague did a moment ago.
    std::function<QCoro::Task<bool>()> check;
    if (request.action == RedriveAction::Republish && can.settlement == Settlement::MarkHandled)
        check = [this] { return isUnhandled(); };
    const bool checked = check || (!reserves && isChecked(request, reachesOthers));
    auto claimed = checked ? m_action.begin(std::move(entry), m_letter, firstStepOf(request), check)
                           : m_action.claim(std::move(entry), m_letter);
    if (!co_await claimed)
        co_return;
    UnwrittenMessages &unwritten = *m_action.resources().unwritten;
    if (request.pushes())
        unwritten.insert(m_action.entry(), message);
    m_verdict.takesOthers = checked && reachesOthers;
    if (checked)
        co_await perform(request, message);
    else if (co_await m_action.mayContinue(false))
        co_await (reserves ? pushReserved(message, request.removeOriginal)
                           : checkAndPerform(request, message, reachesOthers));
    if (m_verdict.outcome != Outcome::Unknown)
        unwritten.remove(m_action.entry());
}

//! The key of one of several identical messages matches any of them, so a plan that is run twice would remove another.
//! True: the verdict is final.
QCoro::Task<bool> SendSteps::wasRemovedSincePlanned()
{
    const auto &with = m_action.resources();
    const EpochMs plannedAt = m_action.course().plannedAt;
    const auto twins = m_action.broker() ? m_action.broker()->twinsOf(m_verdict.letter) : std::nullopt;
    if (plannedAt == 0 || !twins || twins->count == 1)
        co_return false;
    const auto earlier = co_await earlierTaking(with.journal, with.redriver->origin().broker, m_verdict.letter);
    if (!earlier || !m_action.broker()) {
        m_verdict = notBegun(
            m_verdict,
            earlier.error_or(Error{.kind = ErrorKind::Cancelled, .code = codeName(VerdictCode::NotConnected)}));
        co_return true;
    }
    const EarlierTaking taking = earlier->value_or(EarlierTaking());
    if (taking.at < plannedAt)
        co_return false;
    m_verdict.letterGone = true;
    m_verdict.earlier = taking;
    m_action.setOutcome(Outcome::Gone, VerdictCode::GoneByUs);
    co_return true;
}

//! A recent reading of the list says that the letter is there, and that its removal takes no other along.
bool SendSteps::isChecked(const RedriveRequest &request, bool reachesOthers) const
{
    const auto look = m_action.resources().redriver->look();
    const auto maxAge = m_action.course().lookAge;
    if (!reachesOthers)
        return request.action != RedriveAction::Republish || look->hasSeen(m_action.broker(), m_letter, maxAge);
    const auto found = look->lookedUp(m_action.broker(), m_letter, maxAge);
    return found && found->isListed && found->isComplete && found->others.empty() && !found->current;
}

//! A list that has been on screen for long may show letters that somebody has replayed since.
QCoro::Task<> SendSteps::checkAndPerform(const RedriveRequest &request, const PushItem &message, bool reachesOthers)
{
    using Kind = RemovalDecision::Kind;
    Result<std::optional<RemovalDecision>> decided;
    if (reachesOthers)
        decided = co_await m_action.decideRemoval(request);
    else
        decided = (co_await m_action.isListed(m_letter)).transform([](bool listed) {
            return listed ? std::optional(RemovalDecision()) : std::nullopt;
        });
    if (!decided) {
        decided.error().mayHaveHappened = false; // of a read: nothing was sent
        co_return co_await m_action.conclude(decided.error());
    }
    if (!*decided)
        co_return co_await concludeGone();
    const RemovalDecision &decision = **decided;
    if (decision.kind == Kind::Refuse || decision.kind == Kind::AlreadySent) {
        m_verdict = decision.applyTo(m_verdict);
        co_return co_await m_action.conclude(m_verdict.outcome);
    }
    if (const auto prepared = co_await m_action.prepareRemoval(decision); !prepared) {
        co_await m_action.giveUp(VerdictCode::Journal, false);
        m_verdict = notBegun(m_verdict, prepared.error());
        co_return;
    }
    if (!co_await m_action.start(firstStepOf(request)))
        co_return;
    if (decision.kind == Kind::Proceed) {
        if (reachesOthers)
            m_verdict = decision.applyTo(m_verdict);
        co_return co_await perform(request, message);
    }
    co_await push(message, false, false);
    if (m_verdict.outcome != Outcome::Done)
        co_return;
    m_action.resources().guard->noteDeferred(m_letter);
    if (m_verdict.code == VerdictCode::None)
        m_verdict = decision.applyTo(m_verdict);
}

//! With Capabilities::removesByReceipt nothing is pushed unless the letter is held for its removal.
QCoro::Task<> SendSteps::pushReserved(const PushItem &message, bool removeOriginal)
{
    // Before the journal says "sending": a search takes long, and a crash in it must leave nothing in doubt.
    auto held = co_await m_action.reserve(m_letter);
    if (held.value_or(false)) {
        if (!co_await m_action.start(Step::Sending))
            co_return;
        held = co_await m_action.reserve(m_letter); // the wait for its turn may have outlasted the receipt
        if (!co_await m_action.mayContinue(true))
            co_return;
    }
    if (held)
        co_return co_await (*held ? push(message, removeOriginal, false) : concludeGone());
    co_await concludeUnreserved(held.error());
}

//! False: the verdict is final.
QCoro::Task<bool> SendSteps::isUnhandled()
{
    const auto open = co_await m_action.reserve(m_letter);
    if (!open)
        co_await concludeUnreserved(open.error());
    else if (!*open)
        co_await concludeGone();
    co_return open.value_or(false);
}

QCoro::Task<> SendSteps::concludeUnreserved(Error error)
{
    error.mayHaveHappened = false; // nothing was pushed
    co_await m_action.conclude(error.kind == ErrorKind::Conflict ? Outcome::Failed : outcomeOf(error), {}, error);
}

//! The request's first step is on disk.
QCoro::Task<> SendSteps::perform(const RedriveRequest &request, const PushItem &message)
{
    if (request.action == RedriveAction::Replay)
        return replay(request.to);
    return request.action == RedriveAction::Remove ? removeOnly() : push(message, request.removes(), false);
}

QCoro::Task<> SendSteps::push(const PushItem &message, bool removeOriginal, bool repeated)
{
    const bool isFindable = m_action.broker()->copyFinder() != nullptr;
    const EpochMs sentAt = QDateTime::currentMSecsSinceEpoch();
    const auto pushed = co_await m_action.broker()->push(message);
    noteResponse();
    if (!pushed && isFindable && pushed.error().mayHaveHappened)
        co_return co_await resolveLostPush(message, removeOriginal, sentAt, pushed.error());
    if (!pushed && isFindable && repeated) // a scan has proven that the first did not arrive either
        co_return co_await m_action.conclude(Outcome::Failed, VerdictCode::NotStored, pushed.error());
    // That a repeated push did not happen says nothing of the one before, whose outcome it was to find out.
    if (!pushed)
        co_return co_await m_action.conclude(repeated ? Outcome::Unknown : outcomeOf(pushed.error()), {},
                                             pushed.error());
    if (!pushed->transactionId.isEmpty() && pushed->transactionId != m_verdict.newTransactionId)
        co_return co_await m_action.conclude(Outcome::Unknown, VerdictCode::OtherTransaction);
    m_verdict.newMessageId = pushed->messageId;
    if (pushed->status == PushStatus::Buffered)
        co_return co_await m_action.conclude(Outcome::Unknown, VerdictCode::Buffered);
    if (pushed->status == PushStatus::Duplicate) {
        if (!repeated && !co_await wasSentBefore())
            co_return co_await m_action.conclude(Outcome::Duplicate);
        m_verdict.code = VerdictCode::AlreadyThere;
    } else if (const Capabilities &can = m_action.capabilities();
               can.deduplication != Deduplication::None && !can.tellsDuplicates && !pushed->transactionId.isEmpty()) {
        Result<bool> isStored = false;
        if (!repeated)
            isStored = co_await wasStoredBefore();
        if (!isStored)
            co_return co_await m_action.conclude(Outcome::Unknown, VerdictCode::Journal, isStored.error());
        if (*isStored)
            co_return co_await m_action.conclude(Outcome::Duplicate);
        if (repeated || co_await wasSentBefore())
            m_verdict.code = VerdictCode::SameId;
    } else if (repeated) {
        m_verdict.code = VerdictCode::SentNow;
    }
    if (removeOriginal)
        co_await removeSent(repeated);
    else
        co_await m_action.conclude(Outcome::Done);
}

//! \a error left the outcome of the push unknown.
QCoro::Task<> SendSteps::resolveLostPush(const PushItem &message, bool removeOriginal, EpochMs sentAt, Error error)
{
    CopySearch::Push push{.to = m_verdict.to,
                          .transactionId = m_verdict.newTransactionId,
                          .headers = message.headers,
                          .sentAt = sentAt,
                          .isRepeat = true,
                          .isStopped = [this] { return m_action.notNow() != VerdictCode::None; }};
    CopySearch::Finding found;
    if (m_action.broker() && error.kind != ErrorKind::Cancelled)
        found = co_await m_action.resources().redriver->copySearch()->find(m_action.broker(), std::move(push));
    if (found.code != VerdictCode::AlreadyThere) {
        error.mayHaveHappened = found.code != VerdictCode::NotStored;
        if (error.mayHaveHappened)
            co_return co_await m_action.conclude(error);
        co_return co_await m_action.conclude(Outcome::Failed, found.code, error);
    }
    m_verdict.newMessageId = found.messageId;
    if (removeOriginal)
        co_await removeSent(false);
    else
        co_await m_action.conclude(Outcome::Done);
}

QCoro::Task<bool> SendSteps::wasSentBefore()
{
    Journal *journal = m_action.resources().journal;
    co_return journal && (co_await journal->sentBefore(m_action.entry())).value_or(false);
}

//! A broker that drops a duplicate silently returns the message ID of the earlier copy.
QCoro::Task<Result<bool>> SendSteps::wasStoredBefore()
{
    Journal *journal = m_action.resources().journal;
    if (!journal)
        co_return fail({.kind = ErrorKind::Cancelled, .component = Component::Journal});
    co_return co_await journal->storedBefore(m_action.entry(), m_verdict.newMessageId);
}

QCoro::Task<> SendSteps::removeSent(bool resolving)
{
    std::optional<QCoro::Task<Result<void>>> noting;
    if (m_action.broker() && m_action.capabilities().settlement == Settlement::MarkHandled) {
        // A mark destroys nothing, so it need not wait for this step; a local one shares its commit. It is no request
        // to the destination either, and takes no place in the window.
        noting.emplace(m_action.advance(Step::Removing));
    } else if (m_action.broker()) {
        // That it was sent is in this step too: before the next request the disk is waited for once.
        if (const auto removing = co_await m_action.advance(Step::Removing); !removing)
            co_return m_action.setOutcome(Outcome::SentNotRemoved, VerdictCode::Journal, removing.error());
        if (const auto &gate = m_action.course().gate)
            co_await gate->mayFinish();
    }
    if (!m_action.broker())
        co_return co_await m_action.conclude(Outcome::SentNotRemoved, VerdictCode::NotConnected);
    const auto settled = co_await settle();
    if (noting) {
        [[maybe_unused]] const auto noted = co_await std::move(*noting); // conclude() supersedes it, or fails too
    }
    if (!settled)
        co_return co_await m_action.conclude(Outcome::SentNotRemoved, {}, settled.error());
    // It was there right before the push: whoever took it may have replayed it.
    const auto gone = resolving ? VerdictCode::WasGone : VerdictCode::GoneMeanwhile;
    co_await m_action.conclude(Outcome::Done, m_verdict.removed ? VerdictCode::None : gone);
}

QCoro::Task<> SendSteps::removeOnly()
{
    if (const auto settled = co_await settle(); !settled)
        co_return co_await m_action.conclude(settled.error());
    if (!m_verdict.removed)
        co_return co_await concludeGone();
    co_await m_action.conclude(Outcome::Done);
}

QCoro::Task<Result<RemoveReceipt>> SendSteps::settle()
{
    const bool discards = m_verdict.action == RedriveAction::Remove;
    Handling handling{.state = discards ? HandledState::Discarded : HandledState::Redriven, .reason = m_reason};
    if (!discards && m_reason.isEmpty())
        handling.reason
            = QStringLiteral("→ ") + (m_verdict.newMessageId.isEmpty() ? m_verdict.to.queue : m_verdict.newMessageId);
    auto settled = co_await m_action.resources().lease->settleAs(m_letter, std::move(handling));
    noteResponse();
    if (settled) {
        m_verdict.letterGone = true;
        m_verdict.removed = settled->status != RemoveStatus::Gone;
        if (m_verdict.removed || m_verdict.action != RedriveAction::Remove)
            m_verdict.rowsRemoved = settled->rows;
        noteRemoved();
    }
    co_return settled;
}

QCoro::Task<> SendSteps::replay(const std::optional<Destination> &to)
{
    Replayer *replayer = m_action.broker()->replayer();
    if (!replayer)
        co_return co_await m_action.conclude(missingAbilityError());
    const auto moved = co_await replayer->replay(m_letter, to);
    noteResponse();
    if (!moved)
        co_return co_await m_action.conclude(moved.error());
    m_verdict.newTransactionId = moved->newTransactionId;
    m_verdict.newMessageId = moved->newMessageId;
    if (!moved->to.queue.isEmpty())
        m_verdict.to = moved->to;
    m_verdict.removed = moved->rowRemoved;
    m_verdict.letterGone = moved->rowRemoved; // also of a copy that is only buffered
    noteRemoved();
    switch (moved->status) {
    case ReplayStatus::Moved:
        m_verdict.letterGone = true;
        // Whoever removed the row between the broker's push and its delete may have replayed it too.
        co_return co_await m_action.conclude(Outcome::Done,
                                             moved->rowRemoved ? VerdictCode::None : VerdictCode::GoneMeanwhile);
    case ReplayStatus::CopiedNotRemoved:
        co_return co_await m_action.conclude(Outcome::SentNotRemoved);
    case ReplayStatus::Duplicate:
        co_return co_await m_action.conclude(Outcome::Duplicate);
    case ReplayStatus::Gone:
        co_return co_await concludeGone();
    case ReplayStatus::Buffered:
        break;
    }
    co_await m_action.conclude(Outcome::Unknown, VerdictCode::Buffered);
}

QCoro::Task<> SendSteps::concludeGone()
{
    m_verdict.letterGone = true;
    // Whose doing it was is told where it can be; without that it is gone all the same.
    if (const auto &with = m_action.resources(); with.redriver && with.journal) {
        const auto earlier = co_await earlierTaking(with.journal, with.redriver->origin().broker, m_verdict.letter);
        m_verdict.earlier = earlier.value_or(std::nullopt);
    }
    co_await m_action.conclude(Outcome::Gone, m_verdict.earlier ? VerdictCode::GoneByUs : VerdictCode::None);
}

void SendSteps::noteResponse() const
{
    if (const auto &gate = m_action.course().gate)
        gate->answered();
}

//! In a run, letters of the same message must not be pushed a second time because an older list still shows them.
void SendSteps::noteRemoved() const
{
    if (const Redriver *redriver = m_action.resources().redriver;
        redriver && m_verdict.removed && m_verdict.takesOthers)
        redriver->look()->noteRemoved(m_verdict.letter);
}

} // namespace dlo
