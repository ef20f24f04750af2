// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queuemarking.h"

#include <QPointer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::queuemarking {

namespace {

enum class Existence : std::uint8_t
{
    Exists,
    Missing,
    Unverified
};

struct LookedUp
{
    QString name = {};
    Existence existence = Existence::Missing;
};

bool listsQueues(const Broker &broker)
{
    return bool(broker.info().capabilities.can(Ability::ListQueues));
}

bool isSameQueue(const Broker *broker, const QString &one, const QString &other)
{
    return one == other
        || (broker && broker->canonicalName(one).value_or(one) == broker->canonicalName(other).value_or(other));
}

//! The separators of deadLetterQueuesOption and queuesOption cannot be part of a stored name.
bool canBeStored(const Broker &broker, const QString &name)
{
    if (name.isEmpty() || name.contains(u'\t') || name.contains(u'\n'))
        return false;
    return listsQueues(broker) || enteredQueues({{queuesOption, name}}) == QStringList{name};
}

QCoro::Task<Result<LookedUp>> lookUp(QPointer<Broker> broker, QString queue)
{
    const Error closed{.kind = ErrorKind::Cancelled, .code = u"not-connected"_s};
    if (!broker)
        co_return fail(closed);
    const auto name = broker->canonicalName(queue);
    if (!name)
        co_return fail(name.error());
    if (!canBeStored(*broker, *name))
        co_return LookedUp{*name, Existence::Missing};
    // A FIFO queue accepts nothing without a group, but a numbered partition would have to exist.
    const Destination probe{*name, broker->info().capabilities.numbersPartitions ? QString() : u"any"_s};
    const auto accepted = co_await broker->accepts(probe, 0);
    if (!broker)
        co_return fail(closed);
    if (!accepted && accepted.error().kind == ErrorKind::NotFound)
        co_return LookedUp{*name, Existence::Missing};
    if (!accepted && accepted.error().kind != ErrorKind::Forbidden)
        co_return fail(accepted.error());
    bool asked = accepted && !broker->lookupErrors().contains(*name);
    if (asked && !listsQueues(*broker)) {
        // Without a list, some brokers accept any name. Only a message count proves that the queue exists.
        const QStringList names{*name};
        const auto found = co_await broker->queuesNamed(names);
        if (!broker)
            co_return fail(closed);
        asked = found && !found->empty() && (found->front().pending || found->front().deadLetters);
    }
    // The lookup may have found a new queue, whose id now resolves to a name.
    co_return LookedUp{broker->canonicalName(*name).value_or(*name), asked ? Existence::Exists : Existence::Unverified};
}

} // namespace

QCoro::Task<Result<Check>> check(Broker *broker, QString queue, QString destination)
{
    const QPointer<Broker> guarded(broker);
    const auto source = co_await lookUp(guarded, queue.trimmed());
    if (!source)
        co_return fail(source.error());
    Check checked{.queue = source->name};
    if (source->existence == Existence::Missing)
        checked.problem = Check::Problem::NoQueue;
    else if (source->existence == Existence::Unverified)
        checked.unverified += source->name;
    if (checked.problem != Check::Problem::None || destination.trimmed().isEmpty())
        co_return checked;

    const auto target = co_await lookUp(guarded, destination.trimmed());
    if (!target)
        co_return fail(target.error());
    checked.destination = target->name;
    if (target->name == source->name)
        checked.problem = Check::Problem::OwnDestination;
    else if (target->existence == Existence::Missing)
        checked.problem = Check::Problem::NoDestination;
    else if (target->existence == Existence::Unverified)
        checked.unverified += target->name;
    co_return checked;
}

Risk riskOf(const std::vector<Queue> &queues, const QString &name)
{
    const auto queue = std::ranges::find(queues, name, &Queue::name);
    if (queue == queues.end())
        return Risk::MayBeLive;
    if (!queue->sources.isEmpty() || queue->errorQueue)
        return Risk::None;
    if (queue->policy)
        return Risk::HasPolicy;
    return queue->inFlight.value_or(0) > 0 || queue->consumers.value_or(0) > 0 ? Risk::HasConsumer : Risk::MayBeLive;
}

void mark(Options &options, const Broker &broker, const Check &checked)
{
    unmark(options, &broker, checked.queue);
    auto marks = deadLetterMarks(options);
    marks.insert(checked.queue, checked.destination);
    setDeadLetterMarks(options, marks);
    if (listsQueues(broker))
        return;
    add(options, broker, checked.queue);
    if (!checked.destination.isEmpty())
        add(options, broker, checked.destination);
}

void markLive(Options &options, const Broker &broker, const QString &queue)
{
    unmark(options, &broker, queue);
    setLiveQueues(options, liveQueues(options) << queue);
}

bool unmark(Options &options, const Broker *broker, const QString &queue)
{
    auto marks = deadLetterMarks(options);
    const auto removed
        = marks.removeIf([&](DeadLetterMarks::iterator each) { return isSameQueue(broker, each.key(), queue); });
    setDeadLetterMarks(options, marks);
    QStringList live = liveQueues(options);
    const auto removedLive = live.removeIf([&](const QString &each) { return isSameQueue(broker, each, queue); });
    setLiveQueues(options, live);
    return removed + removedLive > 0;
}

bool isAdded(const Options &options, const Broker &broker, const QString &queue)
{
    return std::ranges::any_of(enteredQueues(options),
                               [&](const QString &each) { return isSameQueue(&broker, each, queue); });
}

void add(Options &options, const Broker &broker, const QString &queue)
{
    if (!isAdded(options, broker, queue))
        setEnteredQueues(options, enteredQueues(options) << queue);
}

void removeAdded(Options &options, const Broker &broker, const QString &queue)
{
    auto queues = enteredQueues(options);
    queues.removeIf([&](const QString &each) { return isSameQueue(&broker, each, queue); });
    setEnteredQueues(options, queues);
    if (!listsQueues(broker))
        unmark(options, &broker, queue);
}

} // namespace dlo::queuemarking
