// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/rabbittargets.h"

// Chooses the exchange and routing key of a copy. Pure; any thread. Previews and runs both use this.
namespace dlo::rabbitmq {

//! What becomes of a copy that fails again, from the best to the worst.
enum class RepeatFailure : std::uint8_t
{
    SamePath,
    MoreQueues, //!< it takes the path of the first failure, and reaches other queues too
    NoExchange,
    Unchecked,
    OtherPath,
    Unroutable,
};

struct PlannedPush
{
    PublishRoute route = {};
    std::optional<OriginRoute> original = std::nullopt;
    RepeatFailure repeatFailure = RepeatFailure::SamePath;
    Route others = {}; //!< which other queues a route of the user's choice reaches
    MessageCopy copy = {};
};

//! Exactly what is published for \a item.
[[nodiscard]] Result<PlannedPush> planPush(const PushItem &item, const Target &target);

} // namespace dlo::rabbitmq
