// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <cstdint>

namespace dlo {

//! How a deleted dead letter returns to its DLQ.
enum class RestoreMethod : std::uint8_t
{
    None, //!< it cannot: whatever is sent reaches the consumers
    Publish, //!< a copy from the trash is sent straight to the DLQ
    Reopen, //!< the broker still has it, and its handled mark is undone
};

//! Begins the transaction ID of a copy that goes back into its own DLQ, which is no redrive. Stored in journals.
inline constexpr QLatin1StringView restoreIdPrefix("restore-");

} // namespace dlo
