// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redrivesteps.h"

#include "core/offload.h"
#include "redrive/letterlook.h"
#include "redrive/transactionid.h"
#include "journal/journalrow.h"

#include <QDateTime>
#include <QScopeGuard>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

Verdict known(Verdict verdict, Outcome outcome, VerdictCode code = {}, const std::optional<Error> &error = std::nullopt)
{
    verdict.outcome = outcome;
    verdict.code = code;
    verdict.error = error;
    return verdict;
}

//! By the wall clock, which does not stand still in sleep; negative when it was set back.
std::chrono::milliseconds ageOf(const JournalEntry &entry)
{
    return std::chrono::milliseconds(QDateTime::currentMSecsSinceEpoch() - entry.at);
}

} // namespace

QCoro::Task<Result<bool>> Redriver::Steps::isListed(Steps steps, DeadLetter letter)
{
    if (!steps.broker())
        co_return fail({.kind = ErrorKind::Cancelled, .code = u"not-connected"_s});
    const Redriver &redriver = *steps.m_redriver;
    co_return co_await redriver.m_look->isListed(steps.m_broker, std::move(letter), steps.m_course.lookAge,
                                                 redriver.m_lookLimit);
}

QCoro::Task<std::optional<Redriver::Message>> Redriver::Steps::pushedMessage(Steps steps, JournalEntry entry,
                                                                             DeadLetter letter)
{
    if (!steps.m_journal)
        co_return std::nullopt;
    const auto written = co_await steps.m_journal->sentPayload(entry.id);
    if (!steps.m_journal)
        co_return std::nullopt;
    const auto headers = co_await steps.m_journal->sentHeaders(entry.id);
    if (written && *written && headers && *headers)
        co_return Message{**written, **headers};
    if (steps.m_redriver && steps.m_redriver->m_unwritten->contains(entry.id))
        co_return steps.m_redriver->m_unwritten->value(entry.id);
    if (!headers || !*headers)
        co_return std::nullopt;
    // A decrypted payload that was not edited can be had again; its hash shows that it is the same.
    if (!steps.broker())
        co_return std::nullopt;
    const auto again = co_await steps.m_broker->details(letter);
    if (!again || !again->payload.isPresent())
        co_return std::nullopt;
    if (!steps.broker())
        co_return std::nullopt;
    const auto changed = changedHeaders(steps.m_broker->info().capabilities.headers, letter, *headers);
    const Secret key = steps.m_journal ? steps.m_journal->idKey() : Secret();
    const auto same = co_await offload(again->payload.bytes(), [letter, key, changed, entry](const QByteArray &bytes) {
        if (!entry.sentHash.isEmpty())
            return journalrow::hashOf(bytes, key) == entry.sentHash;
        // Entries before version 4 have no hash, but an id that is made of one.
        return derivedTransactionId(letter, bytes, key, changed) == entry.newTransactionId
            || legacyTransactionId(letter, bytes) == entry.newTransactionId;
    });
    co_return same ? std::optional(Message{again->payload.bytes(), **headers}) : std::nullopt;
}

QCoro::Task<Verdict> Redriver::Steps::resolve(Steps steps, JournalEntry entry, Verdict verdict)
{
    verdict.to = entry.to;
    verdict.newTransactionId = entry.newTransactionId;
    if (!steps.m_journal)
        co_return known(verdict, Outcome::Unknown, VerdictCode::Journal);
    if (entry.action == RedriveAction::Purge)
        co_return co_await resolvePurge(steps, std::move(entry), std::move(verdict));
    if (entry.action == RedriveAction::MoveAll)
        co_return co_await resolveMove(steps, std::move(entry), std::move(verdict));
    const auto letter = co_await steps.m_journal->kept(entry.id);
    const bool sent = entry.step == Step::Sent || entry.step == Step::Removing;
    if (!letter) {
        const auto outcome = sent ? Outcome::SentNotRemoved : Outcome::Unknown;
        co_return co_await conclude(steps, entry.id, known(verdict, outcome, codeOf(letter.error()), letter.error()));
    }
    const auto releasing = qScopeGuard([&] { steps.release(*letter); });
    if (sent || entry.action == RedriveAction::Remove)
        co_return co_await finishRemoval(steps, std::move(entry), *letter, std::move(verdict));
    if (entry.action == RedriveAction::Replay)
        co_return co_await resolveReplay(steps, std::move(entry), *letter, std::move(verdict));
    co_return co_await resolvePush(steps, std::move(entry), *letter, std::move(verdict));
}

/*! The row is looked for first: on C++ 0.15 a removal takes whatever message now has that transaction id, and one that
   came later under the same id is not ours to remove. */
QCoro::Task<Verdict> Redriver::Steps::finishRemoval(Steps steps, JournalEntry entry, DeadLetter letter, Verdict verdict)
{
    const bool only = entry.action == RedriveAction::Remove;
    const bool reachesOthers = steps.broker() && steps.m_broker->info().capabilities.removal != RemovalReach::RowOnly;
    Result<std::optional<RemovalDecision>> decision;
    if (reachesOthers)
        decision = co_await decideRemoval(steps, RedriveRequest::remove(letter, {}));
    const auto listed = reachesOthers ? decision.transform([](const auto &made) { return made.has_value(); })
                                      : co_await isThere(steps, letter);
    if (!listed) {
        const auto outcome = only ? Outcome::Unknown : Outcome::SentNotRemoved;
        co_return co_await conclude(steps, entry.id, known(verdict, outcome, {}, listed.error()));
    }
    verdict.letterGone = !*listed;
    if (!*listed)
        co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Done, VerdictCode::WasGone));
    if (!steps.broker() || !steps.m_broker->info().capabilities.can(Ability::Remove)
        || !steps.m_broker->addressable(letter)) {
        const auto outcome = only ? Outcome::Failed : Outcome::SentNotRemoved; // it is still there
        co_return co_await conclude(steps, entry.id, known(verdict, outcome, VerdictCode::NotAddressable));
    }
    if (reachesOthers) {
        // Other dead letters may have come to this address since the first attempt.
        const auto left = only ? Outcome::Failed : Outcome::SentNotRemoved;
        if ((*decision)->kind != RemovalDecision::Kind::Proceed)
            co_return co_await conclude(steps, entry.id, known(verdict, left, (*decision)->code));
        if (const auto prepared = co_await prepareRemoval(steps, entry.id, **decision); !prepared)
            co_return co_await conclude(steps, entry.id, known(verdict, left, VerdictCode::Journal, prepared.error()));
        verdict = (*decision)->applyTo(verdict);
    }
    if (!only)
        co_return co_await removeSent(steps, entry.id, std::move(letter), true,
                                      known(verdict, Outcome::SentNotRemoved));
    const auto removing = co_await steps.m_journal->advance(entry.id, Step::Removing);
    if (!removing || !steps.broker())
        co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, VerdictCode::Journal));
    co_return co_await removeOnly(steps, entry.id, std::move(letter), known(verdict, Outcome::Unknown));
}

//! Never repeated by itself: before 1.6 a second replay may make a second copy (queen-http.md 3.1).
QCoro::Task<Verdict> Redriver::Steps::resolveReplay(Steps steps, JournalEntry entry, DeadLetter letter, Verdict verdict)
{
    if (entry.note == "buffered"_L1) // the row tells nothing: what was taken into a buffer need not ever be stored
        co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, VerdictCode::Buffered));
    const auto listed = co_await isThere(steps, letter);
    if (!listed)
        co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, {}, listed.error()));
    verdict.letterGone = !*listed;
    const bool atomic = steps.broker() && steps.m_broker->info().capabilities.replay == ReplayKind::AtomicMove;
    if (!*listed) {
        // By that replay or by somebody's removal: only the message it became would tell them apart.
        const bool home = entry.to == letter.home();
        // A broker's move gives the message the transaction id "dlq:<row id>" (queen-http.md 3.2), whoever asks for it.
        const bool found = atomic && home && !letter.rowId.isEmpty()
            && co_await isMessageThere(steps, letter, u"dlq:"_s + letter.rowId);
        co_return co_await conclude(steps, entry.id,
                                    found ? known(verdict, Outcome::Done, VerdictCode::ReplayFound)
                                          : known(verdict, Outcome::Gone, VerdictCode::GoneUnproven));
    }
    if (!atomic)
        co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, VerdictCode::StillThere));
    // One transaction: a row that is still there was not moved, and the same replay again meets the same id.
    const bool settled = ageOf(entry) >= Redriver::replaySettles;
    co_return co_await conclude(steps, entry.id,
                                settled ? known(verdict, Outcome::Failed, VerdictCode::StillThere)
                                        : known(verdict, Outcome::Unknown, VerdictCode::TooEarly));
}

//! Broker::details() hands back what it was given when the message is not there, so it is given as good as nothing.
QCoro::Task<bool> Redriver::Steps::isMessageThere(Steps steps, DeadLetter letter, QString transactionId)
{
    if (!steps.broker() || transactionId.isEmpty() || letter.transactionId.isEmpty())
        co_return false;
    DeadLetter moved;
    moved.transactionId = transactionId;
    moved.address = std::move(letter.address);
    const auto found = co_await steps.m_broker->details(std::move(moved));
    co_return found && found->transactionId == transactionId
        && (found->enqueuedAt.has_value() || found->payload.isPresent() || !found->messageId.isEmpty());
}

//! Whether the broker still knows the transaction id of the push, as far as can be told.
QCoro::Task<bool> Redriver::Steps::isRemembered(Steps steps, JournalEntry entry)
{
    if (!steps.broker())
        co_return false;
    if (steps.m_broker->info().capabilities.dedupForever)
        co_return true;
    const auto window = co_await steps.m_broker->dedupWindow(entry.to.queue);
    const auto age = ageOf(entry);
    // The push that follows takes its time too, and may be under way in a proxy for as long as a replay.
    co_return window.has_value() && age >= std::chrono::milliseconds(0) && age <= repeatWindow
        && (age + replaySettles <= *window);
}

QCoro::Task<Verdict> Redriver::Steps::resolvePush(Steps steps, JournalEntry entry, DeadLetter letter, Verdict verdict)
{
    if (entry.action != RedriveAction::Push) {
        const auto listed = co_await isThere(steps, letter);
        if (!listed)
            co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, {}, listed.error()));
        verdict.letterGone = !*listed;
        // Whoever removed it may have replayed it: pushing now could make a second copy.
        if (!*listed)
            co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, VerdictCode::RowGone));
    }
    const bool removes = entry.action == RedriveAction::Republish && entry.removesOriginal;
    const bool remembered = co_await isRemembered(steps, entry);
    const auto message = remembered ? co_await pushedMessage(steps, entry, letter) : std::nullopt;
    if (!message) { // it cannot be pushed again, but it may be found
        const bool sentElsewhere = entry.to != letter.home(); // GCC 14 crashes on its temporary beside co_await
        if (sentElsewhere || !co_await isMessageThere(steps, letter, entry.newTransactionId)) {
            const auto code = remembered ? VerdictCode::PayloadNotKept : VerdictCode::TooLate;
            co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, code));
        }
        if (!removes)
            co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Done, VerdictCode::AlreadyThere));
        co_return co_await finishRemoval(steps, std::move(entry), std::move(letter), std::move(verdict));
    }
    if (const auto code = steps.notNow(); code != VerdictCode::None || !steps.m_journal)
        co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, code));
    if (removes && steps.m_broker->info().capabilities.removal != RemovalReach::RowOnly) {
        // The removal follows the push at once, so what it would take along is checked now.
        const auto decision = co_await decideRemoval(steps, RedriveRequest::remove(letter, {}));
        if (!decision)
            co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, {}, decision.error()));
        if (!*decision || (*decision)->kind != RemovalDecision::Kind::Proceed) {
            const auto code = *decision ? (*decision)->code : VerdictCode::RowGone;
            co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, code));
        }
        if (!co_await prepareRemoval(steps, entry.id, **decision) || !steps.m_journal)
            co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, VerdictCode::Journal));
        verdict = (*decision)->applyTo(verdict);
    }
    const auto sending = co_await steps.m_journal->advance(entry.id, Step::Sending);
    if (!sending || !steps.broker())
        co_return co_await conclude(steps, entry.id, known(verdict, Outcome::Unknown, VerdictCode::Journal));
    verdict
        = co_await push(steps, entry.id, std::move(letter), *message, removes, true, known(verdict, Outcome::Unknown));
    co_return verdict;
}

} // namespace dlo
