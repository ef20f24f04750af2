// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/diagnose/diagnosisreport.h"
#include "messages/diagnosis/culprits.h"

namespace dlo {

//! A JSON object per message, or a paragraph per cause. \a filter: that the messages were read with.
QCoro::Task<ExitCode> printDiagnosis(CommandContext *context, const DiagnosisReport *report, QString filter);
//! The next step for a cause that has no fix, in lines. \a failureClass: that of VerdictTally::classOf().
[[nodiscard]] QStringList adviceOnCause(FailureClass failureClass, const QString &function,
                                        const VerdictTally &verdicts);
//! The most frequent causes and their fixes in a few lines, as notes.
void printCauseSummary(CommandContext &context, const DiagnosisReport &report);

} // namespace dlo
