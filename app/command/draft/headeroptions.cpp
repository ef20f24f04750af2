// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/draft/headeroptions.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/headerchanges.h"
#include "views/common/text/changesentences.h"

using namespace Qt::StringLiterals;

namespace dlo::headeroptions {

namespace {

//! Nothing if \a given lacks a part. Only the last part may contain "=".
std::optional<FixStep> stepOfHeaderOption(const CommandOption &option, const QString &given)
{
    if (given.count(u'=') < option.value.count(u'='))
        return std::nullopt;
    const QString name = option.value.contains(u'=') ? given.section(u'=', 0, 0) : given;
    const QString place = isHeaderPlace(name) ? name : headerPlace(name);
    if (option.name == u"remove-header")
        return step::Remove{place};
    if (option.name == u"set-header")
        return step::Set{place, exactstring::quoted(given.section(u'=', 1).toUtf8())};
    return step::Replace{.place = place,
                         .find = step::Replace::Find::Text,
                         .what = given.section(u'=', 1, 1),
                         .with = given.section(u'=', 2)};
}

} // namespace

//! In the order of their steps.
std::vector<CommandOption> options()
{
    return {{u"remove-header"_s, u"NAME"_s,
             u"Remove this header. Headers change after the payload: removals, replacements, then "
             "values."_s,
             true},
            {u"replace-header"_s, u"NAME=OLD=NEW"_s,
             u"Replace the text OLD with NEW in this header. OLD cannot contain =."_s, true},
            {u"set-header"_s, u"NAME=VALUE"_s, u"Set or add this header. An existing one keeps its type."_s, true}};
}

QString firstGiven(const CommandArguments &arguments)
{
    for (const CommandOption &option : options()) {
        if (arguments.has(option.name))
            return option.name;
    }
    return {};
}

std::expected<Change, ExitCode> appendedTo(CommandContext &context, const Change &change)
{
    if (firstGiven(context.arguments()).isEmpty())
        return change;
    ChangeSpecification specification = change.specification();
    for (const CommandOption &option : options()) {
        for (const QString &given : context.arguments().values(option.name)) {
            const auto step = stepOfHeaderOption(option, given);
            if (!step)
                return std::unexpected(context.out().failUsage(u"--%1 requires %2."_s.arg(option.name, option.value)));
            specification.steps.push_back(*step);
        }
    }
    return Change::of(specification).transform_error([&context](const ChangeError &error) {
        return context.out().failUsage(changesentences::ofError(error));
    });
}

} // namespace dlo::headeroptions
