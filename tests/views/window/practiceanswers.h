// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/decisionstore.h"
#include "triage/workspace/workspace.h"

namespace dlo::test {

//! Saves that both groups of the practice queue "orders" tolerate repeats.
inline void savePracticeAnswers(Workspace &workspace, const QString &profileId)
{
    QueueAnswers answers;
    for (const char *group : {"audit", "billing"})
        answers.add({QStringLiteral("orders"), Question::ToleratesRepeats, QString::fromLatin1(group)});
    workspace.decisions().setAnswers(workspace.decisionScope(profileId), answers);
}

} // namespace dlo::test
