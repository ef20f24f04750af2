// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/groups/letterfollower.h"
#include "messages/search/listsurvey.h"

#include <QWidget>

class QComboBox;
class QPushButton;

namespace dlo {

class PlainLabel;

/*! The row below the filter line while the filter requires one list: its field, how many of its values the loaded
   messages lack, and the way to the search of all queues. objectName "filterList". */
class FilterListRow final : public QWidget
{
    Q_OBJECT
public:
    explicit FilterListRow(QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< may be null
    void setLine(const QString &line);
    //! If the list has no exact field, chooses the best one, and again as messages load, until the user chooses.
    void startProposing();

Q_SIGNALS:
    void lineChanged(const QString &from, const QString &to); //!< to the same line with another field
    void searchEverywhereRequested(const QString &text);

private:
    void startSurvey();
    void showSurvey(const ListSurvey &survey);
    void fillFields(const std::vector<FieldTally> &tallies);
    void requestScope(const ListScope &scope);

    QComboBox *m_field;
    PlainLabel *m_counts;
    QPushButton *m_everywhere;
    LetterFollower m_follower;
    LatestJob<ListSurvey> m_survey;
    QString m_line;
    LetterSearch m_search;
    const SearchNode *m_node = nullptr; //!< the list in m_search
    std::optional<ListScope> m_pastedScope; //!< set while the field is a proposal
    QString m_requestedScope;
};

} // namespace dlo
