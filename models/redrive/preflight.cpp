// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight.h"

#include "brokers/messageidentity.h"
#include "journal/earliertaking.h"
#include "journal/journalrow.h"
#include "redrive/preconditions.h"
#include "redrive/redrivesteps.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
//! Letters that are checked between two turns of the event loop.
constexpr std::size_t batchSize = 100;
//! One reading of each queue serves all letters.
constexpr std::chrono::hours readingAge{24};
} // namespace

//! What a worker needs to know of broker and journal.
struct Preflight::Rules
{
    Capabilities can = {};
    Broker::PayloadCheck check = {};
    Secret key = {};
};

//! One letter on its way to its row.
struct Preflight::Case
{
    Row row = 0;
    RedriveRequest request = {};
    SendFacts facts = {};
    std::set<Effect> effects = {};
    Verdict verdict = {};
    bool isOpen = true; //!< nothing is in its way so far
    bool hasRequest = true;
    bool isChanged = false;
    RemovalDecision removal = {};
    QStringList unknownFields = {};

    //! For a worker.
    void take(RedriveRequest made, const Rules &rules)
    {
        request = std::move(made);
        verdict = request.verdict();
        isOpen = hasRequest = true;
        effects = effectsOf(request, rules.can);
        if (!request.pushes())
            return;
        facts = sendFacts(request, rules.can, rules.check, rules.key);
        verdict.newTransactionId = facts.transactionId;
        isChanged = request.payload != request.letter.payload.view();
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
    , m_rows(m_plan->letters.size())
{
    m_report.counts.add(qsizetype(m_rows.size()));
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
    RedriveRow &entry = m_rows[row];
    m_report.counts.move(entry.state, state);
    entry.state = state;
    entry.code = why.code;
    entry.detail = why.detail;
    if (state == RowState::Refused || state == RowState::Failed || state == RowState::Skipped)
        ++m_report.refusals[why];
    m_changed.append(qsizetype(row));
}

bool Preflight::mayRead() const
{
    return m_mode == Mode::DryRun || m_can.reading == ReadEffect::None;
}

QCoro::Task<void> Preflight::run()
{
    const QPointer<Preflight> self(this);
    if (!co_await prepare())
        co_return;
    do {
        if (m_lanes.hasNext() && !co_await checkBatch())
            co_return;
        Q_EMIT progressed(std::exchange(m_changed, {}));
        if (!self || !isRunning())
            co_return;
    } while (m_lanes.hasNext());
    end(State::Finished);
}

QCoro::Task<bool> Preflight::prepare()
{
    const QPointer<Preflight> self(this);
    const bool byReceipt = m_broker && m_broker->info().capabilities.removesByReceipt;
    auto future = QtConcurrent::run([plan = m_plan, byReceipt, selected = m_readings->look->hasSelection()] {
        return std::pair(RedriveLanes(*plan, byReceipt),
                         selected ? nullptr : std::make_shared<const Selection>(plan->letters));
    });
    auto [lanes, selection] = co_await qCoro(future).takeResult();
    if (!self || !isRunning())
        co_return false;
    m_lanes = std::move(lanes);
    if (selection)
        m_readings->look->setSelection(std::move(selection));
    for (const Row row : m_lanes.repeated())
        put(row, RowState::Repeated, {});

    const auto ready = co_await m_journal.ready(); // for its key
    if (!self || !isRunning())
        co_return false;
    if (!ready || !m_broker) {
        halt(ready ? HaltReason::NotConnected : HaltReason::Journal,
             ready ? std::nullopt : std::optional(ready.error()));
        co_return false;
    }
    m_can = m_broker->info().capabilities;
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

QCoro::Task<bool> Preflight::checkBatch()
{
    const QPointer<Preflight> self(this);
    if (!m_broker) {
        halt(HaltReason::NotConnected);
        co_return false;
    }
    const auto cases = std::make_shared<std::vector<Case>>();
    while (cases->size() < batchSize && m_lanes.hasNext()) {
        cases->push_back({.row = m_lanes.next()});
        m_lanes.ended(cases->back().row); // those behind it need not wait: nothing is sent
    }
    const Rules rules{m_can, m_broker->payloadCheck(), m_journal.idKey()};
    auto making = QtConcurrent::run([plan = m_plan, cases, rules, stop = m_stop.get_token()] {
        for (Case &each : *cases) {
            if (stop.stop_requested())
                return;
            const DeadLetter letter = plan->letters[each.row];
            auto request = plan->requestFor(letter);
            if (request) {
                each.take(*std::move(request), rules);
            } else {
                each.hasRequest = false;
                each.verdict.letter = letter.key();
                each.close(Outcome::Refused, request.error());
            }
        }
    });
    co_await qCoro(making).waitForFinished();
    if (!self || !isRunning() || !co_await recoverPayloads(cases, rules) || !co_await askJournal(cases))
        co_return false;

    for (Case &each : *cases) {
        if (m_lanes.isStopped(each.row)) {
            put(each.row, RowState::Skipped, {VerdictCode::PartitionStopped});
            continue;
        }
        if (const auto address = addressOf(each.verdict.letter); address && m_removed.contains(*address))
            each.close(Outcome::Gone, {VerdictCode::TakenAlong});
        if (each.isOpen && !co_await lookUp(&each))
            co_return false;
        if (each.isOpen && !co_await askDestination(&each))
            co_return false;
        if (haltsAt(each))
            co_return false;
        settle(each);
    }
    co_return true;
}

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references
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
            if (auto request = unread.requestFor(m_plan->letters[each.row], m_plan->letters[each.row])) {
                each.take(*std::move(request), rules);
                each.facts.refusal.clear();
            }
            continue;
        }
        auto request
            = co_await PayloadRecovery::request({m_plan, m_broker, m_readings->look, m_readings->payloads}, each.row);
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
        } else if (!each.facts.refusal.isEmpty()) {
            each.close(Outcome::Refused, {VerdictCode::BrokerRule, each.facts.refusal});
        } else {
            claims.push_back(m_origin.stamp(preconditions::claim(each.request, m_broker->info())));
            claims.back().newTransactionId = each.facts.transactionId;
            claims.back().otherTransactionIds = each.facts.otherTransactionIds;
        }
    }
    const auto codes = co_await m_journal.claimRefusals(std::move(claims));
    if (!self || !isRunning())
        co_return false;
    if (!codes) {
        halt(HaltReason::Journal, codes.error());
        co_return false;
    }
    auto next = codes->cbegin();
    for (Case &each : *cases) {
        if (!each.isOpen)
            continue;
        if (const QString &code = *next++; !code.isEmpty()) {
            each.verdict = notBegun(each.verdict, {.kind = ErrorKind::Conflict, .code = code});
            each.isOpen = false;
        }
    }
    co_return true;
}
// NOLINTEND(performance-unnecessary-value-param)

QCoro::Task<bool> Preflight::lookUp(Case *letter)
{
    const QPointer<Preflight> self(this);
    const auto readings = m_readings;
    const RedriveRequest &request = letter->request;
    const LetterKey key = letter->verdict.letter;
    if (request.action == RedriveAction::Push)
        co_return true;
    if (m_can.deadLetterQueues && m_broker && !readings->roles.contains(key.queue)) {
        const auto role = co_await m_broker->role(key.queue);
        if (!self || !isRunning())
            co_return false;
        readings->roles.insert(key.queue, role.value_or(QueueRole::Unknown));
    }
    if (readings->roles.value(key.queue, QueueRole::DeadLetter) != QueueRole::DeadLetter)
        letter->effects.insert(Effect::LiveQueue);

    const bool reachesOthers
        = preconditions::reach(m_can, request.action, request.removeOriginal) != RemovalReach::RowOnly;

    // A run reads the list only for these. Of the others the broker itself would tell that they are gone.
    const bool needsList = reachesOthers || request.action == RedriveAction::Republish;
    if (!reachesOthers && (!mayRead() || (!needsList && m_report.effects.contains(Effect::PresenceUnchecked)))) {
        m_report.effects.insert(Effect::PresenceUnchecked);
        co_return true;
    }
    const auto found = co_await readings->look->lookUp(m_broker, request.letter, readingAge, Redriver::lookLimit);
    if (!self || !isRunning())
        co_return false;
    if (!found) {
        Case failed = *letter;
        failed.fail(found.error());
        const auto ruling = ruleOn(failed.verdict);
        const bool halts = ruling.halt != HaltReason::None || ruling.trouble != HaltReason::None;
        if (needsList || (halts && m_mode == Mode::DryRun) || found.error().code == "reading-moves-letters"_L1)
            *letter = std::move(failed);
        else
            m_report.effects.insert(Effect::PresenceUnchecked);
    } else if (!found->isListed) {
        const auto earlier = co_await earlierTaking(&m_journal, m_origin.broker, key);
        if (!self || !isRunning())
            co_return false;
        letter->verdict.earlier = earlier.value_or(std::nullopt);
        letter->close(Outcome::Gone, {letter->verdict.earlier ? VerdictCode::GoneByUs : VerdictCode::None});
    } else {
        letter->unknownFields = found->unknownFields;
        if (reachesOthers) {
            letter->removal = m_guard.decide(request, *found);
            letter->verdict = letter->removal.applyTo(letter->verdict);
            letter->isOpen = letter->removal.kind == RemovalDecision::Kind::Proceed
                || letter->removal.kind == RemovalDecision::Kind::Defer;
        }
    }
    co_return true;
}

QCoro::Task<bool> Preflight::askDestination(Case *letter)
{
    const QPointer<Preflight> self(this);
    const Destination to = letter->verdict.to;
    if (!letter->request.pushes() || !m_broker)
        co_return true;
    // The partition that a dead letter lies beside exists, whatever its name.
    const bool exists = !m_can.deadLetterQueues && letter->request.action == RedriveAction::Republish
        && to == letter->request.letter.home();
    const auto accepted = exists ? Result<void>() : co_await m_broker->accepts(to, letter->facts.bytes);
    if (!self || !isRunning())
        co_return false;
    if (!accepted) {
        letter->close(Outcome::Refused, {}, accepted.error());
    } else if (m_can.dedupForever) { // the letters of several groups are pushed under one id there
        const QStringList push{to.queue, to.partition, letter->facts.transactionId};
        if (m_pushed.contains(push))
            letter->close(Outcome::Duplicate, {});
        m_pushed.insert(push);
    }
    co_return true;
}

bool Preflight::haltsAt(const Case &letter)
{
    const RedriveRuling ruling = letter.isOpen ? RedriveRuling() : ruleOn(letter.verdict);
    const HaltReason reason = ruling.halt == HaltReason::None ? ruling.trouble : ruling.halt;
    if (reason != HaltReason::None)
        halt(reason, letter.verdict.error);
    return reason != HaltReason::None;
}

void Preflight::settle(Case &letter)
{
    if (letter.isOpen) {
        letter.verdict.outcome = Outcome::Done;
        m_report.effects.insert(letter.effects.cbegin(), letter.effects.cend());
        if (letter.request.action != RedriveAction::Remove)
            countSending(letter);
        if (letter.removal.kind == RemovalDecision::Kind::Defer)
            m_guard.noteDeferred(letter.request.letter);
        else if (letter.request.removes())
            countRemoval(letter);
    }
    const RedriveRuling ruling = ruleOn(letter.verdict);
    put(letter.row, ruling.state, ruling.why);
    if (letter.verdict.code == VerdictCode::None && letter.verdict.error)
        m_report.errors.insert(ruling.why, *letter.verdict.error);
    if (letter.hasRequest && (!letter.isOpen || m_mode == Mode::DryRun))
        m_rows[letter.row].verdict = std::make_shared<const Verdict>(std::move(letter.verdict));

    const bool notSent
        = ruling.state == RowState::Skipped || ruling.state == RowState::Refused || ruling.state == RowState::Failed;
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
            m_report.effects.insert(queues ? Effect::CreatesQueue : Effect::DestinationUnchecked);
            if (queues)
                m_report.newQueues.append(queue);
        }
    }
    if (const auto partition = RedriveLanes::partitionOf(request.letter);
        !m_plan->pace.keepOrder && !partition.second.isEmpty()) {
        if (m_partitions.contains(partition))
            m_report.effects.insert(Effect::Unordered);
        m_partitions.insert(partition);
    }
    if (request.pushes() && !letter.unknownFields.isEmpty()) {
        ++m_report.withUnknownFields;
        m_report.unknownFields.append(letter.unknownFields);
        m_report.unknownFields.removeDuplicates();
        m_report.effects.insert(Effect::DropsFields);
    }
    if (!letter.isChanged)
        return;
    ++m_report.changed;
    if (m_report.samples.size() == PreflightReport::mostSamples)
        return;
    if (request.letter.protection == Protection::Plain)
        m_report.samples.push_back({letter.verdict.letter, false, request.letter.payload.bytes(), request.payload});
    else
        m_report.samples.push_back({letter.verdict.letter, true});
}

void Preflight::countRemoval(const Case &letter)
{
    const DeadLetter &own = letter.request.letter;
    const bool deletes = letter.request.action == RedriveAction::Remove;
    const auto isLost = [](const DeadLetter &row) { return journalrow::payloadKept(row) != journalrow::Kept; };
    ++m_report.removed;
    m_report.irreversible
        += (deletes || letter.isChanged) && isLost(own) && (deletes || own.payload.isPresent()) ? 1 : 0;
    m_report.withSideEffects += letter.verdict.alsoRemoved.isEmpty() ? 0 : 1;
    for (const TakenAlong &other : letter.removal.takenAlong) {

        m_report.irreversible += (deletes || other.isOtherMessage) && isLost(other.letter) ? 1 : 0;
        m_report.otherMessages += other.isOtherMessage ? 1 : 0;
        if (other.isSideEffect) {
            ++m_report.alsoRemoved[other.letter.address.group];
            ++m_report.counts.alsoRemoved;
        } else {
            ++m_report.removed;
        }
    }
    if (const auto address = addressOf(letter.verdict.letter); address && !letter.removal.takenAlong.empty())
        m_removed.insert(*address);
    const auto add = [this](Effect effect, bool holds) {
        if (holds)
            m_report.effects.insert(effect);
    };
    add(Effect::Irreversible, m_report.irreversible > 0);
    add(Effect::OtherGroupsRowsGo, m_report.counts.alsoRemoved > 0);
    add(Effect::OtherMessagesGo, m_report.otherMessages > 0);
    add(Effect::SideEffectsUnchecked, letter.removal.mayBeMore);
}

} // namespace dlo
