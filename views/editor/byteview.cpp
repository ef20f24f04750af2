// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/byteview.h"

#include <QFontDatabase>
#include <QKeyEvent>
#include <QMenu>

#include <algorithm>

namespace dlo {

ByteView::ByteView(QWidget *parent)
    : QAbstractScrollArea(parent)
{
    setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    setLayoutDirection(Qt::LeftToRight); // as payloads are written, in every language
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setCursor(Qt::IBeamCursor);
    viewport()->setBackgroundRole(QPalette::Base);
    viewport()->setAutoFillBackground(true);
}

bytesearch::Match ByteView::selection() const
{
    return {.from = std::min(m_cursor, m_anchor), .size = std::abs(m_cursor - m_anchor)};
}

void ByteView::select(qsizetype from, qsizetype size)
{
    m_anchor = std::clamp<qsizetype>(from, 0, m_buffer.size());
    moveTo(from + size, true);
}

void ByteView::step(const std::optional<ByteBuffer::Stepped> &stepped)
{
    if (!stepped)
        return;
    layOut();
    m_cursor = m_anchor = stepped->offset;
    Q_EMIT edited(stepped->offset, stepped->removed, stepped->added); // first: line numbers are cached
    showStep(*stepped);
}

void ByteView::revert()
{
    if (!m_editable || m_buffer.isOriginal())
        return;
    const auto before = m_buffer.size();
    m_buffer.revert();
    step(ByteBuffer::Stepped{.offset = 0, .removed = before, .added = m_buffer.size()});
    moveTo(0, false);
}

bool ByteView::mayCopy()
{
    const auto size = selection().size;
    if (size > maxCopied)
        Q_EMIT refused(tr("The selection is too large to copy. Select 8 MiB or less."));
    return size > 0 && size <= maxCopied;
}

bool ByteView::event(QEvent *event)
{
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut)
        viewport()->update();
    // Undo, copy and the like are this view's while it has the keyboard.
    if (event->type() == QEvent::ShortcutOverride) {
        const auto *key = static_cast<QKeyEvent *>(event);
        for (const auto shortcut : {QKeySequence::Undo, QKeySequence::Redo, QKeySequence::Copy, QKeySequence::Cut,
                                    QKeySequence::Paste, QKeySequence::SelectAll, QKeySequence::Delete}) {
            if (key->matches(shortcut))
                event->accept();
        }
        const auto modifiers = key->modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier);
        if (modifiers == Qt::NoModifier && !key->text().isEmpty() && key->text().at(0).isPrint())
            event->accept(); // single letters are shortcuts of the list
        return event->isAccepted() || QAbstractScrollArea::event(event);
    }
    return QAbstractScrollArea::event(event);
}

void ByteView::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        Q_EMIT leaveRequested();
    else if (event->matches(QKeySequence::Undo))
        step(m_editable ? m_buffer.undo() : std::nullopt);
    else if (event->matches(QKeySequence::Redo))
        step(m_editable ? m_buffer.redo() : std::nullopt);
    else if (event->matches(QKeySequence::Copy))
        copy();
    else if (event->matches(QKeySequence::Cut))
        cut();
    else if (event->matches(QKeySequence::Paste))
        paste();
    else if (event->matches(QKeySequence::SelectAll))
        selectAll();
    else if (!moveByKey(*event) && !editByKey(*event))
        QAbstractScrollArea::keyPressEvent(event);
}

void ByteView::resizeEvent(QResizeEvent *event)
{
    QAbstractScrollArea::resizeEvent(event);
    layOut();
}

void ByteView::addItem(QMenu *menu, const QString &text, const QKeySequence &key, bool enabled,
                       const std::function<void()> &what)
{
    auto *action = menu->addAction(text, key, this, what);
    action->setShortcutContext(Qt::WidgetShortcut); // shown only: keyPressEvent() does it
    action->setEnabled(enabled);
}

void ByteView::fillMenu(QMenu *menu)
{
    addItem(menu, tr("&Undo"), QKeySequence::Undo, m_editable && m_buffer.canUndo(), [this] { step(m_buffer.undo()); });
    addItem(menu, tr("&Redo"), QKeySequence::Redo, m_editable && m_buffer.canRedo(), [this] { step(m_buffer.redo()); });
    menu->addSeparator();
    addCopyItems(menu);
    addItem(menu, tr("&Paste"), QKeySequence::Paste, m_editable, [this] { paste(); });
    addItem(menu, tr("&Delete"), QKeySequence::Delete, m_editable && selection().size > 0,
            [this] { removeSelection(); });
    menu->addSeparator();
    addItem(menu, tr("Select &all"), QKeySequence::SelectAll, m_buffer.size() > 0,
            [this] { select(0, m_buffer.size()); });
}

} // namespace dlo
