// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"
#include "base/json/jsontext.h"
#include "payload/decode/decodelimit.h"

#include <QByteArray>
#include <QString>

#include <cstdint>
#include <optional>

namespace dlo {

//! Why a change does not apply to a payload, which is then left alone as a whole. A view makes the sentence.
struct Refusal
{
    enum class Code : std::uint8_t
    {
        NotJson, //!< see json; an empty payload, a byte order mark and invalid UTF-8 too
        PayloadTooLarge, //!< more than Change::maxPayload bytes
        PathNotFound, //!< nothing is there, or what is around it is no object or array
        NothingSelected, //!< the JSONPath selects nothing
        NothingFound, //!< the places are there, and what is to be found is in none of them
        TestFailed, //!< of JSON Patch
        Ambiguous, //!< an object on the way has the name twice, so that nobody knows which one is meant
        TooDeep, //!< more than jsontext::maxDepth levels, in the payload or in the result
        ResultTooLarge, //!< more than Change::maxPayload bytes, or as much was written on the way
        TooExpensive, //!< more work than is done for one payload, by a regular expression for example
        NotAnObject, //!< a merge patch would merge an object into an array or a scalar, and so replace it
        DiscardsPayload, //!< nothing of the payload would be left
        AlreadyExists, //!< "create" or "rename" would overwrite a member
        NotDecodable, //!< one of the change's decoders cannot read the payload
        NotEncodable, //!< the result cannot be encoded again without altering it
        // The payload names a schema in the registry; detail is its ID.
        SchemaNotFound,
        SchemaDenied,
        RegistryUnavailable,
        UnusableSchema,
        SchemaMismatch, //!< the payload cannot be decoded with it
        // The result does not fit that schema; see pointer.
        InvalidField, //!< detail: DecodeProblem::expected
        MissingField,
        UnknownField,
        ConflictingField,
        NoRegistry, //!< the payload names the schema in detail, but the connection has no registry
        // The queue's decoders:
        DecoderFailed, //!< detail is a sentence
        NotInQueueFormat, //!< detail: decoder::nameOf()
        NoQueueDecoders, //!< see ChangeSpecification::needsQueueDecoders
        NotDecrypted, //!< although it is to be sent as plain text
        LeavesEncryption, //!< see pointer
        // A value for each message; see pointer.
        NoLookupKey,
        KeyNotInTable,
        DuplicateKey,
        EmptyCell,
        DamagedNumber, //!< by a spreadsheet
        AmbiguousType,
        AmbiguousNumber, //!< "1,234"
        NotConvertible,
        NoTimeZone, //!< the time has none, and the step names none
        NoPayloadForMessage //!< in step::Payloads
    };
    Code code = Code::NotJson;
    int operation = -1; //!< of JSON Patch, from 0
    QString pointer = {}; //!< RFC 6901, of the place concerned
    std::optional<JsonError> json = std::nullopt;
    QString detail = {};
    std::optional<Error> error = std::nullopt; //!< of the request to the registry
    DecodeLimit limit = DecodeLimit::None; //!< if set, it says more than the code
    int step = -1; //!< from 0, if the change has several
    bool hasNothingToDo = false; //!< the step does not concern this payload, so other steps may still apply

    //! A schema, decoder or lookup stood in the way, so the change itself may well match the payload.
    [[nodiscard]] bool concernsSchema() const { return code >= Code::SchemaNotFound; }
};

} // namespace dlo
