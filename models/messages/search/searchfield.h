// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringView>

#include <array>
#include <cstdint>
#include <optional>

namespace dlo {

//! What of a letter is searched in.
enum class SearchField : std::uint8_t
{
    Anywhere, //!< error, ids, names and payload
    Queue,
    Group,
    Partition,
    Error, //!< and the exception type
    Header, //!< a name, a value or "name=value"
    Cause, //!< causeOf()
    Signature, //!< only recognised, so that it is refused and not searched for as text
    Id, //!< any of its ids
    Trace,
    Payload,
    Size, //!< of the payload, bytes
    Retries,
    Failed, //!< when
    Enqueued,
    Expires, //!< when the broker will drop it
};

//! How a field or a JSON value is compared.
enum class SearchSign : std::uint8_t
{
    None,
    Equal,
    NotEqual,
    Same, //!< "===": of this JSON type and equal
    NotSame, //!< "!==": of this JSON type and not equal
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    Like, //!< a regular expression
};

struct SearchFieldName
{
    SearchField field;
    const char16_t *name;
};

//! As they are written before the colon, in the order in which they are offered.
inline constexpr std::array searchFieldNames{
    SearchFieldName{SearchField::Error, u"error"},         SearchFieldName{SearchField::Queue, u"queue"},
    SearchFieldName{SearchField::Group, u"group"},         SearchFieldName{SearchField::Partition, u"partition"},
    SearchFieldName{SearchField::Failed, u"failed"},       SearchFieldName{SearchField::Retries, u"retries"},
    SearchFieldName{SearchField::Size, u"size"},           SearchFieldName{SearchField::Id, u"id"},
    SearchFieldName{SearchField::Payload, u"payload"},     SearchFieldName{SearchField::Cause, u"cause"},
    SearchFieldName{SearchField::Enqueued, u"enqueued"},   SearchFieldName{SearchField::Trace, u"trace"},
    SearchFieldName{SearchField::Expires, u"expires"},     SearchFieldName{SearchField::Header, u"header"},
    SearchFieldName{SearchField::Signature, u"signature"},
};

//! Case does not matter; nothing for any other word.
[[nodiscard]] inline std::optional<SearchField> searchFieldOf(QStringView name)
{
    for (const SearchFieldName &known : searchFieldNames) {
        if (name.compare(QStringView(known.name), Qt::CaseInsensitive) == 0)
            return known.field;
    }
    return std::nullopt;
}

//! Not "cause", which is a word of many errors. It is a field only in "cause:value"; see SearchLexer::fieldName().
[[nodiscard]] inline bool isField(QStringView name)
{
    return searchFieldOf(name).value_or(SearchField::Cause) != SearchField::Cause;
}

[[nodiscard]] inline bool isNumberField(SearchField field)
{
    return field == SearchField::Size || field == SearchField::Retries;
}

[[nodiscard]] inline bool isTimeField(SearchField field)
{
    return field == SearchField::Failed || field == SearchField::Enqueued || field == SearchField::Expires;
}

//! Names are looked for as a whole, so that "queue:orders" is not "orders-eu" too; "*" stands for the rest.
[[nodiscard]] inline bool isNameField(SearchField field)
{
    return field == SearchField::Queue || field == SearchField::Group || field == SearchField::Partition;
}

//! Takes alternatives separated by commas.
[[nodiscard]] inline bool isListField(SearchField field)
{
    return isNameField(field) || field == SearchField::Id || field == SearchField::Trace;
}

} // namespace dlo
