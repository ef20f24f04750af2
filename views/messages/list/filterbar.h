// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/lettertablemodel.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

class QSettings;

namespace dlo {

class FailedChip;
class FilterListRow;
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
    explicit FilterBar(QSettings &settings, QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    void prepend(QWidget *widget, int stretch); //!< also in the tab order
    void focusLine();
    void setFailedBetween(const LetterTableModel::FailedBetween &range);
    void setLine(const QString &line); //!< as if it was chosen in the menu: applied at once, and remembered
    void setText(const QString &line); //!< applied at once; the focus stays, and it is remembered only if it lasts
    [[nodiscard]] QString text() const; //!< the whole filter, with the hidden term
    //! Hides \a clause, which the cause drop-down stands for, in place of the term that was hidden before. text() stays
    //! the same. A term that the user typed stays in the line.
    void hideTerm(const QString &clause);
    [[nodiscard]] bool isTooLong() const; //!< what is typed may have been cut, so it is not used
    void apply(); //!< what is typed, at once

Q_SIGNALS:
    void applied(); //!< the line was looked at; the rows may come later
    void left(); //!< the person is done here and goes to the letters
    void searchEverywhereRequested(const QString &text); //!< the filter's list, for FindQuery::parse()

private:
    struct HiddenTerm
    {
        QString clause = {};
        QString whole = {}; //!< the filter that it was taken from
        QString rest = {}; //!< what that left in the line
    };

    void replaceText(const QString &line);
    void correctLine(const QString &line); //!< the hidden term stays
    void build();
    void buildLine();
    void connectLists();
    [[nodiscard]] bool hasUnreadList() const;
    void enter();
    void searchAsPhrase();
    void use();
    void reflect();
    void showProblem();

    QPointer<LetterTableModel> m_letters;
    FailedChip *m_failed;
    SearchLine *m_line;
    SearchMemory *m_memory;
    FilterMenu *m_menu;
    SearchSuggester *m_suggester;
    SearchHint *m_hint;
    FilterListRow *m_listRow;
    HiddenTerm m_hidden;
    bool m_isTyped = false;
    QTimer m_delay;
    QTimer m_useDelay; //!< what stays so long was meant
    QTimer m_problemDelay; //!< what is half typed is not wrong yet
};

} // namespace dlo
