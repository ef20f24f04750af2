// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "find/resultrows.h"

#include "find/listfields.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>
#include <span>

namespace dlo {

namespace {

//! Lower comes first. A file shows a message as it once was, so a broker or the journal knows better.
std::tuple<bool, bool, bool, bool, EpochMs> precedenceOf(const FindHit &hit)
{
    const bool isUnknown = hit.action && hit.action->isOutcomeUnknown;
    return {hit.state == FindState::NotFound && !isUnknown, hit.isInFile, hit.state != FindState::Open || isUnknown,
            !isUnknown, -(hit.action ? hit.action->at : hit.failedAt.value_or(0))};
}

bool matchesByName(const FindRow &row)
{
    const MessageName &name = row.hit()->name;
    return !name.field.isEmpty() && (name.field == row.match.field || name.text == row.match.excerpt);
}

void addFilterRows(FindResults &results, const MergeInput &input, std::vector<FindHits> messages)
{
    const auto bestMatch = [](const FindHits &hits) {
        return hits.front()->matches.empty() ? FieldMatch() : hits.front()->matches.front();
    };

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
        results.rows.push_back(std::move(row));
    }
    std::ranges::stable_partition(results.rows, matchesByName);
    std::ranges::stable_sort(results.rows, {}, [](const FindRow &row) { return row.match.rank; });
}

//! The rows that the user most likely means. Order 8812 is neither customer 8812 nor order 188123.
std::span<const FindRow> intendedRows(const FindResults &results)
{
    static const QRegularExpression singleWord(QStringLiteral("^[^\\s:=~/$\"']+$"));
    const std::span rows(results.rows);
    if (results.isList || rows.empty())
        return rows;
    if (const auto first = std::ranges::find_if(rows, matchesByName);
        first != rows.end() && first->match.rank != MatchRank::Part) {
        const auto isAlike
            = [first](const FindRow &row) { return row.match.rank == first->match.rank && matchesByName(row); };
        return {first, std::find_if_not(first, rows.end(), isAlike)};
    }
    if (results.exactRows > 0)
        return rows.first(size_t(results.exactRows));
    if (!rows.front().value.contains(singleWord))
        return rows;
    return {rows.begin(), std::ranges::find(rows, MatchRank::Part, [](const FindRow &row) { return row.match.rank; })};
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
    const auto intended = intendedRows(results);
    results.bestRows = std::ssize(intended);
    FindHits wanted;
    for (const FindRow &row : intended)
        std::ranges::copy(row.hits, std::back_inserter(wanted));
    results.open = openMessagesOf(wanted, input.writers);
    return results;
}

} // namespace dlo
