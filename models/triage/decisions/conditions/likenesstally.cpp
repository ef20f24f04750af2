// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/conditions/likenesstally.h"

#include "payload/fields/plainwords.h"
#include "triage/decisions/conditions/valuerole.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

constexpr size_t mostTalliedValues = 100;
constexpr size_t mostTalliedFields = 2000;

//! An error that quotes the payload says less about a value than its field there does.
Condition::Role roleInMessage(const QString &name, const QByteArray &json, const MessageValues &message)
{
    const Condition::Role own = valuerole::of(name, json);
    if (own != Condition::Role::Incidental || !name.startsWith(MessageValues::error))
        return own;
    for (const auto &[field, values] : message.fields.asKeyValueRange()) {
        if (field.startsWith(u'/') && values.contains(json))
            return valuerole::of(field, json);
    }
    return own;
}

bool writesConstant(const Change &fix, const QByteArrayList &before, const QByteArrayList &after)
{
    return std::ranges::any_of(fix.constants(), [&](const QByteArray &constant) {
        const auto isIt
            = [text = QString::fromUtf8(constant)](const QByteArray &json) { return textOfValue(json) == text; };
        return std::ranges::count_if(after, isIt) > std::ranges::count_if(before, isIt);
    });
}

} // namespace

LikenessTally::LikenessTally(Change fix, RepublishRules rules, MaskRules masks)
    : m_fix(std::move(fix))
    , m_rules(std::move(rules))
    , m_masks(std::move(masks))
{ }

Condition::Role LikenessTally::Field::role() const
{
    Condition::Role found = isOverwritten ? Condition::Role::Overwritten : Condition::Role::Unique;
    for (const Value &value : values | std::views::values)
        found = std::max(found, value.role);
    return found;
}

//! Whether later messages are likely to have further values. A few that recur are rather all there are.
bool LikenessTally::Field::varies(const QString &name) const
{
    constexpr size_t mostKinds = 10;
    const auto has = [this](Condition::Role role) {
        return std::ranges::contains(values | std::views::values, role, &Value::role);
    };
    const bool isKind = !has(Condition::Role::Unique) && !has(Condition::Role::Incidental);
    if (isOverwritten)
        return !isKind && values.size() > mostKinds;
    if (has(Condition::Role::Unique) || values.size() >= mostTalliedValues)
        return true;
    const auto unshared = size_t(std::ranges::count_if(values | std::views::values,
                                                       [this](const Value &each) { return each.messages < messages; }));
    if (isOfKind) // an error that quotes a tenant may be about that one
        return valuerole::namesTenant(name) && !name.startsWith(MessageValues::error) && unshared > mostKinds;
    const bool areMostlyDifferent = qint64(unshared) * 2 > messages;
    return isKind ? unshared > mostKinds || (unshared > 2 && areMostlyDifferent) : unshared > 2 || areMostlyDifferent;
}

void LikenessTally::add(const LetterEntry &letter, const MessageValues &message)
{
    ++m_messages;
    QList<std::pair<QString, QString>> combination;
    for (const auto &[name, values] : message.fields.asKeyValueRange()) {
        if (m_fields.size() >= mostTalliedFields && !m_fields.contains(name))
            continue;
        addField(name, values, letter, message);
        if (values.size() == 1 && m_fields[name].isOfKind)
            combination.emplace_back(name, textOfValue(values.front()));
    }
    if (m_combinations.size() <= mostTalliedFields)
        m_combinations.insert(combination);
    if (!m_fix.isNone())
        addEffectOfFix(letter, message);
}

void LikenessTally::addField(const QString &name, const QByteArrayList &values, const LetterEntry &letter,
                             const MessageValues &message)
{
    Field &field = m_fields[name];
    if (field.messages++ == 0)
        field.isOfKind = valuerole::namesKind(name);
    QSet<QString> seen;
    for (const QByteArray &json : values) {
        field.forms += valuerole::formOf(json);
        if (!m_fix.isNone())
            field.exactForms += valuerole::exactFormOf(json);
        const QString text = textOfValue(json);
        auto value = field.values.find(text);
        if (value == field.values.end() && field.values.size() < mostTalliedValues)
            value = field.values
                        .emplace(text,
                                 Value{letter, roleInMessage(name, json, message), valuerole::isLasting(name, json)})
                        .first;
        if (value != field.values.end() && !seen.contains(text)) {
            seen += text;
            ++value->second.messages;
        }
    }
}

void LikenessTally::addEffectOfFix(const LetterEntry &letter, const MessageValues &message)
{
    const MessageValues result = MessageValues::afterFix(letter, m_fix, m_rules).value_or(message);
    for (const auto &[name, after] : result.fields.asKeyValueRange()) {
        const QByteArrayList before = message.fields.value(name);
        // A payload that was no JSON has none of these fields to lose.
        const bool isInPayload = name.startsWith(u'/') && !message.fields.contains(MessageValues::text);
        if (before == after || (!isInPayload && !name.startsWith(MessageValues::header)))
            continue;
        if (writesConstant(m_fix, before, after))
            m_fields[name].isOverwritten = true;
        else if (!before.isEmpty())
            m_fields[name].isConverted = true;
        // An object or an array has been replaced as a whole.
        const QString inside = name + u'/';
        for (auto lost = message.fields.lowerBound(inside);
             lost != message.fields.end() && lost.key().startsWith(inside); ++lost)
            m_fields[lost.key()].isOverwritten |= !result.fields.contains(lost.key()) && !m_fix.constants().isEmpty();
    }
}

QString LikenessTally::stored(const QString &field, const QString &text, const LetterEntry &letter)
{
    if (!m_private.contains(letter.key()))
        m_private.insert(letter.key(), PrivateValues(letter, m_masks, m_rules.decoder()));
    if (!m_private[letter.key()].contains(field, text))
        return Condition::plainMark + text;
    if (!m_key)
        m_key = ConditionKey::loadOrCreate();
    return m_key->hash(field, text);
}

QStringList LikenessTally::formList(const Field &field, const QSet<QString> &forms) const
{
    QStringList list = forms.values();
    if (field.messages < m_messages)
        list += Condition::absent;
    list.sort();
    return list;
}

Condition LikenessTally::conditionOf(const QString &name, const Field &field)
{
    Condition condition{.role = field.role(), .forms = formList(field, field.forms)};
    const bool varies = field.varies(name);
    for (const auto &[text, value] : field.values) {
        const bool isRequired = value.role == Condition::Role::Kind && value.messages == field.messages;
        if (!varies)
            condition.values += stored(name, text, value.letter);
        if (isRequired)
            condition.required += stored(name, text, value.letter);
    }
    condition.values.sort();
    condition.required.sort();
    return condition;
}

//! Tenant A in version 1 and tenant B in version 2 say nothing about tenant A in version 2.
std::vector<Likeness> LikenessTally::byCombination(const Likeness &all)
{
    constexpr size_t mostCombinations = 50;
    std::vector<Likeness> found;
    for (const auto &combination : std::as_const(m_combinations)) {
        Likeness narrowed = all;
        for (const auto &[name, text] : combination) {
            Condition &condition = narrowed.fields[name];
            const auto value = m_fields[name].values.find(text);
            if (condition.values.size() > 1 && value != m_fields[name].values.end())
                condition.values = {stored(name, text, value->second.letter)};
        }
        if (!std::ranges::contains(found, narrowed))
            found.push_back(std::move(narrowed));
        if (found.size() > mostCombinations)
            return {all};
    }
    return found;
}

std::vector<Likeness> LikenessTally::finish()
{
    Likeness likeness{.messages = m_messages};
    for (auto &[name, field] : m_fields) {
        // An ID that several messages share is that of an account or the like, which may be why they failed.
        for (Value &value : field.values | std::views::values) {
            if (value.role == Condition::Role::Unique && value.isLasting && value.messages == m_messages
                && m_messages > 1)
                value.role = Condition::Role::Incidental;
        }
        likeness.fields.insert(name, conditionOf(name, field));
        if (field.isConverted)
            likeness.fields.insert(Conditions::formPrefix + name, {.forms = formList(field, field.exactForms)});
    }
    return m_combinations.size() > mostTalliedFields ? std::vector{likeness} : byCombination(likeness);
}

} // namespace dlo
