// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/causetext.h"

#include <QFontMetrics>
#include <QPainter>
#include <QRegularExpression>
#include <QTextLayout>

using namespace Qt::StringLiterals;

namespace dlo::causetext {

QStringList wrap(const QString &text, const QFont &font, int width, int mostLines)
{
    constexpr qsizetype longest = 1000; // more than can be seen
    const QString start = text.left(longest);
    QTextLayout layout(start, font);
    QFont bold = font;
    bold.setBold(true);
    int extra = 0; // paintLine() draws fields in bold, which is wider.
    for (const Stretch &stretch : fields(start)) {
        const QString field = start.mid(stretch.start, stretch.length);
        extra += QFontMetrics(bold).horizontalAdvance(field) - QFontMetrics(font).horizontalAdvance(field);
    }
    width -= std::min(extra, width / 6);
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    QStringList lines;
    qsizetype done = 0;
    layout.beginLayout();
    while (lines.size() < mostLines - 1 && done < start.size()) {
        QTextLine line = layout.createLine();
        if (!line.isValid())
            break;
        line.setLineWidth(width);
        lines.append(start.mid(done, line.textLength()));
        done += line.textLength();
    }
    layout.endLayout();
    if (done < start.size() || lines.isEmpty())
        lines.append(QFontMetrics(font).elidedText(start.sliced(done), Qt::ElideRight, width));
    return lines;
}

QList<Stretch> placeholders(const QString &line)
{
    static const QRegularExpression placeholder(uR"((?:<\*>|(?<!\w)<[\w.]{2,}>))"_s);
    QList<Stretch> found;
    for (const auto &match : placeholder.globalMatch(line))
        found.append({.start = int(match.capturedStart()), .length = int(match.capturedLength())});
    return found;
}

QList<Stretch> fields(const QString &line)
{
    static const QRegularExpression field(uR"((?<=^|; )/\S+(?=:(?: |$)))"_s);
    QList<Stretch> found;
    for (const auto &match : field.globalMatch(line))
        found.append({.start = int(match.capturedStart()), .length = int(match.capturedLength())});
    return found;
}

void paintLine(QPainter &painter, const QPoint &topLeft, const QString &line, const QColor &dimmed)
{
    QList<QTextLayout::FormatRange> formats;
    if (dimmed.isValid()) {
        QTextCharFormat format;
        format.setForeground(dimmed);
        for (const Stretch &stretch : placeholders(line))
            formats.append({.start = stretch.start, .length = stretch.length, .format = format});
        QTextCharFormat bold;
        bold.setFontWeight(QFont::Bold);
        for (const Stretch &stretch : fields(line))
            formats.append({.start = stretch.start, .length = stretch.length, .format = bold});
    }
    QTextLayout layout(line, painter.font(), painter.device());
    layout.setTextOption(QTextOption(Qt::AlignLeft | Qt::AlignAbsolute));
    layout.setFormats(formats);
    layout.beginLayout();
    layout.createLine();
    layout.endLayout();
    layout.draw(&painter, topLeft);
}

} // namespace dlo::causetext
