// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/copyrules.h"
#include "brokers/rabbitmq/amqpmessage.h"
#include "base/core/result.h"

#include <memory>

#include <QCoroTask>

// Publishing to RabbitMQ. GUI thread.
namespace dlo::rabbitmq {

class RabbitConnection;

//! Broker::push(): to that queue alone, by the rules of rabbitcopy.h.
QCoro::Task<Result<PushReceipt>> sendMessage(std::shared_ptr<RabbitConnection> rabbit, PushItem item);
/*! Publishes an equal message to the tail of \a queue, which holds the original. Refused if a length limit would drop
    another message for it. The caller acknowledges the original after a success. */
QCoro::Task<Result<void>> publishRenewal(std::shared_ptr<RabbitConnection> rabbit, QString queue, AmqpMessage message);
//! What the broker's refusal of a copy for \a queue means to the user.
[[nodiscard]] Error publishFailure(Error error, const QString &queue, const QString &exchange);
//! Capabilities::pushed.
[[nodiscard]] CopyRules pushedCopyRules();

} // namespace dlo::rabbitmq
