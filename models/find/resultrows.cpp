// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "find/resultrows.h"

#include "find/listfields.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

//! Lower comes first. A file shows a message as it once was, so a broker or the journal knows better.
std::tuple<bool, bool, bool, bool, EpochMs> precedenceOf(const FindHit &hit)
{
    const bool isUnknown = hit.action && hit.action->isOutcomeUnknown;
    return {hit.state == FindState::NotFound && !isUnknown, hit.isInFile, hit.state != FindState::Open || isUnknown,
            !isUnknown, -(hit.action ? hit.action->at : hit.failedAt.value_or(0))};
}

void addFilterRows(FindResults &results, const MergeInput &input, std::vector<FindHits> messages)
{
    const auto bestMatch = [](const FindHits &hits) {
        return hits.front()->matches.empty() ? FieldMatch() : hits.front()->matches.front();
    };
    std::ranges::stable_sort(messages, {}, [&bestMatch](const FindHits &hits) { return bestMatch(hits).rank; });
    for (FindHits &hits : messages) {
        const FindHit &hit = *hits.front();
        // A row keeps its ID when the journal reports that its message has failed again.
        const FindHit &found = hit.letter || hit.action || hits.size() == 1 ? hit : *hits[1];
        FindRow row{.id = found.broker + u' ' + found.key.toString(),
                    .value = input.query.values().value(0),
                    .name = hit.name.text.isEmpty() ? messageIdOf(hit) : hit.name.text,
                    .match = bestMatch(hits)};
        row.hits = std::move(hits);
        results.exactRows += row.match.isExact ? 1 : 0;
        results.bestRows += results.rows.empty() || row.match.rank == results.rows.front().match.rank ? 1 : 0;
        results.rows.push_back(std::move(row));
    }
}

void addListRows(FindResults &results, const MergeInput &input, const std::vector<FindHits> &messages)
{
    const ListFields fields(input, messages);
    results.field = fields.chosen();
    results.fields = fields.choices();
    results.rows.reserve(size_t(input.query.values().size()));
    for (const QString &value : input.query.values())
        results.rows.push_back({.id = value, .value = value, .name = value});
    for (const auto &hit : messages | std::views::join) {
        for (const FieldMatch &match : hit->matches) {
            FindRow &row = results.rows[size_t(match.value)];
            if (!fields.counts(*hit, match) || (!row.hits.empty() && row.hits.back() == hit))
                continue;
            if (row.hits.empty())
                row.match = match;
            row.hits.push_back(hit);
        }
    }
}

} // namespace

FindResults buildResults(const MergeInput &input)
{
    FindResults results{.isList = input.query.isList(), .isPending = input.isPending};
    auto messages = mergeHits(input);
    std::ranges::stable_sort(messages, {}, [](const FindHits &hits) { return precedenceOf(*hits.front()); });
    if (results.isList)
        addListRows(results, input, messages);
    else
        addFilterRows(results, input, std::move(messages));
    for (const FindRow &row : results.rows)
        ++(row.isOutcomeUnknown() ? results.unknownOutcomes : results.counts[size_t(row.state())]);
    FindHits wanted;
    for (const FindRow &row :
         results.rows | std::views::take(results.isList ? std::ssize(results.rows) : results.bestRows))
        std::ranges::copy(row.hits, std::back_inserter(wanted));
    results.open = openMessagesOf(wanted, input.writers);
    return results;
}

} // namespace dlo
