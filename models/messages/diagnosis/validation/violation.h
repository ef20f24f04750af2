// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

#include <cstdint>
#include <optional>

namespace dlo {

//! A rule that a payload breaks. Whatever is not known keeps its default.
struct Violation
{
    enum class Rule : std::uint8_t
    {
        Invalid, //!< only the place is known; see \c detail
        Syntax,
        Type,
        Missing,
        Unknown, //!< the member is not expected
        NotAllowed, //!< an enumeration or a constant
        Format,
        Pattern,
        TooLong,
        TooShort,
        TooLarge,
        TooSmall,
        Empty, //!< null or blank
        NulCharacter,
        WhiteSpace //!< around the value
    };
    enum class Type : std::uint8_t
    {
        Any,
        Null,
        Boolean,
        Integer,
        Number,
        String,
        Array,
        Object
    };
    enum class Format : std::uint8_t
    {
        Any,
        DateTime, //!< ISO 8601 with a zone
        LocalDateTime,
        Date,
        Time,
        EpochSeconds,
        EpochMilliseconds,
        Uuid,
        Email,
        Uri
    };

    Rule rule = Rule::Invalid;
    /*! Names and indexes as the error gives them, which may differ from the payload's in case, or lack indexes and
       outer names. Empty for the whole payload. For Missing and Unknown it includes the member. */
    std::optional<QStringList> path = std::nullopt;
    Type expected = Type::Any;
    Type actual = Type::Any;
    Format format = Format::Any;
    QStringList allowed = {}; //!< values without quotes; for Unknown, the known names
    QString limit = {}; //!< a length, a bound or a pattern
    QString detail = {}; //!< the validator's words for an Invalid rule or an unlisted format, without values
    std::optional<QString> value = std::nullopt; //!< the rejected one, without quotes
    int line = 0; //!< from 1
    int column = 0;
    bool isPathPartial = false; //!< the error names a member without saying where it is
    QString owner = {}; //!< the class that has that member

    bool operator==(const Violation &) const = default;
};

} // namespace dlo
