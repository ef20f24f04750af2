// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <functional>
#include <memory>

namespace dlo {

class TransactionalSender;

enum class Reservation : std::uint8_t
{
    Held, //!< settle() will reach the letter
    Gone, //!< it is no longer in the queue
    //! The broker took back everything that this lease held, for example with a closed channel. The letters are still
    //! in the queue. Every later reserve() says the same, and every later settle() fails with leaseLostError().
    LeaseLost,
};

/*! The right to settle dead letters, for one run or one single action. Destroying it releases every letter that is
   still reserved. It may outlive its broker: calls are then Cancelled.

    GUI thread. Made by std::make_shared, so that a pending call keeps it alive. */
class Lease : public std::enable_shared_from_this<Lease>
{
public:
    Lease() = default;
    Q_DISABLE_COPY_MOVE(Lease)
    virtual ~Lease() = default;

    /*! With Capabilities::removesByReceipt: receives the letter and keeps it from other consumers, so that it can be
        settled after its replacement is published. Makes no request while the letter is held. Conflict: it cannot be
        received now. Never Error::mayHaveHappened. Other brokers say Held without a request. */
    virtual QCoro::Task<Result<Reservation>> reserve(DeadLetter letter) = 0;
    //! Ends the reservation, whether the letter was settled or not.
    virtual void release(const DeadLetter &letter) = 0;
    //! Takes the letter off the list and out of the depth, as Capabilities::settlement says. Reserves it first if
    //! necessary. Capabilities::removal says what goes with it.
    virtual QCoro::Task<Result<RemoveReceipt>> settle(DeadLetter letter) = 0;
    //! settle(), for a broker that records the state and the reason (Settlement::MarkHandled). It adds who and when.
    virtual QCoro::Task<Result<RemoveReceipt>> settleAs(DeadLetter letter, Handling handling);
    //! What settleAs() recorded, here or on another computer. Open if the broker records nothing.
    virtual QCoro::Task<Result<Handling>> markOf(LetterKey letter);
    //! Null unless the broker can publish and settle in one transaction. It lives as long as the lease.
    [[nodiscard]] virtual TransactionalSender *transactionalSender() { return nullptr; }
};

//! Conflict "lease-lost". Nothing was settled.
[[nodiscard]] Error leaseLostError();

//! The lease of a broker that settles by address and holds nothing. \a settle is not called once \a broker is
//! destroyed.
using Settler = std::function<QCoro::Task<Result<RemoveReceipt>>(DeadLetter)>;
[[nodiscard]] std::shared_ptr<Lease> makeDirectLease(const QObject *broker, Settler settle);

} // namespace dlo
