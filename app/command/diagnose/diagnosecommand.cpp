// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/job.h"
#include "command/command.h"

#include "command/commandfiles.h"
#include "command/counted.h"
#include "command/diagnose/changeoutput.h"
#include "command/diagnose/diagnosisoutput.h"
#include "command/diagnose/suggestedfixes.h"
#include "command/letterfilter.h"
#include "command/queuecheck.h"
#include "command/readwarnings.h"
#include "command/stoponinterrupt.h"
#include "base/core/typedvalue.h"
#include "triage/sharing/filebroker.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

ExitCode checkDiagnoseArguments(CommandContext &context)
{
    const CommandArguments &arguments = context.arguments();
    if (arguments.words.isEmpty() && !arguments.has(u"from-file"_s))
        return context.out().failUsage(u"Specify a queue, or --from-file."_s);
    if (arguments.value(u"from-file"_s) == userfile::standardInput)
        return context.out().failUsage(u"--from-file needs a file name, because the file is read twice."_s);
    if (arguments.has(u"before"_s) != arguments.has(u"after"_s))
        return context.out().failUsage(u"--before and --after must be used together."_s);
    return changeoutput::checkFile(context);
}

std::expected<std::optional<EditFiles>, ExitCode> readEditFiles(CommandContext &context)
{
    if (!context.arguments().has(u"before"_s))
        return std::nullopt;
    QByteArrayList contents;
    for (const QString &file : {context.arguments().value(u"before"_s), context.arguments().value(u"after"_s)}) {
        if (const auto claimed = commandfiles::claim(context, file); !claimed)
            return std::unexpected(claimed.error());
        const auto bytes
            = userfile::readBytes(file, {.limit = Change::maxEditedPayload, .source = userfile::Source::Any});
        if (!bytes)
            return std::unexpected(commandfiles::fail(context, bytes.error()));
        contents += *bytes;
    }
    return EditFiles(contents[0], contents[1]);
}

QCoro::Task<ExitCode> applyAnswer(CommandContext *context, DiagnosisReport *report)
{
    const auto number = typedvalue::count(context->arguments().value(u"answer"_s));
    if (!number)
        co_return ExitCode::Done;
    const auto asks = [](const DiagnosisReport::Cause &cause) { return cause.offer && cause.offer->question; };
    if (const auto open = std::ranges::count_if(report->causes(), asks); open != 1)
        co_return context->out().failUsage(
            open == 0
                ? u"There is no question to answer."_s
                : u"There are several questions. Select one cause with its --filter, or one consumer group with --group."_s);
    const auto cause = std::ranges::find_if(report->causes(), asks);
    const auto answers = cause->offer->question->answers;
    if (*number > std::ssize(answers))
        co_return context->out().failUsage(u"--answer must be between 1 and %1."_s.arg(answers.size()));
    co_await onWorker([&, cancelled = flagOnInterrupt(context)] {
        report->answer(std::size_t(cause - report->causes().begin()), answers[std::size_t(*number - 1)].change,
                       *cancelled);
    });
    co_return ExitCode::Done;
}

//! True if messages are missing from the diagnosis.
bool warnOfUndiagnosed(CommandContext &context, const LetterStream &stream)
{
    CommandOutput &out = context.out();
    if (const auto *file = qobject_cast<const FileBroker *>(&stream.broker())) {
        const FileSummary &summary = file->summary();
        if (summary.firstProblem)
            out.warn(u"unreadable"_s,
                     u"Skipped %1. %2"_s.arg(counted(summary.ending.problems, u"record", u"records"),
                                             summary.firstProblem->sentence()));
        if (summary.ending.cut)
            out.warn(u"letters-cut"_s, u"The file is truncated, so messages may be missing."_s);
        return summary.firstProblem || summary.ending.cut;
    }
    return warnOfRead(context, stream);
}

QCoro::Task<ExitCode> diagnoseStream(CommandContext *context, LetterStream *stream, LetterFilter *filter,
                                     std::optional<EditFiles> edit)
{
    EntryList letters;
    while (!context->isInterrupted()) {
        auto page = co_await filter->next(stream);
        if (!page)
            co_return page.error();
        if (page->empty())
            break;
        for (LetterEntry &entry : LetterEntry::ofAll(*std::move(page)))
            letters.push_back(std::move(entry));
    }
    filter->report(*stream);
    const bool lacksSome = warnOfUndiagnosed(*context, *stream);
    if (stream->read() == 0 && stream->query().queue) {
        if (const auto known = co_await checkQueue(context, &stream->broker(), *stream->query().queue);
            known != ExitCode::Done)
            co_return known;
    }
    const FixSources sources = co_await knownFixes(context, &stream->broker());
    DiagnosisReport report(letters, sources, std::move(edit));
    co_await onWorker([&report, cancelled = flagOnInterrupt(context)] { report.findOffers(*cancelled); });
    if (context->isInterrupted())
        co_return ExitCode::Failed;
    ExitCode code = co_await applyAnswer(context, &report);
    if (code == ExitCode::Done)
        code = co_await printDiagnosis(context, &report, filter->line());
    if (code == ExitCode::Done)
        code = changeoutput::write(*context, report, filter->line());
    co_return lacksSome &&code == ExitCode::Done ? ExitCode::Incomplete : code;
}

} // namespace

CommandPage diagnosePage()
{
    const std::vector<CommandOption> options{
        {u"from-file"_s, u"FILE"_s, u"Read an incident file, an export or a dump instead of a broker."_s},
        {u"before"_s, u"FILE"_s, u"The payload of one message, or its decoded text."_s},
        {u"after"_s, u"FILE"_s, u"The same after your repair. The fix then comes from this edit."_s},
        {u"answer"_s, u"N"_s, u"Where several fixes fit, take the one with this number."_s, false, checkCount},
        {u"write-change"_s, u"FILE"_s,
         u"Write the fix for `plan --change`, and print that command. Exits with 10 if there is "
         "no fix, or several."_s},
        {u"overwrite"_s, {}, u"Replace an existing file."_s},
        {u"decrypted"_s, {}, u"Print and write values from decrypted payloads."_s}};
    return {
        .name = u"diagnose"_s,
        .arguments = u"[QUEUE]"_s,
        .most = 1,
        .summary = u"Say what is wrong with the payloads, and find a fix."_s,
        .examples = {u"orders"_s, u"orders --before broken.json --after repaired.json"_s},
        .description
        = u"Sends nothing. For each failure cause and consumer group, prints the fault and the fix that the window "
          "would offer: a saved one, one that held before, or a suggestion with its evidence. If there is none, "
          "repair one payload in an editor and pass --before and --after. See \"Healthy messages\" in the manual.\n\n"
          "--answer and --write-change apply to one cause. If there are several, add the --filter that is printed "
          "with it.\n\n"
          "JSON: {rowId, transactionId, queue, group, cause, filter, heading, fields, offset, source, steps, "
          "evidence, noFix, question, changed, repaired, sourceQueue, stillInvalid, title, nextStep, looksValid} per "
          "message. "
          "fields has the JSON Pointers at fault, and "
          "offset is the first bad byte of broken JSON. repaired is the payload after the fix, or null; stillInvalid "
          "has the rule that a payload would break even then. nextStep is redrive, fix-data, await-deploy, "
          "will-fail-again or null. looksValid is true if the payload keeps the rule of its error, as in a failed "
          "batch.\n\n"
          "Exit code 6 means that some messages could not be read."_s,
        .options = options + LetterFilter::options() + stateOptions() + queryOptions() + connectionOptions()};
}

QCoro::Task<ExitCode> runDiagnose(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    if (const auto checked = checkDiagnoseArguments(*context); checked != ExitCode::Done)
        co_return checked;
    LetterFilter filter(*context);
    filter.needCauses();
    if (const auto read = filter.readArguments(); read != ExitCode::Done)
        co_return read;
    const auto edit = readEditFiles(*context);
    if (!edit)
        co_return edit.error();
    const bool isFile = arguments.has(u"from-file"_s);
    auto opening = isFile ? context->openFile(arguments.value(u"from-file"_s)) : context->open();
    const auto opened = co_await opening;
    if (!opened)
        co_return opened.error();
    if (const auto may = isFile ? ExitCode::Done : mayList(*context, **opened); may != ExitCode::Done)
        co_return may;
    LetterQuery query = queryOf(arguments, (*opened)->broker->clock());
    if (arguments.words.isEmpty())
        query.queue.reset();
    if (isFile && !arguments.has(u"state"_s))
        query.range.states = StateFilter::All;
    LetterStream stream(*context, *(*opened)->broker, query, ReadAhead::Allowed);
    co_return co_await diagnoseStream(context, &stream, &filter, *edit);
}

} // namespace dlo
