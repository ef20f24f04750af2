// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/unwatchednotice.h"

#include "brokers/finding.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/text/visibletext.h"
#include "triage/watch/alertwatch.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace dlo {

UnwatchedNotice::UnwatchedNotice(AlertWatch &watch, QWidget *parent)
    : Banner(parent)
    , m_watch(watch)
    , m_connect(new QAction(tr("Connect"), this))
{
    setObjectName("unwatchedNotice"_L1);
    hide();
    setUpDelay(m_soon, std::chrono::milliseconds(500), this, &UnwatchedNotice::refresh);
    connect(m_connect, &QAction::triggered, this, [this] {
        for (const ConnectionProfile &profile : m_watch.connections().unwatched().connections)
            Q_EMIT connectRequested(profile.id);
    });
    Workspace &workspace = watch.workspace();
    connect(&watch.rules(), &AlertRuleStore::changed, this, &UnwatchedNotice::refreshSoon);
    connect(&watch.connections(), &WatchStart::opened, this, &UnwatchedNotice::refreshSoon);
    connect(&workspace.profiles(), &ProfileStore::changed, this, &UnwatchedNotice::refreshSoon);
    connect(&workspace, &Workspace::sessionClosing, this, &UnwatchedNotice::refreshSoon);
    workspace.forEachSession(this, &UnwatchedNotice::follow);
    refreshSoon();
}

void UnwatchedNotice::follow(Session *session)
{
    connect(session, &Session::stateChanged, this, &UnwatchedNotice::refreshSoon);
    connect(&session->depth(), &DepthSampler::sampled, this, &UnwatchedNotice::refreshSoon);
}

void UnwatchedNotice::refreshSoon()
{
    if (!m_soon.isActive())
        m_soon.start();
}

void UnwatchedNotice::refresh()
{
    const auto [rules, connections] = m_watch.connections().unwatched();
    QStringList names;
    for (const ConnectionProfile &profile : connections)
        names += visible(profile.name);
    QStringList sentences;
    if (rules > 0)
        sentences += tr("%Ln alert rule(s) not being evaluated. Not connected: %1.", nullptr, int(rules))
                         .arg(names.join(", "_L1));
    QStringList unusable;
    for (const AlertRule &rule : m_watch.rules().rules()) {
        const auto obstacle = rule.enabled ? obstacleOf(rule, m_watch) : std::nullopt;
        // A rule for the practice broker has no connection until that is started again.
        if (obstacle && !obstacle->isPartial && obstacle->kind != RuleObstacle::Kind::NoConnection)
            unusable += rule.name;
    }
    if (!unusable.isEmpty())
        sentences += tr("These alert rules cannot fire: %1. Open the alert rules to see why.")
                         .arg(visible(namelist::quoted(unusable)));
    showIfChanged(Kind::Warning, {sentences.join(u' '), {}}, rules > 0 ? m_connect : nullptr);
}

} // namespace dlo
