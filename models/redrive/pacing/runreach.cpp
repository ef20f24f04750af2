// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/runreach.h"

#include "brokers/progress/failurefinder.h"
#include "redrive/planneddestinations.h"

namespace dlo {

QCoro::Task<RunReach> RunReach::of(QPointer<Broker> broker, SavedPlan plan)
{
    const auto usesExchange = [](const auto &settings) { return settings.copy.route != RouteChoice(); };
    if (!broker || usesExchange(plan.head) || std::ranges::any_of(plan.head.parts.all, usesExchange))
        co_return RunReach{.isKnown = false};
    const auto finder = broker->failureFinder();
    const auto destinations = co_await plannedDestinations(broker, std::make_shared<RedrivePlan>(plan.redrivePlan()));
    RunReach reach;
    QSet<failurequeues::Route> routes;
    for (const DestinationCopies &copies : destinations) {
        reach.queues.unite(copies.origins);
        routes.unite(copies.routes());
    }
    if (plan.head.action == RedriveAction::Remove)
        co_return reach;
    reach.isKnown = (co_await finder->load(routes)).has_value();
    for (const DestinationCopies &copies : destinations) {
        reach.isKnown = reach.isKnown && !copies.queue.isEmpty();
        reach.queues += copies.queue;
        for (const QString &dlq : finder->dlqsOf(copies, true))
            reach.queues += dlq;
    }
    co_return reach;
}

void RunReach::unite(const RunReach &other)
{
    queues.unite(other.queues);
    isKnown = isKnown && other.isKnown;
}

bool RunReach::overlaps(const RunReach &other) const
{
    return !isKnown || !other.isKnown || queues.intersects(other.queues);
}

} // namespace dlo
