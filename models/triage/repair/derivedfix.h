// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"

#include <cstdint>
#include <expected>
#include <vector>

namespace dlo {

//! An edit of one payload. Both byte arrays are whole payloads, still encoded.
struct PayloadEdit
{
    QByteArray original = {}; //!< as received, after decryption: PayloadDocument::payload()
    QByteArray edited = {}; //!< as it would be sent: PayloadDocument::composed().bytes
    std::vector<DecoderId> decoders = {}; //!< that the user edited through, outermost first
    bool decrypted = false; //!< the message is encrypted; becomes ChangeSpecification::decrypted
    std::vector<DecoderLayer> queueLayers
        = {}; //!< the first of \c decoders, as far as Change::apply() finds them itself

    bool operator==(const PayloadEdit &) const = default;
};

//! Why an edit cannot be applied to other messages.
enum class NoFix : std::uint8_t
{
    Unchanged,
    FormattingOnly, //!< only white space, the order of members or the encoding differs
    OriginalNotJson,
    EditedNotJson,
    WholeValue, //!< the payload is a single value, or was replaced by a value of another type
    DuplicateName, //!< the edit concerns a name that occurs twice in its object
    NotDecodable, //!< a decoder cannot read the original or the edited payload
    NotReversible, //!< the result cannot be encoded again without altering it
    MaskedValue, //!< the edit changes a masked value, or repeats one whose origin is unclear
    TooLarge, //!< too many bytes, levels or operations
    IndividualValue, //!< the edit enters an ID or another value that belongs to one message
    IndividualHeader, //!< the same in a header
    ProtectedHeader, //!< the edit concerns a header that no fix may change
    NotReproducible //!< a patch would not give the edited payload
};

} // namespace dlo
