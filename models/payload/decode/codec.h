// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/decode/decoder.h"

#include <algorithm>
#include <utility>

//! What the decoders share among themselves. Private to models/payload/decode.
namespace dlo::codec {

using Code = DecodeProblem::Code;
using Fact = DecodedFact::Name;

inline std::unexpected<DecodeProblem> problem(Code code, qsizetype offset, QByteArray partial = {})
{
    return std::unexpected(DecodeProblem{.code = code, .offset = offset, .partial = std::move(partial)});
}

inline std::unexpected<DecodeProblem> pastLimit(Code code, DecodeLimit limit, qsizetype offset = 0)
{
    return std::unexpected(DecodeProblem{.code = code, .offset = offset, .limit = limit});
}

//! Cuts \a decoded if it has more than \a limit bytes, and says whether it did.
inline bool cutAt(Decoded &decoded, qsizetype limit)
{
    if (decoded.bytes.size() <= limit) {
        return false;
    }
    decoded.bytes.truncate(limit);
    decoded.cutAtLimit = true;
    decoded.reversal = Reversal::None;
    return true;
}

//! UTF-8 without control characters other than white space.
inline bool isReadableText(QByteArrayView bytes)
{
    return bytes.isValidUtf8() && std::ranges::all_of(bytes, [](char c) {
               return quint8(c) >= 0x20 ? c != '\x7f' : c == '\n' || c == '\r' || c == '\t';
           });
}

//! The text of a decoder that only shows.
inline Decoded shown(QByteArray text, bool cut, Decoded::Note note = Decoded::Note::None)
{
    return {.bytes = std::move(text), .reversal = Reversal::None, .cutAtLimit = cut, .note = note};
}

} // namespace dlo::codec
