// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkatransport.h"

namespace dlo::kafka {

QCoro::Task<Result<std::vector<Record>>> Transport::fetchFew(QString topic, std::vector<OffsetRange> ranges)
{
    constexpr qsizetype mostRecords = 64;
    constexpr qsizetype mostBytes = qsizetype(1024) * 1024;
    const auto reading = fetch(std::move(topic), std::move(ranges));
    std::vector<Record> records;
    for (bool atEnd = false; !atEnd;) {
        auto step = co_await reading->next(mostRecords, mostBytes);
        if (!step)
            co_return fail(step.error());
        atEnd = step->atEnd;
        std::ranges::move(step->records, std::back_inserter(records));
    }
    co_return records;
}

} // namespace dlo::kafka
