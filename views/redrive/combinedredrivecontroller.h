// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/foundletters.h"
#include "views/redrive/runsequence.h"

#include <QObject>
#include <QPointer>

class QWidget;

namespace dlo {

class BulkRedriveController;
class ConnectionReview;
class Session;
class Workspace;

/*! Carries out search results or failure causes after one confirmation: in the usual review for one FoundLetters, and
   in a CombinedReviewDialog for several. Each gets a run of its own from BulkRedriveController. GUI thread. */
class CombinedRedriveController final : public QObject
{
    Q_OBJECT
public:
    CombinedRedriveController(Workspace &workspace, BulkRedriveController &redrives, QWidget *window);

    //! Does nothing while a review is open. \a title is that of the dialog for several.
    void review(const std::vector<FoundLetters> &found, const QString &title);
    void ask(const std::vector<FoundLetters> &found) { review(found, tr("Redrive search results")); }

Q_SIGNALS:
    void runStarted(dlo::Session *session);
    //! Of all lines of a review that had several, since the cards of their runs replace each other.
    void runsEnded(const dlo::RunSequence::Totals &totals);

private:
    void openSingle(ConnectionReview *review);
    void openCombined(const std::vector<ConnectionReview *> &reviews, const QString &title);
    void start(const std::vector<ConnectionReview *> &reviews, qsizetype notStarted = 0);

    Workspace &m_workspace;
    BulkRedriveController &m_redrives;
    QWidget *m_window;
    QPointer<QObject> m_open; //!< the single review, or the dialog for several
};

} // namespace dlo
