// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

#include <QMap>
#include <QStringList>

#include <chrono>
#include <optional>

// The entries of BrokerEndpoint::options that several kinds of broker share. Pure; any thread.
namespace dlo {

//! Writes the entry \a key, or removes it if there are no \a items.
void setListOption(QMap<QString, QString> &options, const QString &key, const QStringList &items, QChar separator);

//! The BrokerIdentity that the connection is bound to. The client refuses to work with another broker.
inline constexpr QLatin1StringView accountOption("account");
//! "yes": the user has agreed for good to reads that have side effects (Capabilities::reading).
inline constexpr QLatin1StringView readConsentOption("readConsent");
//! Queues that the user entered, separated by spaces. Broker::queues() returns these when it cannot list.
inline constexpr QLatin1StringView queuesOption("queues");
//! Queues that the user marked as DLQs, one a line: the name, then optionally a tab and the default destination.
inline constexpr QLatin1StringView deadLetterQueuesOption("deadLetterQueues");

//! The queues that the user marked as live, one per line. Checks do not take them for error or retry queues.
inline constexpr QLatin1StringView liveQueuesOption("liveQueues");
[[nodiscard]] QStringList liveQueues(const QMap<QString, QString> &options);
//! Writes liveQueuesOption, or removes it if there are no queues.
void setLiveQueues(QMap<QString, QString> &options, const QStringList &queues);

//! How long a consumer can take to give up on a message, one queue a line: the name, a tab and the seconds.
inline constexpr QLatin1StringView retryTimesOption("retryTimes");
using RetryTimes = QMap<QString, std::chrono::seconds>; //!< by queue; "*" stands for all others
[[nodiscard]] RetryTimes retryTimes(const QMap<QString, QString> &options);
//! Writes retryTimesOption, or removes it if there are no times.
void setRetryTimes(QMap<QString, QString> &options, const RetryTimes &times);
[[nodiscard]] std::optional<qint64> retryTimeMsOf(const RetryTimes &times, const QString &queue);

//! The default destination, which may be empty, of each marked DLQ.
using DeadLetterMarks = QMap<QString, QString>;
[[nodiscard]] DeadLetterMarks deadLetterMarks(const QMap<QString, QString> &options);
//! Writes deadLetterQueuesOption, or removes it if there are no marks. Names contain no tab or line break.
void setDeadLetterMarks(QMap<QString, QString> &options, const DeadLetterMarks &marks);
//! The value of queuesOption, split at white space and commas, without duplicates.
[[nodiscard]] QStringList enteredQueues(const QMap<QString, QString> &options);
//! Writes queuesOption, or removes it if there are no queues.
void setEnteredQueues(QMap<QString, QString> &options, const QStringList &queues);

//! Rejected "other-account"; serverText has the two accounts, one per line.
[[nodiscard]] Error otherAccountError(const QString &bound, const QString &actual);
//! Rejected "account-unknown"; serverText is the account.
[[nodiscard]] Error unknownAccountError(const QString &bound);
//! The address leads to another account or cluster. That affects every request, not one queue or message.
[[nodiscard]] bool isIdentityError(const Error &error);

} // namespace dlo
