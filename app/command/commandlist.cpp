// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include <algorithm>

namespace dlo {

const std::vector<CommandEntry> &commandList()
{
    using enum CommandTask;
    static const std::vector<CommandEntry> list{
        {Inspect, queuesPage(), runQueues},
        {Inspect, causesPage(), runCauses},
        {Inspect, listPage(), runList},
        {Inspect, showPage(), runShow},
        {Inspect, findPage(), runFind},
        {Inspect, diagnosePage(), runDiagnose},
        {Inspect, groupsPage(), runGroups},
        {Inspect, checkPage(), runCheck},
        {Inspect, exportPage(), runExport},
        {Redrive, redrivePage(), runRedrive},
        {Redrive, planPage(), runPlan},
        {Redrive, fixesPage(), runFixes},
        {Redrive, templatePage(), runTemplate},
        {Redrive, importPage(), runImport},
        {Redrive, serverRedrivePage(), runServerRedrive},
        {Redrive, reopenPage(), runReopen},
        {Redrive, purgePage(), runPurge},
        {FollowUp, verifyPage(), runVerify},
        {FollowUp, runsPage(), runRuns},
        {FollowUp, resumePage(), runResume},
        {FollowUp, journalPage(), runJournal},
        {FollowUp, resolvePage(), runResolve},
        {FollowUp, trashPage(), runTrash},
        {SetUp, connectionsPage(), runConnections},
        {SetUp, teamPage(), runTeam},
        {SetUp, markPage(), runMark},
        {SetUp, mappingPage(), runMapping},
        {SetUp, decodersPage(), runDecoders},
        {SetUp, completionPage(), runCompletion},
        {SetUp, helpPage(), runHelp},
    };
    return list;
}

QStringList commandNames()
{
    QStringList names;
    for (const CommandEntry &entry : commandList())
        names += entry.page.name;
    return names;
}

const CommandEntry *commandNamed(const QString &name)
{
    const auto found
        = std::ranges::find(commandList(), name, [](const CommandEntry &entry) { return entry.page.name; });
    return found == commandList().end() ? nullptr : &*found;
}

} // namespace dlo
