// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/lineedits.h"

#include "base/json/jsonpieces.h"
#include "views/editor/text/folding.h"
#include "views/editor/text/texteditor.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>
#include <QTextBlock>

#include <algorithm>

namespace dlo::lineedits {

namespace {

constexpr QLatin1StringView indentation("  ");
constexpr QLatin1StringView wholeLinesFormat("application/x-dead-letter-office-lines");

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

void remove(TextEditor &editor)
{
    const int column = editor.textCursor().positionInBlock();
    const Lines lines = openSelectedLines(editor);
    const bool isLast = lines.to + 1 == editor.document()->characterCount();
    QTextCursor cursor = isLast ? editor.cursorOver(std::max(lines.from - 1, 0), lines.to)
                                : editor.cursorOver(lines.from, lines.to + 1);
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    cursor.endEditBlock();
    editor.select(cursor.block().position() + std::min(column, cursor.block().length() - 1), 0);
}

void indent(TextEditor &editor)
{
    QTextCursor cursor = editor.textCursor();
    if (!cursor.hasSelection())
        return editor.insertPlainText(indentation);
    const Lines lines = openSelectedLines(editor);
    cursor.beginEditBlock();
    for (auto block = editor.document()->findBlock(lines.to); block.isValid() && block.position() >= lines.from;
         block = block.previous())
        QTextCursor(block).insertText(indentation);
    cursor.endEditBlock();
}

void breakLine(TextEditor &editor)
{
    QTextCursor cursor = editor.textCursor();
    const QTextBlock block = editor.document()->findBlock(cursor.selectionStart());
    const QString before = block.text().left(cursor.selectionStart() - block.position());
    const qsizetype depth = std::ranges::find_if_not(before, [](QChar c) { return c == u' '; }) - before.begin();
    const QString lineBreak = u'\n' + QString(depth, u' ');
    bool opens = false;
    walkJson(before, [&opens](JsonPiece piece, qsizetype, qsizetype) {
        opens = piece == JsonPiece::Open;
        return true;
    });
    const QChar next = editor.document()->characterAt(cursor.selectionEnd());
    const QString inner = opens ? QString(lineBreak + indentation) : lineBreak;
    const qsizetype position = cursor.selectionStart() + inner.size();
    cursor.insertText(opens && (next == u'}' || next == u']') ? QString(inner + lineBreak) : inner);
    editor.select(position, 0);
}

void copyToClipboard(TextEditor &editor)
{
    const Lines lines = openSelectedLines(editor);
    auto *mime = new QMimeData; // the clipboard owns it
    mime->setText(editor.cursorOver(lines.from, lines.to).selectedText().replace(QChar::ParagraphSeparator, u'\n')
                  + u'\n');
    mime->setData(wholeLinesFormat, "1");
    QGuiApplication::clipboard()->setMimeData(mime);
    refold(editor, lines, lines.from);
}

void paste(TextEditor &editor, const QMimeData &source)
{
    const QTextCursor cursor = editor.textCursor();
    const QString text = source.text();
    if (cursor.hasSelection() || !source.hasFormat(wholeLinesFormat) || !text.endsWith(u'\n'))
        return editor.insertPlainText(text);
    const Lines lines = openSelectedLines(editor);
    insertLines(editor, lines.from, text.chopped(1), int(text.size()));
    refold(editor, lines, lines.from + int(text.size()));
}

} // namespace dlo::lineedits
