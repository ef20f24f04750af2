// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayView>
#include <QString>

//! Whether a value is what a careless tool makes of another. Pure functions, any thread.
namespace dlo::valuedamage {

//! Both are numbers, and \a after is another one only because it was printed from the double nearest to \a before.
[[nodiscard]] bool isRounded(QByteArrayView before, QByteArrayView after);
//! \a after is the UTF-8 of \a before, read in a code page with one byte for each character, once or twice.
[[nodiscard]] bool isMisread(const QString &before, const QString &after);
//! Characters beyond ASCII have become "?" or U+FFFD, or all of them are gone.
[[nodiscard]] bool hasLostCharacters(const QString &before, const QString &after);
//! Equal for a value and its damaged forms, and for few others.
[[nodiscard]] QString signatureOf(const QString &value);

} // namespace dlo::valuedamage
