// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/byteview.h"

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

TextMatch ByteView::selection() const
{
    return {.from = std::min(m_cursor, m_anchor), .size = std::abs(m_cursor - m_anchor)};
}

void ByteView::select(qsizetype from, qsizetype size)
{
    m_anchor = std::clamp<qsizetype>(from, 0, m_bytes.size());
    moveTo(from + size, true);
}

QByteArray ByteView::selectedBytes() const
{
    const auto selected = selection();
    return selected.size <= maxCopied ? m_bytes.sliced(selected.from, selected.size) : QByteArray();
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
    // Copy and select all are this view's while it has the keyboard.
    if (event->type() == QEvent::ShortcutOverride) {
        const auto *key = static_cast<QKeyEvent *>(event);
        if (key->matches(QKeySequence::Copy) || key->matches(QKeySequence::SelectAll))
            event->accept();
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
    else if (event->matches(QKeySequence::Copy))
        copy();
    else if (event->matches(QKeySequence::SelectAll))
        selectAll();
    else if (!moveByKey(*event))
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
    addCopyItems(menu);
    menu->addSeparator();
    addItem(menu, tr("Select &all"), QKeySequence::SelectAll, m_bytes.size() > 0,
            [this] { select(0, m_bytes.size()); });
}

} // namespace dlo
