// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/groupreader.h"

#include "messages/diagnosis/cause.h"

#include <utility>

namespace dlo {

namespace {

GroupValue valueOfText(const GroupBy &by, const QString &text)
{
    return by.kind == GroupBy::Kind::Signature ? GroupReader::valueOfCause(text) : GroupValue::ofText(text);
}

//! What \a by looks at, of all but Field.
QString textOf(const GroupBy &by, const LetterEntry &letter, const MessageDecoder &decoder)
{
    switch (by.kind) {
    case GroupBy::Kind::Queue:
        return letter.queue();
    case GroupBy::Kind::Group:
        return letter.failedGroup();
    case GroupBy::Kind::Partition: // as the search language has it
        return letter.partition().value_or(letter.partitionId());
    default:
        return causeOf(letter, decoder);
    }
}

GroupValue groupValueAt(const JsonIndex &json, JsonIndex::Token token)
{
    if (!json.isContainer(token))
        return GroupValue::ofToken(json.token(token));
    return GroupValue::ofKind(json.isObject(token) ? GroupValue::Kind::Object : GroupValue::Kind::Array);
}

//! Distinguishes what a filter does, so that a row's count equals that of its filter.
GroupValue valueOfField(FieldReader &message, const FieldPath &field)
{
    using enum GroupValue::Kind;
    if (!message.letter().payload())
        return GroupValue::ofKind(NoPayload);
    const FieldReader::Found found = message.find(field);
    if (found.values.empty())
        return GroupValue::ofKind(!message.isJson()                                  ? NotJson
                                      : !found.isComplete || message.mayHideFields() ? Unknown
                                                                                     : Missing);
    const GroupValue first = groupValueAt(*found.json, found.values.front());
    const auto differs = [&](JsonIndex::Token token) { return groupValueAt(*found.json, token) != first; };
    return std::any_of(found.values.begin() + 1, found.values.end(), differs) ? GroupValue::ofKind(Several) : first;
}

} // namespace

GroupReader::GroupReader(GroupBy by, MessageDecoder decoder)
    : m_by(std::move(by))
    , m_decoder(std::move(decoder))
{ }

quint32 GroupReader::numberOf(const LetterEntry &letter)
{
    return m_by.kind == GroupBy::Kind::Field ? numberOf(valueOf(m_by, letter, m_decoder))
                                             : numberOfText(textOf(m_by, letter, m_decoder));
}

GroupValue GroupReader::valueOf(const GroupBy &by, const LetterEntry &letter, const MessageDecoder &decoder)
{
    if (!by.field.header().isEmpty()) {
        const auto headers = letter.headers();
        const auto bytes = headerValue(headers, by.field.header());
        if (!bytes)
            return GroupValue::ofKind(GroupValue::Kind::Missing);
        if (std::ranges::any_of(headers, [&](const Header &each) {
                return each.name == by.field.header() && each.value.value_or("") != bytes;
            }))
            return GroupValue::ofKind(GroupValue::Kind::Several);
        GroupValue value = GroupValue::ofBytes(*bytes);
        value.isWhole = value.isWhole && bytes->isValidUtf8();
        return value;
    }
    FieldReader message(letter, decoder);
    return by.kind == GroupBy::Kind::Field ? valueOfField(message, by.field)
                                           : valueOfText(by, textOf(by, letter, decoder));
}

GroupValue GroupReader::valueOfCause(const QString &cause)
{
    GroupValue value = GroupValue::ofText(cause == CauseKey::noError ? QString() : cause);
    value.key = GroupValue::ofText(CauseKey::versioned(cause)).key; // notes are stored under it
    return value;
}

quint32 GroupReader::numberOfText(const QString &text)
{
    const auto known = m_texts.constFind(text);
    const quint32 number = known != m_texts.cend() ? *known : numberOf(valueOfText(m_by, text));
    if (known == m_texts.cend() && m_texts.size() < mostTexts)
        m_texts.insert(text, number);
    return number;
}

quint32 GroupReader::numberOf(const GroupValue &value)
{
    const auto known = m_numbers.constFind(value.key);
    if (known != m_numbers.cend())
        return *known;
    const auto number = quint32(m_groups.size());
    m_numbers.insert(value.key, number);
    m_groups.push_back(value);
    return number;
}

} // namespace dlo
