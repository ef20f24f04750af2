// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/selectionexpander.h"

#include "base/json/jsonpieces.h"
#include "views/editor/text/textwork.h"

namespace dlo {

namespace {

//! The smallest part of \a text that is larger than \a selected and contains it. \a word is one of the parts.
JsonRange enclosingPart(const QString &text, JsonRange selected, JsonRange word)
{
    JsonRange best{.from = 0, .to = text.size()};
    const auto consider = [&](qsizetype from, qsizetype to) {
        if (from <= selected.from && selected.to <= to && to - from > selected.to - selected.from
            && to - from < best.to - best.from)
            best = {.from = from, .to = to};
    };
    consider(word.from, word.to);
    struct Level
    {
        qsizetype opening = 0;
        qsizetype member = -1; //!< where the current member or element begins
    };
    std::vector<Level> levels(1);
    qsizetype end = 0; // of the previous piece
    walkJson(text, [&](JsonPiece piece, qsizetype from, qsizetype size) {
        qsizetype &member = levels.back().member;
        if (piece != JsonPiece::Comma && piece != JsonPiece::Close)
            member = member < 0 ? from : member;
        else if (member >= 0)
            consider(std::exchange(member, -1), end);
        end = from + size;
        if (piece == JsonPiece::String && size > 1 && text[end - 1] == u'"')
            consider(from + 1, end - 1);
        if (piece == JsonPiece::String || piece == JsonPiece::Other)
            consider(from, end);
        if (piece == JsonPiece::Open) {
            levels.push_back({.opening = from});
        } else if (piece == JsonPiece::Close && levels.size() > 1) {
            consider(levels.back().opening, end);
            levels.pop_back();
        }
        return true;
    });
    return best;
}

} // namespace

SelectionExpander::SelectionExpander(TextEditor *editor)
    : QObject(editor)
    , m_editor(editor)
{ }

JsonRange SelectionExpander::selection() const
{
    const QTextCursor cursor = m_editor->textCursor();
    return {.from = cursor.selectionStart(), .to = cursor.selectionEnd()};
}

void SelectionExpander::select(JsonRange range)
{
    m_editor->select(range.from, range.to - range.from);
}

void SelectionExpander::expand()
{
    if (m_steps.isEmpty() || m_steps.constLast() != selection())
        m_steps = {selection()};
    workOnText(
        *m_editor,
        [from = selection(), word = m_editor->wordAtCursor()](const QString &text) {
            return enclosingPart(text, from, word);
        },
        [this](JsonRange larger) {
            if (larger != selection())
                m_steps += larger;
            select(larger);
        });
}

void SelectionExpander::shrink()
{
    if (m_steps.size() < 2 || m_steps.constLast() != selection())
        return;
    m_steps.removeLast();
    select(m_steps.constLast());
}

} // namespace dlo
