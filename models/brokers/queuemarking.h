// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"

// Marking a queue as a DLQ and adding a queue by hand: the checks, and the changes to a connection's options. A queue
// may be given by name, id, URL or ARN. GUI thread.
namespace dlo::queuemarking {

using Options = QMap<QString, QString>;

struct Check
{
    enum class Problem : std::uint8_t
    {
        None,
        NoQueue,
        NoDestination,
        OwnDestination,
    };

    Problem problem = Problem::None;
    QString queue = {}; //!< canonical name
    QString destination = {}; //!< canonical name; may be empty
    QStringList unverified = {}; //!< those of the two whose existence this connection cannot check
};

//! Looks up \a queue and, unless it is empty, \a destination. Reads no message. \a broker may be deleted meanwhile.
QCoro::Task<Result<Check>> check(Broker *broker, QString queue, QString destination);

//! What speaks against marking a queue.
enum class Risk : std::uint8_t
{
    None, //!< a redrive policy already makes it a DLQ
    MayBeLive, //!< nothing is known either way
    HasPolicy, //!< it has its own DLQ, as a work queue does
    HasConsumer, //!< messages are in flight
};
[[nodiscard]] Risk riskOf(const std::vector<Queue> &queues, const QString &name);

//! Replaces any earlier mark of the queue. Where queues cannot be listed, adds the queue and its destination.
void mark(Options &options, const Broker &broker, const Check &checked);
//! Replaces any earlier mark of the queue.
void markLive(Options &options, const Broker &broker, const QString &queue);
//! Removes either mark. False: it had none. Without a \a broker, only the name as stored is found.
bool unmark(Options &options, const Broker *broker, const QString &queue);
[[nodiscard]] bool isAdded(const Options &options, const Broker &broker, const QString &queue);
void add(Options &options, const Broker &broker, const QString &queue);
//! Also unmarks it, unless the broker still lists it: the mark would no longer be visible.
void removeAdded(Options &options, const Broker &broker, const QString &queue);

} // namespace dlo::queuemarking
