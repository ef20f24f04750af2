// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/trash/trashcontroller.h"

#include "journal/trash/journalarchive.h"
#include "journal/trash/trashkeeper.h"
#include "session/historydecoder.h"
#include "session/workspace.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/review/planreview.h"
#include "views/send/reviewdialog.h"
#include "views/trash/trashwindow.h"
#include "views/send/historywindow.h"

#include <QWidget>

namespace dlo {

TrashController::TrashController(Workspace &workspace, QSettings &settings, BulkRedriveController &many,
                                 QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_many(many)
    , m_window(window)
    , m_archive(new JournalArchive(workspace.journal(), this))
    , m_keeper(new TrashKeeper(*m_archive, settings, this))
{
    connect(&many, &BulkRedriveController::trashRequested, this, [this] { openAt(0); });
    connect(&many, &BulkRedriveController::runStarted, this, [this](RedriveRunner *run) {
        if (m_dialog && run->plan().action == RedriveAction::Push)
            m_dialog->followRun(run);
    });
    setKeyRing(nullptr);
    m_keeper->start();
}

void TrashController::setKeyRing(std::shared_ptr<KeyRing> keys)
{
    m_archive->setDecoders([this, keys = std::move(keys)](const QString &broker, const QString &connection) {
        return historyDecoder(m_workspace, broker, connection, keys);
    });
}

void TrashController::open()
{
    if (!m_dialog) {
        m_dialog = new TrashWindow(m_workspace, *m_archive, *m_keeper, m_window); // deletes itself when closed
        connect(m_dialog, &TrashWindow::putBackRequested, this, &TrashController::republish);
    }
    HistoryWindow::present(HistoryWindow::Tab::Trash, m_dialog);
}

void TrashController::openAt(qint64 entry)
{
    open();
    m_dialog->showEntry(entry);
}

void TrashController::republish(const std::vector<LetterStore::Entry> &letters)
{
    Session *session = m_many.session();
    if (!session || letters.empty())
        return;
    auto *review = new PlanReview(RedriveAction::Push, PlannedLetters::of(letters), session, m_dialog);
    QString notice = tr("Nothing returns to the DLQ.");
    if (session->policy().marksHandled())
        notice += u' ' + tr("The original stays handled. To undo that, reopen it in the list of handled messages.");
    review->dialog()->setNotice(notice);
    m_many.review(review, letters);
}

} // namespace dlo
