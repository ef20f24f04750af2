// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/ruleobstacle.h"

#include "brokers/queueroles.h"
#include "session/blockagewatch.h"
#include "session/fileconnection.h"
#include "session/profilestore.h"
#include "brokers/queueselection.h"
#include "triage/workspace/workspace.h"
#include "triage/watch/alertwatch.h"

#include <algorithm>

namespace dlo {

namespace {

std::optional<RuleObstacle> blockageObstacleIn(const Session &session, const AlertRule &rule)
{
    using enum RuleObstacle::Kind;
    if (!session.blockages().isSupported())
        return RuleObstacle{NoBlockages};
    if (session.blockages().isDenied())
        return RuleObstacle{GroupsDenied};
    const QueueCatalogue &catalogue = session.catalogue();
    if (catalogue.readAt() == 0 || catalogue.groupsError()
        || (catalogue.isReadingGroups() && catalogue.groups().empty())
        || !session.blockages().of(rule.queue, rule.group).empty())
        return std::nullopt;
    const QSet<QString> queues = queuesFeeding(session.queues(), rule.queue);
    const auto isCovered = [&](const ConsumerGroup &group) {
        return (rule.queue.isEmpty() || queues.contains(group.queue))
            && (rule.group.isEmpty() || rule.group == group.name);
    };
    if (std::ranges::any_of(catalogue.groups(), isCovered))
        return std::nullopt;
    if (!rule.queue.isEmpty() && !std::ranges::contains(session.queues(), rule.queue, &Queue::name))
        return RuleObstacle{NoQueue, rule.queue};
    return rule.group.isEmpty() ? std::nullopt : std::optional(RuleObstacle{NoGroup, rule.queue});
}

std::optional<RuleObstacle> obstacleIn(Session &session, const AlertReader &reader, const AlertRule &rule)
{
    using enum RuleObstacle::Kind;
    if (rule.kind == AlertKind::Blocked)
        return blockageObstacleIn(session, rule);
    const Capabilities &can = session.info().capabilities;
    if (!rule.queue.isEmpty() && session.catalogue().readAt() != 0 && !session.info().listGap()) {
        if (!std::ranges::contains(session.queues(), rule.queue, &Queue::name))
            return RuleObstacle{NoQueue, rule.queue};
        if (isLiveQueue(can, session.queues(), rule.queue))
            return RuleObstacle{NotDeadLetter, rule.queue};
    }
    if (!rule.group.isEmpty() && !can.lettersHaveGroups())
        return RuleObstacle{NoGroups};
    if (reader.lacksGroup(rule))
        return RuleObstacle{NoGroup, rule.queue};
    const auto &error = session.depth().error();
    const bool hasPolls = !error || error->kind != ErrorKind::RouteMissing;
    if (rule.kind == AlertKind::Depth || rule.kind == AlertKind::Arrivals)
        return hasPolls ? reader.obstacle(rule) : RuleObstacle{NoDepth, rule.queue};
    if (!session.can(Ability::ListLetters))
        return RuleObstacle{Unreadable, rule.queue};
    auto observed = reader.obstacle(rule);
    if (!observed && (!session.canReadFreely() || !hasPolls))
        return RuleObstacle{.kind = OnlyWhenLoaded, .isPartial = true};
    return observed;
}

} // namespace

std::optional<RuleObstacle> obstacleOf(const AlertRule &rule, AlertWatch &watch)
{
    using enum RuleObstacle::Kind;
    Workspace &workspace = watch.workspace();
    if (!rule.connection.isEmpty()) {
        const ConnectionProfile *profile = workspace.profiles().find(rule.connection);
        if (!profile || isFileConnection(*profile))
            return RuleObstacle{NoConnection};
    }
    std::optional<RuleObstacle> found;
    bool mayFire = false;
    for (const auto &profile : workspace.profiles().profiles()) {
        if ((!rule.connection.isEmpty() && rule.connection != profile.id) || isFileConnection(profile))
            continue;
        Session *session = workspace.session(profile.id);
        const AlertReader *reader = watch.reader(session);
        const auto here = reader && session->isReady() ? obstacleIn(*session, *reader, rule) : std::nullopt;
        mayFire = mayFire || !here || here->isPartial;
        if (here && (!found || here->kind > found->kind))
            found = here;
    }
    // A rule for all connections needs its queue and group on only one of them.
    if (!found || (mayFire && found->kind <= NoGroup))
        return std::nullopt;
    found->isPartial = mayFire;
    return found;
}

} // namespace dlo
