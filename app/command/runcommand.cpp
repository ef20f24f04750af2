// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/runcommand.h"

#include "command/command.h"
#include "base/core/nearestname.h"
#include "command/help/helptext.h"
#include "command/linkargument.h"
#include "command/pluginoutput.h"
#include "journal/journal.h"
#include "session/secretstore.h"
#include "base/platform/interruption.h"
#include "base/platform/user.h"
#include "command/commandteam.h"

#include <QCoreApplication>
#include <QTimer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

CommandFolders userFolders()
{
    return {.config = platform::configFolder(), .data = platform::dataFolder()};
}

QCoro::Task<void> drive(const CommandEntry *command, CommandContext *context)
{
    if (command->task != CommandTask::SetUp)
        context->team().start();
    if (command->task == CommandTask::FollowUp || command->run == runFind) // they may read the journal first
        co_await context->team().catchUp();
    const ExitCode code = co_await command->run(context);
    co_await context->giveBack();
    co_await context->team().finish();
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
    return commandNamed(word) != nullptr;
}

QString unknownCommand(const QString &word)
{
    return u"Unknown command \"%1\".%2 See dead-letter-office --help."_s.arg(word, didYouMean(word, commandNames()));
}

int runCommand(int argc, char **argv, const QStringList &words)
{
    auto environment = EnvironmentCredential::take(); // first: later there are threads
    QCoreApplication app(argc, argv);
    platform::Interruption interruption(platform::Interruption::Of::Command);
    const CommandEntry *entry = commandNamed(words.constFirst());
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
    if (read->has(u"help"_s) || read->has(u"help-all"_s)) {
        out.raw(
            helptext::ofCommand(entry->page, read->has(u"help-all"_s) ? helptext::Detail::All : helptext::Detail::Short)
                .toUtf8());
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
