// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/retrytimeoptions.h"

#include "brokers/retrytime.h"
#include "command/jsonrecord.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::retrytimeoptions {

namespace {

QString retryTimeProblem(const QString &value)
{
    return retrytime::parse(value) ? QString() : u"a duration from 0 to 14 days, such as 90 (seconds) or 10m"_s;
}

QString savedRetryTimeProblem(const QString &value)
{
    const QString problem = retryTimeProblem(value);
    return problem.isEmpty() || value == "default"_L1 ? QString() : u"\"default\" or %1"_s.arg(problem);
}

//! The canonical name of \a typed, or of its source if it is a DLQ.
QCoro::Task<std::expected<QString, ExitCode>> findConsumedQueue(CommandContext *context, ConnectionProfile profile,
                                                                QString typed)
{
    CommandOutput &out = context->out();
    const auto opened = co_await context->open(profile);
    if (!opened)
        co_return std::unexpected(opened.error());
    Broker &broker = *(*opened)->broker;
    const auto listed = co_await broker.queues();
    const bool canList = bool(broker.info().capabilities.can(Ability::ListQueues));
    if (!listed && (canList || context->isInterrupted()))
        co_return std::unexpected(out.fail(listed.error()));
    const auto name = broker.canonicalName(typed);
    if (!name)
        co_return std::unexpected(out.fail(name.error()));
    const auto queues = listed.value_or(std::vector<Queue>());
    if (!std::ranges::contains(queues, *name, &Queue::name)) {
        if (canList || name->isEmpty() || name->contains(u'\n'))
            co_return std::unexpected(out.fail(ExitCode::NotFound, u"The broker has no queue \"%1\"."_s.arg(*name),
                                               {.code = codeName(ErrorCode::NoQueue)}));
        out.warn(u"queue-not-checked"_s, u"Could not check that queue \"%1\" exists."_s.arg(*name));
    }
    const QStringList meant = retrytime::queuesMeantBy(*name, queues, broker.liveQueues());
    if (meant.size() == 1)
        co_return meant.constFirst();
    const QString choices = meant.isEmpty() ? QString() : u": %1"_s.arg(meant.join(u" or "_s));
    co_return std::unexpected(out.failUsage(
        u"\"%1\" holds failed messages. Name the queue that they are redriven to%2."_s.arg(*name, choices)));
}

void printRetryTime(CommandOutput &out, const QString &queue, const RetryTimes &times)
{
    const auto seconds = retryTimeMsOf(times, queue).transform([](qint64 ms) { return ms / 1000; });
    out.result(u"Retry time of %1: %2"_s.arg(
                   queue, seconds ? retrytime::toText(std::chrono::seconds(*seconds)) : u"default"_s),
               JsonRecord().text("queue", queue).number("retryTimeSeconds", seconds).take());
}

} // namespace

std::vector<CommandOption> forOneCall()
{
    return {{u"retry-time"_s, u"DURATION"_s,
             u"How long a consumer can take to give up on a message. For this call, it replaces the saved or assumed "
             "time of every queue."_s,
             false, retryTimeProblem}};
}

std::vector<CommandOption> forMark()
{
    return {{u"retry-time"_s, u"DURATION"_s,
             u"Save how long the queue's consumers can take to give up on a message; \"default\" clears it."_s, false,
             savedRetryTimeProblem},
            {u"show-retry-time"_s, {}, u"Print the saved retry time."_s}};
}

QCoro::Task<ExitCode> mark(CommandContext *context, ConnectionProfile profile)
{
    const CommandArguments &arguments = context->arguments();
    RetryTimes times = retryTimes(profile.options);
    QString queue = arguments.words.value(0);
    // A stored name needs no connection: its queue may no longer exist.
    if (!times.contains(queue) && queue != retrytime::otherQueues) {
        const auto found = co_await findConsumedQueue(context, profile, queue);
        if (!found)
            co_return found.error();
        queue = *found;
    }
    if (arguments.has(u"retry-time"_s)) {
        const auto saved = context->changeOptions(profile.id, [&](auto &options) {
            retrytime::set(options, queue, retrytime::parse(arguments.value(u"retry-time"_s)));
            times = retryTimes(options);
        });
        if (!saved)
            co_return context->out().fail(saved.error());
    }
    printRetryTime(context->out(), queue, times);
    co_return ExitCode::Done;
}

} // namespace dlo::retrytimeoptions
