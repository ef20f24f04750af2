// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/texteditor.h"

#include "views/common/plainlabel.h"
#include "views/editor/text/cursorplace.h"
#include "views/editor/text/folding.h"
#include "views/editor/text/hiddencharacters.h"
#include "views/editor/text/problems.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"

#include <QFontDatabase>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QScrollBar>
#include <QTextBlock>
#include <QToolTip>
#include <QWheelEvent>
#include <QPaintEvent>
#include <QPainter>

#include <algorithm>
#include <chrono>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

TextEditor::TextEditor(QWidget *parent)
    : QPlainTextEdit(parent)
    , m_lineNumbers(new QWidget(this))
    , m_folding(new Folding(this))
    , m_problems(new Problems(this))
    , m_place(new CursorPlace(this))
    , m_hidden(std::make_unique<HiddenCharacters>())
{
    setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_plainFont = font();
    m_hidden->setFont(font());
    setLineWrapMode(QPlainTextEdit::WidgetWidth);
    setWordWrapMode(QTextOption::WrapAnywhere);
    // JSON is read from left to right in every language; a value in Arabic must not turn its line around.
    setLayoutDirection(Qt::LeftToRight);
    auto option = document()->defaultTextOption();
    option.setTextDirection(Qt::LeftToRight);
    document()->setDefaultTextOption(option);
    document()->setDocumentMargin(6);

    setUpDelay(m_moved, 0ms, this, &TextEditor::viewMoved);
    setUpDelay(m_settle, 0ms, this, &TextEditor::settle);
    const auto moved = [this] { m_moved.start(); };
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, moved);
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, this, moved);
    connect(document(), &QTextDocument::contentsChanged, this, moved);
    connect(m_folding, &Folding::changed, this, moved);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &TextEditor::placeLineNumbers);
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, &TextEditor::onCursorMoved);
    m_lineNumbers->installEventFilter(this);
    connect(m_problems, &Problems::changed, m_lineNumbers, qOverload<>(&QWidget::update));
    connect(this, &QPlainTextEdit::updateRequest, m_lineNumbers, [this](const QRect &rect, int dy) {
        if (dy != 0)
            m_lineNumbers->scroll(0, dy);
        else
            m_lineNumbers->update(0, rect.y(), m_lineNumbers->width(), rect.height());
    });
    placeLineNumbers();
}

TextEditor::~TextEditor()
{
    blockSignals(true);
}

QString TextEditor::typedText() const
{
    return document()->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

std::optional<QString> TextEditor::snapshot() const
{
    return typedText();
}

void TextEditor::goTo(qsizetype position)
{
    select(position, 0);
    setFocus(Qt::OtherFocusReason);
}

void TextEditor::select(qsizetype position, qsizetype size)
{
    const auto last = qsizetype(document()->characterCount()) - 1;
    const auto from = std::clamp<qsizetype>(position, 0, last);
    const auto to = std::clamp<qsizetype>(from + size, from, last);
    m_folding->reveal(int(from));
    m_folding->reveal(int(to));
    auto cursor = textCursor();
    cursor.setPosition(int(from));
    cursor.setPosition(int(to), QTextCursor::KeepAnchor);
    setTextCursor(cursor);
    ensureCursorVisible();
}

QTextCursor TextEditor::cursorOver(qsizetype anchor, qsizetype position) const
{
    const qsizetype end = document()->characterCount() - 1;
    QTextCursor cursor(document());
    cursor.setPosition(int(std::min(anchor, end)));
    cursor.setPosition(int(std::min(position, end)), QTextCursor::KeepAnchor);
    return cursor;
}

JsonRange TextEditor::wordAtCursor() const
{
    const auto isInWord = [this](qsizetype at) {
        const QChar c = document()->characterAt(int(at));
        return c.isLetterOrNumber() || c == u'_';
    };
    JsonRange word{.from = textCursor().position(), .to = textCursor().position()};
    while (isInWord(word.from - 1))
        --word.from;
    while (isInWord(word.to))
        ++word.to;
    return word;
}

void TextEditor::setExtraCursors(const QList<QTextCursor> &cursors)
{
    if (m_extraCursors.isEmpty() && cursors.isEmpty())
        return;
    m_extraCursors = cursors;
    m_settle.start();
    viewport()->update();
}

int TextEditor::line() const
{
    return textCursor().blockNumber() + 1;
}

int TextEditor::column() const
{
    return textCursor().positionInBlock() + 1;
}

void TextEditor::setMarks(Layer layer, const QList<QTextEdit::ExtraSelection> &marks)
{
    auto &own = m_marks.at(size_t(layer));
    if (own.isEmpty() && marks.isEmpty())
        return;
    own = marks;
    m_settle.start();
}

void TextEditor::setEditedLines(const LineDiff &diff)
{
    m_editedLines = diff.changes;
    m_lineNumbers->update();
}

bool TextEditor::isLineEdited(int block) const
{
    return std::ranges::any_of(m_editedLines, [block](const LineChange &change) {
        return block >= change.after.line && block < change.after.line + std::max<qsizetype>(1, change.after.count);
    });
}

void TextEditor::refreshMarks()
{
    m_moved.start();
}

void TextEditor::showCurrentLine()
{
    m_settle.start();
}

//! Not while an edit is being told of: a highlighter edits in between, and the layouts of the lines do not fit their
//! text then. Whoever asks where a mark is breaks them.
void TextEditor::settle()
{
    if (!textCursor().block().isVisible())
        m_folding->reveal(textCursor().position());
    QList<QTextEdit::ExtraSelection> all;
    if (!isReadOnly()) {
        QTextEdit::ExtraSelection line;
        line.format.setBackground(palette().color(QPalette::AlternateBase));
        line.format.setProperty(QTextFormat::FullWidthSelection, true);
        line.cursor = textCursor();
        line.cursor.clearSelection();
        all.append(line);
    }
    for (const auto &marks : m_marks)
        all.append(marks);
    for (const QTextCursor &cursor : std::as_const(m_extraCursors)) {
        QTextEdit::ExtraSelection selected{.cursor = cursor, .format = {}};
        selected.format.setBackground(palette().highlight());
        selected.format.setForeground(palette().highlightedText());
        all.append(selected);
    }
    setExtraSelections(all);
    m_lineNumbers->update();
}

JsonRange TextEditor::visibleRange() const
{
    const auto from = cursorForPosition(QPoint(0, 0)).position();
    const auto to = cursorForPosition(QPoint(viewport()->width(), viewport()->height())).position();
    return {.from = std::min(from, to), .to = std::max(from, to)};
}

void TextEditor::onCursorMoved()
{
    if (const auto cursor = textCursor(); m_keyMoves && !cursor.block().isVisible())
        setTextCursor(Folding::movedOut(cursor, m_movingBack));
    m_settle.start();
}

void TextEditor::setWrapped(bool wrapped)
{
    m_wrapped = wrapped;
    applyWrapping();
}

void TextEditor::applyWrapping()
{
    bool longLine = false;
    for (auto block = document()->firstBlock(); !m_wrapped && !longLine && block.isValid(); block = block.next())
        longLine = block.length() > maxUnwrappedLine;
    const auto mode = m_wrapped || longLine ? QPlainTextEdit::WidgetWidth : QPlainTextEdit::NoWrap;
    if (mode != lineWrapMode())
        setLineWrapMode(mode);
}

void TextEditor::setHiddenShown(bool shown)
{
    if (shown == m_hiddenShown)
        return;
    m_hiddenShown = shown;
    auto option = document()->defaultTextOption();
    auto flags = option.flags();
    flags.setFlag(QTextOption::ShowTabsAndSpaces, shown);
    option.setFlags(flags);
    document()->setDefaultTextOption(option);
    Q_EMIT hiddenShownChanged(shown);
    viewport()->update();
}

void TextEditor::zoomBy(int steps)
{
    m_zoom = std::clamp(m_zoom + steps, -5, 20);
    auto zoomed = m_plainFont;
    const auto factor = (10 + m_zoom) / 10.0;
    if (zoomed.pointSizeF() > 0)
        zoomed.setPointSizeF(zoomed.pointSizeF() * factor);
    else
        zoomed.setPixelSize(std::max(1, int(zoomed.pixelSize() * factor)));
    m_zooming = true;
    setFont(zoomed);
    m_zooming = false;
}

void TextEditor::resetZoom()
{
    zoomBy(-m_zoom);
}

void TextEditor::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() != QEvent::FontChange)
        return;
    if (!m_zooming) {
        m_plainFont = font();
        m_zoom = 0;
    }
    m_hidden->setFont(font());
    placeLineNumbers();
    m_moved.start();
}

void TextEditor::keyPressEvent(QKeyEvent *event)
{
    const auto key = event->key();
    // On X11, Qt has these keys from Emacs. Other editors do not delete with them.
    if (event->matches(QKeySequence::DeleteEndOfLine) || event->matches(QKeySequence::DeleteCompleteLine)
        || (event->matches(QKeySequence::Delete) && key == Qt::Key_D))
        return event->ignore();
    m_keyMoves = key >= Qt::Key_Home && key <= Qt::Key_PageDown;
    m_movingBack = key == Qt::Key_Left || key == Qt::Key_Up || key == Qt::Key_Home || key == Qt::Key_PageUp;
    QPlainTextEdit::keyPressEvent(event);
    m_keyMoves = false;
}

void TextEditor::mousePressEvent(QMouseEvent *event)
{
    const auto block = cursorForPosition(event->position().toPoint()).block();
    if (event->button() == Qt::LeftButton && Folding::isFolded(block)
        && foldMarkerRect(block).contains(event->position())) {
        m_folding->unfold(block);
        return;
    }
    QPlainTextEdit::mousePressEvent(event);
}

void TextEditor::resizeEvent(QResizeEvent *event)
{
    QPlainTextEdit::resizeEvent(event);
    // A line that appears below the editor must not cover the cursor's line.
    if (event->size().height() < event->oldSize().height() && QRect(QPoint(), event->oldSize()).contains(cursorRect()))
        ensureCursorVisible();
    placeLineNumbers();
    m_moved.start();
}

void TextEditor::wheelEvent(QWheelEvent *event)
{
    if (!event->modifiers().testFlag(Qt::ControlModifier)) {
        QPlainTextEdit::wheelEvent(event);
        return;
    }
    if (const auto turned = event->angleDelta().y(); turned != 0)
        zoomBy(turned > 0 ? 1 : -1);
    event->accept();
}

bool TextEditor::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QPlainTextEdit::viewportEvent(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    const auto message = m_problems->messageAt(cursorForPosition(help->pos()).position());
    if (message.isEmpty())
        QToolTip::hideText();
    else
        QToolTip::showText(help->globalPos(), PlainLabel::literalToolTip(message), viewport());
    return true;
}

namespace {
constexpr int foldWidth = 14; // the column of triangles, right of the numbers
constexpr int markWidth = 12; // the column of problems, left of them
} // namespace

void TextEditor::placeLineNumbers()
{
    const auto digits = std::max<qsizetype>(3, QString::number(blockCount()).size());
    const int width = markWidth + foldWidth + 4 + fontMetrics().horizontalAdvance(u'9') * int(digits);
    if (viewportMargins().left() != width)
        setViewportMargins(width, 0, 0, 0);
    const auto rect = contentsRect();
    m_lineNumbers->setGeometry(rect.left(), rect.top(), width, rect.height());
}

void TextEditor::paintLineNumbers(const QRect &clip)
{
    QPainter painter(m_lineNumbers);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(clip, palette().base());
    for (const auto &[block, origin] : blocksIn(clip))
        paintNumber(painter, block, QRectF(0, origin.y(), m_lineNumbers->width(), fontMetrics().height()));
}

void TextEditor::paintNumber(QPainter &painter, const QTextBlock &block, const QRectF &row) const
{
    const auto quiet = colours::muted(palette());
    const bool current = block.blockNumber() == textCursor().blockNumber() && !isReadOnly();
    painter.setPen(current ? palette().color(QPalette::Text) : quiet);
    painter.drawText(row.adjusted(markWidth, 0, -foldWidth - 2, 0), Qt::AlignRight,
                     QString::number(block.blockNumber() + 1));
    painter.setPen(Qt::NoPen);
    if (isLineEdited(block.blockNumber()))
        painter.fillRect(QRectF(row.right() - 3, row.top(), 3, row.height()), colours::primary(palette()));
    if (const auto severity = m_problems->severityAt(block)) {
        // A shape, not a colour alone: a diamond for an error, a triangle for a warning.
        painter.setBrush(colours::accent(*severity, palette()));
        const QPolygonF diamond{{0, -4.5}, {4.5, 0}, {0, 4.5}, {-4.5, 0}};
        const QPolygonF triangle{{0, -4.5}, {4.5, 4}, {-4.5, 4}};
        painter.drawPolygon(
            (severity == colours::State::Error ? diamond : triangle).translated(markWidth / 2.0, row.center().y()));
    }
    if (!m_folding->canFold(block))
        return;
    painter.setBrush(quiet);
    const QPointF centre(row.right() - foldWidth / 2.0, row.center().y());
    if (Folding::isFolded(block))
        painter.drawPolygon(QPolygonF{{centre + QPointF(-2, -4), centre + QPointF(-2, 4), centre + QPointF(3, 0)}});
    else
        painter.drawPolygon(QPolygonF{{centre + QPointF(-4, -2), centre + QPointF(4, -2), centre + QPointF(0, 3)}});
}

bool TextEditor::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPress = event->type() == QEvent::MouseButtonPress || event->type() == QEvent::MouseButtonDblClick;
    if ((!isPress && event->type() != QEvent::Paint) || watched != m_lineNumbers)
        return QPlainTextEdit::eventFilter(watched, event);
    if (!isPress) {
        paintLineNumbers(static_cast<QPaintEvent *>(event)->rect());
        return true;
    }
    const auto *press = static_cast<QMouseEvent *>(event);
    const QPoint point = press->position().toPoint();
    if (press->button() == Qt::LeftButton && point.x() >= m_lineNumbers->width() - foldWidth - 2)
        m_folding->toggle(cursorForPosition(QPoint(0, point.y())).block());
    return true;
}

void TextEditor::paintEvent(QPaintEvent *event)
{
    QPlainTextEdit::paintEvent(event);
    QPainter painter(viewport());
    for (const QTextCursor &cursor : std::as_const(m_extraCursors))
        painter.fillRect(cursorRect(cursor), palette().text());
    painter.setRenderHint(QPainter::Antialiasing);
    for (const auto &[block, origin] : blocksIn(event->rect())) {
        if (Folding::isFolded(block)) {
            const auto rect = foldMarkerRect(block);
            painter.setFont(font());
            painter.setPen(colours::muted(palette()));
            painter.setBrush(palette().color(QPalette::AlternateBase));
            painter.drawRoundedRect(rect, 3, 3);
            painter.drawText(rect, Qt::AlignCenter, m_folding->marker(block));
        }
        if (m_hiddenShown)
            m_hidden->paint(painter, block, origin, event->rect(), palette());
    }
}

QRectF TextEditor::foldMarkerRect(const QTextBlock &block) const
{
    const auto *layout = block.layout();
    if (layout->lineCount() == 0)
        return {};
    const auto origin = blockBoundingGeometry(block).translated(contentOffset()).topLeft();
    const auto line = layout->lineAt(layout->lineCount() - 1);
    const auto width = fontMetrics().horizontalAdvance(m_folding->marker(block)) + 12;
    return QRectF(origin.x() + line.x() + line.naturalTextWidth() + 6, origin.y() + line.y() + 1, width,
                  line.height() - 2);
}

QList<std::pair<QTextBlock, QPointF>> TextEditor::blocksIn(const QRect &clip) const
{
    QList<std::pair<QTextBlock, QPointF>> blocks;
    auto block = firstVisibleBlock();
    auto origin = blockBoundingGeometry(block).translated(contentOffset()).topLeft();
    for (; block.isValid() && origin.y() <= clip.bottom(); block = block.next()) {
        const auto height = blockBoundingRect(block).height();
        if (block.isVisible() && origin.y() + height >= clip.top())
            blocks.emplaceBack(block, origin);
        origin.ry() += height;
    }
    return blocks;
}

} // namespace dlo
