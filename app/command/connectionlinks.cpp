// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/connectionlinks.h"

#include "command/connectionchoice.h"
#include "command/jsonrecord.h"
#include "session/linktemplate.h"
#include "session/profilestore.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::connectionlinks {

namespace {

bool changesLinks(const CommandArguments &arguments)
{
    return arguments.has(u"link"_s) || arguments.has(u"remove-link"_s);
}

} // namespace

CommandOption linkOption()
{
    return {.name = u"link"_s,
            .value = u"NAME=URL"_s,
            .meaning = u"add, links: set a link from each message to a log tool. The URL may contain {trace}, "
                       "{header:NAME}, {/json/pointer}, {time} and {time-15m:ms}."_s,
            .repeats = true};
}

CommandOption removeOption()
{
    return {.name = u"remove-link"_s, .value = u"NAME"_s, .meaning = u"links: remove this link."_s, .repeats = true};
}

std::expected<void, QString> apply(const CommandArguments &arguments, QMap<QString, QString> &options)
{
    if (!changesLinks(arguments))
        return {};
    // By lines, so that an invalid one from the file is kept until it is replaced or removed.
    QStringList lines = options.value(linksOption).split(u'\n', Qt::SkipEmptyParts);
    const auto lineNamed = [&lines](const QString &name) {
        return std::ranges::find(lines, name.simplified(),
                                 [](const QString &line) { return line.section(u'=', 0, 0).simplified(); });
    };
    for (const QString &name : arguments.values(u"remove-link"_s)) {
        const auto found = lineNamed(name);
        if (found == lines.end())
            return std::unexpected(u"The connection has no link \"%1\"."_s.arg(name));
        lines.erase(found);
    }
    for (const QString &given : arguments.values(u"link"_s)) {
        const auto link = LinkTemplate::parse(given);
        if (!link)
            return std::unexpected(u"--link: "_s + link.error());
        if (const auto found = lineNamed(link->name()); found != lines.end())
            *found = link->line();
        else
            lines.append(link->line());
    }
    const QString text = lines.join(u'\n');
    if (const QString problem = LinkTemplate::problemIn(text); !problem.isEmpty())
        return std::unexpected(u"The connection's links: "_s + problem);
    if (text.isEmpty())
        options.remove(linksOption);
    else
        options.insert(linksOption, text);
    return {};
}

ExitCode run(CommandContext &context, const QString &name)
{
    CommandOutput &out = context.out();
    const auto store = context.profileStore();
    if (!store)
        return store.error();
    auto profile = connectionchoice::choose(name, (*store)->profiles());
    if (!profile)
        return out.fail(ExitCode::Usage, profile.error(), {.code = u"connection"_s});
    if (changesLinks(context.arguments())) {
        std::expected<void, QString> applied;
        const auto saved = (*store)->changeOptions(profile->id, [&](QMap<QString, QString> &options) {
            applied = apply(context.arguments(), options);
            profile->options = options;
        });
        if (!applied)
            return out.failUsage(applied.error());
        if (!saved)
            return context.failProfiles(saved.error());
    }
    const QString text = profile->options.value(linksOption);
    if (const QString problem = LinkTemplate::problemIn(text); !problem.isEmpty())
        out.warn(u"bad-link"_s, problem);
    for (const LinkTemplate &link : LinkTemplate::listOf(text))
        out.result(link.line(), JsonRecord().text("name", link.name()).text("url", link.pattern()).take());
    if (text.isEmpty())
        out.note(u"The connection has no links. Add one with --link NAME=URL."_s);
    return ExitCode::Done;
}

} // namespace dlo::connectionlinks
