// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/groupreader.h"

#include "brokers/failures/errorsignature.h"
#include "letters/groups/payloadvalue.h"

#include <utility>

namespace dlo {

namespace {

//! Nothing is there for an error whose signature stands for no message.
GroupValue valueOfText(const GroupBy &by, const QString &text)
{
    static const QString noMessage = errorSignature({});
    return by.kind == GroupBy::Kind::Signature && text == noMessage ? GroupValue::ofKind(GroupValue::Kind::Unknown)
                                                                    : GroupValue::ofText(text);
}

//! What \a by looks at, of all but Field.
QString textOf(const GroupBy &by, const LetterEntry &letter)
{
    switch (by.kind) {
    case GroupBy::Kind::Queue:
        return letter.queue();
    case GroupBy::Kind::Group:
        return letter.failedGroup();
    case GroupBy::Kind::Partition: // as the search language has it
        return letter.partition().value_or(letter.partitionId());
    default:
        return letter.signatures().current;
    }
}

} // namespace

GroupReader::GroupReader(GroupBy by, PayloadDecoding decoding)
    : m_by(std::move(by))
    , m_decoding(std::move(decoding))
{ }

quint32 GroupReader::numberOf(const LetterEntry &letter)
{
    return m_by.kind == GroupBy::Kind::Field
        ? numberOf(m_by.header.isEmpty() ? payloadValue(m_decoding.decoded(letter).payload(), m_by.place)
                                         : valueOf(m_by, letter))
        : numberOfText(textOf(m_by, letter));
}

GroupValue GroupReader::valueOf(const GroupBy &by, const LetterEntry &letter)
{
    if (!by.header.isEmpty()) {
        const auto headers = letter.headers();
        const auto bytes = headerValue(headers, by.header);
        if (!bytes)
            return GroupValue::ofKind(GroupValue::Kind::Missing);
        if (std::ranges::any_of(headers, [&](const Header &each) {
                return each.name == by.header && each.value.value_or("") != bytes;
            }))
            return GroupValue::ofKind(GroupValue::Kind::Several);
        GroupValue value = GroupValue::ofBytes(*bytes);
        value.isWhole = value.isWhole && bytes->isValidUtf8();
        return value;
    }
    return by.kind == GroupBy::Kind::Field ? payloadValue(letter.payload(), by.place)
                                           : valueOfText(by, textOf(by, letter));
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
