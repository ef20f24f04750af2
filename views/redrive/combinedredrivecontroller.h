// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/foundletters.h"

#include <QObject>
#include <QPointer>

class QWidget;

namespace dlo {

class BulkRedriveController;
class ConnectionReview;
class Session;
class Workspace;

/*! Redrives search results after one confirmation: in the usual review for one connection, and in a
    CombinedReviewDialog for several. Each connection gets a run of its own from BulkRedriveController. GUI thread. */
class CombinedRedriveController final : public QObject
{
    Q_OBJECT
public:
    CombinedRedriveController(Workspace &workspace, BulkRedriveController &redrives, QWidget *window);

    //! \a found has one element for each connection. Does nothing while a review is open.
    void ask(const std::vector<FoundLetters> &found);

Q_SIGNALS:
    void runStarted(dlo::Session *session);

private:
    void openSingle(ConnectionReview *review);
    void openCombined(const std::vector<ConnectionReview *> &reviews);
    void start(const std::vector<ConnectionReview *> &reviews);

    Workspace &m_workspace;
    BulkRedriveController &m_redrives;
    QWidget *m_window;
    QPointer<QObject> m_open; //!< the single review, or the dialog for several
};

} // namespace dlo
