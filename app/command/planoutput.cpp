// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/planoutput.h"

#include "base/core/job.h"
#include "command/counted.h"
#include "command/draft/draftcompletion.h"
#include "command/planopening.h"
#include "command/progressline.h"
#include "command/stoponinterrupt.h"
#include "messages/exchange/letterswriter.h"
#include "views/common/text/planfiletexts.h"
#include "base/core/errorcode.h"
#include "command/standardoutput.h"
#include "base/platform/console.h"

#include <QFile>

#include <cerrno>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

ExitCode failPlanWrite(CommandOutput &out, const QString &file, const PlanWritten &written)
{
    const Error &error = *written.error;
    if (error.code == ErrorCode::FileExists)
        return out.fail(ExitCode::Output, u"\"%1\" already exists. Use --overwrite to replace it."_s.arg(file), error);
    if (file == "-"_L1 && error.serverText == platform::errnoText(EPIPE))
        return ExitCode::Output; // the reader has gone, and gives its own reason
    const QString name = file == "-"_L1 ? u"standard output"_s : u'"' + file + u'"';
    const QString why = error.code == ErrorCode::ChangeDecrypted
        ? u"the change contains decrypted values; use --decrypted to write them."_s
        : error.serverText.isEmpty() ? planfiletexts::ofWritten(written).what
                                     : QString(error.serverText + u'.');
    return out.fail(ExitCode::Output, u"Cannot write to %1: %2"_s.arg(name, why), error);
}

PlanWritten writeAnywhere(const PlanWriting &writing, const std::stop_token &stop, std::atomic<qint64> *done)
{
    if (writing.file != "-"_L1)
        return writePlan(writing, stop, done);
    StandardOutput device;
    return streamPlan(device, writing, stop, done);
}

} // namespace

ExitCode mayWritePlan(CommandOutput &out, const QString &file)
{
    if (file == "-"_L1 && platform::isTerminal(platform::standardOutput))
        return out.failUsage(u"A plan cannot be written to a terminal. Redirect the output to a file or pipe."_s);
    return ExitCode::Done;
}

QCoro::Task<std::expected<PlanWritten, ExitCode>> writePlanFile(CommandContext *context, const Broker *broker,
                                                                SavedPlan plan, QString file)
{
    CommandOutput &out = context->out();
    if (const auto may = mayWritePlan(out, file); may != ExitCode::Done)
        co_return std::unexpected(may);
    if (file == "-"_L1)
        out.handOverOutput();
    const auto done = std::make_shared<std::atomic<qint64>>(0);
    ProgressLine line(out);
    line.follow(
        [done, all = plan.letters.size()] { return u"Writing the plan: %1 of %2"_s.arg(done->load()).arg(all); });
    PlanWriting writing{.file = file,
                        .replace = context->arguments().has(u"overwrite"_s),
                        .decrypted = context->arguments().has(u"decrypted"_s),
                        .plan = std::move(plan),
                        .decoder = MessageDecoder::of(broker)};
    const PlanWritten written = co_await onWorker([writing = std::move(writing), stop = stopOnInterrupt(context),
                                                   done] { return writeAnywhere(writing, stop, done.get()); });
    if (written.error)
        co_return std::unexpected(failPlanWrite(out, file, written));
    co_return written;
}

JsonRecord planSummary(const QString &file, const PlanWritten &written)
{
    JsonRecord json;
    json.text("file", file)
        .number("letters", written.letters)
        .number("bytes", written.bytes)
        .number("payloadsLeftOut", written.leftOut);
    return json;
}

void tellPlanWritten(CommandOutput &out, const QString &file, const QString &messages, JsonRecord summary)
{
    const QByteArray json = summary.takeAs("plan");
    if (file == "-"_L1)
        out.note(u"Wrote a plan of %1 to standard output."_s.arg(messages), json);
    else if (out.isJson())
        out.record(json);
    else
        out.note(u"Wrote %1 to plan \"%2\". Use `redrive` to check and run it."_s.arg(messages, file));
}

std::vector<CommandOption> pushPlanOptions()
{
    return {{u"to-queue"_s, u"QUEUE"_s, u"Send to this queue instead of each message's source queue."_s},
            {u"to-partition"_s, u"NAME"_s, u"With --to-queue, send to this partition."_s},
            {u"overwrite"_s, {}, u"Replace an existing plan file."_s}};
}

QCoro::Task<ExitCode> writePushPlan(CommandContext *context, const CommandConnection *connection, SavedPlan plan,
                                    QString file)
{
    const CommandArguments &arguments = context->arguments();
    CommandOutput &out = context->out();
    const Destination to{.queue = arguments.value(u"to-queue"_s), .partition = arguments.value(u"to-partition"_s)};
    if (to.queue.isEmpty() && !to.partition.isEmpty())
        co_return out.failUsage(u"--to-partition requires --to-queue."_s);
    PlanDraft draft(planConnectionOf(*connection), connection->broker.get(), plan,
                    {.action = RedriveAction::Push,
                     .sendsAllCopies = true, // `redrive` chooses
                     .to = to.queue.isEmpty() ? std::nullopt : std::optional(to)});
    co_await draft.complete(connection->broker.get(), stopOnInterrupt(context));
    plan = draft.plan();
    if (const auto may = mayCarryOut(*context, *connection, plan.head); may != ExitCode::Done)
        co_return may;
    auto writing = writePlanFile(context, connection->broker.get(), std::move(plan), file);
    const auto written = co_await writing;
    if (!written)
        co_return written.error();
    if (written->leftOut > 0)
        out.warn(u"payload-left-out"_s,
                 u"The plan omits %1. The run will refuse those messages."_s.arg(
                     counted(written->leftOut, u"decrypted payload", u"decrypted payloads")));
    tellPlanWritten(out, file, counted(written->letters, u"message", u"messages"), planSummary(file, *written));
    co_return ExitCode::Done;
}

} // namespace dlo
