// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/foreignhits.h"

#include "base/core/job.h"
#include "journal/journal.h"
#include "redrive/foreignredrives.h"

#include <map>

namespace dlo {

QCoro::Task<std::vector<FindHit>> hitsRedrivenByOthers(QPointer<Broker> broker, Journal *journal,
                                                       std::vector<FindHit> hits, std::stop_token stop)
{
    constexpr size_t maxConcurrentQueues = 10;
    if (hits.empty() || !hidesForeignRedrives(broker))
        co_return {};
    const QPointer guardedJournal(journal);
    // A destination takes several round trips, so the destinations are divided among concurrent searches.
    std::map<size_t, std::vector<LetterEntry>> shares;
    co_await onWorker([&] {
        std::map<QString, size_t> shareOfQueue;
        for (const FindHit &hit : hits) {
            if (hit.state != FindState::Open || !hit.letter)
                continue;
            const auto share
                = shareOfQueue.try_emplace(hit.letter.sourceQueue(), shareOfQueue.size() % maxConcurrentQueues).first;
            shares[share->second].push_back(hit.letter);
        }
    });
    std::vector<QCoro::Task<QHash<LetterKey, ForeignRedrive>>> searches;
    searches.reserve(shares.size());
    for (auto &[share, letters] : shares)
        searches.push_back(findForeignRedrives(broker, guardedJournal, hits.front().broker, std::move(letters), stop));
    QHash<LetterKey, ForeignRedrive> found;
    for (auto &search : searches)
        found.insert(co_await search);
    co_await onWorker([&] {
        std::erase_if(hits, [&found](const FindHit &hit) { return !hit.letter || !found.contains(hit.key); });
        for (FindHit &hit : hits) {
            const ForeignRedrive redrive = found.value(hit.key);
            hit.state = FindState::Redriven;
            hit.action
                = FindAction{.at = redrive.at, .destination = redrive.destination, .fate = LetterFate::RedrivenByOther};
        }
    });
    co_return hits;
}

} // namespace dlo
