// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/job.h"
#include "command/command.h"

#include "command/commandfiles.h"
#include "command/counted.h"
#include "command/jsonrecord.h"
#include "command/planoutput.h"
#include "command/progressline.h"
#include "payload/fields/maskmarker.h"
#include "redrive/plan/importtarget.h"
#include "views/common/text/preflightsentences.h"
#include "command/stoponinterrupt.h"

#include <QLocale>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString importFormatIds()
{
    QStringList ids;
    for (const ImportFormat &format : ImportFormat::all())
        ids.append(format.id());
    return ids.join(", "_L1);
}

void reportImportLines(CommandOutput &out, const ImportRequest &request, const ImportedLetters &imported)
{
    for (const FileFault &fault : imported.rejected)
        out.warn(u"line-rejected"_s, fault.sentence());
    for (const ChangedPayload &changed : imported.changed) {
        const QString message = changed.id.isEmpty() ? u"a message"_s : u"message "_s + changed.id;
        const FileFault where{
            .file = request.file, .line = changed.line, .detail = u"The payload of %1 was changed."_s.arg(message)};
        out.warn(u"payload-changed"_s, where.sentence());
    }
    const qint64 unlisted = imported.ending.problems + imported.changedCount - std::ssize(imported.rejected)
        - std::ssize(imported.changed);
    if (unlisted > 0)
        out.warn(u"lines-not-listed"_s, u"%1 more rejected or changed lines are not listed."_s.arg(unlisted));
    if (imported.masked > 0 && !request.acceptsMasked)
        out.warn(maskmarker::refusalCode,
                 u"Left out %1 with masked text. To send that text to consumers, use --accept-masked."_s.arg(
                     counted(imported.masked, u"message", u"messages")));
    if (imported.repeated > 0)
        out.warn(u"message-repeated"_s,
                 u"Left out %1 of messages that occur earlier in the file."_s.arg(
                     counted(imported.repeated, u"repeat", u"repeats")));
}

//! False if part of the file is missing or was left out, or if it has changes that the user did not accept.
bool reportImport(CommandOutput &out, const ImportRequest &request, const ImportedLetters &imported)
{
    const qint64 letters = std::ssize(imported.plan.letters);
    const QString read = counted(letters, u"message", u"messages");
    JsonRecord json;
    json.text("format", imported.format.id())
        .flag("detected", !request.format)
        .number("letters", letters)
        .number("changed", imported.changedCount)
        .number("rejected", imported.ending.problems)
        .number("repeated", imported.repeated);
    out.note(u"Read %1 as %2 (%3--format %4)."_s.arg(
                 read, imported.format.name(), request.format ? QString() : u"detected: "_s, imported.format.id()),
             json.takeAs("import"));
    for (size_t row = 0; !out.isJson() && row < std::min(imported.plan.letters.size(), PreflightReport::mostSamples);
         ++row) {
        if (const DeadLetter letter = imported.plan.letters[row];
            letter.protection == Protection::Plain && letter.payload.isPresent())
            out.note(u"Sample payload: "_s + sentences::payloadExcerpt(letter.payload.view()));
    }
    reportImportLines(out, request, imported);
    // A dump lacks part of what identifies a message in the journal, such as its queue or its topic ID.
    if (imported.format.kind == ImportFormat::Kind::Dump && letters > 0)
        out.warn(u"duplicates-not-checked"_s,
                 u"The file may contain messages that were already redriven or discarded. This cannot be checked, so "
                 "they would be sent too. The originals stay open in the DLQ, and a later redrive would send them "
                 "again. To redrive from a queue or topic, use `plan` instead."_s);
    else if (imported.format.kind != ImportFormat::Kind::Export && letters > 0)
        out.warn(
            u"duplicates-not-checked"_s,
            u"Plain payloads have no IDs. If you imported this file before and have changed it since, its messages will be sent again."_s);
    const bool isUnconfirmed = !request.acceptsChanges && (imported.ending.changed || imported.changedCount > 0);
    if (!isUnconfirmed && !imported.ending.cut && imported.ending.problems == 0)
        return true;
    const qint64 skipped = imported.ending.problems + (request.acceptsChanges ? 0 : imported.changedCount);
    const QString state = imported.ending.cut ? u"is truncated"_s
        : isUnconfirmed                       ? u"was modified"_s
                                              : u"has invalid lines"_s;
    const QString counts = u"%1: %2 read, %3 skipped."_s.arg(state, read, counted(skipped, u"line", u"lines"));
    out.warn(u"file-incomplete"_s,
             u"The file "_s + counts
                 + (isUnconfirmed ? u" Use --accept-changes to import it as it was edited."_s : QString()));
    return false;
}

} // namespace

CommandPage importPage()
{
    const auto validFormat = [](const QString &id) {
        return ImportFormat::withId(id) ? QString() : QString("one of "_L1 + importFormatIds());
    };
    return {.name = u"import"_s,
            .arguments = u"FILE PLAN"_s,
            .least = 2,
            .most = 2,
            .summary = u"Write a plan that publishes the messages in a file."_s,
            .examples = {u"orders.jsonl import.plan.jsonl --to-queue staging"_s},
            .description
            = u"Sends nothing. FILE is an export file, the output of `list --json` or `show --json`, JSON Lines or a "
              "JSON array of payloads, or the output of `aws sqs receive-message`, RabbitMQ's management `get` or "
              "`kcat -J`. The format is detected and reported. \"-\" is standard input as FILE and standard output as "
              "PLAN. See \"File formats\" in the manual.\n\n"
              "The plan publishes each message to its source queue on the chosen connection and deletes nothing. If "
              "a message names no source, --to-queue is required. Check and run the plan with `redrive`.\n\n"
              "Each rejected line and each changed payload is listed on standard error. If lines were rejected, or "
              "FILE is truncated, or was modified and --accept-changes is not given, the command plans the other "
              "messages and exits with code 6.\n\n"
              "JSON: {\"plan\":{file, letters, bytes, payloadsLeftOut}} on standard output, and {\"import\":{format, "
              "detected, letters, changed, rejected, repeated}} on standard error."_s,
            .options
            = std::vector<CommandOption>{{.name = u"format"_s,
                                          .value = u"FORMAT"_s,
                                          .meaning = u"Read FILE as one of: %1."_s.arg(importFormatIds()),
                                          .validate = validFormat,
                                          .choices = importFormatIds().split(", "_L1)},
                                         {u"accept-changes"_s,
                                          {},
                                          u"Import edited payloads, and accept a modified file."_s},
                                         {u"accept-masked"_s, {}, u"Import messages that contain masked text."_s},
                                         {u"no-headers"_s, {}, u"Publish the payloads without headers and keys."_s},
                                         {u"decrypted"_s, {}, u"Include decrypted payloads."_s}}
                + pushPlanOptions() + connectionOptions()};
}

QCoro::Task<ExitCode> runImport(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    CommandOutput &out = context->out();
    const ImportRequest request{.file = arguments.words.constFirst(),
                                .source = userfile::Source::Any,
                                .format = ImportFormat::withId(arguments.value(u"format"_s)),
                                .acceptsChanges = arguments.has(u"accept-changes"_s),
                                .acceptsMasked = arguments.has(u"accept-masked"_s)};
    if (const auto claimed = commandfiles::claim(*context, request.file); !claimed)
        co_return claimed.error();
    const auto done = std::make_shared<std::atomic<qint64>>();
    auto reading = onWorker(
        [request, done, token = stopOnInterrupt(context)] { return importLetters(request, token, done.get()); });
    std::optional<ProgressLine> progress(std::in_place, out);
    progress->follow([done] { return u"Reading: %1"_s.arg(QLocale::c().formattedDataSize(*done)); });
    auto imported = co_await reading;
    progress.reset();
    if (!imported)
        co_return commandfiles::fail(*context, imported.error().where, imported.error().code);
    const bool isComplete = reportImport(out, request, *imported);
    if (imported->plan.letters.empty())
        co_return commandfiles::fail(*context, {.file = request.file, .detail = u"There is no message to import."_s},
                                     u"no-letter"_s);
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    const auto target = ImportTarget::of(*(*opened)->broker, arguments.has(u"no-headers"_s));
    auto fitted = co_await onWorker([target, all = *std::move(imported)] { return target.fit(all); });
    if (fitted.withoutSource > 0 && arguments.value(u"to-queue"_s).isEmpty())
        co_return out.fail(ExitCode::Usage,
                           u"The file names no source queue for %1. Use --to-queue to name the destination."_s.arg(
                               counted(fitted.withoutSource, u"message", u"messages")),
                           {.code = u"no-destination"_s});
    auto writing = writePushPlan(context, *opened, std::move(fitted.plan), arguments.words.at(1));
    const ExitCode code = co_await writing;
    co_return code == ExitCode::Done && !isComplete ? ExitCode::Incomplete : code;
}

} // namespace dlo
