// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redriver.h"

#include "redrive/send/keysurvey.h"
#include "brokers/storedpayloads.h"
#include "base/core/job.h"
#include "journal/entries/journalrescues.h"
#include "payload/masking/omittedpayload.h"
#include "redrive/copysearch.h"
#include "redrive/foreigncopies.h"
#include "redrive/preflight/presencecheck.h"
#include "redrive/outcomes.h"
#include "redrive/queueactions.h"
#include "redrive/recovery.h"
#include "redrive/send/batchsender.h"
#include "redrive/send/storedbytes.h"
#include "journal/entries/priorremoval.h"
#include "redrive/preparedmessage.h"
#include "redrive/preconditions.h"
#include "redrive/removalguard.h"
#include "journal/outcometable.h"
#include "redrive/verification/progressbaselines.h"
#include "redrive/team/teamclaims.h"

#include <QDateTime>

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

//! An entry that may hold the only copy of its message must stay in the trash, which a Failed one does not.
std::pair<Outcome, VerdictCode> verdictByHand(const JournalEntry &entry, bool happened)
{
    if (const VerdictCode rescue = rescueCodeOf(entry); rescue != VerdictCode::None)
        return {Outcome::Done, rescue};
    if (!happened && entry.action == RedriveAction::Republish && verdictCodeOf(entry.note) == VerdictCode::SavedCopy)
        return {Outcome::Gone, VerdictCode::SavedCopy};
    const bool needsRemoval = entry.action == RedriveAction::Republish && entry.removesOriginal && !isKnownSent(entry);
    const Outcome ifSent = needsRemoval ? Outcome::SentNotRemoved : Outcome::Done;
    return {happened || isKnownSent(entry) ? ifSent : Outcome::Failed, VerdictCode::SettledByHand};
}

//! Any thread.
void attachMessage(Action &action, PreparedMessage message, const Capabilities &can)
{
    action.verdict.newTransactionId = action.entry.newTransactionId = message.item.transactionId;
    action.entry.otherTransactionIds = std::move(message.otherTransactionIds);
    action.entry.originPrefix = message.originPrefix;
    action.entry.mayRecur = message.mayRecur;
    action.entry.payload = message.item.payload;
    // Where the whole copy is not encrypted, an edit may have put a decrypted value in the open.
    const OutgoingMessage &content = message.content;
    action.entry.isPayloadSecret = !content.encryptedPlaces.contains(QString())
        && (content.plainText || (action.request.hasDecryptedValues && content.payload != content.unedited));
    if (can.headers.carried)
        action.entry.headers = message.item.headers;
    action.message = std::move(message.item);
    action.verdict.code = message.refusal.code;
    action.verdict.detail = message.refusal.detail;
    action.verdict.offset = message.refusalOffset;
}

//! For a worker.
void maskFailures(const Batch &batch, const MessageDecoder &decoder)
{
    for (const auto &action : batch) {
        const DeadLetter &letter = action->request.letter;
        if (letter.error.isEmpty() && letter.headers.empty())
            continue;
        if (const auto payload = OmittedPayload::ofEncrypted(letter, decoder); !payload.isEmpty())
            action->kept = payload.removedFrom(letter);
    }
}

//! Concludes an action whose dead letter we have already removed, where its key could now match another message.
QCoro::Task<> skipIfRemoved(Action *action)
{
    const SendContext &context = *action->context;
    Verdict &verdict = action->verdict;
    if (action->entry.removesSiblings && context.options.window && context.presence->wasTakenAlong(verdict.letter)) {
        verdict.letterGone = true;
        co_return action->conclude(Outcome::Gone, VerdictCode::TakenAlong);
    }
    const auto twins = context.broker() ? context.broker()->twinsOf(verdict.letter) : std::nullopt;
    if (twins)
        action->entry.twinPrefix = twins->content;
    if (!twins || twins->count == 1 || context.options.plannedAt == 0 || !action->request.removes()
        || action->request.overrides.sendsAgain())
        co_return;
    const auto earlier = co_await priorRemoval(context.journal, action->entry.broker, verdict.letter);
    if (!earlier)
        co_return action->abort(earlier.error());
    if (earlier->value_or(PriorRemoval()).at >= context.options.plannedAt) {
        verdict.letterGone = true;
        verdict.earlier = *earlier;
        action->conclude(Outcome::Gone, VerdictCode::GoneByUs);
    }
}

QCoro::Task<Result<void>> claimFromTeam(const SendContext *context, const Batch &batch)
{
    std::vector<LetterKey> messages;
    for (const auto &action : batch)
        messages.push_back(action->verdict.letter);
    return context->options.teamClaims->add(context->journal, batch.front()->entry.broker, context->can,
                                            std::move(messages), batch.front()->request.overrides);
}

//! For a single action. A run records its own.
QCoro::Task<> recordBaseline(const Action *action)
{
    if (action->isOver() || action->request.action == RedriveAction::Remove)
        co_return;
    DestinationCopies planned{.queue = repeatmatch::destinationOf(action->entry)};
    planned.addPlanned(action->request.letter, action->entry.to.partition);
    const std::vector destinations{planned};
    co_await progressbaselines::record(action->context->broker(), action->context->journal, action->verdict.letter,
                                       destinations);
}

} // namespace

Redriver::Redriver(Origin origin, Journal &journal, QObject *parent)
    : QObject(parent)
    , m_origin(std::move(origin))
    , m_journal(journal)
    , m_unwritten(std::make_shared<UnwrittenMessages>())
    , m_presence(std::make_shared<PresenceCheck>())
    , m_copySearch(std::make_shared<CopySearch>([self = QPointer(this)](std::chrono::milliseconds wait) {
        if (self)
            Q_EMIT self->awaitingCopy(wait);
    }))
{ }

Redriver::~Redriver() = default;

void Redriver::setBroker(Broker *broker)
{
    if (std::exchange(m_broker, broker) != broker)
        releaseLease();
}

void Redriver::reserveAhead(const DeadLetter &letter)
{
    if (m_runLease && m_broker && m_broker->info().capabilities.removesByReceipt && !isLocked())
        m_runLease->reserve(letter); // its own action reports any error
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
    return m_busy.contains(key) || m_busyQueues.contains(key.queue);
}

void Redriver::enter(const LetterKey &key)
{
    m_busy.insert(key);
    if (isPurge(key))
        m_busyQueues.insert(key.queue);
    Q_EMIT busyChanged();
}

void Redriver::noteFinished(const Verdict &verdict)
{
    const QPointer<Redriver> self(this);
    m_busy.remove(verdict.letter);
    if (isPurge(verdict.letter))
        m_busyQueues.remove(verdict.letter.queue);
    Q_EMIT busyChanged();
    if (self)
        Q_EMIT finished(verdict);
}

std::shared_ptr<const SendContext> Redriver::context(SendOptions options, std::shared_ptr<Lease> lease)
{
    if (!options.teamClaims)
        options.teamClaims = std::make_shared<TeamClaims>();
    if (options.window)
        lease = m_runLease;
    if (!lease && m_broker)
        lease = m_broker->lease();
    if (options.window)
        m_runLease = lease;
    return std::make_shared<const SendContext>(
        SendContext{this, &m_journal, m_broker, m_broker ? m_broker->info().capabilities : Capabilities(),
                    std::move(options), std::move(lease), m_presence, m_unwritten, m_listTimeout});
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
    const bool otherAccount = m_broker && m_broker->info().identity.contradicts(entry.account);
    return otherAccount ? VerdictCode::OtherAccount : VerdictCode::None;
}

JournalEntry Redriver::Origin::stamp(JournalEntry entry) const
{
    entry.broker = broker;
    entry.connection = connection;
    entry.connectionName = connectionName;
    return entry;
}

QCoro::Task<> Redriver::markParking(Batch batch)
{
    const QPointer<Redriver> self(this);
    for (const auto &action : batch) {
        RedriveRequest &request = action->request;
        if (!m_broker || !request.mayPark(m_broker->info().capabilities))
            continue;
        const QString queue = request.destination().queue;
        if (action->entry.run == 0 || !m_isDlq.contains(queue)) {
            const auto role = co_await m_broker->role(queue);
            if (!self)
                co_return;
            m_isDlq.insert(queue, role.value_or(QueueRole::Unknown) == QueueRole::DeadLetter);
        }
        request.isParking = m_isDlq.value(queue);
    }
}

struct Redriver::KeysOfRun
{
    static QCoro::Task<> read(std::weak_ptr<KeysOfRun> into, QCoro::Task<IdempotencyKeys> survey)
    {
        const IdempotencyKeys keys = co_await survey;
        if (const auto own = into.lock())
            own->keys = keys;
    }

    std::weak_ptr<const RedrivePlan> plan;
    IdempotencyKeys keys = {};
    std::optional<QCoro::Task<>> reading = std::nullopt;
};

//! A run asks once, for its whole plan.
QCoro::Task<IdempotencyKeys> Redriver::readKeys(Batch batch)
{
    const RedriveHistory history{&m_journal, m_origin.broker};
    const auto plan = batch.front()->plan;
    if (!plan) {
        std::vector<DeadLetter> letters;
        for (const auto keys = IdempotencyKeys::of(m_broker); const auto &action : batch) {
            if (const QString &id = action->request.letter.transactionId; keys.hasChosenId(id) || isCopyId(id))
                letters.push_back(action->request.letter);
        }
        co_return co_await surveyKeys(m_broker, history, std::move(letters));
    }
    if (!m_keysOfRun || m_keysOfRun->plan.lock() != plan) {
        m_keysOfRun = std::make_shared<KeysOfRun>(plan);
        m_keysOfRun->reading = KeysOfRun::read(m_keysOfRun, surveyKeys(m_broker, history, plan->letters));
    }
    const auto shared = m_keysOfRun;
    co_await *shared->reading;
    co_return std::as_const(shared->keys);
}

QCoro::Task<> Redriver::prepare(Batch batch, SendOptions options)
{
    const QPointer<Redriver> self(this);
    std::erase_if(batch, std::mem_fn(&Action::isOver));
    if (batch.empty())
        co_return;
    auto republish = RepublishRules::of(m_broker, batch.front()->request.ids);
    qsizetype cost = 0;
    for (const auto &action : batch) {
        constexpr qsizetype perMessage = largestOnThisThread / 16;
        RedriveRequest &request = action->request;
        republish.address(request);
        if (request.removes())
            request.letter.mapping = republish.trashMapping();
        action->verdict = withSettlement(request.verdict());
        if (const auto code = refusal(request); code != VerdictCode::None) {
            action->conclude(Outcome::Refused, code);
            continue;
        }
        m_busy.insert(action->verdict.letter);
        action->entry = m_origin.stamp(preconditions::claim(request, m_broker->info()));
        action->entry.run = options.run;
        action->entry.isUnverifiable = request.isUnverifiable;
        cost += perMessage + std::max(request.payload.size(), request.letter.payload.size());
    }
    std::erase_if(batch, std::mem_fn(&Action::isOver));
    if (batch.empty())
        co_return;
    const auto shared = context(std::move(options));
    const auto check = m_broker->payloadCheck();
    Q_EMIT busyChanged();

    const bool pushes = batch.front()->request.pushes();
    Result<void> ready;
    if (self)
        ready = co_await claimFromTeam(shared.get(), batch);
    const bool mayPush
        = pushes || (self && batch.front()->request.action == RedriveAction::Replay && StoredPayloads::of(m_broker));
    if (self && ready && mayPush && m_journal.idKey().isEmpty())
        ready = co_await m_journal.ready();
    if (self && pushes)
        co_await markParking(batch);
    if (self && mayPush && republish.keys().applies())
        republish.setKeys(co_await readKeys(batch));
    const bool hasChain = std::ranges::any_of(batch, [&republish](const auto &action) {
        return republish.decoder().chainOf(action->request.letter) != nullptr;
    });
    if (hasChain)
        co_await onWorker([&] { maskFailures(batch, republish.decoder()); });
    const auto attach = [&, key = self ? m_journal.idKey() : Secret()](Action &action) {
        const auto place = action.plan ? action.plan->letters.memoOf(action.row) : MessageMemo::Place();
        const auto clear = qScopeGuard([&place] { place.clear(); });
        const MessageMemo memo(place);
        attachMessage(action, prepareMessage(action.request, shared->can, check, key, republish), shared->can);
    };
    if (self && pushes && ready) {
        const auto work = [&] {
            for (const auto &action : batch)
                attach(*action);
        };
        QThreadPool *pool = hasChain ? QThreadPool::globalInstance() : poolFor(cost);
        co_await onWorker(pool, work);
    }
    bool hasRefusals = false;
    for (const auto &action : batch) {
        if (!self || action->verdict.code != VerdictCode::None) {
            action->conclude(Outcome::Refused, self ? action->verdict.code : VerdictCode::NotConnected);
            hasRefusals = self && m_busy.remove(action->verdict.letter);
            continue;
        }
        action->context = shared;
        if (ready)
            co_await skipIfRemoved(action.get());
        else
            action->abort(ready.error());
    }
    if (self && hasRefusals)
        Q_EMIT busyChanged();
    co_await storedbytes::apply(batch, republish, attach);
}

QCoro::Task<Verdict> Redriver::execute(RedriveRequest request)
{
    const Batch batch{std::make_shared<Action>(Action{.request = std::move(request)})};
    ForeignCopies copies(&m_journal, m_origin.broker, 1);
    co_await prepare(batch);
    co_await copies.refuseRedriven(batch);
    co_await recordBaseline(batch.front().get());
    const EpochMs sentAt = QDateTime::currentMSecsSinceEpoch();
    Verdict verdict = co_await BatchSender::send(batch.front());
    if (const auto &used = batch.front()->context)
        co_await progressbaselines::recordReceipts(used->broker(), used->journal, verdict.letter, sentAt);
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

QCoro::Task<Verdict> Redriver::actOnQueue(Address address, std::optional<MoveRequest> move, QString reason)
{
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
    JournalEntry entry = m_origin.stamp({.account = m_broker->info().identity.toString(),
                                         .action = verdict.action,
                                         .letter = verdict.letter,
                                         .to = verdict.to});
    entry.reason = reason;
    const auto action = std::make_shared<Action>(Action{.request = {.action = verdict.action, .letter = all},
                                                        .move = move,
                                                        .entry = entry,
                                                        .verdict = verdict,
                                                        .context = context()});
    enter(verdict.letter);
    const Batch batch{action};
    if (const auto claimed = co_await claimFromTeam(action->context.get(), batch); !claimed)
        action->abort(claimed.error());
    co_return co_await BatchSender::send(action);
}

//! The action that continues an unfinished \a entry. It is over if somebody else has the entry.
QCoro::Task<std::shared_ptr<Action>> Redriver::takeOver(JournalEntry entry, std::shared_ptr<Lease> lease,
                                                        std::shared_ptr<PresenceCheck> presence)
{
    SendContext own = *context({}, std::move(lease));
    if (presence) {
        own.presence = std::move(presence);
        own.options.listAge = SendOptions::sharedListAge;
    }
    auto action = std::make_shared<Action>(Action{.context = std::make_shared<const SendContext>(std::move(own))});
    const auto taken = co_await m_journal.takeOver(entry.id);
    action->verdict = verdictAbout(taken.value_or(entry));
    action->verdict.settlement = action->context->can.settlementOf(entry.letter);
    if (!taken) {
        action->abort(taken.error());
        co_return action;
    }
    action->entry = *taken;
    action->request = {.action = taken->action, .removeOriginal = taken->removesOriginal, .reason = taken->reason};
    action->isRecovery = true;
    co_return action;
}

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
        co_await pass->count(m_broker, entry.letter.queue, m_listTimeout);
    if (!self)
        co_return refused(verdict, VerdictCode::NotConnected);
    if (!m_broker || isLocked()) { // while the queue was read
        verdict = refused(verdict, m_broker ? VerdictCode::ReadOnly : VerdictCode::NotConnected);
        noteFinished(verdict);
        co_return verdict;
    }
    pass->noteHandled(entry.id);
    const auto twins = m_broker->twinsOf(entry.letter);
    const bool sharesLease = m_broker->info().capabilities.settlement == Settlement::Acknowledge;
    const bool waitsForOthers = verdictCodeOf(entry.note) == VerdictCode::RemovalDeferred; // so it needs a new list
    auto lease = sharesLease ? pass->lease(*m_broker) : nullptr;
    auto presence = waitsForOthers ? nullptr : pass->presence;
    const auto action = co_await takeOver(entry, std::move(lease), std::move(presence));
    if (action->entry.action == RedriveAction::Purge)
        co_await queueactions::resolvePurge(action.get());
    else if (action->entry.action == RedriveAction::MoveAll)
        co_await queueactions::resolveMove(action.get());
    else if (!action->isOver())
        co_await Recovery(*action, *pass).resolve();
    const std::weak_ptr<RecoveryPass> sharedPass
        = std::exchange(pass, nullptr); // or else its lease ends with the action
    verdict = co_await BatchSender::send(action);
    if (pass = sharedPass.lock(); pass && twins && verdict.removed)
        pass->noteRemoved(entry.letter.queue, twins->content);
    co_return verdict;
}

QCoro::Task<Verdict> Redriver::settle(JournalEntry entry, bool happened)
{
    const Verdict verdict = withSettlement(verdictAbout(entry));
    const auto code = m_busy.contains(entry.letter) ? VerdictCode::Busy : foreign(entry);
    // Nothing else can close the entries of a cluster that has been rebuilt.
    if (code != VerdictCode::None && (code != VerdictCode::OtherAccount || m_broker->info().isAccount))
        co_return refused(verdict, code);
    enter(verdict.letter);
    const auto action = co_await takeOver(entry);
    if (!action->isOver()) {
        const auto [outcome, note] = verdictByHand(action->entry, happened);
        action->conclude(outcome, note);
    }
    co_return co_await BatchSender::send(action);
}

} // namespace dlo
