// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/causes/causerequest.h"

#include <QObject>

namespace dlo {

class CauseReviewController;
class CombinedRedriveController;
class DecisionController;
class LinkController;
class Session;
struct WindowServices;

//! Hands what the user asks for on a list of causes to the controller that does it. GUI thread.
class CauseRouter final : public QObject
{
    Q_OBJECT
public:
    CauseRouter(const WindowServices &services, LinkController &links);

    void take(const CauseRequest &request);

Q_SIGNALS:
    void runStarted(dlo::Session *session);

private:
    void showMessages(const OverviewCause &cause);

    const WindowServices &m_services;
    LinkController &m_links;
    CombinedRedriveController *m_combined;
    CauseReviewController *m_reviews;
    DecisionController *m_decisions;
};

} // namespace dlo
