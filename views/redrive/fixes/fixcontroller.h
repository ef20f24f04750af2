// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "triage/notes/decisionstore.h"
#include "triage/repair/fixoffer.h"
#include "views/common/sessioncontroller.h"
#include "views/redrive/fixes/fixactions.h"

#include <QDeadlineTimer>
#include <QSet>
#include <QTimer>

class QAction;
class QWidget;

namespace dlo {

class FixCard;
class LetterPane;
class BulkRedriveController;
class Workspace;
struct Verdict;

/*! Finds the fix for the message in the pane, shows it on the card and opens its review. GUI thread; the search runs
    on a worker. */
class FixController : public SessionController
{
    Q_OBJECT
public:
    FixController(const FixActions &actions, Workspace &workspace, LetterPane &pane, BulkRedriveController &many,
                  DecisionStore &saved, QWidget *window);

    [[nodiscard]] DecisionStore &saved() { return m_saved; }
    //! The rules, and the saved, remembered and held fixes that were not dismissed.
    [[nodiscard]] FixSources storedSources(Session &session) const;
    [[nodiscard]] bool isDismissed(const SavedFix &fix) const;
    //! The fix that the latest edit gives, whether or not it was sent. It has no name.
    QCoro::Task<std::optional<SavedFix>> currentFix();
    void discardEditOfFix(); //!< that currentFix() came from, unless it has changed since

Q_SIGNALS:
    void chosenForFile(const dlo::SavedFix &fix); //!< in an opened file, instead of a review
    void dismissed();
    void messageRequested(const dlo::LetterKey &key); //!< for a second edit

private:
    void sessionChanged() override;
    void connectActions();
    void forgetOffers();
    void onListChanged();
    void onEditChanged();
    void onEditSent(const MessageEdit &edit);
    void rememberSent(const MessageEdit &edit);
    void onActed(const Verdict &verdict);

    [[nodiscard]] FixSources sources() const;
    [[nodiscard]] MessageEdit marked(MessageEdit edit) const;
    void search();
    void take(std::optional<FixOffer> offer, const FixSources &from);
    void count();
    void showOffer();
    [[nodiscard]] QString whyNotRepublish() const;
    [[nodiscard]] bool needsUnlock() const;
    [[nodiscard]] bool mayBeDecrypted(const DeadLetter &letter) const;
    void applyHere();
    void choose();
    void answer(int index);
    void apply();
    void review();
    [[nodiscard]] QString notice(const FixOffer &offer) const;
    void dismiss(const FixOffer &offer, const FixSources &from);

    QPointer<LetterPane> m_pane;
    BulkRedriveController &m_many;
    QWidget *m_window;
    FixActions m_actions;
    QPointer<FixCard> m_card;
    DecisionStore &m_saved;
    std::optional<QString> m_queue; //!< of the list

    std::optional<MessageEdit> m_sent;
    std::optional<MessageEdit> m_latestEdit; //!< also once another message is shown
    std::optional<MessageEdit> m_editOfFix;
    std::optional<MessageEdit> m_dismissedEdit;
    std::optional<MessageEdit> m_editInRun; //!< its draft is done with once the run has sent the message
    QSet<QString> m_dismissedNames; //!< of saved fixes
    std::vector<SavedFix> m_dismissedFixes;
    std::optional<Change> m_answer;

    QTimer m_searchSoon;
    LatestJob<std::optional<FixOffer>> m_search;
    LatestJob<std::pair<qsizetype, Leftovers>> m_count;
    std::optional<FixOffer> m_offer;
    FixSources m_offerSources; //!< that m_offer was found for
    std::optional<FixOffer::Source> m_reviewWanted; //!< the user accepted an offer that was out of date
    QDeadlineTimer m_reviewDeadline; //!< a search that starts later opens no sheet
};

} // namespace dlo
