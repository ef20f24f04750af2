// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/changeerror.h"
#include "core/base64style.h"
#include "payload/decode/decoder.h"
#include "json/jsontext.h"

#include <QByteArray>
#include <QString>

#include <cstdint>
#include <optional>
#include <vector>
#include <array>

namespace dlo {

//! What find-and-replace is to do.
struct ReplaceSpecification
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

    bool operator==(const ReplaceSpecification &) const = default;
};

//! Which columns of a CSV file are used. Each is FIELD or FIELD=COLUMN; see LookupField.
struct LookupSpecification
{
    QString match = {};
    QStringList set = {};
    bool operator==(const LookupSpecification &) const = default;
};

struct ConvertSpecification
{
    enum class To : std::uint8_t
    {
        Number,
        Text,
        Upper,
        Lower,
        Trim,
        Date
    };
    //! In the order of To.
    static constexpr std::array names{"number", "text", "upper", "lower", "trim", "date"};

    QString place = {}; //!< a JSON Pointer, a JSONPath or names with dots
    To to = To::Number;
    // Of Date: "iso", "seconds", "milliseconds" or a QDateTime format.
    QString fromFormat = {};
    QString toFormat = {};
    bool operator==(const ConvertSpecification &) const = default;
};

//! What a change is made from.
struct ChangeSpecification
{
    enum class Kind : std::uint8_t
    {
        None, //!< every payload as it is
        Payload, //!< text is the payload for all, any bytes
        JsonPatch, //!< text is a JSON Patch (RFC 6902), with the extensions in jsonpatch.h
        MergePatch, //!< text is a JSON Merge Patch (RFC 7396)
        Replace, //!< see replace
        Lookup, //!< text is a CSV file; see lookup
        Convert //!< see convert
    };
    Kind kind = Kind::None;
    QByteArray text = {};
    ReplaceSpecification replace = {};
    //! Not for None and Payload: the payload is decoded with these, outermost first, then changed and
    //! encoded again.
    std::vector<DecoderId> decoders = {};
    //! The change contains values from a decrypted payload, so it is written to disk only on request.
    bool decrypted = false;
    LookupSpecification lookup = {};
    ConvertSpecification convert = {};
    //! It was made for payloads as their queue's decoders give them, and is refused where the queue has none.
    bool needsQueueDecoders = false;
    Spelling spelling = {}; //!< of the queue's messages, for those that do not show it

    bool operator==(const ChangeSpecification &) const = default;
};

} // namespace dlo
