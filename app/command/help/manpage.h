// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

//! The manual page in roff, with every command, option and help topic.
[[nodiscard]] QString manPage(const QString &version, const QString &date);

} // namespace dlo
