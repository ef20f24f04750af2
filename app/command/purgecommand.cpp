// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/jsonrecord.h"
#include "command/origin.h"
#include "command/queuecheck.h"
#include "command/redriverecord.h"
#include "views/text/sentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

ExitCode reportPurge(CommandOutput &out, const Verdict &verdict)
{
    const QString what = sentences::ofVerdict(verdict).what;
    if (out.isJson()) {
        JsonRecord json;
        json.text("queue", verdict.letter.queue)
            .text("group", verdict.letter.group)
            .text("outcome", redriverecord::nameOf(verdict.outcome))
            .text("code", codeName(verdict))
            .number("removed", verdict.rowsRemoved);
        out.record(JsonRecord().raw("purge", json.take()).take());
    }
    const ExitCode code = redriverecord::exitCodeOfQueueAction(verdict);
    if (code != ExitCode::Done)
        return out.fail(code, what, verdict.error.value_or(Error{.code = codeName(verdict)}));
    if (!out.isJson())
        out.line(what);
    return code;
}

} // namespace

CommandPage purgePage()
{
    return {.name = u"purge"_s,
            .arguments = u"QUEUE --reason TEXT --yes"_s,
            .least = 1,
            .most = 1,
            .summary = u"Permanently delete all dead letters of a queue."_s,
            .examples = {u"orders --reason 'load test' --yes"_s},
            .description
            = u"Uses the broker's own purge, so nothing is kept in the trash. To keep copies, use `export` first, or "
              "`plan --action remove` instead.\n\n"
              "The purge is refused for a queue that is not known to be a DLQ, and while another action on the queue "
              "is unfinished. Read-only connections never purge. A production connection requires --unlock with its "
              "exact name.\n\n"
              "JSON: {\"purge\":{queue, group, outcome, code, removed}} on standard output. removed is null if the "
              "broker does not count.\n\n"
              "Exit code 7 means that the outcome is unknown; use `resolve`."_s,
            .options = std::vector<CommandOption>{{u"reason"_s, u"TEXT"_s, u"Reason for the journal. Required."_s},
                                                  {u"yes"_s, {}, u"Confirm that this cannot be undone. Required."_s},
                                                  {u"group"_s, u"GROUP"_s, u"Only this consumer group."_s},
                                                  unlockOption()}
                + connectionOptions()};
}

QCoro::Task<ExitCode> runPurge(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    CommandOutput &out = context->out();
    const QString reason = arguments.value(u"reason"_s).trimmed();
    const QString group = arguments.value(u"group"_s);
    if (reason.isEmpty())
        co_return out.failUsage(u"purge requires --reason."_s);
    if (arguments.has(u"group"_s) && group.isEmpty()) // an unset shell variable must not mean all groups
        co_return out.failUsage(u"--group must not be empty."_s);
    if (!arguments.has(u"yes"_s))
        co_return out.failUsage(u"A purge cannot be undone and keeps nothing in the trash. Confirm it with --yes."_s);
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    const CommandConnection &connection = **opened;
    Broker &broker = *connection.broker;
    if (connection.lock)
        co_return out.fail(ExitCode::Refused, *connection.lock, {.code = u"read-only"_s});
    if (const Permission able = broker.info().capabilities.can(Ability::Purge); !able) {
        if (broker.info().capabilities.settlement == Settlement::MarkHandled)
            out.note(u"This broker cannot purge. To mark all dead letters as handled, use `plan --action discard`."_s);
        if (able.reason == Reason::NotDocumented)
            out.note(u"The connection option that enables purging is confirmed.purge=yes."_s);
        co_return refuse(*context, able);
    }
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
    Redriver redriver(originOf(connection), context->journal());
    redriver.setBroker(&broker);
    redriver.setLockCheck([context] { return context->isInterrupted(); });
    context->setSending(true);
    const Verdict verdict = co_await redriver.purge(*queue, group, reason);
    context->setSending(false);
    if (verdict.outcome == Outcome::Done && broker.info().capabilities.purgeSkipsUnacknowledged)
        out.note(u"Messages that a consumer holds unacknowledged stay in the queue."_s);
    co_return reportPurge(out, verdict);
}

} // namespace dlo
