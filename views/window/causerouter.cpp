// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/causerouter.h"

#include "messages/diagnosis/cause/causekey.h"
#include "session/session.h"
#include "triage/workspace/workspace.h"
#include "triage/sharing/deeplink.h"
#include "views/redrive/fixes/causereviewcontroller.h"
#include "views/redrive/fixes/decisioncontroller.h"
#include "views/redrive/combinedredrivecontroller.h"
#include "views/redrive/runstatus.h"
#include "views/window/sharing/linkcontroller.h"
#include "views/common/text/visibletext.h"
#include "views/window/statusline.h"
#include "views/window/windownotice.h"
#include "views/window/windowservices.h"

#include <QMainWindow>

namespace dlo {

CauseRouter::CauseRouter(const WindowServices &services, LinkController &links)
    : QObject(&services.window)
    , m_services(services)
    , m_links(links)
    , m_combined(new CombinedRedriveController(services.workspace, *services.redrives, &services.window))
    , m_reviews(new CauseReviewController(services.workspace, *services.notes, *m_combined, &services.window))
    , m_decisions(new DecisionController(services.workspace, *services.notes, &services.window))
{
    WindowNotice *notice = services.notice;
    connect(m_decisions, &DecisionController::notified, notice, &WindowNotice::showOutcome);
    connect(m_reviews, &CauseReviewController::notified, notice, &WindowNotice::showOutcome);
    connect(m_reviews, &CauseReviewController::messagesRequested, this, &CauseRouter::showMessages);
    connect(m_reviews, &CauseReviewController::progressed, this,
            [this](const QString &sentence) { m_services.statusLine->showMessage(sentence); });
    connect(m_combined, &CombinedRedriveController::runStarted, this, &CauseRouter::runStarted);
    connect(m_combined, &CombinedRedriveController::runsEnded, this, [this](const RunSequence::Totals &totals) {
        const QString done = runstatus::done(totals) + u'.';
        if (totals.notDone == 0)
            return m_services.notice->showOutcome(Banner::Kind::Success, {done, {}});
        m_services.notice->showOutcome(
            Banner::Kind::Warning,
            {done + u' ' + tr("%Ln reviewed message(s) were not processed.", nullptr, int(totals.notDone)),
             tr("The list of runs shows why.")});
    });
}

void CauseRouter::take(const CauseRequest &request)
{
    using enum CauseRequest::Kind;
    if (request.causes.empty())
        return;
    if (request.kind == ShowMessages)
        showMessages(request.causes.front());
    else if (request.kind == Wait || request.kind == EditNote)
        m_decisions->edit(request.causes.front(), request.kind == Wait);
    else if (request.kind == Forget)
        m_decisions->askToForget(request.causes.front());
    else
        m_reviews->review(request);
}

//! In all queues of its connection, or in the largest one where the broker lists one queue at a time.
void CauseRouter::showMessages(const OverviewCause &cause)
{
    const CausePart &largest = cause.parts.front();
    const Session *session = m_services.workspace.session(largest.profileId);
    if (!session)
        return;
    const bool isInOthers
        = session->policy().mayReadUnasked() && std::ranges::any_of(cause.parts, [&largest](const CausePart &part) {
              return part.profileId == largest.profileId && part.queue != largest.queue
                  && part.cause.text == largest.cause.text;
          });
    CauseKey key = CauseKey::parse(largest.cause.text);
    if (largest.share.reason == CauseShare::Reason::OtherType)
        key.eventType = largest.share.eventTypes.value(0);
    m_links.open({.queue = isInOthers ? QString() : largest.queue, .cause = CauseKey::versioned(key.text())},
                 largest.profileId);
}

} // namespace dlo
