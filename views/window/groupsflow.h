// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/latestjob.h"
#include "letters/groups/legacycauses.h"
#include "letters/letterlist.h"
#include "views/groups/groupspane.h"

#include <QObject>
#include <QPointer>
#include <QString>

namespace dlo {

class GroupNotes;
class LettersPane;
class Session;
class Workspace;

/*! Connects the failure causes to the rest of the window: which messages are grouped, the filter term that shows a
   cause in the list, the actions on its messages, and the notes, which are kept in \c notesFile. GUI thread. */
class GroupsFlow final : public QObject
{
    Q_OBJECT
public:
    //! All outlive this.
    GroupsFlow(Workspace &workspace, GroupsPane &pane, LettersPane &letters, const QString &notesFile, QObject *parent);
    ~GroupsFlow() override;

Q_SIGNALS:
    //! The user chose \a action for \a letters, the messages of one failure cause. For ManyFlow::ask().
    void redriveRequested(dlo::RedriveAction action, const dlo::LetterList &letters);

private:
    void follow(Session *session);
    void filter(const QString &clause, GroupsPane::Then then);
    void finishFilter();
    void dropEmptiedCause();
    void reflectPermissions();
    void collect(RedriveAction action, const QByteArray &key);
    [[nodiscard]] QHash<QByteArray, QString> storedNotes() const;
    void findLegacyNotes();
    void reflectNotes();
    void keepNote(const QByteArray &key, const QString &note);

    GroupsPane &m_pane;
    LettersPane &m_letters;
    GroupNotes *m_notes;
    QPointer<Session> m_session;
    QString m_commonClause; //!< that "Find common fields" added to the filter last
    QString m_awaitedFilter; //!< m_then follows once it is in force
    GroupsPane::Then m_then = GroupsPane::Then::Nothing;
    LatestJob<LetterList> m_collecting;
    LatestJob<LegacyCauses> m_findingLegacy;
    LegacyCauses m_legacy; //!< causes that show notes which release 0.1.0 stored under another signature
};

} // namespace dlo
