// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonpointer.h"

#include <QStringList>

namespace dlo {

//! What can be typed at a position in a text that is JSON, or is about to be. A value; any thread.
struct EditPlace
{
    enum class Kind : std::uint8_t
    {
        None,
        Name, //!< of a member of the object at \c field
        Value,
    };

    Kind kind = Kind::None;
    QString field = {}; //!< a JSON Pointer with "*" for array indexes
    JsonRange token = {}; //!< what is there already; may be empty
    QString typed = {}; //!< the part of it before the position, without quotes
    QStringList siblings = {}; //!< for a name: those of the object's other members
    bool hasColon = false; //!< for a name: its value follows
    bool needsCommaAfter = false;
    std::optional<qsizetype> missingComma = std::nullopt; //!< where one is needed before it

    [[nodiscard]] static EditPlace at(QStringView text, qsizetype position);
};

} // namespace dlo
