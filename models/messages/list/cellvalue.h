// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldreader.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace dlo {

//! What stands at one place of a payload.
struct PayloadValue
{
    //! In the order in which they are sorted.
    enum class Kind : std::uint8_t
    {
        Number,
        Text,
        Other, //!< true, false, null, and objects and arrays as they are written
        Missing //!< nothing is there, or the payload is no JSON
    };
    static constexpr qsizetype longest = 4096; //!< bytes that are kept and compared; but for numbers, which are whole

    Kind kind = Kind::Missing;
    QByteArray bytes = {}; //!< of a text what it means; otherwise as it is written

    //! Numbers as the decimals they are, texts in any case, then as they are.
    [[nodiscard]] static std::strong_ordering compare(const PayloadValue &a, const PayloadValue &b);
    //! At most one line and 300 characters; empty when it is missing.
    [[nodiscard]] QString shown() const;
    //! All that is kept of it.
    [[nodiscard]] QString text() const;

    bool operator==(const PayloadValue &) const = default;
};

inline constexpr qsizetype longestColumnPath = 1000; //!< characters
//! As the path of a column, this stands for the start of the payload.
inline constexpr QLatin1StringView previewColumnPath("payload");

//! The first value at \a path.
[[nodiscard]] PayloadValue cellValue(FieldReader &message, const FieldPath &path);
//! The same for sorting. It may refer to the message's stored bytes, and must not outlive them.
[[nodiscard]] PayloadValue sortValue(FieldReader &message, const FieldPath &path);
//! The start of a payload on one line; in hexadecimal if it is not text.
[[nodiscard]] QByteArray payloadStart(QByteArrayView payload);

} // namespace dlo
