// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <cstdint>

namespace dlo {

//! Why a search line says nothing, and where in it. A view makes the sentence.
struct SearchError
{
    enum class Code : std::uint8_t
    {
        TooLong, //!< more than LetterSearch::maxText characters
        TooDeep, //!< more than LetterSearch::maxNesting brackets and "not" in each other
        UnclosedQuote,
        UnclosedBracket,
        UnexpectedBracket, //!< a ")" that nothing opened, or "()"
        MissingTerm, //!< nothing behind "and", "or" or "not", or before the first two
        MissingValue, //!< nothing behind "queue:", "=" or "~"
        BadNumber, //!< retries: a whole number, or two with ".." between
        BadSize, //!< size: a number with or without a unit
        BadTime, //!< failed: a day, a time, a duration, or two with ".." between
        BadPointer, //!< not a JSON Pointer
        BadPath, //!< not a JSONPath
        BadExpression, //!< not a regular expression; see reason
        BadDecimal, //!< a comma in a number that is compared with a JSON value
        BadComparison, //!< "<" or ">" after a field that holds text
        AmbiguousDate, //!< "01/02/2026"
        UnknownZone,
        UnknownField, //!< a comparison with a name that is neither a field nor a JSON path
        SignatureTerm, //!< "signature:", which stored filters and scripts may have
        TooManyValues, //!< a list of more than ValueList::maxValues values or ValueList::maxText characters
        NoValues, //!< a list that is empty, or has only a header
        RoundedValue, //!< a long number that a spreadsheet has turned into "1.23457E+17"; see reason
        UnknownColumn, //!< a table has no column for the field; reason lists its headers
        BadList, //!< a list in brackets has something other than values and commas
    };
    Code code = Code::TooLong;
    qsizetype offset = 0; //!< in UTF-16 units
    qsizetype size = 0; //!< of the piece concerned; 0: what is missing would stand here
    QString reason = {}; //!< PCRE2's own words for BadExpression; otherwise the text concerned
    QString corrected = {}; //!< the whole line as it was probably meant; empty if there is no guess

    bool operator==(const SearchError &) const = default;
};

} // namespace dlo
