// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/pointerpath.h"
#include "base/core/registeredschema.h"

namespace dlo {

enum class ValueType : std::uint8_t
{
    Text,
    Number,
    Boolean
};

/*! A part of a message and its column in a CSV file: FIELD[:TYPE][=COLUMN]. FIELD is a JSON Pointer, names with dots,
 * "key" or "header:NAME". Without COLUMN, the heading is FIELD, apart from case and punctuation. */
struct LookupField
{
    QString column = {};
    pointerpath::Segments path = {}; //!< empty for a key or header
    QString header = {};
    std::optional<ValueType> type = std::nullopt;

    [[nodiscard]] static std::optional<LookupField> of(const QString &text);
    //! Nothing: the message has no such text or number. \a payload may be null.
    [[nodiscard]] std::optional<QByteArray> keyIn(const JsonIndex *payload, const SchemaContext &message) const;
};

} // namespace dlo
