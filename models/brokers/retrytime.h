// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/endpointoptions.h"
#include "brokers/values.h"

// Entering and showing a queue's retry time (retryTimesOption). Pure; any thread.
namespace dlo::retrytime {

inline constexpr QLatin1StringView otherQueues("*");
inline constexpr std::chrono::days longest{14};

//! Seconds or a duration, from 0 to \c longest. Rounds up.
[[nodiscard]] std::optional<std::chrono::seconds> parse(const QString &text);
//! "1h 30m", which parse() reads back.
[[nodiscard]] QString toText(std::chrono::seconds time);
//! Without a \a time, the queue returns to the default.
void set(QMap<QString, QString> &options, const QString &queue, std::optional<std::chrono::seconds> time);

/*! The queues whose retry time a user can mean by \a name: itself, or those behind it if it is a DLQ or retry queue.
    Empty for a DLQ without a known source. \a live: the queues that are marked as live. */
[[nodiscard]] QStringList queuesMeantBy(const QString &name, const std::vector<Queue> &queues, const QStringList &live);

} // namespace dlo::retrytime
