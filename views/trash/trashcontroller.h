// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashquery.h"
#include "letters/letterstore.h"

#include <QObject>
#include <QPointer>

class QSettings;
class QWidget;

namespace dlo {

class JournalArchive;
class BulkRedriveController;
class KeyRing;
class TrashKeeper;
class TrashWindow;
class Workspace;

/*! The trash of a window: opens it, puts back what is chosen there by way of a plan, and empties it by the rule that is
   set. GUI thread. */
class TrashController final : public QObject
{
    Q_OBJECT
public:
    TrashController(Workspace &workspace, QSettings &settings, BulkRedriveController &many, QWidget *window);

    void setKeyRing(std::shared_ptr<KeyRing> keys); //!< for the messages of closed connections
    void open();
    void openAt(qint64 entry); //!< and shows the letter of this entry of the journal; 0: the newest entries
    [[nodiscard]] JournalArchive &archive() { return *m_archive; }
    [[nodiscard]] TrashKeeper &keeper() { return *m_keeper; }

private:
    void republish(const std::vector<LetterStore::Entry> &letters);

    Workspace &m_workspace;
    BulkRedriveController &m_many;
    QWidget *m_window;
    JournalArchive *m_archive;
    TrashKeeper *m_keeper;
    QPointer<TrashWindow> m_dialog;
};

} // namespace dlo
