// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "storage/database.h"
#include "core/errorcode.h"

namespace dlo {

//! Unavailable "journal", or another code of Journal::ready().
[[nodiscard]] Error journalError(const QString &text, StorageFault fault = StorageFault::Io);
[[nodiscard]] Error journalConflict(ErrorCode code);

} // namespace dlo
