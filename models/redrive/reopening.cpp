// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/reopening.h"

#include <algorithm>

namespace dlo {

namespace {

//! The count of ReopenReport that the record adds to.
using ReopenCount = qint64 ReopenReport::*;

QCoro::Task<Result<ReopenCount>> reopenOne(QPointer<Broker> broker, LetterKey key, Reopening which)
{
    if (which == Reopening::Discarded) {
        const auto lease = broker->lease();
        const auto mark = co_await lease->markOf(key);
        if (!mark || !broker)
            co_return fail(mark.error_or(Error{.kind = ErrorKind::Cancelled, .code = QStringLiteral("not-connected")}));
        if (mark->state == HandledState::Redriven)
            co_return &ReopenReport::redriven;
    }
    const auto reopened = co_await broker->reopener()->reopen(key);
    co_return reopened.transform(
        [](bool wasHandled) { return wasHandled ? &ReopenReport::reopened : &ReopenReport::alreadyOpen; });
}

} // namespace

QCoro::Task<ReopenReport> reopenLetters(QPointer<Broker> broker, size_t count, std::function<LetterKey(size_t)> keyAt,
                                        std::function<bool(size_t)> proceed, Reopening which)
{
    constexpr size_t atOnce = 64;
    ReopenReport report;
    size_t next = 0;
    while (next < count && !report.error && proceed(next) && broker && broker->reopener()) {
        std::vector<QCoro::Task<Result<ReopenCount>>> batch;
        for (const size_t end = std::min(count, next + atOnce); next < end; ++next)
            batch.push_back(reopenOne(broker, keyAt(next), which));
        for (auto &task : batch) {
            const auto result = co_await task;
            if (result) {
                ++(report.*result.value());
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
