// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "brokers/queuemarking.h"
#include "command/answeroptions.h"
#include "command/jsonrecord.h"
#include "command/retrytimeoptions.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

void printMark(CommandOutput &out, const QString &queue, bool marked, const QString &destination = {},
               bool isLive = false)
{
    if (out.isJson())
        out.record(JsonRecord()
                       .text("queue", queue)
                       .flag("marked", marked)
                       .textOrNull("defaultDestination", destination)
                       .flag("live", isLive)
                       .take());
    else if (!marked)
        out.line(isLive ? u"Marked %1 as live."_s.arg(queue) : u"Removed the mark from %1."_s.arg(queue));
    else if (destination.isEmpty())
        out.line(u"Marked %1 as a DLQ, without a default destination."_s.arg(queue));
    else
        out.line(u"Marked %1 as a DLQ, with default destination %2."_s.arg(queue, destination));
}

void warnOfMarkRisk(CommandOutput &out, queuemarking::Risk risk)
{
    const QString effect = u"Its messages can now be read, redriven and deleted without --read-anyway. Undo this "
                           "with --remove."_s;
    switch (risk) {
    case queuemarking::Risk::None:
        return;
    case queuemarking::Risk::MayBeLive:
        return out.warn(u"live-guard-off"_s, u"The live-queue guard no longer applies to this queue. "_s + effect);
    case queuemarking::Risk::HasPolicy:
        return out.warn(u"looks-live"_s, u"This queue has its own redrive policy, so it is probably live. "_s + effect);
    case queuemarking::Risk::HasConsumer:
        return out.warn(u"looks-live"_s, u"This queue has messages in flight, so it may have a consumer. "_s + effect);
    }
}

ExitCode reportMarkProblem(CommandOutput &out, const queuemarking::Check &checked)
{
    using enum queuemarking::Check::Problem;
    if (checked.problem == OwnDestination)
        return out.fail(ExitCode::Refused, u"A DLQ cannot be its own default destination."_s,
                        {.code = u"own-destination"_s});
    return out.fail(
        ExitCode::NotFound,
        u"The broker has no queue \"%1\"."_s.arg(checked.problem == NoQueue ? checked.queue : checked.destination),
        {.code = codeName(ErrorCode::NoQueue)});
}

QCoro::Task<ExitCode> addMark(CommandContext *context, ConnectionProfile profile, QString queue)
{
    const auto opened = co_await context->open(profile);
    if (!opened)
        co_return opened.error();
    Broker &broker = *(*opened)->broker;
    CommandOutput &out = context->out();
    if (!broker.info().capabilities.deadLetterQueues && !context->arguments().has(u"live"_s))
        co_return out.fail(ExitCode::Refused,
                           u"This broker keeps dead letters with their queue, so there is nothing "
                           "to mark."_s,
                           {.code = u"not-able"_s});
    const auto checked = co_await queuemarking::check(&broker, queue, context->arguments().value(u"to-queue"_s));
    if (!checked)
        co_return out.fail(checked.error());
    if (checked->problem != queuemarking::Check::Problem::None)
        co_return reportMarkProblem(out, *checked);

    const bool isLive = context->arguments().has(u"live"_s);
    const QStringList names{checked->queue};
    const auto queues = co_await broker.queuesNamed(names);
    if (context->isInterrupted())
        co_return out.fail({.kind = ErrorKind::Cancelled, .code = u"stopped"_s});
    const auto saved = context->changeOptions(profile.id, [&](auto &options) {
        if (isLive)
            queuemarking::markLive(options, broker, checked->queue);
        else
            queuemarking::mark(options, broker, *checked);
    });
    if (!saved)
        co_return out.fail(saved.error());
    for (const QString &name : checked->unverified)
        out.warn(u"queue-not-checked"_s, u"Could not check that queue \"%1\" exists."_s.arg(name));
    if (!isLive)
        warnOfMarkRisk(out, queuemarking::riskOf(queues.value_or(std::vector<Queue>()), checked->queue));
    printMark(out, checked->queue, !isLive, checked->destination, isLive);
    co_return ExitCode::Done;
}

//! A mark that is given by its stored name is removed without connecting: its queue may no longer exist.
QCoro::Task<ExitCode> removeMark(CommandContext *context, ConnectionProfile profile, QString queue)
{
    CommandOutput &out = context->out();
    const Broker *broker = nullptr;
    if (!deadLetterMarks(profile.options).contains(queue) && !liveQueues(profile.options).contains(queue)) {
        const auto opened = co_await context->open(profile);
        if (!opened)
            co_return opened.error();
        broker = (*opened)->broker.get();
        const auto name = broker->canonicalName(queue);
        if (!name)
            co_return out.fail(name.error());
        queue = *name;
    }
    bool wasMarked = false;
    const auto saved = context->changeOptions(
        profile.id, [&](auto &options) { wasMarked = queuemarking::unmark(options, broker, queue); });
    if (!saved)
        co_return out.fail(saved.error());
    if (!wasMarked)
        co_return out.fail(ExitCode::NotFound, u"Queue \"%1\" is not marked as a DLQ."_s.arg(queue),
                           {.code = u"not-marked"_s});
    printMark(out, queue, false);
    co_return ExitCode::Done;
}

} // namespace

CommandPage markPage()
{
    std::vector<CommandOption> options{
        {u"to-queue"_s, u"QUEUE"_s, u"The default destination, for messages that name no source queue."_s},
        {u"live"_s, {}, u"Mark it as a live queue instead, whatever its name suggests."_s},
        {u"remove"_s, {}, u"Remove the mark."_s}};
    options = options + retrytimeoptions::forMark() + answeroptions::forMark();
    // A mark needs a saved connection, so the options that describe an unsaved one are left out.
    for (const CommandOption &option : connectionOptions()) {
        if (option.name == "connection"_L1 || option.name == "proxy"_L1)
            options.push_back(option);
    }
    return {
        .name = u"mark"_s,
        .arguments = u"QUEUE"_s,
        .least = 1,
        .most = 1,
        .summary = u"Mark a queue as a DLQ or as live, or save facts about it."_s,
        .examples
        = {u"lambda-failures --to-queue orders"_s, u"orders --retry-time 10m"_s, u"orders --tolerates-repeats mail"_s},
        .description
        = u"Use this for a DLQ that no redrive policy points to, such as one of Lambda, SNS or EventBridge. QUEUE "
          "is a name, ID, URL or ARN. A marked queue has a DLQ depth and alerts, and the live-queue guard no "
          "longer applies to it. With --live, `check`, `verify` and the canary no longer take the queue for an "
          "error or retry queue.\n\n"
          "The mark is saved with the connection and replaces any earlier mark of the queue. Nothing changes on "
          "the broker, so this also works on read-only and production connections.\n\n"
          "A retry time belongs to the queue that messages are redriven to, and leaves its mark alone. A DLQ stands "
          "for its only source, and \"*\" for all queues without a time of their own.\n\n"
          "An answer says what only a queue's owner knows, so that a redrive no longer leaves messages out for it. "
          "The warning names the queue and the option.\n\n"
          "JSON: one object with queue, marked (as a DLQ), defaultDestination and live; for a retry time, with "
          "queue and retryTimeSeconds; for answers, with queue and answers [{answer, group}]."_s,
        .options = options + commonOptions()};
}

QCoro::Task<ExitCode> runMark(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    const bool remove = arguments.has(u"remove"_s);
    if (remove && arguments.has(u"to-queue"_s))
        co_return context->out().failUsage(u"--remove cannot be combined with --to-queue."_s);
    if (arguments.has(u"live"_s) && (remove || arguments.has(u"to-queue"_s)))
        co_return context->out().failUsage(u"--live cannot be combined with --remove or --to-queue."_s);
    const bool isRetryTime = arguments.has(u"retry-time"_s) || arguments.has(u"show-retry-time"_s);
    if (isRetryTime && (remove || arguments.has(u"live"_s) || arguments.has(u"to-queue"_s)))
        co_return context->out().failUsage(u"A retry time cannot be combined with --live, --to-queue or --remove. To "
                                           "clear it, use --retry-time default."_s);
    const bool isAnswer = answeroptions::areGiven(arguments);
    if (isAnswer && (isRetryTime || remove || arguments.has(u"live"_s) || arguments.has(u"to-queue"_s)))
        co_return context->out().failUsage(u"Answers cannot be combined with a mark or a retry time. To clear them, "
                                           "use --forget-answers."_s);
    const auto saved = context->profiles();
    if (!saved)
        co_return saved.error();
    if (saved->empty())
        co_return context->out().fail(ExitCode::Usage,
                                      u"A mark is saved with a connection, and there is no saved connection."_s,
                                      {.code = u"connection"_s});
    const auto profile = context->chosen();
    if (!profile)
        co_return profile.error();
    if (isAnswer)
        co_return co_await answeroptions::mark(context, *profile);
    if (isRetryTime)
        co_return co_await retrytimeoptions::mark(context, *profile);
    if (remove)
        co_return co_await removeMark(context, *profile, arguments.words.value(0));
    co_return co_await addMark(context, *profile, arguments.words.value(0));
}

} // namespace dlo
