// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/lettertablemodel.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

class QSettings;

namespace dlo {

class FailedChip;
class FilterChip;
class FilterMenu;
class SearchHint;
class SearchLine;
class SearchMemory;
class SearchSuggester;

/*! Which of the letters are shown: the filter line with suggestions and its SearchHint below, a menu of filters
   that were used or saved, and a time that was chosen elsewhere. What is typed is applied a moment later, on its own,
   and counts as used when it stays a while. objectName "filterBar". */
class FilterBar final : public QWidget
{
    Q_OBJECT
public:
    //! \a heading stands before the line; it becomes a child.
    FilterBar(QWidget *heading, QSettings &settings, QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    void addAfterHeading(QWidget *widget);
    void focusLine();
    void setFailedBetween(const LetterTableModel::FailedBetween &range);
    void setLine(const QString &line); //!< as if it was chosen in the menu: applied at once, and remembered
    void setText(const QString &line); //!< applied at once; the focus stays, and it is remembered only if it lasts
    [[nodiscard]] QString text() const; //!< the whole filter, with the chip's term
    //! Moves \a clause from the line into a chip that reads \a label. text() stays the same. Does nothing if the clause
    //! is not a term of the filter, or if the user typed it.
    void showAsChip(const QString &clause, const QString &label);
    void removeChip(); //!< and its term
    [[nodiscard]] bool isTooLong() const; //!< what is typed may have been cut, so it is not used
    void apply(); //!< what is typed, at once

Q_SIGNALS:
    void applied(); //!< the line was looked at; the rows may come later
    void left(); //!< the person is done here and goes to the letters

private:
    struct Chip
    {
        QString clause = {};
        QString label = {};
        QString whole = {}; //!< the filter that it was taken from
        QString rest = {}; //!< what that left in the line
    };

    void replaceText(const QString &line);
    void correctLine(const QString &line); //!< the chip stays
    void setChip(const Chip &chip);
    void build(QWidget *heading);
    void buildLine();
    void enter();
    void searchAsPhrase();
    void use();
    void reflect();
    void showProblem();

    QPointer<LetterTableModel> m_letters;
    FailedChip *m_failed;
    FilterChip *m_cause;
    SearchLine *m_line;
    SearchMemory *m_memory;
    FilterMenu *m_menu;
    SearchSuggester *m_suggester;
    SearchHint *m_hint;
    Chip m_chip;
    bool m_isTyped = false;
    QTimer m_delay;
    QTimer m_useDelay; //!< what stays so long was meant
    QTimer m_problemDelay; //!< what is half typed is not wrong yet
};

} // namespace dlo
