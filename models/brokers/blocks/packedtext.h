// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QString>

namespace dlo::packedtext {

/*! Texts one after the other in few bytes: a UUID in its usual writing as 16, others as UTF-8 behind their length. Any
   thread. */

//! Whether it comes back as it was: half surrogate pairs and a byte order mark at its start would not.
[[nodiscard]] bool fits(const QString &text);
//! Of a text that fits.
void append(QByteArray &to, const QString &text);
//! Reads the text at \a at, which goes on to the next.
[[nodiscard]] QString take(const QByteArray &from, qsizetype &at);
//! Goes past it without making it.
void skip(const QByteArray &from, qsizetype &at);

} // namespace dlo::packedtext
