// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/colours.h"

#include <QObject>
#include <QString>
#include <QTextCharFormat>
#include <QTextCursor>

#include <optional>
#include <vector>

class QPalette;
class QTextBlock;

namespace dlo {

class TextEditor;

//! Something wrong with a stretch of text, in UTF-16 units. The message can have text from outside in it.
struct TextProblem
{
    qsizetype from = 0;
    qsizetype to = 0;
    QString message = {};
    colours::State severity = colours::State::Error; //!< Info: a hint that may be harmless
};

[[nodiscard]] QTextCharFormat problemFormat(colours::State severity, const QPalette &palette);

//! What is wrong with the text of a TextEditor: syntax, schema violations, diagnosed faults and warnings. Marked by a
//! wavy line and beside the line's number; the places move with the text until others are told.
class Problems : public QObject
{
    Q_OBJECT
public:
    static constexpr size_t maxShown = 1'000; //!< of violations; the first ones

    explicit Problems(TextEditor *editor);

    void setViolations(const std::vector<TextProblem> &violations);
    void setFaults(const std::vector<TextProblem> &faults);
    void setWarnings(const std::vector<TextProblem> &warnings);
    void setSyntaxError(const std::optional<TextProblem> &error);

    [[nodiscard]] bool isEmpty() const { return sorted().empty(); }
    //! Of what is at \a position, one a line; empty when nothing is.
    [[nodiscard]] QString messageAt(int position) const;
    //! Of the worst error or warning that begins in \a block.
    [[nodiscard]] std::optional<colours::State> severityAt(const QTextBlock &block) const;
    //! Selects the next problem after the cursor, or the one before; from the other end when there is none.
    void goToNext() { step(false); }
    void goToPrevious() { step(true); }

Q_SIGNALS:
    void changed();

private:
    struct Problem
    {
        QTextCursor place;
        QString message;
        colours::State severity;
    };
    void replace(std::vector<Problem> &list, const std::vector<TextProblem> &problems);
    [[nodiscard]] Problem placed(const TextProblem &violation) const;
    [[nodiscard]] std::vector<const Problem *> sorted() const;
    void step(bool back);
    void update();
    void mark();

    TextEditor *m_editor;
    std::vector<Problem> m_violations;
    std::vector<Problem> m_faults;
    std::vector<Problem> m_warnings;
    std::vector<Problem> m_syntax; //!< one at most
};

} // namespace dlo
