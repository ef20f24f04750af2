// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/storage/database.h"
#include "base/core/errorcode.h"

#include <span>

namespace dlo {

//! Unavailable "journal", or another code of Journal::ready().
[[nodiscard]] Error journalError(const QString &text, StorageFault fault = StorageFault::Io);
[[nodiscard]] Error journalConflict(ErrorCode code);

//! A JSON array, for json_each().
[[nodiscard]] QString jsonOfIds(std::span<const qint64> ids);
//! An empty number is NULL.
[[nodiscard]] QVariant numberOrNull(std::optional<qint64> number);
[[nodiscard]] std::optional<qint64> optionalNumber(const QVariant &value);

} // namespace dlo
