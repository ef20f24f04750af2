// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/runcommand.h"

#include "command/command.h"
#include "core/nearestname.h"
#include "command/linkargument.h"
#include "command/pluginoutput.h"
#include "journal/journal.h"
#include "session/secretstore.h"
#include "platform/interruption.h"
#include "platform/user.h"

#include <QCoreApplication>
#include <QTimer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

const CommandEntry *find(const QString &word)
{
    const auto &list = commandList();
    const auto found
        = std::ranges::find_if(list, [&word](const CommandEntry &entry) { return entry.page.name == word; });
    return found == list.end() ? nullptr : &*found;
}

CommandFolders userFolders()
{
    return {.config = platform::configFolder(), .data = platform::dataFolder()};
}

QCoro::Task<void> drive(const CommandEntry *command, CommandContext *context)
{
    const ExitCode code = co_await command->run(context);
    co_await context->giveBack();
    QCoreApplication::exit(int(code));
}

//! What is unknown needs a person whatever else happened.
ExitCode finalCode(ExitCode code, CommandOutput &out)
{
    if (code == ExitCode::Unknown)
        return code;
    if (const int signal = platform::Interruption::signal(); signal != 0)
        return exitCodeOfSignal(signal);
    if (out.isBroken() && (code == ExitCode::Done || code == ExitCode::Incomplete))
        return ExitCode::Output;
    return code;
}

} // namespace

bool isCommand(const QString &word)
{
    return find(word) != nullptr;
}

QString unknownCommand(const QString &word)
{
    QStringList names;
    for (const CommandEntry &entry : commandList())
        names << entry.page.name;
    return u"Unknown command \"%1\".%2 See dead-letter-office --help."_s.arg(word, didYouMean(word, names));
}

CommandPage helpPage()
{
    return {.name = u"help"_s,
            .arguments = u"[COMMAND]"_s,
            .most = 1,
            .summary = u"Show the help of the program or of a command."_s,
            .options = commonOptions()};
}

QCoro::Task<ExitCode> runHelp(CommandContext *context)
{
    const QStringList &words = context->arguments().words;
    const CommandEntry *entry = find(words.value(0));
    if (!entry && !words.isEmpty())
        co_return context->out().failUsage(unknownCommand(words.constFirst()));
    context->out().raw((entry ? entry->page.help() : commandsHelp()).toUtf8());
    co_return ExitCode::Done;
}

QString commandsHelp()
{
    QString help = u"Commands (no display needed; see dead-letter-office help COMMAND):\n"_s;
    for (const CommandEntry &entry : commandList())
        help += u"  %1%2\n"_s.arg(entry.page.name.leftJustified(22), wrapped(entry.page.summary, 24));
    help += u"\nA dlo:// link, in quotes, can take the place of QUEUE.\n"
            "\nCredentials come from the keychain or the environment (DLO_TOKEN, or DLO_USER\n"
            "and DLO_PASSWORD), never from an argument.\n\n"
            "The manual is in the window's Help menu, and in share/doc/dead-letter-office in\n"
            "the installation folder.\n\n"
            "Exit codes of the commands:\n"
            "  0      Success.\n"
            "  1      A failure with no more specific code.\n"
            "  2      Invalid usage, or the connection is unknown or ambiguous.\n"
            "  3      The broker is unreachable, or its response is unusable.\n"
            "  4      The credentials are missing, were rejected, or lack permission.\n"
            "  5      Refused, nothing sent: read-only, production not unlocked, unsupported.\n"
            "  6      Partial success, with every outcome known.\n"
            "  7      An outcome is unknown, or a message was sent but not deleted or marked.\n"
            "  8      An input file is damaged or in the wrong format.\n"
            "  9      The journal is unusable, so nothing can be sent.\n"
            "  10     No such queue, message, entry or run, or more than one matches.\n"
            "  11     The output could not be written, or the file already exists.\n"
            "  12     verify: the consumers have not passed the copies yet.\n"
            "  13     verify: it cannot be told whether the redrive has held.\n"
            "  128+n  Stopped by signal n (130 for SIGINT, 143 for SIGTERM).\n\n"
            "check has the exit codes of a monitoring plugin instead; see its help.\n"_s;
    return help;
}

int runCommand(int argc, char **argv, const QStringList &words)
{
    auto environment = EnvironmentCredential::take(); // first: later there are threads
    QCoreApplication app(argc, argv);
    platform::Interruption interruption(platform::Interruption::Of::Command);
    const CommandEntry *entry = find(words.constFirst());
    const auto read = expandLink(entry->page, words.mid(1), userFolders().config + u"/connections.json"_s)
                          .and_then([entry](const QStringList &expanded) { return entry->page.read(expanded); });
    const bool json = read ? read->has(u"json"_s) : words.contains("--json"_L1);
    CommandOutput out(json ? CommandOutput::Form::Json : CommandOutput::Form::Text, read && read->has(u"quiet"_s),
                      read && read->has(u"verbose"_s));
    if (entry->page.isMonitoringPlugin)
        pluginoutput::reportFailuresAsUnknown(out);
    if (!read) {
        const auto code = out.failUsage(read.error());
        out.drain();
        return int(code);
    }
    if (read->has(u"help"_s)) {
        out.raw(entry->page.help().toUtf8());
        out.drain();
        out.tellBroken();
        out.drain();
        return int(finalCode(ExitCode::Done, out));
    }
    if (read->startsWithQueue)
        out.setQueue(read->words.value(0));
    auto code = ExitCode::Done;
    {
        CommandContext context(*read, userFolders(), std::move(environment), std::make_unique<KeychainSecretStore>(),
                               out);
        QObject::connect(&interruption, &platform::Interruption::requested, &context, &CommandContext::interrupt);
        QTimer::singleShot(0, &app, [&] { drive(entry, &context); });
        code = ExitCode(QCoreApplication::exec());
    }
    out.drain();
    out.tellBroken();
    out.drain();
    if (entry->page.isMonitoringPlugin && (out.isBroken() || platform::Interruption::signal() != 0))
        return int(pluginoutput::unknownExitCode);
    return int(finalCode(code, out));
}

} // namespace dlo
