// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QColor>
#include <QStringList>

class QFont;
class QPainter;
class QPoint;

//! Lays out and draws the text of a failure cause, as plain text.
namespace dlo::causetext {

//! At least one line and at most \a mostLines, of which the last is elided.
[[nodiscard]] QStringList wrap(const QString &text, const QFont &font, int width, int mostLines);

struct Stretch
{
    int start = 0;
    int length = 0;

    bool operator==(const Stretch &) const = default;
};
//! Where \a line has a placeholder, such as "<*>".
[[nodiscard]] QList<Stretch> placeholders(const QString &line);

//! Where \a line names a payload field, such as "/placedAt" in "/placedAt: missing".
[[nodiscard]] QList<Stretch> fields(const QString &line);

//! In the painter's pen and font. If \a dimmed is valid, placeholders are drawn in it, and fields in bold.
void paintLine(QPainter &painter, const QPoint &topLeft, const QString &line, const QColor &dimmed);

} // namespace dlo::causetext
