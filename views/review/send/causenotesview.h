// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "redrive/plannedletters.h"
#include "triage/notes/causenote.h"
#include "triage/notes/decisionstore.h"

#include <QPointer>
#include <QWidget>

#include <vector>

namespace dlo {

/*! The status, owner, ticket and note of the failure causes of some messages: a line for each queue and cause that
   has any, the most frequent first. Hidden while there is none. Each line has the object name causeNote. */
class CauseNotesView final : public QWidget
{
    Q_OBJECT
public:
    struct Cause
    {
        QString signature = {};
        QString queue = {}; //!< empty if all the messages are in one queue
        qsizetype messages = 0;
        CauseNote note = {};
    };

    CauseNotesView(const DecisionScope &scope, QWidget *parent);

    void setNotes(DecisionStore *notes); //!< once; null: there are none
    void setMessages(const PlannedLetters &messages);

Q_SIGNALS:
    void changed();

private:
    void findCauses();
    void showCauses();

    DecisionScope m_scope;
    QString m_connection; //!< a profile's id
    QPointer<DecisionStore> m_notes;
    PlannedLetters m_messages;
    std::vector<Cause> m_causes;
    LatestJob<std::vector<Cause>> m_search;
};

} // namespace dlo
