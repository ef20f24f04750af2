// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/reopening.h"

#include <algorithm>

namespace dlo {

QCoro::Task<ReopenReport> reopenLetters(QPointer<Broker> broker, size_t count, std::function<LetterKey(size_t)> keyAt,
                                        std::function<bool(size_t)> proceed)
{
    constexpr size_t batchSize = 64;
    ReopenReport report;
    size_t next = 0;
    while (next < count && !report.error && proceed(next) && broker && broker->reopener()) {
        std::vector<QCoro::Task<Result<bool>>> batch;
        for (const size_t end = std::min(count, next + batchSize); next < end; ++next)
            batch.push_back(broker->reopener()->reopen(keyAt(next)));
        for (auto &task : batch) {
            const auto result = co_await task;
            if (result) {
                ++(*result ? report.reopened : report.alreadyOpen);
            } else if (result.error().kind == ErrorKind::NotFound) {
                ++report.gone;
            } else {
                ++(result.error().mayHaveHappened ? report.unknown : report.failed);
                report.error = report.error.value_or(result.error());
            }
        }
    }
    report.notStarted = qint64(count - next);
    co_return report;
}

} // namespace dlo
