// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/operationcommands.h"
#include "command/plancommand.h"
#include "command/redrivecommand.h"
#include "command/resolvecommand.h"
#include "command/resumecommand.h"

namespace dlo {

namespace {

template <auto function>
class FunctionCommand final : public Command
{
public:
    using Command::Command;
    QCoro::Task<ExitCode> run() override { return function(&context()); }
};

template <typename T>
std::unique_ptr<Command> makeCommand(CommandContext &context)
{
    return std::make_unique<T>(context);
}

} // namespace

const std::vector<CommandEntry> &commandList()
{
    static const std::vector<CommandEntry> list{
        {connectionsPage(), makeCommand<FunctionCommand<runConnections>>},
        {queuesPage(), makeCommand<FunctionCommand<runQueues>>},
        {groupsPage(), makeCommand<FunctionCommand<runGroups>>},
        {checkPage(), makeCommand<FunctionCommand<runCheck>>},
        {markPage(), makeCommand<FunctionCommand<runMark>>},
        {decodersPage(), makeCommand<FunctionCommand<runDecoders>>},
        {listPage(), makeCommand<FunctionCommand<runList>>},
        {causesPage(), makeCommand<FunctionCommand<runCauses>>},
        {showPage(), makeCommand<FunctionCommand<runShow>>},
        {exportPage(), makeCommand<FunctionCommand<runExport>>},
        {importPage(), makeCommand<FunctionCommand<runImport>>},
        {templatePage(), makeCommand<FunctionCommand<runTemplate>>},
        {fixesPage(), makeCommand<FunctionCommand<runFixes>>},
        {PlanCommand::page(), makeCommand<PlanCommand>},
        {RedriveCommand::page(), makeCommand<RedriveCommand>},
        {serverRedrivePage(), makeCommand<FunctionCommand<runServerRedrive>>},
        {reopenPage(), makeCommand<FunctionCommand<runReopen>>},
        {purgePage(), makeCommand<FunctionCommand<runPurge>>},
        {runsPage(), makeCommand<FunctionCommand<runRuns>>},
        {ResumeCommand::page(), makeCommand<ResumeCommand>},
        {journalPage(), makeCommand<FunctionCommand<runJournal>>},
        {ResolveCommand::page(), makeCommand<ResolveCommand>},
        {trashPage(), makeCommand<FunctionCommand<runTrash>>},
        {helpPage(), makeCommand<FunctionCommand<runHelp>>},
    };
    return list;
}

} // namespace dlo
