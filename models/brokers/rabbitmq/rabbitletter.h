// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurerules.h"
#include "brokers/rabbitmq/amqpmessage.h"

#include <functional>

// Pure, any thread.
namespace dlo::rabbitmq {

//! DeadLetter::rowId: "<fingerprint>-<number>-of-<count>" in a queue, "<fingerprint>-at-<offset>" in a stream.
struct RowId
{
    QByteArray fingerprint = {};
    int number = 1; //!< among the identical messages, from 1
    int count = 1;
    std::optional<qint64> streamOffset = std::nullopt;

    bool operator==(const RowId &) const = default;
    [[nodiscard]] QString toString() const;
    [[nodiscard]] static std::optional<RowId> parse(QStringView text);
};

[[nodiscard]] bool isInStream(const LetterKey &letter);

struct LetterContext
{
    QString queue = {}; //!< the DLQ
    std::optional<int> deliveryLimit = std::nullopt; //!< empty: unlimited or unknown
    FailureRules rules = {};
    //! The only queue that an exchange routes a key to; empty if there are none or several. May be null.
    std::function<QString(const QString &exchange, const QString &routingKey)> routedQueue = {};
    QStringList sources = {}; //!< the queues that dead-letter into the DLQ
    std::optional<std::chrono::milliseconds> messageTtl = std::nullopt; //!< of the DLQ
};

/*! With the failure already read, which may parse the body: call it on a worker. The key depends only on \a id, the
    queue and the message. DeadLetter::deliveriesLeft counts those
    after this one, so it is 0 on the last delivery. */
[[nodiscard]] DeadLetter toLetter(Delivery delivery, const RowId &id, const LetterContext &context);
[[nodiscard]] std::optional<EpochMs> publishTime(const std::vector<Header> &rows);
//! The value of redriveCountHeader; 0 if it is absent or invalid.
[[nodiscard]] int redriveCount(const std::vector<Header> &headers);

} // namespace dlo::rabbitmq
