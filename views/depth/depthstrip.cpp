// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthstrip.h"

#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/depth/seriesstyle.h"

#include <QKeyEvent>
#include <QLocale>
#include <QStyleOption>
#include <QStylePainter>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

DepthStrip::DepthStrip(QWidget *parent)
    : QAbstractButton(parent)
{
    setObjectName(u"depthStrip"_s);
    setText(tr("DLQ depth"));
    setCheckable(true);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    describe();
}

void DepthStrip::setExpanded(bool expanded)
{
    setChecked(expanded);
    describe();
}

void DepthStrip::setSummary(const Summary &summary)
{
    m_summary = summary;
    describe();
    update();
}

void DepthStrip::describe()
{
    QStringList facts;
    if (!m_summary.scope.isEmpty())
        facts.append(
            tr("%1: %2", "a queue and its depth").arg(m_summary.scope, m_summary.depth ? value() : tr("no data")));
    if (!m_summary.trend.isEmpty())
        facts.append(m_summary.trend.first());
    if (const QString name = (QStringList{text()} + facts).join(u" · "_s); name != accessibleName())
        setAccessibleName(name);
    facts.append(isExpanded() ? tr("Last 24 hours. Click to hide the chart.")
                              : tr("Last 24 hours. Click to show the chart."));
    setToolTip(PlainLabel::literalToolTip(facts.join(u" · "_s)));
}

QString DepthStrip::value() const
{
    return m_summary.depth ? QLocale().toString(*m_summary.depth) : u"–"_s;
}

QFont DepthStrip::valueFont() const
{
    return style::font(style::Text::PaneTitle, font());
}

DepthStrip::Parts DepthStrip::parts() const
{
    int left = style::smallGap;
    const auto next = [&](int width) {
        const QRect rect(left, 0, std::max(0, width), height());
        left += rect.width() + style::gap;
        return rect;
    };
    Parts result;
    result.arrow = next(fontMetrics().height() * 2 / 3);
    result.title = next(fontMetrics().horizontalAdvance(text()));
    result.sparkline = next(sparklineWidth).adjusted(0, 4, 0, -4);
    result.value = next(QFontMetrics(valueFont()).horizontalAdvance(value()));
    result.trend = next(width() - left - style::smallGap);
    return result;
}

Sparkline DepthStrip::sparkline() const
{
    return Sparkline::of(m_summary.runs, m_summary.now - range, m_summary.now, parts().sparkline);
}

QString DepthStrip::shownTrend() const
{
    const auto found
        = std::ranges::find_if(m_summary.trend, [this, room = parts().trend.width()](const QString &words) {
              return fontMetrics().horizontalAdvance(words) <= room;
          });
    return found != m_summary.trend.end() ? *found : QString();
}

//! The same for any text, so that its neighbours stay in place.
QSize DepthStrip::sizeHint() const
{
    const QSize least = minimumSizeHint();
    return {std::max(480, least.width()), least.height()};
}

QSize DepthStrip::minimumSizeHint() const
{
    return {parts().value.left() + QFontMetrics(valueFont()).horizontalAdvance(u"00,000,000"_s),
            style::rowHeight(font())};
}

//! The state follows the chart, through setExpanded().
void DepthStrip::nextCheckState()
{
    Q_EMIT expandRequested(!isExpanded());
}

void DepthStrip::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QAbstractButton::keyPressEvent(event);
    if (!event->isAutoRepeat())
        click();
}

void DepthStrip::paintEvent(QPaintEvent * /*event*/)
{
    QStylePainter painter(this);
    const Parts at = parts();
    QStyleOption option;
    option.initFrom(this);
    if (underMouse() || isDown()) {
        option.state |= QStyle::State_AutoRaise | (isDown() ? QStyle::State_Sunken : QStyle::State_Raised);
        painter.drawPrimitive(QStyle::PE_PanelButtonTool, option);
    }
    option.rect = at.arrow;
    painter.drawPrimitive(isExpanded() ? QStyle::PE_IndicatorArrowDown : QStyle::PE_IndicatorArrowRight, option);
    constexpr int flags = int(Qt::AlignLeft | Qt::AlignVCenter) | int(Qt::TextDontClip);
    painter.setPen(colours::muted(palette()));
    painter.drawText(at.trend, flags, shownTrend());
    painter.setPen(palette().color(QPalette::WindowText));
    painter.drawText(at.title, flags, text());
    painter.setFont(valueFont());
    painter.drawText(at.value, flags, value());
    if (hasFocus()) {
        QStyleOptionFocusRect focus;
        focus.initFrom(this);
        focus.rect = rect().adjusted(1, 1, -1, -1);
        painter.drawPrimitive(QStyle::PE_FrameFocusRect, focus);
    }
    painter.fillRect(at.sparkline.left(), at.sparkline.bottom() + 1, at.sparkline.width(), 1,
                     colours::divider(palette()));
    paintSparkline(painter, sparkline(), seriesColour(m_summary.colourSlot, palette()));
}

} // namespace dlo
