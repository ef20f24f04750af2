// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/depthcontroller.h"

#include "alerts/alertrulestore.h"
#include "session/profilestore.h"
#include "session/workspace.h"
#include "views/alerts/alerttexts.h"
#include "views/depth/depthpane.h"
#include "views/depth/depthstrip.h"
#include "views/depth/depthstripfeed.h"
#include "views/depth/runmarks.h"
#include "views/list/letterspane.h"
#include "views/overview/overviewcontroller.h"
#include "watch/alertwatch.h"
#include "views/depth/depthchartview.h"

#include <QHash>
#include <QSet>

using namespace Qt::StringLiterals;

namespace dlo {

DepthController::DepthController(Workspace &workspace, QSettings &settings, DepthPane &pane, LettersPane &letters,
                                 OverviewController &overview, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_pane(pane)
    , m_overview(overview)
    , m_marks(new RunMarks(workspace.journal(), pane, this))
    , m_strip(new DepthStrip)
{
    new DepthStripFeed(pane, *m_strip);
    pane.setSettings(&settings);
    connect(&pane, &DepthPane::rangeChosen, &letters, [&pane, &letters](qint64 from, qint64 to) {
        letters.showFailedBetween(from, to, pane.arrivals({.from = from, .to = to}));
    });
    connect(pane.view(), &DepthChartView::brushDismissed, &letters, &LettersPane::clearFailedBetween);
    connect(&letters, &LettersPane::shownChanged, this, [this, hadRange = false] mutable {
        const bool hasRange = m_pane.session() && m_pane.session()->letters().failedBetween();
        if (std::exchange(hadRange, hasRange) && !hasRange)
            m_pane.view()->setBrush(std::nullopt);
    });
    connect(&workspace, &Workspace::currentChanged, this, &DepthController::follow);
    follow(workspace.current());
}

DepthController::~DepthController()
{
    if (m_strip && !m_strip->parent())
        delete m_strip;
}

DepthStrip *DepthController::strip() const
{
    return m_strip;
}

void DepthController::setKeeper(DepthKeeper &keeper)
{
    m_pane.setKeeper(&keeper);
    m_overview.setKeeper(&keeper);
}

void DepthController::setAlerts(AlertWatch &alerts)
{
    m_alerts = &alerts;
    connect(&alerts, &AlertWatch::changed, this, [this] {
        reflectAlerts();
        reflectOverview();
    });
    connect(&alerts.rules(), &AlertRuleStore::changed, this, &DepthController::reflectLimits);
    follow(m_workspace.current());
    reflectOverview();
}

void DepthController::follow(Session *session)
{
    m_marks->setSession(session);
    reflectAlerts();
    reflectLimits();
}

void DepthController::reflectAlerts()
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
void DepthController::reflectLimits()
{
    const Session *session = m_workspace.current();
    QList<DepthThreshold> limits;
    if (m_alerts && session) {
        for (const AlertRule &rule : m_alerts->rules().rules()) {
            const bool concerns = rule.connection.isEmpty() || rule.connection == session->profile().id;
            const DepthThreshold limit{
                .depth = rule.limit, .text = rule.name, .queue = rule.queue, .group = rule.group};
            if (rule.enabled && concerns && rule.kind == AlertKind::Depth && !limits.contains(limit))
                limits.append(limit);
        }
    }
    m_pane.setThresholds(limits);
}

void DepthController::reflectOverview()
{
    QHash<QString, QSet<DepthKey>> alerting;
    for (const AlertRecord &alert : m_alerts->alerts()) {
        if (!alert.endedAt && !alert.acknowledgedAt)
            alerting[alert.connection].insert({alert.queue, alert.group});
    }
    for (const auto &profile : m_workspace.profiles().profiles())
        m_overview.setAlerting(profile.id, alerting.value(profile.id));
}

} // namespace dlo
