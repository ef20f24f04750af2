// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

//! "1 message" or "2 messages". Command output is always English and has no digit grouping.
[[nodiscard]] inline QString counted(qint64 count, QStringView singular, QStringView plural)
{
    return QString::number(count).append(u' ').append(count == 1 ? singular : plural);
}

} // namespace dlo
