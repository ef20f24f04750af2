// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/dlqscan.h"
#include "monitoring/dlq/failurerecords.h"

#include <QPointer>

namespace dlo {

class IndexContext;

//! One read of a DLQ for the index. It keeps one page of messages at a time, and ends with the page that reaches a
//! limit.
struct DlqReader
{
    static constexpr qint64 maxMessages = 20'000;
    static constexpr qint64 maxAuditedMessages = 500;
    static constexpr qint64 maxBytes = qint64(32) * 1024 * 1024;

    using Recorder = std::function<QCoro::Task<>(std::vector<LetterEntry>, FailureRecords *)>;

    struct Outcome
    {
        DlqRead read = {}; //!< without the depths and DlqRead::readAt
        DlqScan::Outcome scan = {};
        double cost = 0; //!< the share of the usual budget that was used
    };

    LetterQuery query = {};
    DlqScan::Budget budget = {.messages = maxMessages, .bytes = maxBytes};
    Recorder record = {};
    std::shared_ptr<const FailureRecords> known = nullptr; //!< if set, it ends where these begin
    //! If set, it skips older failures where it can, and ends at a message without a failure time.
    std::optional<EpochMs> since = std::nullopt;
};

//! GUI thread. The caller answers for side effects of reading.
QCoro::Task<DlqReader::Outcome> readDlq(QPointer<Broker> broker, DlqReader reader);

//! A DlqReader::Recorder that finds the causes on a worker. With \a maySample, it first gets the healthy samples.
QCoro::Task<> recordWithCauses(QPointer<IndexContext> context, bool maySample, std::vector<LetterEntry> letters,
                               FailureRecords *records);

} // namespace dlo
