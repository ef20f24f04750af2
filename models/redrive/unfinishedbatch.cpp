// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/unfinishedbatch.h"

#include "redrive/preflight/presencecheck.h"
#include "redrive/recovery.h"
#include "redrive/recoverypass.h"
#include "redrive/redriver.h"
#include "redrive/selection.h"
#include "redrive/send/action.h"

#include <QLockFile>

#include <algorithm>
#include <deque>

namespace dlo {

namespace {

using BatchMode = UnfinishedBatch::Mode;
using BatchStatus = UnfinishedBatch::Status;

//! Either may be destroyed while a step waits.
struct BatchTools
{
    QPointer<Redriver> redriver;
    QPointer<Journal> journal;
    std::shared_ptr<RecoveryPass> pass;

    explicit operator bool() const { return redriver && journal; }
};

Verdict leftAlone(const JournalEntry &entry, VerdictCode code, std::optional<Error> error = std::nullopt)
{
    return {.action = entry.action,
            .outcome = Outcome::Refused,
            .letter = entry.letter,
            .to = entry.to,
            .newTransactionId = entry.newTransactionId,
            .error = std::move(error),
            .code = code};
}

QCoro::Task<Verdict> settleAsSent(BatchTools tools, JournalEntry entry)
{
    // Redriver::settle() would close these without looking whether the dead letter is gone.
    if (isKnownSent(entry) || entry.action == RedriveAction::Remove) {
        const Verdict resolved = co_await tools.redriver->resolve(entry, tools.pass);
        if (resolved.code != VerdictCode::AmbiguousIdentity || !tools) // otherwise only the user's word can close it
            co_return resolved;
    }
    const Verdict settled = co_await tools.redriver->settle(entry, true);
    if (settled.outcome != Outcome::SentNotRemoved || !tools)
        co_return settled;
    // Unless "sent" is on disk, resolve() would push the message again.
    const auto stored = co_await tools.journal->entry(entry.id);
    if (!stored || !isKnownSent(*stored) || !tools)
        co_return settled;
    const Verdict removed = co_await tools.redriver->resolve(*stored, tools.pass);
    co_return removed.outcome == Outcome::Refused ? settled : removed;
}

QCoro::Task<UnfinishedBatch::Report> handleUnfinished(BatchTools tools, JournalEntry listed, BatchMode mode)
{
    UnfinishedBatch::Report report{.entry = listed.id};
    // Another process may have got further with it since it was listed.
    const auto entry = co_await tools.journal->entry(listed.id);
    if (!entry || !tools) {
        report.verdict = entry ? leftAlone(listed, VerdictCode::NotConnected)
                               : leftAlone(listed, VerdictCode::Journal, entry.error());
        co_return report;
    }
    if (mode == BatchMode::NotSent && isKnownSent(*entry)) {
        report.status = BatchStatus::KnownSent;
        report.verdict = leftAlone(*entry, VerdictCode::KnownSent);
        co_return report;
    }
    switch (mode) {
    case BatchMode::FindOut:
        report.verdict = co_await tools.redriver->resolve(*entry, tools.pass);
        break;
    case BatchMode::Sent:
        report.verdict = co_await settleAsSent(tools, *entry);
        break;
    case BatchMode::NotSent:
        report.verdict = co_await tools.redriver->settle(*entry, false);
        break;
    }
    if (!tools.journal)
        co_return report;
    if (const auto after = co_await tools.journal->entry(listed.id); after && !isOpen(after->step))
        report.status = BatchStatus::Closed;
    co_return report;
}

//! What an entry must not share with another one in progress.
struct EntryScope
{
    bool isExclusive = false;
    LetterKey letter = {};
    std::optional<Destination> lane = std::nullopt; //!< where it may send, if order matters there

    [[nodiscard]] bool overlaps(const EntryScope &other) const
    {
        // A delete can take along every dead letter with the same transaction ID.
        return isExclusive || other.isExclusive || letter.rowId == other.letter.rowId || (lane && lane == other.lane)
            || (!letter.transactionId.isEmpty() && letter.transactionId == other.letter.transactionId);
    }
};

EntryScope scopeOf(const Broker *broker, const JournalEntry &entry, BatchMode mode)
{
    if (broker == nullptr || entry.action == RedriveAction::Purge || entry.action == RedriveAction::MoveAll
        || verdictCodeOf(entry.note) == VerdictCode::RemovalDeferred)
        return {.isExclusive = true};
    const auto twins = broker->twinsOf(entry.letter);
    if ((twins && twins->count > 1) || (mode == BatchMode::FindOut && Recovery::needsCensus(*broker, entry)))
        return {.isExclusive = true};
    const Capabilities can = broker->info().capabilities;
    const bool isUnordered = can.removesByReceipt && entry.to.partition.isEmpty();
    const bool maySend = mode == BatchMode::FindOut && entry.action != RedriveAction::Remove && !isKnownSent(entry);
    return {.letter = entry.letter, .lane = maySend && !isUnordered ? std::optional(entry.to) : std::nullopt};
}

//! Lets the entries share one listing of their DLQ, as the messages of a run do.
QCoro::Task<> shareListing(BatchTools tools, const std::vector<JournalEntry> *entries)
{
    std::vector<DeadLetter> letters;
    for (const JournalEntry &entry : *entries) {
        if (!tools)
            co_return;
        auto kept = co_await tools.journal->kept(entry.id);
        if (!kept) // a listing for the others could report this one as gone
            co_return;
        letters.push_back(*std::move(kept));
    }
    tools.pass->presence = std::make_shared<PresenceCheck>();
    tools.pass->presence->setSelection(std::make_shared<const Selection>(PlannedLetters(std::move(letters))));
}

//! The broker is unreachable or another one, or has not yet taken back what the lost connection held.
bool awaitsLink(const Verdict &verdict)
{
    const auto &error = verdict.error;
    if (!error || error->code == ErrorCode::ListTooLong)
        return false;
    return isLinkError(*error) || isIdentityError(*error) || isHeldByConsumer(*error)
        || (error->code == ErrorCode::NotSeen && verdict.settlement == Settlement::Acknowledge);
}

QCoro::Task<UnfinishedBatch::Report> reportBusy(JournalEntry entry)
{
    co_return UnfinishedBatch::Report{.entry = entry.id, .verdict = leftAlone(entry, VerdictCode::Busy)};
}

} // namespace

UnfinishedBatch::UnfinishedBatch(Redriver &redriver, Journal &journal, QObject *parent)
    : QObject(parent)
    , m_redriver(&redriver)
    , m_journal(&journal)
{ }

QCoro::Task<UnfinishedBatch::Summary> UnfinishedBatch::run(std::vector<JournalEntry> entries, Mode mode)
{
    return work(std::move(entries), mode, std::make_shared<RecoveryPass>());
}

QCoro::Task<UnfinishedBatch::Summary> UnfinishedBatch::resolve(std::vector<JournalEntry> entries, Dlqs dlqs)
{
    const QPointer<UnfinishedBatch> self(this);
    QSet<QString> queues;
    QSet<qint64> given;
    for (const JournalEntry &entry : entries) {
        queues += entry.letter.queue;
        given += entry.id;
    }
    auto pass = std::make_shared<RecoveryPass>();
    ReturnedOriginals found;
    if (!m_stopped && (dlqs == Dlqs::All || !entries.empty())) {
        const ReturnedOriginals::Scope scope{.queues = dlqs == Dlqs::All ? std::nullopt : std::optional(queues)};
        found = co_await ReturnedOriginals::find(m_redriver, m_journal, scope, pass);
    }
    QSet<qint64> returned;
    for (const JournalEntry &entry : found.pending) {
        returned += entry.id;
        if (!given.contains(entry.id))
            entries.push_back(entry);
    }
    if (self)
        Q_EMIT searched(found, std::ssize(entries));
    if (!self || entries.empty())
        co_return Summary{.notStarted = std::ssize(entries)};
    qsizetype closed = 0;
    const QObject counter;
    connect(this, &UnfinishedBatch::reported, &counter, [&](const Report &report) {
        closed += report.status == Status::Closed && returned.contains(report.entry) ? 1 : 0;
    });
    Summary summary = co_await work(std::move(entries), Mode::FindOut, std::move(pass));
    summary.returned = closed;
    co_return summary;
}

QCoro::Task<UnfinishedBatch::Summary> UnfinishedBatch::work(std::vector<JournalEntry> entries, Mode mode,
                                                            std::shared_ptr<RecoveryPass> pass)
{
    const QPointer<UnfinishedBatch> self(this);
    BatchTools tools{.redriver = m_redriver, .journal = m_journal, .pass = std::move(pass)};
    std::ranges::sort(entries, {}, [](const JournalEntry &entry) { // a deferred delete waits for a later entry
        return std::pair(verdictCodeOf(entry.note) == VerdictCode::RemovalDeferred, entry.id);
    });
    Summary summary{.notStarted = qsizetype(entries.size())};
    // Resolving may send, and two processes that shared the entries would lose their order.
    QLockFile lock(
        tools ? QStringLiteral("%1.resolving-%2").arg(m_journal->file()).arg(qHash(m_redriver->origin().broker))
              : QString());
    lock.setStaleLockTime(0);
    const bool isBusy = tools && mode == Mode::FindOut && !lock.tryLock() && lock.error() == QLockFile::LockFailedError;
    if (entries.size() > 1 && mode != Mode::NotSent && !isBusy)
        co_await shareListing(tools, &entries);
    constexpr std::size_t mostAtOnce = 64;
    std::deque<QCoro::Task<Report>> pending;
    std::deque<EntryScope> scopes;
    for (std::size_t next = 0, finished = 0;; ++finished) {
        for (; self && !m_stopped && tools && next < entries.size(); ++next) {
            const EntryScope scope = scopeOf(tools.redriver->broker(), entries[next], mode);
            if (pending.size() >= std::min(1 + finished * 4, mostAtOnce)
                || std::ranges::any_of(scopes, [&scope](const EntryScope &other) { return scope.overlaps(other); }))
                break;
            scopes.push_back(scope);
            pending.push_back(isBusy ? reportBusy(entries[next]) : handleUnfinished(tools, entries[next], mode));
        }
        if (pending.empty())
            break;
        const Report report = co_await pending.front();
        pending.pop_front();
        scopes.pop_front();
        --summary.notStarted;
        summary.closed += report.status == Status::Closed ? 1 : 0;
        summary.stillOpen += report.status == Status::StillOpen ? 1 : 0;
        summary.knownSent += report.status == Status::KnownSent ? 1 : 0;
        if (report.status == Status::StillOpen && awaitsLink(report.verdict)) {
            summary.linkError = report.verdict.error;
            // Each of the others would take as long, or fail alike.
            if (summary.linkError->kind == ErrorKind::Timeout || isIdentityError(*summary.linkError))
                next = entries.size();
        }
        if (self)
            Q_EMIT reported(report);
    }
    tools.pass.reset();
    co_return summary;
}

QCoro::Task<Result<std::vector<JournalEntry>>> UnfinishedBatch::openEntriesOf(Journal *journal, qint64 run)
{
    auto entries = co_await journal->unfinished();
    if (entries) {
        std::erase_if(*entries, [run](const JournalEntry &entry) { // the rest of the run completes a deferred delete
            return run == 0 || entry.run != run || verdictCodeOf(entry.note) == VerdictCode::RemovalDeferred;
        });
    }
    co_return entries;
}

QCoro::Task<Result<UnfinishedBatch::Summary>> UnfinishedBatch::resolveRun(qint64 id, Dlqs dlqs)
{
    const QPointer<UnfinishedBatch> self(this);
    auto entries = co_await openEntriesOf(m_journal, id);
    if (!self || !entries)
        co_return fail(entries.error_or(closedError()));
    const Summary summary = co_await resolve(*std::move(entries), dlqs);
    if (!summary.linkError)
        co_return summary;
    if (isHeldByConsumer(*summary.linkError))
        co_return fail({.kind = ErrorKind::Unavailable, .code = ErrorCode::NotSeen});
    Error error = *summary.linkError;
    error.mayHaveHappened = false; // the entries record that
    co_return fail(error);
}

QCoro::Task<UnfinishedBatch::Summary> UnfinishedBatch::settle(ArrivalSplit split)
{
    const QPointer<UnfinishedBatch> self(this);
    Summary summary = co_await run(std::move(split.arrived), Mode::Sent);
    Summary rest{.notStarted = std::ssize(split.missing)};
    if (self)
        rest = co_await run(std::move(split.missing), Mode::NotSent);
    summary.closed += rest.closed;
    summary.stillOpen += rest.stillOpen;
    summary.knownSent += rest.knownSent;
    summary.notStarted += rest.notStarted;
    co_return summary;
}

} // namespace dlo
