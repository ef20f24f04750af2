// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

// Qt's restoreState() functions trust their input: a damaged state can overwrite memory or allocate without end.
namespace dlo {

[[nodiscard]] QByteArray withChecksum(const QByteArray &state);
//! The state that withChecksum() was given. Empty if \a saved is damaged or has no checksum.
[[nodiscard]] QByteArray checkedState(const QByteArray &saved);

} // namespace dlo
