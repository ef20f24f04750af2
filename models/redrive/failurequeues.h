// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"

#include <QPointer>

// Queues to which a consumer may move its failures itself, by a route that the broker does not show.
namespace dlo::failurequeues {

using Route = std::pair<QString, QString>; //!< from a DLQ to a destination

//! By its settings or its name, \a queue is for failed or delayed messages, and no source of them is known.
[[nodiscard]] bool isCandidate(const Queue &queue);
//! By its settings or its name, its messages are tried again.
[[nodiscard]] bool isForRetries(const Queue &queue);
//! Ready, delayed and unacknowledged.
[[nodiscard]] qint64 messagesIn(const Queue &queue);
//! The broker dead-lettered it, not its consumer.
[[nodiscard]] bool wasMovedByPolicy(const DeadLetter &letter);

struct Listing
{
    std::vector<Queue> queues = {};
    QString liveNames = {}; //!< of all queues that are no candidates, one per line

    //! \a queue is a candidate that is not named after another service than that of \a destination.
    [[nodiscard]] bool mayServe(const Queue &queue, const QString &destination) const;
    //! The broker dead-lettered \a original, but would not dead-letter a copy that fails in \a destination.
    [[nodiscard]] bool lacksPolicyFor(const DeadLetter &original, const QString &destination) const;
};

enum class Scope : std::uint8_t
{
    AllCandidates,
    OfDestinations, //!< by mayServe()
};

//! The current state of at least the queues of \a routes and those in \a scope. GUI thread.
QCoro::Task<Result<Listing>> list(QPointer<Broker> broker, QSet<Route> routes, Scope scope);
//! Calls \a visit on a worker for each message of \a queue, handled or not. "not-seen" if some were hidden. GUI thread.
QCoro::Task<Result<void>> visitQueue(QPointer<Broker> broker, QString queue,
                                     std::function<void(const DeadLetter &)> visit,
                                     std::optional<EpochMs> since = std::nullopt);

} // namespace dlo::failurequeues
