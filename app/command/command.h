// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"

#include <QCoroTask>

#include <vector>

namespace dlo {

// A command is a help page and a function, which reports its own errors.
[[nodiscard]] CommandPage connectionsPage();
QCoro::Task<ExitCode> runConnections(CommandContext *context);
[[nodiscard]] CommandPage queuesPage();
QCoro::Task<ExitCode> runQueues(CommandContext *context);
[[nodiscard]] CommandPage mappingPage();
QCoro::Task<ExitCode> runMapping(CommandContext *context);
[[nodiscard]] CommandPage markPage();
QCoro::Task<ExitCode> runMark(CommandContext *context);
[[nodiscard]] CommandPage decodersPage();
QCoro::Task<ExitCode> runDecoders(CommandContext *context);
[[nodiscard]] CommandPage templatePage();
QCoro::Task<ExitCode> runTemplate(CommandContext *context);
[[nodiscard]] CommandPage findPage();
QCoro::Task<ExitCode> runFind(CommandContext *context);
[[nodiscard]] CommandPage listPage();
QCoro::Task<ExitCode> runList(CommandContext *context);
[[nodiscard]] CommandPage showPage();
QCoro::Task<ExitCode> runShow(CommandContext *context);
[[nodiscard]] CommandPage exportPage();
QCoro::Task<ExitCode> runExport(CommandContext *context);
[[nodiscard]] CommandPage importPage();
QCoro::Task<ExitCode> runImport(CommandContext *context);
[[nodiscard]] CommandPage purgePage();
QCoro::Task<ExitCode> runPurge(CommandContext *context);
[[nodiscard]] CommandPage reopenPage();
QCoro::Task<ExitCode> runReopen(CommandContext *context);
[[nodiscard]] CommandPage trashPage();
QCoro::Task<ExitCode> runTrash(CommandContext *context);
[[nodiscard]] CommandPage causesPage();
QCoro::Task<ExitCode> runCauses(CommandContext *context);
[[nodiscard]] CommandPage diagnosePage();
QCoro::Task<ExitCode> runDiagnose(CommandContext *context);
[[nodiscard]] CommandPage fixesPage();
QCoro::Task<ExitCode> runFixes(CommandContext *context);
[[nodiscard]] CommandPage helpPage();
QCoro::Task<ExitCode> runHelp(CommandContext *context);
[[nodiscard]] CommandPage completionPage();
QCoro::Task<ExitCode> runCompletion(CommandContext *context);
[[nodiscard]] CommandPage runsPage();
QCoro::Task<ExitCode> runRuns(CommandContext *context);
[[nodiscard]] CommandPage verifyPage();
QCoro::Task<ExitCode> runVerify(CommandContext *context);
[[nodiscard]] CommandPage journalPage();
QCoro::Task<ExitCode> runJournal(CommandContext *context);
[[nodiscard]] CommandPage groupsPage();
QCoro::Task<ExitCode> runGroups(CommandContext *context);
[[nodiscard]] CommandPage checkPage();
QCoro::Task<ExitCode> runCheck(CommandContext *context);
[[nodiscard]] CommandPage planPage();
QCoro::Task<ExitCode> runPlan(CommandContext *context);
[[nodiscard]] CommandPage redrivePage();
QCoro::Task<ExitCode> runRedrive(CommandContext *context);
[[nodiscard]] CommandPage serverRedrivePage();
QCoro::Task<ExitCode> runServerRedrive(CommandContext *context);
[[nodiscard]] CommandPage resumePage();
QCoro::Task<ExitCode> runResume(CommandContext *context);
[[nodiscard]] CommandPage resolvePage();
QCoro::Task<ExitCode> runResolve(CommandContext *context);

[[nodiscard]] CommandPage teamPage();
QCoro::Task<ExitCode> runTeam(CommandContext *context);

//! The headings of the help.
enum class CommandTask : std::uint8_t
{
    Inspect,
    Redrive,
    FollowUp,
    SetUp,
};

//! A command as it is found by its name.
struct CommandEntry
{
    CommandTask task = CommandTask::Inspect;
    CommandPage page = {};
    QCoro::Task<ExitCode> (*run)(CommandContext *context) = nullptr;
};

//! All there are, in the order of the help.
[[nodiscard]] const std::vector<CommandEntry> &commandList();
[[nodiscard]] QStringList commandNames();
[[nodiscard]] const CommandEntry *commandNamed(const QString &name); //!< null if there is none

} // namespace dlo
