// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDateTime>

namespace dlo {

/*! Reads \a text as a time in UTC, for a QDateTime \a format of numbers and literals.
    QDateTime::fromString() takes many times as long as the rest of a fix. Invalid: ask that function. */
[[nodiscard]] QDateTime readNumericTime(QStringView text, QStringView format);

} // namespace dlo
