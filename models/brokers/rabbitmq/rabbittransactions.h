// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/queueaccess.h"

namespace dlo::rabbitmq {

//! Transactions on the channels that hold the messages of \a claimant. Null without PassServices::connection().
[[nodiscard]] std::unique_ptr<TransactionalSender> makeTransactionalSender(std::shared_ptr<QueueAccesses> queues,
                                                                           std::shared_ptr<Claimant> claimant);

} // namespace dlo::rabbitmq
