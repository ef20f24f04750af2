// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/preflight.h"

#include "base/core/job.h"
#include "brokers/messageidentity.h"
#include "journal/entries/priorremoval.h"
#include "journal/repeatfailures.h"
#include "base/json/jsonprecision.h"
#include "messages/list/manyletters.h"
#include "redrive/outcomes.h"
#include "redrive/preconditions.h"
#include "redrive/preflight/brokercheck.h"
#include "redrive/preflight/blockagecheck.h"
#include "redrive/preflight/editcheck.h"
#include "redrive/preflight/eventcheck.h"
#include "redrive/preflight/pacingcheck.h"
#include "redrive/preflight/foreigncopycheck.h"
#include "redrive/preflight/frameworkcheck.h"
#include "redrive/preflight/consumergroupcheck.h"
#include "redrive/preflight/contentcheck.h"
#include "redrive/preflight/destinationcheck.h"
#include "redrive/preflight/duplicatecheck.h"
#include "redrive/preflight/ordercheck.h"
#include "redrive/preflight/removalcheck.h"
#include "redrive/preflight/repeatedchangecheck.h"
#include "redrive/preflight/repeatfailurecheck.h"
#include "redrive/preflight/resendcheck.h"
#include "redrive/preflight/roundingcheck.h"
#include "redrive/preflight/sideeffectcheck.h"
#include "redrive/serverredrivecheck.h"
#include "redrive/preflight/restorecheck.h"
#include "redrive/preflight/waitcheck.h"
#include "redrive/preflight/teamcheck.h"
#include "redrive/team/teamguard.h"
#include "redrive/preflight/idempotencycheck.h"
#include "redrive/send/keysurvey.h"

#include <QCoroTimer>
#include <QDateTime>

#include <algorithm>
#include <deque>

namespace dlo {

namespace {
//! Messages that are checked between two turns of the event loop; fewer where each has a payload made or read for it.
constexpr std::size_t batchSize = 250; //!< fits into the processor's cache
constexpr std::size_t payloadBatchSize = 100;
//! Batches that workers prepare while one is checked.
constexpr std::size_t batchesAhead = 3;
constexpr auto readingAge = PreflightContext::readingAge;

PreviewedPush replayedCopyOf(const CheckedMessage &message, const Broker *broker)
{
    const DeadLetter &letter = message.letter();
    const PushItem copy{.to = message.verdict.to,
                        .transactionId = broker ? broker->replayTransactionId(message.verdict.letter) : QString(),
                        .payload = letter.payload.bytes(),
                        .headers = letter.headers};
    return {copy, copy.headers, copy.payload, message.row};
}

template <typename... Check>
std::vector<std::shared_ptr<PreflightCheck>> makeChecks(PreflightContext &context)
{
    return {std::make_shared<Check>(context)...};
}

//! The rows of a partition lie far apart in memory. Asking for a whole batch at once overlaps the cache misses.
void prefetchPayloads(const PlannedLetters &letters, const std::vector<RedriveLanes::Row> &rows)
{
    constexpr qsizetype cacheLine = 64;
    constexpr qsizetype longest = 1024;
    std::vector<const LetterEntry *> entries;
    entries.reserve(rows.size());
    for (const auto row : rows) {
        letters.visit(row, [&entries]<typename Stored>(const Stored &stored) {
            if constexpr (std::is_same_v<Stored, LetterEntry>)
                entries.push_back(&stored);
        });
    }
    std::vector<QByteArrayView> payloads(entries.size());
    std::ranges::transform(entries, payloads.begin(),
                           [](const LetterEntry *entry) { return entry->payload().value_or(QByteArrayView()); });
    for (const QByteArrayView payload : payloads) {
        for (qsizetype at = 0; at < std::min(payload.size(), longest); at += cacheLine)
            __builtin_prefetch(payload.data() + at);
    }
}
//! Reads the DLQ of each of \a waiting, unless another call takes it first.
QCoro::Task<> readWaitingDlqs(std::shared_ptr<PreflightContext> context, std::shared_ptr<QList<DeadLetter>> waiting)
{
    while (!waiting->isEmpty() && !context->stop.stop_requested()) {
        std::ignore = co_await context->readings->presence->lookUp(context->broker, waiting->takeFirst(), readingAge,
                                                                   Redriver::listTimeout);
    }
}

//! Reads the DLQs of search results side by side. The lookups of their messages join these passes.
QCoro::Task<> readDlqsAhead(std::shared_ptr<PreflightContext> context)
{
    constexpr int concurrentReads = 4;
    auto listing = onWorker([letters = context->plan->letters] {
        QList<DeadLetter> first;
        for (size_t row = 0; row < letters.size(); ++row) {
            if (first.isEmpty() || first.constLast().address.queue != letters.columns(row).queue)
                first.append(letters[row]);
        }
        return first;
    });
    const auto waiting = std::make_shared<QList<DeadLetter>>(co_await listing);
    for (int read = 0; read < concurrentReads; ++read)
        readWaitingDlqs(context, waiting);
}

} // namespace

Preflight::Preflight(RedrivePlan plan, Redriver::Origin origin, Journal &journal, QObject *parent)
    : QObject(parent)
    , m_context(std::make_shared<PreflightContext>(std::make_shared<const RedrivePlan>(std::move(plan)),
                                                   std::move(origin), &journal))
    , m_journal(journal)
    , m_tally(m_context->plan->letters.size())
{
    m_context->report.counts = m_tally.counts();
    m_context->progressed = [this] { Q_EMIT progressed({}); };
}

Preflight::~Preflight()
{
    m_context->stop.request_stop();
}

void Preflight::start()
{
    if (m_state != State::Ready)
        return;
    m_state = State::Running;
    m_context->startedAt = QDateTime::currentMSecsSinceEpoch();
    Q_EMIT stateChanged();
    run();
}

void Preflight::cancel()
{
    if (m_state == State::Ready || m_state == State::Running)
        end(State::Stopped);
}

void Preflight::halt(HaltReason reason, const std::optional<Error> &error)
{
    m_haltReason = reason;
    m_haltError = error;
    end(State::Stopped);
}

void Preflight::end(State state)
{
    m_context->stop.request_stop();
    m_state = state;
    Q_EMIT stateChanged();
}

void Preflight::put(Row row, RowState state, const LetterRefusal &why)
{
    m_tally.put(row, state, why);
    m_context->report.counts = m_tally.counts();
    if (why.code == VerdictCode::TakenAlong || why.code == VerdictCode::SentWithOther)
        m_context->report.withOthers.set(state, m_context->report.withOthers.of(state) + 1);
    if (state == RowState::Refused || state == RowState::Failed || state == RowState::Skipped)
        ++m_context->report.refusals[why];
}

bool Preflight::mayRead() const
{
    // Where a read receives the whole queue, even a dry run works from the plan alone.
    const bool isWorthIt
        = m_context->isDryRun && !m_context->listed.isCurrent && can().settlement != Settlement::Acknowledge;
    return isWorthIt || can().reading == ReadEffect::None;
}

bool Preflight::reachesOthers() const
{
    return preconditions::reach(can(), plan().action, plan().removeOriginal) != RemovalReach::RowOnly;
}

std::vector<Preflight::Row> Preflight::takeRows()
{
    const std::size_t most = std::min(m_lanes.left(), plan().pushes() || plan().whole ? payloadBatchSize : batchSize);
    std::vector<Row> rows;
    while (rows.size() < most && m_lanes.hasNext())
        m_lanes.ended(rows.emplace_back(m_lanes.next())); // those behind it need not wait: nothing is sent
    return rows;
}

QCoro::Task<> Preflight::run()
{
    const QPointer<Preflight> self(this);
    if (TeamGuard *team = TeamGuard::of(&m_journal, m_context->origin.broker)) {
        std::ignore = co_await team->refresh(); // TeamCheck reports a failure
        if (!self || !isRunning())
            co_return;
    }
    if (!co_await readContext())
        co_return;
    if (!co_await prepare())
        co_return;
    if (!co_await checkOtherRedrives())
        co_return;
    auto republish = RepublishRules::of(broker(), plan().ids);
    republish.setKeys(m_context->keys);
    const Rules rules{can(),
                      broker() ? broker()->payloadCheck() : nullptr,
                      m_journal.idKey(),
                      m_known,
                      republish,
                      m_schemas,
                      m_context->plan,
                      m_context->readings->roles};
    std::deque<Job<Batch>> ahead;
    Batch checked; // the next worker clears and reuses it
    do {
        if (!broker())
            co_return halt(HaltReason::NotConnected);
        while (ahead.size() < batchesAhead && m_lanes.hasNext()) {
            Batch batch = checked ? std::exchange(checked, nullptr) : std::make_shared<std::vector<CheckedMessage>>();
            ahead.push_back(onWorker([plan = m_context->plan, batch = std::move(batch), rows = takeRows(), rules,
                                      stop = m_context->stop.get_token()] {
                batch->clear();
                batch->reserve(rows.size());
                prefetchPayloads(plan->letters, rows);
                for (auto row = rows.begin(); row != rows.end() && !stop.stop_requested(); ++row)
                    batch->emplace_back(*row).prepare(*plan, rules);
                return batch;
            }));
        }
        if (!ahead.empty()) {
            if (ahead.front().end().isFinished()) // awaiting it would not let the event loop turn
                co_await QCoro::sleepFor(std::chrono::milliseconds(0));
            checked = co_await ahead.front();
            ahead.pop_front();
            if (!self || !isRunning())
                co_return;
            if (!co_await checkBatch(checked, rules))
                co_return;
        }
        Q_EMIT progressed(m_tally.takeChanges());
        if (!self || !isRunning())
            co_return;
    } while (m_lanes.hasNext() || !ahead.empty());
    if (co_await finishChecks())
        end(State::Finished);
}

QCoro::Task<bool> Preflight::finishChecks()
{
    const QPointer<Preflight> self(this);
    const auto context = m_context; // the checks may outlive this
    const auto checks = m_checks;
    context->report.alsoRemoved = m_tally.alsoRemoved();
    context->report.findings.addIf(m_tally.hasDeferred(), finding::removalDeferred);
    context->report.findings.addIf(context->isPresenceUnchecked && !context->listed.isCurrent,
                                   finding::presenceUnchecked);
    std::vector<QCoro::Task<>> pending;
    pending.reserve(checks.size());
    for (const auto &check : checks)
        pending.push_back(check->finish());
    for (const auto &task : pending)
        co_await task;
    const Findings resends = co_await onWorker(
        [plan = context->plan, found = context->report.findings] { return resendFindings(*plan, found); });
    for (const Finding &each : resends)
        context->report.findings.add(each);
    context->report.findings.sort(finding::all);
    co_return self &&isRunning();
}

//! Earlier ones of these messages, and one that the broker is running now.
QCoro::Task<bool> Preflight::checkOtherRedrives()
{
    const QPointer<Preflight> self(this);
    if (!m_context->readings->redrives && plan().action != RedriveAction::Remove) {
        const auto redrives = co_await repeatfailures::redriveCounts(&m_journal, m_context->origin.broker);
        if (!self || !isRunning())
            co_return false;
        if (!redrives) {
            halt(HaltReason::Journal, redrives.error());
            co_return false;
        }
        m_context->readings->redrives = *redrives;
    }
    if (plan().action == RedriveAction::Push)
        co_return true;
    const Observed isMoving = (co_await isServerRedriveRunning(m_context->broker, plan().letters)).value();
    if (!self || !isRunning())
        co_return false;
    if (isMoving == Observed::Unknown)
        m_context->report.findings.add(finding::serverRedriveUnchecked);
    else if (isMoving == Observed::Yes)
        halt(HaltReason::ServerRedriveRunning);
    co_return isMoving != Observed::Yes;
}

//! What decides the order of the messages, and whether they are parked.
QCoro::Task<bool> Preflight::readContext()
{
    const QPointer<Preflight> self(this);
    const auto context = m_context;
    if (plan().action == RedriveAction::Remove)
        co_return true;
    // A run that is being resumed finds its failures itself.
    if (plan().followsDecisions && !context->readings->hasRecordedFailures && !plan().letters.isResumed()) {
        const auto recorded = co_await RepeatFailureCheck::recordFailures(context);
        if (!self || !isRunning())
            co_return false;
        if (!recorded) {
            halt(broker() ? HaltReason::Journal : HaltReason::NotConnected, recorded.error());
            co_return false;
        }
        context->readings->hasRecordedFailures = true;
    }
    auto reading = OriginalPlaces::read(&m_journal, context->origin.broker,
                                        broker() ? broker()->failureRules() : FailureRules());
    for (const RedrivePlan &part : context->plan->allParts()) {
        const QString destination = part.to.value_or(Destination()).queue;
        if (context->broker && context->broker->info().capabilities.deadLetterQueues && part.pushes()
            && !destination.isEmpty() && !context->readings->roles.contains(destination)) {
            const auto role = co_await context->broker->role(destination);
            context->readings->roles.insert(destination, role.value_or(QueueRole::Unknown));
        }
    }
    if (self && !context->readings->keys && context->plan->action != RedriveAction::Remove) {
        const RedriveHistory history{&m_journal, context->origin.broker};
        context->readings->keys = co_await surveyKeys(context->broker, history, context->plan->letters);
    }
    context->keys = context->readings->keys.value_or(IdempotencyKeys());
    context->places = co_await reading;
    context->readings->presence->setPlaces(context->places);
    co_return self &&isRunning();
}

QCoro::Task<bool> Preflight::prepare()
{
    const QPointer<Preflight> self(this);
    const auto presence = m_context->readings->presence;
    const PlannedLetters letters = plan().letters;
    if (broker()) {
        m_context->can = broker()->info().capabilities;
        m_context->preview = broker()->preview();
        m_context->report.settlement = can().settlementOf(letters.anyKey());
    }
    m_context->readings->needsBrokerList |= broker() && reachesOthers();
    auto ordering = onWorker([plan = m_context->plan, order = RedriveLanes::orderOf(can()),
                              printsRows = m_context->isDryRun, places = m_context->places] {
        RedriveLanes lanes(*plan, order);
        lanes.restorePlaces(plan->letters, places, order);
        if (!printsRows && plan->letters.size() > fewLetters)
            lanes.interleave();
        return lanes;
    });
    m_checks = makeChecks<OrderCheck, DestinationCheck, ConsumerGroupCheck, BlockageCheck, ContentCheck, EditCheck,
                          RoundingCheck, FrameworkCheck, DuplicateCheck, IdempotencyCheck, EventCheck,
                          RepeatedChangeCheck, RemovalCheck, RestoreCheck, SideEffectCheck, RepeatFailureCheck,
                          PacingCheck, WaitCheck, TeamCheck, BrokerCheck>(*m_context);
    m_foreignCopies = std::make_shared<ForeignCopyCheck>(*m_context);
    m_checks.push_back(m_foreignCopies);
    if (!presence->hasSelection()) {
        auto selecting = onWorker([letters] { return std::make_shared<const Selection>(letters); });
        presence->setSelection(co_await selecting);
        if (!self || !isRunning())
            co_return false;
    }
    // A long list is read while the messages are put in order. lookUp() joins this pass.
    if (letters.size() > fewLetters && plan().action != RedriveAction::Push && can().reading == ReadEffect::None
        && !m_context->usesLoadedList())
        presence->lookUp(m_context->broker, letters.front(), readingAge, Redriver::listTimeout);
    if (letters.foundAt() && can().reading == ReadEffect::None)
        readDlqsAhead(m_context);
    auto lanes = co_await ordering;
    if (!self || !isRunning())
        co_return false;
    m_lanes = std::move(lanes);
    for (const Row row : m_lanes.repeated())
        put(row, RowState::Repeated, {});

    const auto due = co_await m_journal.dueRemovals(m_context->origin.broker); // which also loads its key
    if (!self || !isRunning())
        co_return false;
    if (!due) {
        halt(HaltReason::Journal, due.error());
        co_return false;
    }
    auto known = co_await journalqueries::knownMessages(&m_journal, m_context->origin.broker, letters.size());
    if (!self || !isRunning())
        co_return false;
    if (!known || !broker()) {
        halt(known ? HaltReason::NotConnected : HaltReason::Journal,
             known ? std::nullopt : std::optional(known.error()));
        co_return false;
    }
    m_due = *due;
    m_known = *std::move(known);
    m_context->report.findings.addIf(plan().account.isEmpty() && !broker()->info().identity.id.isEmpty()
                                         && broker()->info().identity.members.isEmpty(),
                                     finding::accountUnchecked);
    co_return true;
}

QCoro::Task<bool> Preflight::checkBatch(Batch batch, Rules rules)
{
    if (!co_await recoverPayloads(batch, rules))
        co_return false;
    if (!co_await askJournal(batch))
        co_return false;
    if (!co_await askForCopies(batch))
        co_return false;
    for (CheckedMessage &each : *batch) {
        if (m_lanes.isStopped(each.row)) {
            put(each.row, RowState::Skipped, {VerdictCode::PartitionStopped});
            continue;
        }
        if (!m_removed.isEmpty() && m_removed.contains(addressOf(each.verdict.letter).value_or(LetterKey())))
            each.close(Outcome::Gone, {VerdictCode::TakenAlong});
        if (each.isOpen && !lookUpAtOnce(each)) {
            if (!co_await lookUp(&each))
                co_return false;
        }
        if (each.isOpen && m_context->preview && can().deadLetterQueues && plan().action != RedriveAction::Push
            && (m_context->isDryRun || !m_context->listed.isCurrent)) { // that read has shown the access
            if (!co_await askAccess(&each))
                co_return false;
        }
        if (each.isOpen && !isAccepted(each)) {
            if (!co_await askDestination(&each))
                co_return false;
        }
        if (each.isOpen && m_context->preview && plan().action != RedriveAction::Remove) {
            if (!co_await askPreview(&each))
                co_return false;
        }
        // The letters of several groups are pushed under one id there.
        if (each.isOpen && plan().pushes() && can().deduplication == Deduplication::Forever) {
            const QStringList push{each.verdict.to.queue, each.verdict.to.partition, each.message.item.transactionId};
            if (m_pushed.contains(push))
                each.close(Outcome::Duplicate, {});
            m_pushed.insert(push);
        }
        if (haltsAt(each))
            co_return false;
        settle(each);
    }
    co_return true;
}

QCoro::Task<bool> Preflight::recoverPayloads(Batch batch, Rules rules)
{
    const QPointer<Preflight> self(this);
    for (CheckedMessage &each : *batch) {
        if (each.isOpen || !PayloadRecovery::mayHelp(each.verdict.code, plan().letters[each.row]))
            continue;
        if (each.verdict.code == VerdictCode::PayloadLeftOut && plan().action != RedriveAction::Push && !mayRead()) {
            // The run will get it from the queue. All that does not depend on the payload is checked.
            RedrivePlan unread = plan().partFor(each.row);
            unread.payload = [](const DeadLetter &) { return QByteArray(); };
            if (auto request = unread.requestFor(plan().letters[each.row], rules.republish, plan().letters[each.row])) {
                each.prepare(*std::move(request), rules);
                each.message.refusal = {};
            }
            continue;
        }
        auto request = co_await PayloadRecovery::request(
            {m_context->plan, m_context->broker, m_context->readings->presence, m_context->readings->payloads},
            each.row);
        if (!self || !isRunning())
            co_return false;
        if (!request) {
            each.verdict = std::move(request).error();
            each.hasRequest = each.verdict.code == VerdictCode::None;
            if (haltsAt(each))
                co_return false;
            continue;
        }
        co_await onWorker([batch, &each, made = *std::move(request), rules] { each.prepare(made, rules); });
        if (!self || !isRunning())
            co_return false;
    }
    co_return true;
}

QCoro::Task<bool> Preflight::askJournal(Batch batch)
{
    const QPointer<Preflight> self(this);
    std::vector<JournalEntry> claims;
    for (CheckedMessage &each : *batch) {
        if (!each.isOpen)
            continue;
        const auto code = broker() ? preconditions::refusal(each.request, *broker()) : VerdictCode::NotConnected;
        if (code != VerdictCode::None) {
            each.close(Outcome::Refused, {code});
        } else if (each.message.isRefused()) {
            each.close(Outcome::Refused, each.message.refusal);
            each.verdict.offset = each.message.refusalOffset;
        } else if (each.isKnown) {
            claims.push_back(m_context->origin.stamp(preconditions::claim(each.request, broker()->info())));
            claims.back().newTransactionId = each.message.item.transactionId;
            claims.back().twinPrefix = broker()->twinsOf(each.verdict.letter).value_or(Broker::Twins()).content;
            claims.back().otherTransactionIds = each.message.otherTransactionIds;
            claims.back().originPrefix = each.message.originPrefix;
            claims.back().mayRecur = each.message.mayRecur;
        }
    }
    if (claims.empty())
        co_return true;
    const auto codes = co_await m_journal.claimRefusals(std::move(claims));
    if (!self || !isRunning())
        co_return false;
    if (!codes) {
        halt(HaltReason::Journal, codes.error());
        co_return false;
    }
    auto next = codes->cbegin();
    for (CheckedMessage &each : *batch) {
        if (!each.isOpen || !each.isKnown)
            continue;
        if (const QString &code = *next++; !code.isEmpty()) {
            each.verdict
                = notBegun(each.verdict, {.kind = ErrorKind::Conflict, .code = code, .component = Component::Journal});
            each.isOpen = false;
        }
    }
    co_return true;
}

QCoro::Task<bool> Preflight::askForCopies(Batch batch)
{
    const QPointer<Preflight> self(this);
    const auto context = m_context; // the check may outlive this
    const auto check = m_foreignCopies;
    if (plan().pushes())
        co_await check->refuseRedriven(std::move(batch));
    co_return self &&isRunning();
}

bool Preflight::lookUpAtOnce(CheckedMessage &message)
{
    if (plan().action == RedriveAction::Push)
        return true;
    const bool gaveUp = plan().action != RedriveAction::Republish && m_context->isPresenceUnchecked;
    if (!reachesOthers() && (!mayRead() || gaveUp || m_context->usesLoadedList())) {
        message.unknownFields = message.request.letter.unknownFields;
        m_context->isPresenceUnchecked = true;
        return true;
    }
    const auto found = m_context->readings->presence->lookedUp(m_context->broker, message.request.letter, readingAge);
    if (!found || !found->isListed)
        return false;
    checkRemoval(message, *found);
    return true;
}

QCoro::Task<bool> Preflight::lookUp(CheckedMessage *message)
{
    const QPointer<Preflight> self(this);
    const auto readings = m_context->readings;
    const RedriveRequest &request = message->request;
    const LetterKey key = message->verdict.letter;
    // A run reads the list only for these. Of the others the broker itself would tell that they are gone.
    const bool needsList = reachesOthers() || request.action == RedriveAction::Republish;
    const auto found
        = co_await readings->presence->lookUp(m_context->broker, request.letter, readingAge, Redriver::listTimeout);
    if (!self || !isRunning())
        co_return false;
    if (!found) {
        CheckedMessage failed = *message;
        failed.failToRead(found.error());
        const auto ruling = ruleOn(failed.verdict);
        const bool halts = ruling.halt != HaltReason::None || ruling.trouble != HaltReason::None;
        if (needsList || (halts && m_context->isDryRun) || isReadRisk(found.error()))
            *message = std::move(failed);
        else
            m_context->isPresenceUnchecked = true;
    } else if (found->isListed) {
        checkRemoval(*message, *found);
    } else {
        if (message->isKnown || m_known.mayContain({.queue = key.queue})) { // a purge names only the queue
            const auto earlier = co_await priorRemoval(&m_journal, m_context->origin.broker, key);
            if (!self || !isRunning())
                co_return false;
            message->verdict.earlier = earlier.value_or(std::nullopt);
        }
        message->close(Outcome::Gone, {message->verdict.earlier ? VerdictCode::GoneByUs : VerdictCode::None});
    }
    co_return true;
}

void Preflight::checkRemoval(CheckedMessage &message, const LetterLookup &found)
{
    message.unknownFields = found.unknownFields;
    // The plan of a replay lacks decrypted payloads, which therefore count as rounded until the list shows them.
    constexpr qsizetype quickToScan = qsizetype(16) * 1024;
    if (message.mayBeRounded && found.current && found.current->payload.isPresent()
        && found.current->payload.size() <= quickToScan && !mayHaveRoundedNumbers(found.current->payload.view()))
        message.mayBeRounded = false;
    for (const LetterLookup::Other &other : found.others) {
        if (const QString &group = other.letter.address.group;
            group != message.verdict.letter.group && !message.otherFailedGroups.contains(group))
            message.otherFailedGroups.append(group);
    }
    if (!reachesOthers())
        return;
    message.removal = guardRemoval(message.request, found, m_due);
    message.verdict = message.removal.applyTo(std::move(message.verdict));
    message.isOpen = message.removal.kind == RemovalDecision::Kind::Proceed
        || message.removal.kind == RemovalDecision::Kind::Defer;
}

bool Preflight::isAccepted(const CheckedMessage &message) const
{
    const Destination &to = message.verdict.to;
    if (!message.request.pushes() || !broker())
        return true;
    // The partition that a dead letter lies beside exists, whatever its name.
    if (!can().deadLetterQueues && message.request.action == RedriveAction::Republish
        && to == message.request.letter.home())
        return true;
    return message.message.bytes <= m_accepted.value({to.queue, to.partition}, -1);
}

QCoro::Task<bool> Preflight::askDestination(CheckedMessage *message)
{
    const QPointer<Preflight> self(this);
    const Destination to = message->verdict.to;
    const auto accepted = co_await broker()->accepts(to, message->message.bytes);
    if (!self || !isRunning())
        co_return false;
    if (accepted)
        m_accepted.insert({to.queue, to.partition}, message->message.bytes);
    else
        message->close(Outcome::Refused, {}, accepted.error());
    co_return true;
}

QCoro::Task<bool> Preflight::askAccess(CheckedMessage *message)
{
    const QPointer<Preflight> self(this);
    const QString queue = message->verdict.letter.queue;
    if (const auto preview = m_context->preview; !m_access.contains(queue)) {
        const auto access = co_await preview->checkAccess(queue);
        if (!self || !isRunning())
            co_return false;
        m_access.insert(queue, access);
    }
    if (const auto &access = m_access[queue]; !access)
        message->failToRead(access.error());
    co_return true;
}

QCoro::Task<bool> Preflight::askPreview(CheckedMessage *message)
{
    const QPointer<Preflight> self(this);
    const auto preview = m_context->preview;
    const OutgoingMessage &content = message->message.content;
    auto adding = message->request.pushes()
        ? preview->addPush({message->message.item, content.ownHeaders, content.unedited, message->row})
        : preview->addReplay(replayedCopyOf(*message, broker()));
    const auto added = co_await adding;
    if (!self || !isRunning())
        co_return false;
    if (!added)
        message->close(Outcome::Refused, {}, added.error());
    co_return true;
}

bool Preflight::haltsAt(const CheckedMessage &message)
{
    const RetryDecision ruling = message.isOpen ? RetryDecision() : ruleOn(message.verdict);
    const HaltReason reason = ruling.halt == HaltReason::None ? ruling.trouble : ruling.halt;
    if (reason != HaltReason::None)
        halt(reason, message.verdict.error);
    return reason != HaltReason::None;
}

void Preflight::noteDone(CheckedMessage &message)
{
    const LetterKey &key = message.verdict.letter;
    message.verdict.outcome = Outcome::Done;
    for (const auto &check : m_checks)
        check->add(message);
    if (message.removal.kind == RemovalDecision::Kind::Defer) {
        message.verdict.outcome = Outcome::SentNotRemoved;
        m_due.insert(key.toString(), false);
        m_tally.noteDeferred(message.row, key);
    } else if (message.request.removes()) {
        m_tally.noteRemoved(key, message.verdict.alsoRemoved);
        if (const auto address = message.removal.takenAlong.empty() ? std::nullopt : addressOf(key))
            m_removed.insert(*address);
    }
}

void Preflight::settle(CheckedMessage &message)
{
    message.verdict.settlement = can().settlementOf(message.verdict.letter);
    if (plan().letters.size() == 1 && message.hasRequest && message.request.pushes())
        m_context->report.prepared = message.message;
    if (message.isOpen)
        noteDone(message);
    for (std::size_t at = 0; !message.isOpen && at < m_checks.size(); ++at)
        m_checks[at]->addRefused(message);
    const RetryDecision ruling = ruleOn(message.verdict);
    put(message.row, ruling.state, ruling.why);
    if (message.verdict.code == VerdictCode::None && message.verdict.error)
        m_context->report.errors.insert(ruling.why, *message.verdict.error);
    if (message.verdict.code == VerdictCode::BrokerRule) {
        const qsizetype offset = message.verdict.offset;
        m_context->report.offsets.insert(ruling.why,
                                         m_context->report.offsets.value(ruling.why, offset) == offset ? offset : -1);
    }
    if (message.hasRequest && (!message.isOpen || m_context->isDryRun))
        m_tally.edit(message.row).verdict = std::make_shared<const Verdict>(std::move(message.verdict));

    const bool notSent
        = ruling.state == RowState::Skipped || ruling.state == RowState::Refused || ruling.state == RowState::Failed;
    if (notSent && ruling.why.code != VerdictCode::SentBefore) {
        for (const auto &check : m_checks)
            check->addLeft(message.row);
    }
    if (plan().pace.stopPartition && notSent) {
        for (const Row other : m_lanes.stop(message.row))
            put(other, RowState::Skipped, {VerdictCode::PartitionStopped});
    }
}

} // namespace dlo
