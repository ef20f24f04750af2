// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plannedletters.h"
#include "session/causenote.h"

#include <QPointer>
#include <QWidget>

#include <vector>

namespace dlo {

class GroupNotes;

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

    CauseNotesView(QString connection, QWidget *parent); //!< \a connection: a profile's id

    void setNotes(GroupNotes *notes); //!< once; null: there are none
    void setMessages(const PlannedLetters &messages);

Q_SIGNALS:
    void changed();

private:
    void findCauses();
    void showCauses();

    QString m_connection;
    QPointer<GroupNotes> m_notes;
    PlannedLetters m_messages;
    std::vector<Cause> m_causes;
    quint64 m_search = 0; //!< number of the latest
};

} // namespace dlo
