// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"

#include <cstdint>
#include <vector>

namespace dlo {

//! One operation of a JSON Patch together with its guard. The texts come from messages: show them as plain text.
struct FixOperation
{
    enum class Kind : std::uint8_t
    {
        Replace, //!< oldValue becomes newValue
        Add, //!< newValue is added as a member, or inserted into an array
        Remove, //!< oldValue is removed
        Rename, //!< the member moves to newPath and keeps its value
        Require, //!< nothing changes, but the value must be oldValue
        Copy, //!< its value is also put at newPath
        Discard //!< it is removed whatever its value is
    };
    static constexpr qsizetype longestValue = 200; //!< characters; a longer value is cut and ends in an ellipsis

    Kind kind = Kind::Replace;
    QString path = {}; //!< JSON Pointer
    QString oldValue = {}; //!< JSON on one line
    QString newValue = {};
    QString newPath = {};

    bool operator==(const FixOperation &) const = default;
};

//! The operations of a JSON Patch with their guards. Empty if it is invalid, or overwrites values without a test.
[[nodiscard]] std::vector<FixOperation> summarisePatch(const step::Patch &step);

} // namespace dlo
