// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <functional>
#include <vector>

namespace dlo {

//! Returns the private parts of a text, as views into it.
using PrivateParts = std::function<std::vector<QStringView>(const QString &text)>;

/*! \a text with the marker in place of each private part. Also looks through URL, HTML and backslash escapes. Base64,
    hex and lists of bytes are replaced whole if they hold something private. Pure; any thread. */
[[nodiscard]] QString redact(const QString &text, const PrivateParts &find);

} // namespace dlo
