// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/letterstream.h"
#include "command/namelookup.h"
#include "command/queuecheck.h"
#include "redrive/reopening.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QCoro::Task<std::expected<std::vector<LetterKey>, ExitCode>> lettersToReopen(CommandContext *context, Broker *broker)
{
    const QStringList given = context->arguments().values(u"id"_s);
    const QSet<QString> ids(given.begin(), given.end());
    QSet<QString> missing = ids;
    LetterQuery query = queryOf(context->arguments(), broker->clock());
    query.range.states = ids.isEmpty() ? StateFilter::Handled : StateFilter::All;
    LetterStream stream(*context, *broker, query, ReadAhead::Allowed);
    std::vector<LetterKey> keys;
    NameLookup names(broker, given);
    while (true) {
        const auto page = co_await stream.next();
        if (!page)
            co_return std::unexpected(context->out().fail(page.error()));
        if (page->empty())
            break;
        if (!missing.isEmpty())
            co_await names.add(LetterEntry::ofAll(*page));
        for (const DeadLetter &letter : *page) {
            const bool hasMessageId = !letter.messageId.isEmpty() && ids.contains(letter.messageId);
            if (!ids.isEmpty() && !ids.contains(letter.rowId) && !hasMessageId)
                continue;
            missing.remove(letter.rowId);
            if (hasMessageId)
                missing.remove(letter.messageId);
            keys.push_back(letter.key());
        }
    }
    const QString queue = context->arguments().words.constFirst();
    for (const QString &id : std::as_const(missing)) {
        const auto named = co_await names.unique(&context->out(), id);
        if (!named)
            co_return std::unexpected(named.error());
        if (named->empty())
            co_return std::unexpected(context->out().fail(
                ExitCode::NotFound, u"Queue \"%1\" has no dead letter with ID or name \"%2\"."_s.arg(queue, id),
                {.code = u"no-letter"_s}));
        for (const LetterEntry &entry : *named) {
            if (!std::ranges::contains(keys, entry.key()))
                keys.push_back(entry.key());
        }
    }
    if (keys.empty()) {
        if (const auto known = co_await checkQueue(context, broker, queue); known != ExitCode::Done)
            co_return std::unexpected(known);
    }
    co_return keys;
}

ExitCode reportReopened(CommandOutput &out, const ReopenReport &report)
{
    JsonRecord json;
    json.number("reopened", report.reopened);
    QStringList parts{u"Reopened "_s + counted(report.reopened, u"message", u"messages")};
    const auto add = [&](QByteArrayView name, qint64 count, const QString &words) {
        json.number(name, count);
        if (count > 0)
            parts.append(QString::number(count) + u' ' + words);
    };
    add("alreadyOpen", report.alreadyOpen, u"already open"_s);
    add("gone", report.gone, u"no longer in the DLQ"_s);
    add("failed", report.failed, u"failed"_s);
    add("unknown", report.unknown, u"unknown"_s);
    add("notStarted", report.notStarted, u"not started"_s);
    out.result(parts.join(u", "_s) + u'.', json.takeAs("reopen"));
    if (!report.error)
        return report.isComplete() ? ExitCode::Done : ExitCode::Incomplete;
    const ExitCode code = out.fail(*report.error);
    return report.unknown > 0 ? ExitCode::Unknown : code;
}

} // namespace

CommandPage reopenPage()
{
    return {
        .name = u"reopen"_s,
        .arguments = u"QUEUE"_s,
        .least = 1,
        .most = 1,
        .summary = u"Make redriven or discarded messages open again."_s,
        .examples = {u"orders.DLT --id ORD-1005"_s},
        .description
        = u"For a broker that marks messages instead of deleting them. Name the messages with --id, or pass --all. "
          "Copies that were already sent stay where they are, so another redrive creates duplicates.\n\n"
          "Read-only connections never reopen. A production connection requires --unlock with its exact name.\n\n"
          "JSON: {\"reopen\":{reopened, alreadyOpen, gone, failed, unknown, notStarted}} on standard output.\n\n"
          "Exit code 6 means that some messages were not reopened, and 7 that an outcome is unknown. The command "
          "is safe to repeat."_s,
        .options
        = std::vector<CommandOption>{{u"id"_s, u"ID"_s, u"The message with this ID, message ID or unique name."_s,
                                      true},
                                     {u"all"_s, {}, u"All handled messages, within --since and --until if given."_s},
                                     unlockOption()}
            + timeOptions() + connectionOptions()};
}

QCoro::Task<ExitCode> runReopen(CommandContext *context)
{
    CommandOutput &out = context->out();
    if (context->arguments().has(u"id"_s) == context->arguments().has(u"all"_s))
        co_return out.failUsage(u"reopen requires either --id or --all."_s);
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    const CommandConnection &connection = **opened;
    Broker *broker = connection.broker.get();
    if (!broker->reopener())
        co_return refuse(*context, {Reason::NotOfThisBroker});
    if (connection.lock)
        co_return out.fail(ExitCode::Refused, *connection.lock, {.code = u"read-only"_s});
    if (const auto may = mayList(*context, connection); may != ExitCode::Done)
        co_return may;
    const auto keys = co_await lettersToReopen(context, broker);
    if (!keys)
        co_return keys.error();
    const auto keyAt = [&keys](size_t at) { return (*keys)[at]; };
    const auto proceed = [context](size_t) { return !context->isInterrupted(); };
    context->setSending(true);
    const ReopenReport report = co_await reopenLetters(broker, keys->size(), keyAt, proceed);
    context->setSending(false);
    co_return reportReopened(out, report);
}

} // namespace dlo
