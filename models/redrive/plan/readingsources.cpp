// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/readingsources.h"

#include "base/core/job.h"

#include <map>
#include <ranges>

namespace dlo {

QCoro::Task<PlannedLetters> withReadingSources(QPointer<Broker> broker, PlannedLetters letters,
                                               std::vector<Queue> queues)
{
    std::map<QString, std::pair<std::vector<quint32>, std::vector<DeadLetter>>> byQueue;
    for (const Queue &queue : queues) {
        if (!queue.readsFrom.isEmpty())
            byQueue.try_emplace(queue.name);
    }
    if (byQueue.empty())
        co_return letters;
    co_await onWorker([&] {
        for (quint32 row = 0; row < letters.size(); ++row) {
            const auto own = byQueue.find(letters.columns(row).queue);
            if (own == byQueue.end() || !letters[row].sourceQueue.isEmpty())
                continue;
            own->second.first.push_back(row);
            own->second.second.push_back(letters[row]);
        }
    });

    QHash<quint32, DeadLetter> byRow;
    for (auto &[queue, own] : byQueue) {
        if (!broker || own.first.empty())
            continue;
        const QStringList sources = (co_await broker->sourcesOf(queue, own.second)).value_or(QStringList());
        co_await onWorker([&] {
            for (auto [row, letter, source] : std::views::zip(own.first, own.second, sources)) {
                letter.sourceQueue = source;
                byRow.insert(row, letter);
            }
        });
    }
    co_return byRow.isEmpty() ? letters : letters.withReplaced(std::move(byRow));
}

} // namespace dlo
