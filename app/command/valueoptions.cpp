// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "app/command/valueoptions.h"

#include "app/command/commandcontext.h"
#include "app/command/commandfiles.h"
#include "payload/fix/values/conversionargument.h"
#include "payload/fix/values/valuelookup.h"
#include "views/common/text/changesentences.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QStringList conversionNames()
{
    QStringList names;
    for (const char *name : step::Convert::names)
        names += QLatin1StringView(name);
    return names;
}

//! FIELD:TO[=SETTING]
struct ConvertOption
{
    step::Convert step;
    QString setting;

    static std::optional<ConvertOption> of(const QString &given)
    {
        static const QRegularExpression form(uR"((?s)\A(.*):(%1)(?:=(.*))?\z)"_s.arg(conversionNames().join(u'|')));
        const auto parts = form.match(given);
        if (!parts.hasMatch())
            return std::nullopt;
        return ConvertOption{{parts.captured(1), step::Convert::To(conversionNames().indexOf(parts.captured(2)))},
                             parts.captured(3)};
    }
};

} // namespace

std::vector<CommandOption> lookupFieldOptions()
{
    return {
        {.name = u"match"_s,
         .value = u"FIELD"_s,
         .meaning
         = u"What identifies a message in the CSV file: a payload field (orderId, /order/id), key or header:NAME. Add =HEADING if its column has another name."_s,
         .mayStartWithSlash = true},
        {.name = u"set"_s,
         .value = u"FIELD"_s,
         .meaning = u"A payload field to set from its column: FIELD[:text|:number|:boolean][=HEADING]."_s,
         .repeats = true,
         .mayStartWithSlash = true}};
}

std::vector<CommandOption> valueOptions()
{
    return std::vector<CommandOption>{
               {u"convert"_s, u"FIELD:TO"_s,
                u"Convert a field, after any other change. TO is number, text, boolean, integer, upper, lower, trim, date[=ZONE], scale=POWER, round=PLACES, cut=LENGTH, strip=CHARACTERS, allowed=A,B, affix=PREFIX,SUFFIX, split=SEPARATOR, array, element, unquote or quote."_s,
                true},
               {u"from-format"_s, u"FORMAT"_s,
                u"The date's format: iso, seconds, milliseconds or a pattern such as dd.MM.yyyy. Without a zone, times are in ZONE or UTC."_s},
               {u"to-format"_s, u"FORMAT"_s, u"The date's new format."_s},
               {u"lookup"_s, u"FILE"_s, u"Take a value for each message from a CSV file (see `template`)."_s}}
    + lookupFieldOptions();
}

ExitCode checkValueOptions(CommandContext &context)
{
    const CommandArguments &arguments = context.arguments();
    if (!arguments.has(u"lookup"_s) && (arguments.has(u"match"_s) || arguments.has(u"set"_s)))
        return context.out().failUsage(u"--match and --set require --lookup."_s);
    const bool isDate = std::ranges::any_of(arguments.values(u"convert"_s), [](const QString &given) {
        const auto option = ConvertOption::of(given);
        return option && option->step.to == step::Convert::To::Date;
    });
    if (arguments.has(u"from-format"_s) != isDate || arguments.has(u"to-format"_s) != isDate)
        return context.out().failUsage(u"--convert FIELD:date, --from-format and --to-format require each other."_s);
    return ExitCode::Done;
}

std::expected<step::Lookup, ExitCode> readLookupFields(CommandContext &context)
{
    step::Lookup lookup{context.arguments().value(u"match"_s), context.arguments().values(u"set"_s)};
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
    return Change::of({.steps = {step::Lookup{lookup->match, lookup->set, *text}}})
        .transform_error([&](const ChangeError &error) {
            return commandfiles::fail(
                context, FileFault::at(file, *text, error.offset, changesentences::ofError(error)), u"change"_s);
        });
}

std::expected<Change, ExitCode> withConversions(CommandContext &context, const Change &change)
{
    const CommandArguments &arguments = context.arguments();
    const auto usage
        = [&context](const ChangeError &error) { return context.out().failUsage(changesentences::ofError(error)); };
    if (!arguments.has(u"convert"_s))
        return change;
    ChangeSpecification specification = change.specification();
    for (const QString &given : arguments.values(u"convert"_s)) {
        auto option = ConvertOption::of(given);
        if (!option)
            return std::unexpected(
                context.out().failUsage(u"--convert must end in :%1."_s.arg(conversionNames().join(", :"_L1))));
        if (option->step.to == step::Convert::To::Date) {
            option->step.fromFormat = arguments.value(u"from-format"_s);
            option->step.toFormat = arguments.value(u"to-format"_s);
            if (option->setting.isEmpty() && option->step.toFormat == u"iso") // released scripts expect UTC
                option->step.toFormat = u"iso-utc"_s;
            if (option->setting.isEmpty())
                option->setting = u"UTC"_s;
        }
        const auto step = conversionargument::applied(option->step, option->setting);
        if (!step)
            return std::unexpected(usage(step.error()));
        specification.steps.emplace_back(*step);
    }
    return Change::of(specification).transform_error(usage);
}

} // namespace dlo
