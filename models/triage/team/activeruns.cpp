// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/activeruns.h"

#include "triage/team/runannouncement.h"
#include "triage/team/team.h"

namespace dlo {

ActiveRuns::ActiveRuns(Team &team)
    : QObject(&team)
    , m_team(team)
{
    m_soon.setSingleShot(true);
    m_soon.setInterval(std::chrono::milliseconds(200));
    m_soon.callOnTimeout(this, &ActiveRuns::update);
    connect(&team, &Team::changed, this, &ActiveRuns::update);
}

void ActiveRuns::follow(RedriveRunner &run, const MaskRules &masks)
{
    const FollowedRun *followed = m_own.emplace_back(new FollowedRun(run, masks));
    connect(followed, &FollowedRun::changed, this, &ActiveRuns::updateSoon);
    connect(followed, &QObject::destroyed, this, &ActiveRuns::updateSoon);
}

void ActiveRuns::updateSoon()
{
    if (!m_soon.isActive())
        m_soon.start();
}

void ActiveRuns::update()
{
    constexpr qsizetype mostSharedCauses = 100; // every member reads them at every exchange
    std::erase(m_own, nullptr);
    std::vector<RunProgress> all;
    QJsonArray announced;
    for (const FollowedRun *run : m_own) {
        if (auto progress = run->progress(FollowedRun::Causes::Plain))
            all.push_back(*std::move(progress));
        if (auto shared = m_team.status().isMember ? run->progress(FollowedRun::Causes::Shared) : std::nullopt) {
            if (QList<qint64> counts = shared->messages.values(); counts.size() > mostSharedCauses) {
                std::ranges::sort(counts, std::greater());
                shared->messages.removeIf([least = counts[mostSharedCauses]](auto at) { return at.value() <= least; });
            }
            announced += runannouncement::write(*shared);
        }
    }
    m_team.setRuns(announced);
    for (const Team::Presence &colleague : m_team.colleagues()) {
        for (const auto &each : colleague.runs) {
            RunProgress &run = all.emplace_back(runannouncement::read(each.toObject()));
            run.who = colleague.who;
            run.computer = colleague.computer;
        }
    }
    if (std::exchange(m_all, all) != all)
        Q_EMIT changed();
}

} // namespace dlo
