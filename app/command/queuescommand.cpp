// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/queuecheck.h"
#include "command/queuesoutput.h"
#include "monitoring/dlq/arrivalcount.h"
#include "views/common/text/sentences.h"

#include <QHash>

#include <limits>
#include <map>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using Depths = QHash<std::pair<QString, QString>, std::optional<qint64>>;
using Groups = std::map<QString, ConsumerGroup>; //!< of a queue, by name

std::optional<QString> faultCodeOf(const Queue &queue)
{
    if (queue.deadLetterFault == DeadLetterFault::None)
        return std::nullopt;
    return queue.deadLetterFault == DeadLetterFault::RouteMissing ? u"exchange-missing"_s : u"routes-nowhere"_s;
}

//! Such as "  (quorum; DLQ of orders)". Empty on brokers without queue types.
QString remarksOn(const Queue &queue)
{
    if (queue.type.isEmpty())
        return {};
    QStringList remarks{queue.type};
    if (!queue.sources.isEmpty())
        remarks += u"DLQ of "_s + queue.sources.join(u", "_s);
    if (queue.errorQueue)
        remarks += u"error queue"_s;
    if (!queue.retriesTo.isEmpty())
        remarks += u"retry queue of "_s + queue.retriesTo.join(u", "_s);
    return u"  (%1)"_s.arg(remarks.join(u"; "_s));
}

QString remarksOn(const ConsumerGroup &group)
{
    return group.stateName.isEmpty()
        ? QString()
        : u"  (%1; members %2; lag %3)"_s.arg(group.stateName, countText(group.members), countText(group.lag));
}

void warnOfLostDeadLetters(CommandContext &context, const std::vector<Queue> &queues)
{
    for (const Queue &queue : queues) {
        if (queue.deadLetterFault == DeadLetterFault::None)
            continue;
        const QString exchange = queue.deadLetterRoute.isEmpty()
            ? u"the default exchange"_s
            : u"its dead-letter exchange \"%1\""_s.arg(queue.deadLetterRoute);
        const QString fault = queue.deadLetterFault == DeadLetterFault::RouteMissing ? u"does not exist"_s
                                                                                     : u"routes them to no queue"_s;
        context.out().warn(u"dead-letters-lost"_s,
                           u"Messages that fail in \"%1\" are lost: %2 %3."_s.arg(queue.name, exchange, fault));
    }
}

QString whyUncounted(const ArrivalCount &arrivals)
{
    switch (arrivals.gap) {
    case ArrivalCount::Gap::ReadingDelivers:
        return u"Reading messages counts as a delivery on this broker, so none were read."_s;
    case ArrivalCount::Gap::NoFailureTime:
        return u"Some messages have no failure time."_s;
    case ArrivalCount::Gap::Cleared:
        return u"A purge or a server-side redrive has removed messages since that time."_s;
    case ArrivalCount::Gap::TooMany:
        return u"There are too many messages to read."_s;
    case ArrivalCount::Gap::Unreadable:
        return arrivals.error ? sentences::ofError(*arrivals.error).what : u"Not all messages could be read."_s;
    case ArrivalCount::Gap::None:
        break;
    }
    return {};
}

void warnOfUncounted(CommandContext &context, const QMap<QString, ArrivalCount> &arrivals)
{
    std::map<QString, QStringList> byReason;
    for (const auto &[queue, each] : arrivals.asKeyValueRange()) {
        if (!each.count)
            byReason[whyUncounted(each)] += queue;
    }
    for (const auto &[reason, queues] : byReason)
        context.out().warn(u"arrivals-unknown"_s,
                           u"The arrivals in %1 are unknown. %2"_s.arg(firstNames(queues), reason));
}

CommandOption arrivedSinceOption()
{
    CommandOption option = timeOptions().front();
    option.meaning.replace(u"Only messages"_s, u"Also count the messages"_s);
    return option;
}

//! \a arrivals is null without --since.
QByteArray recordOf(const Queue &queue, const Groups &groups, bool hasRoles, const ArrivalCount *arrivals)
{
    QByteArrayList list;
    for (const auto &[name, group] : groups) {
        list += JsonRecord()
                    .text("group", name)
                    .number("deadLetters", group.deadLetters)
                    .textOrNull("state", group.stateName)
                    .number("members", group.members)
                    .number("lag", group.lag)
                    .take();
    }
    JsonRecord record;
    record.text("queue", queue.name)
        .text("namespace", queue.nameSpace)
        .text("task", queue.task)
        .number("deadLetters", queue.deadLetters)
        .number("pending", queue.pending)
        .number("partitions", queue.partitions)
        .flag("encrypted", queue.encrypted)
        .flag("deadLetterQueue", hasRoles ? std::optional(queue.isDeadLetterQueue()) : std::nullopt)
        .flag("marked", queue.marked)
        .text("defaultDestination", queue.defaultDestination)
        .textOrNull("type", queue.type)
        .number("consumers", queue.consumers)
        .texts("sources", queue.sources)
        .texts("retriesTo", queue.retriesTo)
        .number("retryDelayMs", queue.retryDelayMs)
        .text("deadLetterFault", faultCodeOf(queue))
        .array("groups", list);
    if (arrivals)
        record.number("arrived", arrivals->count);
    return record.take();
}

void addGroups(std::map<QString, Groups> &of, const std::vector<ConsumerGroup> &groups, const Depths &depths)
{
    for (const ConsumerGroup &group : groups)
        of[group.queue][group.name] = group;
    for (auto it = depths.cbegin(); it != depths.cend(); ++it) {
        if (!it.key().second.isEmpty())
            of[it.key().first][it.key().second].deadLetters = it.value();
    }
}

} // namespace

CommandPage queuesPage()
{
    return {.name = u"queues"_s,
            .arguments = u"[QUEUE …]"_s,
            .most = std::numeric_limits<qsizetype>::max(),
            .summary = u"List queues and their DLQ depth."_s,
            .examples = {QString(), u"'orders*' --since 2h --connection shop"_s},
            .description
            = u"Lists the named queues, or all of them. In QUEUE, * matches any text and ? one character.\n\n"
              "A count that the broker does not report is shown as \"-\" (null in JSON), never as 0.\n\n"
              "--since reads the DLQs, and includes messages that were redriven or deleted from this computer since. "
              "Where reading counts as a delivery, nothing is read and the count is unknown.\n\n"
              "JSON: one object per queue with queue, namespace, task, deadLetters, pending, partitions, encrypted, "
              "deadLetterQueue, marked, defaultDestination, type, consumers, sources (of a DLQ), retriesTo and "
              "retryDelayMs (of a retry queue), deadLetterFault (exchange-missing, routes-nowhere or null) and groups "
              "(objects with group, deadLetters, state, members and lag). --since adds arrived."_s,
            .options = std::vector{arrivedSinceOption()} + connectionOptions()};
}

QCoro::Task<ExitCode> runQueues(CommandContext *context)
{
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    Broker &broker = *(*opened)->broker;
    const auto since = queryOf(context->arguments(), broker.clock()).range.since;
    auto selection = co_await queuesOfArguments(context, *opened);
    if (!selection)
        co_return selection.error();
    const Capabilities can = broker.info().capabilities;
    const bool readsEachQueue = broker.poller() != nullptr; // so it has just read every depth
    std::vector<Queue> &queues = selection->queues;
    warnOfLostDeadLetters(*context, queues);
    Depths depths;
    if (can.can(Ability::Depth) && !readsEachQueue) {
        const auto read = co_await broker.depth();
        if (!read)
            co_return context->out().fail(read.error());
        for (const DepthReading &each : *read)
            depths.insert({each.queue, each.group}, each.depth);
    }
    std::map<QString, Groups> groups;
    if (can.can(Ability::ListGroups)) {
        const auto read = co_await broker.groups();
        if (!read)
            co_return context->out().fail(read.error());
        addGroups(groups, *read, depths);
    }
    QMap<QString, ArrivalCount> arrivals;
    if (since) {
        const auto history = context->historyOf(broker);
        arrivals
            = co_await countArrivals(&broker, queues, broker.clock().toLocal(*since), history.first, history.second);
        if (context->isInterrupted())
            co_return context->out().fail(Error{.kind = ErrorKind::Cancelled});
        warnOfUncounted(*context, arrivals);
    }
    const auto printRow
        = [&](const QString &dead, const QString &arrived, const QString &pending, const QString &name) {
              context->out().line(dead.leftJustified(10) + (since ? arrived.leftJustified(10) : QString())
                                  + pending.leftJustified(10) + name);
          };
    if (!context->out().isJson() && !queues.empty())
        printRow(u"DEAD"_s, u"ARRIVED"_s, u"PENDING"_s, u"QUEUE"_s);
    for (Queue &queue : queues) {
        if (const auto dead = depths.value({queue.name, QString()}); dead)
            queue.deadLetters = dead;
        const ArrivalCount arrived = arrivals.value(queue.name);
        if (context->out().isJson()) {
            context->out().record(
                recordOf(queue, groups[queue.name], can.deadLetterQueues, since ? &arrived : nullptr));
            continue;
        }
        printRow(countText(queue.deadLetters), countText(arrived.count), countText(queue.pending),
                 queue.name + remarksOn(queue));
        for (const auto &[name, group] : groups[queue.name])
            printRow(countText(group.deadLetters), {}, {}, u"  group "_s + name + remarksOn(group));
    }
    co_return reportUnmatched(context->out(), *selection);
}

} // namespace dlo
