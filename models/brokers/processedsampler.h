// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QCoroTask>

namespace dlo {

//! Reads a few messages that consumers have processed, without changing a cursor, a commit or a group. GUI thread.
class ProcessedSampler
{
public:
    ProcessedSampler() = default;
    Q_DISABLE_COPY_MOVE(ProcessedSampler)
    virtual ~ProcessedSampler() = default;

    /*! From the queues in which \a failed, one or more dead letters of one DLQ, have failed. The results have the
        address of that DLQ, so that they decode like its dead letters. They include none of those, but may include
        messages whose dead letter was removed. What cannot be read is left out, and Broker::info() does not change. */
    virtual QCoro::Task<std::vector<DeadLetter>> sample(std::vector<DeadLetter> failed) = 0;
};

} // namespace dlo
