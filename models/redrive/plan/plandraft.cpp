// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/plandraft.h"

#include "base/core/job.h"
#include "brokers/headerrules.h"
#include "brokers/queueroles.h"
#include "messages/exchange/letterline.h"
#include "redrive/plan/readingsources.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <numeric>

namespace dlo {

namespace {

bool isReadingQueue(const Queue &queue)
{
    return !queue.readsFrom.isEmpty();
}

} // namespace

PlanDraft::PlanDraft(PlanConnection connection, const Broker *client, SavedPlan selected, PlanChoices choices)
    : m_connection(std::make_shared<const PlanConnection>(std::move(connection)))
    , m_rules(RepublishRules::of(client))
    , m_selected(std::move(selected))
    , m_choices(std::move(choices))
{
    const BrokerInfo &info = m_connection->info;
    // A search result that was removed since must not be replaced by an identical message.
    const EpochMs foundAt = m_selected.letters.foundAt().value_or(0);
    m_selected.head = {.program = QCoreApplication::applicationVersion(),
                       .madeAt = foundAt > 0 ? foundAt : QDateTime::currentMSecsSinceEpoch(),
                       .broker = m_connection->broker,
                       .account = info.identity.toString(),
                       .source = {.connection = m_connection->name,
                                  .address = addressWithoutSecrets(m_connection->url),
                                  .product = info.product,
                                  .generation = info.generation,
                                  .version = info.version},
                       .action = m_choices.actionOn(info.capabilities)};
    if (pushes())
        m_selected.head.copy.mapping = m_rules.mappingDigest();
}

PlanDraft PlanDraft::ofPlan(PlanConnection connection, const Broker *client, const SavedPlan &plan)
{
    PlanDraft draft(std::move(connection), client, plan, PlanChoices::of(plan.head));
    draft.m_selected.head = plan.head;
    draft.m_rules = RepublishRules::of(client, plan.head.ids);
    return draft;
}

PlanDraft PlanDraft::reopened(PlanConnection connection, const Broker *client, const SavedPlan &plan, bool isItsBroker)
{
    const PlanHead &stored = plan.head;
    PlanChoices choices = PlanChoices::of(stored);
    choices.changeSource = PlanChoices::ChangeSource::Typed;
    if (stored.action == RedriveAction::Push && !stored.statesPace) // an import
        choices.pace.reset();
    PlanDraft draft(std::move(connection), client, plan, choices);
    draft.m_rules = RepublishRules::of(client, stored.ids);
    PlanHead &head = draft.m_selected.head;
    head.ids = stored.ids;
    head.payloadsAtBroker = stored.payloadsAtBroker && !draft.pushes();
    if (isItsBroker && !stored.account.isEmpty())
        head.account = stored.account;
    if (!stored.copy.mapping.isEmpty())
        head.copy.mapping = stored.copy.mapping;
    return draft;
}

PlanDraft PlanDraft::ofMessage(PlanConnection connection, const Broker *client, RedriveAction action,
                               const DeadLetter &listed, Message message)
{
    PlanDraft draft(std::move(connection), client, {.letters = {listed}}, {.action = action});
    draft.m_message = std::make_shared<const Message>(std::move(message));
    return draft;
}

void PlanDraft::setConnection(PlanConnection connection)
{
    m_connection = std::make_shared<const PlanConnection>(std::move(connection));
}

PlanScope PlanDraft::findScope(const std::stop_token &stop) const
{
    return PlanScope::of(m_selected, m_choices, can(), m_rules, stop);
}

void PlanDraft::setScope(PlanScope scope)
{
    m_scope = std::make_shared<const PlanScope>(std::move(scope));
}

bool PlanDraft::mayNeedSources() const
{
    return action() != RedriveAction::Remove && std::ranges::any_of(m_connection->queues, isReadingQueue);
}

void PlanDraft::setSources(PlannedLetters letters)
{
    m_selected.letters = std::move(letters);
    if (m_message) {
        Message message = *m_message;
        message.shown.sourceQueue = m_selected.letters.front().sourceQueue;
        m_message = std::make_shared<const Message>(std::move(message));
    }
}

QCoro::Task<> PlanDraft::complete(Broker *broker, std::stop_token stop)
{
    auto finding = onWorker(&PlanDraft::findScope, *this, stop);
    setScope(co_await finding);
    if (can().hasReadingQueues && action() != RedriveAction::Remove && !letters().empty()) {
        const auto dlqs = co_await broker->cachedQueues(m_scope->totals.queues.keys(), 0);
        if (dlqs && std::ranges::any_of(*dlqs, isReadingQueue)) {
            setSources(co_await withReadingSources(broker, m_selected.letters, *dlqs));
            auto again = onWorker(&PlanDraft::findScope, *this, stop);
            setScope(co_await again);
        }
    }
    for (QStringList asked{QString()};;) { // the DLQ may name a destination, which then matters too
        QStringList names = decisiveQueues();
        names.removeIf([&asked](const QString &name) { return asked.contains(name); });
        if (names.isEmpty())
            co_return;
        asked += names;
        PlanConnection connection = *m_connection;
        std::ranges::move((co_await broker->queuesNamed(names)).value_or(std::vector<Queue>()),
                          std::back_inserter(connection.queues));
        setConnection(std::move(connection));
    }
}

QStringList PlanDraft::decisiveQueues() const
{
    const auto to = destination();
    const QString dlq = letters().anyKey().queue;
    if (!to && lacksSources())
        return {dlq};
    if ((m_choices.pace && !m_choices.addsDefaultOrder) || !needOrder(can(), m_scope->totals.examples, {}, to))
        return {};
    QStringList names{dlq, to.value_or(Destination()).queue};
    for (const PlanPart &part : m_choices.parts.all)
        names += part.to.value_or(Destination()).queue;
    names.removeDuplicates();
    return names;
}

bool PlanDraft::pushes() const
{
    return action() == RedriveAction::Republish || action() == RedriveAction::Push;
}

const PlannedLetters &PlanDraft::letters() const
{
    if (!m_scope)
        return m_selected.letters;
    if (!wouldCopyTwice() || m_choices.sendsAllCopies)
        return m_scope->letters;
    const PlanTotals &totals = m_scope->totals;
    return copiesEachLetter(action(), !keepsOriginals(), can()) ? totals.onePerMessage : totals.oneAddressPerMessage;
}

bool PlanDraft::wouldCopyTwice() const
{
    if (!m_scope || m_scope->totals.ofSameMessage == 0)
        return false;
    return copiesEachLetter(action(), !keepsOriginals(), can())
        || (action() != RedriveAction::Remove && m_scope->totals.oneAddressPerMessage.size() < m_scope->letters.size());
}

Change PlanDraft::change() const
{
    const Change &change = m_choices.change;
    if (!m_scope || !m_scope->decoders)
        return change;
    const DecoderUse &use = *m_scope->decoders;
    const bool mayQuote
        = m_choices.changeSource == PlanChoices::ChangeSource::Typed || change.specification().has<step::Lookup>();
    return change.marked(use.mayDecrypt && mayQuote, use.hasQueueDecoders, use.spelling);
}

bool PlanDraft::deletesLiveMessages() const
{
    return action() == RedriveAction::Republish && can().removal == RemovalReach::LiveMessage;
}

bool PlanDraft::keepsOriginals() const
{
    const bool avoidsDelete
        = action() == RedriveAction::Republish && (deletesLiveMessages() || !can().can(Ability::Remove));
    return m_choices.keepsOriginals.value_or(action() == RedriveAction::Push || avoidsDelete);
}

bool PlanDraft::lacksSources() const
{
    return m_scope && action() == RedriveAction::Republish && can().deadLetterQueues
        && std::reduce(m_scope->totals.sources.cbegin(), m_scope->totals.sources.cend()) < m_scope->totals.letters;
}

std::optional<Destination> PlanDraft::destination() const
{
    if (m_choices.to || !lacksSources())
        return m_choices.to;
    const QString source = impliedDestination(can(), m_connection->queues, m_scope->totals);
    return source.isEmpty() ? std::nullopt : std::optional(Destination{.queue = source});
}

std::optional<Destination> PlanDraft::proposedDestination() const
{
    std::optional<Destination> to = m_message ? std::optional(m_message->shown.home()) : destination();
    if (!lacksSources() || !m_scope->totals.sources.isEmpty() || m_scope->totals.queues.size() > 1)
        return to;
    const DeadLetter first = m_scope->totals.examples.front();
    const QString preset = m_rules.defaultDestination(first);
    return Destination{preset.isEmpty() ? soleSourceOf(m_connection->queues, first.address.queue) : preset,
                       to.value_or(Destination()).partition};
}

//! A partition's number means nothing in another queue.
QString PlanDraft::partitionIn(const QString &queue) const
{
    const Destination home = m_message->shown.home();
    const bool isElsewhere = queue != home.queue && !m_message->shown.sourceQueue.isEmpty();
    return can().numbersPartitions && isElsewhere ? QString() : home.partition;
}

RunOptions PlanDraft::defaultPace() const
{
    RunOptions pace = dlo::defaultPace(action(), can(), m_scope ? m_scope->totals.examples : PlannedLetters(),
                                       m_connection->queues, destination());
    pace.failureLimit = FailureLimit();
    pace.isPaced = action() != RedriveAction::Remove && !m_choices.copy.restores
        && std::ssize(letters()) > RunOptions::mostUnpaced;
    for (const PlanPart &part : m_choices.parts.all) {
        if (part.to && m_scope)
            pace = strictestOf(
                pace, dlo::defaultPace(action(), can(), m_scope->totals.examples, m_connection->queues, part.to));
    }
    return m_choices.paceLimits ? strictestOf(pace, *m_choices.paceLimits) : pace;
}

std::vector<Header> PlanDraft::sentHeaders() const
{
    const auto &own = m_message->shown.headers;
    return m_rules.withoutFailureHeaders(m_message->headers.value_or(own), own);
}

std::optional<PlanDraft::Problem> PlanDraft::problem() const
{
    if (std::ssize(letters()) > planfile::mostLetters)
        return Problem::TooManyMessages;
    if (action() == RedriveAction::Remove && m_choices.reason.trimmed().isEmpty())
        return Problem::NoReason;
    if (const auto found = destinationProblem(); found || !m_message || !pushes())
        return found;
    if (!headerrules::problems(can().headers, sentHeaders(), m_message->shown.headers).empty())
        return Problem::InvalidHeaders;
    return m_message->isEnvelope && !m_choices.sendsEnvelope ? std::optional(Problem::IsEnvelope) : std::nullopt;
}

std::optional<PlanDraft::Problem> PlanDraft::destinationProblem() const
{
    const auto to = destination();
    const PlannedLetters examples = m_scope ? m_scope->totals.examples : PlannedLetters();
    if (!to) {
        const auto hasNoDefault
            = [this](const DeadLetter &letter) { return m_rules.defaultDestination(letter).isEmpty(); };
        const bool isNeeded = lacksSources() && m_scope->totals.sources.isEmpty() && !letters().foundAt()
            && std::ranges::any_of(examples, hasNoDefault);
        return isNeeded ? std::optional(Problem::NoQueue) : std::nullopt;
    }
    if (to->queue.trimmed().isEmpty())
        return Problem::NoQueue;
    // Of several messages, each keeps its own partition if none is named.
    if (m_message && to->partition.trimmed().isEmpty()) {
        const auto isFifo = [&to](const Queue &queue) { return queue.name == to->queue && queue.fifo == true; };
        if (!can().deadLetterQueues)
            return Problem::NoPartition;
        if (std::ranges::any_of(m_connection->queues, isFifo))
            return Problem::NoFifoGroup;
    }
    const bool isByKey = !m_message && to->partition == RedrivePlan::partitionByKey;
    if (can().numbersPartitions && !isByKey
        && !std::ranges::all_of(to->partition, [](QChar c) { return c >= u'0' && c <= u'9'; }))
        return Problem::PartitionIsNoNumber;
    // Names are sent as they are, so a space that nobody sees must not make another queue.
    const auto hasOuterSpace = [&](QString Destination::*part) {
        const QString &name = *to.*part;
        return name != name.trimmed()
            && std::ranges::none_of(examples, [&](const DeadLetter &letter) { return letter.home().*part == name; });
    };
    if (hasOuterSpace(&Destination::queue))
        return Problem::QueueHasOuterSpace;
    return hasOuterSpace(&Destination::partition) ? std::optional(Problem::PartitionHasOuterSpace) : std::nullopt;
}

SavedPlan PlanDraft::plan() const
{
    SavedPlan plan = m_selected;
    plan.letters = letters();
    if (m_scope && !plan.whole && !plan.head.payloadsAtBroker)
        plan.payloadBytes = m_scope->totals.bytes;
    PlanHead &head = plan.head;
    head.name = m_choices.name;
    head.to = destination();
    head.removeOriginal = !keepsOriginals();
    head.change = change();
    head.reason = m_choices.reason;
    head.overrides = m_choices.overrides;
    head.pace = m_choices.pace ? *m_choices.pace : defaultPace();
    if (m_choices.addsDefaultOrder && defaultPace().stopPartition)
        head.pace.keepOrder = head.pace.stopPartition = true;
    head.parts = m_choices.parts;
    head.followsDecisions = m_choices.followsDecisions;
    head.startsAt.reset();
    head.copy = m_choices.copy;
    head.copy.mapping = m_selected.head.copy.mapping;
    return plan;
}

RedriveRequest PlanDraft::request() const
{
    const Destination home = m_message->shown.home();
    const Destination to = m_choices.to.value_or(home);
    RedriveRequest request{.action = action(),
                           .letter = letters().front(),
                           .reason = m_choices.reason,
                           .overrides = m_choices.overrides,
                           .copy = m_choices.copy};
    if (pushes() || to != home)
        request.to = to;
    if (pushes()) {
        request.removeOriginal = !keepsOriginals();
        request.payload = m_message->payload;
        request.headers = m_message->headers;
        request.isUnwrapped = m_message->isUnwrapped;
    }
    return request;
}

} // namespace dlo
