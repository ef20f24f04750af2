// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QString>

//! Edits of a JSON string token that keep the spelling of every character that stays. Pure functions, any thread.
namespace dlo::stringtoken {

[[nodiscard]] QByteArray trimmed(QByteArrayView token); //!< also of zero-width spaces
[[nodiscard]] QByteArray cut(QByteArrayView token, int codePoints);
[[nodiscard]] QByteArray stripped(QByteArrayView token, const QString &characters);
//! A token that means \a text, which is that of \a token in another case.
[[nodiscard]] QByteArray recased(QByteArrayView token, const QString &text);
[[nodiscard]] QByteArray affixed(QByteArrayView token, const QString &prefix, const QString &suffix);
//! A JSON array of the trimmed parts that are not empty.
[[nodiscard]] QByteArray split(QByteArrayView token, const QString &separator);

} // namespace dlo::stringtoken
