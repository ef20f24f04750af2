// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

//! Whether \a stored, the cause of an error that may have been masked for the disk, stands for \a key. Any thread.
[[nodiscard]] bool matchesMaskedKey(const QString &stored, const QString &key);

} // namespace dlo
