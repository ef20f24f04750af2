// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/planneddestinations.h"

#include "base/core/job.h"

#include <map>
#include <ranges>

namespace dlo {

namespace {

//! Equal for dead letters that DestinationCopies cannot tell apart. Nothing if that takes more than their columns.
std::optional<size_t> destinationKindOf(const LetterEntry &entry)
{
    const LetterBlock &block = entry.block();
    if (!block.headerNames().empty() || !block.isPacked(entry.at()) || !entry.sourceQueue().isEmpty())
        return std::nullopt;
    return qHashMulti(0, entry.queue(), entry.failedGroup(), entry.partition().value_or(QString()),
                      block.retries(entry.at()).value_or(0));
}

std::optional<size_t> destinationKindOf(const DeadLetter & /*letter*/)
{
    return std::nullopt;
}

std::vector<DestinationCopies> copiesOfPlan(const RedrivePlan &plan, const RepublishRules &rules)
{
    std::vector<std::pair<size_t, qsizetype>> examples; // a row, and the number of rows like it
    QHash<size_t, size_t> exampleOfKind;
    for (size_t row = 0; row < plan.letters.size(); ++row) {
        const auto kind = plan.letters.visit(row, [](const auto &stored) { return destinationKindOf(stored); })
                              .transform([&](size_t hash) { return qHashMulti(hash, &plan.partFor(row)); });
        if (const auto known = kind ? exampleOfKind.constFind(*kind) : exampleOfKind.cend();
            known != exampleOfKind.cend()) {
            ++examples[*known].second;
            continue;
        }
        if (kind)
            exampleOfKind.insert(*kind, examples.size());
        examples.emplace_back(row, 1);
    }
    std::map<QString, DestinationCopies> byQueue;
    for (const auto &[row, count] : examples) {
        const DeadLetter letter = plan.letters[row];
        const QString fallback
            = plan.partFor(row).to || plan.copy.restores ? QString() : rules.defaultDestination(letter);
        const Destination to = plan.destinationOf(letter);
        const QString &queue = fallback.isEmpty() ? to.queue : fallback;
        DestinationCopies &copies = byQueue[queue];
        copies.queue = queue;
        copies.addPlanned(letter, to.partition, {}, count);
    }
    const auto all = byQueue | std::views::values;
    return {all.begin(), all.end()};
}

} // namespace

QCoro::Task<std::vector<DestinationCopies>> plannedDestinations(Broker *broker, std::shared_ptr<const RedrivePlan> plan)
{
    co_return co_await onWorker(
        [plan, rules = RepublishRules::of(broker, plan->ids)] { return copiesOfPlan(*plan, rules); });
}

} // namespace dlo
