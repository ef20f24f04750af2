// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthsurvey.h"

#include "monitoring/depth/depthpoint.h"
#include "brokers/dlqscan.h"

#include <algorithm>
#include <map>
#include <span>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using SurveyedCounts = std::map<DepthKey, std::optional<qint64>>;
using CountsByGroup = QHash<QString, qint64>;

std::optional<qint64> countIn(const SurveyedCounts &counts, const QString &queue, const QString &group = {})
{
    const auto found = counts.find({queue, group});
    return found == counts.end() ? std::nullopt : found->second;
}

//! Broker::depth() where it has one, else the figure of the queue list, as in DeadLetterCounts.
QCoro::Task<Result<SurveyedCounts>> readCounts(Broker *broker, std::vector<Queue> queues, bool needsGroups = true)
{
    SurveyedCounts counts;
    for (const Queue &queue : queues)
        counts[{queue.name, {}}] = queue.deadLetters;
    const Capabilities can = broker->info().capabilities;
    // These have just read the same depths for the list, and would now read those of every other queue too.
    if (broker->poller() || can.settlement != Settlement::Delete || !can.can(Ability::Depth))
        co_return counts;
    // Counting each group is what costs, and the list has the rest.
    if (!needsGroups && can.can(Ability::GroupDepth)
        && std::ranges::all_of(queues, [](const Queue &queue) { return queue.deadLetters.has_value(); }))
        co_return counts;
    const auto readings = co_await broker->depth();
    if (!readings)
        co_return fail(readings.error());
    for (const DepthReading &reading : *readings)
        counts[{reading.queue, reading.group}] = reading.depth;
    co_return counts;
}

//! Empty: reading would have an effect, or the list is incomplete.
QCoro::Task<Result<std::optional<CountsByGroup>>> countByGroup(Broker *broker, LetterQuery query)
{
    const Capabilities can = broker->info().capabilities;
    if (can.reading != ReadEffect::None || !can.can(Ability::ListLetters))
        co_return std::nullopt;
    CountsByGroup counts;
    DlqScan scan(broker, {.query = query});
    const auto outcome = co_await scan.forEach([&counts](const DeadLetter &letter) { ++counts[letter.address.group]; });
    if (outcome.error && outcome.end != DlqScan::End::EndlessPages)
        co_return fail(*outcome.error);
    co_return outcome.isComplete() ? std::optional(counts) : std::nullopt;
}

//! Narrows \a whole, the depth of a queue, to one group.
QCoro::Task<SurveyedDepth> depthOfGroup(Broker *broker, SurveyedDepth whole, bool isListed)
{
    if (whole.depth != 0) {
        const LetterQuery query{.queue = whole.queue, .group = whole.group};
        const auto counted = co_await countByGroup(broker, query);
        whole.depth = counted && *counted ? std::optional((*counted)->value(whole.group)) : std::nullopt;
        if (!counted)
            whole.error = counted.error();
    }
    if (whole.depth == 0 && !isListed) { // a group that no longer consumes may have left dead letters
        whole.depth.reset();
        whole.gap = SurveyedDepth::Gap::NoSuchGroup;
    }
    co_return whole;
}

void addUnmatchedTerms(std::vector<SurveyedDepth> &depths, const QueueSelection &selection, const QString &group)
{
    using Gap = SurveyedDepth::Gap;
    QSet<QString> surveyed;
    for (const SurveyedDepth &each : depths) {
        if (each.gap != Gap::RoleUncertain)
            surveyed.insert(each.queue);
    }
    for (const QueueSelection::Term &term : selection.terms) {
        if (std::ranges::any_of(term.queues, [&](const QString &queue) { return surveyed.contains(queue); }))
            continue;
        if (const QStringList future = selection.futureDlqs.filter(term.pattern); !future.isEmpty()) {
            for (const QString &dlq : future)
                depths.push_back({.queue = dlq, .depth = 0});
            continue;
        }
        Gap gap = term.isWildcard ? Gap::NoDlqMatches : Gap::NoSuchQueue;
        if (!term.queues.isEmpty() && !group.isEmpty())
            gap = Gap::NoSuchGroup;
        else if (!term.queues.isEmpty() && !term.isWildcard)
            gap = Gap::NotADlq;
        depths.push_back({.queue = term.text, .group = group, .gap = gap});
    }
}

//! Those that a redrive policy or a DLQ mark names but the broker lacks.
void addMissingDlqs(const Broker *broker, const QueueSelection *selection, std::vector<SurveyedDepth> *depths)
{
    QSet<QString> missing = selection->policyDlqs;
    for (const QString &mark : broker->deadLetterMarks().keys()) {
        if (const QString name = broker->canonicalName(mark).value_or(mark); selection->coversByPattern(name))
            missing.insert(name);
    }
    missing.removeIf([selection](const QString &name) { return selection->listedNames.contains(name); });
    for (const QString &name : std::as_const(missing))
        depths->push_back({.queue = name, .gap = SurveyedDepth::Gap::NotReported});
}

//! A Queen queue whose DLQ is turned off has a depth of 0, whatever fails.
QCoro::Task<> findTurnedOffDlqs(Broker *broker, const QueueSelection *selection, std::vector<SurveyedDepth> *depths)
{
    using Gap = SurveyedDepth::Gap;
    constexpr size_t together = 12;
    for (size_t first = 0; first < depths->size(); first += together) {
        std::vector<std::pair<SurveyedDepth *, QCoro::Task<Result<bool>>>> lookups;
        for (SurveyedDepth &each : std::span(*depths).subspan(first, std::min(together, depths->size() - first))) {
            if (each.depth == 0)
                lookups.emplace_back(&each, broker->mayDropFailures(each.queue));
        }
        for (auto &[each, lookup] : lookups) {
            if ((co_await lookup).value_or(false))
                *each = {.queue = each->queue,
                         .group = each->group,
                         .gap = selection->isNamed(each->queue) ? Gap::NoRoute : Gap::TurnedOff};
        }
    }
}

//! Fills in the groups of \a queue that the broker does not count, within the limit that the window has.
QCoro::Task<> countMissingGroups(Broker *broker, QString queue, std::optional<qint64> depth,
                                 std::map<DepthKey, ConsumerGroup> *groups)
{
    const auto lacksCount = [&queue](const auto &row) { return row.first.first == queue && !row.second.deadLetters; };
    constexpr qint64 mostCounted = 2000;
    if (!depth || *depth > mostCounted || !std::ranges::any_of(*groups, lacksCount))
        co_return;
    std::optional<CountsByGroup> counted = CountsByGroup();
    if (*depth > 0) {
        const LetterQuery query{.queue = queue};
        counted = (co_await countByGroup(broker, query)).value_or(std::nullopt);
    }
    if (!counted)
        co_return;
    for (auto name = counted->keyBegin(); name != counted->keyEnd(); ++name)
        groups->try_emplace({queue, *name}, ConsumerGroup{.name = *name, .queue = queue});
    for (auto &row : *groups) {
        if (lacksCount(row))
            row.second.deadLetters = counted->value(row.second.name);
    }
}

} // namespace

QCoro::Task<> completeDiscovery(QPointer<Broker> broker, std::vector<Queue> *queues)
{
    for (qsizetype before = std::numeric_limits<qsizetype>::max();;) {
        QHash<QString, Queue *> uncertain;
        for (Queue &queue : *queues) {
            if (queue.isUnexamined())
                uncertain.insert(queue.name, &queue);
        }
        if (!broker || uncertain.isEmpty() || std::exchange(before, uncertain.size()) <= uncertain.size())
            co_return;
        const auto examined = co_await broker->queuesNamed(uncertain.keys());
        for (const Queue &queue : examined.value_or(std::vector<Queue>())) {
            if (Queue *listed = uncertain.value(queue.name))
                *listed = queue;
        }
    }
}

QCoro::Task<Result<std::vector<SurveyedDepth>>> surveyDepths(Broker *broker, QueueSelection selection, QString group)
{
    using Gap = SurveyedDepth::Gap;
    co_await completeDiscovery(broker, &selection.queues);
    const auto counts = co_await readCounts(broker, selection.queues, !group.isEmpty());
    if (!counts)
        co_return fail(counts.error());
    Result<std::vector<ConsumerGroup>> groups;
    if (!group.isEmpty())
        groups = co_await broker->groups();
    if (!groups)
        co_return fail(groups.error());
    const auto errors = broker->lookupErrors();
    std::vector<SurveyedDepth> depths;
    for (const Queue &queue : selection.queues) {
        SurveyedDepth each{.queue = queue.name, .group = group, .depth = countIn(*counts, queue.name, group)};
        if (errors.contains(queue.name))
            each.error = errors.value(queue.name);
        if (broker->liveQueues().contains(queue.name) && queue.sources.isEmpty() && !selection.isNamed(queue.name)
            && queue.deadLetterFault == DeadLetterFault::None)
            continue;
        // An unread queue may be a DLQ. One that is denied is outside what these credentials monitor.
        const bool mayBeDlq = each.error && (each.error->kind != ErrorKind::Forbidden || selection.isNamed(queue.name));
        if (broker->info().capabilities.deadLetterQueues && !queue.isDeadLetterQueue() && !mayBeDlq) {
            if (queue.deadLetterFault != DeadLetterFault::None && !queue.isTemporary && !selection.isNamed(queue.name))
                depths.push_back({.queue = queue.name, .gap = Gap::NoRoute});
            else if (queue.isRoleUncertain && !selection.isNamed(queue.name))
                depths.push_back(
                    {.queue = queue.name,
                     .gap = Gap::RoleUncertain,
                     .depthIfDlq = queue.pending.transform(std::bind_front(std::plus(), queue.notPending))});
            continue;
        }
        if (!group.isEmpty() && !each.depth) {
            const bool isListed = std::ranges::any_of(
                *groups, [&](const ConsumerGroup &known) { return known.queue == queue.name && known.name == group; });
            each.depth = countIn(*counts, queue.name);
            each = co_await depthOfGroup(broker, each, isListed);
        }
        if (each.gap == Gap::NoSuchGroup)
            continue;
        each.gap = each.depth ? Gap::None : Gap::NotReported;
        each.isFull = queue.isFull;
        if (queue.isRoleUncertain && !each.depth && !selection.isNamed(queue.name))
            each.depthIfDlq = queue.pending;
        depths.push_back(std::move(each));
    }
    if (broker->info().capabilities.deadLetterQueues)
        addMissingDlqs(broker, &selection, &depths);
    else
        co_await findTurnedOffDlqs(broker, &selection, &depths);
    addUnmatchedTerms(depths, selection, group);
    if (depths.empty() && selection.terms.empty()) {
        for (const QString &dlq : std::as_const(selection.futureDlqs))
            depths.push_back({.queue = dlq, .depth = 0});
    }
    const bool needsList
        = selection.terms.empty() || std::ranges::any_of(selection.terms, &QueueSelection::Term::isWildcard);
    if (needsList && (selection.listGap || !broker->info().capabilities.can(Ability::ListQueues)))
        depths.push_back({.queue = u"*"_s, .gap = Gap::NoQueueList, .error = selection.listGap});
    co_return depths;
}

QCoro::Task<Result<std::vector<ConsumerGroup>>> surveyGroups(Broker *broker, QueueSelection selection)
{
    const bool countsDeadLetters = broker->info().capabilities.lettersHaveGroups();
    Result<std::vector<Queue>> all;
    if (!countsDeadLetters && !selection.terms.empty())
        all = co_await broker->queues();
    if (!all)
        co_return fail(all.error());
    const auto listed = co_await broker->groups();
    if (!listed)
        co_return fail(listed.error());
    std::map<DepthKey, ConsumerGroup> groups;
    for (const ConsumerGroup &group : *listed)
        groups.try_emplace({group.queue, group.name}, group);
    if (!selection.terms.empty()) {
        QSet<QString> scope;
        for (const Queue &queue : selection.queues)
            scope.unite(queuesFeeding(*all, queue.name)).unite({queue.sources.cbegin(), queue.sources.cend()});
        std::erase_if(groups, [&scope](const auto &row) { return !scope.contains(row.second.queue); });
    }
    if (countsDeadLetters) {
        const auto counts = co_await readCounts(broker, selection.queues);
        if (!counts)
            co_return fail(counts.error());
        for (auto &[key, group] : groups) {
            if (const auto count = countIn(*counts, group.queue, group.name))
                group.deadLetters = count;
        }
        for (const Queue &queue : selection.queues)
            co_await countMissingGroups(broker, queue.name, countIn(*counts, queue.name), &groups);
    }
    std::vector<ConsumerGroup> rows;
    for (auto &[key, group] : groups) {
        if (!group.name.isEmpty())
            rows.push_back(std::move(group));
    }
    co_return rows;
}

} // namespace dlo
