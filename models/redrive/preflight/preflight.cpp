// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/preflight.h"

#include "brokers/messageidentity.h"
#include "journal/entries/priorremoval.h"
#include "journal/entries/journalrow.h"
#include "letters/manyletters.h"
#include "redrive/outcomes.h"
#include "redrive/plantotals.h"
#include "redrive/preconditions.h"
#include "json/jsonprecision.h"
#include "letters/entrylist.h"
#include "redrive/serverredrivecheck.h"
#include "journal/repeatfailures.h"
#include "change/chain/decoderchain.h"
#include "change/readablepayload.h"
#include "journal/entries/twinremovals.h"
#include "redrive/failurequeues.h"
#include "core/errorcode.h"

#include <QCoroFuture>
#include <QCoroTimer>
#include <QtConcurrentRun>

#include <algorithm>
#include <deque>
#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
//! Letters that are checked between two turns of the event loop; fewer where each has a payload made or read for it.
constexpr std::size_t batchSize = 250; //!< fits into the processor's cache
constexpr std::size_t payloadBatchSize = 100;
//! Batches that workers prepare while one is checked.
constexpr std::size_t batchesAhead = 3;
//! One reading of each queue serves all letters.
constexpr std::chrono::hours readingAge{24};
} // namespace

//! What a worker needs to know of broker and journal.
struct Preflight::Rules
{
    Capabilities can = {};
    Broker::PayloadCheck check = {};
    Secret key = {};
    journalqueries::KnownMessages known = {};
    RepublishRules republish = {};
    std::shared_ptr<AttachedSchemas> schemas = nullptr;
    bool hasChange = false;
    bool hasValuePerMessage = false;
};

//! One letter on its way to its row.
struct Preflight::Case
{
    Row row = 0;
    RedriveRequest request = {};
    PreparedMessage message = {};
    std::set<Effect> effects = {};
    Verdict verdict = {};
    bool isOpen = true; //!< nothing is in its way so far
    bool hasRequest = true;
    bool isChanged = false;
    bool isKnown = false; //!< the journal may have something to say about it
    RemovalDecision removal = {};
    QStringList unknownFields = {};
    AttachedSchemas::Finding schema = {};
    QList<FilledField> filled = {};
    bool changesEnvelope = false;
    bool mayBeDecrypted = false;
    bool isMissed = false; //!< the change leaves the payload as it is

    //! For a worker.
    void take(RedriveRequest made, const Rules &rules)
    {
        request = std::move(made);
        verdict = request.verdict();
        isOpen = hasRequest = true;
        effects = effectsOf(request, rules.can);
        isKnown = rules.known.mayContain(verdict.letter);
        if (request.action == RedriveAction::Replay)
            checkSchema(QByteArray::fromRawData(request.letter.payload.view().data(), request.letter.payload.size()),
                        rules);
        if (!request.pushes())
            return;
        message = prepareMessage(request, rules.can, rules.check, rules.key, rules.republish);
        verdict.newTransactionId = message.item.transactionId;
        isKnown = isKnown || (!message.originPrefix.isEmpty() && !rules.known.isEmpty());
        isChanged = message.content.payload != message.content.unedited;
        checkSchema(message.content.isSentDecrypted ? request.payload : message.content.payload, rules);
        isMissed = rules.hasChange && request.payload == message.content.unedited;
        const auto chain = rules.republish.chainOf(request.letter);
        mayBeDecrypted = chain && chain->mayDecrypt() && request.letter.protection != Protection::Envelope;
        if (message.content.plainText)
            effects.insert(message.content.isSentDecrypted ? Effect::SentDecrypted : Effect::EncryptedAgain);
        changesEnvelope = isChanged && !chain && changesOnlyEnvelope(message.content.unedited, message.content.payload);
        constexpr Row allCompared = 2000; // then a sample
        if (isChanged && !rules.hasValuePerMessage && (row < allCompared || row % 97 == 0))
            filled = filledFields(message.content.unedited, message.content.payload,
                                  rules.republish.schemasOf(request.letter, verdict.to.queue));
    }

    void checkSchema(const QByteArray &payload, const Rules &rules)
    {
        QStringList queues{verdict.letter.queue};
        if (verdict.to.queue != verdict.letter.queue)
            queues += verdict.to.queue;
        if (rules.schemas && rules.schemas->hasAny(queues))
            schema = rules.schemas->check(queues, payload, rules.republish.schemasOf(request.letter, verdict.to.queue));
    }

    //! For a worker.
    void make(const RedrivePlan &plan, const Rules &rules)
    {
        const DeadLetter letter = plan.letters[row];
        auto made = plan.requestFor(letter, rules.republish);
        if (made)
            return take(*std::move(made), rules);
        hasRequest = false;
        verdict.letter = letter.key();
        close(Outcome::Refused, made.error());
    }

    void close(Outcome outcome, const LetterRefusal &why, const std::optional<Error> &error = std::nullopt)
    {
        verdict.outcome = outcome;
        verdict.code = why.code;
        verdict.detail = why.detail;
        verdict.error = error;
        verdict.letterGone = outcome == Outcome::Gone;
        isOpen = false;
    }

    void fail(Error error)
    {
        error.mayHaveHappened = false; // of a read
        close(outcomeOf(error), {}, error);
    }
};

Preflight::Preflight(RedrivePlan plan, Redriver::Origin origin, Journal &journal, QObject *parent)
    : QObject(parent)
    , m_plan(std::make_shared<const RedrivePlan>(std::move(plan)))
    , m_origin(std::move(origin))
    , m_journal(journal)
    , m_readings(std::make_shared<Readings>())
    , m_tally(m_plan->letters.size())
{
    m_report.counts = m_tally.counts();
}

Preflight::~Preflight()
{
    m_stop.request_stop();
}

void Preflight::start()
{
    if (m_state != State::Ready)
        return;
    m_state = State::Running;
    m_startedAt = QDateTime::currentMSecsSinceEpoch();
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
    m_stop.request_stop();
    m_state = state;
    Q_EMIT stateChanged();
}

void Preflight::put(Row row, RowState state, const LetterRefusal &why)
{
    m_tally.put(row, state, why);
    m_report.counts = m_tally.counts();
    if (why.code == VerdictCode::TakenAlong || why.code == VerdictCode::SentWithOther)
        m_report.withOthers.set(state, m_report.withOthers.of(state) + 1);
    if (state == RowState::Refused || state == RowState::Failed || state == RowState::Skipped)
        ++m_report.refusals[why];
}

bool Preflight::mayRead() const
{
    // Where a read receives the whole queue, even a dry run works from the plan alone.
    const bool isWorthIt = m_mode == Mode::DryRun && m_can.settlement != Settlement::Acknowledge;
    return isWorthIt || m_can.reading == ReadEffect::None;
}

bool Preflight::usesLoadedList() const
{
    return m_mode == Mode::Preview && m_listed && m_coverage != Coverage::None && m_can.reading == ReadEffect::None
        && !m_readings->needsBrokerList;
}

bool Preflight::reachesOthers() const
{
    return preconditions::reach(m_can, m_plan->action, m_plan->removeOriginal) != RemovalReach::RowOnly;
}

std::vector<Preflight::Row> Preflight::takeBatch()
{
    const std::size_t most = std::min(m_lanes.left(), m_plan->pushes() || m_plan->whole ? payloadBatchSize : batchSize);
    std::vector<Row> rows;
    while (rows.size() < most && m_lanes.hasNext())
        m_lanes.ended(rows.emplace_back(m_lanes.next())); // those behind it need not wait: nothing is sent
    return rows;
}

QCoro::Task<void> Preflight::run()
{
    const QPointer<Preflight> self(this);
    if (!co_await prepare() || !co_await checkOtherRedrives())
        co_return;
    const Rules rules{m_can,
                      m_broker ? m_broker->payloadCheck() : nullptr,
                      m_journal.idKey(),
                      m_known,
                      RepublishRules::of(m_broker, m_plan->ids),
                      m_schemas,
                      bool(m_plan->payloadBySchema),
                      m_plan->hasValuePerMessage};
    std::deque<QFuture<Cases>> ahead;
    Cases checked; // the next worker clears and reuses it
    do {
        if (!m_broker)
            co_return halt(HaltReason::NotConnected);
        while (ahead.size() < batchesAhead && m_lanes.hasNext()) {
            Cases cases = checked ? std::exchange(checked, nullptr) : std::make_shared<std::vector<Case>>();
            ahead.push_back(QtConcurrent::run(
                [plan = m_plan, cases = std::move(cases), rows = takeBatch(), rules, stop = m_stop.get_token()] {
                    cases->clear();
                    cases->reserve(rows.size());
                    for (auto row = rows.begin(); row != rows.end() && !stop.stop_requested(); ++row)
                        cases->emplace_back(*row).make(*plan, rules);
                    return cases;
                }));
        }
        if (!ahead.empty()) {
            if (ahead.front().isFinished()) // awaiting it would not let the event loop turn
                co_await QCoro::sleepFor(std::chrono::milliseconds(0));
            checked = co_await qCoro(ahead.front()).takeResult();
            ahead.pop_front();
            if (!self || !isRunning() || !co_await checkBatch(checked, rules))
                co_return;
        }
        Q_EMIT progressed(m_tally.takeChanges());
        if (!self || !isRunning())
            co_return;
    } while (m_lanes.hasNext() || !ahead.empty());
    if (m_tally.hasDeferred())
        m_report.effects.insert(Effect::RemovalDeferred);
    if (co_await findOvertaken() && co_await findRecurringCauses() && co_await collectNotes() && co_await countPassed()
        && co_await findLostFailures() && co_await findReturnedTwins() && co_await decodeSamples())
        end(State::Finished);
}

QFuture<Overtaking> Preflight::overtakesListed()
{
    auto &future = m_readings->overtakesListed;
    if (std::exchange(m_readings->coverage, m_coverage) == m_coverage && future)
        return *future;
    return future.emplace(
        QtConcurrent::run([letters = m_plan->letters, listed = m_listed, order = RedriveLanes::orderOf(m_can)] {
            const Selection planned(letters);
            const auto isPlanned = [&planned](const LetterEntry &entry) { return planned.contains(entry); };
            if (std::all_of(listed->begin(), listed->end(), isPlanned))
                return Overtaking::No;
            QSet<RedriveLanes::Partition> partitions;
            for (size_t row = 0; row < letters.size(); ++row)
                partitions.insert(RedriveLanes::partitionOf(letters.columns(row)));
            OvertakeCheck check(order);
            for (const auto &entry : *listed) {
                if (partitions.contains(RedriveLanes::partitionOf(PlannedLetters::Columns::of(entry))))
                    check.add(entry.letter(), isPlanned(entry), entry.listPosition());
                if (check.isFinal())
                    break;
            }
            return check.isOvertaken();
        }));
}

QCoro::Task<bool> Preflight::findOvertaken()
{
    const QPointer<Preflight> self(this);
    if (m_plan->action == RedriveAction::Remove || m_report.destinations.isEmpty())
        co_return true;
    // Nothing else reads the DLQ for a push, whose messages may still be in it.
    if (const DeadLetter first = m_plan->letters.front(); m_plan->action == RedriveAction::Push && !m_listed
        && m_can.reading == ReadEffect::None && !first.address.partitionId.isEmpty()) {
        const auto found = co_await m_readings->presence->lookUp(m_broker, first, readingAge, Redriver::listTimeout);
        if (!self || !isRunning())
            co_return false;
        if (!found && found.error().kind != ErrorKind::NotFound)
            m_report.effects.insert(Effect::MayOvertake);
    }
    const auto read = m_readings->presence->overtakes();
    Overtaking listed = Overtaking::No;
    if (!read && m_listed) {
        listed = co_await overtakesListed();
        if (!self || !isRunning())
            co_return false;
    }
    const Overtaking overtakes = std::max(read.value_or(listed), m_refusedOrder.isOvertaken());
    const bool isUnread = m_can.reading == ReadEffect::None && m_report.effects.contains(Effect::PresenceUnchecked);
    const auto isPlanned = [this](const LetterEntry &entry) { return entry.key() == m_plan->letters.anyKey(); };
    const bool isUnlisted = !read && m_listed && m_coverage == Coverage::None && m_can.reading != ReadEffect::None
        && m_plan->pace.keepOrder && m_plan->action != RedriveAction::Push
        && std::none_of(m_listed->begin(), m_listed->end(), isPlanned);
    if (overtakes != Overtaking::No)
        m_report.effects.insert(warningFor(overtakes));
    else if (m_readings->presence->hasUnreadableRows() || isUnlisted || (isUnread && m_coverage != Coverage::Queues))
        m_report.effects.insert(Effect::MayOvertake);
    co_return true;
}

//! Identical messages are renumbered, so only their count shows that a broker crash has brought some back.
QCoro::Task<bool> Preflight::findReturnedTwins()
{
    const QPointer<Preflight> self(this);
    const auto countOf = [this](const LetterKey &key) {
        return m_broker ? m_broker->twinsOf(key).value_or(Broker::Twins()).count : 0;
    };
    for (const auto twins = m_twins; const auto &[content, key] : twins.asKeyValueRange()) {
        const JournalEntry entry{.broker = m_origin.broker, .letter = key};
        const auto removed = co_await twinRemovals(&m_journal, entry, content);
        if (!self || !isRunning())
            co_return false;
        const auto accountsForAll
            = [&](const TwinRemoval &each) { return countOf(each.letter) >= std::ssize(*removed) + countOf(key); };
        if (removed && (removed->empty() || std::ranges::any_of(*removed, accountsForAll)))
            continue;
        m_report.notes.push_back({ActionNote::Level::Warning, u"identical-sent"_s,
                                  tr("Identical messages were sent or deleted before. If the broker has crashed since, "
                                     "these may be the same ones.")});
        break;
    }
    co_return true;
}

QCoro::Task<bool> Preflight::findRecurringCauses()
{
    const QPointer<Preflight> self(this);
    if (m_sentBackUnchanged.empty())
        co_return true;
    auto counting = QtConcurrent::run([plan = m_plan, rows = std::move(m_sentBackUnchanged),
                                       recent = std::move(m_recent), read = m_readings->presence->recentFailures(),
                                       listed = std::move(m_listed), stop = m_stop.get_token()] mutable {
        for (const RecentFailures &ofQueue : read)
            recent.add(ofQueue);
        if (listed)
            recent.add(*listed);
        if (recent.latest())
            std::ranges::sort(rows); // the order in memory
        std::pair<qsizetype, EpochMs> found;
        for (auto row = rows.begin(); row != rows.end() && recent.latest() && !stop.stop_requested(); ++row) {
            if (const auto at
                = plan->letters.visit(*row, [&](const auto &letter) { return recent.latestLike(letter); }))
                found = {found.first + 1, std::max(found.second, *at)};
        }
        return found;
    });
    const auto found = co_await qCoro(counting).takeResult();
    if (!self || !isRunning())
        co_return false;
    std::tie(m_report.stillOccurring, m_report.lastOccurredAt) = found;
    if (m_report.stillOccurring > 0)
        m_report.effects.insert(Effect::StillOccurring);
    co_return true;
}

QCoro::Task<bool> Preflight::collectNotes()
{
    const QPointer<Preflight> self(this);
    if (const auto preview = m_preview) {
        const ActionPreview::Pace pace{m_plan->pace.perSecond, m_plan->pace.canary.has_value()};
        auto notes = co_await preview->notes(pace);
        if (!self || !isRunning())
            co_return false;
        m_report.notes = std::move(notes);
        m_report.differences = preview->differences();
    }
    if (m_missed > 0) {
        m_report.notes.push_back({ActionNote::Level::Warning, u"changes-nothing"_s,
                                  tr("The change has no effect on %Ln message(s).", nullptr, m_missed)});
    }
    if (m_copyPairs.count() > 0) {
        m_report.notes.push_back({ActionNote::Level::Warning, u"original-and-copy"_s,
                                  tr("Sends %Ln message(s) twice: a duplicate or a failed copy is selected too.",
                                     nullptr, m_copyPairs.count())});
    }
    if (m_changesEnvelope) {
        m_report.notes.push_back({ActionNote::Level::Warning, u"changes-envelope"_s,
                                  tr("The change applies to the envelope, not to the message inside it. To change the "
                                     "message, edit it in the decoded view, or list decoders in a change file.")});
    }
    // Where the messages carry a count, the broker has reported it.
    if (m_looping > 0 && !std::ranges::contains(m_report.notes, "redrive-loop"_L1, &ActionNote::code))
        m_report.notes.insert(m_report.notes.begin(),
                              {ActionNote::Level::Confirm, u"redrive-loop"_s,
                               tr("%Ln message(s) already failed after three or more redrives.", nullptr, m_looping)});
    co_return true;
}

QCoro::Task<bool> Preflight::findLostFailures()
{
    const QPointer<Preflight> self(this);
    for (const auto destinations = m_needsPolicy; const auto &[queue, needsPolicy] : destinations.asKeyValueRange()) {
        bool isLost = m_preview && m_preview->losesFailures(queue, needsPolicy);
        if (!m_preview && needsPolicy && m_broker
            && m_readings->roles.value(queue, QueueRole::Live) != QueueRole::DeadLetter) {
            const QStringList names{m_broker->canonicalName(queue).value_or(queue)};
            const auto found = (co_await m_broker->cachedQueues(names, m_startedAt)).value_or(std::vector<Queue>());
            if (!self || !isRunning())
                co_return false;
            const auto destination = std::ranges::find(found, names.front(), &Queue::name);
            isLost = destination != found.end() && destination->pending && !destination->policy;
            if (isLost)
                m_report.notes.push_back(
                    {ActionNote::Level::Warning, codeName(ErrorCode::NoDeadLetterQueue),
                     tr("“%1” has no redrive policy. A message that fails again stays there until it expires.")
                         .arg(queue)});
        }
        if (m_broker)
            m_broker->setLosesFailures(queue, isLost);
    }
    co_return true;
}

QCoro::Task<bool> Preflight::countPassed()
{
    const QPointer<Preflight> self(this);
    auto consumers = m_preview ? m_preview->dlqConsumers() : std::vector<ConsumerGroup>();
    if (consumers.empty())
        co_return true;
    auto counting = QtConcurrent::run([letters = m_plan->letters, groups = std::move(consumers)] mutable {
        for (const DeadLetter &letter : letters) {
            for (ConsumerGroup &group : groups)
                group.deadLetters = group.deadLetters.value_or(0) + (hasPassed(group, letter) ? 1 : 0);
        }
        std::erase_if(groups, [](const ConsumerGroup &group) { return group.deadLetters == 0; });
        return groups;
    });
    const auto groups = co_await qCoro(counting).takeResult();
    if (!self || !isRunning())
        co_return false;
    m_report.passedBy = groups;
    if (!groups.empty())
        m_report.effects.insert(Effect::AlreadyConsumed);
    co_return true;
}

//! Earlier ones of these messages, and one that the broker is running now.
QCoro::Task<bool> Preflight::checkOtherRedrives()
{
    const QPointer<Preflight> self(this);
    if (!m_readings->redrives && m_plan->action != RedriveAction::Remove) {
        const auto redrives = co_await repeatfailures::redriveCounts(&m_journal, m_origin.broker);
        if (!self || !isRunning())
            co_return false;
        if (!redrives) {
            halt(HaltReason::Journal, redrives.error());
            co_return false;
        }
        m_readings->redrives = *redrives;
    }
    if (m_plan->action == RedriveAction::Push)
        co_return true;
    const Observed isMoving = (co_await isServerRedriveRunning(m_broker, m_plan->letters)).value();
    if (!self || !isRunning())
        co_return false;
    if (isMoving == Observed::Unknown)
        m_report.effects.insert(Effect::ServerRedriveUnchecked);
    else if (isMoving == Observed::Yes)
        halt(HaltReason::ServerRedriveRunning);
    co_return isMoving != Observed::Yes;
}

QCoro::Task<bool> Preflight::prepare()
{
    const QPointer<Preflight> self(this);
    const auto presence = m_readings->presence;
    const PlannedLetters letters = m_plan->letters;
    if (m_broker) {
        m_can = m_broker->info().capabilities;
        m_preview = m_broker->preview();
        m_refusedOrder = OvertakeCheck(RedriveLanes::orderOf(m_can));
        m_report.settlement = m_can.settlementOf(letters.anyKey());
        m_report.replayKeepsNumbers
            = m_can.can(Ability::Replay) && m_can.replayed.of(Trait::Payload).why != FateReason::BrokerReprints;
    }
    m_readings->needsBrokerList |= m_broker && reachesOthers();
    auto ordering = QtConcurrent::run(
        [plan = m_plan, order = RedriveLanes::orderOf(m_can)] { return RedriveLanes(*plan, order); });
    if (usesLoadedList() && m_plan->action != RedriveAction::Remove)
        overtakesListed(); // beside the other checks
    if (!presence->hasSelection()) {
        auto selecting = QtConcurrent::run([letters] { return std::make_shared<const Selection>(letters); });
        presence->setSelection(co_await qCoro(selecting).takeResult());
        if (!self || !isRunning())
            co_return false;
    }
    // A long list is read while the letters are put in order. lookUp() joins this pass.
    if (letters.size() > fewLetters && m_plan->action != RedriveAction::Push && m_can.reading == ReadEffect::None
        && !usesLoadedList())
        presence->lookUp(m_broker, letters.front(), readingAge, Redriver::listTimeout);
    auto lanes = co_await qCoro(ordering).takeResult();
    if (!self || !isRunning())
        co_return false;
    m_lanes = std::move(lanes);
    for (const Row row : m_lanes.repeated())
        put(row, RowState::Repeated, {});

    const auto due = co_await m_journal.dueRemovals(m_origin.broker); // which also loads its key
    if (!self || !isRunning())
        co_return false;
    auto known
        = due ? co_await journalqueries::knownMessages(&m_journal, m_origin.broker, letters.size()) : fail(due.error());
    if (!self || !isRunning())
        co_return false;
    if (!known || !m_broker) {
        halt(known ? HaltReason::NotConnected : HaltReason::Journal,
             known ? std::nullopt : std::optional(known.error()));
        co_return false;
    }
    m_due = *due;
    m_known = *std::move(known);
    if (m_plan->account.isEmpty() && !m_broker->info().account.isEmpty())
        m_report.effects.insert(Effect::AccountUnchecked);
    // Where dead letters have queues of their own, Broker::accepts() refuses a destination that does not exist.
    if (!m_readings->queues && !m_can.deadLetterQueues && m_can.can(Ability::ListQueues)
        && (m_plan->to || m_plan->pushes())) {
        auto queues = co_await m_broker->queues();
        if (!self || !isRunning())
            co_return false;
        if (queues)
            m_readings->queues = *std::move(queues);
    }
    co_return true;
}

QCoro::Task<bool> Preflight::checkBatch(Cases cases, Rules rules)
{
    if (!co_await recoverPayloads(cases, rules) || !co_await askJournal(cases))
        co_return false;
    for (Case &each : *cases) {
        if (m_lanes.isStopped(each.row)) {
            put(each.row, RowState::Skipped, {VerdictCode::PartitionStopped});
            continue;
        }
        if (!m_removed.isEmpty() && m_removed.contains(addressOf(each.verdict.letter).value_or(LetterKey())))
            each.close(Outcome::Gone, {VerdictCode::TakenAlong});
        if (each.isOpen && !lookUpAtOnce(each) && !co_await lookUp(&each))
            co_return false;
        if (each.isOpen && m_preview && m_can.deadLetterQueues && m_plan->action != RedriveAction::Push
            && !co_await askAccess(&each))
            co_return false;
        if (each.isOpen && !isAccepted(each) && !co_await askDestination(&each))
            co_return false;
        if (each.isOpen && lacksQueueType(each) && !co_await askQueueType(each.verdict.to.queue))
            co_return false;
        if (each.isOpen && m_preview && m_plan->action != RedriveAction::Remove && !co_await askPreview(&each))
            co_return false;
        // The letters of several groups are pushed under one id there.
        if (each.isOpen && m_plan->pushes() && m_can.deduplication == Deduplication::Forever) {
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

QCoro::Task<bool> Preflight::recoverPayloads(Cases cases, Rules rules)
{
    const QPointer<Preflight> self(this);
    for (Case &each : *cases) {
        if (each.isOpen || !PayloadRecovery::mayHelp(each.verdict.code, m_plan->letters[each.row]))
            continue;
        if (each.verdict.code == VerdictCode::PayloadLeftOut && m_plan->action != RedriveAction::Push && !mayRead()) {
            // The run will get it from the queue. All that does not depend on the payload is checked.
            RedrivePlan unread = *m_plan;
            unread.payload = [](const DeadLetter &) { return QByteArray(); };
            if (auto request
                = unread.requestFor(m_plan->letters[each.row], rules.republish, m_plan->letters[each.row])) {
                each.take(*std::move(request), rules);
                each.message.refusal = {};
            }
            continue;
        }
        auto request = co_await PayloadRecovery::request({m_plan, m_broker, m_readings->presence, m_readings->payloads},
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
        auto taking = QtConcurrent::run([cases, &each, made = *std::move(request), rules] { each.take(made, rules); });
        co_await qCoro(taking).waitForFinished();
        if (!self || !isRunning())
            co_return false;
    }
    co_return true;
}

QCoro::Task<bool> Preflight::askJournal(Cases cases)
{
    const QPointer<Preflight> self(this);
    std::vector<JournalEntry> claims;
    for (Case &each : *cases) {
        if (!each.isOpen)
            continue;
        const auto code = m_broker ? preconditions::refusal(each.request, *m_broker) : VerdictCode::NotConnected;
        if (code != VerdictCode::None) {
            each.close(Outcome::Refused, {code});
        } else if (each.message.isRefused()) {
            each.close(Outcome::Refused, each.message.refusal);
            each.verdict.offset = each.message.refusalOffset;
        } else if (each.isKnown) {
            claims.push_back(m_origin.stamp(preconditions::claim(each.request, m_broker->info())));
            claims.back().newTransactionId = each.message.item.transactionId;
            const auto twins = m_broker->twinsOf(each.verdict.letter).value_or(Broker::Twins());
            claims.back().twinPrefix = twins.content;
            if (twins.count > 1 && m_plan->action == RedriveAction::Republish)
                m_twins.insert(twins.content, each.verdict.letter);
            claims.back().otherTransactionIds = each.message.otherTransactionIds;
            claims.back().originPrefix = each.message.originPrefix;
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
    for (Case &each : *cases) {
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

bool Preflight::lookUpAtOnce(Case &letter)
{
    const QString &queue = letter.verdict.letter.queue;
    if (m_plan->action == RedriveAction::Push)
        return true;
    if (m_can.deadLetterQueues && m_broker && !m_readings->roles.contains(queue))
        return false;
    if (m_readings->roles.value(queue, QueueRole::DeadLetter) != QueueRole::DeadLetter)
        letter.effects.insert(Effect::LiveQueue);
    const bool gaveUp
        = m_plan->action != RedriveAction::Republish && m_report.effects.contains(Effect::PresenceUnchecked);
    if (!reachesOthers() && (!mayRead() || gaveUp || usesLoadedList())) {
        letter.unknownFields = letter.request.letter.unknownFields;
        m_report.effects.insert(Effect::PresenceUnchecked);
        return true;
    }
    const auto found = m_readings->presence->lookedUp(m_broker, letter.request.letter, readingAge);
    if (!found || !found->isListed)
        return false;
    checkRemoval(letter, *found);
    return true;
}

QCoro::Task<bool> Preflight::lookUp(Case *letter)
{
    const QPointer<Preflight> self(this);
    const auto readings = m_readings;
    const RedriveRequest &request = letter->request;
    const LetterKey key = letter->verdict.letter;
    if (m_can.deadLetterQueues && m_broker && !readings->roles.contains(key.queue)) {
        if (!co_await askRole(key.queue))
            co_return false;
        if (lookUpAtOnce(*letter))
            co_return true;
    }
    // A run reads the list only for these. Of the others the broker itself would tell that they are gone.
    const bool needsList = reachesOthers() || request.action == RedriveAction::Republish;
    const auto found = co_await readings->presence->lookUp(m_broker, request.letter, readingAge, Redriver::listTimeout);
    if (!self || !isRunning())
        co_return false;
    if (!found) {
        Case failed = *letter;
        failed.fail(found.error());
        const auto ruling = ruleOn(failed.verdict);
        const bool halts = ruling.halt != HaltReason::None || ruling.trouble != HaltReason::None;
        if (needsList || (halts && m_mode == Mode::DryRun) || isReadRisk(found.error()))
            *letter = std::move(failed);
        else
            m_report.effects.insert(Effect::PresenceUnchecked);
    } else if (found->isListed) {
        checkRemoval(*letter, *found);
    } else {
        if (letter->isKnown || m_known.mayContain({.queue = key.queue})) { // a purge names only the queue
            const auto earlier = co_await priorRemoval(&m_journal, m_origin.broker, key);
            if (!self || !isRunning())
                co_return false;
            letter->verdict.earlier = earlier.value_or(std::nullopt);
        }
        letter->close(Outcome::Gone, {letter->verdict.earlier ? VerdictCode::GoneByUs : VerdictCode::None});
    }
    co_return true;
}

void Preflight::checkRemoval(Case &letter, const LetterLookup &found)
{
    letter.unknownFields = found.unknownFields;
    // The plan of a replay lacks decrypted payloads, which therefore count as rounded until the list shows them.
    constexpr qsizetype quickToScan = qsizetype(16) * 1024;
    if (letter.effects.contains(Effect::NumbersMayBeRounded) && found.current && found.current->payload.isPresent()
        && found.current->payload.size() <= quickToScan && !mayHaveRoundedNumbers(found.current->payload.view()))
        letter.effects.erase(Effect::NumbersMayBeRounded);
    if (!reachesOthers())
        return;
    letter.removal = guardRemoval(letter.request, found, m_due);
    letter.verdict = letter.removal.applyTo(std::move(letter.verdict));
    letter.isOpen
        = letter.removal.kind == RemovalDecision::Kind::Proceed || letter.removal.kind == RemovalDecision::Kind::Defer;
}

bool Preflight::isAccepted(const Case &letter) const
{
    const Destination &to = letter.verdict.to;
    if (!letter.request.pushes() || !m_broker)
        return true;
    // The partition that a dead letter lies beside exists, whatever its name.
    if (!m_can.deadLetterQueues && letter.request.action == RedriveAction::Republish
        && to == letter.request.letter.home())
        return true;
    return letter.message.bytes <= m_accepted.value({to.queue, to.partition}, -1);
}

QCoro::Task<bool> Preflight::askDestination(Case *letter)
{
    const QPointer<Preflight> self(this);
    const Destination to = letter->verdict.to;
    const auto accepted = co_await m_broker->accepts(to, letter->message.bytes);
    if (!self || !isRunning())
        co_return false;
    if (accepted && m_broker && m_broker->lookupErrors().contains(m_broker->canonicalName(to.queue).value_or(to.queue)))
        m_report.effects.insert(Effect::DestinationUnreadable);
    if (!accepted) {
        letter->close(Outcome::Refused, {}, accepted.error());
        co_return true;
    }
    m_accepted.insert({to.queue, to.partition}, letter->message.bytes);
    if (m_can.deadLetterQueues && !m_plan->to && to.queue == letter->request.letter.address.queue)
        m_report.effects.insert(Effect::DestinationIsOtherDlq); // a restore that knows no source
    if (!m_can.deadLetterQueues || m_plan->action != RedriveAction::Republish)
        co_return true;
    if (!co_await askRole(to.queue))
        co_return false;
    const QueueRole role = m_readings->roles.value(to.queue, QueueRole::Unknown);
    if (role == QueueRole::DeadLetter)
        m_report.effects.insert(Effect::DestinationIsOtherDlq);
    else if (role == QueueRole::Unknown && !m_plan->to)
        m_report.effects.insert(Effect::DestinationRoleUnchecked);
    co_return true;
}

QCoro::Task<bool> Preflight::askRole(QString queue)
{
    const QPointer<Preflight> self(this);
    if (!m_broker || m_readings->roles.contains(queue))
        co_return true;
    const auto role = co_await m_broker->role(queue);
    if (!self || !isRunning())
        co_return false;
    m_readings->roles.insert(queue, role.value_or(QueueRole::Unknown));
    co_return true;
}

QCoro::Task<bool> Preflight::askAccess(Case *letter)
{
    const QPointer<Preflight> self(this);
    const QString queue = letter->verdict.letter.queue;
    if (const auto preview = m_preview; !m_access.contains(queue)) {
        const auto access = co_await preview->checkAccess(queue);
        if (!self || !isRunning())
            co_return false;
        m_access.insert(queue, access);
    }
    if (const auto &access = m_access[queue]; !access)
        letter->fail(access.error());
    co_return true;
}

QCoro::Task<bool> Preflight::askPreview(Case *letter)
{
    const QPointer<Preflight> self(this);
    const auto preview = m_preview;
    const RedriveRequest &request = letter->request;
    const Destination &to = letter->verdict.to;
    auto adding = request.pushes() ? preview->addPush(letter->message.item, letter->message.content.ownHeaders)
                                   : preview->addReplay(to.queue);
    const auto added = co_await adding;
    if (!self || !isRunning())
        co_return false;
    if (!added)
        letter->close(Outcome::Refused, {}, added.error());
    co_return true;
}

//! Only the warning about order needs it.
bool Preflight::lacksQueueType(const Case &letter) const
{
    return m_can.deadLetterQueues && m_broker && !m_plan->pace.keepOrder && m_plan->action != RedriveAction::Remove
        && !m_can.numbersPartitions && !letter.verdict.to.partition.isEmpty()
        && !m_readings->isStandard.contains(letter.verdict.to.queue);
}

QCoro::Task<bool> Preflight::askQueueType(QString queue)
{
    const QPointer<Preflight> self(this);
    const QStringList names{queue};
    const auto found = co_await m_broker->queuesNamed(names);
    if (!self || !isRunning())
        co_return false;
    m_readings->isStandard.insert(queue, found && isStandardQueue(*found, queue));
    co_return true;
}

bool Preflight::haltsAt(const Case &letter)
{
    const RetryDecision ruling = letter.isOpen ? RetryDecision() : ruleOn(letter.verdict);
    const HaltReason reason = ruling.halt == HaltReason::None ? ruling.trouble : ruling.halt;
    if (reason != HaltReason::None)
        halt(reason, letter.verdict.error);
    return reason != HaltReason::None;
}

void Preflight::settle(Case &letter)
{
    letter.verdict.settlement = m_can.settlementOf(letter.verdict.letter);
    if (m_plan->letters.size() == 1 && letter.hasRequest && letter.request.pushes())
        m_report.prepared = letter.message;
    if (letter.isOpen) {
        letter.verdict.outcome = Outcome::Done;
        m_report.effects.insert(letter.effects.cbegin(), letter.effects.cend());
        if (letter.request.action != RedriveAction::Remove)
            countSending(letter);
        if (letter.removal.kind == RemovalDecision::Kind::Defer) {
            letter.verdict.outcome = Outcome::SentNotRemoved;
            m_due.insert(letter.verdict.letter.toString(), false);
            m_tally.noteDeferred(letter.row, letter.verdict.letter);
        } else if (letter.request.removes()) {
            countRemoval(letter);
        }
        if (m_preview && letter.request.action != RedriveAction::Push)
            m_preview->addRemoval(letter.request.letter.address.queue);
    }
    const RetryDecision ruling = ruleOn(letter.verdict);
    put(letter.row, ruling.state, ruling.why);
    if (letter.verdict.code == VerdictCode::None && letter.verdict.error)
        m_report.errors.insert(ruling.why, *letter.verdict.error);
    if (letter.verdict.code == VerdictCode::BrokerRule) {
        const qsizetype offset = letter.verdict.offset;
        m_report.offsets.insert(ruling.why, m_report.offsets.value(ruling.why, offset) == offset ? offset : -1);
    }
    if (letter.hasRequest && (!letter.isOpen || m_mode == Mode::DryRun))
        m_tally.edit(letter.row).verdict = std::make_shared<const Verdict>(std::move(letter.verdict));

    const bool notSent
        = ruling.state == RowState::Skipped || ruling.state == RowState::Refused || ruling.state == RowState::Failed;
    if (m_plan->pushes() && (letter.isOpen || (notSent && ruling.why.code != VerdictCode::SentBefore)))
        m_refusedOrder.add(letter.isOpen ? letter.request.letter : m_plan->letters[letter.row], letter.isOpen,
                           letter.row);
    if (m_plan->pace.stopPartition && notSent) {
        for (const Row other : m_lanes.stop(letter.row))
            put(other, RowState::Skipped, {VerdictCode::PartitionStopped});
    }
}

void Preflight::countSending(const Case &letter)
{
    const RedriveRequest &request = letter.request;
    const QString &queue = letter.verdict.to.queue;
    const bool isFirst = m_report.destinations.isEmpty();
    if (m_report.destinations[{queue, m_plan->to ? m_plan->to->partition : QString()}]++ == 0) {
        const auto &queues = m_readings->queues;
        const auto known
            = queues ? std::ranges::find(*queues, queue, &Queue::name) : std::vector<Queue>::const_iterator();
        const bool exists = queues && known != queues->cend();
        const auto encrypts = exists ? known->encrypted : std::nullopt;
        m_report.destinationEncrypts = isFirst || m_report.destinationEncrypts == encrypts ? encrypts : std::nullopt;
        // A push creates a queue, unless dead letters have queues of their own. That of a listed letter is there.
        const bool isElsewhere = request.action == RedriveAction::Push || queue != request.letter.address.queue;
        if (isElsewhere && !exists && !m_can.deadLetterQueues) {
            m_report.effects.insert(queues ? Effect::NewQueue : Effect::DestinationUnchecked);
            if (queues)
                m_report.newQueues.append(queue);
        }
    }
    m_report.count(letter.message.content, queue);
    checkOrder(request.letter, letter.verdict.to);
    if (m_plan->pace.keepOrder && m_offsetReuse.add(request.letter, letter.message.content.unedited))
        m_report.effects.insert(Effect::OrderUnchecked);
    m_report.mayBeRounded += letter.effects.contains(Effect::NumbersMayBeRounded) ? 1 : 0;
    m_recent.add(request.letter);
    const bool isEdited
        = (letter.isChanged && request.payload != letter.message.content.unedited) || request.headers.has_value();
    if (m_preview && (isEdited || letter.verdict.to != request.letter.home()))
        m_preview->addEdit(queue);
    const bool isRestore = m_can.deadLetterQueues && queue == request.letter.address.queue;

    if (!isRestore) {
        countRedrives(request.letter, letter.verdict.letter);
        bool &needsPolicy = m_needsPolicy[queue];
        needsPolicy = needsPolicy || (m_can.deadLetterQueues && failurequeues::wasMovedByPolicy(request.letter));
    }
    if (request.action == RedriveAction::Republish)
        m_copyPairs.add(request.letter, queue, letter.message.item.transactionId, m_can);
    if (request.letter.protection == Protection::DecryptedByBroker && request.letter.messageId.isEmpty())
        m_copyPairs.addDecrypted(request.letter, request.payload);
    countPayloadFindings(letter);
    if (!isEdited && !isRestore && (!m_plan->to || queue == request.letter.home().queue))
        m_sentBackUnchanged.push_back(letter.row);
    if (request.pushes() && !letter.unknownFields.isEmpty()) {
        ++m_report.withUnknownFields;
        m_report.unknownFields.append(letter.unknownFields);
        m_report.unknownFields.removeDuplicates();
        m_report.effects.insert(Effect::UnknownFields);
    }
    if (!letter.isChanged)
        return;
    ++m_report.changed;
    if (m_report.samples.size() == PreflightReport::mostSamples)
        return;
    const OutgoingMessage &content = letter.message.content;
    if (request.letter.protection == Protection::Plain && !content.plainText) {
        const SchemaContext schemas = RepublishRules::of(m_broker, m_plan->ids).schemasOf(request.letter, queue);
        m_report.samples.push_back({letter.verdict.letter, false, content.unedited, content.payload, schemas});
    } else {
        m_report.samples.push_back({letter.verdict.letter, true});
    }
}

QCoro::Task<bool> Preflight::decodeSamples()
{
    if (m_mode != Mode::DryRun || m_report.samples.empty())
        co_return true;
    const QPointer<Preflight> self(this);
    auto decoding = QtConcurrent::run([samples = m_report.samples] mutable {
        for (PreflightReport::Sample &sample : samples) {
            const auto before = readPayload(sample.before, sample.schemas);
            const auto after = readPayload(sample.after, sample.schemas);
            if (before && after && !before->isDecrypted && before->text != after->text)
                std::tie(sample.before, sample.after) = std::pair(before->text, after->text);
        }
        return samples;
    });
    auto samples = co_await qCoro(decoding).takeResult();
    if (!self || !isRunning())
        co_return false;
    m_report.samples = std::move(samples);
    co_return true;
}

void Preflight::countRedrives(const DeadLetter &letter, const LetterKey &key)
{
    constexpr int loopingRedrives = 3;
    const auto &journalled = m_readings->redrives;
    const bool isJournalled = journalled && !journalled->isEmpty();
    const int redrives
        = std::max(knownRedrives(letter), isJournalled ? journalled->value(addressOf(key).value_or(key)) : 0);
    m_looping += redrives >= loopingRedrives ? 1 : 0;
    if (!m_plan->pace.keepOrder || (!isJournalled && !m_can.deadLetterQueues))
        return;
    const auto lane = RedriveLanes::partitionOf(letter);
    if (m_redrivesInLane.value(lane, redrives) != redrives)
        m_report.effects.insert(Effect::OrderAfterRedrive);
    m_redrivesInLane.insert(lane, redrives);
}

void Preflight::countPayloadFindings(const Case &letter)
{
    const bool isPlain = letter.request.letter.protection == Protection::Plain;
    switch (letter.schema.isViolated.value()) {
    case Observed::Yes:
        if (m_report.schemaViolations++ == 0 && isPlain)
            m_report.schemaExample = letter.schema.example;
        m_report.effects.insert(Effect::ViolatesSchema);
        break;
    case Observed::Unknown:
        ++m_report.schemaUnchecked;
        m_report.effects.insert(Effect::SchemaUnchecked);
        break;
    case Observed::No:
        break;
    }
    m_changesEnvelope = m_changesEnvelope || letter.changesEnvelope;
    m_missed += letter.isMissed ? 1 : 0;
    m_report.mayDecrypt = m_report.mayDecrypt || letter.mayBeDecrypted;
    if (const auto &places = letter.message.content.encryptedPlaces;
        letter.isChanged && std::exchange(m_encryptedPlaces, places).value_or(places) != places)
        m_report.effects.insert(Effect::MixedEncryption);
    for (const FilledField &field : letter.filled) {
        if (m_filled.contains(field) && !m_report.filledFields.contains(field.first)) {
            m_report.filledFields.append(field.first);
            m_report.effects.insert(Effect::FillsOneValue);
        }
        m_filled.insert(field);
    }
    if (m_plan->action == RedriveAction::Push && isPlain
        && size_t(m_report.pushed.size()) < PreflightReport::mostSamples)
        m_report.pushed.append(letter.message.content.payload);
}

void Preflight::checkOrder(const DeadLetter &letter, const Destination &to)
{
    const bool keepsOrder = m_plan->pace.keepOrder;
    const Effect effect = keepsOrder ? Effect::OrderUnchecked : Effect::Unordered;
    const bool isRecord = letter.isLogRecord();
    const bool isAtRisk = keepsOrder
        ? letter.sequence.isEmpty() && (isRecord || (!letter.address.group.isEmpty() && !letter.enqueuedAt))
        : m_can.listsInQueueOrder || m_can.numbersPartitions
            || (!to.partition.isEmpty() && !m_readings->isStandard.value(to.queue));
    if (!isAtRisk || m_report.effects.contains(effect))
        return;
    // Without positions, the order is known only within one consumer group, or one partition of the DLQ.
    // A record that names its source but no offset there may have passed through retry topics.
    const auto partition
        = keepsOrder && isRecord ? std::pair(to.queue, to.partition) : RedriveLanes::partitionOf(letter);
    const QString &list = isRecord ? letter.address.partitionId : letter.address.group;
    const auto earlier = m_partitions.constFind(partition);
    if (earlier == m_partitions.cend())
        m_partitions.insert(partition, list);
    else if (!keepsOrder || *earlier != list || (isRecord && !letter.sourceQueue.isEmpty()))
        m_report.effects.insert(effect);
}

void Preflight::countRemoval(const Case &letter)
{
    const DeadLetter &own = letter.request.letter;
    const bool deletes = letter.request.action == RedriveAction::Remove;
    const auto isLost = [](const DeadLetter &row) { return journalrow::payloadKept(row) != journalrow::Kept; };
    ++m_report.removed;
    m_tally.noteRemoved(letter.verdict.letter, letter.verdict.alsoRemoved);
    m_report.alsoRemoved = m_tally.alsoRemoved();
    const bool isReadLater = m_plan->payloadsAtBroker && own.protection == Protection::Plain && !own.bodyNotKept;
    m_report.irreversible += (deletes || letter.isChanged || letter.message.content.isUnwrapped) && !isReadLater
            && isLost(own) && (deletes || own.payload.isPresent())
        ? 1
        : 0;
    m_report.withSideEffects += letter.verdict.alsoRemoved.isEmpty() ? 0 : 1;
    for (const TakenAlong &other : letter.removal.takenAlong) {
        m_report.irreversible += (deletes || other.isOtherMessage) && isLost(other.letter) ? 1 : 0;
        m_report.otherMessages += other.isOtherMessage ? 1 : 0;
        m_report.removed += other.isSideEffect ? 0 : 1;
    }
    if (const auto address = addressOf(letter.verdict.letter); address && !letter.removal.takenAlong.empty())
        m_removed.insert(*address);
    const auto add = [this](Effect effect, bool holds) {
        if (holds)
            m_report.effects.insert(effect);
    };
    add(Effect::Irreversible, m_report.irreversible > 0);
    add(Effect::SideEffects, !m_report.alsoRemoved.isEmpty());
    add(Effect::OtherMessages, m_report.otherMessages > 0);
    add(Effect::SideEffectsUnchecked, letter.removal.mayBeMore);
}

} // namespace dlo
