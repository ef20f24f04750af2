// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "app/command/valueoptions.h"

#include "app/command/commandcontext.h"
#include "app/command/commandfiles.h"
#include "change/values/valuelookup.h"
#include "views/text/changesentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

std::vector<CommandOption> lookupFieldOptions()
{
    return {
        {u"match"_s, u"FIELD"_s,
         u"What identifies a message in the CSV file: a payload field (orderId, /order/id), key or header:NAME. Add =HEADING if its column has another name."_s},
        {u"set"_s, u"FIELD"_s, u"A payload field to set from its column: FIELD[:text|:number|:boolean][=HEADING]."_s,
         true}};
}

std::vector<CommandOption> valueOptions()
{
    return std::vector<CommandOption>{
               {u"convert"_s, u"FIELD:TO"_s, u"Convert a field. TO is number, text, upper, lower, trim or date."_s},
               {u"from-format"_s, u"FORMAT"_s,
                u"The date's format: iso, seconds, milliseconds or a pattern such as dd.MM.yyyy. Without a zone, times are in UTC."_s},
               {u"to-format"_s, u"FORMAT"_s, u"The date's new format."_s},
               {u"lookup"_s, u"FILE"_s, u"Take a value for each message from a CSV file (see `template`)."_s}}
    + lookupFieldOptions();
}

ExitCode checkValueOptions(CommandContext &context)
{
    const CommandArguments &arguments = context.arguments();
    if (!arguments.has(u"lookup"_s) && (arguments.has(u"match"_s) || arguments.has(u"set"_s)))
        return context.out().failUsage(u"--match and --set require --lookup."_s);
    const bool isDate = arguments.value(u"convert"_s).endsWith(":date"_L1);
    if (arguments.has(u"from-format"_s) != isDate || arguments.has(u"to-format"_s) != isDate)
        return context.out().failUsage(u"--convert FIELD:date, --from-format and --to-format require each other."_s);
    return ExitCode::Done;
}

std::expected<LookupSpecification, ExitCode> readLookupFields(CommandContext &context)
{
    LookupSpecification lookup{context.arguments().value(u"match"_s), context.arguments().values(u"set"_s)};
    if (const auto fields = ValueLookup::fieldsOf(lookup); !fields)
        return std::unexpected(
            context.out().failUsage(u"--match and --set: "_s + changesentences::ofError(fields.error())));
    return lookup;
}

std::expected<Change, ExitCode> readLookup(CommandContext &context)
{
    const auto lookup = readLookupFields(context);
    const QString file = context.arguments().value(u"lookup"_s);
    const auto text = lookup
        ? commandfiles::read(
              context, file,
              {.limit = Change::maxSpecification, .source = userfile::Source::Any, .isFromSpreadsheet = true})
        : std::unexpected(lookup.error());
    if (!text)
        return std::unexpected(text.error());
    return Change::of({.kind = ChangeSpecification::Kind::Lookup, .text = *text, .lookup = *lookup})
        .transform_error([&](const ChangeError &error) {
            return commandfiles::fail(
                context, FileFault::at(file, *text, error.offset, changesentences::ofError(error)), u"change"_s);
        });
}

std::expected<Change, ExitCode> readConversion(CommandContext &context)
{
    const CommandArguments &arguments = context.arguments();
    const QString given = arguments.value(u"convert"_s);
    const auto &names = ConvertSpecification::names;
    const auto to = std::ranges::find_if(
        names, [name = given.section(u':', -1).toUtf8()](const char *each) { return name == each; });
    if (to == names.end() || !given.contains(u':'))
        return std::unexpected(
            context.out().failUsage(u"--convert must end in :number, :text, :upper, :lower, :trim or :date."_s));
    const ConvertSpecification convert{given.section(u':', 0, -2), ConvertSpecification::To(to - names.begin()),
                                       arguments.value(u"from-format"_s), arguments.value(u"to-format"_s)};
    return Change::of({.kind = ChangeSpecification::Kind::Convert, .convert = convert})
        .transform_error(
            [&context](const ChangeError &error) { return context.out().failUsage(changesentences::ofError(error)); });
}

} // namespace dlo
