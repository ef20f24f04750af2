// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqsconnection.h"

// Broker::push() and accepts() for SQS. GUI thread.
namespace dlo::sqs {

/*! For a FIFO queue PushItem::transactionId is the deduplication id; without one it gets a new one. Standard queues
   take none, and remember nothing. Besides what Broker says, Rejected: "fifo-needs-group", "transaction-id-invalid",
   "partition-invalid"; Malformed "digest-mismatch" (mayHaveHappened). */
[[nodiscard]] QCoro::Task<Result<PushReceipt>> sendMessage(std::shared_ptr<SqsConnection> sqs, PushItem item);
[[nodiscard]] QCoro::Task<Result<void>> checkDestination(std::shared_ptr<SqsConnection> sqs, Destination to,
                                                         qsizetype bytes);

} // namespace dlo::sqs
