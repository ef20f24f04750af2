// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/problems.h"

#include "views/editor/text/texteditor.h"

#include <QTextBlock>

#include <algorithm>

namespace dlo {

QTextCharFormat problemFormat(colours::State severity, const QPalette &palette)
{
    const bool isHint = severity == colours::State::Info;
    QTextCharFormat format;
    format.setUnderlineStyle(isHint ? QTextCharFormat::DashUnderline : QTextCharFormat::WaveUnderline);
    format.setUnderlineColor(colours::accent(severity, palette));
    if (!isHint) {
        QColor tint = format.underlineColor();
        tint.setAlphaF(0.1F);
        format.setBackground(tint);
    }
    return format;
}

Problems::Problems(TextEditor *editor)
    : QObject(editor)
    , m_editor(editor)
{
    connect(editor, &TextEditor::viewMoved, this, &Problems::mark);
}

void Problems::setViolations(const std::vector<TextProblem> &violations)
{
    replace(m_violations, violations);
}

void Problems::setFaults(const std::vector<TextProblem> &faults)
{
    replace(m_faults, faults);
}

void Problems::setWarnings(const std::vector<TextProblem> &warnings)
{
    replace(m_warnings, warnings);
}

void Problems::replace(std::vector<Problem> &list, const std::vector<TextProblem> &problems)
{
    if (problems.empty() && list.empty())
        return;
    list.clear();
    for (const auto &problem : problems) {
        if (list.size() == maxShown)
            break;
        list.push_back(placed(problem));
    }
    update();
}

void Problems::setSyntaxError(const std::optional<TextProblem> &error)
{
    replace(m_syntax, error ? std::vector{*error} : std::vector<TextProblem>());
}

//! Something has to be seen of it: at a line's end it is the character before.
Problems::Problem Problems::placed(const TextProblem &violation) const
{
    const auto *document = m_editor->document();
    const auto last = qsizetype(document->characterCount()) - 1;
    auto from = int(std::clamp<qsizetype>(violation.from, 0, last));
    auto to = int(std::clamp<qsizetype>(violation.to, from, last));
    const auto block = document->findBlock(from);
    const auto lineEnd = block.position() + block.length() - 1;
    if (from == lineEnd && block.length() > 1)
        --from;
    if (to <= from)
        to = std::min(from + 1, int(last));
    return {.place = m_editor->cursorOver(from, to), .message = violation.message, .severity = violation.severity};
}

std::vector<const Problems::Problem *> Problems::sorted() const
{
    std::vector<const Problem *> all;
    for (const auto *list : {&m_syntax, &m_faults, &m_violations, &m_warnings}) {
        for (const auto &problem : *list)
            all.push_back(&problem);
    }
    std::ranges::stable_sort(all, {}, [](const Problem *problem) { return problem->place.selectionStart(); });
    return all;
}

QString Problems::messageAt(int position) const
{
    QStringList messages;
    for (const auto *problem : sorted()) {
        if (problem->place.selectionStart() <= position && position <= problem->place.selectionEnd())
            messages.append(problem->message);
    }
    return messages.join(u'\n');
}

std::optional<colours::State> Problems::severityAt(const QTextBlock &block) const
{
    for (const auto *list : {&m_syntax, &m_faults, &m_violations, &m_warnings}) {
        for (const auto &problem : *list) {
            if (problem.severity != colours::State::Info && block.contains(problem.place.selectionStart()))
                return problem.severity;
        }
    }
    return std::nullopt;
}

void Problems::step(bool back)
{
    auto all = sorted();
    if (all.empty())
        return;
    if (back)
        std::ranges::reverse(all);
    const auto from = m_editor->textCursor().selectionStart();
    const auto found = std::ranges::find_if(all, [&](const Problem *problem) {
        return back ? problem->place.selectionStart() < from : problem->place.selectionStart() > from;
    });
    const QTextCursor &place = (found != all.end() ? *found : all.front())->place;
    m_editor->select(place.selectionStart(), place.selectionEnd() - place.selectionStart());
}

void Problems::update()
{
    mark();
    Q_EMIT changed();
}

void Problems::mark()
{
    const auto all = sorted();
    if (all.empty()) {
        m_editor->setMarks(TextEditor::Layer::Problems, {});
        return;
    }
    const auto visible = m_editor->visibleRange();
    QList<QTextEdit::ExtraSelection> marks;
    for (const auto *problem : all) {
        if (problem->place.selectionEnd() < visible.from || problem->place.selectionStart() > visible.to)
            continue;
        QTextEdit::ExtraSelection mark;
        mark.cursor = problem->place;
        mark.format = problemFormat(problem->severity, m_editor->palette());
        marks.append(mark);
    }
    m_editor->setMarks(TextEditor::Layer::Problems, marks);
}

} // namespace dlo
