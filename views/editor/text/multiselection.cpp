// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/multiselection.h"

#include "views/editor/text/folding.h"
#include "views/editor/text/textwork.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QScopedValueRollback>

#include <algorithm>

namespace dlo {

namespace {

//! The first one after the last of \a taken that overlaps none of them, wrapping around; -1 if there is none.
qsizetype nextOccurrence(const QString &text, const QList<JsonRange> &taken, bool isWord)
{
    const JsonRange last = taken.constLast();
    const QStringView wanted = QStringView(text).sliced(last.from, last.to - last.from);
    const auto isInWord = [&text](qsizetype at) {
        return at >= 0 && at < text.size() && (text[at].isLetterOrNumber() || text[at] == u'_');
    };
    for (const qsizetype from : {last.to, qsizetype(0)}) {
        for (qsizetype at = text.indexOf(wanted, from); at >= 0; at = text.indexOf(wanted, at + 1)) {
            const qsizetype end = at + wanted.size();
            const auto overlaps = [&](const JsonRange &range) { return at < range.to && range.from < end; };
            if (!(isWord && (isInWord(at - 1) || isInWord(end))) && std::ranges::none_of(taken, overlaps))
                return at;
        }
    }
    return -1;
}

void moveSideways(QTextCursor &cursor, bool isLeft, bool selects)
{
    if (cursor.hasSelection() && !selects)
        cursor.setPosition(isLeft ? cursor.selectionStart() : cursor.selectionEnd());
    else
        cursor.movePosition(isLeft ? QTextCursor::Left : QTextCursor::Right,
                            selects ? QTextCursor::KeepAnchor : QTextCursor::MoveAnchor);
}

} // namespace

MultiSelection::MultiSelection(TextEditor *editor)
    : QObject(editor)
    , m_editor(editor)
{
    editor->installEventFilter(this);
    const auto end = [this] {
        if (m_isChanging)
            return;
        m_matchesWords = false;
        m_editor->setExtraCursors({});
    };
    connect(editor, &QPlainTextEdit::cursorPositionChanged, this, end);
    connect(editor, &QPlainTextEdit::selectionChanged, this, end);
}

void MultiSelection::addNextMatch()
{
    QList<QTextCursor> cursors = m_editor->extraCursors() + QList{m_editor->textCursor()};
    if (!cursors.constLast().hasSelection()) {
        const JsonRange word = m_editor->wordAtCursor();
        setCursors({m_editor->cursorOver(word.from, word.to)});
        m_matchesWords = true;
        return;
    }
    QList<JsonRange> taken;
    for (const QTextCursor &cursor : std::as_const(cursors))
        taken += {.from = cursor.selectionStart(), .to = cursor.selectionEnd()};
    const qsizetype size = taken.constLast().to - taken.constLast().from;
    workOnText(
        *m_editor,
        [taken, isWord = m_matchesWords](const QString &text) { return nextOccurrence(text, taken, isWord); },
        [this, cursors, size](qsizetype at) {
            if (at >= 0)
                setCursors(cursors + QList{m_editor->cursorOver(at, at + size)});
        });
}

void MultiSelection::setCursors(const QList<QTextCursor> &cursors)
{
    const QScopedValueRollback changing(m_isChanging, true);
    m_editor->folding()->reveal(cursors.constLast().position());
    m_editor->setTextCursor(cursors.constLast());
    QList<QTextCursor> extra;
    for (const QTextCursor &cursor : cursors) { // deleting can bring two together
        if (cursor != cursors.constLast() && !extra.contains(cursor))
            extra += cursor;
    }
    m_editor->setExtraCursors(extra);
}

std::function<void(QTextCursor &)> MultiSelection::effectOf(const QKeyEvent &key) const
{
    const auto modifiers = key.modifiers() & ~Qt::KeypadModifier;
    const bool isPlain = (modifiers & ~Qt::ShiftModifier) == Qt::NoModifier;
    if (isPlain && (key.key() == Qt::Key_Left || key.key() == Qt::Key_Right)) {
        return [isLeft = key.key() == Qt::Key_Left, selects = modifiers == Qt::ShiftModifier](QTextCursor &cursor) {
            moveSideways(cursor, isLeft, selects);
        };
    }
    if (m_editor->isReadOnly())
        return nullptr;
    if (isPlain && key.key() == Qt::Key_Backspace)
        return &QTextCursor::deletePreviousChar;
    if (modifiers == Qt::NoModifier && key.key() == Qt::Key_Delete)
        return &QTextCursor::deleteChar;
    // Windows reports AltGr as Ctrl+Alt.
    const bool isTyped = !key.text().isEmpty() && key.text().front().category() != QChar::Other_Control
        && modifiers.testFlag(Qt::ControlModifier) == modifiers.testFlag(Qt::AltModifier);
    const QString text = key.matches(QKeySequence::Paste) ? QGuiApplication::clipboard()->text()
        : isTyped                                         ? key.text()
                                                          : QString();
    if (text.isEmpty())
        return nullptr;
    return [text](QTextCursor &cursor) { cursor.insertText(text); };
}

bool MultiSelection::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if ((event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride)
        || m_editor->extraCursors().isEmpty())
        return false;
    const auto *key = static_cast<QKeyEvent *>(event);
    const auto effect = effectOf(*key);
    if (!effect && key->key() != Qt::Key_Escape)
        return false;
    event->accept();
    if (event->type() == QEvent::ShortcutOverride)
        return true;
    if (!effect) {
        m_editor->setExtraCursors({});
        return true;
    }
    QList<QTextCursor> cursors = m_editor->extraCursors() + QList{m_editor->textCursor()};
    const QScopedValueRollback changing(m_isChanging, true);
    cursors.first().beginEditBlock();
    std::ranges::for_each(cursors, effect);
    cursors.first().endEditBlock();
    setCursors(cursors);
    return true;
}

} // namespace dlo
