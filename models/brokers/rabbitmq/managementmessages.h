// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqpmessage.h"
#include "base/core/result.h"

// Messages in the JSON of the management API's get call. Pure, any thread.
namespace dlo::rabbitmq::management {

[[nodiscard]] Result<std::vector<Delivery>> parseDeliveries(const QByteArray &body);
//! One element of a get response that a user saved, with either payload encoding. The payload may be truncated.
struct PrintedDelivery
{
    Delivery delivery = {};
    std::optional<qint64> payloadBytes = std::nullopt; //!< the size at the broker
};
[[nodiscard]] std::optional<PrintedDelivery> parsePrinted(QByteArrayView json);

} // namespace dlo::rabbitmq::management
