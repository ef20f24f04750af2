// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deptharchive.h"
#include "base/core/httpmessage.h"

// CloudWatch's GetMetricData in the query protocol. Pure; any thread.
namespace dlo::sqs::cloudwatch {

struct Range
{
    EpochMs from = 0;
    EpochMs to = 0;
    EpochMs period = 0;
};

struct Page
{
    PastDepths depths = {};
    QString nextToken = {};
};

//! Splits the time from \a from to \a now into at most three ranges, oldest first. Older ones have longer periods.
[[nodiscard]] std::vector<Range> ranges(EpochMs from, EpochMs now);
[[nodiscard]] QByteArray writeRequest(const QStringList &queues, const Range &range, const QString &nextToken);
//! The maximum of each period is dated at the end of that period.
[[nodiscard]] Result<Page> readResponse(const HttpResponse &response, const QStringList &queues, const Range &range);

} // namespace dlo::sqs::cloudwatch
