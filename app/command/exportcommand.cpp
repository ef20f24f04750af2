// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/job.h"
#include "command/command.h"

#include "command/commandfiles.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "messages/exchange/letterexport.h"
#include "messages/exchange/handledcolumns.h"
#include "command/letterfilter.h"
#include "command/lettertext.h"
#include "command/queuecheck.h"
#include "command/readwarnings.h"
#include "base/core/errorcode.h"
#include "command/standardoutput.h"
#include "base/platform/console.h"
#include "base/core/savefile.h"

#include <QCoreApplication>
#include <QDateTime>

#include <cerrno>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isStandardOutput(const QString &file)
{
    return file == "-"_L1;
}

ExitCode exportFailed(CommandContext *context, const QString &file, const QString &why)
{
    if (isStandardOutput(file) && why == platform::errnoText(EPIPE))
        return ExitCode::Output; // nobody reads: there is nobody to tell
    const QString name = isStandardOutput(file) ? u"standard output"_s : u'"' + file + u'"';
    return context->out().fail(ExitCode::Output,
                               why.isEmpty()
                                   ? u"Cannot write to %1. No reason was reported; the disk may be full."_s.arg(name)
                                   : u"Cannot write to %1: %2."_s.arg(name, why),
                               {.code = codeName(ErrorCode::FileNotWritten), .serverText = why});
}

QCoro::Task<ExitCode> exportAll(CommandContext *context, LetterStream *stream, LetterFilter *filter, LetterSink *sink)
{
    const QString file = context->arguments().words.at(1);
    if (const auto begun = sink->begin(); !begun)
        co_return exportFailed(context, file, begun.error().serverText);
    while (true) {
        auto letters = co_await filter->next(stream);
        if (!letters)
            co_return letters.error();
        if (letters->empty())
            break;
        const auto decoded = co_await filter->decoded(&*letters);
        if (!context->arguments().has(u"decrypted"_s)) {
            co_await onWorker([&, decoder = MessageDecoder::of(&stream->broker())] {
                for (DeadLetter &letter : *letters)
                    letter = withoutOmittedValues(std::move(letter), sink->format(), decoder);
            });
        }
        for (const auto &[letter, text] : std::views::zip(*letters, decoded)) {
            if (const auto added = sink->add(letter, text); !added)
                co_return exportFailed(context, file, added.error().serverText);
        }
    }
    filter->report(*stream);
    if (stream->read() == 0) {
        if (const auto known = co_await checkQueue(context, &stream->broker(), context->arguments().words.at(0));
            known != ExitCode::Done)
            co_return known;
    }
    if (const auto ended = sink->end(); !ended)
        co_return exportFailed(context, file, ended.error().serverText);
    co_return ExitCode::Done;
}

ExitCode tellWritten(CommandContext *context, const QString &file, const ExportOutcome &outcome,
                     const LetterStream &stream)
{
    const qint64 unreadable = stream.unreadable();
    context->out().note(u"Exported %1 to %2."_s.arg(counted(outcome.written.letters, u"dead letter", u"dead letters"),
                                                    isStandardOutput(file) ? u"standard output"_s : file),
                        JsonRecord()
                            .text("file", file)
                            .number("letters", outcome.written.letters)
                            .number("payloadsLeftOut", outcome.leftOut)
                            .number("tooLarge", outcome.tooLarge)
                            .number("unreadable", unreadable)
                            .takeAs("exported"));
    if (outcome.leftOut > 0)
        context->out().note(u"Omitted %1. Use --decrypted to include decrypted payloads."_s.arg(
            counted(outcome.leftOut, u"payload", u"payloads")));
    if (outcome.tooLarge > 0)
        context->out().warn(codeName(ErrorCode::LetterTooLarge),
                            u"%1 the line size limit of %2 MiB and could not be exported."_s.arg(
                                counted(outcome.tooLarge, u"message exceeds", u"messages exceed"),
                                QString::number(lettersfile::longestLine >> 20)));
    return warnOfRead(*context, stream) || outcome.tooLarge > 0 ? ExitCode::Incomplete : ExitCode::Done;
}

} // namespace

CommandPage exportPage()
{
    return {.name = u"export"_s,
            .arguments = u"QUEUE FILE"_s,
            .least = 2,
            .most = 2,
            .summary = u"Export a queue's dead letters to a file."_s,
            .examples = {u"orders orders.jsonl"_s, u"orders orders.csv --format csv --since 1d"_s},
            .description
            = u"Use - as FILE for standard output. The file has one JSON object per line and preserves every payload "
              "byte. Its first line names the source, and its last line makes truncation detectable. See "
              "\"File formats\" in the manual.\n\n"
              "--format csv writes a table for spreadsheets instead, without payloads. Control characters are escaped "
              "on a terminal and unchanged in a file.\n\n"
              "The file appears only when it is complete. In a team folder, colleagues can read it, except "
              "with --decrypted. An existing file is "
              "replaced only with --overwrite. Decrypted payloads are omitted unless you pass --decrypted.\n\n"
              "Exit code 6 means that some messages are missing from the file. With --json, a summary is written to "
              "standard error."_s,
            .options = std::vector<CommandOption>{{.name = u"format"_s,
                                                   .value = u"FORMAT"_s,
                                                   .meaning = u"jsonl (default) or csv."_s,
                                                   .choices = {u"jsonl"_s, u"csv"_s}},
                                                  {u"overwrite"_s, {}, u"Replace an existing file."_s},
                                                  {u"decrypted"_s, {}, u"Include decrypted payloads."_s}}
                + LetterFilter::options() + stateOptions() + queryOptions() + connectionOptions()};
}

QCoro::Task<ExitCode> runExport(CommandContext *context)
{
    const QString file = context->arguments().words.at(1);
    const QString format = context->arguments().has(u"format"_s) ? context->arguments().value(u"format"_s) : u"jsonl"_s;
    if (format != "jsonl"_L1 && format != "csv"_L1)
        co_return context->out().failUsage(u"--format must be jsonl or csv."_s);
    LetterFilter filter(*context);
    if (const auto read = filter.readArguments(); read != ExitCode::Done)
        co_return read;
    if (const ExitCode may = isStandardOutput(file) ? ExitCode::Done : commandfiles::checkWritable(*context, file);
        may != ExitCode::Done)
        co_return may;
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    if (const auto may = mayList(*context, **opened); may != ExitCode::Done)
        co_return may;
    LetterStream stream(*context, *(*opened)->broker, queryOf(context->arguments(), (*opened)->broker->clock()),
                        ReadAhead::Allowed);
    const LettersExport what{.format = format == "csv"_L1 ? ExportFormat::Csv : ExportFormat::Letters,
                             .decrypted = context->arguments().has(u"decrypted"_s),
                             .head = {.program = QCoreApplication::applicationVersion(),
                                      .exportedAt = QDateTime::currentMSecsSinceEpoch(),
                                      .source = sourceOf(**opened),
                                      .query = stream.query(),
                                      .filter = filter.line()},
                             .columns = withHandledColumns((*opened)->broker->info().capabilities)};
    if (isStandardOutput(file)) {
        context->out().handOverOutput();
        StandardOutput device;
        LetterSink sink(device, what);
        if (platform::isTerminal(platform::standardOutput))
            sink.setRowFilter(lettertext::csvRowForTerminal);
        const auto written = co_await exportAll(context, &stream, &filter, &sink);
        co_return written == ExitCode::Done ? tellWritten(context, file, sink.outcome(), stream) : written;
    }
    SaveFile device(file, exportAccess(what.decrypted)); // without commit() nothing of it stays
    if (!device.open(QIODevice::WriteOnly))
        co_return exportFailed(context, file, device.errorString());
    LetterSink sink(device, what);
    if (const auto written = co_await exportAll(context, &stream, &filter, &sink); written != ExitCode::Done)
        co_return written;
    if (context->isInterrupted())
        co_return ExitCode::Failed;
    if (!device.commit())
        co_return exportFailed(context, file, writeTrouble(device));
    co_return tellWritten(context, file, sink.outcome(), stream);
}

} // namespace dlo
