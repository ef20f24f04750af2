// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/pluginoutput.h"
#include "command/queuemetrics.h"
#include "command/queuesoutput.h"
#include "base/core/typedtime.h"
#include "triage/notes/decisionstore.h"
#include "command/decidedreading.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

std::optional<std::chrono::milliseconds> checkTimeoutOf(const QString &text)
{
    const auto timeout = typedvalue::duration(text, 1s);
    return timeout && *timeout > 0ms && *timeout <= 24h ? timeout : std::nullopt;
}

//! Reads only the DLQs that have decisions and would not be OK as they are.
QCoro::Task<ExitCode> subtractDecided(CommandContext *context, CommandConnection *connection, DepthCheck check,
                                      std::vector<SurveyedDepth> *depths)
{
    if (const ExitCode loaded = co_await context->syncDecisions(); loaded != ExitCode::Done)
        co_return loaded;
    const DecisionsByQueue decisions = context->decisions().decisions(context->decisionScope(*connection));
    for (SurveyedDepth &each : *depths) {
        if (!each.depth || each.depth == 0 || check.statusOf(each) == CheckStatus::Ok
            || !decisions.contains(each.queue))
            continue;
        if (!mayReadUnattended(*connection))
            co_return context->out().fail(
                ExitCode::Refused,
                u"--ignore-decided has to read \"%1\", which counts as a delivery. Allow that with \"Always read on this connection\" in the window."_s
                    .arg(each.queue),
                {.code = u"needs-consent"_s});
        const LetterQuery query{.queue = each.queue,
                                .group = each.group.isEmpty() ? std::nullopt : std::optional(each.group)};
        const auto reading = co_await readDecided(context, connection, query, Returned::AreUndecided);
        if (!reading)
            co_return reading.error();
        const qint64 unread = reading->isComplete ? 0 : *each.depth - std::ssize(*reading->list.entries);
        each.depth = reading->undecided() + std::max<qint64>(0, unread);
    }
    co_return ExitCode::Done;
}

struct CheckedQueues
{
    CommandConnection *connection = nullptr;
    std::vector<SurveyedDepth> depths = {};
};

//! Errors have been reported when they are returned.
QCoro::Task<std::expected<CheckedQueues, ExitCode>> surveyForCheck(CommandContext *context, DepthCheck check)
{
    CommandOutput &out = context->out();
    const QString group = context->arguments().value(u"group"_s);
    const auto opened = co_await context->open();
    if (!opened)
        co_return std::unexpected(opened.error());
    Broker *broker = (*opened)->broker.get();
    if (!group.isEmpty() && !broker->info().capabilities.lettersHaveGroups())
        co_return std::unexpected(
            out.failUsage(u"Dead letters on this broker belong to no consumer group. Omit --group."_s));
    const auto selection = co_await queuesOfArguments(context, *opened);
    if (!selection)
        co_return std::unexpected(selection.error());
    const bool needsList
        = selection->terms.empty() || std::ranges::any_of(selection->terms, &QueueSelection::Term::isWildcard);
    if (needsList && broker->info().outage() && !broker->info().capabilities.can(Ability::ListQueues))
        co_return std::unexpected(
            out.fail(ExitCode::Broker, u"The queue list is unavailable, so only DLQs given by name can be checked."_s,
                     {.code = u"not-able"_s}));
    auto depths = co_await surveyDepths(broker, *selection, group);
    if (!depths)
        co_return std::unexpected(out.fail(depths.error()));
    if (context->isInterrupted()) // which has been reported
        co_return std::unexpected(pluginoutput::unknownExitCode);
    check.dropHarmless(*depths);
    if (depths->empty() && !group.isEmpty())
        co_return std::unexpected(out.fail(ExitCode::NotFound, u"No queue has a consumer group \"%1\"."_s.arg(group),
                                           {.code = u"unknown-group"_s}));
    if (depths->empty())
        co_return std::unexpected(out.fail(ExitCode::NotFound, u"No DLQ was found."_s, {.code = u"no-dlq"_s}));
    co_return CheckedQueues{*opened, *std::move(depths)};
}

QCoro::Task<ExitCode> checkDepths(CommandContext *context, DepthCheck check)
{
    auto checked = co_await surveyForCheck(context, check);
    if (!checked)
        co_return checked.error();
    std::vector<SurveyedDepth> &depths = checked->depths;
    if (context->arguments().has(u"ignore-decided"_s)) {
        if (const ExitCode code = co_await subtractDecided(context, checked->connection, check, &depths);
            code != ExitCode::Done)
            co_return code;
    }
    context->out().result(pluginoutput::line(check, depths), pluginoutput::record(check, depths));
    co_return ExitCode(check.statusOf(depths));
}

//! Standard output is a valid exposition after any failure, so that it can replace the previous one.
QCoro::Task<ExitCode> writeMetrics(CommandContext *context)
{
    CommandOutput &out = context->out();
    out.setFailureHandler([&out, previous = QString()](const QString &message, const Error &error) mutable {
        if (std::exchange(previous, message) != message)
            out.warn(error.code.text(), message);
        return pluginoutput::unknownExitCode;
    });
    const auto profile = context->chosen();
    std::optional<std::vector<QueueMetrics>> metrics;
    if (profile) {
        const DepthCheck anyMessage{.warning = CheckRange{.end = 0}};
        if (const auto checked = co_await surveyForCheck(context, anyMessage))
            metrics = co_await readQueueMetrics(context, checked->connection, checked->depths);
    }
    out.raw(prometheusoutput::text(profile ? profile->name : context->arguments().value(u"connection"_s), metrics));
    co_return metrics ? ExitCode::Done : pluginoutput::unknownExitCode;
}

} // namespace

CommandPage checkPage()
{
    const auto range = [](const QString &value) {
        return CheckRange::parse(value) ? QString() : u"a whole number such as 100, or a range such as 10:20"_s;
    };
    const auto format = [](const QString &value) {
        return value == u"nagios" || value == u"prometheus" ? QString() : u"nagios or prometheus"_s;
    };
    const auto timeout = [](const QString &value) {
        return checkTimeoutOf(value) ? QString() : u"a duration of up to a day, such as 10 (seconds) or 2m"_s;
    };
    return {
        .name = u"check"_s,
        .arguments = u"[QUEUE …]"_s,
        .most = std::numeric_limits<qsizetype>::max(),
        .summary = u"Check DLQ depth against thresholds, for monitoring."_s,
        .examples = {u"'*.dlq' --warning 10 --critical 100"_s, u"--format prometheus"_s},
        .description
        = u"Checks the named DLQs, or all of them. In QUEUE, * matches any text and ? one character. The "
          "thresholds apply to each DLQ separately, and at least one is required. A threshold of 10 alerts above "
          "10; the ranges of the Monitoring Plugins (10:, ~:10, 10:20, @10:20) work too. "
          "Writes one line with performance data to standard output. Exit codes: 0 OK, 1 WARNING, 2 CRITICAL, 3 "
          "UNKNOWN. Every failure is 3, including invalid usage, a QUEUE that matches no DLQ, a timeout and a "
          "depth that the broker does not report, unless another DLQ is critical.\n\n"
          "JSON: {\"check\":{status, exitCode, code, message, queues}} on standard output, also for a failure. "
          "queues has objects with queue, group, deadLetters, status and code.\n\n"
          "--format prometheus takes no thresholds. It also reads the DLQs, and writes gauges of the open and "
          "undecided messages, the oldest age and the largest causes. "
          "Exit codes: 0, or 3 with dlo_up 0."_s,
        .options
        = std::vector<
              CommandOption>{{u"warning"_s, u"RANGE"_s, u"WARNING above this depth."_s, false, range},
                             {u"critical"_s, u"RANGE"_s, u"CRITICAL above this depth."_s, false, range},
                             {.name = u"format"_s,
                              .value = u"FORMAT"_s,
                              .meaning = u"nagios, the default, or prometheus."_s,
                              .validate = format,
                              .choices = {u"nagios"_s, u"prometheus"_s}},
                             {u"group"_s, u"GROUP"_s, u"Count only this consumer group's dead letters."_s},
                             {u"ignore-decided"_s,
                              {},
                              u"Read each DLQ that is above a threshold, and count only the messages that need a decision."_s},
                             {u"timeout"_s, u"DURATION"_s,
                              u"Give up with UNKNOWN after this time. The default is 30 seconds."_s, false, timeout}}
            + connectionOptions(),
        .isMonitoringPlugin = true};
}

QCoro::Task<ExitCode> runCheck(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    CommandOutput &out = context->out();
    const DepthCheck check{.warning = CheckRange::parse(arguments.value(u"warning"_s)),
                           .critical = CheckRange::parse(arguments.value(u"critical"_s))};
    const bool isPrometheus = arguments.value(u"format"_s) == u"prometheus";
    if (isPrometheus && (check.warning || check.critical || arguments.has(u"ignore-decided"_s) || out.isJson()))
        co_return out.failUsage(
            u"--format prometheus cannot be combined with --warning, --critical, --ignore-decided or --json."_s);
    if (!isPrometheus && !check.warning && !check.critical)
        co_return out.failUsage(u"check requires --warning, --critical or both."_s);
    if (arguments.has(u"group"_s) && arguments.value(u"group"_s).isEmpty())
        co_return out.failUsage(u"--group must not be empty."_s);
    const std::chrono::milliseconds timeout = checkTimeoutOf(arguments.value(u"timeout"_s)).value_or(30s);
    QTimer timer;
    QObject::connect(context, &CommandContext::interrupted, &timer,
                     [&out] { out.fail(ExitCode::Failed, u"The check was interrupted."_s, {.code = u"stopped"_s}); });
    // Queued, because interrupting ends this coroutine, which owns the timer. It repeats for a broker opened later.
    QObject::connect(
        &timer, &QTimer::timeout, context,
        [context, timeout, pending = QPointer(&timer)] {
            if (!pending)
                return;
            pending->start(100ms);
            context->out().fail(ExitCode::Broker, u"Timed out after %1 s."_s.arg(double(timeout.count()) / 1000),
                                {.code = u"timeout"_s});
            context->interrupt();
        },
        Qt::QueuedConnection);
    timer.start(timeout);
    context->leaveStoredFilesAlone();
    auto checking = isPrometheus ? writeMetrics(context) : checkDepths(context, check);
    const ExitCode code = co_await checking;
    co_return code;
}

} // namespace dlo
