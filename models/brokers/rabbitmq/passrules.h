// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deliverybudget.h"
#include "brokers/rabbitmq/amqpmessage.h"
#include "brokers/rabbitmq/managementvalues.h"
#include "base/core/error.h"

#include <QVersionNumber>

// The decisions of a pass. Pure, any thread.
namespace dlo::rabbitmq {

//! Whether a message can be replaced with a fresh copy, and if not, why.
enum class Renewal : std::uint8_t
{
    Possible,
    ReadOnly,
    NoJournal,
    Alarm,
    HttpOnly,
    Failed,
    Lossy, //!< the copy of a message that was published over AMQP 1.0 lacks some of its fields
};

enum class Danger : std::uint8_t
{
    None,
    Near, //!< it would not survive two crashes
    Last, //!< it does not survive being given back
};

//! QueueFacts::deliveryLimit, also where the server does not report it, as before 4.0.
[[nodiscard]] std::optional<qint64> effectiveDeliveryLimit(const QueueFacts &facts, const QVersionNumber &version);
//! Empty: unlimited. An unknown limit is taken to be RabbitMQ's default, or a lower one that is configured.
[[nodiscard]] std::optional<int> assumedLimit(const QueueFacts &facts);
//! Including this one.
[[nodiscard]] int deliveriesOf(const Delivery &delivery);
/*! Before 4.3, a dead letter's first delivery shows the count of its source queue, which the DLQ does not apply.
    \a position: how many messages were ahead of it. */
[[nodiscard]] bool showsSourceCount(const Delivery &delivery, qint64 position, const QueueFacts &facts,
                                    const QVersionNumber &version);
[[nodiscard]] Danger dangerOf(const Delivery &delivery, std::optional<int> limit);

//! Why a pass might destroy a message.
[[nodiscard]] std::optional<Error> lossRisk(const QueueFacts &facts, const QVersionNumber &version, Renewal renewal);
//! The refusal of a pass that cannot renew messages, once they have only \a deliveriesLeft.
[[nodiscard]] Error budgetRefusal(const QueueFacts &facts, Renewal renewal, int deliveriesLeft);
//! Whether the statistics show messages that were delivered before.
[[nodiscard]] DeliveryBudget::Evidence::State deliveredMessages(const QueueFacts &facts, const QVersionNumber &version);
//! For a POSIX shell, with a placeholder for the vhost. Empty if a queue argument sets the limit.
[[nodiscard]] QString raiseLimitCommand(const QueueFacts &facts);

[[nodiscard]] qint64 memoryOf(const Delivery &delivery);
//! One, unless the messages are known to be small and no delivery can destroy them.
[[nodiscard]] int firstStepSize(const QueueFacts &facts);
//! How many to take after \a step, which asked for \a size. \a taken: in the whole pass.
[[nodiscard]] int nextStepSize(int size, const std::vector<Delivery> &step, std::optional<int> limit, qint64 taken);

} // namespace dlo::rabbitmq
