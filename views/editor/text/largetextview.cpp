// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/largetextview.h"
#include "base/json/utf8.h"
#include "views/common/colours.h"

#include <QGuiApplication>
#include <QLocale>
#include <QMouseEvent>
#include <QScrollBar>
#include <QStyleHints>
#include <QWheelEvent>
#include <QClipboard>
#include <QKeyEvent>
#include <QPainter>
#include <QPaintEvent>

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {
constexpr int degreesPerStep = 120; // eighths, one notch of a wheel

constexpr qsizetype oneCharacter = 64; // bytes that any but a freak fits in
constexpr qsizetype longestWord = 4096;

enum class Kind : std::uint8_t
{
    Space,
    Letter,
    Sign
};

Kind kindOf(char c)
{
    const auto byte = static_cast<unsigned char>(c);
    if (byte <= 0x20)
        return Kind::Space;
    const bool letter = byte >= 0x80 || byte == '_' || (byte >= '0' && byte <= '9')
        || ((byte | 0x20U) >= 'a' && (byte | 0x20U) <= 'z');
    return letter ? Kind::Letter : Kind::Sign;
}

} // namespace

LargeTextView::LargeTextView(QWidget *parent)
    : ByteView(parent)
    , m_standIns(font())
{
    setAccessibleName(tr("Payload"));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, &LargeTextView::onBarAction);
    m_plainFont = font();
    measure();
}

void LargeTextView::setBytes(const QByteArray &bytes)
{
    m_bytes = bytes;
    m_cursor = m_anchor = m_top = 0;
    m_goalX.reset();
    m_matches.reset();
    m_problem.reset();
    layOut();
    Q_EMIT replaced();
    tellPosition();
}

void LargeTextView::goTo(qsizetype offset)
{
    moveTo(rows().characterAt(std::clamp<qsizetype>(offset, 0, m_bytes.size())), false);
    setFocus(Qt::OtherFocusReason);
}

void LargeTextView::setMatches(std::shared_ptr<const std::vector<TextMatch>> matches)
{
    m_matches = std::move(matches);
    viewport()->update();
}

void LargeTextView::setProblem(std::optional<qsizetype> offset)
{
    if (std::exchange(m_problem, offset) != offset)
        viewport()->update();
}

void LargeTextView::zoomBy(int steps)
{
    m_zoom = std::clamp(m_zoom + steps, -6, 30);
    auto zoomed = m_plainFont;
    zoomed.setPointSizeF(std::max(1.0, zoomed.pointSizeF() * (1 + m_zoom / 10.0)));
    m_zooming = true;
    setFont(zoomed);
    m_zooming = false;
}

void LargeTextView::resetZoom()
{
    zoomBy(-m_zoom);
}

void LargeTextView::measure()
{
    const auto metrics = fontMetrics();
    constexpr int many = 100; // it may be no whole number of pixels
    m_cell = std::max(1.0, QFontMetricsF(font()).horizontalAdvance(QString(many, u'0')) / many);
    m_rowHeight = std::max(1, metrics.height() + 2);
    m_standIns = StandIns(font());
    layOut();
}

int LargeTextView::rowsShown() const
{
    return std::max(1, viewport()->height() / m_rowHeight);
}

//! The first row on the screen when the last one is the lowest.
qsizetype LargeTextView::lastTop() const
{
    const auto all = rows();
    return all.moved(all.at(m_bytes.size()), 1 - rowsShown()).from;
}

//! For another size of the window, of the font, or of the text.
void LargeTextView::layOut()
{
    m_width = std::max<qsizetype>(TextRows::minWidth, qsizetype((viewport()->width() - 2 * margin) / m_cell) - 1);
    const auto last = lastTop();
    m_top = std::min(rows().at(m_top).from, last);
    constexpr qsizetype most = std::numeric_limits<int>::max() / 2;
    m_bytesPerStep = last / most + 1;
    readRows();
    m_scrolling = true;
    verticalScrollBar()->setRange(0, int((last + m_bytesPerStep - 1) / m_bytesPerStep));
    const auto page = m_rows.back().next() - m_top;
    verticalScrollBar()->setPageStep(int(std::max<qsizetype>(1, page / m_bytesPerStep)));
    verticalScrollBar()->setSingleStep(int(std::max<qsizetype>(1, page / rowsShown() / m_bytesPerStep)));
    m_scrolling = false;
    scrollTo(m_top);
}

void LargeTextView::readRows()
{
    const auto all = rows();
    m_rows.assign(1, all.at(m_top));
    for (int i = viewport()->height() / m_rowHeight; i > 0; --i) { // one of them perhaps in part
        const auto next = all.after(m_rows.back());
        if (!next)
            break;
        m_rows.push_back(*next);
    }
    viewport()->update();
}

//! \a top: the start of a row.
void LargeTextView::scrollTo(qsizetype top)
{
    m_top = top;
    readRows();
    auto *bar = verticalScrollBar();
    const bool atEnd = m_rows.back().next() >= m_bytes.size() && qsizetype(m_rows.size()) <= rowsShown();
    m_scrolling = true;
    bar->setValue(atEnd ? bar->maximum() : int(m_top / m_bytesPerStep));
    m_scrolling = false;
}

void LargeTextView::scrollRows(qsizetype count)
{
    const auto all = rows();
    scrollTo(std::min(all.moved(m_rows.front(), count).from, lastTop()));
}

//! The arrows and the trough go by rows, however long these are.
void LargeTextView::onBarAction(int action)
{
    const auto page = std::max(1, rowsShown() - 1);
    const auto by = [&]() -> qsizetype {
        switch (action) {
        case QAbstractSlider::SliderSingleStepAdd:
            return 1;
        case QAbstractSlider::SliderSingleStepSub:
            return -1;
        case QAbstractSlider::SliderPageStepAdd:
            return page;
        case QAbstractSlider::SliderPageStepSub:
            return -page;
        default:
            return 0;
        }
    }();
    if (by == 0)
        return;
    scrollRows(by);
    verticalScrollBar()->setSliderPosition(verticalScrollBar()->value()); // nothing is left to be done
}

void LargeTextView::scrollContentsBy(int /*dx*/, int /*dy*/)
{
    if (m_scrolling)
        return;
    const auto *bar = verticalScrollBar();
    m_top = bar->value() == bar->maximum()
        ? lastTop()
        : std::min(rows().at(qsizetype(bar->value()) * m_bytesPerStep).from, lastTop());
    readRows();
}

void LargeTextView::ensureVisible()
{
    const auto all = rows();
    const auto row = all.at(m_cursor);
    const auto shown = std::min(m_rows.size(), size_t(rowsShown()));
    if (row.from < m_top)
        scrollTo(row.from);
    else if (row.from > m_rows[shown - 1].from)
        scrollTo(all.moved(row, 1 - rowsShown()).from);
}

void LargeTextView::moveTo(qsizetype offset, bool selecting)
{
    m_cursor = std::clamp<qsizetype>(offset, 0, m_bytes.size());
    if (!selecting)
        m_anchor = m_cursor;
    m_goalX.reset();
    ensureVisible();
    viewport()->update();
    tellPosition();
}

//! For screen readers, and for who shows the position.
void LargeTextView::tellPosition()
{
    constexpr qsizetype read = 200;
    const auto row = rows().at(m_cursor);
    const ShownRow text(m_bytes.mid(row.from, std::min(read, row.to - row.from)), m_standIns);
    setAccessibleDescription(tr("Offset %1: %2").arg(QLocale().toString(m_cursor), text.text()));
    Q_EMIT moved();
}

void LargeTextView::timerEvent(QTimerEvent *event)
{
    if (event->timerId() == m_dragScroll.timerId())
        dragTo(viewport()->mapFromGlobal(QCursor::pos()));
    else
        ByteView::timerEvent(event);
}

void LargeTextView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton)
        moveTo(offsetAt(event->position().toPoint()), event->modifiers().testFlag(Qt::ShiftModifier));
}

void LargeTextView::mouseMoveEvent(QMouseEvent *event)
{
    if (event->buttons().testFlag(Qt::LeftButton))
        dragTo(event->position().toPoint());
}

void LargeTextView::mouseReleaseEvent(QMouseEvent * /*event*/)
{
    m_dragScroll.stop();
}

void LargeTextView::mouseDoubleClickEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const auto end = nextWord(offsetAt(event->position().toPoint()));
    const auto start = previousWord(end);
    select(start, end - start);
}

void LargeTextView::dragTo(const QPoint &place)
{
    if (place.y() < 0)
        scrollRows(-1);
    else if (place.y() >= viewport()->height())
        scrollRows(1);
    const bool outside = place.y() < 0 || place.y() >= viewport()->height();
    if (!outside)
        m_dragScroll.stop();
    else if (!m_dragScroll.isActive())
        m_dragScroll.start(50ms, this);
    const auto inside = QPoint(place.x(), std::clamp(place.y(), 0, rowsShown() * m_rowHeight - 1));
    moveTo(offsetAt(inside), true);
}

void LargeTextView::wheelEvent(QWheelEvent *event)
{
    if (event->modifiers().testFlag(Qt::ControlModifier)) {
        if (event->angleDelta().y() != 0)
            zoomBy(event->angleDelta().y() > 0 ? 1 : -1);
        return;
    }
    m_wheel += event->angleDelta().y() * QGuiApplication::styleHints()->wheelScrollLines();
    const auto count = m_wheel / degreesPerStep;
    m_wheel -= count * degreesPerStep;
    if (count != 0)
        scrollRows(-count);
    event->accept();
}

void LargeTextView::changeEvent(QEvent *event)
{
    ByteView::changeEvent(event);
    if (event->type() != QEvent::FontChange)
        return;
    if (!m_zooming) {
        m_plainFont = font();
        m_zoom = 0;
    }
    measure();
}

void LargeTextView::selectAll()
{
    const auto top = m_top;
    ByteView::selectAll();
    scrollTo(top); // what is looked at stays
}

void LargeTextView::copy()
{
    if (!mayCopy())
        return;
    const auto bytes = selectedBytes();
    QGuiApplication::clipboard()->setText(utf8::toString(bytes));
    if (utf8::firstInvalid(bytes) >= 0)
        Q_EMIT refused(tr("Bytes that are not valid UTF-8 were not copied. Use the Hex view to copy all bytes."));
}

void LargeTextView::addCopyItems(QMenu *menu)
{
    addItem(menu, tr("&Copy"), QKeySequence::Copy, selection().size > 0, [this] { copy(); });
}

bool LargeTextView::moveByKey(const QKeyEvent &event)
{
    const bool selecting = event.modifiers().testFlag(Qt::ShiftModifier);
    const bool far = event.modifiers().testFlag(Qt::ControlModifier);
    const auto selected = selection();
    const bool leaves = selected.size > 0 && !selecting && !far; // to one end of the selection
    switch (event.key()) {
    case Qt::Key_Left:
        moveTo(leaves ? selected.from : far ? previousWord(m_cursor) : previousCharacter(m_cursor), selecting);
        return true;
    case Qt::Key_Right:
        moveTo(leaves ? selected.from + selected.size : far ? nextWord(m_cursor) : nextCharacter(m_cursor), selecting);
        return true;
    case Qt::Key_Up:
        far ? scrollRows(-1) : moveByRows(-1, selecting);
        return true;
    case Qt::Key_Down:
        far ? scrollRows(1) : moveByRows(1, selecting);
        return true;
    case Qt::Key_PageUp:
    case Qt::Key_PageDown: {
        const auto lines = std::max(1, rowsShown() - 1);
        const qsizetype page = event.key() == Qt::Key_PageUp ? -lines : lines;
        scrollRows(page);
        moveByRows(page, selecting);
        return true;
    }
    case Qt::Key_Home:
        far ? moveTo(0, selecting) : goHome(selecting);
        return true;
    case Qt::Key_End:
        far ? moveTo(m_bytes.size(), selecting) : goToEnd(selecting);
        return true;
    default:
        return false;
    }
}

void LargeTextView::moveByRows(qsizetype count, bool selecting)
{
    const auto all = rows();
    const auto x = m_goalX.value_or(xOf(m_cursor));
    const auto row = all.at(m_cursor);
    const auto other = all.moved(row, count);
    if (other == row)
        moveTo(count < 0 ? 0 : m_bytes.size(), selecting);
    else
        moveTo(placeInRow(other, x), selecting);
    m_goalX = x;
}

//! To the start of the row; from there to that of the line.
void LargeTextView::goHome(bool selecting)
{
    auto start = rows().at(m_cursor).from;
    if (start == m_cursor && start > 0)
        start = m_bytes.lastIndexOf('\n', start - 1) + 1;
    moveTo(start, selecting);
}

void LargeTextView::goToEnd(bool selecting)
{
    const auto row = rows().at(m_cursor);
    auto end = row.endsLine || row.to == m_bytes.size() ? row.to : previousCharacter(row.to);
    if (end == m_cursor && end != row.to) {
        const auto feed = m_bytes.indexOf('\n', m_cursor);
        end = feed < 0 ? m_bytes.size() : feed;
    }
    moveTo(end > 0 && m_bytes.mid(end - 1, 2) == "\r\n" ? end - 1 : end, selecting);
}

qsizetype LargeTextView::nextCharacter(qsizetype offset) const
{
    auto bytes = m_bytes.mid(offset, oneCharacter);
    if (bytes.isEmpty() || bytes.front() == '\n')
        return offset + bytes.first(std::min<qsizetype>(1, bytes.size())).size();
    if (const auto feed = bytes.indexOf('\n'); feed > 0)
        bytes.truncate(feed);
    return offset + ShownRow(bytes, m_standIns).next(0);
}

qsizetype LargeTextView::previousCharacter(qsizetype offset) const
{
    auto from = std::max<qsizetype>(0, offset - oneCharacter);
    auto bytes = m_bytes.mid(from, offset - from);
    if (bytes.isEmpty() || bytes.back() == '\n')
        return std::max<qsizetype>(0, offset - 1);
    if (const auto feed = bytes.lastIndexOf('\n'); feed >= 0) {
        bytes.remove(0, feed + 1);
        from += feed + 1;
    } else if (from > 0) {
        // Not from the middle of a character.
        for (int i = 0; i < 3 && (static_cast<unsigned char>(bytes.front()) & 0xc0U) == 0x80U; ++i, ++from)
            bytes.remove(0, 1);
    }
    return from + ShownRow(bytes, m_standIns).previous(bytes.size());
}

qsizetype LargeTextView::nextWord(qsizetype offset) const
{
    const auto bytes = m_bytes.mid(offset, longestWord);
    qsizetype i = 0;
    const auto skip = [&](Kind kind) {
        while (i < bytes.size() && kindOf(bytes[i]) == kind)
            ++i;
    };
    if (!bytes.isEmpty() && kindOf(bytes[0]) != Kind::Space)
        skip(kindOf(bytes[0]));
    else
        skip(Kind::Space);
    return offset + i;
}

qsizetype LargeTextView::previousWord(qsizetype offset) const
{
    const auto from = std::max<qsizetype>(0, offset - longestWord);
    const auto bytes = m_bytes.mid(from, offset - from);
    auto i = bytes.size();
    const auto skip = [&](Kind kind) {
        while (i > 0 && kindOf(bytes[i - 1]) == kind)
            --i;
    };
    skip(Kind::Space);
    if (i > 0)
        skip(kindOf(bytes[i - 1]));
    return from + i;
}

ShownRow LargeTextView::shown(const TextRow &row) const
{
    return {m_bytes.mid(row.from, row.to - row.from), m_standIns};
}

//! One line, from left to right, whatever is written in it.
void LargeTextView::lay(QTextLayout &layout, const ShownRow &text, const QList<QTextLayout::FormatRange> &formats) const
{
    QTextOption option(Qt::AlignLeft);
    option.setWrapMode(QTextOption::NoWrap);
    option.setTextDirection(Qt::LeftToRight);
    layout.setTextOption(option);
    layout.setFont(font());
    layout.setText(text.text());
    layout.setFormats(formats); // after the layout they would undo it
    layout.beginLayout();
    auto line = layout.createLine();
    line.setLineWidth(1e6);
    line.setPosition({0, 0});
    layout.endLayout();
}

void LargeTextView::paintEvent(QPaintEvent *event)
{
    QPainter painter(viewport());
    painter.setFont(font());
    painter.setPen(palette().color(QPalette::Text));
    for (size_t i = 0; i < m_rows.size(); ++i) {
        const int top = int(i) * m_rowHeight;
        if (top + m_rowHeight >= event->rect().top() && top <= event->rect().bottom())
            paintRow(painter, m_rows[i], top);
    }
}

//! What is underlined or marked in a row, apart from the selection.
void LargeTextView::addMarks(const TextRow &row, const ShownRow &text, QList<QTextLayout::FormatRange> &formats) const
{
    const auto add = [&](qsizetype from, qsizetype size, const QTextCharFormat &format) {
        const auto start = text.indexOf(std::max(from, row.from) - row.from);
        const auto end = text.indexOf(std::min(from + size, row.to) - row.from);
        if (start < end)
            formats.append({start, end - start, format});
    };
    if (m_matches) {
        const auto pair = colours::state(colours::State::Info, palette());
        QTextCharFormat format;
        format.setBackground(pair.background);
        format.setForeground(pair.text);
        auto match = std::ranges::upper_bound(*m_matches, row.from, {}, &TextMatch::from);
        if (match != m_matches->begin())
            --match; // it may reach into this row
        for (; match != m_matches->end() && match->from < row.to; ++match)
            add(match->from, match->size, format);
    }
    if (m_problem && *m_problem >= row.from && *m_problem <= row.to) {
        QTextCharFormat format;
        format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
        format.setUnderlineColor(colours::accent(colours::State::Error, palette()));
        const auto at = *m_problem < row.to ? *m_problem : text.byteOf(text.text().size() - 1) + row.from;
        add(at, 1, format);
    }
}

QList<QTextLayout::FormatRange> LargeTextView::selectedIn(const TextRow &row, const ShownRow &text) const
{
    const auto selected = selection();
    const auto from = std::max(selected.from, row.from);
    const auto to = std::min(selected.from + selected.size, row.to);
    if (from >= to)
        return {};
    QTextCharFormat format;
    format.setBackground(palette().color(QPalette::Highlight));
    format.setForeground(palette().color(QPalette::HighlightedText));
    const auto start = text.indexOf(from - row.from);
    return {{start, text.indexOf(to - row.from) - start, format}};
}

void LargeTextView::paintRow(QPainter &painter, const TextRow &row, int top)
{
    const auto text = shown(row);
    auto formats = text.formats(palette());
    addMarks(row, text, formats);
    QTextLayout layout;
    lay(layout, text, formats);
    const auto selected = selection();
    if (row.endsLine && selected.from <= row.to && row.to < selected.from + selected.size) {
        const auto end = layout.lineAt(0).cursorToX(int(text.text().size()));
        painter.fillRect(QRectF(margin + end, top, m_cell / 2, m_rowHeight), palette().color(QPalette::Highlight));
    }
    const QPointF place(margin, top + 1);
    layout.draw(&painter, place, selectedIn(row, text));
    if (hasFocus() && m_cursor >= row.from && row == rows().at(m_cursor))
        layout.drawCursor(&painter, place, text.indexOf(m_cursor - row.from), 2);
}

//! From the left edge of the text, of a place in its row.
qreal LargeTextView::xOf(qsizetype offset) const
{
    const auto row = rows().at(offset);
    const auto text = shown(row);
    QTextLayout layout;
    lay(layout, text);
    return layout.lineAt(0).cursorToX(text.indexOf(offset - row.from));
}

qsizetype LargeTextView::placeInRow(const TextRow &row, qreal x) const
{
    const auto text = shown(row);
    QTextLayout layout;
    lay(layout, text);
    const auto byte = row.from + text.byteOf(layout.lineAt(0).xToCursor(x));
    const bool isNext = byte == row.to && !row.endsLine && row.to < m_bytes.size();
    return isNext ? row.from + text.previous(byte - row.from) : byte; // there the row below begins
}

qsizetype LargeTextView::offsetAt(const QPoint &place) const
{
    const auto index = std::clamp(place.y() / m_rowHeight, 0, int(m_rows.size()) - 1);
    return placeInRow(m_rows[size_t(index)], place.x() - margin);
}

} // namespace dlo
