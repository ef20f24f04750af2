// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repeats/repeatfailuremonitor.h"

#include "triage/workspace/workspace.h"
#include "triage/repeats/repeatfailuretracker.h"

namespace dlo {

RepeatFailureMonitor::RepeatFailureMonitor(Workspace &workspace, const ScanIntervals &pace, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_intervals(pace)
{
    connect(&workspace, &Workspace::sessionOpened, this, &RepeatFailureMonitor::begin);
    connect(&workspace, &Workspace::sessionClosing, this, [this](Session *session) { m_followers.erase(session); });
}

RepeatFailureMonitor::~RepeatFailureMonitor() = default;

RepeatFailureTracker *RepeatFailureMonitor::follower(Session *session) const
{
    const auto found = m_followers.find(session);
    return found == m_followers.end() ? nullptr : found->second.get();
}

void RepeatFailureMonitor::begin(Session *session)
{
    auto follower = std::make_unique<RepeatFailureTracker>(*session, m_workspace.journal(), m_intervals);
    connect(follower.get(), &RepeatFailureTracker::diedAgain, this,
            [this, session](const JournalEntry &sent) { Q_EMIT diedAgain(session, sent); });
    m_followers.insert_or_assign(session, std::move(follower));
}

} // namespace dlo
