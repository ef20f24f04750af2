// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/storage/database.h"

#include <array>

namespace dlo {

//! SQLite finds these files by the database's name, so they are renamed with it.
inline constexpr std::array databaseCompanions
    = {QLatin1StringView("-journal"), QLatin1StringView("-wal"), QLatin1StringView("-shm")};

//! An unused name for an unusable database: "<file>.kept-<date and time>".
[[nodiscard]] QString setAsideName(const QString &file);
//! Renames a closed database and returns the new name. The log goes first, so that it is never replayed into a new
//! file. A crash in between separates the two, which is acceptable only for data that may be lost.
[[nodiscard]] Result<QString> setAside(const QString &file, const DatabaseFormat &format);

} // namespace dlo
