// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/paceoptions.h"
#include "base/core/typedtime.h"
#include "base/core/typedvalue.h"

using namespace Qt::StringLiterals;

namespace dlo::paceoptions {

namespace {

//! The value of an option as a number from \a least to \a most; nothing when it is not given.
std::expected<std::optional<double>, QString> number(const CommandArguments &arguments, const QString &option,
                                                     double least, double most, bool whole)
{
    if (!arguments.has(option))
        return std::nullopt;
    const QString text = arguments.value(option);
    // Not count() first: a script that says "5.000" has always meant 5.
    const auto grouped = whole ? typedvalue::count(text) : std::nullopt;
    const double value = typedvalue::number(text).value_or(double(grouped.value_or(-1)));
    if (value < least || value > most || (whole && value != double(qint64(value))))
        return std::unexpected(u"--%1 must be a number from %2 to %3."_s.arg(option, QString::number(least),
                                                                             QString::number(most, 'f', 0)));
    return value;
}

std::expected<void, QString> applyPacing(const CommandArguments &arguments, RunOptions &pace, bool hasNoLimit)
{
    const bool wantsPacing = arguments.has(u"paced"_s) || arguments.has(u"retry-for"_s);
    if (arguments.has(u"unpaced"_s) || hasNoLimit) {
        pace.isPaced = false;
        pace.retryFor.reset();
        if (wantsPacing)
            return std::unexpected(
                u"--paced and --retry-for cannot be combined with --unpaced or --failure-limit 0."_s);
    }
    if (arguments.has(u"retry-for"_s)) {
        pace.retryFor = typedvalue::duration(arguments.value(u"retry-for"_s), std::chrono::seconds(1));
        if (!pace.retryFor || pace.retryFor < std::chrono::seconds(1) || pace.retryFor > RunOptions::longestRetry)
            return std::unexpected(u"--retry-for must be seconds or a duration such as 30m or 4h, up to 7 days."_s);
    }
    pace.isPaced = pace.isPaced || wantsPacing;
    if (wantsPacing && !pace.failureLimit)
        pace.failureLimit = FailureLimit();
    return {};
}

} // namespace

std::vector<CommandOption> options()
{
    return {
        {u"rate"_s, u"N"_s, u"Rate limit in messages per second; 0 for no limit, the default."_s},
        {u"at-once"_s, u"N"_s, u"Concurrency: requests in flight, 1 to 64. By default it follows the response time."_s},
        {u"attempts"_s, u"N"_s,
         u"Maximum attempts per message (default: 3). Only failures known to have had no effect "
         "are retried."_s},
        {u"keep-order"_s,
         {},
         u"Send each partition's messages in order, oldest first. The default "
         "wherever the destination keeps an order."_s},
        {u"any-order"_s, {}, u"Send a partition's messages concurrently. FIFO groups stay in order."_s},
        {u"stop-partition"_s, {}, u"Stop a partition at its first unsent message. The default for FIFO groups."_s},
        {u"failure-limit"_s, u"PERCENT"_s,
         u"Stop if more than this share (default: 20) of the last 20 sends fail or, with pacing, "
         "of a step come back; 0 for no limit and no pacing."_s},
        {u"paced"_s,
         {},
         u"Send growing steps, and slow down or stop if too many messages fail again. The default "
         "above 20 messages, except for deletes."_s},
        {u"unpaced"_s, {}, u"Send everything without waiting for the consumer."_s},
        {u"retry-for"_s, u"DURATION"_s,
         u"If a paced run stops, try one message at growing intervals for so long (up to 7 days), "
         "and continue when it succeeds."_s},
        {u"canary"_s, u"N"_s, u"Send N messages first, wait, and stop if any of them fails again; 0 for no canary."_s},
        {u"canary-wait"_s, u"DURATION"_s,
         u"Time to wait after the canary: seconds, or with units such as 5m or 1h30m (default: 60)."_s}};
}

std::expected<RunOptions, QString> apply(const CommandArguments &arguments, RunOptions pace)
{
    const auto rate = number(arguments, u"rate"_s, 0, 1'000'000, false);
    const auto atOnce = number(arguments, u"at-once"_s, 1, RunOptions::mostConcurrency, true);
    const auto attempts = number(arguments, u"attempts"_s, 1, 1'000, true);
    const auto limit = number(arguments, u"failure-limit"_s, 0, 100, false);
    const auto canary = number(arguments, u"canary"_s, 0, 1'000'000, true);
    for (const auto *each : {&rate, &atOnce, &attempts, &limit, &canary}) {
        if (!*each)
            return std::unexpected(each->error());
    }
    if (*rate)
        pace.perSecond = **rate > 0 ? *rate : std::nullopt;
    if (*atOnce) {
        pace.concurrency = int(**atOnce);
        pace.isAutomatic = false;
    }
    if (*attempts)
        pace.attempts = int(**attempts);
    pace.stopPartition = pace.stopPartition || arguments.has(u"stop-partition"_s);
    if (arguments.has(u"any-order"_s)) {
        if (arguments.has(u"keep-order"_s) || arguments.has(u"stop-partition"_s))
            return std::unexpected(u"--any-order cannot be combined with --keep-order or --stop-partition."_s);
        pace.keepOrder = false;
    }
    // Of a partition that goes all at once nothing can be held back.
    pace.keepOrder = pace.keepOrder || arguments.has(u"keep-order"_s) || pace.stopPartition;
    if (*limit)
        pace.failureLimit = **limit > 0 ? std::optional(FailureLimit{.share = **limit / 100}) : std::nullopt;
    if (const auto applied = applyPacing(arguments, pace, *limit == 0.0); !applied)
        return std::unexpected(applied.error());
    if (*canary)
        pace.canary = **canary > 0 ? std::optional(Canary{.letters = int(**canary)}) : std::nullopt;
    if (!arguments.has(u"canary-wait"_s))
        return pace;
    const auto wait = typedvalue::duration(arguments.value(u"canary-wait"_s), std::chrono::seconds(1));
    if (!wait || *wait > std::chrono::days(1))
        return std::unexpected(u"--canary-wait must be seconds or a duration such as 5m, up to 24h."_s);
    if (!pace.canary)
        return std::unexpected(u"--canary-wait requires --canary."_s);
    pace.canary->wait = *wait;
    return pace;
}

} // namespace dlo::paceoptions
