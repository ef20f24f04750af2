// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/queuecheck.h"

#include "command/commandpage.h"
#include "base/core/typedtime.h"
#include "base/core/typedvalue.h"
#include "messages/exchange/letterline.h"
#include "views/common/text/sentences.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

ExitCode refuse(CommandContext &context, Permission why)
{
    const auto code = why.reason == Reason::CredentialMayNot ? ExitCode::Credential : ExitCode::Refused;
    return context.out().fail(code, sentences::whyNot(why.reason), {.code = u"not-able"_s});
}

ExitCode mayReadRange(CommandContext &context, const CommandConnection &connection)
{
    const ReadRange range = queryOf(context.arguments(), connection.broker->clock()).range;
    if (range.since && range.until && *range.since >= *range.until)
        return context.out().failUsage(u"--since must be earlier than --until."_s);
    if (range.states == StateFilter::Open || connection.broker->info().capabilities.readsRanges)
        return ExitCode::Done;
    return context.out().fail(ExitCode::Refused,
                              u"This broker keeps no handled messages, so --state and reopen are not available."_s,
                              {.code = u"not-able"_s});
}

ExitCode mayList(CommandContext &context, const CommandConnection &connection)
{
    if (const ExitCode may = mayReadRange(context, connection); may != ExitCode::Done)
        return may;
    const Permission able = connection.broker->info().capabilities.can(Ability::ListLetters);
    if (able && connection.broker->info().capabilities.reading == ReadEffect::Received)
        context.out().note(
            u"On this broker, reading a message from a queue hides it briefly and counts as a delivery."_s);
    return able ? ExitCode::Done : refuse(context, able);
}

namespace {

QString pastedNameHint(const QString &name)
{
    return typedvalue::unwrapped(name) == name
        ? QString()
        : u" The name has quotes, white space or invisible characters around or in it."_s;
}

QCoro::Task<> warnOfUnknownGroup(CommandContext *context, Broker *broker, QString queue, QString group)
{
    const QString code = u"unknown-group"_s;
    const Capabilities can = broker->info().capabilities;
    if (!can.lettersHaveGroups()) {
        context->out().warn(
            code,
            can.hasConsumerGroups()
                ? u"No dead letter names the consumer group \"%1\" in its failure data, so --group selects nothing."_s
                      .arg(group)
                : u"There is no consumer group \"%1\": this broker has none."_s.arg(group));
        co_return;
    }
    std::optional<std::vector<ConsumerGroup>> groups;
    if (can.can(Ability::ListGroups)) {
        if (auto read = co_await broker->groups())
            groups = *std::move(read);
    }
    if (!groups) {
        context->out().warn(u"group-not-checked"_s,
                            u"Could not list the consumer groups to check whether \"%1\" exists."_s.arg(group));
        co_return;
    }
    QStringList names;
    for (const ConsumerGroup &each : *groups) {
        if (each.queue == queue && each.name == group)
            co_return;
        if (each.queue == queue)
            names += u'"' + each.name + u'"';
    }
    names.sort();
    const QString known
        = names.isEmpty() ? u"It has no consumer groups."_s : u"Its consumer groups: %1."_s.arg(names.join(u", "_s));
    context->out().warn(
        code, u"Queue \"%1\" has no consumer group \"%2\". %3"_s.arg(queue, group, known) + pastedNameHint(group));
}

} // namespace

QCoro::Task<QString> meantQueue(Broker *broker, QString typed)
{
    const QString bare = typedvalue::unwrapped(typed);
    if (bare == typed || !broker->info().capabilities.can(Ability::ListQueues))
        co_return typed;
    const auto wanted = broker->canonicalName(bare);
    if (!wanted)
        co_return typed;
    QStringList names{*wanted};
    if (const auto exact = broker->canonicalName(typed))
        names += *exact;
    const auto queues = co_await broker->queuesNamed(names);
    if (!queues)
        co_return typed;
    const auto exists = [&queues](const QString &name) { return std::ranges::contains(*queues, name, &Queue::name); };
    co_return exists(names.first()) && (names.size() == 1 || !exists(names.last())) ? bare : typed;
}

QCoro::Task<ExitCode> checkQueue(CommandContext *context, Broker *broker, QString queue)
{
    const auto name = broker->canonicalName(queue);
    if (!name)
        co_return context->out().fail(name.error());
    if (broker->info().capabilities.can(Ability::ListQueues)) {
        const QStringList names{*name};
        const auto queues = co_await broker->queuesNamed(names);
        if (queues && !std::ranges::contains(*queues, *name, &Queue::name))
            co_return context->out().fail(ExitCode::NotFound,
                                          u"The broker has no queue \"%1\"."_s.arg(queue) + pastedNameHint(queue),
                                          {.code = codeName(ErrorCode::NoQueue)});
    }
    if (const QString group = context->arguments().value(u"group"_s); !group.isEmpty())
        co_await warnOfUnknownGroup(context, broker, *name, group);
    co_return ExitCode::Done;
}

namespace {

std::optional<StateFilter> stateFilterOf(const QString &text)
{
    const auto at = QStringList{u"open"_s, u"handled"_s, u"all"_s}.indexOf(text);
    return at < 0 ? std::nullopt : std::optional(StateFilter(at));
}

std::optional<EpochMs> momentOf(const QString &text, const BrokerClock &clock)
{
    const auto at = typedvalue::pastTime(text, QDateTime::currentDateTimeUtc().addMSecs(clock.lead()));
    return at ? std::optional(*at) : std::nullopt;
}

} // namespace

std::vector<CommandOption> stateOptions()
{
    return {
        {.name = u"state"_s,
         .value = u"STATE"_s,
         .meaning
         = u"open, handled or all, on a broker that marks messages instead of deleting them. The default is open, "
           "and all for show."_s,
         .validate = [](const QString &value) { return stateFilterOf(value) ? QString() : u"open, handled or all"_s; },
         .choices = {u"open"_s, u"handled"_s, u"all"_s}}};
}

std::vector<CommandOption> timeOptions()
{
    const auto validate = [](const QString &value) {
        return momentOf(value, {})
            ? QString()
            : u"a time such as 2026-07-01T10:00:00Z (year first; a zone as Z or an offset), or a duration such as 1h30m"_s;
    };
    return {
        {u"since"_s, u"TIME"_s,
         u"Only messages that failed at or after TIME. TIME is a date or time as the program prints it, in UTC unless it has a zone or an offset, epoch milliseconds, or a duration before now: 90s, 1h30m, 2 days."_s,
         false, validate},
        {u"until"_s, u"TIME"_s,
         u"Only messages that failed before TIME. Both leave out messages without a known failure "
         "time, as on SQS."_s,
         false, validate}};
}

std::vector<CommandOption> queryOptions()
{
    return timeOptions()
        + std::vector<CommandOption>{
            {u"group"_s, u"GROUP"_s, u"Only this consumer group."_s},
            {u"read-anyway"_s,
             {},
             u"Read the queue even if it is not known to be a DLQ, if it has other consumers, or if "
             "its own redrive policy or delivery limit counts each read. Reads stop before that "
             "limit. It allows live-queue, so a plan may delete live messages. To read a DLQ without "
             "this option, see the mark command."_s},
            unlockOption()};
}

LetterQuery queryOf(const CommandArguments &arguments, const BrokerClock &clock)
{
    LetterQuery query{.queue = arguments.words.value(0), .whateverItDoes = arguments.has(u"read-anyway"_s)};
    if (arguments.has(u"group"_s))
        query.group = arguments.value(u"group"_s);
    query.range = {.states = stateFilterOf(arguments.value(u"state"_s)).value_or(StateFilter::Open),
                   .since = momentOf(arguments.value(u"since"_s), clock),
                   .until = momentOf(arguments.value(u"until"_s), clock)};
    return query;
}

LettersSource sourceOf(const CommandConnection &connection)
{
    const BrokerInfo &info = connection.broker->info();
    return {.connection = connection.profile.name,
            .address = addressWithoutSecrets(connection.profile.url),
            .product = info.product,
            .generation = info.generation,
            .version = info.version};
}

QCoro::Task<ExitCode> checkUnfinished(CommandContext *context, const CommandConnection *connection, LetterKey all)
{
    const JournalEntry entry = originOf(*connection).stamp({.action = RedriveAction::Purge, .letter = all});
    const std::vector<JournalEntry> entries{entry};
    const auto codes = co_await context->journalForReading().claimRefusals(entries);
    if (!codes)
        co_return context->out().fail(codes.error(), context->journalFile());
    if (codes->first().isEmpty())
        co_return ExitCode::Done;
    co_return context->out().fail(
        ExitCode::Refused,
        u"An action on \"%1\" is in progress or has an unknown outcome. See `journal --unfinished` and `resolve`."_s
            .arg(all.queue),
        {.code = codes->first()});
}

} // namespace dlo
