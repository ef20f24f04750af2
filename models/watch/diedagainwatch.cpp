// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/diedagainwatch.h"

#include "session/workspace.h"
#include "watch/diedagainfollower.h"

namespace dlo {

DiedAgainWatch::DiedAgainWatch(Workspace &workspace, QThreadPool *pool, const FollowPace &pace, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_pool(pool)
    , m_pace(pace)
{
    connect(&workspace, &Workspace::sessionOpened, this, &DiedAgainWatch::begin);
    connect(&workspace, &Workspace::sessionClosing, this, [this](Session *session) { m_followers.erase(session); });
}

DiedAgainWatch::~DiedAgainWatch() = default;

DiedAgainFollower *DiedAgainWatch::follower(Session *session) const
{
    const auto found = m_followers.find(session);
    return found == m_followers.end() ? nullptr : found->second.get();
}

void DiedAgainWatch::begin(Session *session)
{
    auto follower = std::make_unique<DiedAgainFollower>(*session, m_workspace.journal(), m_pool, m_pace);
    connect(follower.get(), &DiedAgainFollower::diedAgain, this,
            [this, session](const DiedAgain &what) { Q_EMIT diedAgain(session, what); });
    connect(follower.get(), &DiedAgainFollower::checked, this, [this, session] { Q_EMIT checked(session); });
    m_followers.insert_or_assign(session, std::move(follower));
}

} // namespace dlo
