// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/draft/planoptions.h"

#include "command/changefile.h"
#include "command/commandfiles.h"
#include "command/draft/headeroptions.h"
#include "command/fixescommand.h"
#include "command/letterfilter.h"
#include "command/overrideoptions.h"
#include "command/paceoptions.h"
#include "command/queuecheck.h"
#include "command/valueoptions.h"
#include "base/core/typedvalue.h"

#include <array>

using namespace Qt::StringLiterals;

namespace dlo::planoptions {

namespace {

struct ActionName
{
    QLatin1StringView name;
    std::optional<RedriveAction> action;
};
constexpr std::array actionNames{ActionName{"redrive"_L1, std::nullopt},
                                 ActionName{"replay"_L1, RedriveAction::Replay},
                                 ActionName{"republish"_L1, RedriveAction::Republish},
                                 ActionName{"delete"_L1, RedriveAction::Remove},
                                 ActionName{"discard"_L1, RedriveAction::Remove},
                                 ActionName{"remove"_L1, RedriveAction::Remove},
                                 ActionName{"push"_L1, RedriveAction::Push}};
constexpr std::array changeOptions{"change"_L1, "json-patch"_L1,    "merge-patch"_L1,  "fix"_L1,
                                   "lookup"_L1, "edited-export"_L1, "suggested-fix"_L1};

std::expected<Change, ExitCode> readChange(CommandContext &context, Request &request)
{
    QString given;
    for (const auto option : changeOptions) {
        if (!context.arguments().has(option))
            continue;
        if (!given.isEmpty())
            return std::unexpected(context.out().failUsage(u"--%1 and --%2 cannot be combined."_s.arg(given, option)));
        given = option;
    }
    if (const ExitCode checked = checkValueOptions(context); checked != ExitCode::Done)
        return std::unexpected(checked);
    if (given == "edited-export"_L1 || given == "suggested-fix"_L1) {
        const QString other
            = context.arguments().has(u"convert"_s) ? u"convert"_s : headeroptions::firstGiven(context.arguments());
        if (!other.isEmpty())
            return std::unexpected(context.out().failUsage(u"--%1 and --%2 cannot be combined."_s.arg(given, other)));
        return *Change::of({.steps = {step::Payloads()}}); // filled in once the messages are read
    }
    if (given.isEmpty())
        return Change();
    if (given == "lookup"_L1)
        return readLookup(context);
    if (given != "fix"_L1)
        return readChangeFile(context, given);
    return savedFixNamed(context, context.arguments().value(given)).transform([&request](const SavedFix &fix) {
        request.savedFix = fix;
        return fix.change;
    });
}

//! Empty if the options fit together.
QString conflictIn(const CommandArguments &arguments, const PlanChoices &choices)
{
    const RedriveAction action = choices.action.value_or(RedriveAction::Republish);
    const Destination to = choices.to.value_or(Destination());
    if (action != RedriveAction::Republish && action != RedriveAction::Push && choices.change != Change())
        return u"A %1 change requires --action republish or push."_s.arg(
            choices.change.changesPayloads() ? "payload"_L1 : "header"_L1);
    if (arguments.has(u"only-repaired"_s) && choices.change.isNone())
        return u"--only-repaired requires a payload change."_s;
    if (arguments.has(u"keep-original"_s) && arguments.has(u"delete-original"_s))
        return u"--keep-original and --delete-original cannot be combined."_s;
    if (choices.keepsOriginals && action != RedriveAction::Republish)
        return u"--%1-original requires --action republish."_s.arg(*choices.keepsOriginals ? "keep"_L1 : "delete"_L1);
    if (to.queue.isEmpty() && !to.partition.isEmpty())
        return u"--to-partition requires --to-queue."_s;
    if (choices.to && action == RedriveAction::Remove)
        return u"--to-queue cannot be combined with --action %1."_s.arg(arguments.value(u"action"_s));
    return {};
}

} // namespace

std::vector<CommandOption> ofNewPlan()
{
    QStringList actions;
    for (const ActionName &each : actionNames)
        actions += each.name;
    const std::vector<CommandOption> first{
        {.name = u"action"_s,
         .value = u"ACTION"_s,
         .meaning = u"replay, republish, delete (or discard, remove) or push. redrive, the default, replays "
                    "if the broker can and nothing is changed, unless a message has a retry count to reset "
                    "or an envelope that your key opens."_s,
         .choices = actions},
        {u"id"_s, u"ID"_s, u"Only messages with this ID, transaction ID, message ID or unique name (see `show`)."_s,
         true},
        {u"limit"_s, u"N"_s, u"Only N of the selected messages: the oldest, or on SQS the first to be received."_s,
         false, checkCount}};
    const std::vector<CommandOption> others{
        {u"fix"_s, u"NAME"_s, u"Apply the remembered or saved fix with this name to the messages that it fits."_s},
        {u"json-patch"_s, u"FILE"_s, u"Apply a JSON Patch to each payload."_s},
        {u"merge-patch"_s, u"FILE"_s, u"Apply a JSON Merge Patch to each payload."_s},
        {u"to-queue"_s, u"QUEUE"_s, u"Send to this queue."_s},
        {u"reason"_s, u"TEXT"_s, u"Reason for the journal and the handled mark. Required for delete."_s},
        {u"change"_s, u"FILE"_s, u"Apply a change in the plan file's format."_s},
        {u"edited-export"_s, u"FILE"_s, u"Take the payloads and headers from an export that you have edited."_s},
        {u"only-repaired"_s,
         {},
         u"Leave out messages that the change does not fit, or that would still break the rule. "
         "The valid rest of a failed batch is sent unchanged."_s},
        {u"passed-by"_s, u"GROUP"_s,
         u"Only records that this consumer group of the dead-letter topic has passed. It may only have logged them."_s},
        {u"to-partition"_s, u"NAME"_s,
         u"With --to-queue, send to this partition. Where partitions are numbered, \"key\" lets each key choose."_s},
        {u"keep-original"_s,
         {},
         u"With republish, keep the dead letter. The default on Queen 0.15, and without the "
         "permission to delete."_s},
        {u"delete-original"_s,
         {},
         u"With republish, delete the dead letter even where that deletes the stored message too. "
         "It allows live-message."_s},
        {u"name"_s, u"TEXT"_s, u"Name of the plan."_s},
        {u"decrypted"_s, {}, u"Include decrypted payloads, and values from them."_s}};
    const std::vector<CommandOption> filters = LetterFilter::options();
    return std::vector{filters.front()} + first + others + valueOptions() + headeroptions::options()
        + std::vector(filters.begin() + 1, filters.end()) + queryOptions();
}

std::vector<CommandOption> ofRun()
{
    return overrideoptions::ofRun() + paceoptions::options()
        + std::vector<CommandOption>{
            {u"all-copies"_s,
             {},
             u"Send a message once for each consumer group in which it failed. Every consumer group "
             "receives every copy. It allows original-and-copy."_s},
            {u"to-exchange"_s, u"NAME"_s,
             u"Publish through this exchange, with the original routing key. With amq.default, the destination queue gets the copy whatever the key."_s},
            {.name = u"routing-key"_s,
             .value = u"KEY"_s,
             .meaning = u"Publish with this routing key, through --to-exchange or else amq.default."_s,
             .mayStartWithSlash = true},
            {u"keep-retry-state"_s, {}, u"Do not reset a framework's retry count in the payload."_s},
            {u"plain-text"_s, {}, u"Send what your keys or codec decrypt without encrypting it again."_s}};
}

ExitCode readRunOptions(CommandContext &context, PlanChoices &choices)
{
    const CommandArguments &arguments = context.arguments();
    if (const auto pace = paceoptions::apply(arguments, choices.pace.value_or(RunOptions())); !pace)
        return context.out().failUsage(pace.error());
    choices.overrides.add(overrideoptions::read(arguments));
    choices.sendsAllCopies = arguments.has(u"all-copies"_s);
    CopyOptions &copy = choices.copy;
    if (arguments.has(u"to-exchange"_s))
        copy.route.exchange = arguments.value(u"to-exchange"_s);
    if (arguments.has(u"routing-key"_s))
        copy.route.routingKey = arguments.value(u"routing-key"_s);
    copy.keepsRetryState |= arguments.has(u"keep-retry-state"_s);
    copy.sendsPlainText |= arguments.has(u"plain-text"_s);
    return ExitCode::Done;
}

std::expected<Request, ExitCode> read(CommandContext &context)
{
    const CommandArguments &arguments = context.arguments();
    const auto usage = [&context](const QString &text) { return std::unexpected(context.out().failUsage(text)); };
    Request request;
    PlanChoices &choices = request.choices;
    if (arguments.has(u"action"_s)) {
        const auto named = std::ranges::find(actionNames, arguments.value(u"action"_s), &ActionName::name);
        if (named == actionNames.end())
            return usage(u"--action must be redrive, replay, republish, delete or push."_s);
        choices.action = named->action;
    }
    choices.reason = arguments.value(u"reason"_s);
    if (choices.action == RedriveAction::Remove && choices.reason.trimmed().isEmpty())
        return usage(u"--action %1 requires --reason."_s.arg(arguments.value(u"action"_s)));
    const auto change = readChange(context, request)
                            .and_then(std::bind_front(withConversions, std::ref(context)))
                            .and_then(std::bind_front(headeroptions::appendedTo, std::ref(context)));
    if (!change)
        return std::unexpected(change.error());
    choices.change = *change;
    choices.changeSource = PlanChoices::ChangeSource::File;
    choices.onlyRepaired = request.savedFix || arguments.has(u"only-repaired"_s) || arguments.has(u"suggested-fix"_s);
    choices.cause = request.savedFix.transform([](const SavedFix &fix) { return fix.cause; });
    choices.limit = typedvalue::count(arguments.value(u"limit"_s));
    choices.name = request.savedFix && !arguments.has(u"name"_s) ? request.savedFix->name : arguments.value(u"name"_s);
    if (arguments.has(u"keep-original"_s) || arguments.has(u"delete-original"_s))
        choices.keepsOriginals = arguments.has(u"keep-original"_s);
    if (const Destination to{arguments.value(u"to-queue"_s), arguments.value(u"to-partition"_s)}; to != Destination())
        choices.to = to;
    if (const QString conflict = conflictIn(arguments, choices); !conflict.isEmpty())
        return usage(conflict);
    if (const ExitCode read = readRunOptions(context, choices); read != ExitCode::Done)
        return std::unexpected(read);
    if (arguments.has(u"edited-export"_s)) {
        const QString file = arguments.value(u"edited-export"_s);
        if (const auto claimed = commandfiles::claim(context, file); !claimed)
            return std::unexpected(claimed.error());
        auto edited = EditedExport::read(file, userfile::Source::Any);
        if (!edited)
            return std::unexpected(commandfiles::fail(context, edited.error()));
        request.edited = *std::move(edited);
    }
    return request;
}

ExitCode checkFor(CommandContext &context, const PlanChoices &choices, const Capabilities &can)
{
    const RedriveAction action = choices.actionOn(can);
    if (choices.copy != CopyOptions{.mapping = choices.copy.mapping} && action != RedriveAction::Republish
        && action != RedriveAction::Push)
        return context.out().failUsage(
            u"--to-exchange, --routing-key, --plain-text and --keep-retry-state require the action republish or push."_s);
    if (choices.change.changesHeaders() && !can.headers.carried)
        return context.out().failUsage(u"This broker cannot publish headers, so a fix cannot change them."_s);
    if (choices.copy.route != RouteChoice() && !can.hasExchanges)
        return context.out().failUsage(u"This broker has no exchanges or routing keys."_s);
    return ExitCode::Done;
}

} // namespace dlo::planoptions
