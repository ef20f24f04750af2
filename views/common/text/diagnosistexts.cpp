// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/diagnosistexts.h"

#include "messages/diagnosis/ruletext.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

namespace dlo {

namespace {

struct DiagnosisTr
{
    Q_DECLARE_TR_FUNCTIONS(dlo::DiagnosisTr)
};

} // namespace

QString describeFault(const PayloadFault &fault)
{
    using enum Violation::Rule;
    const Violation &violation = fault.violation;
    QString text = ruletext::of(fault.field, violation, ruletext::Language::User);
    // The limit of a comparison comes from other payloads.
    const bool hasLimit = fault.basis == PayloadFault::Basis::Error && !violation.limit.isEmpty()
        && (violation.rule == TooLong || violation.rule == TooShort || violation.rule == TooLarge
            || violation.rule == TooSmall);
    if (hasLimit)
        text = DiagnosisTr::tr("%1 (limit: %2)").arg(text, violation.limit);
    else if (fault.foundAt)
        text = DiagnosisTr::tr("%1 (the payload has %2)").arg(text, *fault.foundAt);
    return visible(text);
}

QString describeVerdict(Diagnosis::Verdict verdict)
{
    switch (verdict) {
    case Diagnosis::Verdict::LooksValid:
        return DiagnosisTr::tr("This payload looks valid, and can be redriven unchanged.");
    case Diagnosis::Verdict::Unclear:
        return DiagnosisTr::tr("The error seems to be about another message. This one is untested.");
    case Diagnosis::Verdict::Blamed:
        break;
    }
    return {};
}

QString describeVerdicts(qsizetype valid, qsizetype unclear)
{
    QStringList parts;
    if (valid > 0)
        parts += DiagnosisTr::tr("Payloads that look valid, and can be redriven unchanged: %L1.").arg(valid);
    if (unclear > 0)
        parts += DiagnosisTr::tr(
                     "Payloads that the error does not seem to be about, but that could not be fully checked: %L1.")
                     .arg(unclear);
    return parts.join(u' ');
}

QString diagnosisHeading(const Diagnosis &diagnosis)
{
    if (diagnosis.isBrokenJson()) {
        const QString reason = ruletext::of(diagnosis.syntax, ruletext::Language::User);
        return diagnosis.syntax.offset <= 0
            ? reason
            : DiagnosisTr::tr("%1 at byte %2").arg(reason, QString::number(diagnosis.syntax.offset));
    }
    QStringList faults;
    for (const PayloadFault &fault : diagnosis.faults) {
        if (fault.basis != PayloadFault::Basis::Hint)
            faults.append(describeFault(fault));
    }
    if (faults.isEmpty() && diagnosis.verdict == Diagnosis::Verdict::Blamed) { // the payload may be unreadable
        for (const Violation &violation : diagnosis.error.violations) {
            if (violation.path && violation.rule != Violation::Rule::Syntax)
                faults.append(describeFault({.violation = violation, .field = ruletext::fieldOf(*violation.path)}));
        }
    }
    faults.removeDuplicates();
    return faults.size() <= 2
        ? faults.join(u"; ")
        : DiagnosisTr::tr("%1, and %Ln more fault(s)", nullptr, int(faults.size() - 1)).arg(faults.front());
}

} // namespace dlo
