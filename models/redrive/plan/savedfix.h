// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"

#include <QString>

#include <optional>

namespace dlo {

//! A fix that is on offer for a cause.
struct SavedFix
{
    static constexpr qsizetype longestName = 200; //!< characters

    QString name = {};
    QString queue = {}; //!< DeadLetter::address.queue
    QString cause = {}; //!< a versioned key, or a signature; see hasCause()
    Change change = {};
    std::optional<qint64> heldAt = std::nullopt; //!< only in HeldFixes: when it was last sent, in ms since the epoch

    bool operator==(const SavedFix &) const = default;
};

} // namespace dlo
