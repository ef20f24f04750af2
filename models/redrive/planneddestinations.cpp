// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/planneddestinations.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

#include <map>
#include <ranges>

namespace dlo {

QCoro::Task<std::vector<DestinationCopies>> plannedDestinations(Broker *broker, std::shared_ptr<const RedrivePlan> plan)
{
    auto listing = QtConcurrent::run([plan, rules = RepublishRules::of(broker, plan->ids)] {
        std::map<QString, DestinationCopies> byQueue;
        for (const DeadLetter &letter : plan->letters) {
            const QString fallback = plan->to ? QString() : rules.defaultDestination(letter);
            const Destination to = plan->destinationOf(letter);
            const QString &queue = fallback.isEmpty() ? to.queue : fallback;
            DestinationCopies &copies = byQueue[queue];
            copies.queue = queue;
            copies.addPlanned(letter, to.partition);
        }
        const auto all = byQueue | std::views::values;
        return std::vector(all.begin(), all.end());
    });
    co_return co_await qCoro(listing).takeResult();
}

} // namespace dlo
