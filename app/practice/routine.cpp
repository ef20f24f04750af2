// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/routine.h"

#include "practice/rules.h"

#include <algorithm>

namespace dlo::practice::routine {

std::vector<Letter> letters(QRandomGenerator &random)
{
    constexpr int hour = 3600;
    std::vector<Letter> all;
    const auto add = [&all](const QByteArray &queue, const QByteArray &partition, const QByteArray &payload,
                            int secondsAgo, const QByteArray &error = {}) {
        all.push_back({{.queue = queue,
                        .partition = partition,
                        .groups = {std::ranges::find(allConsumers(false), queue, &Consumer::queue)->group},
                        .transactionId = {},
                        .payload = payload,
                        .error = error},
                       secondsAgo});
    };
    for (const char *queue : timeoutQueues) {
        for (int i = 0; i < timeoutsPerQueue; ++i) {
            const QByteArray payload = healthyPayload(queue, 7000 + i, random);
            add(queue, "nightly", payload, random.bounded(6 * hour, 7 * hour),
                "timeout after 30000 ms calling accounts.example");
        }
    }
    for (int i = 1; i <= pings; ++i)
        add(pingQueue, "monitor", R"({"type":"ping"})", i * hour / 3, "no handler for pings");
    for (int i = 0; i < currencies; ++i) {
        const QByteArray payload = healthyPayload(currencyQueue, i, random).replace("EUR", i % 2 == 0 ? "eur" : "usd");
        add(currencyQueue, "voucher", payload, random.bounded(2 * hour, 11 * hour));
    }
    return all;
}

} // namespace dlo::practice::routine
