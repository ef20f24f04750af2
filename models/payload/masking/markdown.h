// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

//! Puts external text into CommonMark with GitHub's tables so that it stays text. Pure functions, any thread.
namespace dlo::markdown {

//! On one line, with everything escaped that could start markup, HTML, a link or a new table cell.
[[nodiscard]] QString escaped(const QString &text);
//! A code block whose fence is longer than any run of backticks in \a text.
[[nodiscard]] QString fenced(const QString &text, QLatin1StringView language = {});
//! The first row is the header. Escapes every cell.
[[nodiscard]] QString table(const QList<QStringList> &rows);

} // namespace dlo::markdown
