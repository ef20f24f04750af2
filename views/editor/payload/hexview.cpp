// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/hexview.h"

#include "views/common/colours.h"

#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMenu>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo {

HexView::HexView(QWidget *parent)
    : ByteView(parent)
{
    setObjectName("payloadHex"_L1);
    setAccessibleName(tr("Payload in hex"));
    layOut();
}

void HexView::setBytes(const QByteArray &bytes)
{
    m_bytes = bytes;
    m_cursor = m_anchor = 0;
    verticalScrollBar()->setValue(0);
    layOut();
    tellPosition();
}

void HexView::layOut()
{
    const auto metrics = fontMetrics();
    m_lineHeight = std::max(1, metrics.height() + 2);
    m_layout = HexLayout::forWidth(viewport()->width(), metrics.horizontalAdvance(u'0'), m_bytes.size());
    const auto lines = m_layout.lines(m_bytes.size());
    const auto last = std::max<qint64>(0, lines - std::max(1, viewport()->height() / m_lineHeight));
    constexpr qint64 most = std::numeric_limits<int>::max() / 2;
    m_linesPerStep = last / most + 1;
    verticalScrollBar()->setRange(0, int((last + m_linesPerStep - 1) / m_linesPerStep));
    verticalScrollBar()->setPageStep(std::max(1, int(linesShown() / m_linesPerStep)));
    verticalScrollBar()->setSingleStep(1);
    horizontalScrollBar()->setRange(0, std::max(0, m_layout.width() - viewport()->width()));
    horizontalScrollBar()->setPageStep(viewport()->width());
    viewport()->update();
}

int HexView::linesShown() const
{
    return std::max(1, viewport()->height() / m_lineHeight);
}

qint64 HexView::topLine() const
{
    return verticalScrollBar()->value() * m_linesPerStep;
}

void HexView::moveTo(qsizetype offset, bool selecting)
{
    m_cursor = std::clamp<qsizetype>(offset, 0, m_bytes.size());
    if (!selecting)
        m_anchor = m_cursor;
    ensureVisible();
    viewport()->update();
    tellPosition();
}

void HexView::ensureVisible()
{
    const qint64 line = m_cursor / m_layout.bytesPerLine;
    auto top = topLine();
    if (line < top)
        top = line;
    else if (line >= top + linesShown())
        top = line - linesShown() + 1;
    verticalScrollBar()->setValue(int((top + m_linesPerStep - 1) / m_linesPerStep));
}

//! For screen readers, and for who shows the position.
void HexView::tellPosition()
{
    const auto here = m_bytes.mid(m_cursor, 1);
    setAccessibleDescription(here.isEmpty()
                                 ? tr("Offset %1, end of payload").arg(m_cursor)
                                 : tr("Offset %1, byte %2").arg(m_cursor).arg(int(quint8(here[0])), 2, 16, '0'_L1));
    Q_EMIT moved();
}

void HexView::paintEvent(QPaintEvent *event)
{
    QPainter painter(viewport());
    painter.setFont(font());
    painter.translate(-horizontalScrollBar()->value(), 0);
    const auto last = std::min(topLine() + event->rect().bottom() / m_lineHeight, m_layout.lines(m_bytes.size()) - 1);
    for (auto line = topLine() + event->rect().top() / m_lineHeight; line <= last; ++line) {
        const int top = int(line - topLine()) * m_lineHeight;
        const auto start = line * m_layout.bytesPerLine;
        painter.setPen(colours::muted(palette()));
        painter.drawText(m_layout.offsetLeft(), top, m_layout.digits * m_layout.cell + 1, m_lineHeight,
                         Qt::AlignVCenter, u"%1"_s.arg(start, m_layout.digits, 16, '0'_L1));
        for (auto at = start; at < start + m_layout.bytesPerLine && at <= m_bytes.size(); ++at)
            paintByte(painter, at, top, at < m_bytes.size() ? quint8(m_bytes.at(at)) : -1);
    }
}

//! \a byte negative: the place behind the last one, where there is only a cursor.
void HexView::paintByte(QPainter &painter, qsizetype offset, int top, int byte)
{
    const int column = int(offset % m_layout.bytesPerLine);
    const QRect hex(m_layout.hexLeft(column), top, 2 * m_layout.cell, m_lineHeight);
    const QRect text(m_layout.textLeft(column), top, m_layout.cell, m_lineHeight);
    const auto selected = selection();
    if (byte >= 0) {
        painter.setPen(palette().color(QPalette::Text));
        if (offset >= selected.from && offset < selected.from + selected.size) {
            for (const auto &rect : {hex.adjusted(-m_layout.cell / 2, 0, m_layout.cell / 2, 0), text})
                painter.fillRect(rect, palette().color(QPalette::Highlight));
            painter.setPen(palette().color(QPalette::HighlightedText));
        }
        painter.drawText(hex, Qt::AlignCenter, u"%1"_s.arg(byte, 2, 16, '0'_L1).toUpper());
        const bool printable = byte >= 0x20 && byte < 0x7f;
        if (!printable && painter.pen().color() == palette().color(QPalette::Text))
            painter.setPen(colours::muted(palette()));
        painter.drawText(text, Qt::AlignCenter, printable ? QString(QChar(byte)) : u"·"_s);
    }
    if (offset != m_cursor)
        return;
    painter.setPen(palette().color(hasFocus() ? QPalette::Text : QPalette::Mid));
    painter.drawRect((m_inText ? text : hex).adjusted(-1, 0, 0, -1));
    painter.drawLine((m_inText ? hex : text).bottomLeft(), (m_inText ? hex : text).bottomRight());
}

qsizetype HexView::offsetAt(const QPoint &place, bool *inText) const
{
    const auto found = m_layout.at(place.x() + horizontalScrollBar()->value());
    *inText = found.inText;
    const auto line = topLine() + (place.y() < 0 ? -1 : place.y() / m_lineHeight);
    return std::clamp<qsizetype>(line * m_layout.bytesPerLine + found.column, 0, m_bytes.size());
}

void HexView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    moveTo(offsetAt(event->position().toPoint(), &m_inText), event->modifiers().testFlag(Qt::ShiftModifier));
}

void HexView::mouseMoveEvent(QMouseEvent *event)
{
    if (!event->buttons().testFlag(Qt::LeftButton))
        return;
    bool inText = false;
    // Dragging over a byte takes it along.
    const auto at = offsetAt(event->position().toPoint(), &inText);
    moveTo(at >= m_anchor ? at + 1 : at, true);
}

void HexView::changeEvent(QEvent *event)
{
    ByteView::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        layOut();
}

bool HexView::focusNextPrevChild(bool next)
{
    // Tab goes from the digits to the characters, and from there on.
    if (next != m_inText) {
        m_inText = next;
        viewport()->update();
        return true;
    }
    return ByteView::focusNextPrevChild(next);
}

bool HexView::moveByKey(const QKeyEvent &event)
{
    const bool selecting = event.modifiers().testFlag(Qt::ShiftModifier);
    const bool all = event.modifiers().testFlag(Qt::ControlModifier);
    const qsizetype line = m_layout.bytesPerLine;
    const auto start = m_cursor - m_cursor % line;
    switch (event.key()) {
    case Qt::Key_Left:
        moveTo(m_cursor - 1, selecting);
        return true;
    case Qt::Key_Right:
        moveTo(m_cursor + 1, selecting);
        return true;
    case Qt::Key_Up:
        moveTo(m_cursor >= line ? m_cursor - line : m_cursor, selecting);
        return true;
    case Qt::Key_Down:
        moveTo(start + line <= m_bytes.size() ? m_cursor + line : m_cursor, selecting);
        return true;
    case Qt::Key_PageUp:
        moveTo(m_cursor - line * linesShown(), selecting);
        return true;
    case Qt::Key_PageDown:
        moveTo(m_cursor + line * linesShown(), selecting);
        return true;
    case Qt::Key_Home:
        moveTo(all ? 0 : start, selecting);
        return true;
    case Qt::Key_End:
        moveTo(all ? m_bytes.size() : std::min(start + line - 1, m_bytes.size()), selecting);
        return true;
    default:
        return false;
    }
}

void HexView::copySelection(bool asText)
{
    if (!mayCopy())
        return;
    const auto bytes = selectedBytes();
    if (asText && !bytes.isValidUtf8()) {
        Q_EMIT refused(tr("Not copied: the selection is not valid UTF-8. Copy it as hex."));
        return;
    }
    QGuiApplication::clipboard()->setText(asText ? QString::fromUtf8(bytes) : QString::fromLatin1(bytes.toHex(' ')));
}

void HexView::addCopyItems(QMenu *menu)
{
    const bool any = selection().size > 0;
    const QKeySequence keys(QKeySequence::Copy);
    addItem(menu, tr("Copy as &hex"), m_inText ? QKeySequence() : keys, any, [this] { copySelection(false); });
    addItem(menu, tr("Copy as &text"), m_inText ? keys : QKeySequence(), any, [this] { copySelection(true); });
}

void HexView::contextMenuEvent(QContextMenuEvent *event)
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fillMenu(menu);
    menu->popup(event->globalPos());
}

} // namespace dlo
