// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/help/completionscripts.h"
#include "command/help/helptext.h"
#include "command/help/manpage.h"
#include "command/runcommand.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo {

CommandPage helpPage()
{
    QStringList topics;
    std::ranges::transform(helpTopics(), std::back_inserter(topics), &HelpTopic::name);
    return {.name = u"help"_s,
            .arguments = u"[COMMAND | %1]"_s.arg(topics.join(" | "_L1)),
            .most = 1,
            .summary = u"Show the help of the program, a command or a topic."_s,
            .examples = {u"redrive"_s, u"filter"_s},
            .options
            = std::vector<CommandOption>{{u"man"_s, u"DATE"_s, u"Write the manual page in roff, with this date."_s}}
                + commonOptions(),
            .subcommands = topics};
}

QCoro::Task<ExitCode> runHelp(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    const QString name = arguments.words.value(0);
    QString text;
    if (arguments.has(u"man"_s))
        text = manPage(QCoreApplication::applicationVersion(), arguments.value(u"man"_s));
    else if (arguments.words.isEmpty())
        text = helptext::ofProgram(helptext::Detail::Short);
    else if (const CommandEntry *entry = commandNamed(name))
        text = helptext::ofCommand(entry->page, helptext::Detail::Short);
    else if (const auto topic = std::ranges::find(helpTopics(), name, &HelpTopic::name); topic != helpTopics().end())
        text = helptext::ofTopic(*topic);
    else
        co_return context->out().failUsage(unknownCommand(name));
    context->out().raw(text.toUtf8());
    co_return ExitCode::Done;
}

CommandPage completionPage()
{
    return {.name = u"completion"_s,
            .arguments = u"(bash | zsh | fish | connections)"_s,
            .least = 1,
            .most = 1,
            .summary = u"Write the completion script for a shell."_s,
            .examples = {u"bash > ~/.dead-letter-office.bash"_s},
            .description
            = u"The package installs these scripts already. They offer commands, options, fixed values and "
              "saved connections, and contact no broker. connections lists the names that they offer."_s,
            .options = commonOptions(),
            .subcommands = {u"bash"_s, u"zsh"_s, u"fish"_s}};
}

QCoro::Task<ExitCode> runCompletion(CommandContext *context)
{
    const QHash<QString, QString (*)()> scripts{
        {u"bash"_s, completionscripts::bash}, {u"zsh"_s, completionscripts::zsh}, {u"fish"_s, completionscripts::fish}};
    const QString word = context->arguments().words.constFirst();
    if (const auto script = scripts.value(word)) {
        context->out().raw(script().toUtf8());
        co_return ExitCode::Done;
    }
    if (word != "connections"_L1)
        co_return context->out().failUsage(u"The shell must be bash, zsh or fish."_s);
    const auto saved = context->profiles();
    if (!saved)
        co_return saved.error();
    for (const ConnectionProfile &profile : *saved)
        context->out().line(profile.name);
    co_return ExitCode::Done;
}

} // namespace dlo
