// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayView>

#include <optional>

namespace dlo {

//! The "version" of one of our files, from its JSON \a token. Scripts and people also write 5 as 5.0 or "5".
[[nodiscard]] inline std::optional<int> formatVersionOf(QByteArrayView token)
{
    if (token.size() > 1 && token.startsWith('"'))
        token = token.sliced(1).chopped(1);
    if (token.endsWith(".0"))
        token.chop(2);
    const int version = token.toInt();
    return version > 0 ? std::optional(version) : std::nullopt;
}

} // namespace dlo
