// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/queuereading.h"
#include "triage/repair/fixoffer.h"
#include "views/overview/causes/causerequest.h"
#include "views/common/banner.h"
#include "views/redrive/foundletters.h"

namespace dlo {

class CombinedRedriveController;
class DecisionStore;
class Workspace;

//! Reads the messages of the overview's causes, and opens one review for all of them. It starts nothing. GUI thread.
class CauseReviewController final : public QObject
{
    Q_OBJECT
public:
    CauseReviewController(Workspace &workspace, DecisionStore &notes, CombinedRedriveController &reviews,
                          QWidget *window);

    //! For Review, Fix, Redrive and Delete.
    QCoro::Task<> review(CauseRequest request);

Q_SIGNALS:
    void messagesRequested(const dlo::OverviewCause &cause); //!< no fix was found for it
    void progressed(const QString &sentence); //!< empty at the end
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    [[nodiscard]] bool askForConsent(const CauseRequest &request, const QMap<QString, QStringList> &queues);
    [[nodiscard]] QStringList problemsIn(const QueueReading &reading) const;
    [[nodiscard]] FixSources fixSourcesOf(Session &session) const;

    Workspace &m_workspace;
    DecisionStore &m_notes;
    CombinedRedriveController &m_reviews;
    QWidget *m_window;
    bool m_isReading = false;
};

} // namespace dlo
