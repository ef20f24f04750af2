// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "brokers/progress/blockageprobe.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/queuecheck.h"
#include "command/queuesoutput.h"
#include "monitoring/depth/depthsurvey.h"

#include <QCoroSignal>
#include <QDateTime>
#include <QDeadlineTimer>

#include <limits>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

//! The broker's own word, where it has one.
std::optional<QString> stateNameOf(const ConsumerGroup &group)
{
    if (!group.stateName.isEmpty())
        return group.stateName;
    switch (group.state) {
    case GroupState::Stable:
        return u"Stable"_s;
    case GroupState::Lagging:
        return u"Lagging"_s;
    case GroupState::Dead:
        return u"Dead"_s;
    case GroupState::Unknown:
        break;
    }
    return std::nullopt;
}

//! Repeats the check for up to 30 seconds, and only for the queues in which that may decide a case.
QCoro::Task<Result<BlockageReport>> findBlockages(CommandContext *context, Broker *broker, QSet<QString> queues)
{
    const auto probe = broker->blockageProbe();
    if (!probe || queues.isEmpty())
        co_return BlockageReport();
    for (const QDeadlineTimer limit(30s);;) {
        probe->setQueues(std::exchange(queues, {}));
        auto report = co_await probe->check(QDateTime::currentMSecsSinceEpoch());
        if (!report || !report->needsRecheck || limit.hasExpired() || context->isInterrupted())
            co_return report;
        for (const auto *suspects : {&report->blocked, &report->undecided}) {
            for (const Blockage &suspect : *suspects)
                queues.insert(suspect.queue);
        }
        co_await qCoro(context, &CommandContext::interrupted, 2s);
    }
}

QByteArray blockedJson(const std::vector<Blockage> &blocked)
{
    QByteArrayList objects;
    for (const Blockage &blockage : blocked) {
        objects += JsonRecord()
                       .text("partition", blockage.partition)
                       .number("sinceMs", blockage.since)
                       .number("offset", blockage.offset)
                       .number("waiting", blockage.waiting)
                       .take();
    }
    return '[' + objects.join(',') + ']';
}

void writeGroup(CommandOutput &out, const ConsumerGroup &group, const Result<BlockageReport> &report)
{
    const auto isOfGroup
        = [&group](const Blockage &blockage) { return blockage.queue == group.queue && blockage.group == group.name; };
    std::vector<Blockage> blocked;
    if (report)
        std::ranges::copy_if(report->blocked, std::back_inserter(blocked), isOfGroup);
    const bool isUnknown = report ? std::ranges::any_of(report->undecided, isOfGroup) : group.lag != 0;
    if (out.isJson()) {
        out.record(JsonRecord()
                       .text("group", group.name)
                       .text("queue", group.queue)
                       .text("state", stateNameOf(group))
                       .number("members", group.members)
                       .number("lag", group.lag)
                       .number("lagMs", group.lagMs)
                       .number("deadLetters", group.deadLetters)
                       .textOrNull("filter", group.filter)
                       .flag("conflates", group.conflates)
                       .raw("blocked", blockedJson(blocked))
                       .flag("blockedUnknown", isUnknown)
                       .take());
        return;
    }
    const QString lagTime = group.lagMs ? u"%1s"_s.arg(*group.lagMs / 1000) : u"-"_s;
    QString line;
    for (const QString &cell : {countText(group.deadLetters), countText(group.lag), lagTime, countText(group.members),
                                stateNameOf(group).value_or(u"-"_s)})
        line += cell.leftJustified(9) + u' ';
    out.line(line + group.queue.leftJustified(23) + u' ' + group.name
             + (group.conflates ? u" (conflates)"_s : QString())
             + (group.filter.isEmpty() ? QString() : u" (where %1)"_s.arg(group.filter)));
    for (const Blockage &blockage : blocked) {
        const qint64 minutes = (QDateTime::currentMSecsSinceEpoch() - blockage.since) / 60'000;
        out.line(u"  Blocked for %1 min in partition %2"_s.arg(QString::number(minutes), blockage.partition)
                 + (blockage.offset ? u" at offset %1"_s.arg(*blockage.offset) : QString()));
    }
    if (report && isUnknown && blocked.empty())
        out.note(u"The broker does not show whether %1 is blocked or slow in %2."_s.arg(group.name, group.queue));
}

} // namespace

CommandPage groupsPage()
{
    return {
        .name = u"groups"_s,
        .arguments = u"[QUEUE …]"_s,
        .most = std::numeric_limits<qsizetype>::max(),
        .summary = u"List consumer groups with their state, lag and DLQ depth."_s,
        .examples = {u"orders"_s},
        .description
        = u"Lists the groups of the named queues, or all of them. For a DLQ, it lists the groups of its source "
          "queues. In QUEUE, * matches any text and ? one character.\n\n"
          "A value that the broker does not report is shown as \"-\" (null in JSON), never as 0. A broker without "
          "consumer groups refuses with exit code 5.\n\n"
          "A group is blocked if it is running but has not passed a waiting message for five minutes. A suspected "
          "group is observed for up to 30 seconds. Nothing is consumed or committed.\n\n"
          "JSON: one object per group and queue with group, queue, state, members, lag (in messages), lagMs, "
          "deadLetters, filter (the condition of a filtered group), conflates (it receives only the newest "
          "message of a partition), blocked (a list of objects with partition, sinceMs, offset and waiting) and blockedUnknown (that list may be incomplete)."_s,
        .options = connectionOptions()};
}

QCoro::Task<ExitCode> runGroups(CommandContext *context)
{
    CommandOutput &out = context->out();
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    Broker *broker = (*opened)->broker.get();
    const auto able = [broker] { return broker->info().capabilities.can(Ability::ListGroups); };
    if (!broker->info().capabilities.hasConsumerGroups())
        co_return out.fail(ExitCode::Refused, u"This broker has no consumer groups."_s, {.code = u"not-able"_s});
    if (!able())
        co_return refuse(*context, able());
    std::expected<QueueSelection, ExitCode> selection;
    if (!context->arguments().words.isEmpty() || broker->info().capabilities.lettersHaveGroups())
        selection = co_await queuesOfArguments(context, *opened);
    if (!selection)
        co_return selection.error();
    const auto groups = co_await surveyGroups(broker, *selection);
    if (!groups)
        co_return out.fail(groups.error());
    if (!able()) // a denial shows only now
        co_return refuse(*context, able());
    QSet<QString> queues;
    for (const ConsumerGroup &group : *groups) {
        if (group.lag != 0 || group.unreadPartitions > 0)
            queues.insert(group.queue);
    }
    const auto blockages = co_await findBlockages(context, broker, queues);
    if (context->isInterrupted())
        co_return out.fail(Error{.kind = ErrorKind::Cancelled, .code = u"stopped"_s});
    if (!out.isJson() && !groups->empty())
        out.line(u"DEAD      LAG       LAG TIME  MEMBERS   STATE     QUEUE                   GROUP"_s);
    for (const ConsumerGroup &group : *groups)
        writeGroup(out, group, blockages);
    const ExitCode code = reportUnmatched(out, *selection);
    if (const auto gap = broker->info().listGap(); gap && code == ExitCode::Done && groups->empty())
        co_return out.fail(*gap);
    if (code == ExitCode::Done && groups->empty())
        out.note(u"No consumer groups."_s);
    co_return code;
}

} // namespace dlo
