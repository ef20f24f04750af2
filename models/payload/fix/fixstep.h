// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonmend.h"

#include <QByteArray>
#include <QMap>
#include <QStringList>

#include <array>
#include <cstdint>
#include <optional>
#include <variant>

/*! The steps of a fix. They are data only, so a colleague's file can run nothing. A \c place is a JSON Pointer in which
    the segment "*" stands for every element of an array (content/pointerpattern.h). The place "header:NAME" makes a
    HeaderStep of Set, Add, Remove, Move, Replace and Convert. */
namespace dlo::step {

//! One payload in place of all. It cannot be combined with other steps.
struct Payload
{
    QByteArray bytes = {};
    bool operator==(const Payload &) const = default;
};

//! A payload, headers or both for each message, by SchemaContext::message. It cannot be combined with other steps.
struct Payloads
{
    QMap<QString, QByteArray> byMessage = {};
    QMap<QString, QByteArray> headersByMessage = {}; //!< JSON, see headerjson::Rows
    bool operator==(const Payloads &) const = default;
};

//! A JSON Patch (RFC 6902), with the extensions in jsonpatch.h.
struct Patch
{
    QByteArray text = {};
    bool operator==(const Patch &) const = default;
};

//! A JSON Merge Patch (RFC 7396).
struct Merge
{
    QByteArray text = {};
    bool operator==(const Merge &) const = default;
};

//! Find and replace.
struct Replace
{
    enum class Where : std::uint8_t
    {
        Pointer, //!< JSON Pointer (RFC 6901); "" is the whole payload
        Path //!< JSONPath (RFC 9535)
    };
    enum class Find : std::uint8_t
    {
        Anything, //!< whatever is at the place
        Value, //!< a JSON value, compared by what it means: 1.0 is 1, and objects have no order
        Text, //!< in strings, each time it occurs
        Expression //!< a regular expression (PCRE2), in strings, each time it matches
    };
    Where where = Where::Pointer;
    QString place = {};
    Find find = Find::Anything;
    QString what = {}; //!< of Value JSON; of Anything nothing
    bool ignoreCase = false; //!< of Text and Expression
    //! For Anything and Value JSON, put in as it is written here. For Text the text itself. For Expression a text in
    //! which \\0 to \\9 are what was matched and its groups, and \\\\ is a backslash.
    QString with = {};

    bool operator==(const Replace &) const = default;
};

//! Values from a CSV file. \c match and \c set are FIELD or FIELD=COLUMN; see LookupField.
struct Lookup
{
    QString match = {};
    QStringList set = {};
    QByteArray csv = {};
    bool operator==(const Lookup &) const = default;
};

//! Computes each value from itself. Nulls, and values that have the wanted form already, stay.
struct Convert
{
    enum class To : std::uint8_t
    {
        Number, //!< \c fromFormat may name the decimal sign, "." or ","
        Text,
        Upper,
        Lower,
        Trim,
        Date,
        Boolean, //!< from true, false, yes, no, 1 and 0, quoted or not
        Scale, //!< by ten to the power of \c amount; with \c fromFormat ".", only numbers with a decimal point
        Round, //!< to \c amount decimal places, halves away from zero
        Integer, //!< drops a fraction of zeros, and refuses any other
        Cut, //!< to \c amount characters (code points)
        Strip, //!< removes every character of values[0]
        Allowed, //!< to the one of \c values that differs only in case, spaces and punctuation
        Array, //!< wraps the value in an array
        Element, //!< the only element of an array
        Split, //!< text to an array of trimmed strings, at values[0]
        Unquote, //!< the object or array that a string contains; the place may be the whole payload
        Quote, //!< an object or array as a string
        Affix //!< adds the prefix values[0] and the suffix values[1] where they are absent
    };
    //! In the order of To.
    static constexpr std::array names{"number",  "text",  "upper",   "lower", "trim",  "date",    "boolean",
                                      "scale",   "round", "integer", "cut",   "strip", "allowed", "array",
                                      "element", "split", "unquote", "quote", "affix"};

    QString place = {}; //!< also a JSONPath, or names with dots
    To to = To::Number;
    //! Of Date: "iso", "seconds", "milliseconds", "microseconds", "nanoseconds" or a QDateTime format. "iso" keeps the
    //! fraction and the offset. \c toFormat may also be "iso-utc", or "iso-local" for times without a zone.
    QString fromFormat = {};
    QString toFormat = {};
    QString zone = {}; //!< of times that have none: "UTC", "+02:00" or an IANA name. Empty: NoTimeZone.
    int amount = 0;
    QStringList values = {};
    //! Gives the bytes that change format 4 did: times in UTC with milliseconds, strings escaped anew, null refused.
    bool isVersion4 = false;

    bool operator==(const Convert &) const = default;
};

//! Mends text that is not JSON.
struct Mend
{
    JsonDefect defect = JsonDefect::ByteOrderMark;
    bool operator==(const Mend &) const = default;
};

/*! Replaces existing values. With \c only, just those that equal it; a payload that has neither that value nor the new
    one is refused as a whole, unless \c only is null or an empty string. */
struct Set
{
    QString place = {};
    QByteArray value = {}; //!< JSON
    std::optional<QByteArray> only = std::nullopt; //!< JSON
    bool operator==(const Set &) const = default;
};

//! Adds a member to each object that lacks it.
struct Add
{
    QString place = {};
    QByteArray value = {}; //!< JSON
    std::optional<QString> before = std::nullopt; //!< a member's name; last if there is no such member
    bool operator==(const Add &) const = default;
};

//! Removes members or elements; with \c only, just those that equal it.
struct Remove
{
    QString place = {};
    std::optional<QByteArray> only = std::nullopt; //!< JSON
    bool operator==(const Remove &) const = default;
};

/*! Moves a member without overwriting one. In the same object it keeps its position. Missing objects on the way to \c
   to are created. "*" may occur only in the common beginning. \c to may lie inside \c place, which wraps the value in
   an object, or around it, which unwraps it and drops the wrapper; either may then be the whole payload. */
struct Move
{
    QString place = {};
    QString to = {};
    bool operator==(const Move &) const = default;
};

} // namespace dlo::step

namespace dlo {

using FixStep = std::variant<step::Payload, step::Patch, step::Merge, step::Replace, step::Lookup, step::Convert,
                             step::Mend, step::Set, step::Add, step::Remove, step::Move, step::Payloads>;
using FixSteps = std::vector<FixStep>;

} // namespace dlo
