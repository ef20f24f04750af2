// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/lineedits.h"

#include "views/editor/text/folding.h"
#include "views/editor/text/texteditor.h"

#include <QTextBlock>

#include <algorithm>

namespace dlo::lineedits {

namespace {

//! Whole lines, without the last line break.
struct Lines
{
    int from = 0;
    int to = 0;
    QList<int> folds = {}; //!< offsets of the folded lines from the first

    [[nodiscard]] int sizeWithBreak() const { return to - from + 1; }
};

//! Unfolds the lines at and between two positions, because an edit does not carry folds along.
Lines openLines(TextEditor &editor, int from, int to)
{
    QTextBlock first = editor.document()->findBlock(from);
    while (!first.isVisible())
        first = first.previous();
    Lines lines{.from = first.position()};
    for (auto block = first; block.isValid() && (block.position() <= to || !block.isVisible()); block = block.next()) {
        if (Folding::isFolded(block))
            lines.folds.append(block.position() - lines.from);
        lines.to = block.position() + block.length() - 1;
    }
    for (const int offset : std::as_const(lines.folds))
        editor.folding()->unfold(editor.document()->findBlock(lines.from + offset));
    return lines;
}

Lines openSelectedLines(TextEditor &editor)
{
    const QTextCursor cursor = editor.textCursor();
    // A selection that ends at the start of a line does not include it.
    return openLines(editor, cursor.selectionStart(), cursor.selectionEnd() - (cursor.hasSelection() ? 1 : 0));
}

void refold(TextEditor &editor, const Lines &lines, int position)
{
    for (const int offset : lines.folds)
        editor.folding()->fold(editor.document()->findBlock(position + offset));
}

//! The line break comes last, so that what is typed next does not join the undo step.
void insertLines(TextEditor &editor, int position, const QString &text, int selectionShift, QTextCursor replaced = {})
{
    const int anchor = editor.textCursor().anchor();
    const int current = editor.textCursor().position();
    QTextCursor cursor = editor.textCursor();
    cursor.beginEditBlock();
    replaced.removeSelectedText();
    cursor.setPosition(position);
    cursor.insertText(text + u'\n');
    cursor.endEditBlock();
    editor.setTextCursor(editor.cursorOver(anchor + selectionShift, current + selectionShift));
}

} // namespace

void move(TextEditor &editor, Direction direction)
{
    const bool isUp = direction == Direction::Up;
    const Lines selected = openSelectedLines(editor);
    const int beside = isUp ? selected.from - 1 : selected.to + 1;
    if (beside < 0 || beside >= editor.document()->characterCount())
        return refold(editor, selected, selected.from);
    const Lines other = openLines(editor, beside, beside);
    const Lines &upper = isUp ? other : selected;
    const Lines &lower = isUp ? selected : other;
    insertLines(editor, upper.from, editor.cursorOver(lower.from, lower.to).selectedText(),
                isUp ? -other.sizeWithBreak() : other.sizeWithBreak(), editor.cursorOver(upper.to, lower.to));
    refold(editor, lower, upper.from);
    refold(editor, upper, upper.from + lower.sizeWithBreak());
}

void copy(TextEditor &editor, Direction direction)
{
    const Lines lines = openSelectedLines(editor);
    insertLines(editor, lines.from, editor.cursorOver(lines.from, lines.to).selectedText(),
                direction == Direction::Up ? 0 : lines.sizeWithBreak());
    refold(editor, lines, lines.from);
    refold(editor, lines, lines.from + lines.sizeWithBreak());
}

} // namespace dlo::lineedits
