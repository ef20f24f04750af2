// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/finder.h"

#include "base/core/job.h"
#include "views/common/colours.h"
#include "views/editor/text/texteditor.h"

#include <QTextBlock>

#include <algorithm>
#include <chrono>

namespace dlo {

namespace {
constexpr qsizetype maxMarks = 2'000; // on one screen; more make painting slow and tell nothing
} // namespace

Finder::Finder(TextEditor *editor)
    : MatchFinder(editor)
    , m_editor(editor)
{
    connect(editor->document(), &QTextDocument::contentsChange, this, [this](int, int removed, int added) {
        if (removed != 0 || added != 0)
            onTextChanged();
    });
    connect(editor, &TextEditor::snapshotChanged, this, [this] {
        if (m_waitsIn == m_generation)
            start();
    });
    connect(editor, &TextEditor::viewMoved, this, &Finder::mark);
    connect(editor, &QPlainTextEdit::selectionChanged, this, [this] {
        if (!m_query.text.isEmpty()) {
            m_editor->refreshMarks();
            Q_EMIT changed();
        }
    });
}

TextMatch Finder::selection() const
{
    const auto cursor = m_editor->textCursor();
    return {cursor.selectionStart(), cursor.selectionEnd() - cursor.selectionStart()};
}

void Finder::select(const TextMatch &match)
{
    m_editor->select(match.from, match.size);
    mark();
}

void Finder::start()
{
    const auto text = m_editor->snapshot();
    m_waitsIn = text ? std::nullopt : std::optional(m_generation);
    if (!text) {
        Q_EMIT changed();
        return;
    }
    if (m_replacesIn == m_generation)
        return replaceIn(*text, m_replacement);
    if (!m_query.isExpression && text->size() <= TextEditor::syncLimit) {
        take(m_generation, textsearch::find(*text, m_query));
        return;
    }
    Q_EMIT changed();
    onWorker([text = *text, query = m_query, token = m_stop.get_token()] {
        return textsearch::find(text, query, token);
    }).then(this, [this, generation = m_generation](const textsearch::Found &found) { take(generation, found); });
}

void Finder::replaceOne(const QString &replacement)
{
    if (m_editor->isReadOnly())
        return;
    const auto number = current();
    const auto text = number > 0 ? m_editor->snapshot() : std::nullopt;
    if (!text) {
        findNext();
        return;
    }
    const auto match = m_found.matches.at(size_t(number - 1));
    const auto with = textsearch::replacementOf(*text, m_query, match, replacement);
    if (!with)
        return;
    auto cursor = m_editor->textCursor();
    cursor.insertText(*with);
    m_editor->setTextCursor(cursor);
    begin(); // what was put in is not looked at again
    search(Then::First);
}

void Finder::replaceAll(const QString &replacement)
{
    if (m_editor->isReadOnly() || m_query.text.isEmpty() || m_found.error)
        return;
    reset(Then::Nothing);
    m_replacement = replacement;
    m_replacesIn = m_generation;
    start();
}

void Finder::replaceIn(const QString &text, const QString &replacement)
{
    if (!m_query.isExpression && text.size() <= TextEditor::syncLimit) {
        apply(textsearch::replace(text, m_query, replacement));
        return;
    }
    Q_EMIT changed();
    onWorker([text, query = m_query, replacement, token = m_stop.get_token()] {
        return textsearch::replace(text, query, replacement, token);
    }).then(this, [this, generation = m_generation](const textsearch::Replaced &result) {
        if (generation == m_generation)
            apply(result);
    });
}

void Finder::apply(const textsearch::Replaced &result)
{
    if (result.stop == textsearch::Stop::AtTheEnd && !m_editor->isReadOnly()) {
        QTextCursor cursor(m_editor->document());
        cursor.beginEditBlock();
        for (auto change = result.changes.rbegin(); change != result.changes.rend(); ++change) {
            cursor.setPosition(int(change->place.from));
            cursor.setPosition(int(change->place.from + change->place.size), QTextCursor::KeepAnchor);
            cursor.insertText(change->text);
        }
        cursor.endEditBlock();
    }
    search(Then::Nothing);
    Q_EMIT replaced(qsizetype(result.matches), result.stop);
}

void Finder::mark()
{
    QList<QTextEdit::ExtraSelection> marks;
    QList<QTextEdit::ExtraSelection> selected;
    if (!m_found.matches.empty()) {
        const auto visible = m_editor->visibleRange();
        const auto colour = colours::state(colours::State::Warning, m_editor->palette());
        const auto number = current();
        auto first = std::ranges::lower_bound(m_found.matches, visible.from, {},
                                              [](const TextMatch &match) { return match.from + match.size; });
        for (; first != m_found.matches.end() && first->from <= visible.to && marks.size() < maxMarks; ++first) {
            QTextEdit::ExtraSelection mark;
            mark.cursor = QTextCursor(m_editor->document());
            mark.cursor.setPosition(int(first->from));
            if (!mark.cursor.block().isVisible())
                continue;
            mark.cursor.setPosition(int(first->from + first->size), QTextCursor::KeepAnchor);
            mark.format.setBackground(colour.background);
            mark.format.setForeground(colour.text);
            if (first - m_found.matches.begin() + 1 == number) {
                mark.format.setBackground(colours::primary(m_editor->palette()));
                mark.format.setForeground(m_editor->palette().color(QPalette::Active, QPalette::Base));
                selected.append(mark);
            } else {
                marks.append(mark);
            }
        }
    }
    m_editor->setMarks(TextEditor::Layer::Matches, marks);
    m_editor->setMarks(TextEditor::Layer::Match, selected);
}

} // namespace dlo
