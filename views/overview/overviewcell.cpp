// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewcell.h"

#include "views/common/colours.h"
#include "views/overview/overviewlayout.h"
#include "views/depth/overviewtexts.h"

#include <QFontMetrics>
#include <QPainter>

#include <algorithm>

namespace dlo {

namespace {

using colours::State;

QFont bold(QFont font)
{
    font.setWeight(QFont::DemiBold);
    return font;
}

//! How \a depth is written: whole where there is room for it beside the chart, else short, else whole without one.
QString figureFor(const std::optional<qint64> &depth, const QFont &font, QSize cell)
{
    const QStringList variants = overviewtexts::figure(depth);
    const QFontMetrics metrics(font);
    for (const bool withChart : {true, false}) {
        for (const QString &variant : variants) {
            if (metrics.horizontalAdvance(variant) <= overviewlayout::cellFigureRoom(cell, withChart))
                return variant;
        }
    }
    return variants.last();
}

//! What is known of the last hours, and at least a quarter of one.
EpochMs chartBegin(const OverviewModel::Runs &runs, EpochMs now)
{
    const EpochMs first = runs.isEmpty() ? now : EpochMs(runs.first().first().x());
    return std::clamp(first, now - OverviewModel::chartWindow, now - OverviewModel::leastChartWindow);
}

} // namespace

OverviewCell::OverviewCell(QWidget *parent)
    : WallButton(parent)
{ }

void OverviewCell::show(const OverviewEntry &entry, const OverviewModel::Runs &runs, EpochMs now, bool isOld)
{
    m_entry = entry;
    m_runs = runs;
    m_now = now;
    m_isOld = isOld;
    if (const QString words = overviewtexts::spoken(entry, isOld); words != accessibleName())
        setAccessibleName(words);
    layOut();
    update();
    setVisible(true);
}

QColor OverviewCell::ink() const
{
    if (m_entry.isAlerting)
        return colours::state(State::Error, palette()).text;
    return m_isOld || !m_entry.depth ? colours::muted(palette()) : palette().color(QPalette::Text);
}

void OverviewCell::layOut()
{
    m_texts.clear();
    m_chart = {};
    if (width() < 8 || height() < 8)
        return;
    QFont large = bold(font());
    large.setPixelSize(overviewlayout::cellFigurePixels(size()));
    const QString figure = figureFor(m_entry.depth, large, size());
    const int figureWidth = QFontMetrics(large).horizontalAdvance(figure) + 1;
    const auto parts = overviewlayout::cell(size(), figureWidth, m_entry.isAlerting);
    const QColor text = ink();
    m_texts.append(WallText::fitted({overviewtexts::name(m_entry.key)}, bold(font()), mirrored(parts.name),
                                    parts.namePixels, text, atBegin()));
    m_texts.append(WallText::fitted({figure}, large, mirrored(parts.figure), parts.figurePixels, text, atBegin()));
    if (const QStringList words = overviewtexts::movement(m_entry); !words.isEmpty()) {
        m_texts.append(WallText::fitted(words, font(), mirrored(parts.words), parts.wordsPixels,
                                        m_entry.isAlerting ? text : palette().color(QPalette::Text), atBegin()));
    }
    m_badge = m_entry.isAlerting ? mirrored(parts.badge) : QRect();
    if (m_entry.isAlerting) {
        m_texts.append(WallText::fitted({tr("ALERT")}, bold(font()), m_badge, parts.wordsPixels,
                                        colours::state(State::Error, palette()).background, Qt::AlignHCenter));
    }
    m_arrow = mirrored(parts.arrow);
    if (!parts.chart.isEmpty())
        m_chart = Sparkline::of(m_runs, chartBegin(m_runs, m_now), m_now, QRectF(mirrored(parts.chart)));
}

void OverviewCell::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    paintGround(painter);
    paintChart(painter);
    paintArrow(painter);
    for (const WallText &text : std::as_const(m_texts))
        text.paint(painter);
    paintFocus(painter);
}

void OverviewCell::paintGround(QPainter &painter) const
{
    const bool isGrowing = m_entry.direction() == Forecast::Kind::Growing;
    const auto pair = colours::state(State::Error, palette());
    const qreal radius = height() / 24.0;
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_entry.isAlerting ? pair.background : palette().color(QPalette::Base));
    painter.drawRoundedRect(QRectF(rect()), radius, radius);
    if (m_entry.isAlerting || isGrowing) {
        painter.setBrush(colours::accent(m_entry.isAlerting ? State::Error : State::Warning, palette()));
        painter.drawRoundedRect(QRectF(mirrored(QRect(0, 0, qMax(4, height() / 24), height()))), radius / 2,
                                radius / 2);
    }
    if (m_entry.isAlerting) {
        painter.setBrush(pair.text);
        painter.drawRoundedRect(QRectF(m_badge), radius, radius);
    }
}

void OverviewCell::paintArrow(QPainter &painter) const
{
    const auto direction = m_entry.direction();
    if (direction == Forecast::Kind::Unknown)
        return;
    painter.save();
    painter.translate(QRectF(m_arrow).center());
    const qreal half = qMin(m_arrow.width(), m_arrow.height()) * 0.42;
    // Up is more in every language; along the line time runs as in the charts, from left to right.
    if (direction != Forecast::Kind::Steady)
        painter.rotate(direction == Forecast::Kind::Growing ? -45 : 45);
    QColor colour = colours::muted(palette());
    if (m_entry.isAlerting)
        colour = ink();
    else if (direction == Forecast::Kind::Growing)
        colour = colours::accent(State::Warning, palette());
    else if (direction == Forecast::Kind::Shrinking)
        colour = colours::accent(State::Success, palette());
    painter.setPen(QPen(colour, qMax(2.0, half * 0.28), Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.drawLine(QPointF(-half, 0), QPointF(half, 0));
    painter.drawPolyline(QPolygonF{{half * 0.35, -half * 0.6}, {half, 0}, {half * 0.35, half * 0.6}});
    painter.restore();
}

void OverviewCell::paintChart(QPainter &painter) const
{
    QColor line = m_entry.isAlerting ? ink() : palette().color(QPalette::Text);
    line.setAlphaF(0.8F);
    QColor area = line;
    area.setAlphaF(0.13F);
    const QPen pen(line, qMax(1.5, height() / 60.0), Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin);
    // A few samples at its end would look like dirt.
    if (m_chart.lines.isEmpty()
        || m_chart.lines.last().last().x() - m_chart.lines.first().first().x() < 3 * pen.widthF())
        return;
    for (const QPolygonF &run : m_chart.lines) {
        QPolygonF ground = run;
        ground.append({run.last().x(), m_chart.bottom});
        ground.append({run.first().x(), m_chart.bottom});
        painter.setPen(Qt::NoPen);
        painter.setBrush(area);
        if (run.last().x() - run.first().x() > 2 * pen.widthF()) // under a single sample it would be a needle
            painter.drawPolygon(ground);
        painter.setPen(pen);
        painter.drawPolyline(run);
    }
}

} // namespace dlo
