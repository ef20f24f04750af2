// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redriver.h"

#include "core/offload.h"
#include "journal/journalrescues.h"
#include "redrive/copysearch.h"
#include "redrive/letterlook.h"
#include "redrive/outcomes.h"
#include "redrive/queueactions.h"
#include "redrive/recovery.h"
#include "redrive/sendsteps.h"
#include "redrive/preparedmessage.h"
#include "redrive/preconditions.h"
#include "redrive/removalguard.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

Verdict refused(Verdict verdict, VerdictCode code)
{
    verdict.outcome = Outcome::Refused;
    verdict.code = code;
    return verdict;
}

Verdict verdictAbout(const JournalEntry &entry)
{
    return {.action = entry.action, .letter = entry.letter, .to = entry.to, .newTransactionId = entry.newTransactionId};
}

Outcome outcomeByHand(const JournalEntry &entry, bool happened)
{
    if ((entry.step == Step::Sent || entry.step == Step::Removing) && entry.action != RedriveAction::Remove)
        return Outcome::Done; // it was sent for certain; the person says that the rest is seen to
    if (!happened)
        return Outcome::Failed;
    return entry.action == RedriveAction::Republish && entry.removesOriginal ? Outcome::SentNotRemoved : Outcome::Done;
}

//! An entry that may hold the only copy of its message must stay in the trash, which a Failed one does not.
std::pair<Outcome, VerdictCode> verdictByHand(const JournalEntry &entry, bool happened)
{
    if (const VerdictCode rescue = rescueCodeOf(entry); rescue != VerdictCode::None)
        return {Outcome::Done, rescue};
    if (!happened && entry.action == RedriveAction::Republish && verdictCodeOf(entry.note) == VerdictCode::SavedCopy)
        return {Outcome::Gone, VerdictCode::SavedCopy};
    return {outcomeByHand(entry, happened), VerdictCode::SettledByHand};
}

} // namespace

Redriver::Redriver(Origin origin, Journal &journal, QObject *parent)
    : QObject(parent)
    , m_origin(std::move(origin))
    , m_journal(journal)
    , m_unwritten(std::make_shared<UnwrittenMessages>())
    , m_look(std::make_shared<LetterLook>())
    , m_copySearch(std::make_shared<CopySearch>([self = QPointer(this)](std::chrono::milliseconds wait) {
        if (self)
            Q_EMIT self->awaitingCopy(wait);
    }))
    , m_guard(std::make_shared<RemovalGuard>())
{ }

Redriver::~Redriver() = default;

void Redriver::setBroker(Broker *broker)
{
    if (std::exchange(m_broker, broker) != broker)
        releaseLease();
}

std::optional<std::vector<Header>> Redriver::changedHeaders(const HeaderRules &rules, const DeadLetter &letter,
                                                            const std::optional<std::vector<Header>> &edited)
{
    if (!edited)
        return std::nullopt;
    auto sent = headerrules::toSend(rules, *edited);
    return sent == headerrules::toSend(rules, letter.headers) ? std::nullopt : std::optional(std::move(sent));
}

bool Redriver::isBusy(const LetterKey &key) const
{
    return m_busy.contains(key) || std::ranges::any_of(m_busy, [&key](const LetterKey &other) {
               return isPurge(other) && other.queue == key.queue;
           });
}

void Redriver::enter(const LetterKey &key)
{
    m_busy.insert(key);
    Q_EMIT busyChanged();
}

void Redriver::leave(const Verdict &verdict)
{
    const QPointer<Redriver> self(this);
    m_busy.remove(verdict.letter);
    Q_EMIT busyChanged();
    if (self)
        Q_EMIT finished(verdict);
}

ActionContext Redriver::context(Verdict &verdict, RedriveCourse course, std::shared_ptr<Lease> lease)
{
    if (course.gate)
        lease = m_runLease;
    if (!lease && m_broker)
        lease = m_broker->lease();
    if (course.gate)
        m_runLease = lease;
    return {{this, &m_journal, std::move(lease), m_guard, m_unwritten, m_lookLimit}, std::move(course), verdict};
}

Verdict Redriver::withSettlement(Verdict verdict) const
{
    if (m_broker)
        verdict.settlement = m_broker->info().capabilities.settlementOf(verdict.letter);
    return verdict;
}

VerdictCode Redriver::refusal(const LetterKey &letter) const
{
    if (isBusy(letter))
        return VerdictCode::Busy;
    if (!m_broker)
        return VerdictCode::NotConnected;
    return isLocked() ? VerdictCode::ReadOnly : VerdictCode::None;
}

VerdictCode Redriver::refusal(const RedriveRequest &request) const
{
    const VerdictCode code = refusal(request.letter.key());
    return code == VerdictCode::None ? preconditions::refusal(request, *m_broker) : code;
}

VerdictCode Redriver::foreign(const JournalEntry &entry) const
{
    if (entry.broker != m_origin.broker)
        return VerdictCode::OtherBroker;
    const bool otherAccount = m_broker && !entry.account.isEmpty() && entry.account != m_broker->info().account;
    return otherAccount ? VerdictCode::OtherAccount : VerdictCode::None;
}

JournalEntry Redriver::Origin::stamp(JournalEntry entry) const
{
    entry.broker = broker;
    entry.connection = connection;
    entry.connectionName = connectionName;
    return entry;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Verdict> Redriver::execute(RedriveRequest request, RedriveCourse course)
{
    const QPointer<Redriver> self(this);
    const auto republish = RepublishRules::of(m_broker, request.ids);
    republish.address(request);
    Verdict verdict = withSettlement(request.verdict());
    if (const auto code = refusal(request); code != VerdictCode::None)
        co_return refused(verdict, code);
    enter(verdict.letter);
    PreparedMessage message;
    if (self && m_broker && request.pushes()) {
        const Capabilities can = m_broker->info().capabilities;
        const auto check = m_broker->payloadCheck();
        const auto ready = m_journal.idKey().isEmpty() ? co_await m_journal.ready() : Result<void>();
        if (self && !ready) {
            verdict = notBegun(verdict, ready.error());
            leave(verdict);
            co_return verdict;
        }
        if (self) {
            const auto work = [request, can, check, republish, key = m_journal.idKey()](const QByteArray &) {
                return prepareMessage(request, can, check, key, republish);
            };
            const bool isLongBody = can.deadLetterQueues && request.letter.payload.size() > largestOnThisThread;
            message = co_await offload(request.payload, work, isLongBody ? -1 : largestOnThisThread);
        }
        verdict.newTransactionId = message.item.transactionId;
    }
    if (!self)
        co_return refused(verdict, VerdictCode::NotConnected);
    m_busy.remove(verdict.letter); // meanwhile the connection may have gone or been locked
    if (const auto code = refusal(request); code != VerdictCode::None || message.isRefused()) {
        verdict.detail = code == VerdictCode::None ? message.refusal.detail : QString();
        verdict.offset = code == VerdictCode::None ? message.refusalOffset : -1;
        Q_EMIT busyChanged();
        co_return refused(verdict, code == VerdictCode::None ? message.refusal.code : code);
    }
    m_busy.insert(verdict.letter);

    JournalEntry entry = m_origin.stamp(preconditions::claim(request, m_broker->info()));
    entry.run = course.run;
    entry.twinPrefix = m_broker->twinsOf(entry.letter).value_or(Broker::Twins()).content;
    entry.newTransactionId = message.item.transactionId;
    entry.otherTransactionIds = message.otherTransactionIds;
    entry.originPrefix = message.originPrefix;
    if (request.pushes()) {
        entry.payload = message.item.payload;
        if (m_broker->info().capabilities.headers.carried)
            entry.headers = message.item.headers;
    }
    { // the lease ends before anybody hears of the verdict
        ActionContext action = context(verdict, std::move(course));
        SendSteps steps(action, request.letter, request.reason);
        co_await steps.execute(std::move(entry), request, message.item);
    }
    if (self)
        leave(verdict);
    co_return verdict;
}

QCoro::Task<Verdict> Redriver::purge(QString queue, QString group, const QString &reason)
{
    return actOnQueue({.queue = std::move(queue), .group = std::move(group)}, std::nullopt, reason);
}

QCoro::Task<Verdict> Redriver::moveAll(MoveRequest request)
{
    Address address{.queue = request.queue};
    return actOnQueue(std::move(address), std::move(request));
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Verdict> Redriver::actOnQueue(Address address, std::optional<MoveRequest> move, QString reason)
{
    const QPointer<Redriver> self(this);
    DeadLetter all;
    all.address = std::move(address);
    const std::optional<QString> to = move ? move->destination : std::nullopt;
    Verdict verdict{.action = move ? RedriveAction::MoveAll : RedriveAction::Purge,
                    .letter = all.key(),
                    .to = {to.value_or(QString()), {}}};
    if (const auto code = refusal(verdict.letter); code != VerdictCode::None)
        co_return refused(verdict, code);
    if (!preconditions::ability(m_broker->info().capabilities, verdict.action, to.has_value(), false))
        co_return refused(verdict, VerdictCode::NotPermitted);
    if (all.address.queue.isEmpty() || (to && to->isEmpty()))
        co_return refused(verdict, VerdictCode::NoDestination);
    if (std::ranges::contains(m_busy, all.address.queue, &LetterKey::queue))
        co_return refused(verdict, VerdictCode::Busy);
    JournalEntry entry = m_origin.stamp(
        {.account = m_broker->info().account, .action = verdict.action, .letter = verdict.letter, .to = verdict.to});
    if (!reason.isEmpty())
        entry.note = QStringLiteral("reason: ") + reason;
    enter(verdict.letter);
    {
        ActionContext action = context(verdict);
        QueueActions actions(action);
        // Sending, not Removing: of a purge whose process dies nothing is known.
        if (co_await action.begin(std::move(entry), all, Step::Sending))
            co_await (move ? actions.move(*move) : actions.purge());
    }
    if (self)
        leave(verdict);
    co_return verdict;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Verdict> Redriver::resolve(JournalEntry entry, std::shared_ptr<RecoveryPass> pass)
{
    const QPointer<Redriver> self(this);
    Verdict verdict = withSettlement(verdictAbout(entry));
    for (const VerdictCode code : {refusal(entry.letter), foreign(entry)}) {
        if (code != VerdictCode::None)
            co_return refused(verdict, code);
    }
    enter(verdict.letter);
    if (!pass)
        pass = std::make_shared<RecoveryPass>();
    if (self && m_broker && Recovery::needsCensus(*m_broker, entry))
        co_await pass->count(m_broker, entry.letter.queue, m_lookLimit);
    if (!self)
        co_return refused(verdict, VerdictCode::NotConnected);
    if (!m_broker || isLocked()) { // while the queue was read
        verdict = refused(verdict, m_broker ? VerdictCode::ReadOnly : VerdictCode::NotConnected);
    } else {
        pass->noteHandled(entry.id);
        const bool sharesLease = m_broker->info().capabilities.settlement == Settlement::Acknowledge;
        ActionContext action = context(verdict, {}, sharesLease ? pass->lease(*m_broker) : nullptr);
        if (const auto taken = co_await action.takeOver(entry.id)) {
            verdict = verdictAbout(*taken);
            verdict.settlement = action.capabilities().settlementOf(verdict.letter);
            if (taken->action == RedriveAction::Purge)
                co_await QueueActions(action).resolvePurge(*taken);
            else if (taken->action == RedriveAction::MoveAll)
                co_await QueueActions(action).resolveMove(*taken);
            else
                co_await Recovery(action, *taken, *pass).resolve();
            if (verdict.outcome != Outcome::Unknown)
                action.resources().unwritten->remove(entry.id);
        }
    }
    pass.reset(); // a lease of its own ends before anybody hears of the verdict
    if (self)
        leave(verdict);
    co_return verdict;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Verdict> Redriver::settle(JournalEntry entry, bool happened)
{
    const QPointer<Redriver> self(this);
    Verdict verdict = withSettlement(verdictAbout(entry));
    if (const auto code = m_busy.contains(entry.letter) ? VerdictCode::Busy : foreign(entry); code != VerdictCode::None)
        co_return refused(verdict, code);
    enter(verdict.letter);
    ActionContext action = context(verdict);
    if (const auto taken = co_await action.takeOver(entry.id)) {
        const auto byHand = verdictByHand(*taken, happened);
        co_await action.conclude(byHand.first, byHand.second);
    }
    if (self)
        leave(verdict);
    co_return verdict;
}

} // namespace dlo
