// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/window/windowservices.h"

#include <QObject>

namespace dlo {

class AlertWatch;
class CauseList;
class CauseRouter;
class CausesPane;
class ConsumerGroupsController;
class DepthController;
class DepthPane;
class FixController;
class IncidentController;
class LetterCopy;
class LetterPane;
class LettersPane;
class LinkController;
class QueueHeading;
class QueuePage;
class SummaryFooter;

//! Creates the panes of the queue page with their controllers, and connects them. QueuePage arranges them.
class QueuePanes final : public QObject
{
    Q_OBJECT
public:
    QueuePanes(const WindowServices &services, LinkController &links, ConsumerGroupsController &consumers,
               CauseRouter &router, CauseList *allQueues);

    void setSession(Session *session); //!< null: none
    void setAlerts(AlertWatch &alerts);

    [[nodiscard]] QueuePage *page() const { return m_page; }
    [[nodiscard]] LettersPane &list() const { return *m_list; }
    [[nodiscard]] LetterPane &message() const { return *m_message; }
    [[nodiscard]] IncidentController &incidents() const { return *m_incidents; }

private:
    void connectList();
    void connectMessage();
    void connectSummary(CauseRouter &router, CauseList *allQueues);
    void connectSharing(LinkController &links);
    void showMessages();
    void updateForTab();

    WindowServices m_services;
    QueueHeading *m_heading;
    DepthPane *m_chart;
    CausesPane *m_causes;
    SummaryFooter *m_footer;
    LettersPane *m_list;
    LetterPane *m_message;
    QueuePage *m_page;
    DepthController *m_depth;
    FixController *m_fixes;
    LetterCopy *m_copy;
    IncidentController *m_incidents = nullptr;
};

} // namespace dlo
