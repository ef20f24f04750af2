// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsontext.h"

#include <QString>

#include <optional>

namespace dlo {

//! Why a change or a field path is invalid.
struct ChangeError
{
    enum class Code : std::uint8_t
    {
        NotJson, //!< see json
        TooLarge,
        TooDeep, //!< nested more than Change::maxSpecificationDepth levels
        BadText, //!< a lone surrogate in a text
        // JSON Patch
        NotAnArray,
        OperationNotObject,
        UnknownOperation,
        MissingMember, //!< detail: which
        DuplicateMember, //!< detail: which; of JSON Merge Patch too, and of a saved change
        WrongType, //!< detail: of which member
        TooManyOperations,
        MovesIntoItself,
        RemovesWholePayload,
        MergePatchAsJsonPatch, //!< an object that is not an operation
        // changes that would discard every payload
        MergePatchNotObject,
        JsonPatchAsMergePatch, //!< an array of operations
        PatchReplacesPayload, //!< "add" or "replace" at "", and no "test" at "" before it
        ValueReplacesPayload, //!< a value is set at the root, whatever is there
        // places
        BadPointer,
        BadPath, //!< not as RFC 9535 says
        UnknownFunction, //!< detail: its name
        WrongArgument, //!< a function's argument is of the wrong kind, or there are too many or too few
        NotSingular, //!< a path that may select several is compared
        NumberOutOfRange, //!< of an index
        // find and replace
        NothingToFind,
        BadExpression, //!< detail: in PCRE2's words
        BadReplacement, //!< a backslash that is followed by neither a digit nor a backslash
        NoSuchGroup, //!< the expression has fewer
        // a saved change
        UnknownVersion, //!< detail: which
        UnknownKind, //!< detail: which
        UnknownMember, //!< detail: which
        RenamesAcrossObjects, //!< "from" and "path" of a "rename" are not members of the same object
        BadDecoders, //!< too many, one that cannot encode, or any without a step that needs them
        // steps
        TooManySteps,
        PayloadWithSteps, //!< step::Payload is not the only step
        BadWildcard, //!< "*" outside the common beginning of a move's two places
        // lookups and conversions
        BadTimeZone, //!< detail: which
        BadParameter, //!< a conversion's amount, values or decimal sign is missing or invalid; detail: which
        BadField, //!< detail: which
        MissingColumn, //!< detail: which
        DuplicateColumn, //!< detail: which
        BadQuotes,
        TooManyCells,
        NoRows,
        BadDateFormat //!< detail: which
    };
    enum class Part : std::uint8_t
    {
        Text,
        Place,
        Find,
        With,
        Saved
    };
    Code code = Code::NotJson;
    Part part = Part::Text; //!< of the specification
    //! In that part: bytes of Text and Saved, UTF-16 units of the others.
    qsizetype offset = 0;
    int operation = -1; //!< of JSON Patch, from 0
    QString detail = {};
    std::optional<JsonError> json = std::nullopt;
    int step = -1; //!< from 0, if the change has several
};

} // namespace dlo
