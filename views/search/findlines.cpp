// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/search/findlines.h"

#include <QHash>

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

bool isSameFoundMessage(const FindHit &one, const FindHit &other)
{
    return one.key == other.key && one.broker == other.broker;
}

} // namespace

FindLines FindLines::arrange(std::shared_ptr<const FindResults> results, const FindLines &previous,
                             const QSet<QString> &expanded, bool keepOrder)
{
    FindLines next{.results = std::move(results)};
    const auto &rows = next.results->rows;
    QHash<QString, int> previousLineOf;
    previousLineOf.reserve(std::ssize(previous.lines));
    for (int line = 0; const auto &[row, hit] : previous.lines) {
        if (hit < 0)
            previousLineOf.insert(previous.results->rows[size_t(row)].id, line);
        ++line;
    }
    const int absent = int(previous.lines.size());
    std::vector<std::pair<int, int>> order; // previous line and row
    order.reserve(rows.size());
    for (const FindRow &row : rows)
        order.emplace_back(previousLineOf.value(row.id, absent), int(order.size()));
    if (keepOrder)
        std::ranges::sort(order);

    next.moves.assign(previous.lines.size(), -1);
    for (const auto &[from, number] : order) {
        const FindRow &row = rows[size_t(number)];
        const int line = int(next.lines.size());
        next.lines.push_back({.row = number});
        if (from != absent)
            next.moves[size_t(from)] = line;
        if (row.partCount() < 2 || !expanded.contains(row.id))
            continue;
        QMultiHash<LetterKey, size_t> previousHits;
        const auto previousHit = [&previous](size_t at) -> const FindHit & {
            return previous.results->rows[size_t(previous.lines[at].row)].hitOfPart(size_t(previous.lines[at].hit));
        };
        for (auto at = size_t(from) + 1; at < previous.lines.size() && previous.lines[at].hit >= 0; ++at)
            previousHits.insert(previousHit(at).key, at);
        for (size_t index = 0; index < row.partCount(); ++index) {
            const FindHit &hit = row.hitOfPart(index);
            auto candidates = previousHits.values(hit.key);
            candidates.removeIf(
                [&](size_t at) { return next.moves[at] >= 0 || !isSameFoundMessage(previousHit(at), hit); });
            if (!candidates.isEmpty())
                next.moves[std::ranges::min(candidates)] = int(next.lines.size());
            next.lines.push_back({.row = number, .hit = int(index)});
        }
    }
    if (std::ranges::equal(next.moves, std::views::iota(0, absent)))
        next.moves.clear();
    return next;
}

FindRow FindLines::at(int line) const
{
    const auto [number, hit] = lines.at(size_t(line));
    const FindRow &row = results->rows[size_t(number)];
    return hit < 0 ? row.shown() : row.part(size_t(hit));
}

std::vector<FoundLetters> FindLines::openMessages(const Ranges &selection) const
{
    FindHits selected;
    for (const auto &[first, last] : selection) {
        for (int line = first; line <= last; ++line)
            std::ranges::move(at(line).hits, std::back_inserter(selected));
    }
    if (selection.empty())
        std::ranges::copy(results->rows | std::views::transform(&FindRow::hits) | std::views::join,
                          std::back_inserter(selected));
    std::vector<FoundLetters> found;
    for (auto &open : selection.empty() ? std::vector(results->open) : openMessagesOf(selected)) {
        // The messages may have been read through another connection to the same broker.
        const auto sample = *std::ranges::find(selected, open.letters.front(), &FindHit::letter);
        found.push_back({.connection = open.connection,
                         .connectionName = sample->connectionName,
                         .broker = sample->broker,
                         .letters = std::move(open.letters)});
    }
    return found;
}

} // namespace dlo
