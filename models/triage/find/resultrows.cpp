// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/resultrows.h"

#include "triage/find/listfields.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>
#include <map>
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

//! Tests for the rows that the user most likely means. Order 8812 is neither customer 8812 nor order 188123.
std::function<bool(const FindRow &)> intentOf(const FindResults &results)
{
    static const QRegularExpression singleWord(QStringLiteral("^[^\\s:=~/$\"']+$"));
    const std::vector<FindRow> &rows = results.rows;
    if (results.isList || rows.empty())
        return [](const FindRow &) { return true; };
    if (const auto first = std::ranges::find_if(rows, matchesByName);
        first != rows.end() && first->match.rank != MatchRank::Part) {
        return [best = first->match](const FindRow &row) {
            return row.match.rank == best.rank
                && (matchesByName(row) || matchesSameSubject(*row.hit(), row.match, best.field));
        };
    }
    if (results.exactRows > 0)
        return [](const FindRow &row) { return row.match.isExact; };
    return [isPhrase = !rows.front().value.contains(singleWord)](const FindRow &row) {
        return isPhrase || row.match.rank != MatchRank::Part;
    };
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
        const auto order = [&](const FieldMatch &match) {
            return std::tuple(!fields.counts(*hit, match), match.rank, !fields.isChosen(match.field),
                              match.field != hit->name.field);
        };
        std::map<qsizetype, const FieldMatch *> best;
        for (const FieldMatch &match : hit->matches) {
            if (const FieldMatch *&rival = best[match.value]; !rival || order(match) < order(*rival))
                rival = &match;
        }
        for (const auto &[value, match] : best) {
            FindRow &row = results.rows[size_t(value)];
            if (!fields.counts(*hit, *match)) {
                row.nearMatches.push_back({hit, *match});
                continue;
            }
            if (row.hits.empty()) {
                row.match = *match;
                row.isInOtherField = !fields.isChosen(match->field);
            }
            row.hits.push_back(hit);
        }
    }
    for (FindRow &row : results.rows) {
        std::ranges::stable_sort(row.nearMatches, {}, [&fields](const NearMatch &each) {
            return std::pair(!fields.isChosen(each.match.field), each.match.rank);
        });
        results.nearRows += row.hasOnlyNearMatches() ? 1 : 0;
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
    const auto isIntended = intentOf(results);
    FindHits wanted;
    for (const FindRow &row : results.rows) {
        if (row.isOutcomeUnknown())
            ++(row.isInProgress() ? results.inProgress : results.unknownOutcomes);
        else
            ++results.counts[size_t(row.state())];
        if (isIntended(row)) {
            ++results.bestRows;
            std::ranges::copy(row.hits, std::back_inserter(wanted));
        }
    }
    results.open = openMessagesOf(wanted, input.writers);
    return results;
}

} // namespace dlo
