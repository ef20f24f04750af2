// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/payload/hexview.h"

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

void HexView::setBuffer(const ByteBuffer &buffer, bool editable)
{
    m_buffer = buffer;
    m_editable = editable;
    m_cursor = m_anchor = 0;
    m_secondDigit = false;
    verticalScrollBar()->setValue(0);
    layOut();
    tellPosition();
}

void HexView::layOut()
{
    const auto metrics = fontMetrics();
    m_lineHeight = std::max(1, metrics.height() + 2);
    m_layout = HexLayout::forWidth(viewport()->width(), metrics.horizontalAdvance(u'0'), m_buffer.size());
    const auto lines = m_layout.lines(m_buffer.size());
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
    m_cursor = std::clamp<qsizetype>(offset, 0, m_buffer.size());
    if (!selecting)
        m_anchor = m_cursor;
    m_secondDigit = false;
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
    const auto here = m_buffer.read(m_cursor, 1);
    setAccessibleDescription(here.isEmpty()
                                 ? tr("Offset %1, end of payload").arg(m_cursor)
                                 : tr("Offset %1, byte %2").arg(m_cursor).arg(int(quint8(here[0])), 2, 16, '0'_L1));
    Q_EMIT moved();
}

void HexView::paintEvent(QPaintEvent *event)
{
    QPainter painter(viewport());
    painter.translate(-horizontalScrollBar()->value(), 0);
    const auto first = topLine() + event->rect().top() / m_lineHeight;
    const auto lines = event->rect().height() / m_lineHeight + 2;
    const auto from = first * m_layout.bytesPerLine;
    const auto count = qsizetype(lines) * m_layout.bytesPerLine;
    const auto bytes = m_buffer.read(from, count);
    const auto changed = m_buffer.changed(from, count);
    for (int i = 0; i < lines; ++i) {
        const auto at = qsizetype(i) * m_layout.bytesPerLine;
        if (first + i >= m_layout.lines(m_buffer.size()))
            break;
        const auto end = std::min(at + m_layout.bytesPerLine, bytes.size());
        paintLine(painter, first + i, int(first + i - topLine()) * m_lineHeight,
                  at < end ? bytes.sliced(at, end - at) : QByteArray(),
                  at < end ? std::vector<bool>(changed.begin() + at, changed.begin() + end) : std::vector<bool>());
    }
}

void HexView::paintLine(QPainter &painter, qint64 line, int top, const QByteArray &bytes,
                        const std::vector<bool> &changed)
{
    painter.setFont(font());
    painter.setPen(colours::muted(palette()));
    const auto start = line * m_layout.bytesPerLine;
    painter.drawText(m_layout.offsetLeft(), top, m_layout.digits * m_layout.cell + 1, m_lineHeight, Qt::AlignVCenter,
                     u"%1"_s.arg(start, m_layout.digits, 16, '0'_L1));
    for (qsizetype i = 0; i < bytes.size(); ++i)
        paintByte(painter, start + i, top, quint8(bytes[i]), changed[size_t(i)]);
    if (bytes.size() < m_layout.bytesPerLine)
        paintByte(painter, start + bytes.size(), top, -1, false); // the end
}

//! \a byte negative: the place behind the last one, where there is only a cursor.
void HexView::paintByte(QPainter &painter, qsizetype offset, int top, int byte, bool changed)
{
    const int column = int(offset % m_layout.bytesPerLine);
    const QRect hex(m_layout.hexLeft(column), top, 2 * m_layout.cell, m_lineHeight);
    const QRect text(m_layout.textLeft(column), top, m_layout.cell, m_lineHeight);
    const auto selected = selection();
    if (byte >= 0) {
        auto own = font();
        own.setBold(changed);
        own.setUnderline(changed);
        painter.setFont(own);
        painter.setPen(palette().color(QPalette::Text));
        if (offset >= selected.from && offset < selected.from + selected.size) {
            for (const auto &rect : {hex.adjusted(-m_layout.cell / 2, 0, m_layout.cell / 2, 0), text})
                painter.fillRect(rect, palette().color(QPalette::Highlight));
            painter.setPen(palette().color(QPalette::HighlightedText));
        } else if (changed) {
            const auto colour = colours::added(palette());
            painter.fillRect(hex, colour.background);
            painter.fillRect(text, colour.background);
            painter.setPen(colour.text);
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
    return std::clamp<qsizetype>(line * m_layout.bytesPerLine + found.column, 0, m_buffer.size());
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

namespace {
//! "0x4F 50", "4f50", lines of a dump without offsets: digits of whole bytes.
std::optional<QByteArray> bytesOfHex(const QString &text)
{
    QByteArray digits;
    for (const auto &word : text.simplified().split(u' ', Qt::SkipEmptyParts)) {
        auto bare = word.startsWith("0x"_L1, Qt::CaseInsensitive) ? word.sliced(2) : word;
        bare.remove(u',');
        digits += bare.toLatin1();
    }
    const bool all = std::ranges::all_of(
        digits, [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F'); });
    if (!all || digits.size() % 2 != 0)
        return std::nullopt;
    return QByteArray::fromHex(digits);
}
} // namespace

bool HexView::focusNextPrevChild(bool next)
{
    // Tab goes from the digits to the characters, and from there on.
    if (next != m_inText) {
        m_inText = next;
        m_secondDigit = false;
        viewport()->update();
        return true;
    }
    return ByteView::focusNextPrevChild(next);
}

void HexView::cut()
{
    if (copy())
        removeSelection();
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
        moveTo(start + line <= m_buffer.size() ? m_cursor + line : m_cursor, selecting);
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
        moveTo(all ? m_buffer.size() : std::min(start + line - 1, m_buffer.size()), selecting);
        return true;
    default:
        return false;
    }
}

bool HexView::editByKey(const QKeyEvent &event)
{
    if (event.key() == Qt::Key_Insert && event.modifiers() == Qt::NoModifier) {
        m_inserting = !m_inserting;
        Q_EMIT moved();
        return true;
    }
    if (event.key() == Qt::Key_Delete || event.key() == Qt::Key_Backspace) {
        auto where = selection();
        if (where.size == 0 && event.key() == Qt::Key_Delete)
            where.size = 1;
        else if (where.size == 0 && m_cursor > 0)
            where = {.from = m_cursor - 1, .size = 1};
        remove(where);
        return true;
    }
    const auto modifiers = event.modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier | Qt::GroupSwitchModifier);
    if (modifiers != Qt::NoModifier || event.text().isEmpty() || !event.text().at(0).isPrint())
        return false;
    if (m_inText) {
        typeBytes(event.text().toUtf8());
    } else if (const auto digit = bytesOfHex(u'0' + event.text()); digit && digit->size() == 1) {
        typeDigit(digit->at(0));
    }
    return true;
}

void HexView::put(Range where, QByteArrayView with, bool joins)
{
    if (!m_editable)
        return;
    m_buffer.replace(where.from, where.size, with, joins);
    layOut();
    Q_EMIT edited(where.from, where.size, with.size());
}

void HexView::remove(Range where)
{
    if (!m_editable || where.size == 0)
        return;
    put(where, {});
    moveTo(where.from, false);
}

void HexView::typeDigit(int digit)
{
    if (!m_editable)
        return;
    const auto selected = selection();
    if (selected.size > 0) {
        if (m_inserting)
            remove(selected);
        moveTo(selected.from, false);
    }
    const auto here = m_buffer.read(m_cursor, 1);
    const auto at = m_cursor;
    if (m_secondDigit && !here.isEmpty()) {
        const auto byte = char((quint8(here[0]) & 0xf0U) | unsigned(digit));
        put({.from = at, .size = 1}, QByteArrayView(&byte, 1), true);
        moveTo(at + 1, false);
        return;
    }
    const bool adds = m_inserting || here.isEmpty();
    const auto byte = char(unsigned(digit) << 4U | (adds ? 0U : quint8(here[0]) & 0x0fU));
    put({.from = at, .size = adds ? 0 : 1}, QByteArrayView(&byte, 1));
    moveTo(at, false);
    m_secondDigit = true;
}

void HexView::typeBytes(const QByteArray &bytes)
{
    if (!m_editable)
        return;
    auto where = selection();
    if (where.size == 0 && !m_inserting)
        where.size = bytes.size();
    put(where, bytes);
    moveTo(where.from + bytes.size(), false);
}

bool HexView::copySelection(bool asText)
{
    if (!mayCopy())
        return false;
    const auto selected = selection();
    const auto bytes = m_buffer.read(selected.from, selected.size);
    if (asText && !bytes.isValidUtf8()) {
        Q_EMIT refused(tr("Not copied: the selection is not valid UTF-8. Copy it as hex."));
        return false;
    }
    QGuiApplication::clipboard()->setText(asText ? QString::fromUtf8(bytes) : QString::fromLatin1(bytes.toHex(' ')));
    return true;
}

void HexView::paste()
{
    if (!m_editable)
        return;
    const auto text = QGuiApplication::clipboard()->text();
    if (const auto bytes = m_inText ? text.toUtf8() : bytesOfHex(text))
        typeBytes(*bytes);
    else
        Q_EMIT refused(
            tr("The clipboard does not contain hex bytes. To paste text, press Tab to switch to the text column."));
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
