// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deptharchive.h"
#include "brokers/rabbitmq/managementvalues.h"
#include "base/core/httpmessage.h"
#include "base/core/result.h"

#include <QHash>

// The management API's responses as values. Pure, any thread. Errors are Malformed.
namespace dlo::rabbitmq::management {

//! The members of a queue that parseQueue() reads, for the "columns" parameter.
inline constexpr QByteArrayView queueColumns
    = "name,type,exclusive,arguments,policy,effective_policy_definition,messages_ready,messages_unacknowledged,"
      "message_bytes_ready,message_bytes_unacknowledged,message_bytes_persistent,messages_persistent,"
      "messages_ready_returned,messages_delayed,consumers,delivery_limit,auto_delete,message_stats.ack,"
      "message_stats.deliver_no_ack,message_stats.get_no_ack,message_stats.publish,message_stats.deliver_get,"
      "message_stats.redeliver,message_stats.get_details,message_stats.get_no_ack_details,"
      "message_stats.get_empty_details,messages_ready_high,messages_by_priority";

struct QueuePage
{
    std::vector<QueueFacts> queues = {};
    qint64 pageCount = 0;
};

[[nodiscard]] Result<Overview> parseOverview(const QByteArray &body);
[[nodiscard]] Result<QStringList> parseVhostNodes(const QByteArray &body); //!< with repeats
[[nodiscard]] Result<QString> parseClusterId(const QByteArray &body);
//! In milliseconds, of the node that was started last. Empty: none reports it.
[[nodiscard]] Result<std::optional<qint64>> parseUptime(const QByteArray &body);
//! The same, but empty if a node is down or reports none.
[[nodiscard]] Result<std::optional<qint64>> parseUptimeOfAll(const QByteArray &body);
[[nodiscard]] Result<UserFacts> parseUser(const QByteArray &body);
[[nodiscard]] Result<VhostPermissions> parsePermissions(const QByteArray &body);
[[nodiscard]] Result<QStringList> parseNames(const QByteArray &body);
[[nodiscard]] Result<std::optional<QString>> parseAlarm(const QByteArray &body);
[[nodiscard]] Result<QueueFacts> parseQueue(const QByteArray &body);
[[nodiscard]] Result<QueuePage> parseQueuePage(const QByteArray &body);
//! The highest priority first.
[[nodiscard]] Result<std::vector<Policy>> parsePolicies(const QByteArray &body);
//! Works out the effective policy of a queue for which the server reports none, as when statistics are disabled.
void applyPolicies(QueueFacts &queue, const std::vector<Policy> &ofUsers,
                   const Result<std::vector<Policy>> &ofOperators);
//! ExchangeFacts::alternateKnown is false where a policy could set one.
[[nodiscard]] Result<std::vector<ExchangeFacts>> parseExchanges(const QByteArray &body);
//! The alternate exchange that each policy sets, by the policy's name.
[[nodiscard]] Result<QHash<QString, std::optional<QString>>> parseAlternates(const QByteArray &body);
[[nodiscard]] Result<std::vector<Binding>> parseBindings(const QByteArray &body);
[[nodiscard]] Result<QStringList> parseProtocols(const QByteArray &body);
[[nodiscard]] Result<QStringList> parseReaders(const QByteArray &body); //!< see RabbitManagement::readers()
//! Reads a page of queues. Drops the leading zeros, with which the server fills the time that it has no samples of.
[[nodiscard]] Result<PastDepths> parseSamples(const QByteArray &body, EpochMs step, EpochMs clockLead);
//! For how many seconds the server keeps queue lengths; 0 if the overview does not say.
[[nodiscard]] Result<qint64> parseSampleRetention(const QByteArray &body);

//! A list, or a page of one, without the entries of other vhosts.
[[nodiscard]] QByteArray onlyOfVhost(const QByteArray &body, const QString &vhost);

//! The error that an unsuccessful \a response stands for. \a missing is the code for a 404 from the API itself.
[[nodiscard]] Error refusalOf(const HttpResponse &response, bool idempotent, QLatin1StringView missing);

} // namespace dlo::rabbitmq::management
