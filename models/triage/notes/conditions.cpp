// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/conditions.h"

#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::array conditionRoleNames{"unique"_L1, "kind"_L1, "incidental"_L1, "overwritten"_L1};

Condition conditionFromJson(const QJsonObject &object)
{
    const auto *const role = std::ranges::find(conditionRoleNames, object["role"_L1].toString());
    return {.role = role == conditionRoleNames.end() ? Condition::Role::Unique
                                                     : Condition::Role(role - conditionRoleNames.begin()),
            .forms = object["forms"_L1].toVariant().toStringList(),
            .values = object["values"_L1].toVariant().toStringList(),
            .required = object["required"_L1].toVariant().toStringList()};
}

QJsonObject conditionToJson(const Condition &condition)
{
    return {{"role"_L1, conditionRoleNames.at(size_t(condition.role))},
            {"forms"_L1, QJsonArray::fromStringList(condition.forms)},
            {"values"_L1, QJsonArray::fromStringList(condition.values)},
            {"required"_L1, QJsonArray::fromStringList(condition.required)}};
}

} // namespace

bool Condition::standsAlone(const QString &field) const
{
    return !values.isEmpty() || !required.isEmpty() || field.startsWith(Conditions::formPrefix)
        || role == Role::Overwritten;
}

bool Likeness::hasHashes() const
{
    return std::ranges::any_of(fields, [](const Condition &condition) {
        return std::ranges::any_of(condition.values + condition.required,
                                   [](const QString &value) { return !value.startsWith(Condition::plainMark); });
    });
}

Conditions Conditions::only(const QString &field, const QStringList &texts)
{
    Condition condition{.role = Condition::Role::Kind, .forms = {u"text"_s}};
    for (const QString &text : texts)
        condition.values += Condition::plainMark + text;
    condition.values.sort();
    return {.likenesses = {{.fields = {{field, condition}}, .messages = 1}}, .removed = {structure}};
}

QStringList Conditions::names() const
{
    QStringList all;
    for (const Likeness &likeness : likenesses) {
        for (const auto &[field, condition] : likeness.fields.asKeyValueRange()) {
            if (condition.standsAlone(field))
                all += field;
        }
    }
    all.removeDuplicates();
    if (!removed.contains(structure))
        all += structure;
    return all;
}

void Conditions::remove(const QStringList &names)
{
    removed += names;
    removed.removeDuplicates();
    for (Likeness &likeness : likenesses) {
        for (const QString &name : std::as_const(removed))
            likeness.fields.remove(name);
    }
    if (std::ranges::none_of(likenesses, &Likeness::hasHashes))
        keyCheck.clear();
}

Conditions Conditions::fromJson(const QJsonObject &object)
{
    Conditions read{.removed = object["removed"_L1].toVariant().toStringList(),
                    .keyCheck = object["keyCheck"_L1].toString(),
                    .takesOver = object["takesOver"_L1].toVariant().toStringList()};
    for (const auto &each : object["likenesses"_L1].toArray()) {
        const QJsonObject stored = each.toObject();
        Likeness &likeness = read.likenesses.emplace_back(Likeness{.messages = stored["messages"_L1].toInteger()});
        const QJsonObject fields = stored["fields"_L1].toObject();
        for (auto field = fields.begin(); field != fields.end(); ++field)
            likeness.fields.insert(field.key(), conditionFromJson(field.value().toObject()));
    }
    return read;
}

QJsonObject Conditions::toJson() const
{
    QJsonArray all;
    for (const Likeness &likeness : likenesses) {
        QJsonObject fields;
        for (const auto &[field, condition] : likeness.fields.asKeyValueRange())
            fields.insert(field, conditionToJson(condition));
        all += QJsonObject{{"fields"_L1, fields}, {"messages"_L1, likeness.messages}};
    }
    return {{"likenesses"_L1, all},
            {"removed"_L1, QJsonArray::fromStringList(removed)},
            {"keyCheck"_L1, keyCheck},
            {"takesOver"_L1, QJsonArray::fromStringList(takesOver)}};
}

} // namespace dlo
