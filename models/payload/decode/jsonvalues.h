// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"
#include "payload/decode/codec.h"

#include <optional>

namespace dlo::codec {

/*! An index of valid JSON without lone surrogates, read as values. Refers to its text. The value of a member is two
   tokens after its key. */
class JsonValues : public JsonIndex
{
public:
    //! NotJson with the offset when it is not; BadValue at a lone surrogate, which no other format can hold.
    [[nodiscard]] static std::expected<JsonValues, DecodeProblem> parse(QByteArrayView text);

    using Index = Token;
    //! What a string token means, as UTF-8.
    [[nodiscard]] QByteArray string(Index i) const;
    //! The keys of an object or the elements of an array; empty for any other value.
    [[nodiscard]] std::vector<Index> children(Index i) const;
    //! The value of the first member with this key.
    [[nodiscard]] std::optional<Index> member(Index object, QByteArrayView key) const;
    //! The string value of a member; nothing when there is none or it is no string.
    [[nodiscard]] std::optional<QByteArray> memberString(Index object, QByteArrayView key) const;
    //! An integer token of 64 bits, signed.
    [[nodiscard]] std::optional<qint64> integer(Index i) const;

private:
    explicit JsonValues(JsonIndex index)
        : JsonIndex(std::move(index))
    { }
};

} // namespace dlo::codec
