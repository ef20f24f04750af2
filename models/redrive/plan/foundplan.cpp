// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/foundplan.h"

#include "redrive/plantotals.h"

#include <algorithm>
#include <map>

namespace dlo {

namespace {

//! Returns how many of \a entries had no source.
qsizetype fillInSource(std::vector<LetterEntry> &entries, const QString &source)
{
    std::vector<DeadLetter> letters;
    for (const LetterEntry &entry : entries) {
        if (entry.sourceQueue().isEmpty())
            letters.emplace_back(entry.letter()).sourceQueue = source;
    }
    const auto packed = LetterEntry::ofAll(std::move(letters));
    for (size_t next = 0; LetterEntry & entry : entries) {
        if (entry.sourceQueue().isEmpty())
            entry = packed[next++].withListPosition(entry.listPosition());
    }
    return std::ssize(packed);
}

} // namespace

FoundPlan planFound(const LetterList &found, EpochMs readAt, const Capabilities &can, const std::vector<Queue> &queues,
                    std::shared_ptr<const EntryList> whole)
{
    std::map<QString, std::vector<LetterEntry>> byDlq;
    QSet<LetterKey> seen;
    for (const LetterEntry &entry : found) {
        if (const LetterKey key = entry.key(); !seen.contains(key)) {
            seen.insert(key);
            byDlq[entry.queue()].push_back(entry);
        }
    }
    FoundPlan plan;
    std::vector<LetterEntry> all;
    for (auto &[dlq, entries] : byDlq) {
        std::ranges::stable_sort(entries, {}, &LetterEntry::listPosition);
        if (byDlq.size() > 1 && can.deadLetterQueues) {
            const QString source = impliedDestination(can, queues, totalsOf(PlannedLetters::of(entries)));
            plan.impliedSources += source.isEmpty() ? 0 : fillInSource(entries, source);
        }
        std::ranges::move(entries, std::back_inserter(all));
    }
    plan.letters = PlannedLetters::found(std::move(all), readAt, std::move(whole));
    return plan;
}

} // namespace dlo
