// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/history/trashselection.h"
#include "views/common/banner.h"

#include <QDeadlineTimer>
#include <QObject>

#include <vector>

namespace dlo {

class BulkRedriveController;
class Session;
class Workspace;

/*! Brings messages back from the trash: into their DLQ, or on to their consumers. Each call opens the connection of the
    entries, makes it the current one and shows a review. What it leaves out is named there, or by notified() if nothing
    remains. A call replaces one that is still loading or connecting. GUI thread. */
class RestoreController final : public QObject
{
    Q_OBJECT
public:
    //! Dialogs belong to \a window.
    RestoreController(Workspace &workspace, BulkRedriveController &redrives, QWidget *window);

    //! A finished delete on a broker that can take the messages back. No I/O.
    [[nodiscard]] static bool canRestore(const RunRecord &run);

    // The IDs are those of the journal, in any order.
    void restore(const std::vector<qint64> &entryIds);
    void redrive(const std::vector<qint64> &entryIds);
    QCoro::Task<> bringBackRun(qint64 runId, TrashSelection::Purpose purpose);
    //! Of the latest delete of \a letter on the current connection: restore() if possible, otherwise redrive().
    void undoDelete(const LetterKey &letter);

Q_SIGNALS:
    void connectRequested(const QString &profileId);
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    using Purpose = TrashSelection::Purpose;

    void watch(Session *session);
    QCoro::Task<> loadDelete(QString broker, LetterKey letter);
    QCoro::Task<> load(QList<qint64> ids, Purpose purpose);
    void connectFor(TrashSelection selection);
    [[nodiscard]] QString connectionFor(const JournalEntry &entry) const; //!< a profile ID; empty: none
    void reviewIfConnected(const QString &profileId);
    void review(Session &session, TrashSelection selection);
    void askToReopen(Session &session, TrashSelection selection);
    QCoro::Task<> reopen(QPointer<Session> session, std::shared_ptr<const TrashSelection> selection);

    Workspace &m_workspace;
    BulkRedriveController &m_redrives;
    QWidget *m_window;
    quint64 m_request = 0; //!< number of the latest
    //! Loaded messages whose connection is being opened.
    struct Waiting
    {
        TrashSelection selection;
        QString profileId;
        QDeadlineTimer until; //!< a later review would come as a surprise
    };
    std::optional<Waiting> m_waiting;
};

} // namespace dlo
