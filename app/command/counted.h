// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

#include <optional>

namespace dlo {

//! "1 message" or "2 messages". Command output is always English and has no digit grouping.
[[nodiscard]] inline QString counted(qint64 count, QStringView singular, QStringView plural)
{
    return QString::number(count).append(u' ').append(count == 1 ? singular : plural);
}

//! "-" for an unknown count.
[[nodiscard]] inline QString countText(std::optional<qint64> count)
{
    return count ? QString::number(*count) : QStringLiteral("-");
}

//! The first five, and "…" if there are more.
[[nodiscard]] inline QString firstNames(const QStringList &names)
{
    constexpr qsizetype most = 5;
    return names.mid(0, most).join(u", ") + (names.size() > most ? QStringLiteral(", …") : QString());
}

} // namespace dlo
