// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/recovery.h"

#include "brokers/idempotentsender.h"
#include "base/core/job.h"
#include "journal/entries/journalrescues.h"
#include "journal/entries/journalrow.h"
#include "base/json/jsonprecision.h"
#include "redrive/copylookup.h"
#include "redrive/copysearch.h"
#include "redrive/outcomes.h"
#include "redrive/preconditions.h"
#include "redrive/transactionid.h"
#include "redrive/transactionproof.h"
#include "redrive/preparedmessage.h"

#include <QDateTime>

#include <algorithm>

namespace dlo {

namespace {

bool isRemovalDue(const JournalEntry &entry)
{
    return entry.action == RedriveAction::Remove || isKnownSent(entry);
}

//! The mark of a redrive has the user's reason, or else ends with the copy's position.
bool namesAnotherCopy(const Handling &mark, const JournalEntry &entry, const Verdict &verdict)
{
    const QString &copy = verdict.newMessageId.isEmpty() ? entry.newMessageId : verdict.newMessageId;
    return mark.state == HandledState::Redriven && mark.reason != entry.reason
        && !mark.reason.endsWith(u' ' + (copy.isEmpty() ? entry.to.queue : copy));
}

std::optional<Broker::Twins> twinsOfEntry(const Broker *broker, const JournalEntry &entry)
{
    const bool isListed = entry.action == RedriveAction::Republish || entry.action == RedriveAction::Remove;
    return broker && isListed ? broker->twinsOf(entry.letter) : std::nullopt;
}

} // namespace

std::chrono::milliseconds ageOf(const JournalEntry &entry)
{
    return std::chrono::milliseconds(QDateTime::currentMSecsSinceEpoch() - entry.at);
}

bool Recovery::needsCensus(const Broker &broker, const JournalEntry &entry)
{
    const auto twins = twinsOfEntry(&broker, entry);
    return twins && rescueCodeOf(entry) == VerdictCode::None && (twins->count > 1 || !isRemovalDue(entry));
}

QCoro::Task<> Recovery::resolve()
{
    if (!m_context.journal)
        co_return m_action.conclude(Outcome::Unknown, VerdictCode::Journal);
    if (const VerdictCode rescue = rescueCodeOf(m_entry); rescue != VerdictCode::None)
        co_return m_action.conclude(Outcome::Done, rescue); // which keeps its copy in the trash
    const Outcome open = isKnownSent(m_entry) ? Outcome::SentNotRemoved : Outcome::Unknown;
    // A listed key may be an identical message, and an absent one may have been renumbered. A Push needs neither.
    const Broker *broker = m_context.broker();
    const auto twins = twinsOfEntry(broker, m_entry);
    const Identity identity = broker ? broker->identityOf(m_entry.letter) : m_context.can.identity;
    if (identity == Identity::Weak && !twins && m_entry.action != RedriveAction::Push)
        co_return m_action.conclude(open, VerdictCode::AmbiguousIdentity);
    auto kept = co_await m_context.journal->kept(m_entry.id);
    if (!kept)
        co_return m_action.conclude(open, codeOf(kept.error()), kept.error());
    m_letter = *std::move(kept);
    if (twins)
        co_await resolveByContent(*twins);
    else if (isRemovalDue(m_entry))
        co_await finishRemoval();
    else if (m_entry.action == RedriveAction::Replay)
        co_await resolveReplay();
    else if (m_context.broker() && m_context.broker()->copyFinder())
        co_await resolveByScan();
    else
        co_await resolvePush();
}

//! Such a broker does not deduplicate, so nothing is ever published here.
QCoro::Task<> Recovery::resolveByContent(const Broker::Twins &twins)
{
    const auto transaction = co_await proveTransaction(&m_context, &m_pass, &m_entry);
    if (!transaction && isKnownSent(m_entry))
        co_return m_action.conclude(Outcome::SentNotRemoved, {}, transaction.error());
    if (!isRemovalDue(m_entry)) {
        const auto census = m_pass.census(m_entry.letter.queue);
        // That code keeps what may be the only copy in the trash, so it must not be overwritten.
        const bool wasGone = verdictCodeOf(m_entry.note) == VerdictCode::SavedCopy;
        if (!census || !transaction)
            co_return m_action.conclude(Outcome::Unknown, wasGone ? VerdictCode::SavedCopy : VerdictCode::None,
                                        census ? transaction.error() : census.error());
        // A dead letter with our redrive id proves that the copy arrived, unless an earlier entry used the same id.
        bool arrived = false;
        if (Journal *journal = m_context.journal; journal && census->transactionIds.contains(m_entry.newTransactionId))
            arrived = !(co_await journal->sentBefore(m_entry.id)).value_or(true);
        if (!arrived && *transaction != BrokerTransaction::State::Committed) {
            m_verdict.letterGone = census->counts.value(twins.content) <= 0;
            if (*transaction == BrokerTransaction::State::RolledBack && !m_verdict.letterGone)
                co_return m_action.conclude(Outcome::Failed, VerdictCode::NotStored);
            co_return m_action.conclude(
                Outcome::Unknown, m_verdict.letterGone || wasGone ? VerdictCode::SavedCopy : VerdictCode::TooLate);
        }
        m_verdict.code = VerdictCode::AlreadyThere;
        if (!m_entry.removesOriginal)
            co_return m_action.conclude(Outcome::Done);
    }
    auto finished = twins.count > 1 ? finishTwinRemoval(twins) : finishRemoval();
    co_await finished;
}

//! Removes one of the identical messages only if the queue has more of them than should remain.
QCoro::Task<> Recovery::finishTwinRemoval(const Broker::Twins &twins)
{
    const Outcome open = m_entry.action == RedriveAction::Remove ? Outcome::Unknown : Outcome::SentNotRemoved;
    const auto census = m_pass.census(m_entry.letter.queue);
    if (!census)
        co_return m_action.conclude(open, {}, census.error());
    const auto others = co_await twinRemovals(m_context.journal, m_entry, twins.content);
    if (!others)
        co_return m_action.conclude(open, VerdictCode::Journal, others.error());
    const bool isOutdated = std::ranges::any_of(*others, [&](const TwinRemoval &other) {
        return other.changedAt > census->begun && !m_pass.handled().contains(other.entry);
    });
    const Surplus surplus = isOutdated ? Surplus::Doubtful
                                       : surplusOf(m_entry, twins.count, census->counts.value(twins.content), *others);
    if (surplus == Surplus::Doubtful)
        co_return m_action.conclude(open, VerdictCode::AmbiguousIdentity);
    if (surplus == Surplus::Proven)
        co_return co_await finishRemoval();
    concludeAlreadyGone();
}

void Recovery::concludeAlreadyGone()
{
    if (m_entry.step == Step::Removing && m_verdict.settlement == Settlement::Acknowledge)
        m_verdict.earlier
            = PriorRemoval{.entry = m_entry.id, .action = m_entry.action, .at = m_entry.changedAt, .run = m_entry.run};
    m_verdict.letterGone = true;
    m_action.conclude(Outcome::Done, VerdictCode::WasGone);
}

//! By the list, or by a reservation where a list would receive or read the whole queue.
QCoro::Task<Result<bool>> Recovery::isLetterThere()
{
    const Capabilities &can = m_context.can;
    const bool reserves
        = can.settlement == Settlement::MarkHandled || (can.removesByReceipt && can.reading == ReadEffect::Received);
    return reserves ? m_context.reserve(&m_action) : m_context.isListed(&m_action);
}

/*! The row is looked for first: on C++ 0.15 a removal takes whatever message now has that transaction id, and one that
   came later under the same id is not ours to remove. */
QCoro::Task<> Recovery::finishRemoval()
{
    const bool only = m_entry.action == RedriveAction::Remove;
    const bool reachesOthers = m_context.can.removal != RemovalReach::RowOnly;
    Result<std::optional<RemovalDecision>> decision;
    Result<bool> listed;
    if (reachesOthers) {
        decision = co_await m_context.decideRemoval(&m_action);
        listed = decision.transform([](const auto &made) { return made.has_value(); });
    } else {
        listed = co_await isLetterThere();
    }
    if (!listed)
        co_return m_action.conclude(only ? Outcome::Unknown : Outcome::SentNotRemoved, {}, listed.error());
    m_verdict.letterGone = !*listed;
    if (!*listed) {
        const auto mark = co_await m_context.lease->markOf(m_entry.letter);
        const bool mayBeDuplicate = !only && (!mark || namesAnotherCopy(*mark, m_entry, m_verdict));
        if (mayBeDuplicate)
            co_return m_action.conclude(Outcome::Done, VerdictCode::GoneMeanwhile);
        co_return concludeAlreadyGone();
    }
    const auto left = only ? Outcome::Failed : Outcome::SentNotRemoved; // it is still there
    if (const Broker *broker = m_context.broker();
        !broker || !broker->info().capabilities.can(Ability::Remove) || !broker->addressable(m_letter))
        co_return m_action.conclude(left, VerdictCode::NotAddressable);
    if (reachesOthers) {
        // Other dead letters may have come to this address since the first attempt.
        if (m_entry.action == RedriveAction::Republish && (*decision)->code == VerdictCode::SharedId)
            co_return m_action.conclude(left, VerdictCode::RemovalDeferred);
        if ((*decision)->kind != RemovalDecision::Kind::Proceed)
            co_return m_action.conclude(left, (*decision)->code);
        if (const auto prepared = co_await m_context.prepareRemoval(&m_action, **decision); !prepared)
            co_return m_action.conclude(left, VerdictCode::Journal, prepared.error());
        m_verdict = (*decision)->applyTo(m_verdict);
    }
    m_action.stage = only ? Action::Stage::Checked : Action::Stage::Accepted;
}

//! Before 1.6, a second replay may make a second copy (queen-http.md 3.1), so it is never repeated there.
QCoro::Task<> Recovery::resolveReplay()
{
    // The row tells nothing: what was taken into a buffer need not ever be stored.
    if (verdictCodeOf(m_entry.note) == VerdictCode::Buffered) {
        if (co_await isMessageThere(m_entry.newTransactionId))
            co_return m_action.conclude(Outcome::Done, VerdictCode::ReplayFound);
        co_return m_action.conclude(Outcome::Unknown, VerdictCode::Buffered);
    }
    const auto listed = co_await isLetterThere();
    if (!listed)
        co_return m_action.conclude(Outcome::Unknown, {}, listed.error());
    m_verdict.letterGone = !*listed;
    const bool atomic = m_context.broker() && m_context.can.replay == ReplayKind::AtomicMove;
    if (!*listed) {
        // By that replay or by somebody's removal: only the message it became would tell them apart.
        const QString id = atomic && m_entry.to == m_letter.home()
            ? m_context.broker()->replayTransactionId(m_letter.key())
            : QString();
        if (co_await isMessageThere(id)) {
            m_verdict.newTransactionId = id; // so that the copy can be verified
            co_return m_action.conclude(Outcome::Done, VerdictCode::ReplayFound);
        }
        co_return m_action.conclude(Outcome::Gone, VerdictCode::GoneUnproven);
    }
    if (atomic && ageOf(m_entry) < Redriver::replaySettles)
        co_return co_await replayAgain();
    // One transaction: a row that is still there was not moved, and the same replay again meets the same id.
    m_action.conclude(atomic ? Outcome::Failed : Outcome::Unknown, VerdictCode::StillThere);
}

//! The first request may still take effect. Both make the same transaction ID, which deduplication stores once.
QCoro::Task<> Recovery::replayAgain()
{
    const bool remembered = co_await isRemembered();
    if (!remembered || !m_context.journal)
        co_return m_action.conclude(Outcome::Unknown, VerdictCode::TooEarly);
    if ((co_await m_context.journal->followsUnsent(m_entry.id)).value_or(true)) // it would overtake that one
        co_return m_action.conclude(Outcome::Failed, VerdictCode::StillThere);
    if (const auto code = m_context.stopReason(); code != VerdictCode::None)
        co_return m_action.conclude(Outcome::Unknown, code);
    if (m_entry.to != m_letter.home())
        m_action.request.to = m_entry.to;
    m_action.stage = Action::Stage::Checked;
}

//! Whether the letter's home partition has a message with \a transactionId.
QCoro::Task<bool> Recovery::isMessageThere(const QString &transactionId)
{
    if (m_letter.transactionId.isEmpty())
        co_return false;
    co_return co_await lookUpMessage(&m_context, m_letter.address, transactionId) == CopyPresence::Found;
}

//! Whether the broker would drop the same push again, as far as can be told.
QCoro::Task<bool> Recovery::isRemembered()
{
    const auto lasts = [this](std::chrono::seconds window) {
        const auto age = ageOf(m_entry);
        // The push that follows takes its time too, and may be under way in a proxy for as long as a replay.
        return age >= std::chrono::milliseconds(0) && age + Redriver::replaySettles <= window;
    };
    if (const IdempotentSender *sender = IdempotentSender::of(m_context.broker()))
        co_return lasts(sender->keyLifetime());
    const Deduplication deduplication = m_context.broker() ? m_context.can.deduplication : Deduplication::None;
    if (deduplication != Deduplication::Window)
        co_return deduplication == Deduplication::Forever;
    const auto window = co_await m_context.broker()->dedupWindow(m_entry.to.queue);
    co_return window.has_value() && ageOf(m_entry) <= Redriver::repeatWindow &&lasts(*window);
}

//! What the push of unknown outcome was of, from wherever it can still be had.
QCoro::Task<std::optional<PushItem>> Recovery::pushedMessage()
{
    const QPointer<Journal> &journal = m_context.journal;
    if (!journal)
        co_return std::nullopt;
    const auto payload = (co_await journal->sentPayload(m_entry.id)).value_or(std::nullopt);
    if (!journal)
        co_return std::nullopt;
    const auto headers = (co_await journal->sentHeaders(m_entry.id)).value_or(std::nullopt);
    if (payload && headers)
        co_return pushItemOf(m_verdict, m_letter, *payload, *headers);
    if (const UnwrittenMessages &unwritten = *m_context.unwritten; unwritten.contains(m_entry.id))
        co_return unwritten.value(m_entry.id);
    if (!headers || !m_context.broker())
        co_return std::nullopt;
    // A decrypted payload that was not edited can be had again; its hash shows that it is the same.
    const auto again = co_await m_context.broker()->details(m_letter);
    if (!again || !again->payload.isPresent() || !journal)
        co_return std::nullopt;
    if (m_context.can.pushed.of(Trait::Payload).why == FateReason::BrokerReprints) {
        if (co_await onWorker(poolFor(again->payload.size()), &hasInexactNumbers, again->payload.bytes()))
            co_return std::nullopt; // the stored bytes were sent, not these
    }
    if (!journal || !m_context.broker())
        co_return std::nullopt;
    const auto isSame
        = [letter = m_letter, entry = m_entry, key = journal->idKey(),
           changed = Redriver::changedHeaders(m_context.can.headers, m_letter, headers)](const QByteArray &bytes) {
              if (!entry.sentHash.isEmpty())
                  return journalrow::hashOf(bytes, key) == entry.sentHash;
              // Entries before version 4 have no hash, but an id that is made of one.
              return derivedTransactionId(letter, bytes, key, changed) == entry.newTransactionId
                  || legacyTransactionId(letter, bytes) == entry.newTransactionId;
          };
    const bool same = co_await onWorker(poolFor(again->payload.size()), isSame, again->payload.bytes());
    co_return same ? std::optional(pushItemOf(m_verdict, m_letter, again->payload.bytes(), *headers)) : std::nullopt;
}

QCoro::Task<> Recovery::resolvePush()
{
    if (m_entry.action != RedriveAction::Push) {
        const auto listed = co_await isLetterThere();
        if (!listed)
            co_return m_action.conclude(Outcome::Unknown, {}, listed.error());
        m_verdict.letterGone = !*listed;
        if (!*listed) // whoever removed it may have replayed it: pushing now could make a second copy
            co_return m_action.conclude(Outcome::Unknown, VerdictCode::RowGone);
    }
    const bool remembered = co_await isRemembered();
    if (remembered) {
        if (const auto message = co_await pushedMessage())
            co_return co_await pushAgain(*message);
    }
    // It cannot be pushed again, but it may be found.
    const CopyPresence copy = co_await lookUpCopy(&m_action, &m_pass);
    if (copy == CopyPresence::Absent) // the run sends it when it is resumed, which keeps the order
        m_action.conclude(Outcome::Failed, VerdictCode::NotStored);
    else if (copy == CopyPresence::Unknown)
        m_action.conclude(Outcome::Unknown, remembered ? VerdictCode::PayloadNotKept : VerdictCode::TooLate);
    else if (m_action.request.removes())
        co_await finishRemoval();
    else
        m_action.conclude(Outcome::Done, VerdictCode::AlreadyThere);
}

QCoro::Task<> Recovery::resolveByScan()
{
    const QPointer<Journal> &journal = m_context.journal;
    if (!journal)
        co_return m_action.conclude(Outcome::Unknown, VerdictCode::Journal);
    const auto isRepeat = co_await journal->sentBefore(m_entry.id);
    const auto message = co_await pushedMessage();
    if (!isRepeat || !m_context.broker())
        co_return m_action.conclude(Outcome::Unknown, isRepeat ? VerdictCode::NotConnected : VerdictCode::Journal);
    if (!message) // its headers decide where the scan starts
        co_return m_action.conclude(Outcome::Unknown, VerdictCode::PayloadNotKept);
    CopySearch::Push push{.to = m_entry.to,
                          .transactionId = m_entry.newTransactionId,
                          .headers = message->headers,
                          .sentAt = m_entry.at,
                          .isRepeat = *isRepeat,
                          .isStopped = [this] { return m_context.stopReason() != VerdictCode::None; }};
    if (const std::chrono::milliseconds idle(m_pass.begunAt - m_entry.changedAt); idle.count() >= 0) {
        // Its process went on trying for a while after the journal's last step.
        push.askedAt = m_pass.begun;
        push.endedBy = m_pass.begun - std::max<std::chrono::milliseconds>(idle - Redriver::repeatWindow, {});
    }
    const auto found = co_await m_context.redriver->copySearch()->find(m_context.broker(), std::move(push));
    if (found.code == VerdictCode::AlreadyThere) {
        m_verdict.code = found.code;
        m_verdict.newMessageId = found.messageId;
        if (m_action.request.removes())
            co_await finishRemoval();
        else
            m_action.conclude(Outcome::Done);
        co_return;
    }
    if (found.code != VerdictCode::NotStored)
        co_return m_action.conclude(Outcome::Unknown, found.code, found.error);
    if (m_entry.action != RedriveAction::Push) {
        const auto open = co_await isLetterThere();
        if (!open)
            co_return m_action.conclude(Outcome::Unknown, {}, open.error());
        m_verdict.letterGone = !*open;
        if (!*open) // handled by somebody else or expired; in that case the trash has the only copy
            co_return m_action.conclude(Outcome::Gone, VerdictCode::SavedCopy);
    }
    if (!journal)
        co_return m_action.conclude(Outcome::Unknown, VerdictCode::Journal);
    if ((co_await journal->followsUnsent(m_entry.id)).value_or(true)) // it would overtake that one
        co_return m_action.conclude(Outcome::Failed, VerdictCode::NotStored);
    co_await pushAgain(*message);
}

QCoro::Task<> Recovery::pushAgain(const PushItem &message)
{
    if (const auto code = m_context.stopReason(); code != VerdictCode::None)
        co_return m_action.conclude(Outcome::Unknown, code);
    if (m_action.request.removes() && m_context.can.removal != RemovalReach::RowOnly) {
        // The removal follows the push at once, so what it would take along is checked now.
        const auto decision = co_await m_context.decideRemoval(&m_action);
        if (!decision)
            co_return m_action.conclude(Outcome::Unknown, {}, decision.error());
        m_action.isRemovalDeferred = *decision && (*decision)->code == VerdictCode::SharedId;
        if (!*decision || ((*decision)->kind != RemovalDecision::Kind::Proceed && !m_action.isRemovalDeferred))
            co_return m_action.conclude(Outcome::Unknown, *decision ? (*decision)->code : VerdictCode::RowGone);
        if (!co_await m_context.prepareRemoval(&m_action, **decision))
            co_return m_action.conclude(Outcome::Unknown, VerdictCode::Journal);
        if (!m_action.isRemovalDeferred)
            m_verdict = (*decision)->applyTo(m_verdict);
    }
    m_action.message = message;
    m_action.stage = Action::Stage::Checked;
}

} // namespace dlo
