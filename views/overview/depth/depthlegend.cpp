// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthlegend.h"

#include "views/common/plainlabel.h"
#include "views/common/style.h"

#include <QHelpEvent>
#include <QToolTip>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype mostEntriesInOneLine = 4;

//! The width to which the widest of \a widths must be cut, so that all fit into \a room.
int widestThatFits(QList<int> widths, int room)
{
    std::ranges::sort(widths);
    for (qsizetype left = widths.size(); const int width : std::as_const(widths)) {
        if (width * left > room)
            return room / int(left);
        room -= width;
        --left;
    }
    return widths.last();
}

} // namespace

DepthLegend::DepthLegend(QWidget *parent)
    : QWidget(parent)
{
    setObjectName(u"depthLegend"_s);
    setAccessibleName(tr("Legend"));
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    style::setFont(this, style::Text::Caption);
}

void DepthLegend::setEntries(const QList<DepthTooltip::Row> &entries)
{
    if (std::exchange(m_entries, entries) == entries)
        return;
    setAccessibleDescription(DepthTooltip{entries}.text());
    updateGeometry();
    update();
}

void DepthLegend::setMarked(std::optional<int> look)
{
    if (std::exchange(m_marked, look) != look)
        update();
}

int DepthLegend::lineHeight() const
{
    return fontMetrics().height() + 2;
}

QSize DepthLegend::sizeHint() const
{
    return {0, lineHeight() * (m_entries.size() > mostEntriesInOneLine ? 2 : 1)};
}

QList<QRect> DepthLegend::cells() const
{
    const qsizetype perLine = m_entries.size() > mostEntriesInOneLine ? (m_entries.size() + 1) / 2 : m_entries.size();
    QList<QRect> cells;
    for (qsizetype first = 0; first < m_entries.size(); first += perLine) {
        QList<int> widths;
        for (const DepthTooltip::Row &entry : m_entries.mid(first, perLine))
            widths += fontMetrics().horizontalAdvance(entry.name) + 4 * style::gap;
        const int widest = widestThatFits(widths, width());
        QPoint at(0, first == 0 ? 0 : lineHeight());
        for (const int wanted : std::as_const(widths)) {
            cells += QRect(at, QSize(std::min(wanted, widest), lineHeight()));
            at.rx() += cells.last().width();
        }
    }
    return cells;
}

DepthTooltip::Row DepthLegend::entryAt(const QPoint &point) const
{
    const QList<QRect> all = cells();
    return m_entries.value(std::ranges::find_if(all, [&point](const QRect &cell) { return cell.contains(point); })
                           - all.begin());
}

bool DepthLegend::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        const QString name = entryAt(help->pos()).name;
        QToolTip::showText(help->globalPos(), name.isEmpty() ? name : PlainLabel::literalToolTip(name), this);
        return true;
    }
    if (event->type() == QEvent::MouseMove)
        Q_EMIT pointed(entryAt(static_cast<QMouseEvent *>(event)->position().toPoint()).look);
    else if (event->type() == QEvent::Leave)
        Q_EMIT pointed(std::nullopt);
    return QWidget::event(event);
}

void DepthLegend::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    for (qsizetype at = 0; const QRect &cell : cells()) {
        const DepthTooltip::Row &entry = m_entries.at(at++);
        if (entry.look == m_marked)
            painter.fillRect(cell, colours::neutral(palette()).background);
        entry.paint(painter, palette(), cell.adjusted(style::smallGap, 0, 0, 0));
    }
}

} // namespace dlo
