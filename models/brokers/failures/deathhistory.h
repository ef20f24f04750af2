// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failure.h"

// The x-death header, in which an AMQP broker records why it dead-lettered a message. Pure, any thread.
namespace dlo::failures {

inline constexpr QLatin1StringView deathHeader("x-death");
// Where a copy that takes another route records the original one.
inline constexpr QLatin1StringView originalExchangeHeader("x-dlo-original-exchange");
inline constexpr QLatin1StringView originalKeyHeader("x-dlo-original-routing-key");

//! The broker writes it when it dead-letters or delivers a message.
[[nodiscard]] bool isDeadLetteringHeader(const QString &name);
//! The latest first. Skips entries that name no queue.
[[nodiscard]] std::vector<DeadLettering> deathHistory(const std::vector<Header> &headers);
/*! The latest failure in a consumer, or else the latest entry. In a retry loop, the latest entry is often only the end
    of the wait in the delay queue. Null for an empty history. */
[[nodiscard]] const DeadLettering *failedIn(const std::vector<DeadLettering> &history);
//! With which exchange and routing key \a letter was published to its source queue, before any redrive.
[[nodiscard]] std::optional<OriginRoute> originalRoute(const DeadLetter &letter, const Failure &failure);

//! Sets Failure::history. It supplies the reason only if \a failure has none, or an older one.
void addDeathHistory(Failure &failure, const std::vector<Header> &headers);

} // namespace dlo::failures
