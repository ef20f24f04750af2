// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/brokenrule.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/pointerpath.h"
#include "messages/diagnosis/ruletext.h"

#include <algorithm>

namespace dlo {

namespace {

bool namesItsField(const Violation &violation)
{
    using enum Violation::Rule;
    return violation.path && violation.rule != Syntax
        && !(violation.path->isEmpty() && (violation.rule == Missing || violation.rule == Unknown));
}

QString ruleOfFault(const PayloadFault &fault)
{
    QStringList path;
    for (const QByteArray &segment : pointerpath::parse(fault.field.toUtf8()).value_or(pointerpath::Segments()))
        path.append(exactstring::shown(segment));
    return ruletext::of(ruletext::fieldOf(path), fault.violation);
}

} // namespace

std::optional<StatedRule> statedRule(const ErrorReading &error, QStringView errorText)
{
    if (error.violations.empty() || !std::ranges::all_of(error.violations, namesItsField))
        return std::nullopt;
    QStringList rules;
    for (const Violation &violation : error.violations)
        rules.append(ruletext::of(ruletext::fieldOf(*violation.path), violation));
    // The error may be only the first line of a text whose path is in the stack trace. And only the payload tells the
    // tag of a union in Pydantic's path from a member.
    const bool mayHaveTags
        = errorText.contains(u"validation error") || errorText.contains(u"'loc':") || errorText.contains(u"\"loc\":");
    const bool isFinal = std::ranges::none_of(error.violations, [mayHaveTags](const Violation &each) {
        return each.path->isEmpty() || each.isPathPartial || (mayHaveTags && each.path->size() > 1);
    });
    return StatedRule{ruletext::joined(std::move(rules)), isFinal};
}

QString diagnosedRule(const Diagnosis &diagnosis)
{
    const bool isSilent = diagnosis.error.kind == ErrorReading::Kind::Silent;
    const auto isStated = [&diagnosis](Violation::Rule rule) {
        return std::ranges::contains(diagnosis.error.violations, rule, &Violation::rule);
    };
    if (diagnosis.isBrokenJson()
        || (diagnosis.syntax.verdict != jsonmend::Inspection::Verdict::Valid && isStated(Violation::Rule::Syntax)))
        return ruletext::of(diagnosis.syntax);
    QStringList rules;
    for (const PayloadFault &fault : diagnosis.faults) {
        if (fault.basis == PayloadFault::Basis::Error)
            rules.append(ruleOfFault(fault));
        else if (fault.basis == PayloadFault::Basis::Comparison && (isSilent || isStated(fault.violation.rule)))
            return ruleOfFault(fault);
    }
    return ruletext::joined(std::move(rules));
}

bool dropsUnionTag(const QString &diagnosed, const QString &stated)
{
    return diagnosed.startsWith(u'/') && diagnosed.count(u'/') < stated.count(u'/');
}

} // namespace dlo
