// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/descriptor.h"
#include "brokers/readreport.h"

namespace dlo::rabbitmq {

namespace passerror {
// Rejected, and isReadRisk(). serverText is the command that raises the delivery limit, if one can.
inline constexpr QLatin1StringView readOnly = renewalNotAllowed;
inline constexpr QLatin1StringView noJournal("reading-without-renewal-no-journal");
inline constexpr QLatin1StringView alarm("reading-without-renewal-alarm");
inline constexpr QLatin1StringView httpOnly("reading-without-renewal-http-only");
inline constexpr QLatin1StringView renewalFailed("reading-without-renewal-failed");
inline constexpr QLatin1StringView amqp10("reading-rewrites-amqp-1-0");
inline constexpr QLatin1StringView unknownLimit("reading-unknown-delivery-limit");
inline constexpr QLatin1StringView hasConsumers("reading-competes-with-consumers");

inline constexpr QLatin1StringView needsQueue("read-needs-queue"); //!< Rejected
inline constexpr QLatin1StringView streamNeedsAmqp("stream-needs-amqp"); //!< Rejected
inline constexpr QLatin1StringView noMarks("stream-marks-unavailable"); //!< Rejected
inline constexpr QLatin1StringView timeLimit("pass-time-limit"); //!< Conflict
inline constexpr QLatin1StringView stoppedAtLimit("pass-stopped-at-delivery-limit"); //!< Conflict
} // namespace passerror

[[nodiscard]] std::optional<BrokerDescriptor::Explanation> explainPassError(const Error &error,
                                                                            BrokerDescriptor::Escape escape);

} // namespace dlo::rabbitmq
