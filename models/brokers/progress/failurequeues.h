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
//! Like "payment-failed" for "orders", but not like "errors".
[[nodiscard]] bool isAboutSomethingElse(const QString &queue, const QString &destination);
//! Ready, delayed and unacknowledged.
[[nodiscard]] qint64 messagesIn(const Queue &queue);
[[nodiscard]] qint64 readyIn(const Queue &queue);
//! A consumer takes its messages, as far as the counts and settings show.
[[nodiscard]] bool isConsumed(const Queue &queue);
//! The broker dead-lettered it, not its consumer.
[[nodiscard]] bool wasMovedByPolicy(const DeadLetter &letter);

struct Listing
{
    std::vector<Queue> queues = {};
    QString liveNames = {}; //!< of all queues that are no candidates, one per line
    QStringList markedLive = {}; //!< Broker::liveQueues()

    [[nodiscard]] static Listing of(std::vector<Queue> queues, QStringList markedLive);
    //! Of queues that have not been read.
    [[nodiscard]] static Listing ofNames(const QStringList &names, QStringList markedLive);

    //! One that is not listed has only its name.
    [[nodiscard]] Queue queue(const QString &name) const;
    //! \a queue is a candidate that is not named after another service than that of \a destination.
    [[nodiscard]] bool mayServe(const Queue &queue, const QString &destination) const;
    //! Where a message that fails in \a destination may wait for its next attempt.
    [[nodiscard]] std::vector<Queue> retryQueuesOf(const QString &destination) const;
    //! The broker would not dead-letter a message that fails in \a destination.
    [[nodiscard]] bool lacksPolicy(const QString &destination) const;
};

//! The current state of at least the queues of \a routes and those that may serve their destinations. A denied
//! queue that only its name relates to them is left out. GUI thread.
QCoro::Task<Result<Listing>> list(QPointer<Broker> broker, QSet<Route> routes);
/*! Calls \a visit on a worker for each message of \a queue, handled or not. "not-seen" if some were hidden. Those
 * before \a since are skipped where the broker allows it. With \a groups, what is hidden behind other FIFO groups
 * does not count. GUI thread. */
QCoro::Task<Result<void>> visitQueue(QPointer<Broker> broker, QString queue,
                                     std::function<void(const DeadLetter &)> visit,
                                     std::optional<EpochMs> since = std::nullopt, StateFilter states = StateFilter::All,
                                     QSet<QString> groups = {});

} // namespace dlo::failurequeues
