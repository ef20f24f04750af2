// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqsnames.h"
#include "brokers/values.h"
#include "base/core/result.h"

#include <optional>

// Lists of queues, their attributes and their redrive policies, as bytes (brokers-http.md section 2.2). Pure; any
// thread. Readers give Malformed ("invalid-json", "html", "empty-answer", "wrong-member") for what is not as described.
namespace dlo::sqs {

//! Entry of BrokerEndpoint::options: only queues whose names start with it are listed.
inline constexpr QLatin1StringView queuePrefixOption("queuePrefix");

//! Names of operations, as in X-Amz-Target after "AmazonSQS.".
namespace operation {
inline constexpr auto listQueues = "ListQueues";
inline constexpr auto getQueueUrl = "GetQueueUrl";
inline constexpr auto getQueueAttributes = "GetQueueAttributes";
inline constexpr auto setQueueAttributes = "SetQueueAttributes";
inline constexpr auto listDeadLetterSourceQueues = "ListDeadLetterSourceQueues";
inline constexpr auto receiveMessage = "ReceiveMessage";
inline constexpr auto changeMessageVisibilityBatch = "ChangeMessageVisibilityBatch";
inline constexpr auto sendMessage = "SendMessage";
inline constexpr auto deleteMessage = "DeleteMessage";
inline constexpr auto purgeQueue = "PurgeQueue";
inline constexpr auto startMessageMoveTask = "StartMessageMoveTask";
inline constexpr auto listMessageMoveTasks = "ListMessageMoveTasks";
inline constexpr auto cancelMessageMoveTask = "CancelMessageMoveTask";
} // namespace operation

//! What GetQueueAttributes tells of a queue. An empty optional: not told.
struct QueueFacts
{
    QString name = {}; //!< by which this program calls it
    QString url = {};
    QString arn = {};
    std::optional<qint64> visible = std::nullopt;
    std::optional<qint64> inFlight = std::nullopt;
    std::optional<qint64> delayed = std::nullopt;
    QString deadLetterArn = {}; //!< of its redrive policy; empty: it has none
    std::optional<int> maxReceiveCount = std::nullopt;
    bool hasAllowPolicy = false; //!< somebody thought of it as a dead-letter queue
    bool fifo = false;
    std::optional<qint64> retentionSeconds = std::nullopt;
    std::optional<qint64> visibilitySeconds = std::nullopt;
    std::optional<qint64> delaySeconds = std::nullopt;
    std::optional<qint64> longestMessage = std::nullopt; //!< bytes
    //! With a KMS key, which a reader needs a right to. Not SQS's own encryption of its disks, which every new queue
    //! has.
    bool encrypted = false;

    [[nodiscard]] std::optional<Arn> parsedArn() const { return Arn::parse(arn); }
    //! All that lie in it, also those that somebody has received and not deleted: about.
    [[nodiscard]] std::optional<qint64> lying() const;
};

//! One page of addresses.
struct UrlPage
{
    QStringList urls = {};
    QString nextToken = {}; //!< empty: the last page
};

[[nodiscard]] QByteArray writeListQueues(int most, const QString &token, const QString &prefix = {});
[[nodiscard]] Result<UrlPage> readUrls(const QByteArray &body);
[[nodiscard]] QByteArray writeGetQueueUrl(const QString &name, const QString &account);
[[nodiscard]] Result<QString> readQueueUrl(const QByteArray &body);
//! {"QueueUrl":…}, which is all of PurgeQueue too.
[[nodiscard]] QByteArray writeQueueUrl(const QString &url);
[[nodiscard]] QByteArray writeSources(const QString &url, const QString &token);
[[nodiscard]] QByteArray writeGetAttributes(const QString &url);
[[nodiscard]] Result<QueueFacts> readAttributes(const QByteArray &body, const QString &url);

//! The answer of a call that tells nothing: "{}" or no body at all. Malformed for a page of something in between, which
//! is no proof that anything was done.
[[nodiscard]] Result<void> readNothing(const QByteArray &body);

//! Sets the policy, or takes it away when \a deadLetterArn is empty.
[[nodiscard]] QByteArray writePolicy(const QString &url, const QString &deadLetterArn, int maxReceiveCount);

} // namespace dlo::sqs
