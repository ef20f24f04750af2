// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/list/lettertablemodel.h"
#include "messages/search/searchsuggestion.h"

#include <QFrame>
#include <QPointer>

#include <vector>

class QLineEdit;
class QListView;
class QStringListModel;

namespace dlo {

/*! Offers, below a search line, what could be typed on. It never has the focus: all keys are those of the line, but
   Down and Up, which choose, Esc, which puts it away, and Enter and Tab when something was chosen. What occurs in the
   letters is found out on a worker. objectName "searchSuggestions". */
class SearchSuggester final : public QFrame
{
    Q_OBJECT
public:
    explicit SearchSuggester(QLineEdit *line);

    void setLetters(LetterTableModel *letters); //!< null: none

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void build();
    void suggest(bool asked);
    void learn();
    void place();
    void choose(int row);
    void accept();
    void announce();
    [[nodiscard]] bool key(int key, Qt::KeyboardModifiers modifiers);
    [[nodiscard]] int chosen() const; //!< row, -1: none

    QPointer<QLineEdit> m_line;
    QListView *m_list;
    QStringListModel *m_shown;
    QPointer<LetterTableModel> m_letters;
    SearchVocabulary m_vocabulary;
    std::vector<SearchSuggestion> m_offered;
    quint64 m_learned = 0; //!< the letters of which the vocabulary is, by number and last serial
    LatestJob<SearchVocabulary> m_learning;
    bool m_asked = false; //!< what is offered was asked for
    bool m_waiting = false; //!< for what is being found out
    bool m_accepting = false;
};

} // namespace dlo
