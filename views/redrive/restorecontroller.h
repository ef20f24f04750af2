// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "views/common/banner.h"

#include <QObject>
#include <QPointer>

#include <vector>

namespace dlo {

class BulkRedriveController;
class Session;
class Workspace;
struct TrashSelection;

/*! Brings messages back from the trash: into their DLQ, or on to their consumers. Each call opens the connection of the
    entries, makes it the current one and shows a review. What it leaves out is named there, or by notified() if nothing
    remains. A call replaces one that is still loading or connecting. GUI thread. */
class RestoreController final : public QObject
{
    Q_OBJECT
public:
    //! Dialogs belong to \a window.
    RestoreController(Workspace &workspace, BulkRedriveController &redrives, QWidget *window);

    //! A finished delete on a broker that can take the message back. No I/O.
    [[nodiscard]] static bool canRestore(const JournalEntry &entry);
    [[nodiscard]] static bool canRestore(const RunRecord &run);
    //! For a run, see RunRecord::isRestore. A reopened record has neither an entry nor a run. No I/O.
    [[nodiscard]] static bool isRestore(const JournalEntry &entry);

    // The IDs are those of the journal, in any order.
    void restore(std::vector<qint64> entryIds);
    void restoreRun(qint64 runId);
    void redrive(std::vector<qint64> entryIds);
    void redriveRun(qint64 runId);
    //! Of the latest delete of \a letter on the current connection: restore() if possible, otherwise redrive().
    void undoDelete(const LetterKey &letter);

Q_SIGNALS:
    void connectRequested(const QString &profileId);
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);
};

} // namespace dlo
