// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/depthcontroller.h"

#include "monitoring/alerts/alertrulestore.h"
#include "triage/workspace/workspace.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/overview/depth/depthchartview.h"
#include "views/overview/depth/depthpane.h"
#include "views/overview/depth/runmarks.h"
#include "views/messages/list/letterspane.h"
#include "triage/watch/alertwatch.h"
#include "views/messages/list/filterbar.h"

namespace dlo {

DepthController::DepthController(Workspace &workspace, DepthPane &pane, LettersPane &letters, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_pane(pane)
    , m_letters(letters)
    , m_marks(new RunMarks(workspace.journal(), pane, this))
{
    connect(&pane, &DepthPane::rangeChosen, this, &DepthController::filterList);
    connect(&pane, &DepthPane::messagesRequested, this, &DepthController::messagesRequested);
    connect(pane.view(), &DepthChartView::brushDismissed, this,
            [this] { m_letters.filterBar().setFailedBetween(std::nullopt); });
    connect(&workspace, &Workspace::currentChanged, this, &DepthController::follow);
    follow(workspace.current());
}

void DepthController::setAlerts(AlertWatch &alerts)
{
    m_alerts = &alerts;
    connect(&alerts, &AlertWatch::changed, this, &DepthController::updateAlerts);
    connect(&alerts.rules(), &AlertRuleStore::changed, this, &DepthController::updateThresholds);
    updateAlerts();
    updateThresholds();
}

void DepthController::filterList(qint64 from, qint64 to)
{
    if (!m_listConnection) {
        m_listConnection = connect(&m_letters, &LettersPane::shownChanged, this, [this, hadRange = false] mutable {
            const bool hasRange = m_workspace.current() && m_workspace.current()->letters().failedBetween();
            if (std::exchange(hadRange, hasRange) && !hasRange)
                m_pane.view()->setBrush(std::nullopt);
        });
    }
    m_letters.showFailedBetween(from, to, depthsums::arrivals(m_pane.drawing().total, {from, to}));
}

void DepthController::follow(Session *session)
{
    m_pane.setSession(session);
    m_marks->setSession(session);
    updateAlerts();
    updateThresholds();
}

void DepthController::updateAlerts()
{
    const Session *session = m_workspace.current();
    if (!m_alerts || !session)
        return m_marks->setAlerts({});
    QList<DepthMark> marks;
    for (const AlertRecord &alert : m_alerts->alerts()) {
        if (alert.broker != session->addressKey())
            continue;
        marks.append({.at = alert.at,
                      .text = alerttexts::notification(alert, false).what,
                      .kind = DepthMark::Kind::Alert,
                      .keys = {DepthKey(alert.queue, alert.group)}});
    }
    m_marks->setAlerts(marks);
}

//! The limits of depths that concern this connection, each once.
void DepthController::updateThresholds()
{
    const Session *session = m_workspace.current();
    QList<DepthThreshold> limits;
    if (m_alerts && session) {
        for (const AlertRule &rule : m_alerts->rules().rules()) {
            const bool concerns = rule.connection.isEmpty() || rule.connection == session->profile().id;
            const DepthThreshold limit{
                .depth = rule.limit, .text = rule.name, .queue = rule.queue, .group = rule.group};
            if (rule.enabled && concerns && rule.kind == AlertKind::Depth && !rule.ignoresDecided
                && !limits.contains(limit))
                limits.append(limit);
        }
    }
    m_pane.setThresholds(limits);
}

} // namespace dlo
