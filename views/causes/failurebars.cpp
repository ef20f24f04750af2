// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/failurebars.h"

#include "views/common/dialogparts.h"
#include "views/text/timerange.h"

#include <QDateTime>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QStyleOptionFocusRect>

#include <algorithm>
#include <chrono>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

constexpr int barsHeight = 48;
constexpr int margin = 4;

} // namespace

FailureBars::FailureBars(QWidget *parent)
    : QWidget(parent)
{
    setObjectName(u"failureBars"_s);
    setAccessibleName(tr("Failures over time"));
    setToolTip(tr("Drag to filter by time range. Keyboard: arrow keys to move, Shift to select, Esc to clear"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setUpDelay(m_tellLater, 200ms, this, &FailureBars::tell);
}

QSize FailureBars::sizeHint() const
{
    return {400, barsHeight};
}

QSize FailureBars::minimumSizeHint() const
{
    return {60, barsHeight};
}

void FailureBars::setCounts(const FailureCounts &counts)
{
    m_counts = counts;
    layOut();
}

void FailureBars::setRange(const Range &range)
{
    if (m_dragging || m_tellLater.isActive() || range == m_range)
        return; // what is being brushed comes later
    m_range = range;
    m_anchor = std::nullopt;
    reflect();
}

void FailureBars::layOut()
{
    m_bars = BarLayout(m_counts, QSizeF(width() - 2 * margin, height() - 2 * margin));
    const size_t last = m_bars.count() == 0 ? 0 : m_bars.count() - 1;
    m_cursor = std::min(m_cursor, last);
    m_pointed = std::nullopt;
    if (m_anchor && *m_anchor > last)
        m_anchor = std::nullopt;
    reflect();
}

void FailureBars::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    layOut();
}

QString FailureBars::words(size_t first, size_t last) const
{
    const auto [from, to] = m_bars.range(first, last);
    const qint64 letters = m_bars.sum(first, last);
    const QString when = sentences::timeRange(from, to, QDateTime::currentMSecsSinceEpoch());
    return tr("%1: %Ln message(s)", "a range of time", int(letters)).arg(when);
}

QString FailureBars::reading() const
{
    if (m_bars.count() == 0)
        return m_counts.unknown > 0 ? tr("Failure times not reported") : QString();
    const auto brushed = m_range ? m_bars.bars(*m_range) : std::nullopt;
    if (m_pointed && !m_dragging)
        return words(*m_pointed, *m_pointed);
    if (brushed)
        return words(brushed->first, brushed->second);
    if (hasFocus())
        return words(m_cursor, m_cursor);
    return words(0, m_bars.count() - 1);
}

void FailureBars::reflect()
{
    setAccessibleName((tr("Failures over time") + u' ' + reading()).trimmed());
    Q_EMIT readingChanged();
    update();
}

void FailureBars::brush(size_t from, size_t to, bool now)
{
    m_range = m_bars.range(std::min(from, to), std::max(from, to));
    reflect();
    if (now)
        tell();
    else
        m_tellLater.start();
}

void FailureBars::tell()
{
    m_tellLater.stop();
    Q_EMIT brushed(m_range);
}

void FailureBars::clear()
{
    m_anchor = std::nullopt;
    m_dragging = false;
    m_range = std::nullopt;
    reflect();
    tell();
}

void FailureBars::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton || m_bars.count() == 0)
        return QWidget::mousePressEvent(event);
    m_cursor = m_bars.barAt(event->position().x() - margin);
    m_anchor = m_cursor;
    m_dragging = true;
    m_range = m_bars.range(m_cursor, m_cursor);
    reflect();
}

void FailureBars::mouseMoveEvent(QMouseEvent *event)
{
    if (m_bars.count() == 0)
        return;
    m_pointed = m_bars.barAt(event->position().x() - margin);
    if (m_dragging && m_anchor) {
        m_cursor = *m_pointed;
        m_range = m_bars.range(std::min(*m_anchor, m_cursor), std::max(*m_anchor, m_cursor));
    }
    reflect();
}

void FailureBars::mouseReleaseEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton || !std::exchange(m_dragging, false))
        return QWidget::mouseReleaseEvent(event);
    tell();
}

void FailureBars::leaveEvent(QEvent *event)
{
    QWidget::leaveEvent(event);
    m_pointed = std::nullopt;
    reflect();
}

void FailureBars::moveCursor(size_t to, bool extend)
{
    const size_t before = std::exchange(m_cursor, to);
    m_pointed = std::nullopt;
    if (extend) {
        m_anchor = m_anchor.value_or(before);
        brush(*m_anchor, m_cursor, false);
        return;
    }
    m_anchor = std::nullopt;
    reflect();
}

void FailureBars::keyPressEvent(QKeyEvent *event)
{
    if (m_bars.count() == 0)
        return QWidget::keyPressEvent(event);
    const bool extend = event->modifiers().testFlag(Qt::ShiftModifier);
    const size_t last = m_bars.count() - 1;
    switch (event->key()) {
    case Qt::Key_Left:
        return moveCursor(m_cursor == 0 ? 0 : m_cursor - 1, extend);
    case Qt::Key_Right:
        return moveCursor(std::min(m_cursor + 1, last), extend);
    case Qt::Key_Home:
        return moveCursor(0, extend);
    case Qt::Key_End:
        return moveCursor(last, extend);
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        return brush(m_anchor.value_or(m_cursor), m_cursor, true);
    case Qt::Key_Escape:
        if (m_range || m_dragging)
            return clear();
        break;
    default:
        break;
    }
    QWidget::keyPressEvent(event);
}

void FailureBars::focusInEvent(QFocusEvent *event)
{
    QWidget::focusInEvent(event);
    reflect();
}

void FailureBars::focusOutEvent(QFocusEvent *event)
{
    QWidget::focusOutEvent(event);
    if (m_tellLater.isActive())
        tell();
    reflect();
}

void FailureBars::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.translate(margin, margin);
    const auto brushed = m_range ? m_bars.bars(*m_range) : std::nullopt;
    if (brushed) {
        QColor behind = palette().color(QPalette::Highlight);
        behind.setAlphaF(0.2F);
        painter.fillRect(m_bars.column(brushed->first) | m_bars.column(brushed->second), behind);
    }
    QColor plain = palette().color(QPalette::WindowText);
    plain.setAlphaF(0.55F);
    const QColor strong = palette().color(QPalette::Highlight);
    for (size_t bar = 0; bar < m_bars.count(); ++bar) {
        const bool isIn = !m_range || (brushed && bar >= brushed->first && bar <= brushed->second);
        painter.fillRect(m_bars.bar(bar), isIn ? strong : plain);
    }
    if (m_bars.count() > 0 && (m_pointed || hasFocus())) {
        painter.setPen(QPen(palette().color(QPalette::WindowText), 0));
        painter.drawRect(m_bars.column(m_pointed.value_or(m_cursor)).adjusted(0, 0, -1, -1));
    }
    if (hasFocus()) {
        QStyleOptionFocusRect focus;
        focus.initFrom(this);
        painter.resetTransform();
        style()->drawPrimitive(QStyle::PE_FrameFocusRect, &focus, &painter, this);
    }
}

} // namespace dlo
