// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/conditiontexts.h"

#include "triage/decisions/conditions/messagevalues.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::conditiontexts {

namespace {

struct ConditionTexts
{
    Q_DECLARE_TR_FUNCTIONS(ConditionTexts)
};

QString alternativesOf(QStringList values)
{
    constexpr qsizetype mostValues = 4;
    if (values.size() > mostValues)
        values = values.first(mostValues) << u"…"_s;
    return values.join(u" | "_s);
}

QString textOf(const QString &field, const Condition &condition, bool withValues)
{
    QStringList forms = condition.forms;
    const bool mayBeAbsent = forms.removeOne(Condition::absent);
    if (field.startsWith(Conditions::formPrefix))
        return ConditionTexts::tr("%1 like %2", "a field, and a sample of its form such as 9.9")
            .arg(visible(field), alternativesOf(forms));
    if (forms.isEmpty())
        return ConditionTexts::tr("%1 is missing", "a field").arg(visible(field));
    QStringList values = condition.values.isEmpty() ? condition.required : condition.values;
    const auto isPlain = [](const QString &value) { return value.startsWith(Condition::plainMark); };
    if (!withValues || values.isEmpty() || !std::ranges::all_of(values, isPlain))
        return ConditionTexts::tr("%1 as reviewed", "a field").arg(visible(field));
    for (QString &value : values)
        value = value.size() == 1 ? u"\"\""_s : visible(value.mid(1));
    if (condition.values.isEmpty() || (values.size() > 1 && condition.values == condition.required))
        return ConditionTexts::tr("%1 has %2", "an array, and some of its values")
            .arg(visible(field), values.join(u" & "_s));
    if (mayBeAbsent)
        values += ConditionTexts::tr("(missing)", "a field");
    return u"%1 = %2"_s.arg(visible(field), alternativesOf(values));
}

int rankOf(const QString &field, const Condition &condition)
{
    if (condition.role == Condition::Role::Overwritten || field.startsWith(Conditions::formPrefix))
        return 0;
    if (field.startsWith(MessageValues::header))
        return 3;
    return field.startsWith(MessageValues::error) ? 2 : 1;
}

} // namespace

QList<Shown> of(const Likeness &likeness, bool withValues)
{
    QList<Shown> shown;
    for (const auto &[field, condition] : likeness.fields.asKeyValueRange()) {
        if (condition.standsAlone(field))
            shown += Shown{field, textOf(field, condition, withValues)};
    }
    std::ranges::stable_sort(shown, {},
                             [&](const Shown &each) { return rankOf(each.name, likeness.fields.value(each.name)); });
    return shown;
}

QString structure()
{
    return ConditionTexts::tr("the same fields");
}

QString anyContent()
{
    return ConditionTexts::tr("any content");
}

QString line(const Conditions &conditions, bool withValues)
{
    QStringList alternatives;
    for (const Likeness &likeness : conditions.likenesses) {
        QStringList texts;
        for (const Shown &each : of(likeness, withValues))
            texts += each.text;
        if (!conditions.removed.contains(Conditions::structure))
            texts += structure();
        alternatives += texts.isEmpty() ? anyContent() : texts.join(u", "_s);
    }
    alternatives.removeDuplicates();
    return alternatives.join(u"; %1 "_s.arg(ConditionTexts::tr("or")));
}

} // namespace dlo::conditiontexts
