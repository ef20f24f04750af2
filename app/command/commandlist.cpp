// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

namespace dlo {

const std::vector<CommandEntry> &commandList()
{
    static const std::vector<CommandEntry> list{
        {connectionsPage(), runConnections},
        {queuesPage(), runQueues},
        {groupsPage(), runGroups},
        {checkPage(), runCheck},
        {markPage(), runMark},
        {mappingPage(), runMapping},
        {decodersPage(), runDecoders},
        {findPage(), runFind},
        {listPage(), runList},
        {causesPage(), runCauses},
        {diagnosePage(), runDiagnose},
        {showPage(), runShow},
        {exportPage(), runExport},
        {importPage(), runImport},
        {templatePage(), runTemplate},
        {fixesPage(), runFixes},
        {planPage(), runPlan},
        {redrivePage(), runRedrive},
        {serverRedrivePage(), runServerRedrive},
        {reopenPage(), runReopen},
        {purgePage(), runPurge},
        {runsPage(), runRuns},
        {verifyPage(), runVerify},
        {resumePage(), runResume},
        {journalPage(), runJournal},
        {resolvePage(), runResolve},
        {trashPage(), runTrash},
        {helpPage(), runHelp},
    };
    return list;
}

} // namespace dlo
