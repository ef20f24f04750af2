// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/job.h"
#include "app/command/command.h"
#include "app/command/commandcontext.h"
#include "app/command/commandfiles.h"
#include "app/command/counted.h"
#include "app/command/jsonrecord.h"
#include "app/command/letterfilter.h"
#include "app/command/letterstream.h"
#include "app/command/queuecheck.h"
#include "app/command/readwarnings.h"
#include "app/command/valueoptions.h"
#include "payload/fix/values/valuelookup.h"
#include "messages/exchange/letterswriter.h"
#include "redrive/plan/lookuptemplate.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

ExitCode writeTemplate(CommandContext &context, const LookupTemplate &table)
{
    CommandOutput &out = context.out();
    const QString file = context.arguments().words.at(1);
    if (table.hasDecryptedValues && !context.arguments().has(u"decrypted"_s))
        return out.fail(ExitCode::Output, u"The template contains decrypted values. Use --decrypted to write them."_s,
                        {.code = u"template-decrypted"_s});
    if (const auto written = table.write(file); !written)
        return out.fail(ExitCode::Output, u"Cannot write to \"%1\": %2"_s.arg(file, written.error().serverText),
                        notWritten(written.error().serverText));
    if (out.isJson())
        out.record(
            JsonRecord().text("file", file).number("rows", table.rows).number("withoutKey", table.withoutKey).take());
    else
        out.note(u"Wrote %1 to \"%2\". Fill it in, then use `plan --lookup`."_s.arg(
            counted(table.rows, u"row", u"rows"), file));
    if (table.withoutKey == 0)
        return ExitCode::Done;
    out.warn(u"no-lookup-key"_s,
             u"The field to match is missing or cannot be decoded in %1."_s.arg(
                 counted(table.withoutKey, u"message", u"messages")));
    return ExitCode::Incomplete;
}

} // namespace

CommandPage templatePage()
{
    const std::vector<CommandOption> options{{u"overwrite"_s, {}, u"Replace an existing file."_s},
                                             {u"decrypted"_s, {}, u"Allow keys and values from decrypted payloads."_s}};
    return {.name = u"template"_s,
            .arguments = u"QUEUE FILE"_s,
            .least = 2,
            .most = 2,
            .summary = u"Write a CSV file to fill in for `plan --lookup`."_s,
            .examples = {u"orders values.csv --match orderId --set country"_s},
            .description
            = u"The file has a row for each value of --match, an empty column for each --set, and then their current "
              u"values. A key that a "
              u"spreadsheet would alter or take for a formula begins with an apostrophe, which `plan` removes.\n\n"
              "Exit code 6 means that some messages have no row.\n\n"
              "JSON: one object with file, rows and withoutKey."_s,
            .options = lookupFieldOptions() + options + LetterFilter::options() + queryOptions() + connectionOptions()};
}

QCoro::Task<ExitCode> runTemplate(CommandContext *context)
{
    LetterFilter filter(*context);
    if (const auto read = filter.readArguments(); read != ExitCode::Done)
        co_return read;
    const auto lookup = readLookupFields(*context);
    if (!lookup)
        co_return lookup.error();
    const QString file = context->arguments().words.at(1);
    if (file == "-"_L1)
        co_return context->out().failUsage(u"A template needs a file name."_s);
    if (const ExitCode may = commandfiles::checkWritable(*context, file); may != ExitCode::Done)
        co_return may;
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    if (const auto may = mayList(*context, **opened); may != ExitCode::Done)
        co_return may;
    Broker *broker = (*opened)->broker.get();
    LetterStream stream(*context, *broker, queryOf(context->arguments(), broker->clock()), ReadAhead::Allowed);
    std::vector<DeadLetter> letters;
    for (bool hasMore = true; hasMore;) {
        auto page = co_await filter.next(&stream);
        if (!page)
            co_return page.error();
        hasMore = !page->empty();
        std::ranges::move(*page, std::back_inserter(letters));
    }
    filter.report(stream);
    if (stream.read() == 0) {
        if (const auto known = co_await checkQueue(context, broker, context->arguments().words.at(0));
            known != ExitCode::Done)
            co_return known;
    }
    const bool lacksSome = warnOfRead(*context, stream);
    auto making = onWorker(LookupTemplate::of, *ValueLookup::fieldsOf(*lookup),
                           RedrivePlan{.letters = std::move(letters)}, RepublishRules::of(broker),
                           context->arguments().has(u"decrypted"_s) ? LookupTemplate::Decrypted::Included
                                                                    : LookupTemplate::Decrypted::KeysOnly);
    const ExitCode written = writeTemplate(*context, co_await making);
    co_return written == ExitCode::Done &&lacksSome ? ExitCode::Incomplete : written;
}

} // namespace dlo
