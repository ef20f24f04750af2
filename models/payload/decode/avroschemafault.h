// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsontext.h"
#include "payload/decode/decodelimit.h"

namespace dlo {

//! Why a text is not an Avro schema. A view makes the sentence.
struct AvroSchemaFault
{
    static constexpr qsizetype maxSize = qsizetype(1024) * 1024; //!< bytes of a schema in a file or a container
    static constexpr int maxDepth = 100; //!< types within types
    static constexpr int maxName = 1000; //!< bytes of a full name; each type of a namespace holds a copy of it

    enum class Cause : std::uint8_t
    {
        NotJson, //!< see json
        LoneSurrogate,
        TooDeep,
        LongName,
        NotAType, //!< neither a name, an object nor a union
        UnknownType, //!< see name
        DefinedTwice, //!< see name
        UnionInUnion,
        MissingMember, //!< see name
        BadMember, //!< a member's value is of the wrong kind; see name
        Protocol //!< an .avpr file
    };
    Cause cause = Cause::NotAType;
    qsizetype offset = 0; //!< byte in the schema
    QByteArray name = {};
    JsonError json = {};

    [[nodiscard]] DecodeLimit limit() const
    {
        return cause == Cause::TooDeep ? DecodeLimit::AvroSchemaDepth
            : cause == Cause::LongName ? DecodeLimit::AvroName
                                       : DecodeLimit::None;
    }
};

} // namespace dlo
