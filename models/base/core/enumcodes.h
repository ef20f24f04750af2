// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMetaEnum>
#include <QRegularExpression>

namespace dlo {

//! The codes of an enum that counts from 0: "not-found" for NotFound.
template <typename Enum>
[[nodiscard]] const QStringList &enumCodes()
{
    static const QStringList codes = [] {
        const QRegularExpression wordStart(QStringLiteral("(?<=.)(?=[A-Z])"));
        const auto keys = QMetaEnum::fromType<Enum>();
        QStringList all;
        for (int i = 0; i < keys.keyCount(); ++i)
            all += QString::fromLatin1(keys.key(i)).replace(wordStart, QStringLiteral("-")).toLower();
        return all;
    }();
    return codes;
}

} // namespace dlo
