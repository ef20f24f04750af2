// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/change.h"

#include <cstdint>
#include <vector>

namespace dlo {

//! One step of a fix together with its guard. The texts come from messages: show them as plain text.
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

//! The steps of a change from deriveFix(), also after it was saved and read again. Empty for a change that cannot be
//! described this way, such as a merge patch or a JSON Patch that overwrites values without a test. Parses the patch,
//! so call it on a worker.
[[nodiscard]] std::vector<FixOperation> summariseFix(const Change &change);

} // namespace dlo
