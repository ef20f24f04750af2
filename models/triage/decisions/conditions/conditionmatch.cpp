// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/conditions/conditionmatch.h"

#include "payload/fields/plainwords.h"
#include "triage/decisions/conditions/valuerole.h"

#include <algorithm>

namespace dlo {

namespace {

//! Whether the values of one field meet its condition.
bool meetsCondition(const QByteArrayList &values, const QString &field, const Condition &condition,
                    const ConditionKey &key)
{
    if (values.isEmpty())
        return condition.forms.contains(Condition::absent);
    const auto formOf = field.startsWith(Conditions::formPrefix) ? valuerole::exactFormOf : valuerole::formOf;
    QStringList missing = condition.required;
    for (const QByteArray &json : values) {
        if (!condition.forms.contains(formOf(json)))
            return false;
        if (condition.values.isEmpty() && missing.isEmpty())
            continue;
        const QString text = textOfValue(json);
        const QString plain = Condition::plainMark + text;
        const QString stored
            = condition.values.contains(plain) || missing.contains(plain) ? plain : key.hash(field, text);
        if (!condition.values.isEmpty() && !condition.values.contains(stored))
            return false;
        missing.removeOne(stored);
    }
    return missing.isEmpty();
}

bool hasLikeness(const MessageValues &message, const Likeness &likeness, const QStringList &removed,
                 const ConditionKey &key)
{
    const bool comparesStructure = !removed.contains(Conditions::structure);
    for (const auto &[field, condition] : likeness.fields.asKeyValueRange()) {
        const QString place
            = field.startsWith(Conditions::formPrefix) ? field.mid(Conditions::formPrefix.size()) : field;
        if ((comparesStructure || condition.standsAlone(field))
            && !meetsCondition(message.fields.value(place), field, condition, key))
            return false;
    }
    return !comparesStructure
        || std::all_of(message.fields.keyBegin(), message.fields.keyEnd(), [&](const QString &field) {
               return likeness.fields.contains(field) || removed.contains(field);
           });
}

} // namespace

bool meetsConditions(const MessageValues &message, const Conditions &conditions, const ConditionKey &key)
{
    if (!conditions.keyCheck.isEmpty() && conditions.keyCheck != key.check())
        return false;
    return std::ranges::any_of(conditions.likenesses, [&](const Likeness &likeness) {
        return hasLikeness(message, likeness, conditions.removed, key);
    });
}

} // namespace dlo
