// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/combinedredrivecontroller.h"

#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/combinedreviewdialog.h"
#include "views/review/planreview.h"
#include "views/review/send/reviewdialog.h"
#include "views/review/send/unlockdialog.h"

#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

CombinedRedriveController::CombinedRedriveController(Workspace &workspace, BulkRedriveController &redrives,
                                                     QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_redrives(redrives)
    , m_window(window)
{ }

void CombinedRedriveController::review(const std::vector<FoundLetters> &found, const QString &title)
{
    if (m_open)
        return;
    std::vector<ConnectionReview *> reviews;
    for (const FoundLetters &each : found) {
        if (each.letters.empty())
            continue;
        auto *review = reviews.emplace_back(new ConnectionReview(each, m_workspace, m_redrives, m_window));
        connect(review, &ConnectionReview::exportRequested, this, [this, review] {
            if (auto *dialog = qobject_cast<QDialog *>(m_open))
                dialog->reject();
            m_workspace.setCurrent(review->session()); // the export takes its masking rules and decoders
            Q_EMIT m_redrives.exportRequested(review->letters());
        });
    }
    if (reviews.empty())
        return;
    // A connection that cannot be reviewed is shown as a row with the reason.
    const std::optional<DecidedPlan> &decided = reviews.front()->found().decided;
    if (reviews.size() > 1 || (decided && decided->decided().size() > 1) || !reviews.front()->isPreparing())
        return openCombined(reviews, title);
    ConnectionReview *only = reviews.front();
    m_open = only;
    connect(only, &ConnectionReview::reviewCreated, this, [this, only] { openSingle(only); });
    connect(only, &ConnectionReview::changed, this, [only] {
        if (!only->review() && !only->isPreparing())
            only->deleteLater();
    });
}

void CombinedRedriveController::openSingle(ConnectionReview *review)
{
    using State = ConnectionReview::State;
    ReviewDialog *dialog = review->review()->dialog();
    auto *unlock = plainButton("planUnlock"_L1, tr("Unlock…"), dialog);
    unlock->hide();
    dialog->addButton(unlock);
    connect(review, &ConnectionReview::changed, unlock,
            [review, unlock] { unlock->setVisible(review->status().state == State::Locked); });
    connect(unlock, &QPushButton::clicked, review,
            [review, dialog] { (new UnlockDialog(review->session(), dialog))->open(); });
    dialog->setFinalCheck([review] {
        review->refresh();
        return review->status().state == State::Ready;
    });
    connect(dialog, &ConfirmationDialog::confirmed, this, [this, review] { start({review}); });
    dialog->open();
}

void CombinedRedriveController::openCombined(const std::vector<ConnectionReview *> &reviews, const QString &title)
{
    auto *dialog = new CombinedReviewDialog(reviews, title, m_window);
    m_open = dialog;
    connect(dialog, &ConfirmationDialog::confirmed, this,
            [this, dialog] { start(dialog->included(), dialog->notStartedCount()); });
    dialog->open();
}

void CombinedRedriveController::start(const std::vector<ConnectionReview *> &reviews, qsizetype notStarted)
{
    std::vector<std::pair<Session *, std::deque<RunSequence::Step>>> bySession;
    for (const ConnectionReview *each : reviews) {
        auto steps = std::ranges::find(bySession, each->session(), &decltype(bySession)::value_type::first);
        if (steps == bySession.end())
            steps = bySession.insert(steps, {each->session(), {}});
        const PlanReview &review = *each->review();
        steps->second.push_back({review.confirmedPlan(), review.startsAt(), review.recorder()});
    }
    for (const ConnectionReview *each : reviews)
        each->review()->saveAnswers();
    const auto sum = std::make_shared<RunSequence::Totals>(RunSequence::Totals{.notDone = notStarted});
    const auto running = std::make_shared<size_t>(bySession.size());
    const auto add
        = [this, sum, running, hasSeveral = reviews.size() > 1 || notStarted > 0](const RunSequence::Totals &totals) {
              sum->redriven += totals.redriven;
              sum->deleted += totals.deleted;
              sum->discarded += totals.discarded;
              sum->notDone += totals.notDone;
              if (--*running == 0 && hasSeveral)
                  Q_EMIT runsEnded(*sum);
          };
    for (auto &[session, steps] : bySession) {
        auto *sequence = new RunSequence(*session, m_redrives, std::move(steps));
        connect(sequence, &RunSequence::ended, this, add);
        sequence->start();
        Q_EMIT runStarted(session);
    }
}

} // namespace dlo
