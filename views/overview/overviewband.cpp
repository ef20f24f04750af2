// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewband.h"

#include "views/common/colours.h"
#include "views/overview/overviewlayout.h"
#include "views/depth/overviewtexts.h"

#include <QFontMetrics>
#include <QPainter>

namespace dlo {

OverviewBand::OverviewBand(QWidget *parent)
    : WallButton(parent)
{ }

void OverviewBand::show(const OverviewConnection &connection, const QString &spoken)
{
    m_connection = connection;
    m_connection.entries.clear();
    if (spoken != accessibleName())
        setAccessibleName(spoken);
    layOut();
    update();
    setVisible(true);
}

void OverviewBand::layOut()
{
    m_texts.clear();
    if (width() < 8 || height() < 8)
        return;
    const bool isClosed = m_connection.state == OverviewConnection::State::Closed;
    const int line = qMin(height(), width() / 4);
    const int pixels = overviewlayout::linePixels(line);
    const int padding = line / 4;
    const bool isProduction = m_connection.profile.environment == Environment::Production;
    m_edge = isProduction ? mirrored(QRect(0, 0, line * 2 / 3, height())) : QRect();
    const int left = padding + m_edge.width();
    const int room = width() - left - padding;
    const QColor text = isClosed ? palette().color(QPalette::WindowText)
                                 : colours::environment(m_connection.profile.environment, palette()).text;
    QFont bold = font();
    bold.setWeight(QFont::DemiBold);

    QStringList ends;
    if (isClosed)
        ends = {tr("not connected"), tr("closed")};
    else if (m_connection.total)
        ends = overviewtexts::figure(m_connection.total);
    QFont endFont = isClosed ? font() : bold;
    endFont.setPixelSize(isClosed ? qMax(1, pixels * 3 / 4) : pixels);
    // The name wants room too.
    const QFontMetrics metrics(endFont);
    while (ends.size() > 1 && metrics.horizontalAdvance(ends.first()) > room * 2 / 5)
        ends.removeFirst();
    const int endWidth = ends.isEmpty() ? 0 : qMin(metrics.horizontalAdvance(ends.first()) + 2, room / 2);
    if (endWidth > 0) {
        const QRect end(left + room - endWidth, 0, endWidth, height());
        m_texts.append(WallText::fitted(ends, endFont, mirrored(end), endFont.pixelSize(),
                                        isClosed ? colours::muted(palette()) : text, atEnd()));
    }
    const QRect begin(left, 0, room - endWidth - (endWidth > 0 ? padding : 0), height());
    m_texts.append(
        WallText::fitted(overviewtexts::heading(m_connection), bold, mirrored(begin), pixels, text, atBegin()));
}

void OverviewBand::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto pair = colours::environment(m_connection.profile.environment, palette());
    const bool isClosed = m_connection.state == OverviewConnection::State::Closed;
    painter.fillRect(rect(), isClosed ? palette().color(QPalette::Window) : pair.background);
    if (!m_edge.isEmpty()) {
        painter.save();
        painter.setClipRect(m_edge);
        const qreal step = m_edge.width() / 2.0;
        painter.setPen(QPen(isClosed ? pair.background : pair.text, step / 2.5));
        for (qreal y = -m_edge.width(); y < height() + m_edge.width(); y += step)
            painter.drawLine(QPointF(m_edge.left(), y + m_edge.width()), QPointF(m_edge.right() + 1, y));
        painter.restore();
    }
    if (isClosed) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(colours::muted(palette()), 1, Qt::DashLine));
        painter.drawRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5));
    }
    for (const WallText &text : std::as_const(m_texts))
        text.paint(painter);
    paintFocus(painter);
}

} // namespace dlo
