// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

//! Renames an unusable journal so that a power failure cannot separate it from its write-ahead log unnoticed.
namespace dlo::journalaside {

//! Holds the new name during a move. Its InstanceLock is held for as long.
[[nodiscard]] QString markerFile(const QString &file);
//! A log without its database, left by an interrupted move or by deleting only one of them. SQLite would silently
//! discard that log as soon as a new database is beside it.
[[nodiscard]] bool isHalfMoved(const QString &file);
//! Renames the closed \a file, or completes an interrupted move, and returns the new name. Conflict "journal-in-use".
[[nodiscard]] Result<QString> move(const QString &file);

} // namespace dlo::journalaside
