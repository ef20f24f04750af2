// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deliverystore.h"

namespace dlo {

//! Why messages are received.
enum class ReceivePurpose : std::uint8_t
{
    Read,
    Action, //!< a redrive or a deletion, which may use the deliveries that reads have to leave
};

/*! Tracks the delivery counts of one queue whose broker drops or moves a message after a limited number of deliveries.

    A broker reveals a count only by delivering the message, so the highest one is stored, and a later read can be
    refused at no cost. GUI thread. The owner keeps it alive during a call. */
class DeliveryBudget
{
public:
    //! What the broker says about the queue without a delivery.
    struct Evidence
    {
        enum class State : std::uint8_t
        {
            Unknown,
            Present, //!< it has messages that the record may describe
            Gone, //!< it has none
        };
        State state = State::Unknown;
        std::chrono::milliseconds lag{0}; //!< how old the state can be
        std::optional<std::chrono::milliseconds> retention = std::nullopt; //!< no message stays longer
    };

    explicit DeliveryBudget(QString queue);

    //! Reads the record, and clears it if its messages have left the queue. \a store may be null.
    QCoro::Task<Result<void>> load(std::shared_ptr<DeliveryStore> store, Evidence evidence);
    [[nodiscard]] const DeliveryRecord &record() const { return m_record; }
    //! How often every message can still be received and released.
    [[nodiscard]] int left(int limit) const;
    //! Reads leave half of the limit, but at least 2 and at most 10. Each colleague needs one to learn the count.
    [[nodiscard]] bool allows(ReceivePurpose purpose, int limit) const;

    //! Call it before receiving: deliveries that cannot be recorded must not be spent.
    QCoro::Task<Result<void>> save();
    //! A message has had \a deliveries, including the present one.
    QCoro::Task<> observe(int deliveries);
    //! Every message of the queue was seen, so \a highest may also lower the record. Call save() afterwards.
    void setDeliveries(int highest) { m_record.deliveries = highest; }
    void setRenewalFailed(bool failed) { m_record.hasRenewalFailed = failed; }

private:
    QString m_queue;
    std::shared_ptr<DeliveryStore> m_store;
    DeliveryRecord m_record;
};

} // namespace dlo
