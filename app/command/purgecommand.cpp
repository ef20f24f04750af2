// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/counted.h"
#include "command/draft/planselection.h"
#include "command/jsonrecord.h"
#include "command/overrideoptions.h"
#include "command/planexecution.h"
#include "command/queuecheck.h"
#include "command/redriverecord.h"
#include "views/common/text/sentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr QLatin1StringView brokerPurge{"broker-purge"};

CommandOption purgeOverrideOption()
{
    CommandOption option = overrideoptions::allow();
    option.meaning += u" With broker-purge, the broker deletes everything, and the trash keeps no copy."_s;
    option.validate
        = [](const QString &code) { return code == brokerPurge ? QString() : overrideoptions::allow().validate(code); };
    option.choices += brokerPurge;
    return option;
}

void writePurge(CommandOutput &out, const Verdict &verdict, const QString &code)
{
    JsonRecord json;
    json.text("queue", verdict.letter.queue)
        .text("group", verdict.letter.group)
        .text("outcome", redriverecord::nameOf(verdict.outcome))
        .text("code", code)
        .number("removed", verdict.rowsRemoved);
    out.record(json.takeAs("purge"));
}

QCoro::Task<ExitCode> purgeAtBroker(CommandContext *context, CommandConnection *connection, LetterKey all,
                                    QString reason)
{
    CommandOutput &out = context->out();
    Redriver redriver(originOf(*connection), context->journal());
    redriver.setBroker(connection->broker.get());
    redriver.setLockCheck([context] { return context->isInterrupted(); });
    context->setSending(true);
    const Verdict verdict = co_await redriver.purge(all.queue, all.group, reason);
    context->setSending(false);
    if (verdict.outcome == Outcome::Done && connection->broker->info().capabilities.purgeSkipsUnacknowledged)
        out.note(u"Messages that a consumer holds unacknowledged stay in the queue."_s);
    const QString what = sentences::ofVerdict(verdict).what;
    if (out.isJson())
        writePurge(out, verdict, codeName(verdict));
    const ExitCode code = redriverecord::exitCodeOfQueueAction(verdict);
    if (code != ExitCode::Done)
        co_return out.fail(code, what, verdict.error.value_or(Error{.code = codeName(verdict)}));
    if (!out.isJson())
        out.line(what);
    co_return code;
}

struct DeletedPart
{
    ExitCode code = ExitCode::Done;
    qint64 removed = 0;
    bool lacksSome = false; //!< the broker did not hand out all messages
};

//! One run that deletes what can be read now.
QCoro::Task<DeletedPart> deleteListed(CommandContext *context, CommandConnection *connection)
{
    PlanSelection selection(*context);
    selection.keepList();
    DeletedPart part{.code = selection.readArguments()};
    if (part.code == ExitCode::Done)
        part.code = co_await selection.read(connection);
    part.lacksSome = selection.lacksSome();
    if (part.code != ExitCode::Done || selection.selected().empty())
        co_return part;
    PlanChoices choices = selection.request().choices;
    choices.action = RedriveAction::Remove;
    const auto draft = co_await selection.draft(connection, PlannedLetters::of(selection.selected()), choices);
    if (!draft)
        co_return DeletedPart{.code = draft.error()};
    qint64 run = 0;
    PlanExecution execution(*context, *connection, PlanExecution::Mode::Run);
    execution.setRecorder([&run](qint64 id) { run = id; });
    connection->listed = std::make_shared<const LoadedList>(selection.list());
    part.code = co_await execution.execute(draft->plan());
    const auto runs = (co_await context->journal().runs()).value_or(std::vector<RunRecord>());
    if (const auto record = std::ranges::find(runs, run, &RunRecord::id); record != runs.end())
        part.removed
            = record->counts.of(RowState::Done) + record->counts.of(RowState::Gone) + record->counts.alsoRemoved;
    co_return part;
}

QCoro::Task<ExitCode> purgeThroughTrash(CommandContext *context, CommandConnection *connection, LetterKey all)
{
    CommandOutput &out = context->out();
    if (const ExitCode unfinished = co_await checkUnfinished(context, connection, all); unfinished != ExitCode::Done)
        co_return unfinished;
    qint64 removed = 0;
    DeletedPart part;
    out.setResultsAside(true);
    do { // A FIFO queue shows the later messages of a group only when the earlier ones are gone.
        part = co_await deleteListed(context, connection);
        removed += part.removed;
    } while (part.code == ExitCode::Done && part.lacksSome && part.removed > 0 && !context->isInterrupted());
    out.setResultsAside(false);
    const ExitCode code = part.code == ExitCode::Done && part.lacksSome ? ExitCode::Incomplete : part.code;
    Verdict verdict{.action = RedriveAction::Purge, .outcome = Outcome::Failed, .letter = all};
    verdict.rowsRemoved = removed;
    if (code == ExitCode::Done)
        verdict.outcome = Outcome::Done;
    else if (code == ExitCode::Refused)
        verdict.outcome = Outcome::Refused;
    else if (code == ExitCode::Unknown)
        verdict.outcome = Outcome::Unknown;
    if (out.isJson())
        writePurge(out, verdict, code == ExitCode::Done ? QString() : u"incomplete"_s);
    else if (code == ExitCode::Done || removed > 0)
        out.line(
            u"Deleted %1 from %2. See `trash`."_s.arg(counted(removed, u"dead letter", u"dead letters"), all.queue));
    if ((code == ExitCode::Incomplete || code == ExitCode::Refused) && !context->isInterrupted()
        && connection->broker->info().capabilities.can(Ability::Purge))
        out.note(u"To have the broker delete the rest without a copy, add --allow broker-purge."_s);
    co_return code;
}

ExitCode checkPurgeAbility(CommandContext &context, const Capabilities &can, bool isAtBroker)
{
    const Permission able = can.can(isAtBroker ? Ability::Purge : Ability::Remove);
    if (able)
        return ExitCode::Done;
    if (isAtBroker && able.reason == Reason::NotDocumented)
        context.out().note(u"The connection option that enables purging is confirmed.purge=yes."_s);
    else if (!isAtBroker && can.can(Ability::Purge))
        context.out().note(u"To have the broker delete them without a copy, add --allow broker-purge."_s);
    return refuse(context, able);
}

} // namespace

CommandPage purgePage()
{
    return {.name = u"purge"_s,
            .arguments = u"QUEUE --reason TEXT --yes"_s,
            .least = 1,
            .most = 1,
            .summary = u"Move all dead letters of a queue to the trash."_s,
            .examples = {u"orders --reason 'load test' --yes"_s},
            .description
            = u"It is a run that deletes every message, so `resume` continues it and `trash --plan` undoes it. What "
              "cannot be read or kept stays in the DLQ, and the exit code is 6, or 5 if all is left out.\n\n"
              "The purge is refused for a queue that is not known to be a DLQ, and while another action on the queue "
              "is unfinished. Read-only connections never purge. A production connection requires --unlock with its "
              "exact name.\n\n"
              "JSON: {\"purge\":{queue, group, outcome, code, removed}} on standard output. removed is null if the "
              "broker purges and does not count.\n\n"
              "Exit code 7 means that the outcome is unknown; use `resolve`."_s,
            .options = std::vector<CommandOption>{{u"reason"_s, u"TEXT"_s, u"Reason for the journal. Required."_s},
                                                  {u"yes"_s, {}, u"Confirm the purge. Required."_s},
                                                  {u"group"_s, u"GROUP"_s, u"Only this consumer group."_s},
                                                  purgeOverrideOption(),
                                                  unlockOption()}
                + connectionOptions()};
}

QCoro::Task<ExitCode> runPurge(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    CommandOutput &out = context->out();
    const QString reason = arguments.value(u"reason"_s).trimmed();
    const QString group = arguments.value(u"group"_s);
    const bool isAtBroker = overrideoptions::read(arguments).allows(brokerPurge);
    if (reason.isEmpty())
        co_return out.failUsage(u"purge requires --reason."_s);
    if (arguments.has(u"group"_s) && group.isEmpty()) // an unset shell variable must not mean all groups
        co_return out.failUsage(u"--group must not be empty."_s);
    if (!arguments.has(u"yes"_s))
        co_return out.failUsage(u"A purge deletes all dead letters of the queue. Confirm it with --yes."_s);
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    CommandConnection *connection = *opened;
    Broker &broker = *connection->broker;
    if (connection->lock)
        co_return out.fail(ExitCode::Refused, *connection->lock, {.code = u"read-only"_s});
    if (const auto able = checkPurgeAbility(*context, broker.info().capabilities, isAtBroker); able != ExitCode::Done)
        co_return able;
    if (!group.isEmpty() && !broker.info().capabilities.hasConsumerGroups())
        co_return out.failUsage(u"This broker has no consumer groups."_s);
    const auto queue = broker.canonicalName(arguments.words.constFirst());
    if (!queue)
        co_return out.fail(queue.error());
    if (const auto known = co_await checkQueue(context, &broker, *queue); known != ExitCode::Done)
        co_return known;
    const auto role = co_await broker.role(*queue);
    if (!role)
        co_return out.fail(role.error());
    if (*role != QueueRole::DeadLetter)
        co_return refuse(*context, {Reason::LiveQueue});
    if (const auto ready = co_await context->journal().ready(); !ready)
        co_return out.fail(ready.error(), context->journalFile());
    const LetterKey all{.queue = *queue, .group = group};
    if (isAtBroker)
        co_return co_await purgeAtBroker(context, connection, all, reason);
    co_return co_await purgeThroughTrash(context, connection, all);
}

} // namespace dlo
