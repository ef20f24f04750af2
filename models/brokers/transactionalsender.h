// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <functional>
#include <map>

namespace dlo {

//! The copies of a committed transaction that the broker did not store, by index.
using RefusedCopies = std::map<std::size_t, Error>;

/*! Publishes copies and settles reserved dead letters in one transaction. If the response is lost, the DLQ later shows
    whether it committed. The broker settles even if it refuses a copy, so a transaction must never settle the originals
    of its own copies. GUI thread; callers keep the lease alive. */
class TransactionalSender
{
public:
    //! Where a reserved dead letter is held.
    struct Place
    {
        quint64 group = 0; //!< one transaction settles within one group, which returns to its queue as a whole
        quint64 position = 0; //!< in the group; expiry, length limits and consumers take the lowest first
        bool isWitness = false; //!< it is unique, and cannot vanish before those ahead of it
    };
    enum class Fit : std::uint8_t
    {
        Yes,
        NotYet, //!< Broker::push() must try a route first
        No,
    };
    //! Nothing has been sent yet.
    struct Draft
    {
        Fit fit = Fit::No;
        QString routes = {}; //!< for acceptsAll()
        //! Call it at most once. After an error without Error::mayHaveHappened, nothing was published or settled.
        std::function<QCoro::Task<Result<RefusedCopies>>(QStringList settledRows)> commit = {};
    };

    virtual ~TransactionalSender() = default;

    [[nodiscard]] virtual std::optional<Place> placeOf(const DeadLetter &letter) const = 0;
    //! For the copies of dead letters that are reserved in \a dlq.
    virtual QCoro::Task<Result<Draft>> draft(QString dlq, std::vector<PushItem> copies) = 0;

    //! Whether all servers are known to have run since then. A crash can undo either half of a transaction.
    virtual QCoro::Task<Result<bool>> hasRunSince(EpochMs time) = 0;
    //! Whether Draft::routes still lead to queues that refuse no message, by facts newer than \a sentAt.
    virtual QCoro::Task<Result<bool>> acceptsAll(QString routes, EpochMs sentAt) = 0;
};

} // namespace dlo
